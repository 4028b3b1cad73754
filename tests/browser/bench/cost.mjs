// `cargo xtask bench-page --cost`: how long the table of costs takes after a press in the playground, and how long an edit does.
import { chromium } from "@playwright/test";
import { dist, launchOptions } from "../environment.mjs";
import { serve } from "../server.mjs";

const RUNS = 3;

/** An init script: notes when the first bar and the finished table appear, in ms since the press that left the playground. */
function noteTimes() {
  window.times = {};
  new MutationObserver(() => {
    if (document.querySelector(".cost-bar > i")) window.times.first ??= performance.now();
    if (document.querySelector("#show-memo:enabled")) window.times.finished ??= performance.now();
  }).observe(document, { childList: true, attributes: true, subtree: true });
}

/** Types a price, and times it until the next frame has been drawn. Runs in the page. */
function timeEdit() {
  const field = document.querySelector("#assumed-lost-write");
  const start = performance.now();
  field.value = "7";
  field.dispatchEvent(new Event("input", { bubbles: true }));
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - start))));
}

const site = await serve(dist);
const browser = await chromium.launch(launchOptions);

async function measure(nodes) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  await page.addInitScript(noteTimes);
  await page.goto(site.url);
  await page.getByRole("button", { name: /^PACELC/ }).click();
  for (let count = 6; count <= nodes; count += 1) {
    await page.getByRole("button", { name: "More nodes" }).click();
    await page.locator(`#node-n${count}`).waitFor();
  }
  await page.locator("#what-it-costs").click();
  await page.locator("#show-memo:enabled").waitFor({ timeout: 120_000 });
  const { first, finished } = await page.evaluate(() => window.times);
  const edit = await page.evaluate(timeEdit);
  await page.close();
  return [first / 1000, finished / 1000, edit];
}

try {
  console.log("| nodes | first bar, s | finished table, s | an edit, ms |\n|---|---|---|---|");
  for (const nodes of [5, 9]) {
    const runs = [];
    for (let run = 0; run < RUNS; run += 1) runs.push(await measure(nodes));
    const median = (column) => runs.map((it) => it[column]).toSorted((one, other) => one - other)[(RUNS - 1) / 2];
    console.log(`| ${nodes} | ${median(0).toFixed(1)} | ${median(1).toFixed(1)} | ${median(2).toFixed(0)} |`);
  }
} finally {
  await browser.close();
  await site.stop();
}
