// How a learner goes through a lesson under load.
import { expectEvidence, next, stepLine } from "./lesson.mjs";
import { expect } from "./page.mjs";

export const SLOW = { timeout: 90_000 };

export const idle = (page) => expect(page.locator("main")).toHaveAttribute("aria-busy", "false", SLOW);

async function skipToEnd(page) {
  // The click can't miss: a run that has ended meanwhile has another label.
  await next(page).evaluate((button) => button.textContent === "Skip to the end" && button.click());
}

/** Does what a step asks for. A prediction gets the right answer. */
export async function doStep(page, { task }, look) {
  await idle(page);
  if (task.predict) {
    await page.locator(".question .answer").nth(task.predict.choices.findIndex((choice) => choice.is_right)).click();
  } else if (task.explain) {
    await page.locator("#compare").click();
  } else if (task.goal) {
    await page.locator("#show-me").click();
    await expect(page.locator(".reached")).toBeVisible(SLOW);
  } else if (task === "run") {
    if ((await next(page).textContent()) === "Play") await next(page).click();
    await skipToEnd(page);
    await expect(page.locator(".meant")).toBeVisible(SLOW);
  }
  for (const at of task.vary?.keys() ?? []) {
    await page.locator(".option").nth(at).click();
    await skipToEnd(page);
    await expect(page.locator(".came")).toHaveCount(at + 1, SLOW);
    await idle(page);
    if (at + 1 < task.vary.length) await look?.(`option=${at + 1} after`);
  }
  await idle(page);
}

/** Goes through a whole lesson. `look` is called before and after each step, with the name of that moment. */
export async function finishLoadLesson(page, { id, steps }, look) {
  await page.goto(`./?lesson=${id}`);
  for (const [at, step] of steps.entries()) {
    await expect(stepLine(page)).toHaveText(`Step ${at + 1} of ${steps.length}`, SLOW);
    if (look && step.task === "run" && at > 0) {
      // The button that led here has started the run already.
      await page.locator("#again").click();
      await expect(next(page)).toHaveText("Play", SLOW);
    }
    await idle(page);
    await look?.(`step=${step.id} before`);
    await doStep(page, step, look && ((moment) => look(`step=${step.id}&${moment}`)));
    await expectEvidence(page, step);
    await look?.(`step=${step.id} after`);
    await expect(next(page)).toHaveAttribute("aria-disabled", "false");
    await next(page).click();
  }
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^Done\./, SLOW);
  await look?.("summary");
}
