// `cargo xtask bench-page --search`: both searches of the tab Failures, for the default Raft and every known database.
import { chromium } from "@playwright/test";
import { dist, launchOptions } from "../environment.mjs";
import { serve } from "../server.mjs";

const GOALS = ["Lost write", "Stale read"];

/** Presses Search, and times it until its result. Frames are counted until a setting has been suggested too. Runs in the page. */
function timeSearch() {
  const tab = document.querySelector(".failures");
  const start = performance.now();
  tab.querySelector(".go").click();
  return new Promise((resolve) => {
    let [last, count, longest, ms] = [start, 0, 0, undefined];
    const frame = () => {
      const [now, text] = [performance.now(), tab.textContent];
      [last, count, longest] = [now, count + 1, Math.max(longest, now - last)];
      const tried = /(Tried| in) ([\d,]+) sequence|can’t be searched/.exec(text);
      if (tried) ms ??= now - start;
      if (!tried || text.includes("Looking for")) return requestAnimationFrame(frame);
      resolve({ sequences: tried[2], isFound: tried[1] === "Tried", ms, aSecond: (count * 1000) / (now - start), longest });
    };
    requestAnimationFrame(frame);
  });
}

const site = await serve(dist);
const browser = await chromium.launch(launchOptions);

async function open() {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  await page.goto(site.url);
  const menu = page.getByLabel("Protocol or database");
  await menu.locator("option", { hasText: "PNUTS" }).waitFor({ state: "attached" });
  return { page, menu };
}

try {
  const first = await open();
  const databases = await first.menu.locator(".of-databases option").allTextContents();
  await first.page.close();
  console.log("| cluster | nodes | goal | found | sequences | seconds | frames a second | longest frame, ms |\n|---|---|---|---|---|---|---|---|");
  for (const label of [undefined, ...databases]) {
    for (const goal of GOALS) {
      const { page, menu } = await open();
      if (label) await menu.selectOption({ label });
      await page.locator("#tab-failures").click();
      await page.getByRole("button", { name: goal, exact: true }).click();
      const nodes = await page.locator(".stage [id^=node-n]").count();
      const { sequences, isFound, ms, aSecond, longest } = await page.evaluate(timeSearch);
      const figures = [sequences, (ms / 1000).toFixed(1), aSecond.toFixed(0), longest.toFixed(0)];
      console.log(`| ${[label ?? "the default Raft", nodes, goal, isFound ? "yes" : "no", ...figures].join(" | ")} |`);
      await page.close();
    }
  }
} finally {
  await browser.close();
  await site.stop();
}
