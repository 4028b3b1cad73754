// What the desk says and offers around the stage: broken rules, seeds, words, menus, the sides of a partition.
import { at, choose, clock, details, link, middle, node, open, readings, tool } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const notice = (page) => page.locator("#notice");

test("a cluster without some of its rules says so on each stage, and is announced", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=broken-hasty-answer");
  const line = page.locator("#rules-off");
  await expect(line).toHaveText(
    "This run has a deliberate bug in Raft: “Acknowledge before replicating”. The cluster may lose writes that it acknowledged.",
  );
  await expect(line).toHaveAttribute("role", "status");
  await expect(line).toBeVisible();
});

test("a rule that is switched off in the settings or in a second run is said there", { tag: "@rare" }, async ({ page }) => {
  await at(page, "explore", 0.5);
  const line = page.locator("#rules-off");
  await expect(line).toBeHidden();
  await details(page, "All settings");
  await page.getByRole("button", { name: "Second run", exact: true }).click();
  await page.getByRole("button", { name: "Acknowledges before replicating (a rule off)" }).click();
  await expect(page.locator("#twin-rules-off")).toContainText("Acknowledge before replicating");
  await expect(line).toBeHidden();
  await page.getByRole("button", { name: "Second run", exact: true }).click();
  await details(page, "All settings");
  await page.getByLabel("Apply retried requests again").check();
  await expect(line).toContainText("Apply retried requests again");
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(line).toBeHidden();
});

test("what is no seed is told, with what is shown instead", { tag: "@rare" }, async ({ page }) => {
  for (const seed of ["seven", "-1", "4294967296", "0-39"]) {
    await page.goto(`./?seed=${seed}`);
    await expect(notice(page)).toContainText(`“${seed}” is not a seed`);
    await expect(notice(page)).toContainText("This run uses the scenario's own seed, 27, instead");
    await expect(node(page, "n1")).toBeVisible();
  }
});

test("a moment that is none is told of, and the run starts at its beginning", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?scenario=explore&start=soon");
  await expect(notice(page)).toContainText("“soon” is not a moment to start at");
  expect(await clock(page)).toBe(0);
  const before = await page.locator(".window").boundingBox();
  await page.getByRole("button", { name: "Dismiss" }).click();
  await expect(notice(page)).toBeEmpty();
  expect(await page.locator(".window").boundingBox(), "the notice moved nothing").toEqual(before);
});

test("Heal all is available only while something is cut", { tag: "@rare" }, async ({ page }) => {
  await at(page, "home", 2);
  const heal = page.getByRole("button", { name: "Heal all", exact: true });
  await expect(heal).toBeDisabled();
  await link(page, "n1", "n2").press("Space");
  await heal.click();
  await expect(page.locator(".link.cut")).toHaveCount(0);
  await expect(heal).toBeDisabled();
});

test("a good seed and a fragment of other words say nothing", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?seed=7#class=1.AAAA");
  await expect(node(page, "n1")).toBeVisible();
  await expect(notice(page)).toHaveText("");
});

test("the partition that is offered cuts the leader off with a minority, and says so beforehand", { tag: "@rare" }, async ({ page }) => {
  await at(page, "home", 1.5);
  const names = await page.locator('[id^="node-"]').evaluateAll((nodes) => nodes.map((node) => node.ariaLabel));
  const leader = names.find((name) => /, leader/.test(name)).split(",")[0];
  await tool(page, "Partition…");
  await expect(page.getByRole("group", { name: leader, exact: true }).getByLabel("2", { exact: true })).toBeChecked();
  const lines = page.locator(".side-outcomes li");
  await expect(lines).toHaveText([/3 of 5, a majority/, new RegExp(`${leader}.*: 2 of 5, no majority`)]);
  await page.getByRole("button", { name: "Partition the network" }).click();
  await expect(page.locator("#story")).toContainText(new RegExp(`${leader}.* are cut off from`));
});

test("a menu opens at what was clicked, covers nothing of it, and stays in the window", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 640 });
  await open(page, "?scenario=explore");
  const fits = async (own, what) => {
    const menu = await page.getByRole("menu").boundingBox();
    expect(meets(menu, own), `${what} is hidden`).toBe(false);
    expect(menu.x >= 0 && menu.y >= 0 && menu.x + menu.width <= 1280 && menu.y + menu.height <= 640, what).toBe(true);
    const near = Math.max(menu.x - own.x - own.width, own.x - menu.x - menu.width, menu.y - own.y - own.height, own.y - menu.y - menu.height);
    expect(near, `${what} is near`).toBeLessThan(60);
  };
  for (const name of ["n1", "n2", "n3", "n4", "n5"]) {
    const own = await node(page, name).locator(".disc").boundingBox();
    await node(page, name).click({ button: "right" });
    await fits(own, name);
    await page.keyboard.press("Escape");
    await expect(node(page, name)).toBeFocused();
    await page.keyboard.press("Enter");
    await fits(own, `${name} by key`);
    await page.keyboard.press("Escape");
  }
  const { x, y } = await middle(link(page, "n1", "n3").locator(".wire"));
  await page.mouse.click(x, y, { button: "right" });
  await fits({ x: x - 5, y: y - 5, width: 10, height: 10 }, "the wire");
});

const meets = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

test("a node's menu has all its entries on one page, the requests first", async ({ page }) => {
  await open(page, "?scenario=explore");
  await node(page, "n2").click({ button: "right" });
  const first = page.getByRole("menuitem").first();
  await expect(first).toHaveText("Write");
  await expect(first).toBeFocused();
  for (const name of ["Crash", "Wipe disk", "Inspect"]) await expect(page.getByRole("menuitem", { name, exact: true })).toBeInViewport();
});

test("what was isolated is connected again in one deed, and one undo takes it back", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=explore");
  await choose(page, node(page, "n2"), "Isolate");
  await expect(link(page, "n2", "n5")).toHaveAttribute("aria-label", /cut/);
  await choose(page, node(page, "n2"), "Reconnect");
  for (const other of ["n3", "n4", "n5"]) await expect(link(page, "n2", other)).toHaveAttribute("aria-label", /up/);
  await page.getByRole("button", { name: "Undo" }).click();
  for (const other of ["n3", "n4", "n5"]) await expect(link(page, "n2", other)).toHaveAttribute("aria-label", /cut/);
});

test("a word is explained when it is pointed at, focused and pressed, and Escape closes that alone", async ({ page }) => {
  await at(page, "like-cassandra", 10);
  await readings(page);
  const word = page.locator("#panel").getByRole("button", { name: "linearizable" });
  const meaning = page.locator("#reading-linearizable");
  await word.hover();
  await expect(meaning).toBeVisible();
  await meaning.hover();
  await page.waitForTimeout(400);
  await expect(meaning).toBeVisible();
  await page.locator("h1").hover();
  await expect(meaning).toBeHidden();
  await word.focus();
  await page.keyboard.press("Enter");
  await expect(meaning).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(meaning).toBeHidden();
  await expect(word).toBeFocused();
});

test("the protocol menu takes the same clients and partition to another database, and undo comes back", async ({ page }) => {
  await at(page, "minority-cut", 6);
  const menu = page.getByRole("combobox", { name: "Protocol or database" });
  const own = await menu.inputValue();
  await menu.selectOption("Cassandra at ONE");
  await expect(node(page, "n1")).not.toHaveAttribute("aria-label", /leader|follower/);
  await expect(menu).toHaveValue("Cassandra at ONE");
  await expect(link(page, "n1", "n3")).toHaveAttribute("aria-label", /cut/);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(node(page, "n1")).toHaveAttribute("aria-label", /leader|follower/);
  await expect(menu).toHaveValue(own);
});

test("a press on a menu's heading leaves the keys where they were", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=explore");
  await page.locator("#node-n2").click({ button: "right" });
  const menu = page.getByRole("menu");
  await page.locator(".menu .title").click();
  await page.keyboard.press("Escape");
  await expect(menu).toHaveCount(0);
});

test("a press on a control outside an open menu closes the menu and works the control", async ({ page }) => {
  await open(page, "?scenario=explore");
  await node(page, "n2").click({ button: "right" });
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await expect(page.getByRole("menu")).toHaveCount(0);
  await expect(page.getByRole("dialog")).toBeVisible();
});
