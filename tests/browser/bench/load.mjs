// `cargo xtask bench-page --load`: fifty cells for five minutes, and the sweep of 360 runs.
import { chromium } from "@playwright/test";
import { dist, launchOptions } from "../environment.mjs";
import { serve } from "../server.mjs";
import { counters, frames, memory, noteMemories } from "./machine.mjs";
import { serveWithBenchScenarios } from "./site.mjs";

const SPAN_S = 300;
const SEEKS = 100;
const PATIENT = { timeout: 600_000 };

async function visit(browser, address) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  await page.addInitScript(noteMemories);
  await page.goto(address);
  return page;
}

/** Milliseconds since the navigation, once the page holds something that matches a selector. */
async function timeUntil(page, selector) {
  const found = await page.waitForFunction((wanted) => document.querySelector(wanted) && performance.now(), selector, PATIENT);
  return found.jsonValue();
}

/** The 95th percentile of the time that seeks between two moments take, until what they change has been laid out. */
function seekMs(page, from, to) {
  return page.evaluate(
    async ([from, to, seeks]) => {
      const slider = document.querySelector(".load-timeline input");
      const times = [];
      // The golden ratio's multiples are spread evenly, and each is far from the one before.
      for (let at = 1; at <= seeks; at += 1) {
        const start = performance.now();
        slider.value = (from + (to - from) * ((at * 0.6180339887) % 1)).toFixed(1);
        slider.dispatchEvent(new Event("input", { bubbles: true }));
        await new Promise((resolve) => setTimeout(resolve));
        document.body.getBoundingClientRect();
        times.push(performance.now() - start);
        await new Promise((resolve) => requestAnimationFrame(resolve));
      }
      return times.sort((a, b) => a - b)[Math.floor(seeks * 0.95)];
    },
    [from, to, SEEKS],
  );
}

const framesText = ({ aSecond, p95 }) => `${aSecond.toFixed(1)} a second, p95 ${p95.toFixed(0)} ms`;

async function cells(browser, url) {
  const page = await visit(browser, `${url}?page=load&scenario=bench-cells&start=${SPAN_S * 1000}`);
  const begun = await timeUntil(page, "main[aria-busy]");
  const done = await timeUntil(page, "main[aria-busy=false]");
  const { js, wasm } = await memory(page, await counters(page));
  const [recent, earlier] = [await seekMs(page, SPAN_S - 30, SPAN_S), await seekMs(page, 1, SPAN_S - 30)];
  await page.getByRole("slider", { name: "Time in seconds" }).fill(String(SPAN_S));
  await page.getByRole("button", { name: "Play", exact: true }).click();
  const playing = await frames(page, 10_000);
  await page.close();
  return [
    ["50 cells, simulating five minutes", `${((SPAN_S * 1000) / (done - begun)).toFixed(1)} times real time`, "10 times"],
    ["frames while they play on from there", framesText(playing), "60 a second"],
    ["memory after five minutes", `${((js + wasm) / 1e6).toFixed(0)} MB`, "under 300 MB"],
    ["seek in the last 30 s / earlier, p95", `${recent.toFixed(0)} / ${earlier.toFixed(0)} ms`, "instant"],
  ];
}

async function sweep(browser, url) {
  const page = await visit(browser, `${url}?page=sweep&scenario=two-choices`);
  const first = await timeUntil(page, ".drawing .points[d^=M]");
  const meanwhile = await frames(page, 3_000);
  await page.getByText("360 of 360 runs · done").waitFor(PATIENT);
  const all = await page.evaluate(() => performance.now());
  await page.close();
  return [
    ["sweep of 360 runs, first dots", `${(first / 1000).toFixed(1)} s`, "2 s"],
    ["all runs", `${(all / 1000).toFixed(1)} s`, "60 s"],
    ["frames meanwhile", framesText(meanwhile), "responsive"],
  ];
}

// The bench's load scenario replaces the list that ships, which the sweep needs.
const sites = [await serveWithBenchScenarios(dist), await serve(dist)];
const browser = await chromium.launch(launchOptions);
try {
  const rows = [...(await cells(browser, sites[0].url)), ...(await sweep(browser, sites[1].url))];
  console.log(["| what | measured | target |", "|---|---|---|", ...rows.map((row) => `| ${row.join(" | ")} |`)].join("\n"));
} finally {
  await browser.close();
  await Promise.all(sites.map((site) => site.stop()));
}
