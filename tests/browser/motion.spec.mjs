// What is shown and not reported: a guess on a card, a text that closes like a zip, a write that goes round on the map.
import { at, middle, node, open, playTo, skip } from "./desk.mjs";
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

/** Holds n2 over Singapore. */
async function hold(page) {
  await at(page, "across-oceans", 7);
  const [from, to] = [await middle(node(page, "n2")), await middle(page.locator('.map g[data-place="Singapore"] circle'))];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 15 });
  await expect(page.locator(".carried .beside")).toHaveText(["172 ms", "95 ms before"]);
}

test("while a server is held, a write goes round in true proportion", async ({ page }) => {
  await hold(page);
  const copies = page.locator(".carried .copy");
  const back = await copies.evaluateAll((all) => all.map((it) => Number(it.firstElementChild.getAttribute("keyTimes").split(";")[3])));
  expect(back[0] / back[1]).toBeCloseTo(236 / 172, 1);
  const first = await middle(copies.first());
  await expect.poll(async () => Math.abs((await middle(copies.first())).x - first.x)).toBeGreaterThan(50);
  await page.mouse.up();
  await expect(copies).toHaveCount(0);
});

test("without motion, the bars stand and nothing goes round", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await hold(page);
  await expect(page.locator(".carried :is(.copy, animate)")).toHaveCount(0);
  await page.mouse.up();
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
