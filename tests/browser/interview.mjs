// How a candidate goes through an interview question, in words that tests share.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { dist } from "./environment.mjs";
import { expect } from "./page.mjs";

const list = JSON.parse(readFileSync(join(dist, "interviews", "index.json"), "utf8"));
export const all = list.questions.map((text) => ({ ...text, ...list.designs.find(({ id }) => id === text.id) }));
export const next = (page) => page.locator("#next .go");
export const headline = (page) => page.locator("#headline");
export const slot = (page, name) => page.locator(".request-path").getByRole("button", { name, exact: true });
export const choose = (page, id) => page.locator(`.radio input[value="${id}"]`).check();

/** Waits until every run that the page needs has been simulated. */
export async function simulated(page) {
  await expect(page.locator("#headline, #panel-title").filter({ hasText: /^(Simulating|Running|One moment)/ })).toHaveCount(0, { timeout: 90_000 });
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

/** Answers each follow-up with the model's option, and returns their titles. Motion must be reduced. */
export async function answerFollowUps(page, question, look) {
  const titles = [];
  while ((await next(page).textContent()) !== "Next: Review") {
    titles.push(await page.locator("#panel-title").textContent());
    expect(titles.length, titles.join()).toBeLessThan(12);
    const label = await page.locator("#change small").textContent();
    const choice = question.choices.find((it) => it.label === label);
    await choose(page, choice.options[choice.model].id);
    await goOn(page);
    await expect(page.locator(".result").first()).toBeVisible();
    await simulated(page);
    await look?.(`follow-up ${titles.length}`);
  }
  return titles;
}

/** Goes from the starting design to the summary, without a network. `look` is called in each part, with its name. */
export async function finishQuestion(page, question, look) {
  await page.goto("./?page=interview");
  await page.getByRole("link", { name: question.title, exact: true }).click();
  await expect(next(page)).toBeVisible({ timeout: 20_000 });
  await page.waitForLoadState("networkidle");
  await page.context().setOffline(true);
  if (question.is_exercise) {
    while ((await next(page).textContent()) !== "All questions") {
      await simulated(page);
      await look?.(await next(page).textContent());
      await goOn(page);
    }
    await look?.("review");
  } else {
    await page.locator(".questions .answer").first().click();
    await page.locator("#estimate-0").fill(String(Math.ceil(1.2 * question.estimates[0].is)));
    await page.keyboard.press("Enter");
    await expect(page.locator(".came")).toContainText([/\w/, "Near enough"]);
    await look?.("requirements");
    await goOn(page);
    await look?.("design");
    await goOn(page);
    await look?.("outcome");
    expect((await answerFollowUps(page, question, look)).length).toBeGreaterThanOrEqual(3);
    await goOn(page);
    await expect(headline(page)).toHaveText("Your design holds up at staff level.");
    await look?.("review");
    await goOn(page);
    await expect(page.getByRole("button", { name: "See the run" })).toHaveCount(question.evidence.length);
    await look?.("model answer");
    await page.getByRole("button", { name: "Load this design" }).click();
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
  await expect(page.locator(".card", { hasText: question.listing.summary })).toContainText(question.is_exercise ? "Done" : "Rated staff");
}
