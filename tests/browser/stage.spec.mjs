// The stage: nodes that move, links that are cut in every way there is, sides that elect or refuse.
import { at, choose, clock, details, findMessage, link, middle, node, open, part, pause, playTo, press, stroke } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const place = (page, name) => middle(node(page, name));
const pills = (page) => page.locator(".stage-labels .role");

/** A stroke down the playground, between n1 and n2 on the left and the other three. */
async function tearLine(page) {
  const [n1, n3, n5] = await Promise.all(["n1", "n3", "n5"].map((name) => place(page, name)));
  return [n5.y - 10, n3.y + 10].map((y) => ({ x: (n1.x + n5.x) / 2, y }));
}

test("on the home page each hint goes once it is followed, and Escape takes a gesture back", { tag: "@rare" }, async ({ page }) => {
  await open(page);
  await pause(page);
  const [cutHint, moveHint] = ["Drag across links", "Drag a node"].map((words) => page.locator(".stage-labels").getByText(words));
  await expect(pills(page)).toHaveText(["Leader"]);
  const [from, line] = [await place(page, "n2"), await tearLine(page)];
  for (const [start, end] of [line, [from, { x: from.x + 40, y: from.y + 40 }]]) {
    await page.mouse.move(start.x, start.y);
    await page.mouse.down();
    await page.mouse.move(end.x, end.y, { steps: 4 });
    await page.keyboard.press("Escape");
    await page.mouse.up();
  }
  await expect(page.locator(".link.cut")).toHaveCount(0);
  await expect.poll(() => place(page, "n2")).toEqual(from);
  await expect(moveHint).toBeVisible();
  await stroke(page, [from, { x: from.x, y: from.y + 40 }]);
  await expect.poll(async () => (await place(page, "n2")).y).toBeGreaterThan(from.y + 30);
  await expect(moveHint).toHaveCount(0);
  await expect(cutHint).toBeVisible();
  await stroke(page, line);
  await expect(page.locator(".link.cut")).toHaveCount(6);
  await page.locator("#handle").click();
  await expect(page.locator(".link.cut")).toHaveCount(0);
  await expect(cutHint).toHaveCount(0);
});

test("a node that is dropped across the tear joins that side, and one undo takes it back", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await at(page, "playground", 1.2);
  await stroke(page, await tearLine(page));
  await expect(link(page, "n1", "n3")).toHaveAttribute("aria-label", /cut\. Heal/);
  const [n2, n3] = [await place(page, "n2"), await place(page, "n3")];
  await stroke(page, [n3, { x: n2.x - 60, y: n2.y + 90 }]);
  await expect(link(page, "n1", "n3")).toHaveAttribute("aria-label", /up\. Cut/);
  await expect(link(page, "n3", "n4")).toHaveAttribute("aria-label", /cut\. Heal/);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(link(page, "n1", "n3")).toHaveAttribute("aria-label", /cut\. Heal/);
  await expect(link(page, "n3", "n4")).toHaveAttribute("aria-label", /up\. Cut/);
  await expect.poll(() => place(page, "n3"), "the node is back on its side").toEqual(n3);
});

test("a node follows the pointer on every kind of stage", { tag: "@rare" }, async ({ page }) => {
  const stages = ["?lesson=zombie-leader&step=3", "?lesson=the-cut&step=both-write", "?system=postgresql", "?system=postgresql&beside=kafka"];
  for (const query of [...stages, "?scenario=cart-and-ledger", "?embed=1", "?embed=1&mode=present&lesson=the-cut&step=2"]) {
    await open(page, query);
    for (const id of await page.locator('[id$="node-n2"]').evaluateAll((nodes) => nodes.map((node) => node.id))) {
      const from = await middle(page.locator(`#${id}`));
      await stroke(page, [from, { x: from.x - 16, y: from.y }]);
      await expect.poll(async () => (await middle(page.locator(`#${id}`))).x, `${id} of ${query}`).toBeLessThan(from.x - 10);
    }
  }
});

test("a click selects a node, whose menu writes a typed value and leads to its links", async ({ page }) => {
  await at(page, "playground", 0.9);
  await node(page, "n1").click();
  await expect(page.locator('.node[data-node="n1"] .selection')).toBeVisible();
  await expect(page.getByRole("tab", { name: "Inspect" })).toHaveAttribute("aria-selected", "true");
  await expect(page.getByRole("menu")).toHaveCount(0);
  await page.locator(".stage-labels .actions").click();
  await page.locator(".menu").getByLabel("Value").fill("42");
  await page.keyboard.press("Enter");
  await playTo(page, 0.96, -10);
  await expect(page.locator('.node[data-node="n1"] .value')).toHaveText("42");
  await choose(page, node(page, "n1"), "Links…");
  await page.getByRole("menuitem", { name: "n1–n4, up" }).click();
  await page.getByRole("menuitem", { name: "Delay 200 ms" }).click();
  await expect(link(page, "n1", "n4")).toHaveAttribute("aria-label", /slow/);
});

test("with seven nodes the cut links of a tear are one count, which heals them", { tag: "@rare" }, async ({ page }) => {
  await at(page, "ring-of-seven", 1);
  await choose(page, node(page, "n1"), "Isolate");
  const stubs = page.locator(".link.cut:not(.collapsed)");
  await expect(stubs, "the selected node shows its own").toHaveCount(6);
  await page.keyboard.press("Escape");
  await expect(stubs).toHaveCount(0);
  await page.locator(".stage-labels .tear", { hasText: /6\s*links cut/ }).click();
  await expect(page.locator(".link.cut")).toHaveCount(0);
});

test("a node is dragged by mouse, by keys, and by two clicks", async ({ page }) => {
  await open(page, "?scenario=explore");
  const from = await place(page, "n1");
  await stroke(page, [from, { x: from.x + 120, y: from.y + 60 }]);
  const dragged = await place(page, "n1");
  expect(Math.hypot(dragged.x - from.x, dragged.y - from.y)).toBeGreaterThan(60);
  await expect(page.getByRole("menu")).toHaveCount(0);

  const second = await place(page, "n2");
  await choose(page, node(page, "n2"), "Move…");
  for (let at = 0; at < 4; at += 1) await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  expect((await place(page, "n2")).y).toBeLessThan(second.y - 20);
  await expect(page.locator("#spoken")).toContainText("n2 released");

  const third = await place(page, "n5");
  await node(page, "n5").click({ button: "right" });
  await page.getByRole("menuitem", { name: "Move…" }).click();
  await page.mouse.click(third.x + 110, third.y);
  await expect.poll(async () => (await place(page, "n5")).x).toBeGreaterThan(third.x + 60);
});

/** A finger that goes from one point to another. */
async function swipe(devtools, from, to) {
  const touch = (type, points) => devtools.send("Input.dispatchTouchEvent", { type, touchPoints: points });
  await touch("touchStart", [from]);
  for (let step = 1; step <= 12; step += 1) {
    const share = step / 12;
    await touch("touchMove", [{ x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }]);
  }
  await touch("touchEnd", []);
}

test.describe("by touch", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("a finger on a node drags it, and one between nodes tears the sheet", async ({ page }) => {
    await at(page, "playground", 1.2);
    const devtools = await page.context().newCDPSession(page);
    const from = await place(page, "n1");
    await swipe(devtools, from, { x: from.x, y: from.y - 40 });
    await expect.poll(async () => (await place(page, "n1")).y).toBeLessThan(from.y - 20);
    await expect(page.locator(".link.cut")).toHaveCount(0);
    await swipe(devtools, ...(await tearLine(page)));
    await expect(page.locator("#handle")).toBeVisible();
    expect(await page.evaluate(() => scrollY), "the page stays where it is").toBe(0);
  });

  test("all hints find room on the home page", { tag: "@rare" }, async ({ page }) => {
    await open(page);
    await expect(page.locator(".gesture-hint")).toHaveText(["Swipe to cut", "Drag a node", /^Replicas\s*of a counter$/]);
  });

  test("a tap near a link cuts it, and a tap on a node opens its menu", async ({ page }) => {
    await at(page, "playground", 0.9);
    const [n1, n2] = [await place(page, "n1"), await place(page, "n2")];
    await page.touchscreen.tap(n1.x - 14, (n1.y + n2.y) / 2);
    await expect(page.locator(".link.cut")).toHaveCount(1);
    await expect(link(page, "n1", "n2")).toHaveAttribute("aria-label", /cut\. Heal/);
    await node(page, "n2").tap();
    await page.getByRole("menuitem", { name: "Crash" }).tap();
    await expect(pills(page).filter({ hasText: "Down" })).toBeVisible();
  });
});

test("a link is cut by a click and healed by a click on its stub, and says so", async ({ page }) => {
  await open(page, "?scenario=explore");
  await expect(link(page, "n1", "n2")).toHaveAttribute("aria-label", "Link n1–n2, up. Cut");
  const at = await middle(link(page, "n1", "n2").locator(".wire"));
  await page.mouse.move(at.x, at.y);
  await expect(page.locator(".link-name")).toHaveText("Cut n1–n2");
  await page.mouse.click(at.x, at.y);
  await expect(link(page, "n1", "n2")).toHaveAttribute("aria-label", "Link n1–n2, cut. Heal");
  const stub = { x: at.x, y: (await place(page, "n1")).y + 52 };
  await page.mouse.move(stub.x, stub.y);
  await expect(page.locator(".link-name")).toHaveText("Heal n1–n2");
  await page.mouse.click(stub.x, stub.y);
  await expect(link(page, "n1", "n2")).toHaveAttribute("aria-label", "Link n1–n2, up. Cut");
});

test("a link is cut by keys alone", async ({ page }) => {
  await open(page, "?scenario=explore");
  await node(page, "n1").focus();
  await page.keyboard.press("]");
  await expect(link(page, "n1", "n2")).toBeFocused();
  await page.keyboard.press("Space");
  await expect(link(page, "n1", "n2")).toHaveAttribute("aria-label", /cut\. Heal$/);
  await expect(link(page, "n1", "n2")).toBeFocused();
  await page.keyboard.press("ArrowDown");
  await expect(page.locator('[id^="node-"]:focus')).toHaveCount(1);
});

test("a link's menu makes it one-way, slow, lossy and flapping", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=explore");
  const wire = link(page, "n1", "n2");
  const deeds = [
    ["Cut only from n2 to n1", /one way, only from n1 to n2/],
    ["Heal", /up/],
    ["Delay 200 ms", /slow/],
    ["Drop 30% of messages", /lossy, 30 ?% lost/],
    ["Restore delay and loss", /up/],
    ["Flap", /flapping/],
  ];
  for (const [entry, words] of deeds) {
    await choose(page, wire, entry);
    await expect(wire).toHaveAttribute("aria-label", words);
  }
});

test("a stroke tears the sheet: the majority elects, the old leader is a zombie, and the handle heals it", async ({ page }) => {
  await at(page, "playground", 1.5);
  await stroke(page, await tearLine(page));
  await expect(page.locator("#stage-summary")).toContainText("3 of 5, majority");
  await expect(page.locator(".link.cut")).toHaveCount(6);
  await expect(page.locator("#story")).toContainText("n1 and n2 are cut off from n3, n4 and n5.");
  await expect(page.locator("#story")).toContainText("A quorum is 3 of the 5 nodes.");
  await expect(page.locator(".sheet .piece"), "the sheet is in two pieces").toHaveCount(2);
  await playTo(page, 6, 3);
  const names = await page.locator('[id^="node-"]').evaluateAll((nodes) => nodes.map((node) => node.ariaLabel));
  expect(names.filter((name) => /^n[345], leader, term [2-9]/.test(name))).toHaveLength(1);
  expect(names.filter((name) => /^n[12], .*leader, term 1/.test(name))).toHaveLength(1);
  await expect(pills(page).filter({ hasText: /Zombie leader\s*term 1/ })).toHaveCount(1);
  await expect(pills(page).filter({ hasText: /^Leader\s*term [2-9]/ })).toHaveCount(1);
  await expect(page.locator('.node[data-node="n1"]'), "Alice's writes are stuck").toHaveClass(/\bopen\b/);
  await expect(page.locator("#client-c2")).toHaveAttribute("aria-label", /^Bob, .*got/);
  await expect(page.locator("#client-c1")).toHaveAttribute("aria-label", /^Alice, .*(timed out|waiting)/);
  await page.getByRole("button", { name: "Heal the partition" }).and(page.locator("#handle")).click();
  await expect(page.locator(".link.cut")).toHaveCount(0);
  await expect(page.locator(".sheet .piece"), "the sheet is whole").toHaveCount(0);
});

test("halves that are pushed together are whole again, and what lets go too early stays torn", { tag: "@rare" }, async ({ page }) => {
  await at(page, "zombie-leader", 2.4);
  const handle = await middle(page.locator("#handle"));
  await stroke(page, [handle, { x: handle.x + 30, y: handle.y }]);
  await expect(page.locator(".link.cut")).not.toHaveCount(0);
  await stroke(page, [handle, { x: handle.x + 100, y: handle.y }]);
  await expect(page.locator(".link.cut")).toHaveCount(0);
});

test("a partition is chosen in a dialog", async ({ page }) => {
  await open(page, "?scenario=explore");
  await part(page, ["n4", "n5", "Bob"]);
  await expect(link(page, "n1", "n4")).toHaveAttribute("aria-label", /cut/);
  await expect(link(page, "n1", "n2")).toHaveAttribute("aria-label", /up/);
  await expect(page.locator("#stage-summary")).toContainText("3 of 5, majority");
});

test("nodes show what they hold: uncommitted on the old leader's side, and gone after the heal", { tag: "@rare" }, async ({ page }) => {
  const held = (name) => page.locator(`.node[data-node="${name}"]`);
  await at(page, "zombie-leader", 2.4);
  await expect(page.locator("#client-c1")).toHaveAttribute("aria-label", /^Alice, .*(timed out|waiting)/);
  for (const name of ["n1", "n2"]) {
    await expect(held(name).locator(".value")).toHaveText("b");
    await expect(held(name)).toHaveClass(/\bopen\b/);
  }
  await at(page, "zombie-leader", 5.5);
  for (const name of ["n1", "n2", "n3"]) {
    await expect(held(name).locator(".value")).toHaveText("c");
    await expect(held(name)).not.toHaveClass(/\bopen\b/);
  }
});

test("a fault from the menu is marked on its node, and can be undone", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=explore");
  await choose(page, node(page, "n2"), "Crash");
  await expect(node(page, "n2")).toHaveAttribute("aria-label", /^n2, down/);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(node(page, "n2")).toHaveAttribute("aria-label", /^n2, follower/);
  await press(page, "Redo");
  await expect(node(page, "n2")).toHaveAttribute("aria-label", /^n2, down/);
  await choose(page, node(page, "n3"), "Pause");
  await expect(node(page, "n3")).toHaveAttribute("aria-label", /frozen|paused/);
  await expect(pills(page)).toHaveText(["Down", "Paused"]);
});

test("a node that is removed from the cluster says so, and loses its links", { tag: "@rare" }, async ({ page }) => {
  await at(page, "playground", 0.9);
  await choose(page, node(page, "n5"), "Remove from cluster");
  await page.keyboard.press("Escape");
  await playTo(page, 1.4);
  await expect(pills(page).filter({ hasText: "Removed" })).toBeVisible();
  await expect(page.locator(".link.unused")).toHaveCount(4);
});

test("who sees as a node or a client sees and is told what these can know", { tag: "@rare" }, async ({ page }) => {
  await at(page, "home", 1.5);
  const story = page.locator("#story");
  await choose(page, node(page, "n1"), "See as this node");
  await expect(node(page, "n1")).toHaveAttribute("aria-label", /^n1, follower/);
  await expect(node(page, "n3")).toHaveAttribute("aria-label", /leads term 1|nothing known/);
  await expect(node(page, "n5")).toHaveAttribute("aria-label", "n5, nothing known");
  await expect(story).toContainText("You see only what n1 can know.");
  const spoken = await page.locator("#spoken").textContent();
  await playTo(page, 4);
  await expect(page.locator("#spoken"), "nor is anything else read out").toHaveText(spoken);
  await choose(page, page.locator("#client-c1"), "See as this client");
  await expect(story).toContainText("You see only what Alice can know.");
  await choose(page, page.locator("#client-c1"), "See everything again");
  await expect(story).not.toContainText("You see only");
});

test("a message that died says why, to a press on where it fell and to the keyboard", { tag: "@rare" }, async ({ page }) => {
  await at(page, "explore", 1);
  const names = ["n1", "n2", "n3", "n4", "n5"];
  const labels = await Promise.all(names.map((name) => node(page, name).getAttribute("aria-label")));
  const leader = names[labels.findIndex((label) => label?.includes(", leader"))];
  const victim = leader === "n4" ? "n3" : "n4";
  await choose(page, node(page, victim), "Crash");
  await playTo(page, (await clock(page)) + 0.2);
  // Heartbeats die before the door of the one that is down. The pointer becomes a hand above them.
  const [from, to] = [await place(page, leader), await place(page, victim)];
  const fell = await findMessage(page, from, to);
  expect(fell, "one lies there").not.toBeNull();
  await page.mouse.click(fell.x, fell.y);
  await details(page, "Inspect");
  await expect(page.locator("#panel")).toContainText("the process was down");
  await expect(page.locator(".link.cut"), "the press cuts nothing").toHaveCount(0);

  const [one, other] = [leader, victim].sort();
  await choose(page, link(page, one, other), "Last dropped message");
  await expect(page.locator("#panel")).toContainText("the process was down");
});
