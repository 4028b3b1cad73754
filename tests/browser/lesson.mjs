// How a learner goes through a lesson, in words that tests share.
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { skip } from "./desk.mjs";
import { dist } from "./environment.mjs";
import { expect } from "./page.mjs";

export const lesson = (id) => JSON.parse(readFileSync(join(dist, "lessons", `${id}.json`), "utf8"));
export const allIds = readdirSync(join(dist, "lessons")).filter((file) => /^(?!index).*\.bin$/.test(file)).map((file) => file.replace(".bin", ""));
/** The lessons that aren't under load, and those that are. */
export const [ids, loadIds] = [1, 2].map((format) => allIds.filter((id) => lesson(id).format === format));

export const next = (page) => page.locator("#next");
/** What the main button says until a step's runs have been watched. */
export const STILL_TO_PLAY = /^(Play|Play on|Play both|Skip to the end)$/;
export const stepLine = (page) => page.locator("#step-line");

/** An init script. A short run can start and end between two polls, so the page itself notes whether one has started since the last click. */
export function noteRuns() {
  let wasRunning = false;
  addEventListener("click", () => (window.hasRun = false), true);
  new MutationObserver(() => {
    const isRunning = document.querySelector("#next")?.textContent.trim() === "Skip to the end";
    if (isRunning && !wasRunning) window.hasRun = true;
    wasRunning = isRunning;
  }).observe(document, { childList: true, characterData: true, subtree: true });
}

/** Waits until the last click has started a run. */
export const runStarted = (page) => page.waitForFunction(() => window.hasRun, null, { timeout: 30_000 });

/** Skips to the end of the run that the last click starts. */
export async function skipRun(page) {
  await runStarted(page);
  await skip(page);
}

/** Waits until the step stands still and can be left or done. */
export async function settled(page) {
  await expect(page.locator("#why-not")).not.toContainText("One moment", { timeout: 30_000 });
}

/** Opens a lesson and waits for its first step. */
export async function open(page, id, step = "") {
  await page.goto(`./?lesson=${id}${step && `&step=${step}`}`);
  await expect(stepLine(page)).toBeVisible({ timeout: 20_000 });
  await settled(page);
}

/** Runs every option of a step that compares, and calls `look` after each but the last. */
async function compare(page, look) {
  const options = page.locator(".option");
  for (let at = 0; at < (await options.count()); at += 1) {
    await options.nth(at).click();
    await skipRun(page);
    await expect(page.locator(".came")).toHaveCount(at + 1);
    if (at + 1 < (await options.count())) await look?.(`option=${at + 1} after`);
  }
}

/** Watches two runs side by side: to where they diverge, if they begin alike, and on to their ends. */
export async function watchPair(page) {
  await expect(page.locator(".stages .beside")).toHaveCount(2);
  await expect(next(page)).toHaveText("Play both");
  await next(page).click();
  // They may diverge in the first moment.
  await expect(next(page)).toHaveText(/^(Skip to the end|Play on)$/);
  await skip(page);
  await expect(next(page)).not.toHaveText("Skip to the end");
  if ((await next(page).textContent()) === "Play on") {
    await expect(page.locator(".lesson .parting")).toContainText(/The same until /);
    await expect(page.locator(".stages .parts-here")).not.toHaveCount(0);
    await expect(page.locator(".came"), "neither has come to its end").toHaveCount(0);
    await next(page).click();
    await skipRun(page);
  } else {
    await expect(page.locator(".lesson .parting"), "they differ from the start").toHaveCount(0);
  }
  await expect(page.locator(".came")).toHaveCount(2);
}

/** Does the present step so that it can be left. `goal` reaches a goal; without it, the page shows how. */
export async function doStep(page, step, goal, look) {
  const kind = Object.keys(step.kind)[0] ?? step.kind;
  const word = typeof step.kind === "string" ? step.kind : kind;
  switch (word) {
    case "predict":
      await expect(next(page)).toHaveAttribute("aria-disabled", "true");
      await page.locator(".question .answer").first().click();
      break;
    case "observe":
      await page.locator(".question .answer").last().click();
      await expect(page.locator(".question .feedback")).toBeVisible();
      break;
    case "run":
      // Where the button has led here, it plays already.
      if ((await next(page).textContent()) === "Play") await next(page).click();
      // A step that reveals costs plays nothing.
      if (!step.cost) await skipRun(page);
      break;
    case "goal":
      await expect(next(page)).toHaveAttribute("aria-disabled", "true");
      await expect(page.locator("#why-not")).toContainText("Reach the goal first");
      await (goal ?? (async () => page.locator("#show-me").click()))();
      await skip(page);
      break;
    case "vary":
      await compare(page, look);
      break;
    case "twin":
      await watchPair(page);
      break;
    case "explain":
      await page.locator("#own-words").fill("Nobody promised anything.");
      await page.locator("#compare").click();
      await expect(page.locator(".model")).toBeVisible();
      break;
    case "explore":
      break;
    default:
      throw new Error(`a step of an unknown kind: ${word}`);
  }
  await expect(next(page)).not.toHaveText(STILL_TO_PLAY, { timeout: 30_000 });
  await expect(next(page)).toHaveAttribute("aria-disabled", "false");
}

/** What the style sheets highlight for each kind of entry in a step's `shown_by`. */
const HIGHLIGHTED = {
  marks: ".marked, .line-spotlight, .space-time .selection, .load-mark",
  timeline: ".playback .cable, .load-timeline",
  board: ".board, .apps",
  picture: ".space-time .drawn .card, .figures, .load-stage",
  figures: ".load-summary, .load-table",
  readings: ".asked-for",
};

/** Whether any of the elements is drawn. Playwright takes a horizontal link for hidden, because its box has no height. */
function isAnyDrawn(elements) {
  return elements.some((element) => {
    const { width, height } = element.getBoundingClientRect();
    const hasSize = element.matches(".link") ? width + height > 0 : width * height > 0;
    return hasSize && element.checkVisibility({ visibilityProperty: true });
  });
}

/** Checks that the page has what a finished step says shows its result. The prover can't see the page. */
export async function expectEvidence(page, step) {
  const kinds = (await page.locator("section.lesson").first().getAttribute("data-shows")) ?? "";
  // Under load, a phone has room for the stage or the timeline, and turns to the timeline only if the step names it first.
  const showsOne = page.viewportSize().width < 768 && (await page.locator(".load-stage").count()) > 0;
  const isInSight = (kind, at) => kind !== "" && !(showsOne && kind === "timeline" && at > 0);
  for (const kind of new Set(kinds.split(" ").filter(isInSight))) {
    const isShown = () => page.locator(HIGHLIGHTED[kind]).evaluateAll(isAnyDrawn);
    await expect.configure({ soft: true }).poll(isShown, `${step.id}: ${kind}`).toBe(true);
  }
}

/** Finishes a lesson by mouse. `goal` is as for `doStep`; `look` is called before and after each step, with the name of that moment. */
export async function finishLesson(page, id, { goal, look }) {
  const { steps } = lesson(id);
  await open(page, id);
  for (const [at, step] of steps.entries()) {
    await settled(page);
    await expect(stepLine(page)).toContainText(`Step ${at + 1} of ${steps.length}`);
    await expect(page.locator("#step-title")).toHaveText(step.title);
    if (step.cost) await expect(page.locator(".cost-sheet")).toHaveAttribute("aria-busy", "false", { timeout: 120_000 });
    if (look && step.kind.run && !step.cost && at > 0) {
      // The button that led here has started the run already.
      await page.locator("#again").click();
      await expect(next(page)).toHaveText("Play");
    }
    await look?.(`step=${step.id} before`);
    await doStep(page, step, goal, look && ((moment) => look(`step=${step.id}&${moment}`)));
    // The picture, for those who do not see it.
    if (step.kind.run || step.kind.goal || step.kind.twin) await expect(page.locator("#spoken")).toHaveText(step.alt);
    await expectEvidence(page, step);
    await look?.(`step=${step.id} after`);
    if (at + 1 < steps.length) await next(page).click();
  }
  await next(page).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^Done\./);
  await expect(page.locator(".learnt li").first()).toBeVisible();
  await look?.("summary");
  await page.goto("./?page=lessons");
  await expect(page.locator(`#${id}`)).toContainText("Done");
}
