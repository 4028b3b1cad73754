// The interview's cost round: two designs are priced, the sums are revealed, and one fact changes.
import { findings } from "./axe.mjs";
import { all, choose, goOn, headline, next, open, part, press, simulated } from "./interview.mjs";
import { faults } from "./measure.mjs";
import { expect, test } from "./page.mjs";

const YEAR = 31.5e6;

/** Opens a question whose model design has been through its faults. */
async function reachCosts(page, id, seed) {
  const design = all.find((it) => it.id === id).choices.map((it) => `${it.id}.${it.options[it.model].id}`).join("_");
  await page.goto("./?page=interview");
  await page.evaluate(([id, text]) => localStorage.setItem(`netsplit.v1.design.interview.${id}`, text), [id, `attempt|0|${seed}\npart|cost|\nsubmitted||${design}\ncost||`]);
  await open(page, id);
  await expect(page.locator(".cost-rates")).toBeVisible();
}

/** A figure as the page writes it: "$1,200", "23%", "1 in 1.2 million", "20 min" in seconds, or "None". */
function figure(text) {
  if (text.startsWith("1 in ")) return 1 / figure(text.slice(5));
  const unit = { "%": 0.01, million: 1e6, min: 60, hour: 3600 }[text.match(/%|million|min|hour/)?.[0]] ?? 1;
  return Number(text.replace(/[^\d.]/g, "")) * unit;
}

/** Both yearly costs and the break-even, worked out from what the page shows, as a candidate would. */
async function workOut(page) {
  const [failed, , , wrong, , wrongNormally, slow, fast] = (await page.locator(".cost-rates td").allTextContents()).map(figure);
  const [rate, margin, partitions, length, lost, slowness, price] = (await page.locator(".cost-card dd").allTextContents()).map(figure);
  const inPartitions = rate * partitions * length;
  const own = inPartitions * failed * lost * margin + (rate * YEAR * (slow - fast) * slowness * margin) / 100;
  const wrongResults = inPartitions * wrong + rate * YEAR * wrongNormally;
  return { own, alternative: wrongResults * price, "break-even": own / wrongResults };
}

test.use({ contextOptions: { reducedMotion: "reduce" }, allowed: ["/icon-"] });
test.describe.configure({ timeout: 120_000 });

test("costs that are worked out from the page count, the break-even can be dragged, and the review has the result", async ({ page }) => {
  await reachCosts(page, "room-booking", 2);
  await expect(page.locator(".design-panel nav button")).toHaveText(["Requirements", "Design", "Faults", "Cost", "Review"]);
  await page.locator("#cost-own").fill("-5");
  await page.locator("#cost-alternative").focus();
  await expect(page.locator("#cost-own-message")).toHaveText("This can’t be negative.");
  await expect(next(page)).toHaveText("Enter both costs");
  for (const [id, dollars] of Object.entries(await workOut(page))) await page.locator(`#cost-${id}`).fill(dollars.toFixed(2));
  await page.reload();
  await expect(next(page)).toHaveText("Recommend one", { timeout: 60_000 });
  await choose(page, "own");
  await goOn(page);
  await expect(headline(page)).toHaveText("Your design is cheaper, but it isn’t free.");
  await expect(page.locator(".cost-verdict").getByRole("img", { name: "Right" })).toHaveCount(4);

  const totals = page.locator(".cost-bar > b");
  const before = await totals.allTextContents();
  await page.getByRole("slider", { name: "What does one double booking cost?" }).press("Home");
  await expect(totals.last()).not.toHaveText(before[1]);
  await page.getByRole("button", { name: /^Back to \$/ }).click();
  await expect(totals).toHaveText(before);

  await page.locator("#cost-new-total").fill("0,5");
  await choose(page, "alternative");
  await goOn(page);
  await expect(headline(page)).toHaveText("The alternative is cheaper now.");
  await goOn(page);
  await expect(headline(page)).toHaveText("Staff level, with one answer to study.");
  await expect(page.locator(".level-results section").last()).toContainText("2 of 2 decisions, 3 of 4 numbers");
  await part(page, "Requirements and costs");
  await expect(page.locator(".proved")).toContainText(/Tolerated: \d+ guests got an error · about \$/);
});

test("the runs behind the rates can be watched, and have addresses", { tag: "@rare" }, async ({ page }) => {
  await reachCosts(page, "credit-pool", 1);
  await press(page, "Watch the runs");
  await simulated(page);
  await expect(headline(page)).toHaveText(/^\d+ failed starts, and no unpaid starts\.$/);
  await press(page, "The alternative");
  await expect(headline(page)).toHaveText(/^No failed starts, and \d+ unpaid starts\.$/);
  await page.reload();
  await expect(headline(page)).toHaveText(/^No failed starts/, { timeout: 60_000 });
  await goOn(page);
  await expect(page.locator(".cost-rates")).toBeVisible();
});

for (const [width, height, colorScheme] of [[1280, 720, "light"], [390, 844, "dark"]]) {
  test(`the cost round fits and is accessible at ${width} × ${height}`, { tag: "@rare" }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    const look = async (name) => expect.soft([...(await faults(page)), ...(await findings(page))], name).toEqual([]);
    await reachCosts(page, "global-stock", 3);
    await look("figures");
    for (const step of ["sums", "after the change"]) {
      for (const field of await page.locator(".cost-field input").all()) await field.fill("50k");
      await choose(page, "own");
      await goOn(page);
      await look(step);
    }
  });
}
