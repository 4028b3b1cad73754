// Lessons, scenarios and runs under load on a slide, as the back row sees them.
import { faults } from "./measure.mjs";
import { expect, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";
import { textSizes } from "./text-sizes.mjs";

/** @typedef {import("@playwright/test").Page} Page */

const SLIDE = "./?embed=1&mode=present&";

/** @param {Page} page */
const smallestText = async (page) => Math.min(...(await textSizes(page)).map(([, size]) => size));

/** @param {Page} page @param {string} query */
async function openSlide(page, query, width = 960) {
  await page.setViewportSize({ width, height: (width * 9) / 16 });
  await page.goto(SLIDE + query);
  await expect(page.locator("[id^=node-], .space-time svg, .load-scene svg").locator("visible=true").first()).toBeVisible({ timeout: 30_000 });
}

test("a slide with a question has lettered choices, and goes on to the run that answers it", async ({ page }) => {
  await openSlide(page, "lesson=zombie-leader&step=3");
  await expect(page.locator(".question .answer .letter")).toHaveText(["A", "B", "C", "D"]);
  await page.keyboard.press("PageDown");
  await expect(page.locator("#step-title")).toHaveText("Meanwhile, on the other side");
  await page.keyboard.press("PageDown");
  await expect(page.locator(".recall .answer.right")).toContainText(/B\s*It times out/);
  await expect(page.locator(".recall .answer.right")).toBeVisible();
});

test("with `answers=hide`, such a slide ends at its question", { tag: "@rare" }, async ({ page }) => {
  await openSlide(page, "lesson=zombie-leader&step=3&answers=hide");
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await expect(page.locator("#question")).toBeVisible();
});

const SLIDES = [
  "lesson=zombie-leader&step=4",
  "lesson=zombie-leader&step=3",
  "lesson=the-cut&step=both-write",
  "lesson=retry-storms&step=2",
  "lesson=two-phase-commit",
  "scenario=minority-cut",
  "scenario=causality&start=9000",
  "page=load&scenario=retry-storm&start=20000",
];

for (const query of SLIDES) {
  test(`at 960 by 540, nothing on the slide ${query} is under 18 px or overlaps`, rareUnless(query === SLIDES[0]), async ({ page }) => {
    await openSlide(page, query);
    await expect.poll(async () => (await textSizes(page)).filter(([, size]) => size < 17.99)).toEqual([]);
    expect(await faults(page)).toEqual([]);
  });
}

test("a diagram's timestamps grow with its slide", async ({ page }) => {
  await openSlide(page, "scenario=causality&start=9000", 1920);
  await expect.poll(() => smallestText(page)).toBeGreaterThan(35.9);
});
