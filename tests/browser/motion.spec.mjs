// What is shown and not reported: a prediction on a card, and a text that closes like a zip.
import { at, open, playTo, skip } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const card = (page, client) => page.locator(`.client-card:has(#client-${client})`);

test("a card shows the predicted outcome during the question, and only the real one after the run", async ({ page }) => {
  const predicted = page.locator(".client-card.is-predicted .told");
  await open(page, "?lesson=cart&step=1");
  await expect(predicted).toHaveCount(0);
  await open(page, "?lesson=minority-lockdown&step=predict-sides");
  await expect(predicted).toHaveText(["?", "?"]);
  await page.getByRole("button", { name: "Both: each side serves its own client." }).click();
  await expect(predicted).toHaveText(["acknowledged?", "acknowledged?"]);
  await page.locator("#next").click();
  await expect(async () => {
    if ((await page.locator("#next").textContent()).includes("Skip to the end")) await skip(page);
    await expect(page.locator(".recall.news")).toContainText("Your pick", { timeout: 1_000 });
  }).toPass();
  await expect(predicted).toHaveCount(0);
  await expect(card(page, "c1")).toContainText("acknowledged");
  await expect(card(page, "c2")).not.toContainText(/acknowledged|\bok\b/);
});

for (const [width, height] of [[1280, 720], [390, 844]]) {
  test(`at ${width} px, a lesson's name and progress stay in view while its text scrolls`, { tag: "@rare" }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, "?lesson=the-cut&step=predict-c");
    await page.locator("#step-line").click();
    await page.locator("#again").scrollIntoViewIfNeeded();
    expect(await page.locator(".lesson-column").evaluate((column) => column.scrollTop)).toBeGreaterThan(50);
    for (const part of [".lesson-name", ".lesson-progress"]) await expect(page.locator(part)).toBeInViewport({ ratio: 0.9 });
  });
}

test("a text closes like a zip, with the letters of both sides in their colours", { tag: "@rare" }, async ({ page }) => {
  await at(page, "text-two-boxes", 2.4);
  await expect(page.locator(".tooth")).toHaveCount(0);
  await page.evaluate(() => {
    const line = () => document.querySelector(".sheet-text text:has(.tooth)");
    const letters = (hue) => [...line().querySelectorAll(`.tooth.${hue}`)].map((it) => it.textContent).join("");
    const look = () => line() && (window.zip ??= [letters("first"), letters("second")]);
    new MutationObserver(look).observe(document.querySelector(".sheet-text"), { childList: true, subtree: true, attributes: true });
  });
  await playTo(page, 4);
  expect(await page.evaluate(() => window.zip)).toEqual(["big ", " here"]);
});

test("on a phone, the stage keeps its size and place between the steps of a lesson", { tag: "@rare" }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const boxes = new Set();
  for (const step of [1, 2, 3, 4, 5, 6]) {
    await open(page, `?lesson=minority-lockdown&step=${step}`);
    boxes.add(JSON.stringify(await page.locator(".stage").boundingBox()));
  }
  expect([...boxes]).toHaveLength(1);
});
