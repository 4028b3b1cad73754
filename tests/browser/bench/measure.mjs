// Measures the page as a visitor finds it: it is opened by address, driven by its own keys, and read off its own clock. The one
// thing that it says of itself is the mark `netsplit-moving`, when its stage moves for the first time.
import { brotliCompressSync, gzipSync } from "node:zlib";
import { busyShare, counters, frames, median, memory, noteMemories } from "./machine.mjs";

/** How long everything takes; the harness's own test is in more of a hurry. */
export const THOROUGH = { loads: 7, busyMs: 10_000, framesMs: 5_000, seeks: 200, growthMs: 10_000, power: 2 };

/** The length of the longest scenario. */
const SPAN_S = 600;
const VIEWPORT = { width: 1440, height: 900 };

async function visit(browser, address) {
  const context = await browser.newContext({ viewport: VIEWPORT });
  const page = await context.newPage();
  await page.addInitScript(noteMemories);
  const answers = [];
  page.on("response", (response) => answers.push(response));
  await page.goto(address);
  return { context, page, answers };
}

/** Opens a scenario at a moment, in simulated seconds, and waits until it can be driven. */
async function open(browser, url, scenario, seconds = 0) {
  const { context, page } = await visit(browser, `${url}?scenario=${scenario}&start=${seconds * 1000}`);
  await page.locator("#boot").waitFor({ state: "detached", timeout: 60_000 });
  await page.locator(".cable").waitFor({ state: "attached" });
  return { context, page };
}

/** Plays at a speed in powers of ten: 0 is real time, 2 a hundred times that. */
async function play(page, power = 0) {
  const speeds = page.locator('[aria-label$=", speed"]');
  await speeds.click();
  await page.locator(".panel-above input").evaluate((slider, notch) => {
    slider.value = notch;
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  }, power * 10);
  await speeds.click();
  await page.evaluate(() => document.getElementById("play").click());
}

const pause = (page) => page.evaluate(() => document.getElementById("play").click());

/** Simulated seconds, as the cable tells them to screen readers: while the run plays, it does so once a second. */
const clock = (page) => page.evaluate(() => document.querySelector(".cable").getAttribute("aria-valuenow") / 1000);

/** The bytes of what was asked for, as a host that compresses would send them. */
async function transfer(url, answers) {
  const files = [];
  for (const answer of answers.filter((answer) => answer.ok())) {
    const name = answer.url().replace(url, "").replace(/\?.*/, "") || "index.html";
    const body = await answer.body();
    files.push({ name, raw: body.length, gzip: gzipSync(body, { level: 9 }).length, brotli: brotliCompressSync(body).length });
  }
  // Scenarios and lessons are what the page is for, and each reader loads another one.
  const ofPage = files.filter(({ name }) => !/^(scenarios|lessons)\//.test(name));
  const sum = (key) => ofPage.reduce((all, file) => all + file[key], 0);
  return { files, raw: sum("raw"), gzip: sum("gzip"), brotli: sum("brotli") };
}

/** First paint and the moment from which the stage moves, each load with an empty cache; the middle one counts. */
async function load(browser, url, loads) {
  const paints = [];
  const moves = [];
  let bytes;
  for (let at = 0; at < loads; at += 1) {
    const { context, page, answers } = await visit(browser, url);
    await page.waitForFunction(() => performance.getEntriesByName("netsplit-moving").length > 0, null, { timeout: 30_000 });
    if (bytes === undefined) {
      await page.waitForLoadState("networkidle");
      bytes = await transfer(url, answers);
    }
    const [paint, moving] = await page.evaluate(() => [
      performance.getEntriesByName("first-paint")[0]?.startTime,
      performance.getEntriesByName("netsplit-moving")[0].startTime,
    ]);
    paints.push(paint ?? Number.NaN);
    moves.push(moving);
    await context.close();
  }
  return { firstPaintMs: median(paints), movingMs: median(moves), bytes };
}

async function busy(browser, url, settings) {
  const { context, page } = await open(browser, url, "bench-ten-minutes", 5);
  const machine = await counters(page);
  await play(page);
  const before = await clock(page);
  const playing = await busyShare(machine, settings.busyMs);
  const moved = (await clock(page)) - before;
  const hidden = await whileHidden(page, () => busyShare(machine, settings.busyMs));
  await pause(page);
  const paused = await busyShare(machine, settings.busyMs);
  await context.close();
  return { playing, paused, hidden, simulatedSeconds: moved };
}

/** The main thread's share of the time while five nodes play at real time. */
export async function busyPlaying(browser, url, ms) {
  const { context, page } = await open(browser, url, "bench-ten-minutes", 5);
  const machine = await counters(page);
  await play(page);
  const share = await busyShare(machine, ms);
  await context.close();
  return share;
}

/** The same on the home page, which plays at its own pace. */
export async function busyAtHome(browser, url, ms) {
  const { context, page } = await visit(browser, url);
  await page.waitForFunction(() => performance.getEntriesByName("netsplit-moving").length > 0);
  await page.waitForLoadState("networkidle");
  const share = await busyShare(await counters(page), ms);
  await context.close();
  return share;
}

/** Headless pages are never hidden, so the page is told that it is, and gets no frames, as in a tab behind another. */
async function whileHidden(page, work) {
  await page.evaluate(() => {
    const { requestAnimationFrame } = window;
    window.benchHidden = { requestAnimationFrame, waiting: [] };
    window.requestAnimationFrame = (frame) => window.benchHidden.waiting.push(frame);
    Object.defineProperty(document, "visibilityState", { configurable: true, get: () => "hidden" });
    Object.defineProperty(document, "hidden", { configurable: true, get: () => true });
    document.dispatchEvent(new Event("visibilitychange"));
  });
  const found = await work();
  await page.evaluate(() => {
    const { requestAnimationFrame, waiting } = window.benchHidden;
    window.requestAnimationFrame = requestAnimationFrame;
    delete document.visibilityState;
    delete document.hidden;
    document.dispatchEvent(new Event("visibilitychange"));
    waiting.forEach((frame) => requestAnimationFrame(frame));
  });
  return found;
}

/** Frames a second while a scenario plays at real time from a moment, in simulated seconds. */
async function frameRate(browser, url, scenario, seconds, settings) {
  const { context, page } = await open(browser, url, scenario, seconds);
  await play(page);
  const found = await frames(page, settings.framesMs);
  await context.close();
  return found;
}

/** Seeks to random points of ten minutes, and what is kept of them, then and while the page stands still. */
async function scrub(browser, url, settings) {
  const { context, page } = await open(browser, url, "bench-ten-minutes");
  const machine = await counters(page);
  await play(page, settings.power);
  await page.waitForFunction(
    (end) => document.querySelector(".cable").getAttribute("aria-valuenow") / 1000 >= end,
    SPAN_S,
    { timeout: 600_000, polling: 100 },
  );
  // At its end a run stands still by itself.
  const isPlaying = await page.evaluate(() => document.getElementById("play").getAttribute("aria-label") === "Pause");
  if (isPlaying) await pause(page);
  const atEnd = await memory(page, machine);
  const times = await page.evaluate(async (seeks) => {
    const cable = document.querySelector(".cable");
    const { left, top, width } = cable.getBoundingClientRect();
    const times = [];
    // The golden ratio's multiples are spread evenly, and each is far from the one before.
    for (let at = 1; at <= seeks; at += 1) {
      const place = { clientX: left + width * ((at * 0.6180339887) % 1), clientY: top + 5, isPrimary: true };
      const from = performance.now();
      cable.dispatchEvent(new PointerEvent("pointerdown", place));
      // What is drawn of it comes before the next task.
      await new Promise((resolve) => setTimeout(resolve));
      times.push(performance.now() - from);
      cable.dispatchEvent(new PointerEvent("pointerup", place));
      await new Promise((resolve) => requestAnimationFrame(resolve));
    }
    return times.sort((a, b) => a - b);
  }, settings.seeks);
  const before = await memory(page, machine);
  await new Promise((resolve) => setTimeout(resolve, settings.growthMs));
  const after = await memory(page, machine);
  await context.close();
  const part = (share) => times[Math.floor(share * (times.length - 1))];
  const growth = after.js + after.wasm - before.js - before.wasm;
  return { seekMs: { p50: part(0.5), p95: part(0.95), max: part(1) }, heap: atEnd, growthPaused: growth };
}

/** Everything, one after another: a second page beside the one that is measured would disturb it. */
export async function measure(browser, url, settings = THOROUGH, say = () => {}) {
  say("loads");
  const loaded = await load(browser, url, settings.loads);
  say("main thread");
  const thread = await busy(browser, url, settings);
  say("nine nodes");
  const nineNodes = await frameRate(browser, url, "bench-nine-nodes", 5, settings);
  say("300 messages");
  // After 90 s there is a leader, and the first answers to its heartbeats are back.
  const few = await frameRate(browser, url, "bench-flights-300", 90, settings);
  say("3,000 messages");
  const many = await frameRate(browser, url, "bench-flights-3000", 90, settings);
  say("ten minutes");
  const long = await scrub(browser, url, settings);
  return { load: loaded, busy: thread, nineNodes, crowded: { 300: few, 3000: many }, long };
}
