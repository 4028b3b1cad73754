// Interview questions: a design is built, its faults are predicted and repaired, and it is reviewed, by mouse, by keys and on a phone.
import { readFileSync } from "node:fs";
import { findings } from "./axe.mjs";
import { addPart, all, build, choose, closeRound, finishQuestion, goOn, guessThrough, headline, next, open, part, predict, press, setting } from "./interview.mjs";
import { faults } from "./measure.mjs";
import { expect, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";

const named = (id) => all.find((it) => it.id === id);
const store = (page, values) =>
  page.evaluate((values) => Object.entries(values).forEach(([name, value]) => localStorage.setItem(`netsplit.v1.${name}`, value)), values);
const saved = (page, id) => page.evaluate((id) => localStorage.getItem(`netsplit.v1.design.interview.${id}`), id);

/** Commits the model design with some changes, and waits for the first fault. */
async function commit(page, id, changes) {
  await open(page, id, "&part=design");
  await build(page, named(id), changes);
  await goOn(page);
}

// A browser may ask for the tab's icon again when the address changes.
test.use({ contextOptions: { reducedMotion: "reduce" }, allowed: ["/icon-"] });
test.describe.configure({ timeout: 120_000 });

// `sweep.spec.mjs` does this with every question.
test("a guesser with the model design of global-stock gets no level", async ({ page }) => {
  await finishQuestion(page, named("global-stock"));
});

test("a wrong reason is marked beside the right outcome, and what protects the design waits for the review", async ({ page }) => {
  await commit(page, "global-stock");
  for (let round = 0; round < 2; round++) {
    await predict(page, named("global-stock"), "holds", "place");
    await closeRound(page);
  }
  await predict(page, named("global-stock"), "holds", "place");
  const verdict = page.locator(".round-verdict");
  await expect(verdict.getByRole("img", { name: "Right" })).toHaveCount(1);
  await expect(verdict.getByRole("img", { name: "Missed" })).toHaveCount(1);
  await expect(verdict).toContainText("even without this fault");
  await expect(verdict).not.toContainText("asynchronous");
  await closeRound(page);
  expect(await saved(page, "global-stock")).toContain("told|failover|");
});

test("parts are dragged or selected onto an empty board, and nothing runs before the commit", async ({ page }) => {
  await open(page, "flash-sale", "&part=design");
  await expect(page.locator(".part-card h2")).toHaveText(["Clients"]);
  await expect(next(page)).toHaveText("Commit · add the store");
  await page.locator(".palette li", { hasText: "Kafka topic" }).dragTo(page.locator(".slots"));
  await addPart(page, "Store");
  await expect(page.locator(".part-card h2")).toHaveText(["Clients", "Queue", "Store"]);
  await expect(next(page)).toHaveText(/^Commit · \d choices left$/);
  await expect(page.locator(".radio :checked")).toHaveCount(0);
  await build(page, named("flash-sale"), { shards: "3" });
  await expect(page.locator(".node-price p")).toHaveText("Price 17 nodes 1 over: mid-level at best");
  await expect(next(page)).toHaveText("Commit");
  await expect(page.getByRole("slider")).toHaveCount(0);
});

test("a wrong cause is refuted by a run, a reload keeps the first answer, and the review exports it", async ({ page, context }) => {
  const question = named("room-booking");
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await commit(page, question.id, { claim: "read" });
  await predict(page, question, "oversold", "cache", "none");
  await expect(page.locator(".why-missed")).toContainText(/^You blamed the cache\. Without it, it still fails: room \d+ was booked/);
  await page.reload();
  await expect(next(page)).toHaveText("Try a repair", { timeout: 60_000 });
  await press(page, "Watch both runs");
  await expect(page.locator(".result h2")).toHaveText(["Before", "After"]);
  await goOn(page);
  await goOn(page);
  await setting(page, question, "claim").click();
  await choose(page, "conditional");
  await press(page, "Your notes");
  await page.locator("#own-api").fill("POST /bookings <b>now</b>");
  await press(page, "Close notes");
  await goOn(page);
  await expect(headline(page)).toHaveText(/Now .* (once|twice)\.$/);
  await closeRound(page);
  await guessThrough(page);
  await expect(page.locator(".round-table li").first()).toContainText(/because of .*cache.*Then: conditional write/s);
  await goOn(page);
  await expect(page.locator(".copied")).toContainText("Copied as Markdown.");
  const markdown = await page.evaluate(() => navigator.clipboard.readText());
  expect(markdown).toContain("POST /bookings <b>now</b>");
  await page.goto(markdown.match(/\[Replay\]\((.+?)\)/)[1]);
  await expect(page.locator(".replay-design")).toContainText("Read, then write", { timeout: 20_000 });
  await goOn(page);
  await press(page, "Start over");
  await press(page, "Discard it");
  await part(page, "Review");
  await expect(page.locator(".design-panel")).toContainText("Attempt 2");
});

test("a missing part is blamed from the palette, and help says what it costs", { tag: "@rare" }, async ({ page }) => {
  const question = named("room-booking");
  await commit(page, question.id, { cache: "none" });
  await press(page, "Hint");
  await expect(page.locator("#help-cost")).toBeFocused();
  await press(page, "Show it");
  await expect(page.locator(".hint-given .says")).toContainText("?");
  await predict(page, question, "holds", "claim");
  await expect(page.locator(".why-missed")).toContainText("you had help before it");
  await closeRound(page);
  await choose(page, "slow");
  await press(page, "A part is missing");
  await addPart(page, "Search cache");
  await goOn(page);
  await expect(page.locator(".round-verdict").getByRole("img", { name: "Right" })).toHaveCount(2);
});

test("the stage draws the queue", { tag: "@rare" }, async ({ page }) => {
  await open(page, "flash-sale", "&part=design&design=queue.kafka");
  await page.getByRole("slider").fill("33");
  await expect(headline(page)).toHaveText(/^The queue absorbs the rush: 11,9\d\d buyers wait\.$/);
  await expect(page.locator(".slot.queue")).toContainText(/11,9\d\d waiting/);
});

test("a run plays to its point within 15 s", { tag: "@rare" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.clock.install({ time: 0 });
  await open(page, "election-storm", "&part=design&fault=crash");
  await page.clock.pauseAt(600_000);
  await page.getByRole("slider").fill("0");
  await page.getByRole("button", { name: "Play" }).dispatchEvent("click");
  await page.clock.runFor(6_000);
  await expect(page.getByRole("button", { name: "Pause" })).toBeVisible();
  await page.clock.runFor(7_000);
  await expect(headline(page)).toHaveText("After a crash, deploys resume within 5 s.");
});

test("a shared design is replayed, and leaves the saved one alone", async ({ page }) => {
  const link = "&part=design&design=place.blocks&fault=skew";
  await open(page, "credit-pool", link);
  await expect(headline(page)).toHaveText(/paid starts were refused/);
  expect(await saved(page, "credit-pool")).toBeNull();
  await goOn(page);
  await goOn(page);
  await build(page, named("credit-pool"), { place: "replica" });
  await open(page, "credit-pool", link);
  await page.locator("#share").click();
  await expect(page.locator("#share-link")).toHaveValue(/design=place\.blocks.*&fault=skew/);
  expect(await saved(page, "credit-pool")).toMatch(/place\.replica.*previewed\|skew/s);
});

test("the browser's Back leads through the parts to the list, and undoes no choice", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=interview");
  await page.getByRole("link", { name: "Console launch" }).click();
  await goOn(page);
  await part(page, "Review");
  await part(page, "Design");
  await addPart(page, "Store");
  await choose(page, "hold");
  for (const name of ["Review", "Design", "Requirements"]) {
    await page.goBack();
    await expect(page.locator(".design-panel [aria-current]")).toHaveText(name);
    expect(await saved(page, "console-launch")).toContain("claim.hold");
  }
  await page.goBack();
  await expect(page.locator(".groups .card")).toHaveCount(all.length);
});

test("the review of a linked design prices the harm, and gives no level", { tag: "@rare" }, async ({ page }) => {
  await open(page, "view-counter", "&part=review&design=count.batch");
  await expect(headline(page)).toHaveText(/^This design meets \d of \d requirements\.$/);
  await page.getByText("The prices behind the costs").click();
  const price = page.getByRole("textbox", { name: /counted twice/ });
  await price.fill("3");
  await expect(page.locator(".proved")).toContainText("about $300,000 for this run of 12 s, scaled to the real traffic");
  await price.fill("abc");
  await expect(page.locator(".prices")).toContainText("The last price still counts.");
});

test("a level from before there were predictions is labelled, and its design and explanations are kept", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=interview");
  await store(page, { "design.interview.room-booking": "design||place.home\npart|review|\nreviewed|staff|", "words.interview.room-booking.once": "A conditional write." });
  await page.reload();
  await expect(page.locator(".card", { hasText: named("room-booking").title })).toContainText("Rated staff (earlier rules)");
  await open(page, "room-booking");
  await expect(page.locator(".text-sheet")).toContainText("were rated at staff level. That rating judged only your final design");
  await part(page, "Design");
  await expect(next(page)).toHaveText("Commit");
  await press(page, "Your notes");
  await expect(page.locator(".notes dd")).toHaveText("A conditional write.");
});

test("an estimate that forgets the second data centre isn't near enough", { tag: "@rare" }, async ({ page }) => {
  await commit(page, "flash-sale");
  await part(page, "Review");
  await part(page, "Your estimates");
  await page.locator("#estimate-1").fill("200");
  await page.keyboard.press("Enter");
  await expect(page.locator(".came b")).toContainText("data centre");
});

test("what was saved for the earlier version of a question is still there", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=interview");
  await store(page, { "attempt.interview.concert-seats": "part|3|\npick|0|strong\npick|1|cas\ngrade|1|true\nasked|0|", "words.interview.concert-seats": "One row per seat." });
  await open(page, "concert-seats");
  await expect(page.locator("details", { hasText: "earlier version" })).toContainText("Compare-and-set");
  await page.getByRole("button", { name: /^Check your notes/ }).click();
  await page.getByRole("button", { name: "I missed it" }).first().click();
  await expect(page.locator("#own-words")).toHaveValue("One row per seat.");
  await expect(page.getByRole("button", { name: "I said it" }).nth(1)).toHaveAttribute("aria-pressed", "true");
  expect(await saved(page, "concert-seats")).toContain("claim.conditional_store.quorum");
});

test("a question that is due again begins anew, and keeps the notes", { tag: "@rare" }, async ({ page }) => {
  await commit(page, "room-booking");
  await guessThrough(page);
  await part(page, "A summary and cards to take away");
  await page.locator("#own-words").fill("Home regions.");
  await page.reload();
  await expect(page.locator("#comes-back")).toContainText("comes back tomorrow", { timeout: 20_000 });
  await store(page, { interviews: "room-booking|0|1" });
  await page.goto("./?page=interview");
  await expect(page.locator(".card.next")).toContainText("Due again");
  await open(page, "room-booking");
  await expect(page.locator(".design-panel [aria-current]")).toHaveText("Requirements");
  await expect(page.locator("#own-words")).toHaveValue("Home regions.");
});

test("a design is changed, committed and predicted by keys alone", async ({ page }) => {
  const question = named("billing-dashboard");
  await open(page, question.id);
  await next(page).press("Enter");
  await expect(headline(page)).toBeFocused();
  await setting(page, question, "claim").press("Enter");
  await expect(setting(page, question, "claim")).toBeFocused();
  await page.locator(".radio :checked").press("ArrowDown");
  await expect(page.locator(".radio :checked")).toBeFocused();
  await next(page).press("Enter");
  await page.locator('.radio input[value="stale"]').press("Space");
  await setting(page, question, "reads").press("Enter");
  await page.locator('.radio input[value="token"]').press("Space");
  await next(page).press("Enter");
  await expect(page.locator(".round-verdict").getByRole("img", { name: "Right" })).toHaveCount(2, { timeout: 60_000 });
});

test("the decision matrix ends in a matrix and a model answer, without a level", { tag: "@rare" }, async ({ page }) => {
  await commit(page, "decision-matrix");
  await guessThrough(page);
  await expect(headline(page)).toHaveText("Finished, with every answer right.");
  await expect(page.locator(".matrix tbody td")).toHaveCount(12);
  await expect(page.locator(".matrix .is-recommended")).toHaveText([/Never paid twice/, /Every like counts/, /The page stays up/, /Nothing leaks/]);
  await expect(page.locator(".whiteboard")).toContainText(/API.+Data model/s);
  await press(page, "Run this design");
  await expect(page.locator(".replay-design h2")).toHaveText("The model design");
});

test("on a phone, the sheet asks one question at a time, below the board", { tag: "@rare" }, async ({ page }) => {
  const question = named("room-booking");
  await page.setViewportSize({ width: 390, height: 844 });
  await commit(page, question.id, { claim: "read" });
  await choose(page, "oversold");
  await press(page, "Next: Because of what?");
  await expect(page.locator(".radio").first()).toBeHidden();
  await setting(page, question, "claim").click();
  await press(page, "Next: What would you change?");
  await choose(page, "conditional");
  await goOn(page);
  await expect(page.locator(".round-verdict").getByRole("img", { name: "Right" })).toHaveCount(2, { timeout: 60_000 });
});

test("a compiled list of format 3 plays in today's flow, without a level", { tag: "@rare" }, async ({ page }) => {
  const body = readFileSync(new URL("../../crates/interview/tests/format-3/index.bin", import.meta.url));
  await page.route("**/interviews/index.bin", (route) => route.fulfill({ body }));
  await open(page, "view-counter", "&part=design");
  await addPart(page, "Store");
  await choose(page, "total");
  await page.getByRole("button", { name: /^Next choice/ }).click();
  await choose(page, "lww");
  await goOn(page);
  await guessThrough(page);
  await expect(page.locator(".replay-head p")).toContainText("This question gives no level");
  await page.unroute("**/interviews/index.bin");
});

test("the list has a filter, and an address that is wrong is explained", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=interview&question=no-such");
  await expect(page.getByRole("alert")).toContainText("There is no interview question “no-such”");
  await page.getByRole("button", { name: "Entry" }).click();
  await expect(page.locator(".groups h3 a")).toHaveText(["Decision matrix", "Cells and blast radius"]);
  await open(page, "cells", "&design=cells.five_queue.<i>x&load=7");
  await expect(page.getByRole("alert")).toContainText("This question has no “queue.<i>x”, “load=7”");
  await expect(headline(page)).toHaveText("200 customers couldn’t order.");
  await open(page, "cells", "&part=design&load=-50");
  await expect(page.getByRole("alert")).toContainText("This question has no “load=-50”");
});

test("a question that was finished in its earlier version is still done", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=interview");
  const tomorrow = Math.floor(Date.now() / 86_400_000) + 1;
  await store(page, { "attempt.interview.flash-sale": "part|5|\ntask|line|\npick|0|set", interviews: `flash-sale|0|${tomorrow}` });
  await open(page, "flash-sale");
  await expect(page.locator("#comes-back")).toHaveText("Done. This question comes back tomorrow.", { timeout: 20_000 });
});

for (const [width, height, colorScheme] of [[1280, 720, "light"], [390, 844, "dark"]]) {
  test(`at ${width} px the board is in sight, and no part has a fault`, rareUnless(width === 390), async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    const look = async (name) => expect.soft([...(await faults(page)), ...(await findings(page))], name).toEqual([]);
    await page.goto("./?page=interview");
    await expect(page.locator(".groups .card")).toHaveCount(all.length);
    await look("list");
    await open(page, "console-launch");
    await look("requirements");
    await goOn(page);
    await build(page, named("console-launch"));
    await look("design");
    await goOn(page);
    for (const shown of [page.locator(".part-card").first(), headline(page)]) await expect(shown).toBeInViewport({ ratio: 0.95 });
    await look("fault");
    await page.setViewportSize({ width: 1280, height: 720 });
    await predict(page, named("console-launch"), "oversold", "store", "redis");
    await page.setViewportSize({ width, height });
    await look("outcome");
    await page.setViewportSize({ width: 1280, height: 720 });
    await closeRound(page);
    await guessThrough(page);
    await page.setViewportSize({ width, height });
    await look("review");
    for (const name of ["answer", "take-away", "design&fault=abandon"]) {
      await open(page, "console-launch", `&part=${name}`);
      await look(name);
    }
  });
}

test("the printed summary has the answer and nothing else", { tag: "@rare" }, async ({ page }) => {
  await open(page, "console-launch", "&part=take-away");
  await page.emulateMedia({ media: "print" });
  await expect(page.locator(".sheet-to-print")).toBeVisible();
  for (const hidden of [".top", "#headline", "#next", "#own-words"]) await expect(page.locator(hidden).first()).toBeHidden();
});
