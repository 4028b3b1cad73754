// What people type and do survives a reload and a second tab, or else the page says that it isn't saved.
import { addPart, choose, open as openQuestion, part } from "./interview.mjs";
import { next, open as openLesson } from "./lesson.mjs";
import { expect, test } from "./page.mjs";

const answer = (page) => page.locator("#own-words");
const warning = (page) => page.locator(".not-saved");
const stored = (page, name) => page.evaluate((name) => localStorage.getItem(`netsplit.v1.${name}`), name);

/** The places with a written answer: how to open each, and where its text is stored. */
const FIELDS = {
  "an interview": [(page) => openQuestion(page, "view-counter"), "words.interview.view-counter"],
  "a lesson": [(page) => openLesson(page, "the-cut", "in-your-words"), "words.the-cut.in-your-words"],
};

/** Fills local storage to its last character. */
function fillStorage() {
  let text = "";
  for (let size = 1 << 23; size >= 1; size >>= 1) {
    try {
      localStorage.setItem("filler", text + "x".repeat(size));
      text += "x".repeat(size);
    } catch {
      // Try half as much.
    }
  }
}

/** An init script: the page misses what other tabs store, so only reading before it writes can keep their work. */
const missStorageEvents = () => addEventListener("storage", (event) => event.stopImmediatePropagation());

test.use({ contextOptions: { reducedMotion: "reduce" } });
test.afterEach(async ({ page, context }) => {
  for (const other of context.pages().filter((it) => it !== page)) await other.close();
});

for (const [place, [open, name]] of Object.entries(FIELDS)) {
  test(`the answer in ${place} is stored as it is typed, and tabs follow each other`, async ({ page, context }) => {
    const other = await context.newPage();
    await open(page);
    await open(other);
    await answer(page).pressSequentially("A <b>quorum</b>");
    await expect(answer(other)).toHaveValue("A <b>quorum</b>");
    await answer(other).press("End");
    await answer(other).pressSequentially(" decides.");
    await expect(answer(page)).toHaveValue("A <b>quorum</b> decides.");
    // Typing in the middle leaves the caret there.
    await answer(page).press("Home");
    await answer(page).pressSequentially("So: ");
    await page.reload();
    await expect(answer(page)).toHaveValue("So: A <b>quorum</b> decides.");
    await expect(warning(page)).toBeHidden();
  });

  test(`with full storage, ${place} warns, and saves once there is room`, async ({ page }) => {
    await open(page);
    await page.evaluate(fillStorage);
    await answer(page).fill("A long answer");
    await expect(warning(page)).toHaveText("Not saved here: this browser’s storage is full. Copy your text before you leave.");
    await expect(warning(page)).toBeInViewport();
    await page.evaluate(() => localStorage.removeItem("filler"));
    await answer(page).pressSequentially(".");
    await expect(warning(page)).toBeHidden();
    expect(await stored(page, name)).toBe("A long answer.");
  });

  test(`with blocked storage, ${place} warns, and keeps the answer while the page is open`, { tag: "@rare" }, async ({ page }) => {
    await page.addInitScript(() => {
      Object.defineProperty(window, "localStorage", { get: () => { throw new DOMException("blocked", "SecurityError"); } });
    });
    await open(page);
    await answer(page).fill("Still here");
    await expect(warning(page)).toContainText("Not saved here: this browser blocks storage");
    await page.locator("#back, #next .go").first().click();
    await expect(answer(page)).toHaveCount(0);
    await page.goBack();
    await expect(answer(page)).toHaveValue("Still here");
  });
}

test("a text that couldn't be saved neither replaces another tab's nor is replaced by it", { tag: "@rare" }, async ({ page, context }) => {
  const [open, name] = FIELDS["an interview"];
  await open(page);
  await page.evaluate(fillStorage);
  await answer(page).fill("First");
  await page.evaluate(() => localStorage.removeItem("filler"));
  const other = await context.newPage();
  await open(other);
  await answer(other).fill("Second");
  await expect.poll(() => stored(page, name)).toBe("Second");
  await answer(page).pressSequentially("!");
  await expect(warning(page)).toContainText("Not saved here: another tab has saved a different version");
  await expect(answer(page)).toHaveValue("First!");
  expect(await stored(page, name)).toBe("Second");
});

test("questions, estimates, choices and prices of an interview appear in the other tab", { tag: "@rare" }, async ({ page, context }) => {
  const other = await context.newPage();
  await openQuestion(page, "view-counter");
  await openQuestion(other, "view-counter");
  await page.locator(".questions .answer").first().click();
  await page.locator("#estimate-0").fill("12 thousand");
  await expect(other.locator(".questions .answer").first()).toHaveAttribute("aria-pressed", "true");
  await expect(other.locator("#estimate-0")).toHaveValue("12 thousand");
  await expect(other.locator(".estimate .came"), "it hasn't been compared yet").toHaveCount(0);
  await part(other, "Design");
  await addPart(other, "Store");
  await choose(other, "batch");
  await expect(page.locator("#estimate-0"), "each tab stays in its own part").toBeVisible();
  await part(page, "Design");
  await page.locator(".setting-chip").first().click();
  await expect(page.locator(".radio :checked")).toHaveValue("batch");
  for (const tab of [page, other]) {
    await openQuestion(tab, "view-counter", "&part=review&design=count.batch");
    await tab.getByText("The prices behind the costs").click();
  }
  await page.locator(".price input").first().fill("7.5");
  await expect(other.locator(".price input").first()).toHaveValue("7.50");
  await expect(page.locator(".price input").first()).toHaveValue("7.5");
  await page.reload();
  await part(page, "Requirements");
  await expect(page.locator(".questions .answer").first()).toHaveAttribute("aria-pressed", "true");
  await expect(page.locator("#estimate-0")).toHaveValue("12 thousand");
});

test("an interview tab that has missed a change doesn't undo it", { tag: "@rare" }, async ({ page, context }) => {
  const other = await context.newPage();
  await other.addInitScript(missStorageEvents);
  await openQuestion(other, "view-counter");
  await openQuestion(page, "view-counter");
  await page.locator(".questions .answer").first().click();
  await expect.poll(() => stored(other, "attempt.interview.view-counter")).toContain("asked|0|");
  await other.locator(".questions .answer").nth(1).click();
  expect(await stored(other, "attempt.interview.view-counter")).toMatch(/asked\|0\|.*asked\|1\|/s);
  await part(page, "Design");
  await addPart(page, "Store");
  await choose(page, "batch");
  await expect.poll(() => stored(other, "design.interview.view-counter")).toContain("count.batch");
  await part(other, "Design");
  expect(await stored(other, "design.interview.view-counter")).toContain("count.batch");
});

for (const isFollowing of [true, false]) {
  test(`a lesson's second tab keeps the first one's answer${isFollowing ? ", and shows it" : " even if it has missed it"}`, { tag: "@rare" }, async ({ page, context }) => {
    const other = await context.newPage();
    if (!isFollowing) await other.addInitScript(missStorageEvents);
    await openLesson(page, "the-cut", "predict-c");
    await openLesson(other, "the-cut", "predict-c");
    await page.locator(".question .answer").nth(1).click();
    await expect.poll(() => stored(other, "lessons")).toContain("predict-c:1");
    await expect(other.locator(".question .answer").nth(1)).toHaveAttribute("aria-pressed", String(isFollowing));
    await other.locator("#back").click();
    await expect.poll(() => stored(other, "lessons")).toMatch(/^the-cut\|cut\|.*predict-c:1/);
  });
}

test("with full storage, a lesson keeps its progress while the page is open, and warns", { tag: "@rare" }, async ({ page }) => {
  await openLesson(page, "the-cut", "predict-c");
  await page.evaluate(fillStorage);
  await page.locator(".question .answer").nth(1).click();
  await expect(page.locator("#why-not")).toContainText("Not saved here: this browser’s storage is full.");
  await next(page).click();
  await expect(page.locator(".recall")).toContainText("Your pick");
});

test("what released versions have stored opens whole, and forgetting lessons spares interviews", async ({ page }) => {
  await page.goto("./?page=lessons");
  await page.evaluate(() => {
    const all = {
      lessons: "cart|explore|finished||\nthe-cut|in-your-words|open|cut,predict-c|predict-c:1",
      "words.the-cut.in-your-words": "Two lines\nof text",
      "words.interview.view-counter": "Count per region.",
      "attempt.interview.view-counter": "part|0|\nasked|1|\nguess|0|40 k",
    };
    for (const [name, value] of Object.entries(all)) localStorage.setItem(`netsplit.v1.${name}`, value);
  });
  await openLesson(page, "the-cut", "in-your-words");
  await expect(answer(page)).toHaveValue("Two lines\nof text");
  await openLesson(page, "the-cut", "predict-c");
  await expect(page.locator(".question .answer").nth(1)).toHaveAttribute("aria-pressed", "true");
  await page.goto("./?page=lessons");
  await expect(page.locator("#cart")).toContainText("Done");
  await page.getByRole("button", { name: "Forget it" }).click();
  expect(await stored(page, "words.the-cut.in-your-words"), "it asks first").not.toBeNull();
  await page.getByRole("button", { name: /^Press again to delete/ }).click();
  await expect(page.locator("#cart")).not.toContainText("Done");
  expect(await stored(page, "words.the-cut.in-your-words")).toBeNull();
  await openQuestion(page, "view-counter");
  await expect(answer(page)).toHaveValue("Count per region.");
  await expect(page.locator(".questions .answer").nth(1)).toHaveAttribute("aria-pressed", "true");
  await expect(page.locator("#estimate-0")).toHaveValue("40 k");
});
