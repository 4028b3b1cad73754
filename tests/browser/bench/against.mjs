// `cargo xtask bench-page --against REVISION`: how busy the main thread is, and how fast the scenarios run, on this page and on an earlier
// one. The visits alternate, so that a change in the machine's speed affects both alike.
import { chromium } from "@playwright/test";
import { dist, launchOptions } from "../environment.mjs";
import { median } from "./machine.mjs";
import { busyAtHome, busyPlaying, THOROUGH } from "./measure.mjs";
import { compareScenarios } from "./scenarios.mjs";
import { serveWithBenchScenarios } from "./site.mjs";

const VISITS = 7;
const CASES = { "5 nodes at real time": busyPlaying, "the home page": busyAtHome };

const percent = (share) => (share * 100).toFixed(1);
const summary = (shares) => `${percent(median(shares))} % (${percent(Math.min(...shares))} to ${percent(Math.max(...shares))})`;

const sites = [await serveWithBenchScenarios(dist), await serveWithBenchScenarios(process.env.NETSPLIT_EARLIER_DIST)];
const browser = await chromium.launch(launchOptions);
try {
  console.log("| main thread | this page | the earlier page | ratio |\n|---|---|---|---|");
  for (const [name, busy] of Object.entries(CASES)) {
    const shares = sites.map(() => []);
    for (let visit = 0; visit < VISITS; visit += 1) {
      for (const [index, site] of sites.entries()) shares[index].push(await busy(browser, site.url, THOROUGH.busyMs));
    }
    const [now, earlier] = shares;
    console.log(`| ${name} | ${summary(now)} | ${summary(earlier)} | ${(median(now) / median(earlier)).toFixed(2)} |`);
  }
  console.log(await compareScenarios(browser, sites.map((site) => site.url), process.env.NETSPLIT_EARLIER_DIST));
} finally {
  await browser.close();
  await Promise.all(sites.map((site) => site.stop()));
}
