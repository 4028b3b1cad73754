// Present this run: the editor, the link that it makes, and the slide.
import { readFile } from "node:fs/promises";
import { findings } from "./axe.mjs";
import { choose, node, open, pause } from "./desk.mjs";
import { faults } from "./measure.mjs";
import { textSizes } from "./text-sizes.mjs";
import { expect } from "./page.mjs";
import { rareUnless } from "./tags.mjs";
import { joined, pressUntil, test } from "./talk.mjs";
import { goToStop, headline, present, presentPartition, proposedFor, rows, sharedLink } from "./walkthrough.mjs";

/** @typedef {import("@playwright/test").Page} Page */

test("a speaker's own run becomes a talk with a prediction, which a reveal.js deck steps through", async ({ page, talk }) => {
  await presentPartition(page);
  await rows(page).last().click();
  const words = "<b>Mine</b> & *yours*";
  await headline(page).fill(words);
  await page.locator("#ask").check();
  const question = await page.locator("#question-choice option:checked").textContent();
  await expect(page.locator(".question-choices .right")).toHaveCount(1);
  await page.locator("#pick").click();
  await node(page, "n3").click();
  await expect(page.getByRole("button", { name: "Stop highlighting n3" })).toBeVisible();
  expect(await findings(page)).toEqual([]);
  const steps = await rows(page).count();

  await page.locator("#share-or-export").click();
  await page.getByRole("button", { name: /^Embed/ }).click();
  const [slide, , script] = (await page.locator("#embed-code").inputValue()).split("\n");
  expect(script).toContain("netsplit-deck.js");
  const html = `<!doctype html><title>A talk</title><link rel="stylesheet" href="/reveal/reveal.css">
    <div class="reveal"><div class="slides">${slide}<section>The end</section></div></div>
    <script src="/reveal/reveal.js"></script>${script}<script>Reveal.initialize()</script>`;
  const deck = await talk({ html });
  const text = deck.frame(0).locator(".talk-text");
  await expect(text).toContainText("Five nodes", { timeout: 20_000 });
  await expect(deck.frame(0).locator(".talk-progress i")).toHaveCount(steps);
  await joined(page);
  const press = () => page.keyboard.press("ArrowRight");
  await pressUntil(page, press, async () => (await text.textContent()).includes(question));
  await expect(text.locator(".choices b").first()).toHaveText("A");
  await press();
  await expect(text.locator("h1")).toHaveText(words, { timeout: 20_000 });
  await expect(text.locator(".answer-told")).toHaveText(/^\s*[A-D]: /);
  expect(await pressUntil(page, press, async () => (await deck.slide()) === 1)).toBe(1);
});

test("a draft survives a reload and a change of the run, and an edited step is never discarded", async ({ page }) => {
  await presentPartition(page);
  await rows(page).nth(1).click();
  await headline(page).fill("My partition");
  await headline(page).blur();
  await page.reload();
  await expect(rows(page).nth(1)).toContainText("My partition", { timeout: 20_000 });

  await page.locator("#change-run").click();
  await choose(page, node(page, "n5"), "Crash");
  await present(page);
  await expect(rows(page).nth(1)).toContainText("My partition");

  await page.locator("#change-run").click();
  await page.getByRole("button", { name: "Undo", exact: true }).click();
  await page.getByRole("button", { name: "Undo", exact: true }).click();
  await present(page);
  await expect(page.locator(".set-aside")).toContainText("My partition");
  await page.getByRole("button", { name: "Place here" }).click();
  await expect(rows(page).filter({ hasText: "My partition" })).toContainText("Check this step");
});

test("stops are added, moved and removed, and Undo takes each of those back", async ({ page }) => {
  await presentPartition(page);
  const [count, pin] = [await rows(page).count(), page.locator("#pin-1")];
  const label = await pin.getAttribute("aria-label");
  await pin.press("ArrowRight");
  await expect(pin).not.toHaveAttribute("aria-label", label);
  await page.getByRole("button", { name: "Undo", exact: true }).click();
  await expect(pin).toHaveAttribute("aria-label", label);
  const [from, to] = [await pin.boundingBox(), await page.locator(".pin").last().boundingBox()];
  await page.mouse.move(from.x + 12, from.y + 12);
  await page.mouse.down();
  await page.mouse.move(to.x + 40, from.y + 12, { steps: 4 });
  await page.mouse.up();
  await expect(pin).not.toHaveAttribute("aria-label", label);
  await page.locator("#add-step").click();
  await expect(rows(page)).toHaveCount(count + 1);
  await page.locator(".on > .remove-step").click();
  await expect(rows(page)).toHaveCount(count);
  await page.getByRole("button", { name: "Undo", exact: true }).click();
  await expect(rows(page)).toHaveCount(count + 1);
});

test("a later part replays the same partition under AP, and the link plays it as a lesson", async ({ page }) => {
  await presentPartition(page);
  await page.getByRole("button", { name: "AP", exact: true }).click();
  await expect(headline(page)).toHaveValue("The same run again, with AP.");
  const number = Number(await page.locator(".on .step-row i").textContent());
  const link = await sharedLink(page);
  await page.goto(link.replace("#", `?step=step-${number}#`));
  await expect(page.locator("#step-title")).toHaveText("The same run again, with AP.", { timeout: 20_000 });
  await expect(page.locator(".byline")).toContainText("Written by the author of this link");
  await page.locator("#next").click();
  await expect(page.locator("#step-title")).toContainText("AP: every side");
  await page.reload();
  await expect(page.locator("#step-title")).toContainText("AP: every side", { timeout: 20_000 });
  expect(await page.evaluate(() => localStorage.getItem("netsplit.v1.lessons"))).toBeNull();
});

test("Present shows the slide, stays on its last step, and Escape returns to the editor", async ({ page }) => {
  await open(page);
  await pause(page);
  await present(page);
  await page.locator("#present").click();
  await expect(page.frameLocator(".presentation iframe").locator(".talk-text h1")).toContainText("Five nodes", { timeout: 20_000 });
  await expect(async () => {
    await page.keyboard.press("ArrowRight");
    const lastBar = page.frameLocator(".presentation iframe").locator(".talk-progress i").last();
    await expect(lastBar).toHaveClass(/\bon\b/, { timeout: 1_000 });
  }).toPass({ timeout: 20_000 });
  for (const key of ["ArrowRight", "ArrowRight", "ArrowRight"]) await page.keyboard.press(key);
  await expect(page.locator(".presentation")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator(".presentation")).toHaveCount(0);
});

test("a damaged link says so, and a saved walkthrough opens from its file", async ({ page }) => {
  await presentPartition(page);
  await page.locator("#walkthrough-title").fill("My talk");
  const link = await sharedLink(page);
  await page.locator("#share-or-export").click();
  const saved = async (/** @type {string} */ name) => {
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]);
    return { name: download.suggestedFilename(), mimeType: "text/plain", buffer: await readFile(await download.path()) };
  };
  const [file, lesson] = [await saved("Save it as a file"), await saved("Save .md")];
  expect([file.name, lesson.name]).toEqual(["my-talk.txt", "my-talk.md"]);
  expect(lesson.buffer.toString()).toContain('run = "s=1.');
  await page.goto(link.slice(0, -20));
  await expect(page.getByRole("alert").filter({ hasText: "damaged or truncated" })).toBeVisible({ timeout: 20_000 });
  await open(page);
  await page.locator("#share").click();
  await page.locator("input[type=file]").setInputFiles(file);
  await expect(page.locator("#walkthrough-title")).toHaveValue("My talk", { timeout: 20_000 });
});

for (const scenario of ["show-zombie-leader-2", "causality", "paxos-crash", "show-lww-merge-2", "snapshot", "minority-cut", "load:retry-storm", "load:blast-radius"]) {
  const isDefault = scenario === "show-zombie-leader-2";
  test(`at 960 by 540, nothing on a slide of ${scenario} is under 18 px or overlaps`, rareUnless(isDefault), async ({ page }) => {
    test.slow();
    const { steps, link } = await proposedFor(page, scenario);
    await page.setViewportSize({ width: 960, height: 540 });
    await page.goto(link.replace("#", "?mode=present#"));
    for (let step = 0; step < steps; step++) {
      await goToStop(page, step);
      expect((await textSizes(page)).filter(([, size]) => size < 17.99), `step ${step + 1}`).toEqual([]);
      expect(await faults(page), `step ${step + 1}`).toEqual([]);
    }
  });
}

test("a run that was acted on is embedded in a slide from its start, and a shared run obeys `start`", async ({ page }) => {
  await open(page);
  await pause(page);
  await page.locator("#cut-for-me").click();
  await page.locator("#share").click();
  const link = await page.locator("#share-link").inputValue();
  await page.getByRole("button", { name: /^Embed/ }).click();
  await expect(page.frameLocator(".slide-preview iframe").locator(".talk-text h1")).toContainText("Five nodes", { timeout: 20_000 });

  await page.goto(link.replace("#", "?mode=present&start=0&speed=1#"));
  await expect(node(page, "n1")).toBeVisible({ timeout: 20_000 });
  await expect(page.locator(".link.cut")).toHaveCount(0);
  await page.keyboard.press("PageDown");
  await expect(page.locator(".link.cut")).not.toHaveCount(0, { timeout: 30_000 });
});

test("a run under load becomes a talk with a highlighted cell and a prediction, and keeps its draft through a change", async ({ page }) => {
  test.slow();
  await proposedFor(page, "load:blast-radius");
  await rows(page).nth(1).click();
  await headline(page).fill("One cell is down");
  await page.locator("#pick").click();
  await page.locator(".load-stage > button").nth(2).click();
  await expect(page.getByRole("button", { name: "Stop highlighting Cell 3" })).toBeVisible();
  await page.locator("#ask").check();
  expect(await findings(page)).toEqual([]);

  await page.locator("#change-run").click();
  await expect(page.locator(".replay-panel")).toBeVisible({ timeout: 30_000 });
  await present(page);
  await expect(rows(page).nth(1)).toContainText("One cell is down");

  await page.goto((await sharedLink(page)).replace("#", "?embed=1&mode=present#"));
  await goToStop(page, 0);
  await page.keyboard.press("PageDown");
  await expect(page.locator(".talk-text .choices")).toContainText(/A .*B /, { timeout: 20_000 });
  await page.keyboard.press("PageDown");
  await expect(page.locator(".talk-text h1")).toHaveText("One cell is down", { timeout: 20_000 });
  await expect(page.locator(".answer-told")).toBeVisible();
  await expect(page.locator(".load-stage > button").nth(2)).toHaveAttribute("aria-pressed", "true");
});
