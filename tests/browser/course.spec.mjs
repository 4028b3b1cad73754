// An author's own course under `netsplit serve`: short lessons in a section of their own, and a lesson that has mistakes.
import { spawn } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { dist, netsplit } from "./environment.mjs";
import { next, settled } from "./lesson.mjs";
import { test as base, expect } from "./page.mjs";

const example = readFileSync(new URL("../../src/cli/lesson/example.md", import.meta.url), "utf8");

/** The starter lesson without its goal and vary steps, at a position in a course. */
const short = (id, position) =>
  example
    .replace(/## too-many.*(?=## explore)/s, "")
    .replaceAll("one-crash", id)
    .replace("One crash of three", `Lesson ${id}`)
    .replace('section = "II"', `course = "Systems <i>101</i>"\nposition = ${position}`);

const test = base.extend({
  /** Serves an empty folder. `save` writes a lesson into it. */
  author: async ({ page }, use, info) => {
    const folder = info.outputPath("lessons");
    mkdirSync(folder, { recursive: true });
    const server = spawn(netsplit(), ["serve", "--port", "0", "--page", dist], { cwd: folder });
    try {
      const said = await new Promise((done) => createInterface(server.stdout).once("line", done));
      await use({ url: said.match(/http:\S+?(?=\?)/)[0], save: (id, text) => writeFileSync(join(folder, `${id}.md`), text) });
      await page.goto("about:blank");
    } finally {
      server.kill();
    }
  },
});

test.use({ allowed: ["404"], contextOptions: { reducedMotion: "reduce" } });

test("a course of short lessons heads the list in its author's order, and can be taken and taught", { tag: "@rare" }, async ({ page, author }) => {
  await page.goto(`${author.url}?page=lessons`);
  author.save("alpha", short("alpha", 2));
  author.save("beta", short("beta", 1));
  const own = page.locator("main > div > section").first();
  await expect(own.locator("h3")).toHaveText(["1 Lesson beta", "2 Lesson alpha"]);
  await expect(own.locator("h2")).toHaveText(/^Systems <i>101<\/i> 2 lessons/);
  await expect(page.locator("#the-cut .number")).toHaveText("1");
  author.save("beta", short("beta", 3));
  await expect(own.locator("h3")).toHaveText(["1 Lesson alpha", "2 Lesson beta"]);
  await own.getByRole("link", { name: /^Start/ }).click();
  await page.locator(".question .answer").first().click();
  await next(page).click();
  await expect(page.locator("#step-title")).toHaveText("The crash");
  await expect(page.locator(".lesson .why")).toContainText("Correct.", { timeout: 60_000 });
  await next(page).click();
  await settled(page);
  await expect(next(page)).toHaveText("Next: your summary");
  await next(page).click();
  await expect(page.getByRole("link", { name: /^Next/ })).toHaveAttribute("href", /lesson=beta/);
  await page.goto(`${author.url}?page=pack&lesson=alpha`);
  await expect(page.locator(".still [id$=node-n1]")).toHaveCount(3);
});

test("a lesson with mistakes says how many it has, and opens once they are fixed", { tag: "@rare" }, async ({ page, author }) => {
  await page.goto(`${author.url}?lesson=mine`);
  const heading = page.locator("#no-lesson h1");
  await expect(heading).toHaveText("Lesson not found");
  author.save("draft", short("mine", 1).replace('"beginner"', '"easy"').replace('crash = "n1"', 'crash = "n7"'));
  await expect(heading).toHaveText("This lesson has 2 mistakes");
  await expect(page.locator("#lesson-problems")).toContainText("n7");
  author.save("draft", short("mine", 1).replace('limit = "3s"', 'limit = "1ms"'));
  await expect(heading).toHaveText("This lesson has 3 mistakes");
  author.save("draft", short("mine", 1).replace('"beginner"', '"easy"'));
  await expect(heading).toHaveText("This lesson has 1 mistake");
  author.save("draft", short("mine", 1));
  await expect(page.locator("#step-title")).toHaveText("What next?");
});
