// What a class sees of a lesson: the wall, the teacher's strip of steps, a slide, and the first gesture.
import { middle, node, stroke } from "./desk.mjs";
import { lesson, next, open } from "./lesson.mjs";
import { faults } from "./measure.mjs";
import { expect, test } from "./page.mjs";

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: "reduce" } });

/** Presses the remote's forward key until `shown` is visible. */
async function pressUntil(page, shown) {
  await expect(async () => {
    await expect(page.getByText("One moment: preparing the run.")).toHaveCount(0);
    if (!(await shown.isVisible())) await page.keyboard.press("PageDown");
    await expect(shown).toBeVisible({ timeout: 5000 });
  }).toPass({ timeout: 90_000 });
}

test("after the run, the wall shows the right answer with its letter", { tag: "@rare" }, async ({ page }) => {
  for (const id of ["predict-votes", "predict-tie"]) {
    const { choices } = lesson("first-election").steps.find((step) => step.id === id).kind.predict;
    await page.goto(`./?lesson=first-election&mode=wall&step=${id}`);
    await expect(page.locator("#question")).toBeVisible();
    await expect(page.locator(".answer.right")).toHaveCount(0);
    await pressUntil(page, page.locator(".meant"));
    const shown = page.locator(".recall .answer:visible");
    await expect(shown).toHaveClass(/right/);
    await expect(shown.locator(".letter")).toHaveText("ABCD"[choices.findIndex((choice) => choice.is_right)]);
  }
});

/** The nodes from left to right, and from top to bottom. */
async function arrangement(page) {
  const names = ["n1", "n2", "n3", "n4", "n5"];
  const ground = page.locator(".stage .ground > svg").first();
  let places = [];
  // Until the stage has been measured, all nodes are drawn in one place.
  await expect(async () => {
    expect(await ground.evaluate((it) => Math.abs(it.viewBox.baseVal.width - it.clientWidth))).toBeLessThan(2);
    places = await Promise.all(names.map(async (name) => ({ name, ...(await middle(node(page, name).locator(".disc"))) })));
    const gaps = places.flatMap((one, at) => places.slice(0, at).map((other) => Math.hypot(one.x - other.x, one.y - other.y)));
    expect(Math.min(...gaps)).toBeGreaterThan(40);
  }).toPass({ timeout: 20_000 });
  return ["x", "y"].map((axis) => places.toSorted((one, other) => Math.round(one[axis] - other[axis])).map((it) => it.name));
}

test("the wall arranges the nodes as the student's page does, and says which leads and which is down", async ({ page }) => {
  await open(page, "first-election", "stop-it");
  const own = await arrangement(page);
  await page.goto("./?lesson=first-election&mode=wall&step=stop-it");
  const pill = (text) => page.locator(".stage .window").getByText(text, { exact: true });
  await expect(pill("Leader")).toBeVisible();
  expect(await arrangement(page)).toEqual(own);
  await pressUntil(page, page.locator(".reached"));
  await expect(pill("Down")).toBeVisible();
  await expect(pill("Leader")).toHaveCount(0);
});

test("the wall's board has room for the votes of two candidates", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?lesson=first-election&mode=wall&step=predict-tie");
  await expect(page.locator(".counts-now")).toHaveCount(2);
  expect(await page.locator(".board").evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});

test("the teacher's strip gives each step's number and minutes", async ({ page }) => {
  const { steps } = lesson("first-election");
  await page.goto("./?page=teacher&lesson=first-election");
  const strip = page.locator(".teacher nav button");
  await expect(strip).toHaveText(steps.map((_, at) => new RegExp(`^${at + 1} \\d+ min$`)));
  await expect(strip.nth(3)).toHaveAttribute("title", steps[3].title);
  expect(await strip.evaluateAll((all) => all.filter((it) => it.scrollWidth > it.clientWidth).length)).toBe(0);
});

test("the teacher pauses a run on the wall, and resumes it", { tag: "@rare" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.goto("./?page=teacher&lesson=first-election&step=predict-next");
  const wall = page.frameLocator("iframe >> nth=0");
  await expect(wall.locator("#question")).toBeVisible();
  await expect(page.frameLocator("iframe >> nth=1").locator(".meant")).toBeVisible();
  await expect(page.locator("#pause")).toBeDisabled();
  await page.locator("#next").click();
  await page.locator("#pause").click();
  await expect(page.locator("#next")).toHaveText("Skip to the end");
  await expect(wall.locator(".meant")).toHaveCount(0);
  await page.getByRole("button", { name: "Resume" }).click();
  await expect(wall.locator(".meant")).toBeVisible({ timeout: 60_000 });
  await expect(page.locator("#pause")).toBeDisabled();
});

test("exploring from a step keeps its board, and the way back fits on one line", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?lesson=first-election&step=predict-tie&embed=1&mode=explore");
  await expect(next(page)).toHaveText("Back to the lesson");
  await expect(page.locator(".board")).toContainText("voted for");
  expect(await next(page).locator("span").evaluate((it) => it.offsetHeight / parseFloat(getComputedStyle(it).fontSize))).toBeLessThan(2);
});

test("the manual's slide shows whole requests, and keeps a margin", { tag: "@rare" }, async ({ page }) => {
  await page.setViewportSize({ width: 960, height: 600 });
  await page.goto("./?embed=1&mode=present");
  await expect(page.locator(".stage").getByText("Add 5")).toBeVisible();
  await pressUntil(page, page.locator(".stage").getByText("no quorum").first());
  expect(await faults(page)).toEqual([]);
  const edges = await page.locator(".scene :is(.stage, .story, button):visible").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().left));
  expect(Math.min(...edges)).toBeGreaterThanOrEqual(12);
});

for (const [width, height, toN2, toN3] of [[1440, 900, 0.5, 0.5], [1024, 768, 0.3, 0.7]]) {
  test(`one stroke across n1's links reaches the first goal at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, "the-cut");
    const [n1, n2, n3] = await Promise.all(["n1", "n2", "n3"].map((name) => middle(node(page, name).locator(".disc"))));
    const between = (from, to, share) => ({ x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) });
    const [one, other] = [between(n1, n2, toN2), between(n1, n3, toN3)];
    await stroke(page, [between(one, other, -0.3), between(one, other, 1.3)]);
    await expect(page.locator(".reached")).toBeVisible();
  });
}
