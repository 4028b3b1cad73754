// `cargo xtask bench-page --histories`: how long the page takes over 100,000 operations beside the command line, and how it scrolls.
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "@playwright/test";
import { dist, launchOptions, netsplit, out } from "../environment.mjs";
import { longHistory } from "../long-history.mjs";
import { serve } from "../server.mjs";

const RUNS = 3;

/** Resolves to the milliseconds from the choice of a file until its verdict is shown. Runs in the page. */
function timeVerdict() {
  let start;
  addEventListener("change", () => {
    start = performance.now();
  }, true);
  window.verdict = new Promise((resolve) => {
    const look = () => document.querySelector(".history-models .tone-bad") && resolve(performance.now() - start);
    new MutationObserver(look).observe(document, { childList: true, attributes: true, subtree: true });
  });
}

/** Turns the wheel once a frame for three seconds, and resolves to the frames a second. Runs in the page. */
async function scroll() {
  const [sheet, start] = [document.querySelector("#history-sheet"), performance.now()];
  let frames = 0;
  for (; performance.now() - start < 3000; frames += 1) {
    sheet.dispatchEvent(new WheelEvent("wheel", { deltaX: 30, cancelable: true }));
    await new Promise(requestAnimationFrame);
  }
  return (frames * 1000) / (performance.now() - start);
}

const file = join(out, "history.jsonl");
mkdirSync(out, { recursive: true });
writeFileSync(file, longHistory(100_000));
const site = await serve(dist);
const browser = await chromium.launch(launchOptions);

async function measure() {
  const start = performance.now();
  if (spawnSync(netsplit(), ["check", file, "--model", "linearizable"]).status !== 1) throw new Error("the command line found no violation");
  const native = performance.now() - start;
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  await page.goto(`${site.url}?page=histories`);
  await page.evaluate(timeVerdict);
  await page.locator("#history-files").setInputFiles(file);
  const inPage = await page.evaluate(() => window.verdict);
  await page.getByRole("button", { name: "Everything" }).click();
  const frames = await page.evaluate(scroll);
  await page.close();
  return [native / 1000, inPage / 1000, inPage / native, frames];
}

try {
  const runs = [];
  for (let run = 0; run < RUNS; run += 1) runs.push(await measure());
  const median = (column) => runs.map((it) => it[column]).toSorted((one, other) => one - other)[(RUNS - 1) / 2].toFixed(1);
  console.log(`| command line, s | page, s | ratio | frames a second |\n|---|---|---|---|\n| ${[0, 1, 2, 3].map(median).join(" | ")} |`);
} finally {
  await browser.close();
  await site.stop();
}
