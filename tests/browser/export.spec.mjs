// Exports of a walkthrough: figures, videos and PowerPoint files.
import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { pathToFileURL } from "node:url";
import Zip from "jszip";
import sharp from "sharp";
import { findings } from "./axe.mjs";
import { dist, netsplit } from "./environment.mjs";
import { expect, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";
import { goToStop, headline, presentPartition, proposedFor, rows, sharedLink } from "./walkthrough.mjs";

/** @typedef {import("@playwright/test").Page} Page */

const RARE = { tag: "@rare" };
const HOSTILE = `</a:t><b>&amp; "mine"`;

const button = (/** @type {Page} */ page, /** @type {string | RegExp} */ name) => page.getByRole("button", { name, exact: true });

/** Presses a button, and returns the files that it saves. @param {Page} page @param {string} name */
async function saved(page, name, count = 1) {
  const downloads = [];
  page.on("download", (download) => downloads.push(download));
  await button(page, name).click();
  await expect.poll(() => downloads.length, { timeout: 150_000 }).toBe(count);
  return Promise.all(downloads.map(async (it) => ({ name: it.suggestedFilename(), bytes: await readFile(await it.path()) })));
}

/** The words of an SVG file. @param {Buffer} bytes */
const wordsOf = (bytes) => [...bytes.toString().matchAll(/>([^<]+)<\/text>/g)].map(([, word]) => word);

/** Makes a talk of two stops and a question, and opens its dialog. @param {Page} page */
async function shareShortTalk(page) {
  await presentPartition(page);
  while ((await rows(page).count()) > 2) {
    await rows(page).nth(1).click();
    await page.locator(".on > .remove-step").click();
  }
  await rows(page).last().click();
  await page.locator("#walkthrough-title").fill("My talk");
  await headline(page).fill(HOSTILE);
  await page.locator("#ask").check();
  await page.locator("#share-or-export").click();
}

/** The share of pixels that differ clearly, after a blur that hides a shift by one pixel. @param {Buffer[]} images */
async function difference(...images) {
  const [one, other] = await Promise.all(images.map((image) => sharp(image).removeAlpha().blur(2).raw().toBuffer()));
  expect(one.length).toBe(other.length);
  return one.filter((byte, at) => Math.abs(byte - other[at]) > 64).length / one.length;
}

for (const scenario of ["show-zombie-leader-2", "causality", "paxos-crash", "show-lww-merge-2", "snapshot", "zab"]) {
  const isDefault = scenario === "show-zombie-leader-2";
  test(`librsvg draws each slide of ${scenario} as the browser does`, rareUnless(isDefault), async ({ page }) => {
    test.slow();
    const { steps, link } = await proposedFor(page, scenario);
    await page.goto(link.replace("#", "?mode=present&theme=light&motion=full#"));
    await page.evaluate(() => {
      document.documentElement.classList.add("recorded");
      document.documentElement.style.setProperty("--font", "Arial, 'Liberation Sans', Helvetica, sans-serif");
    });
    for (let step = 0; step < steps; step++) {
      await goToStop(page, step);
      // A tear goes on opening or closing for a moment after its stop.
      await expect(async () => {
        const screenshot = await page.screenshot({ animations: "disabled" });
        const { svg, skipped } = await page.evaluate(async () => {
          const exporter = await window.netsplit.loadScript("export");
          const picture = exporter.pictureOf(document.querySelector("main"));
          return { svg: exporter.svgOf(picture), skipped: picture.skipped };
        });
        expect(skipped).toEqual([]);
        expect(svg).not.toMatch(/foreignObject|var\(|color\(|<image|NaN/);
        // The browser spaces the dashes of a border in its own way, which accounts for most of this.
        expect(await difference(screenshot, Buffer.from(svg)), `step ${step + 1}`).toBeLessThan(0.0004);
      }).toPass({ timeout: 15_000 });
    }
  });
}

test("a figure with blanks has no answers in its file, and comes with its solution", async ({ page }) => {
  await shareShortTalk(page);
  await button(page, /^Figure/).click();
  await page.getByLabel("Outcomes").check({ timeout: 30_000 });
  await page.getByLabel("Values").check();
  expect(await findings(page)).toEqual([]);
  const [blank, solution] = await saved(page, "Save .svg", 2);
  expect([blank.name, solution.name]).toEqual(["my-talk-2.svg", "my-talk-2-solution.svg"]);
  expect(wordsOf(solution.bytes)).toEqual(expect.arrayContaining(["Alice", "n1", "quorum", "timed"]));
  expect(wordsOf(blank.bytes)).toEqual(expect.arrayContaining(["Alice", "n1"]));
  expect(wordsOf(blank.bytes).filter((word) => /quorum|timed|got/.test(word))).toEqual([]);
  const numbersIn = (/** @type {Buffer} */ bytes) => wordsOf(bytes).filter((word) => /^\d+$/.test(word));
  expect(numbersIn(solution.bytes).length, "each node has a value").toBeGreaterThanOrEqual(5);
  expect(numbersIn(blank.bytes).length, "only the clients' requests have numbers").toBeLessThanOrEqual(2);
  expect(new Set(blank.bytes.toString().match(/#[0-9a-f]{6}/g))).toEqual(new Set(["#000000", "#ffffff"]));

  await button(page, "All 2").click();
  await button(page, "PNG").click();
  const [archive] = await saved(page, "Save .zip");
  const names = Object.keys((await Zip.loadAsync(archive.bytes)).files);
  expect(names).toEqual(["my-talk-1.png", "my-talk-1-solution.png", "my-talk-2.png", "my-talk-2-solution.png"]);
});

test("a blank outcome doesn't say that its write was lost", RARE, async ({ page }) => {
  await proposedFor(page, "show-lww-merge-2");
  await rows(page).last().click();
  await page.locator("#share-or-export").click();
  await button(page, /^Figure/).click();
  await page.getByLabel("Outcomes").check({ timeout: 30_000 });
  const [blank, solution] = await saved(page, "Save .svg", 2);
  expect(wordsOf(solution.bytes)).toContain("lost");
  expect(wordsOf(blank.bytes)).not.toContain("lost");
});

test("a deck has a slide for each stop and question, with notes, and what was typed stays text", async ({ page }) => {
  await shareShortTalk(page);
  await button(page, /^PowerPoint/).click();
  await button(page, "Pictures only").click();
  const [{ name, bytes }] = await saved(page, "Save .pptx");
  expect(name).toBe("my-talk.pptx");
  const deck = await Zip.loadAsync(bytes);
  expect(deck.file(/^ppt\/slides\/slide\d+\.xml$/)).toHaveLength(3);
  const textOf = async (/** @type {string} */ file) =>
    page.evaluate((xml) => new DOMParser().parseFromString(xml, "text/xml").documentElement.textContent, await deck.file(file).async("text"));
  expect(await textOf("ppt/slides/slide2.xml")).toMatch(/A: .*B: /);
  expect(await textOf("ppt/notesSlides/notesSlide2.xml")).toMatch(/The answer is [A-D]: /);
  expect(await textOf("ppt/slides/slide3.xml")).toContain(HOSTILE);
  expect(await textOf("ppt/notesSlides/notesSlide3.xml")).toContain(HOSTILE);
});

test("without H.264 the page says so and offers a GIF, and a recording can be cancelled", async ({ page }) => {
  await page.addInitScript(() => delete window.VideoEncoder);
  await shareShortTalk(page);
  await button(page, "Save .mp4").click();
  await expect(page.locator(".ways > [role=status]")).toContainText("can’t encode H.264");
  await button(page, "Save .gif").click();
  await expect.poll(() => page.locator(".recording-progress progress").evaluate((bar) => bar.value), { timeout: 30_000 }).toBeGreaterThan(0);
  await button(page, "Cancel").click();
  await expect(page.locator(".ways > [role=status]")).toHaveText("Cancelled. Nothing was saved.");
  await expect(page.locator(".recording-frame")).toHaveCount(0);
});

test("two recordings of a talk are the same, frame for frame", RARE, async ({ page }) => {
  test.slow();
  await shareShortTalk(page);
  await button(page, /^Video/).click();
  await button(page, "GIF").click();
  const [first] = await saved(page, "Save .gif");
  const slowed = await page.context().newCDPSession(page);
  await slowed.send("Emulation.setCPUThrottlingRate", { rate: 2 });
  const [second] = await saved(page, "Save .gif");
  await slowed.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  expect(await sharp(first.bytes).metadata()).toMatchObject({ width: 960, height: 540 });
  expect((await sharp(first.bytes).metadata()).pages).toBeGreaterThan(20);
  expect(second.bytes.equals(first.bytes)).toBe(true);
});

test("a video plays in 1080p, with the page's colours", RARE, async ({ page }) => {
  test.setTimeout(240_000);
  await shareShortTalk(page);
  const [{ bytes }] = await saved(page, "Save .mp4");
  await page.goto("about:blank");
  const video = await page.evaluate(async (base64) => {
    const video = Object.assign(document.createElement("video"), { src: `data:video/mp4;base64,${base64}`, currentTime: 1 });
    await new Promise((resolve, reject) => Object.assign(video, { onseeked: resolve, onerror: reject }));
    const pen = document.createElement("canvas").getContext("2d");
    pen.drawImage(video, 0, 0);
    return { size: [video.videoWidth, video.videoHeight], seconds: video.duration, corner: [...pen.getImageData(4, 4, 1, 1).data] };
  }, bytes.toString("base64"));
  expect(video.size).toEqual([1920, 1080]);
  expect(video.seconds).toBeGreaterThan(12);
  expect(video.corner[0], "the paper is pale grey, not white").toBeLessThan(250);
  expect(video.corner[0]).toBeGreaterThan(238);
});

test("the page as one file exports a deck from a disk", RARE, async ({ page, context }) => {
  test.slow();
  await presentPartition(page);
  const fragment = new URL(await sharedLink(page)).hash;
  const file = test.info().outputPath("netsplit.html");
  mkdirSync(test.info().outputPath(), { recursive: true });
  execFileSync(netsplit(), ["page", "--page", dist, "--out", file]);
  await context.setOffline(true);
  await page.goto(`${pathToFileURL(file).href}?page=walkthrough${fragment}`);
  await page.locator("#share-or-export").click();
  await button(page, /^PowerPoint/).click();
  await button(page, "Pictures only").click();
  const [{ bytes }] = await saved(page, "Save .pptx");
  expect((await Zip.loadAsync(bytes)).file(/^ppt\/media\/.*png$/)).toHaveLength(await rows(page).count());
});

test("the installed page exports a deck without a network", RARE, async ({ browser, baseURL }) => {
  test.slow();
  const context = await browser.newContext({ baseURL, serviceWorkers: "allow" });
  const page = await context.newPage();
  await presentPartition(page);
  await expect.poll(() => page.evaluate(() => Boolean(navigator.serviceWorker.controller)), { timeout: 60_000 }).toBe(true);
  await context.setOffline(true);
  await page.locator("#share-or-export").click();
  await button(page, /^PowerPoint/).click();
  await button(page, "Pictures only").click();
  const [{ bytes }] = await saved(page, "Save .pptx");
  expect((await Zip.loadAsync(bytes)).file(/^ppt\/media\/.*png$/)).toHaveLength(await rows(page).count());
  await context.close();
});

test("a built-in lesson becomes a deck, with the solution played for its goal", async ({ page }) => {
  test.slow();
  await page.goto("./?lesson=two-generals");
  await page.locator("#next").waitFor({ timeout: 30_000 });
  await page.locator("#share").click();
  await button(page, /^PowerPoint/).click();
  await button(page, "Pictures only").click();
  const [{ bytes }] = await saved(page, "Save .pptx");
  const files = (await Zip.loadAsync(bytes)).file(/^ppt\/(slides\/slide|notesSlides\/notesSlide)\d+\.xml$/);
  const text = (await Promise.all(files.map((file) => file.async("text")))).join();
  expect(text).toMatch(/The answer is [A-D]: /);
  expect(text).toContain("If you lose an earlier message, both stay.");
});

test("homework can't be exported, because that would give its answers away", RARE, async ({ page }) => {
  await page.goto("./?lesson=the-cut&homework=1");
  await page.locator(".ask-name input").first().fill("A student");
  await page.keyboard.press("Enter");
  await page.locator("#next").waitFor({ timeout: 30_000 });
  await page.locator("#share").click();
  await expect(button(page, /^Embed/)).toBeVisible();
  await expect(button(page, /^(PowerPoint|Video)/)).toHaveCount(0);
});
