// What is shown and not reported: a guess on a card, and a text that closes like a zip.
import { at, open, playTo, skip } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const guess = (page, client) => page.locator(`.client-card:is(#client-${client}, :has(#client-${client})) .guess`);

/** Answers what Alice and Bob are told, and watches the run that decides it. */
async function predict(page, answer) {
  await open(page, "?lesson=minority-lockdown&step=predict-sides");
  await expect(guess(page, "c1")).toHaveText("?");
  await page.getByRole("button", { name: answer }).click();
}

async function watch(page) {
  await page.locator("#next").click();
  await expect(guess(page, "c1")).toHaveClass(/open/);
  await expect(async () => {
    if ((await page.locator("#next").textContent()).includes("Skip to the end")) await skip(page);
    else if ((await page.locator("#play").getAttribute("aria-label")) === "Play") await page.locator("#play").click();
    await expect(guess(page, "c1")).not.toHaveClass(/open/, { timeout: 1_000 });
  }).toPass();
}

test("an answer flies into a person's slot, and the run confirms it or pushes it out", async ({ page }) => {
  await open(page, "?lesson=cart&step=1");
  await expect(page.locator(".guess")).toHaveCount(0);
  await predict(page, "Both: each side serves its own people.");
  await expect(guess(page, "c1")).toHaveText("acknowledged?");
  await expect(guess(page, "c2")).toHaveText("acknowledged?");
  await expect(guess(page, "c3")).toHaveCount(0);
  await watch(page);
  await expect(guess(page, "c1")).toHaveClass(/confirmed/);
  await expect(guess(page, "c2")).toHaveClass(/pushed-out/);
  await expect(guess(page, "c2")).toHaveCSS("text-decoration-line", "line-through");
});

test("a text closes like a zip, with the letters of both sides in their colours", async ({ page }) => {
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

test("on a phone, the stage keeps its size and place between the steps of a lesson", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const boxes = new Set();
  for (const step of [1, 2, 3, 4, 5, 6]) {
    await open(page, `?lesson=minority-lockdown&step=${step}`);
    boxes.add(JSON.stringify(await page.locator(".stage").boundingBox()));
  }
  expect([...boxes]).toHaveLength(1);
});
