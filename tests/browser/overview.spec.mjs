// The stage once more as lists and a table, servers that come and go, and what a person prefers.
import { fixFrameRate } from "./clock.mjs";
import { at, choose, details, link, node, open, pause, play, playTo } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const inspect = (page) => details(page, "Inspect");
const preferences = (page) => page.getByRole("button", { name: "Preferences" });

test("links are cut and healed in a table, nodes crash and start in a list", async ({ page }) => {
  await open(page, "?scenario=explore");
  await inspect(page);
  const table = page.getByRole("table", { name: "Links" });
  await expect(table.getByRole("row")).toHaveCount(11);
  const cut = table.getByRole("button", { name: "Cut n1–n2" });
  await cut.focus();
  await page.keyboard.press("Enter");
  await expect(link(page, "n1", "n2")).toHaveAttribute("aria-label", "Link n1–n2, cut. Heal");
  const heal = table.getByRole("button", { name: "Heal n1–n2" });
  await expect(heal, "the focus stays where it was").toBeFocused();
  await expect(table.getByRole("row", { name: /n1–n2/ })).toContainText("cut");
  await page.keyboard.press("Enter");
  await expect(link(page, "n1", "n2")).toHaveAttribute("aria-label", "Link n1–n2, up. Cut");
  await page.getByRole("button", { name: "Crash n4" }).click();
  await expect(node(page, "n4")).toHaveAttribute("aria-label", /^n4, down/);
  await page.getByRole("button", { name: "Restart n4" }).click();
  await expect(node(page, "n4")).toHaveAttribute("aria-label", /^n4, follower/);
});

test("the whole is described whenever it is asked for", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=explore");
  await inspect(page);
  const spoken = page.locator("#spoken");
  for (let again = 0; again < 2; again += 1) {
    await page.evaluate(() => (window.heard = 0));
    await spoken.evaluate((element) => new MutationObserver(() => (window.heard += 1)).observe(element, { childList: true, characterData: true, subtree: true }));
    await page.getByRole("button", { name: "Describe now" }).click();
    await expect(spoken).toHaveText("5 nodes, 10 links. There is no current leader.");
    expect(await page.evaluate(() => window.heard), "a reader hears it each time").toBeGreaterThan(0);
  }
  await page.getByRole("button", { name: "n2", exact: true }).last().click();
  await expect(page.locator("#inspected")).toContainText("n2");
  await page.getByRole("button", { name: "Everything on the stage" }).click();
  await expect(page.getByRole("table", { name: "Links" })).toBeVisible();
});

test("no server can be started where none could join", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=backups-behind");
  await inspect(page);
  await expect(page.getByRole("table", { name: "Links" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Start another node" })).toHaveCount(0);
});

test("a server is started, taken in, and votes; another is taken out", { tag: "@rare" }, async ({ page }) => {
  await at(page, "explore", 1.2);
  await inspect(page);
  await page.getByRole("button", { name: "Start another node" }).click();
  await expect(node(page, "n6")).toHaveAttribute("aria-label", /^n6, not a member/);
  await choose(page, node(page, "n6"), "Add to cluster");
  await playTo(page, 2.4, 2);
  await expect(node(page, "n6")).toHaveAttribute("aria-label", /^n6, follower, term [1-9]/);
  const id = await page.locator('[id^="node-"][aria-label*="follower"]').first().getAttribute("id");
  const follower = id.replace("node-", "");
  await choose(page, node(page, follower), "Remove from cluster");
  await playTo(page, 3.6, 2);
  await choose(page, node(page, "n6"), "Inspect");
  const members = page.locator("#panel dt", { hasText: /^members$/ }).locator("+ dd");
  await expect(members).not.toContainText(follower);
  await expect(members).toContainText("n6");
});

test("what is preferred acts at once, and is there after a reload", async ({ page }) => {
  await open(page, "?scenario=explore");
  await details(page, "All settings");
  await preferences(page).click();
  const choose = (group, answer) => page.getByRole("group", { name: group }).getByLabel(answer, { exact: true }).check();
  await choose("Theme", "Dark");
  await choose("Text size", "Largest");
  await choose("Single-letter shortcuts", "Off");
  await choose("Motion", "None");
  await page.keyboard.press("Escape");
  const state = () =>
    page.evaluate(() => [document.documentElement.dataset.theme, getComputedStyle(document.documentElement).fontSize, document.documentElement.dataset.motion]);
  expect(await state()).toEqual(["dark", "20px", "still"]);
  await page.reload();
  await expect(node(page, "n1")).toBeVisible();
  expect(await state()).toEqual(["dark", "20px", "still"]);
  await node(page, "n1").focus();
  await page.keyboard.press("p");
  await page.waitForTimeout(300);
  await expect(page.locator("#play"), "the key is off").toHaveAttribute("aria-label", "Play");
  await details(page, "All settings");
  await preferences(page).click();
  await choose("Single-letter shortcuts", "On");
  await page.keyboard.press("Escape");
  await node(page, "n1").focus();
  await page.keyboard.press("p");
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Pause");
});

/** How often the canvas of messages changes from one frame to the next while the run plays. */
async function changes(page) {
  return page.evaluate(async () => {
    const canvas = document.querySelector("canvas.messages");
    const frame = () => new Promise((done) => requestAnimationFrame(done));
    let [count, before] = [0, canvas.toDataURL()];
    for (let at = 0; at < 90; at += 1) {
      await frame();
      const now = canvas.toDataURL();
      if (now !== before) count += 1;
      before = now;
    }
    return count;
  });
}

test("without motion messages stand until they come; with it they travel", { tag: "@rare" }, async ({ page }) => {
  await open(page);
  await page.waitForFunction(() => performance.getEntriesByName("netsplit-moving").length > 0);
  await fixFrameRate(page);
  const moving = await changes(page);
  await pause(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await play(page);
  const still = await changes(page);
  expect(moving).toBeGreaterThan(30);
  expect(still, "only what happens changes the picture").toBeLessThan(moving / 3);
});
