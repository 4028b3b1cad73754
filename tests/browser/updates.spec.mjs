// How a browser's offline copy follows an author's changes, on a host that lets browsers reuse every file for ten minutes, as
// GitHub Pages does.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test as base, expect } from "@playwright/test";
import { dist, launchOptions, netsplit } from "./environment.mjs";
import { serve } from "./server.mjs";
import { rareUnless } from "./tags.mjs";

// Its end looks like a hash.
const QUIZ = "quiz-20270115";

const test = base.extend({
  /** A course with one lesson of the author's own, on its host. */
  course: async ({ playwright: _ }, use, info) => {
    const folder = info.outputPath("course");
    mkdirSync(folder, { recursive: true });
    const run = (...words) => execFileSync(netsplit(), words, { cwd: folder });
    const publish = () => run("page", ".", "--page", dist, "--out", "site");
    run("lesson", "new", `${QUIZ}.md`);
    publish();
    writeFileSync(join(folder, "site/_headers"), "/*\n  Cache-Control: max-age=600\n");
    const host = await serve(join(folder, "site"));
    // This changes the lesson, but not its entry in the list.
    const reword = (text) => {
      const file = join(folder, `${QUIZ}.md`);
      writeFileSync(file, readFileSync(file, "utf8").replace(/^question = ".*"/m, `question = "${text}"`));
    };
    await use({ ...host, run, publish, reword });
    await host.stop();
    rmSync(folder, { recursive: true });
  },
  /** A page on that lesson, once the browser has its offline copy. */
  learner: async ({ playwright, course }, use, info) => {
    const options = { ...launchOptions, serviceWorkers: "allow" };
    const context = await playwright.chromium.launchPersistentContext(info.outputPath("profile"), options);
    const page = await context.newPage();
    await page.goto(`${course.url}?lesson=${QUIZ}`);
    await expect(page.locator("#question")).toContainText("Which node");
    await page.waitForFunction(() => navigator.serviceWorker.controller, undefined, { polling: 200 });
    await use(page);
    await context.close();
  },
});

/** Stops the host and empties the HTTP cache, so that only the offline copy is left. */
async function goOffline(page, course) {
  await course.stop();
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
}

test("an open page offers new and changed lessons, and has them offline", { tag: "@rare" }, async ({ course, learner }) => {
  await expect(learner.locator("#new-version")).toHaveCount(0);
  course.reword("Who leads now?");
  course.run("lesson", "new", "added.md");
  course.publish();
  await learner.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await expect(learner.locator("#new-version")).toBeVisible({ timeout: 60_000 });
  await goOffline(learner, course);
  await learner.getByRole("button", { name: "Load it" }).click();
  await expect(learner.locator("#question")).toHaveText("Who leads now?");
  await learner.goto(`${course.url}?lesson=added`);
  await expect(learner.locator("#question")).toContainText("Which node");
});

test("a visit shows a changed lesson at once, with no offer to reload", rareUnless(false), async ({ course, learner }) => {
  course.reword("Who leads now?");
  course.publish();
  await learner.addInitScript(() => navigator.serviceWorker.addEventListener("message", () => Object.assign(self, { isUpdated: true })));
  await learner.goto(`${course.url}?lesson=${QUIZ}`);
  await expect(learner.locator("#question")).toHaveText("Who leads now?");
  await learner.waitForFunction(() => self.isUpdated, undefined, { polling: 200 });
  await expect(learner.locator("#new-version")).toHaveCount(0);
});

test("lessons that are built into a published page reach the offline copy", rareUnless(false), async ({ course, learner }) => {
  course.reword("Who leads now?");
  course.run("lesson", "build", `${QUIZ}.md`, "--out", "site/lessons");
  await learner.reload();
  await expect(learner.locator("#question")).toHaveText("Who leads now?");
  course.run("lesson", "new", "added.md");
  course.run("lesson", "build", "added.md", "--out", "site/lessons");
  await learner.goto(`${course.url}?page=lessons`);
  await expect(learner.locator("#added")).toBeVisible();
  await expect.poll(() => learner.evaluate(async () => Boolean(await caches.match("lessons/added.bin"))), { timeout: 60_000 }).toBe(true);
  await goOffline(learner, course);
  await learner.goto(`${course.url}?lesson=added`);
  await expect(learner.locator("#question")).toContainText("Which node");
});
