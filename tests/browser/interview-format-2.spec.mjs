// Interview questions: one is designed, run, followed up, graded and kept, by mouse, by keys and on a phone, and without a network once
// the page is there.
import { readFileSync } from "node:fs";
import { findings } from "./axe.mjs";
import { all, choose, finish, finishQuestion, headline, next, open, part, questions, run } from "./interview.mjs";
import { faults } from "./measure.mjs";
import { expect, overflow, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";

// A browser may ask for the tab's icon again when the address changes.
test.use({ contextOptions: { reducedMotion: "reduce" }, allowed: ["/icon-"] });

// The browser may keep it for the next page otherwise.
test.afterEach(async ({ context }) => context.setOffline(false));

// `sweep.spec.mjs` does this with every question.
test("global-stock is designed, run, followed up and graded", async ({ page }) => {
  await finishQuestion(page, questions.find(({ id }) => id === "global-stock"));
});

// The test drives the page's time, so that the seconds are those of the run's pace, whatever the machine does.
for (const question of all) {
  test(`every design of ${question.id} has its headline within 15 s`, { tag: "@rare" }, async ({ page }) => {
    test.setTimeout(600_000);
    await page.clock.install({ time: 0 });
    await open(page, question.id);
    await page.clock.pauseAt(600_000);
    for (const task of question.tasks) {
      for (const [at, { picks }] of task.runs.entries()) {
        const chosen = task.decisions.map((decision, n) => `pick|${decision}|${question.decisions[decision].alternatives[picks[n]].id}`);
        const kept = [`part|${task.follows === null ? 1 : 2}|`, `task|${task.id}|`, ...chosen].join("\n");
        await page.evaluate(() => document.querySelector(".parts-of-talk button")?.click());
        await page.locator("#back").dispatchEvent("click");
        await page.evaluate(([id, kept]) => localStorage.setItem(`netsplit.v1.attempt.interview.${id}`, kept), [question.id, kept]);
        await page.getByRole("button", { name: question.title }).dispatchEvent("click");
        await page.clock.runFor(500);
        await expect(next(page)).toHaveText("Run it");
        await next(page).dispatchEvent("click");
        let ms = 0;
        for (; ms <= 15_000 && (await headline(page).textContent()) === ""; ms += 250) await page.clock.fastForward(250);
        expect(ms, `${task.id}, design ${at}`).toBeLessThanOrEqual(15_000);
        expect(ms, "it was played").toBeGreaterThan(1_000);
      }
    }
  });
}

test("one choice is changed, both outcomes stand side by side, and a reload keeps all of it", async ({ page }) => {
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

test("the rubric shows the candidate's own sentences as text, and done needs a run and a grade", { tag: "@rare" }, async ({ page }) => {
  await open(page, "concert-seats");
  await part(page, "Rubric");
  await page.locator("#own-words").fill("Hello. A seat is taken by <b>compare-and-set</b>. Bye.");
  const [first, second] = await page.locator(".rubric li").all();
  await expect(first).toContainText("You have not mentioned this");
  await first.getByRole("button", { name: "I missed it" }).click();
  await expect(first).toContainText("From the model answer: I have one invariant");
  await expect(second.locator("blockquote")).toHaveText("A seat is taken by <b>compare-and-set</b>.");
  const said = second.getByRole("button", { name: "I said it" });
  for (const pressed of ["true", "false", "true"]) {
    await said.click();
    await expect(said).toHaveAttribute("aria-pressed", pressed);
  }
  await part(page, "Take away");
  await expect(page.locator("#comes-back")).toContainText("not done yet");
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

test("the clock starts when it is asked to, and stands still during a run", async ({ page }) => {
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

test("a question is answered by keys alone", async ({ page }) => {
  await open(page, "view-counter");
  await next(page).press("Enter");
  await expect(page.locator("#step-title")).toBeFocused();
  await page.locator('[data-id="agreed"]').press("Enter");
  await next(page).press("Enter");
  await next(page).press("Enter");
  await expect(headline(page)).toHaveText("500 views couldn't be counted.");
});

test("each placement of the matrix is run, and keeps its headline", async ({ page }) => {
  await open(page, "decision-matrix");
  const placement = page.getByRole("group", { name: "Privacy settings" }).getByRole("button", { name: "PC/EL" });
  await placement.click();
  await finish(page);
  await expect(placement).toContainText("Bob saw the album after he was blocked.");
});

test("the browser's Back leads from a question to the list", async ({ page }) => {
  await page.goto("./?page=interview");
  await page.getByRole("button", { name: "Concert seats" }).click();
  await expect(page.locator("#step-title")).toHaveText("Concert seats");
  await page.goBack();
  await expect(page.locator(".interview .answer")).toHaveCount(all.length);
  await page.goForward();
  await expect(page.locator("#step-title")).toHaveText("Concert seats");
});

test("a question that is not there is said so, and the list is there", async ({ page }) => {
  await page.goto("./?page=interview&question=no-such");
  await expect(page.locator("#notice")).toContainText("There is no interview question “no-such”");
  await expect(page.locator(".interview .answer")).toHaveCount(all.length);
});

test("a list of format 1 is played", { tag: "@rare" }, async ({ page }) => {
  const body = readFileSync(new URL("../../crates/interview/tests/format-1/index.bin", import.meta.url));
  await page.route("**/interviews/index.bin", (route) => route.fulfill({ body }));
  await open(page, "view-counter");
  await next(page).click();
  await choose(page, "answer", "be fast", "last_writer_wins");
  await next(page).click();
  await next(page).click();
  await expect(page.locator(".because")).toContainText("half of them are gone");
});

for (const [width, height] of [[1280, 720], [390, 844]]) {
  test(`at ${width} px the stage and the headline are in sight after a run, and no part has a fault`, rareUnless(width === 390), async ({ page }) => {
    test.setTimeout(120_000);
    await page.setViewportSize({ width, height });
    await open(page, "flash-sale");
    const look = async (name) => {
      // At the end of the sheet, nothing lies under Back and Next.
      await page.locator(".above-keys").evaluate((sheet) => sheet.scrollTo(0, sheet.scrollHeight));
      expect.soft([...(await faults(page)), ...(await findings(page))], name).toEqual([]);
    };
    await look("Requirements");
    await next(page).click();
    await choose(page, "list");
    await run(page);
    for (const shown of [page.locator(".stage"), headline(page)]) await expect(shown).toBeInViewport({ ratio: 0.9 });
    await look("Design");
    for (const name of ["Rubric", "Model answer", "Take away"]) {
      await part(page, name);
      await look(name);
    }
  });
}

test("the printed sheet has the answer and nothing else", async ({ page }) => {
  await open(page, "concert-seats");
  await part(page, "Take away");
  await page.emulateMedia({ media: "print" });
  await expect(page.locator(".sheet-to-print")).toBeVisible();
  for (const hidden of [".top", ".stages", "#next", "#own-words"]) await expect(page.locator(hidden).first()).toBeHidden();
});
