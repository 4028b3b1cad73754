// Having the page without building it: as one file, as an application without a network, and from `netsplit serve`.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import { dist, launchOptions, netsplit } from "./environment.mjs";
import { test } from "./firefox.mjs";
import { expect } from "./page.mjs";
import { serve, serveText } from "./server.mjs";
import { click, text } from "./stock.mjs";

function folder() {
  mkdirSync(test.info().outputPath(), { recursive: true });
  return test.info().outputPath();
}

/** The page as one file, with a lesson of one's own. */
function oneFile() {
  execFileSync(netsplit(), ["lesson", "new", "mine.md"], { cwd: folder() });
  execFileSync(netsplit(), ["page", "mine.md", "--page", dist, "--out", "one file.html"], { cwd: folder() });
  return pathToFileURL(join(folder(), "one file.html")).href;
}

/** Plays the first step of the lesson on elections, in either browser. */
async function plays(page) {
  await expect.poll(() => text(page, "#next")).toBe("Play");
  await click(page, "#next");
  await expect.poll(() => text(page, ".meant"), { timeout: 60_000 }).toContain("timed out first");
}

const isKept = (page) => page.evaluate(() => Boolean(navigator.serviceWorker.controller));

test("one file plays from a disk, asks nobody for anything, and steers a wall", { tag: "@rare" }, async ({ browser }) => {
  const [file, context] = [oneFile(), await browser.newContext({ offline: true })];
  const [page, asked] = [await context.newPage(), []];
  page.on("request", (request) => asked.push(request.url()));
  await page.goto(file);
  await page.getByRole("link", { name: "Lessons" }).click();
  await expect(page.locator("#mine")).toBeVisible();
  await page.getByRole("link", { name: "Leader election", exact: true }).click();
  await plays(page);
  await page.locator(".logo").click();
  await expect(page.locator("#cut-for-me")).toBeVisible();
  await page.goto(`${file}?page=sweep&scenario=two-choices`);
  await expect(page.getByRole("table")).toBeVisible({ timeout: 30_000 });
  expect(page.workers()).toEqual([]);
  await page.goto(`${file}?page=teacher&lesson=mine`);
  const [wall] = await Promise.all([page.waitForEvent("popup"), page.locator("#open-wall").click()]);
  await expect(wall.locator("#question")).toBeVisible();
  await page.locator("#next").click();
  await expect(page.locator("#step-line")).toHaveText("step 2 of 5");
  expect(asked.filter((url) => !url.startsWith(file) && !/^(blob|data):/.test(url))).toEqual([]);
  await context.close();
});

/** An address of each page whose code is in a later module, and something that only that page shows. */
const OTHER_PAGES = {
  "?page=lessons": "#first-election",
  "?lesson=the-cut": "#step-title",
  "?page=pack&lesson=the-cut": ".pack .ways",
  "?page=databases": ".database-table",
  "?page=explore": ".card svg",
  "?challenge=redis": "#wait",
  "?page=interview&question=concert-seats": ".design-panel",
  "?page=histories#redis": ".history-why li",
  "?page=runs": ".runs h1",
  "?embed=1&scenario=across-oceans": ".scene #node-n1",
};

for (const [which, words] of [["the built page", ["--page", dist]], ["the command line's own page", []]]) {
  test(`one file of ${which} has every other page, without a network`, { tag: "@rare" }, async ({ page, context }) => {
    test.slow();
    execFileSync(netsplit(), ["page", ...words, "--out", "netsplit.html"], { cwd: folder() });
    await context.setOffline(true);
    for (const [query, shown] of Object.entries(OTHER_PAGES)) {
      await page.goto(pathToFileURL(join(folder(), "netsplit.html")).href + query);
      await expect(page.locator(shown).first(), query).toBeVisible({ timeout: 30_000 });
      await expect(page.locator(".trouble:visible, .not-found"), query).toHaveCount(0);
    }
  });
}

test("one file plays from a disk in Firefox", { tag: "@rare" }, async ({ visit }) => {
  await plays(await visit(`${oneFile()}?lesson=first-election`));
});

test("the page can be installed, says when it is renewed, and plays without its host", { tag: "@rare" }, async ({ playwright }) => {
  const site = join(folder(), "site");
  cpSync(dist, site, { recursive: true });
  const server = await serve(site);
  // Nothing can be installed from a private window.
  const context = await playwright.chromium.launchPersistentContext(join(folder(), "profile"), { ...launchOptions, serviceWorkers: "allow" });
  const page = await context.newPage();
  await page.goto(`${server.url}?page=lessons`);
  await expect.poll(() => isKept(page), { timeout: 60_000 }).toBe(true);
  const devtools = await context.newCDPSession(page);
  expect((await devtools.send("Page.getInstallabilityErrors")).installabilityErrors).toEqual([]);
  await expect(page.locator("#new-version")).toHaveCount(0);
  const styles = readdirSync(site).find((name) => name.endsWith(".css"));
  renameSync(join(site, styles), join(site, "page-0123456789abcdef.css"));
  for (const file of [join(site, "index.html"), join(site, "sw.js")]) {
    writeFileSync(file, readFileSync(file, "utf8").replaceAll(styles, "page-0123456789abcdef.css").replace(/(VERSION = |data-version=)"/, '$1"2'));
  }
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await expect(page.locator("#new-version")).toBeVisible({ timeout: 60_000 });
  await server.stop();
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Load it" }).click()]);
  await expect(page.locator("#styles")).toHaveAttribute("href", /0123456789abcdef/);
  expect(await page.evaluate(() => caches.keys())).toHaveLength(1);
  await page.goto(`${server.url}?lesson=first-election`);
  await plays(page);
  await page.goto(`${server.url}?page=databases`);
  await page.locator(".strip > a").first().click();
  await expect(page.locator(".replay-contact").first()).toBeAttached({ timeout: 30_000 });
  await context.close();
  rmSync(site, { recursive: true });
});

test("the offline copy has every data file that the page fetches", () => {
  const kept = readFileSync(join(dist, "sw.js"), "utf8");
  // Lessons are found by their list, and only the build reads the digests of its sources.
  const isFetched = (name) => !name.startsWith("lessons") && name !== "sources.txt";
  const data = readdirSync(dist, { recursive: true }).filter((name) => /\.(bin|jsonl|txt|wasm)$/.test(name) && isFetched(name));
  expect(data.length).toBeGreaterThan(100);
  expect(data.filter((name) => !kept.includes(name.replaceAll("\\", "/")))).toEqual([]);
});

test("the page plays without its host in Firefox", { tag: "@rare" }, async ({ visit }) => {
  const server = await serve(dist);
  const first = await visit(`${server.url}?page=lessons`);
  await expect.poll(() => isKept(first), { timeout: 60_000 }).toBe(true);
  await server.stop();
  await plays(await visit(`${server.url}?lesson=first-election`));
});

test("in a frame it installs nothing", { tag: "@rare" }, async ({ browser, baseURL }) => {
  const host = await serveText(`<iframe src="${baseURL}?embed=1"></iframe>`);
  const context = await browser.newContext({ serviceWorkers: "allow" });
  const page = await context.newPage();
  await context.addInitScript(() => (navigator.serviceWorker.register = async () => void (self.isAsked = true)));
  await page.clock.install();
  for (const [url, isAsked] of [[host.url, undefined], [baseURL, true]]) {
    await page.goto(url);
    const frame = page.frames().at(-1);
    await expect(frame.locator("#node-n1")).toBeVisible();
    await page.clock.fastForward(60_000);
    expect(await frame.evaluate(() => self.isAsked)).toBe(isAsked);
  }
  await context.close();
  await host.stop();
});

test("the command line serves its own page, and a lesson as it is saved", async ({ page }) => {
  const server = spawn(netsplit(), ["serve", "--port", "0"], { cwd: folder() });
  try {
    const [said] = await once(createInterface(server.stdout), "line");
    const url = said.match(/http:\S+?(?=\?)/)[0];
    await page.goto(`${url}?page=lessons`);
    await expect(page.locator("#first-election")).toBeVisible();
    await expect(page.locator("link[rel=manifest]")).toHaveCount(0);
    execFileSync(netsplit(), ["lesson", "new", "mine.md"], { cwd: folder() });
    await expect(page.locator("#mine")).toBeVisible();
    await page.goto(`${url}?lesson=mine&step=crash`);
    const file = join(folder(), "mine.md");
    const source = readFileSync(file, "utf8");
    writeFileSync(file, source.replace('limit = "3s"', 'limit = "1ms"'));
    await expect(page.locator("#lesson-problems")).toContainText("is not met within 1 ms");
    await expect(page.locator("#step-title")).toHaveText("The crash");
    writeFileSync(file, source.replace('"The crash"', '"Down it goes"'));
    await expect(page.locator("#step-title")).toHaveText("Down it goes");
    await expect(page.locator("#lesson-problems")).toHaveCount(0);
    expect((await fetch(`${url}mine.md`)).status).toBe(404);
    const article = await serveText(`<iframe sandbox="allow-scripts" width="960" height="540" src="${url}?embed=1&lesson=mine&step=crash"></iframe>`);
    await page.goto(article.url);
    await expect(page.frameLocator("iframe").locator("#step-title")).toHaveText("Down it goes");
    await page.goto("about:blank");
    await article.stop();
  } finally {
    server.kill();
  }
});
