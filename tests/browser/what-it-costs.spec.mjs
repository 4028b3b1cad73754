// The page of costs: the way there, its figures, the break-even, the memo and its address.
import { execFileSync } from "node:child_process";
import { findings } from "./axe.mjs";
import { netsplit } from "./environment.mjs";
import { faults } from "./measure.mjs";
import { expect, test } from "./page.mjs";

test.use({ viewport: { width: 1280, height: 720 } });

const headline = (page) => page.locator(".cost-head h1");
const totals = (page) => page.locator(".cost-class .cost-bar > b");
const field = (page, name) => page.locator(`#assumed-${name}`);

async function priced(page, query = "") {
  await page.goto(`./?page=cost${query}`);
  await expect(page.locator(".cost-sheet")).toHaveAttribute("aria-busy", "false", { timeout: 120_000 });
}

async function type(page, name, text) {
  await field(page, name).selectText();
  await field(page, name).pressSequentially(text);
  await field(page, name).press("Enter");
}

test("the playground's cluster is priced as the command line prices it, and a measurement opens its run", async ({ page }) => {
  await page.goto("./");
  await expect(page.getByRole("button", { name: "Fewer nodes" })).toBeEnabled();
  await expect(page.locator("#what-it-costs")).toHaveCount(0);
  await page.getByRole("button", { name: /^PACELC/ }).click();
  await page.getByRole("button", { name: "Fewer nodes" }).click();
  await expect(page.locator("#node-n5")).toHaveCount(0);
  await page.locator("#what-it-costs").click();
  await expect(page.locator("#show-memo")).toBeEnabled({ timeout: 120_000 });

  const printed = execFileSync(netsplit(), ["cost", page.url()], { encoding: "utf8" });
  expect(printed).toContain("Measured on 4 nodes in ");
  await expect(headline(page)).toHaveText(printed.split("\n")[0]);
  const rows = printed.split("Cost a year")[1].split("\n").filter((line) => /^ {2}P[AC]\/E[CL] /.test(line));
  await expect(totals(page)).toHaveText(rows.map((row) => row.match(/\$\S+/g).at(-1)));

  const run = await page.locator('[data-class="PC/EC"] > a').first().getAttribute("href");
  await page.locator("#back-to-cluster").click();
  await expect(page.locator(".stage [id^=node-n]")).toHaveCount(4);
  await page.goto("about:blank");
  await page.goto(run);
  await expect(page.locator(".scoreboard")).toContainText(/\d+ of \d+/, { timeout: 60_000 });
  await expect(page.getByRole("button", { name: "Heal all" })).toBeEnabled();
  await expect(page.locator("#notice")).toBeEmpty();
});

test("the first heal offers the costs too", async ({ page }) => {
  await page.goto("./");
  await page.locator("#cut-for-me").click();
  await expect(page.getByRole("button", { name: "Heal all" })).toBeEnabled();
  await expect(page.locator("#what-it-costs")).toHaveCount(0);
  await page.getByRole("button", { name: "Heal all" }).click();
  await expect(page.locator("#what-it-costs")).toBeVisible();
});

test("figures are typed and dragged without a run, and the address and the memo keep them", async ({ page, context }) => {
  await priced(page);
  await expect(headline(page)).toHaveText("For this checkout, PC/EL costs the least.");
  let workers = 0;
  page.on("worker", () => (workers += 1));
  const before = await totals(page).allTextContents();
  for (const [name, text, message] of [["margin", "-5", "negative"], ["writes", "0,5", "0.5% or 50%"], ["slowness", "90%", "too large"]]) {
    await type(page, name, text);
    await expect(page.locator(`#assumed-${name}-message`)).toContainText(message);
  }
  await expect(totals(page)).toHaveText(before);
  await page.locator("#show-memo").click();
  await expect(field(page, "margin")).toBeFocused();
  await page.getByRole("button", { name: "Cart" }).click();
  await expect(headline(page)).toHaveText("For this cart, PA/EL costs the least.");
  await expect(page.locator('[aria-invalid="true"]')).toHaveCount(0);
  await page.getByRole("button", { name: "Checkout" }).click();

  const slider = await page.getByRole("slider").boundingBox();
  await page.mouse.click(slider.x + 16, slider.y + slider.height / 2);
  await expect(headline(page)).not.toContainText("PC/EL costs the least");
  await expect(field(page, "lost-write")).not.toHaveValue("$100");
  await type(page, "lost-write", (await page.locator(".cost-mark b").first().textContent()).replace("Break-even: ", ""));
  await expect(headline(page)).toContainText("Too close to call");
  await expect(page.locator(".cost-winner")).toHaveCount(0);
  await type(page, "lost-write", "$1,200");
  await page.getByLabel("stale reads").check();
  await expect(page.locator(".is-ruled-out")).toHaveCount(2);
  expect(workers).toBe(0);

  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.locator("#show-memo").click();
  await page.getByRole("button", { name: "Copy as Markdown" }).click();
  await expect(page.getByText("Copied the memo as Markdown.")).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/A lost write +\| \\\$1,200 +\| Edited/);
  await page.locator("#share").click();
  await expect(page.getByRole("dialog")).toContainText("contains your cluster and all your figures");
  await expect(page).toHaveURL(await page.locator("#share-link").inputValue());
  await page.reload();
  await page.locator("#close-memo").click();
  await expect(field(page, "lost-write")).toHaveValue("$1,200");
  await expect(page.getByLabel("stale reads")).toBeChecked();
});

test("a bad figure in the address stays text, and a damaged cluster says so", async ({ page }) => {
  await page.goto("./?page=cost&margin=<img src=x>&lost-write=7");
  await expect(page.locator(".replay-error")).toContainText("Margin a year: Enter a figure");
  await expect(field(page, "lost-write")).toHaveValue("$7");
  await page.goto("about:blank");
  await page.goto("./?page=cost#s=1.AgAA");
  await expect(page.getByRole("alert")).toContainText("damaged");
});

test("nothing overlaps on a desk, on a phone or in an embed", async ({ page }) => {
  await priced(page);
  expect(await findings(page)).toEqual([]);
  expect(await faults(page)).toEqual([]);
  await page.setViewportSize({ width: 390, height: 844 });
  expect(await faults(page)).toEqual([]);
  await page.getByRole("button", { name: "Measurements and sums of PA/EL" }).click();
  await expect(page.getByRole("dialog")).toContainText("writes in partitions");
  await page.setViewportSize({ width: 960, height: 540 });
  await priced(page, "&embed=1&business=cart");
  await expect(page.locator(".top")).toHaveCount(0);
  expect(await faults(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(540);
});
