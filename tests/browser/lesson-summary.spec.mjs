// The end of a lesson: its score, trying a missed question again, and the ways back from the list of lessons.
import { findings } from "./axe.mjs";
import { lesson, next, noteRuns, open, settled, skipRun } from "./lesson.mjs";
import { expect, overflow, test } from "./page.mjs";

const { steps } = lesson("failover");
const questions = steps.filter(({ kind }) => kind.predict);
const textOf = (choice) => choice.text.map((span) => Object.values(span)[0]).join("");
const choiceOf = ({ kind }, isRight) => kind.predict.choices.findIndex((choice) => choice.is_right === isRight);
const headline = (page) => page.getByRole("heading", { level: 1 });

test.use({ contextOptions: { reducedMotion: "reduce" } });
test.beforeEach(({ page }) => page.addInitScript(noteRuns));

/** Stores the lesson as finished, with only the questions at these indexes right, and another lesson as begun. */
async function finishWith(page, right) {
  const answers = questions.map((step, at) => `${step.id}:${choiceOf(step, right.includes(at))}`);
  const lines = [`failover|${steps.at(-1).id}|finished|${steps.map(({ id }) => id)}|${answers}`, `first-election|${lesson("first-election").steps[3].id}|open||`];
  await page.goto("./?page=lessons");
  await page.evaluate((text) => localStorage.setItem("netsplit.v1.lessons", text), lines.join("\n"));
}

/** Answers a question that is being tried again, and watches its reveal. */
async function retry(page, step, isRight) {
  await expect(page.locator("#step-title")).toHaveText(step.title);
  await settled(page);
  const { choices } = step.kind.predict;
  await expect(page.locator(".question .answer.unmarked"), "no choice shows the earlier answer").toHaveCount(choices.length);
  await page.getByRole("button", { name: textOf(choices[choiceOf(step, isRight)]), exact: true }).click();
  await next(page).click();
  await settled(page);
  if (await page.locator(".option").count()) await page.locator(".option").first().click();
  await skipRun(page);
  await expect(page.locator(".lesson .why")).toContainText(isRight ? "Correct." : "Not quite.");
}

test("a missed question hides its answer, and a retry clears it without changing the score", async ({ page }) => {
  await finishWith(page, [1, 2]);
  await page.goto("./?page=summary&lesson=failover");
  await expect(headline(page)).toHaveText("Done. You got 2 of 3 predictions right.");
  await expect(page.locator(".recap .missed")).not.toContainText(textOf(questions[0].kind.predict.choices[choiceOf(questions[0], true)]));
  await expect(page.locator(".learnt li")).toHaveCount(3);
  await expect(page.locator(".next-up").getByRole("link", { name: "Start" })).toHaveAttribute("href", "?challenge=redis");
  await page.getByRole("link", { name: /^Try again/ }).click();
  await retry(page, questions[0], true);
  await expect(next(page)).toHaveText("Back to the summary");
  await next(page).click();
  await expect(headline(page)).toHaveText("Done. You got 2 of 3 predictions right.");
  await expect(page.locator(".recap article").first()).toContainText("right on a retry");
  await expect(page.locator(".recap .missed")).toHaveCount(0);
});

test("the list offers to continue and to review, and a wrong retry stays on the review", async ({ page }) => {
  await finishWith(page, [2]);
  await page.reload();
  await expect(page.locator(".to-continue")).toContainText("You stopped at step 4.");
  await expect(page.locator(".to-review")).toContainText("2 questions to try again");
  await page.getByRole("link", { name: "Review", exact: true }).click();
  await retry(page, questions[0], false);
  await expect(next(page)).toHaveText("Next question");
  await next(page).click();
  await retry(page, questions[1], true);
  await next(page).click();
  await expect(page.locator(".to-review")).toContainText("1 question to try again");
  await expect(page.locator("#failover")).toContainText("1 to review");
  await expect(page.locator(".to-continue"), "a retry isn't where the learner stopped").toContainText("You stopped at step 4.");
});

test("an answer that is changed after its reveal doesn't count", { tag: "@rare" }, async ({ page }) => {
  await finishWith(page, []);
  await open(page, "failover", questions[0].id);
  await page.locator(".question .answer").nth(choiceOf(questions[0], true)).click();
  await page.goto("./?page=summary&lesson=failover");
  await expect(headline(page)).toHaveText("Done. You got 0 of 3 predictions right.");
});

for (const [width, height] of [[1280, 720], [390, 844]]) {
  test(`the summary fits and is accessible at ${width} × ${height}`, { tag: "@rare" }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await finishWith(page, [0, 2]);
    await page.goto("./?page=summary&lesson=failover");
    await expect(page.locator(".next-up")).toBeVisible();
    expect(await overflow(page)).toBe(0);
    expect(await findings(page)).toEqual([]);
  });
}
