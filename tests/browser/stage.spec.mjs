// The stage: nodes that move, links that are cut in every way there is, sides that elect or refuse.
import { at, choose, clock, details, findMessage, link, middle, node, open, part, playTo, press, stroke } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const place = (page, name) => middle(node(page, name));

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
  await node(page, "n5").click();
  await page.getByRole("menuitem", { name: "Move…" }).click();
  await page.mouse.click(third.x + 60, third.y - 90);
  await expect.poll(async () => (await place(page, "n5")).y).toBeLessThan(third.y - 30);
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

  test("a finger on a server drags it, and one between servers tears the sheet", async ({ page }) => {
    await open(page, "?scenario=three-nodes-quiet");
    const devtools = await page.context().newCDPSession(page);
    const [from, other] = [await place(page, "n1"), await place(page, "n2")];
    await swipe(devtools, from, { x: from.x + 10, y: from.y - 60 });
    await expect.poll(async () => (await place(page, "n1")).y).toBeLessThan(from.y - 30);
    await expect(page.locator(".link.cut")).toHaveCount(0);
    const y = (from.y + other.y) / 2;
    await swipe(devtools, { x: other.x + 50, y }, { x: from.x - 30, y });
    await expect(page.getByRole("button", { name: "Mend the cable" })).toBeVisible();
    expect(await page.evaluate(() => scrollY), "the page stays where it is").toBe(0);
  });
});

test("a link is cut by a click and mended by another, and says so", async ({ page }) => {
  await open(page, "?scenario=explore");
  await expect(link(page, "n1", "n2")).toHaveAttribute("aria-label", "Link n1–n2, up. Cut");
  const at = await middle(link(page, "n1", "n2").locator(".wire"));
  await page.mouse.click(at.x, at.y);
  await expect(link(page, "n1", "n2")).toHaveAttribute("aria-label", "Link n1–n2, cut. Heal");
  await page.mouse.click(at.x, at.y);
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
    ["Only from n1 to n2", /one way, only from n1 to n2/],
    ["Heal", /up/],
    ["Slow, 200 ms each way", /slow/],
    ["Lose 30 % of messages", /lossy, 30 % lost/],
    ["As usual", /up/],
    ["Flap: up and down by itself", /flapping/],
  ];
  for (const [entry, words] of deeds) {
    await choose(page, wire, entry);
    await expect(wire).toHaveAttribute("aria-label", words);
  }
});

test("a stroke tears the sheet: the majority elects, nobody answers the minority's people, and the handle mends it", async ({ page }) => {
  await at(page, "home", 1.5);
  // n2 and n3 stand on the right, the leader among them: a stroke down the stage, left of both and right of the others.
  const [n1, n2, n3, n4] = await Promise.all(["n1", "n2", "n3", "n4"].map((name) => place(page, name)));
  await stroke(page, [
    { x: (n1.x + n2.x) / 2, y: n1.y - 40 },
    { x: (n3.x + n4.x) / 2 + 40, y: n3.y + 60 },
  ]);
  await expect(page.locator("#story")).toContainText("n2 and n3 are cut off: 2 of 5 is not a majority.");
  await expect(page.locator("#story")).toContainText("3 of 5 are a majority, so n1, n4 and n5 can go on.");
  await expect(page.locator(".sheet > path:not(.span)"), "the sheet is in two pieces").toHaveCount(2);
  await playTo(page, 6, 3);
  const names = await page.locator('[id^="node-"]').evaluateAll((nodes) => nodes.map((node) => node.ariaLabel));
  expect(names.filter((name) => /^n[145], leader, term [2-9]/.test(name))).toHaveLength(1);
  expect(names.filter((name) => /^n[23], says: leader, term 1/.test(name))).toHaveLength(1);
  await expect(page.getByRole("button", { name: /^Bob, .*no answer/ })).toBeVisible();
  await expect(page.getByRole("button", { name: /^Alice, .*ok/ })).toBeVisible();
  await page.getByRole("button", { name: "Mend the cable" }).click();
  await expect(page.locator(".link.cut")).toHaveCount(0);
  await expect(page.locator(".sheet > path:not(.span)")).toHaveCount(1);
});

test("halves that are pushed together are whole again, and what lets go too early stays torn", async ({ page }) => {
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

test("servers are what they hold: unconfirmed on the old leader's side, and gone when it is mended", { tag: "@rare" }, async ({ page }) => {
  const held = (name) => page.locator(`.node[data-node="${name}"]`);
  await at(page, "zombie-leader", 2.4);
  await expect(page.locator("#client-c1")).toHaveAttribute("aria-label", /^Alice, .*no answer/);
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

test("each tool has its deed, and each deed its undo", async ({ page }) => {
  await open(page, "?scenario=explore");
  await page.getByRole("button", { name: "Crash", exact: true }).click();
  await node(page, "n2").click();
  await expect(node(page, "n2")).toHaveAttribute("aria-label", /^n2, down/);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(node(page, "n2")).toHaveAttribute("aria-label", /^n2, follower/);
  await press(page, "Redo");
  await expect(node(page, "n2")).toHaveAttribute("aria-label", /^n2, down/);
  await page.getByRole("button", { name: "Freeze", exact: true }).click();
  await node(page, "n3").click();
  await expect(node(page, "n3")).toHaveAttribute("aria-label", /frozen/);
  // A link knows one deed only, whatever is in hand.
  const at = await middle(link(page, "n1", "n5").locator(".wire"));
  await page.mouse.click(at.x, at.y);
  await expect(link(page, "n1", "n5")).toHaveAttribute("aria-label", "Link n1–n5, cut. Heal");
  await expect(page.getByRole("menu")).toHaveCount(0);
});

test("who sees as a server or a person sees and is told what these can know", async ({ page }) => {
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

test("a message that died says why, to a press on where it fell and to the keyboard", async ({ page }) => {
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
  await details(page, "Look inside");
  await expect(page.locator("#panel")).toContainText("the process was down");
  await expect(page.locator(".link.cut"), "the press cuts nothing").toHaveCount(0);

  const [one, other] = [leader, victim].sort();
  await choose(page, link(page, one, other), "Why the last message died here");
  await expect(page.locator("#panel")).toContainText("the process was down");
});
