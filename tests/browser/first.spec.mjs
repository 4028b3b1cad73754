// The first minute: a cut, who is answered, the switch from CP to AP, and the lost write.
import { fastForward } from "./clock.mjs";
import { at, details, middle, node, open, stroke } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const INVITATION = "Pull the cable and see what your database does.";
const MAJORITY = "The majority goes on, and the minority waits.";

const story = (page) => page.locator("#story");
const headline = (page) => page.getByRole("heading", { level: 1 });
const press = (page, name) => story(page).getByRole("button", { name, exact: true }).click();
const says = (page, words) => fastForward(page, () => expect(headline(page)).toHaveText(words, { timeout: 30_000 }));
const card = (page, name) => page.getByRole("group", { name, exact: true });
const values = (page) => page.locator("[data-node] .value").allTextContents();

/** Draws a line down the stage that parts n1 and n2 from the other three nodes. */
async function cutRightAcross(page) {
  const [left, top, bottom] = await Promise.all(["n1", "n5", "n3"].map((name) => middle(node(page, name))));
  const x = (left.x + top.x) / 2;
  await stroke(page, [{ x, y: top.y - 20 }, { x, y: bottom.y + 50 }]);
}

test("a cut shows who is answered, AP loses a write, and the user's database is one press away", async ({ page }) => {
  await open(page);
  await expect(headline(page)).toHaveText(INVITATION);
  const stage = await page.locator(".stages").boundingBox();
  await cutRightAcross(page);
  await says(page, MAJORITY);
  await expect(page.getByRole("button", { name: /^CP/ })).toHaveAttribute("aria-pressed", "true");
  const number = Number(await page.locator('[data-node="n4"] .value').textContent());
  await press(page, "What if both sides answered?");
  await expect(page.getByRole("button", { name: /^AP/ })).toHaveAttribute("aria-pressed", "true");
  await says(page, "Both sides acknowledge, so replicas diverge.");
  for (const name of ["Alice", "Bob"]) await expect(card(page, name)).toContainText("acknowledged");
  await press(page, "Heal the partition");
  await says(page, "LWW merge: Alice’s acknowledged write is lost.");
  await expect(story(page)).toContainText(`The total should be ${number + 8}, but Alice’s acknowledged +5 is gone.`);
  await expect(card(page, "Alice")).toContainText("lost");
  await expect.poll(() => values(page)).toEqual(Array(5).fill(String(number + 3)));

  await press(page, "Which database do you use?");
  await expect(headline(page)).toHaveText("Which database do you use?");
  const names = ["PostgreSQL", "MySQL", "Redis", "MongoDB", "Kafka", "Cassandra", "DynamoDB", "etcd", "Another one"];
  await expect(story(page).getByRole("link")).toHaveText([...names, /^Learn why in \d+ minutes$/]);
  await expect(story(page).getByRole("link").last()).toHaveAttribute("href", "?lesson=the-cut");
  await expect(page.locator("#play"), "playback stays available").toBeVisible();
  expect(await page.locator(".stages").boundingBox(), "the stage has not moved").toEqual(stage);
  await press(page, "Start over");
  await expect(headline(page)).toHaveText(INVITATION);
});

test("one cut link is no partition, and the page says what is", { tag: "@rare" }, async ({ page }) => {
  await open(page);
  await page.locator("#link-n1-n5").focus();
  await page.keyboard.press("Space");
  await says(page, "1 link is cut, but there is no partition.");
  await expect(story(page)).toContainText("cut all the links between two groups of nodes");
});

test("it begins with the Setup tab, even for those who left another one open", { tag: "@rare" }, async ({ page }) => {
  await at(page, "minority-cut", 5);
  await details(page);
  await open(page);
  await expect(page.getByRole("tab", { name: "Setup" })).toHaveAttribute("aria-selected", "true");
});

test.describe("with reduced motion", () => {
  test.use({ contextOptions: { reducedMotion: "reduce" } });
  test("it stands still, and each press shows its result at once", async ({ page }) => {
    await open(page);
    for (const [name, result] of [
      ["Cut it for me", MAJORITY],
      ["What if both sides answered?", "Both sides acknowledge, so replicas diverge."],
      ["Heal the partition", "LWW merge: Alice’s acknowledged write is lost."],
    ]) {
      await story(page).getByRole("button", { name }).press("Enter");
      await expect(headline(page)).toHaveText(result, { timeout: 3_000 });
      await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
    }
  });
});
