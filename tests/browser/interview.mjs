// How a candidate goes through an interview question, in words that tests share.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { dist } from "./environment.mjs";
import { expect } from "./page.mjs";

const list = JSON.parse(readFileSync(join(dist, "interviews", "index.json"), "utf8"));
export const all = list.questions.map((text) => ({ ...text, ...list.designs.find(({ id }) => id === text.id) }));
export const next = (page) => page.locator("#next .go");
export const headline = (page) => page.locator("#headline");
export const choose = (page, id) => page.locator(`.radio input[value="${id}"]`).check();
export const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
export const setting = (page, question, id) => page.locator(`.setting-chip[data-choice="${question.choices.findIndex((it) => it.id === id)}"]`);
export const addPart = (page, name) => page.locator(".palette").getByRole("button", { name: new RegExp(`^(Add|Swap in) ${name}`) }).click();

/** Waits until every run that the page needs has been simulated. */
export async function simulated(page) {
  await expect(page.locator("#headline, #panel-title").filter({ hasText: /^(Simulating|Running|Measuring|Preparing|One moment)/ })).toHaveCount(0, { timeout: 90_000 });
  await expect(next(page)).not.toHaveText(/^One moment/, { timeout: 90_000 });
  await expect(page.locator("main")).toHaveAttribute("aria-busy", "false", { timeout: 90_000 });
}

export async function open(page, id, rest = "") {
  await page.goto(`./?page=interview&question=${id}${rest}`);
  await expect(next(page)).toBeVisible({ timeout: 20_000 });
  await simulated(page);
}

export async function part(page, name) {
  await page.locator(".design-panel").getByRole("button", { name, exact: true }).click();
  await simulated(page);
}

export async function goOn(page) {
  await next(page).click();
  await simulated(page);
}

/** Builds the model design on the board, except for `changes`, which has the ids of choices and options. */
export async function build(page, question, changes = {}) {
  const wanted = (choice) => choice.options.find(({ id }) => id === changes[choice.id]) ?? choice.options[choice.model];
  const isPart = (choice) => choice.absent != null;
  const needed = page.locator(".palette").getByRole("button", { name: /^Add (Store|Router|Gateways|Coordinator|Migration) / });
  await expect(page.locator(".part-card").first()).toBeVisible();
  while (await needed.count()) await needed.first().click();
  for (const choice of question.choices) {
    const chip = setting(page, question, choice.id);
    if (await chip.count()) {
      await chip.click();
      await choose(page, wanted(choice).id);
    } else if (isPart(choice) && wanted(choice) !== choice.options[choice.absent]) await addPart(page, wanted(choice).label);
  }
}

/** Answers the three questions of a round, and runs it. `repair` has the ids of options. Motion must be reduced. */
export async function predict(page, question, outcome, cause, ...repair) {
  await choose(page, outcome);
  await setting(page, question, cause).click();
  for (const id of repair) await choose(page, id);
  await goOn(page);
}

/** Leaves a round that has run, and asks to be shown a repair if it needs one. */
export async function closeRound(page) {
  await expect(next(page)).toHaveText(/^(Next|Try a repair)$/, { timeout: 90_000 });
  if ((await next(page).textContent()) !== "Next") {
    await press(page, "Show a repair");
    await expect(next(page)).toHaveText("Next", { timeout: 90_000 });
  }
  await goOn(page);
}

/** Types the same figure everywhere in the cost round, and always recommends the candidate's own design. */
async function guessCosts(page, look) {
  for (const step of ["cost figures", "cost sums"]) {
    await expect(page.locator(".cost-field input").first()).toBeVisible({ timeout: 90_000 });
    for (const field of await page.locator(".cost-field input").all()) await field.fill("1M");
    await choose(page, "own");
    await look?.(step);
    await goOn(page);
  }
  await goOn(page);
}

/** Says in every round that the design holds, thanks to the last setting, and guesses any costs. Returns the rounds' headlines. */
export async function guessThrough(page, look) {
  const titles = [];
  while (await page.locator(".design-panel.at-faults").count()) {
    titles.push(await headline(page).textContent());
    expect(titles.length, titles.join()).toBeLessThan(20);
    await expect(page.locator(".radio :checked, .setting-chip[aria-pressed=true]"), "a round begins without answers").toHaveCount(0);
    await choose(page, "holds");
    await page.locator(".setting-chip").last().click();
    await look?.(`fault ${titles.length}`);
    await goOn(page);
    await expect(page.locator(".round-verdict .judged").first()).toBeVisible({ timeout: 90_000 });
    await simulated(page);
    await look?.(`outcome ${titles.length}`);
    await closeRound(page);
  }
  if (await page.locator(".design-panel.at-cost").count()) await guessCosts(page, look);
  return titles;
}

/** Goes from the board to the summary as a guesser with the model design, without a network. `look` is called in each part. */
export async function finishQuestion(page, question, look) {
  await page.goto("./?page=interview");
  await page.getByRole("link", { name: question.title, exact: true }).click();
  await expect(next(page)).toBeVisible({ timeout: 20_000 });
  await page.waitForLoadState("networkidle");
  await page.context().setOffline(true);
  if (!question.is_exercise) {
    await page.locator(".questions .answer").first().click();
    await page.locator("#estimate-0").fill(String(Math.ceil(1.2 * question.estimates[0].is)));
    await page.keyboard.press("Enter");
    await expect(page.locator(".came")).toContainText([/\w/, "Near enough"]);
    await look?.("requirements");
    await goOn(page);
  }
  await look?.("board");
  await build(page, question);
  await look?.("design");
  await goOn(page);
  expect(await guessThrough(page, look)).toHaveLength(question.trials.length + (question.is_exercise ? 0 : 4));
  await expect(headline(page)).toHaveText(question.is_exercise ? /^Finished/ : /^Not yet mid-level/);
  await look?.("review");
  if (!question.is_exercise) {
    await part(page, "The model answer");
    await expect(page.getByRole("button", { name: "See the run" })).toHaveCount(question.evidence.length);
    await look?.("model answer");
    await page.getByRole("button", { name: "Run this design" }).click();
    await simulated(page);
    await look?.("model design");
    await page.goBack();
    await goOn(page);
    await expect(page.locator("#comes-back")).toContainText("comes back tomorrow");
    await look?.("take away");
    const download = page.waitForEvent("download");
    await page.locator("#anki").click();
    const cards = readFileSync(await (await download).path(), "utf8");
    expect(cards.trim().split("\n").filter((line) => !line.startsWith("#"))).toHaveLength(question.cards.length);
  }
  await page.context().setOffline(false);
  await next(page).click();
  await expect(page.locator(".card", { hasText: question.listing.summary })).toContainText("Done");
}
