// Runs every scenario that an earlier page has on that page and on this one, and compares their hashes and their time.
import { readFileSync } from "node:fs";
import { join } from "node:path";

const VISITS = 2;
const SEEDS = "1";

/** The trace hashes of a page's batch of all its scenarios, and how long it took. */
async function batch(browser, url, index) {
  const page = await browser.newPage({ serviceWorkers: "block" });
  // Earlier pages have no workers, and the engine is what is compared.
  await page.addInitScript(() => {
    window.Worker = undefined;
  });
  await page.route("**/scenarios/index.bin", (route) => route.fulfill({ body: index }));
  await page.goto(`${url}?page=runs&scenario=*&seed=${SEEDS}`);
  await page.getByRole("button", { name: "Run" }).click();
  const start = performance.now();
  await page.getByText(/runs are done/).waitFor({ timeout: 1_800_000 });
  const ms = performance.now() - start;
  const hashes = await page.locator("#runs tbody td").filter({ hasText: /^\s*[0-9a-f]{16}\s*$/ }).allTextContents();
  await page.close();
  return { ms, hashes };
}

/** `urls` are those of this page and of the earlier one, whose files are in `earlierFolder`. Returns a row of the table. */
export async function compareScenarios(browser, urls, earlierFolder) {
  const index = readFileSync(join(earlierFolder, "scenarios", "index.bin"));
  const visits = urls.map(() => []);
  for (let visit = 0; visit < VISITS; visit += 1) {
    for (const [at, url] of urls.entries()) visits[at].push(await batch(browser, url, index));
  }
  const [now, earlier] = visits.map((all) => Math.min(...all.map(({ ms }) => ms)) / 1000);
  const [hashes, earlierHashes] = visits.map(([first]) => first.hashes);
  const same = earlierHashes.filter((hash, at) => hash === hashes[at]).length;
  const name = `the earlier page's scenarios: ${same} of ${earlierHashes.length} hashes are the same`;
  return `| ${name} | ${now.toFixed(1)} s | ${earlier.toFixed(1)} s | ${(now / earlier).toFixed(2)} |`;
}
