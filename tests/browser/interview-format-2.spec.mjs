// Interview questions of formats 1 and 2, as earlier releases compiled them, still open whole.
import { readFileSync } from "node:fs";
import { skip } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const next = (page) => page.locator("#next");
const headline = (page) => page.locator(".outcome:not(.before) .headline");
const part = (page, name) => page.locator(".parts-of-talk").getByRole("button", { name }).click();

function serveList(page, format) {
  const body = readFileSync(new URL(`../../crates/interview/tests/format-${format}/index.bin`, import.meta.url));
  return page.route("**/interviews/index.bin", (route) => route.fulfill({ body }));
}

async function open(page, id) {
  await page.goto(`./?page=interview&question=${id}`);
  await expect(next(page)).toBeVisible({ timeout: 20_000 });
}

async function choose(page, ...ids) {
  for (const id of ids) await page.locator(`.alternative[data-id="${id}"]`).click();
}

/** Skips to the end of the run that plays. A short one may be over by then. */
async function finish(page) {
  await skip(page);
  await expect(headline(page)).not.toBeEmpty({ timeout: 20_000 });
}

async function run(page) {
  await expect(next(page)).toHaveText("Run it");
  await next(page).click();
  await finish(page);
}

test.use({ contextOptions: { reducedMotion: "reduce" } });
test.beforeEach(({ page }) => serveList(page, 2));
test.afterEach(({ page }) => page.unroute("**/interviews/index.bin"));

test("the list has every question, and leads to it and back", async ({ page }) => {
  await page.goto("./?page=interview");
  await expect(page.locator(".groups .card")).toHaveCount(12);
  await page.getByRole("link", { name: "Concert seats" }).click();
  await expect(page.locator("#step-title")).toHaveText("Concert seats");
  await page.locator("#back").click();
  await expect(page.locator(".groups h2")).toHaveText("More questions");
});

test("one choice is changed, both outcomes stand side by side, and a reload keeps all of it", { tag: "@rare" }, async ({ page }) => {
  await open(page, "concert-seats");
  await page.locator("#own-words").fill("Any server may sell.");
  await next(page).click();
  await choose(page, "postgres", "cas", "direct");
  await expect(page.locator(".follows")).toContainText("PA/EL");
  await run(page);
  await page.getByRole("textbox", { name: /given twice/ }).fill("70");
  await expect(page.locator(".outcome .design")).toContainText("costs $70");
  await page.locator("#change-one").click();
  await choose(page, "strong");
  await finish(page);
  for (const again of [false, true]) {
    if (again) await page.reload();
    await expect(page.locator(".headline")).toHaveText(["Seat 12 was sold twice.", "Seat 12 was sold once."], { timeout: 20_000 });
    await expect(page.locator(".outcome:not(.before) .dots .away")).toHaveAttribute("data-count", "999");
    await expect(page.locator(".alternative[aria-pressed=true] b")).toHaveText([/DynamoDB/, "Compare-and-set", "No queue"]);
    await expect(page.locator("#own-words")).toHaveValue("Any server may sell.");
  }
  await expect(page.locator("#lab")).not.toContainText(/guarantees violated/i);
  await part(page, "Follow-ups");
  await expect(page.locator(".tasks button")).toHaveText(["Why not PostgreSQL?", "One hot section", "Two adjacent seats", "A late payment"]);
});

test("a question that is due again begins anew, and a second look at the sheet does not put it off", { tag: "@rare" }, async ({ page }) => {
  await open(page, "view-counter");
  await page.locator("#own-words").fill("Count in memory.");
  await next(page).click();
  await choose(page, "counter");
  await run(page);
  await part(page, "Rubric");
  for (const said of await page.getByRole("button", { name: "I said it" }).all()) await said.click();
  await part(page, "Take away");
  await page.reload();
  await expect(page.locator("#comes-back")).toContainText("comes back tomorrow", { timeout: 20_000 });
  await page.evaluate(() => localStorage.setItem("netsplit.v1.interviews", "view-counter|0|1"));
  await page.reload();
  await expect(page.locator(".parts-of-talk [aria-current]")).toHaveText("Requirements", { timeout: 20_000 });
  await expect(page.locator("#own-words")).toHaveValue("Count in memory.");
});

test("the clock starts when it is asked to, and stands still during a run", { tag: "@rare" }, async ({ page }) => {
  await page.clock.install({ time: 0 });
  await open(page, "view-counter");
  await next(page).click();
  await choose(page, "counter");
  await expect(page.getByRole("timer")).toHaveCount(0);
  await page.clock.pauseAt(600_000);
  await page.getByRole("button", { name: "2 min" }).dispatchEvent("click");
  await page.clock.runFor(10_000);
  await expect(page.getByRole("timer")).toHaveText("1:50");
  await next(page).dispatchEvent("click");
  for (let frame = 0; frame < 12; frame += 1) await page.clock.fastForward(250);
  await expect(next(page)).toHaveText("Skip to the end");
  await expect(page.getByRole("timer")).toHaveText("1:50");
});

test("a question is answered by keys alone", { tag: "@rare" }, async ({ page }) => {
  await open(page, "view-counter");
  await next(page).press("Enter");
  await expect(page.locator("#step-title")).toBeFocused();
  await page.locator('[data-id="agreed"]').press("Enter");
  await next(page).press("Enter");
  await next(page).press("Enter");
  await expect(headline(page)).toHaveText("500 views could not be counted.");
});

test("each placement of the matrix is run, and keeps its headline", { tag: "@rare" }, async ({ page }) => {
  await open(page, "decision-matrix");
  const placement = page.getByRole("group", { name: "Privacy settings" }).getByRole("button", { name: "PC/EL" });
  await placement.click();
  await finish(page);
  await expect(placement).toContainText("Bob saw the album after he was blocked.");
});

test("a list of format 1 is played", { tag: "@rare" }, async ({ page }) => {
  await serveList(page, 1);
  await open(page, "view-counter");
  await next(page).click();
  await choose(page, "answer", "be fast", "last_writer_wins");
  await next(page).click();
  await next(page).click();
  await expect(page.locator(".because")).toContainText("half of them are gone");
});
