// How a candidate goes through an interview question, in words that tests share.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { skip } from "./desk.mjs";
import { dist } from "./environment.mjs";
import { expect } from "./page.mjs";

export const all = JSON.parse(readFileSync(join(dist, "interviews", "index.json"), "utf8")).questions;
export const questions = all.filter((question) => !question.is_exercise);
export const next = (page) => page.locator("#next");
export const headline = (page) => page.locator(".outcome:not(.before) .headline");
export const part = (page, name) => page.locator(".parts-of-talk").getByRole("button", { name }).click();

export async function open(page, id) {
  await page.goto(`./?page=interview&question=${id}`);
  await expect(next(page)).toBeVisible({ timeout: 20_000 });
}

export async function choose(page, ...ids) {
  for (const id of ids) await page.locator(`.alternative[data-id="${id}"]`).click();
}

/** Skips to the end of the run that plays. A short one may be over by then. */
export async function finish(page) {
  await skip(page);
  await expect(headline(page)).not.toBeEmpty({ timeout: 20_000 });
}

export async function run(page) {
  await expect(next(page)).toHaveText("Run it");
  await next(page).click();
  await finish(page);
}

/** Designs, runs, follows up and grades a question, without a network. `look` is called in each part, with its name. */
export async function finishQuestion(page, question, look) {
  await page.goto("./?page=interview");
  await expect(page.locator(".interview .answer")).toHaveCount(all.length, { timeout: 20_000 });
  // From here on, nothing may be fetched.
  await page.waitForLoadState("networkidle");
  await page.context().setOffline(true);
  await page.getByRole("button", { name: question.title }).click();
  await expect(page).toHaveURL(new RegExp(`question=${question.id}$`));
  await page.locator(".questions .answer").first().click();
  await page.locator("#estimate-0").fill(String(Math.ceil(1.2 * question.estimates[0].is)));
  await page.keyboard.press("Enter");
  await expect(page.locator(".came")).toContainText([/\w/, "Near enough"]);
  await look?.("requirements");
  await next(page).click();
  await expect(page.locator("#why-not")).toHaveText("Make each choice first.");
  await look?.("design");
  let runs = 0;
  for (; (await page.locator(".rubric").count()) === 0; runs += 1) {
    const open = page.locator(".decision:not(:has([aria-pressed=true])) .alternative");
    while ((await open.count()) > 0) await open.first().click();
    await run(page);
    await look?.(`run ${runs + 1}`);
    await next(page).click();
  }
  expect(runs).toBeGreaterThanOrEqual(3);
  await page.getByRole("button", { name: "I said it" }).first().click();
  await look?.("rubric");
  await next(page).click();
  await expect(page.getByRole("button", { name: "See the run" })).toHaveCount(question.answer.filter((it) => it.run).length);
  await look?.("model answer");
  await next(page).click();
  await expect(page.locator("#comes-back")).toContainText("comes back tomorrow");
  await expect(page.locator(".sheet-to-print .counts")).toHaveCount(runs);
  await look?.("take away");
  const download = page.waitForEvent("download");
  await page.locator("#anki").click();
  const cards = readFileSync(await (await download).path(), "utf8");
  expect(cards.trim().split("\n").filter((line) => !line.startsWith("#"))).toHaveLength(question.cards.length);
  await next(page).click();
  await expect(page.getByRole("button", { name: question.title })).toContainText("done");
  await page.context().setOffline(false);
}
