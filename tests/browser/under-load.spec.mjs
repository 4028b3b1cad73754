// Runs under load and sweeps: their controls, links and workers.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { findings } from "./axe.mjs";
import { clock, details, pause, play } from "./desk.mjs";
import { netsplit } from "./environment.mjs";
import { expect, overflow, test } from "./page.mjs";

const SLOW = { timeout: 90_000 };
const headline = (page) => page.getByRole("heading", { level: 1 });
const button = (page, name) => page.getByRole("button", { name, exact: true });

test("a remedy ends the retry storm, the link carries it, and Undo takes it back", { tag: "@rare" }, async ({ page, context }) => {
  await page.goto("./?page=explore");
  await page.getByRole("link", { name: "Retry storm", exact: true }).click();
  const time = page.getByRole("slider", { name: "Time in seconds" });
  await time.fill("32");
  await expect(headline(page)).toHaveText("The stall ended 20 s ago. Goodput is still zero.", SLOW);
  await expect(page.locator(".load-summary")).toContainText("20 of 20", SLOW);
  await page.getByRole("switch", { name: /^Drop expired requests/ }).check();
  await time.fill("36");
  await expect(headline(page)).toHaveText(/^Goodput is [1-9]\d+\/s/);
  const other = await context.newPage();
  await other.goto(page.url());
  await expect(headline(other)).toHaveText(await headline(page).textContent(), SLOW);
  await expect(other.getByRole("switch", { name: /^Drop expired requests/ })).toBeChecked();
  await other.close();
  await button(page, "Undo").click();
  await expect(headline(page)).toHaveText("The stall ended 24 s ago. Goodput is still zero.", SLOW);
  await expect(page.getByRole("switch", { name: /^Drop expired requests/ })).not.toBeChecked();
});

test("a cell is selected and healed, and fewer cells have a larger blast radius", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=load&scenario=blast-radius&start=13000");
  await expect(headline(page)).toHaveText("With 50 cells, a partition affects 2% of clients.", SLOW);
  await button(page, "Cell 3").click();
  await expect(button(page, "Cut links in cell 3")).toBeVisible();
  await page.getByRole("slider", { name: "Cells" }).fill("5");
  await expect(headline(page)).toHaveText("With 5 cells, a partition affects 20% of clients.", SLOW);
  await button(page, "Cell 5").click();
  await button(page, "Heal cell 5").click();
  await expect(headline(page)).toHaveText("5 cells keep up with 2,500 calls/s.", SLOW);
});

test("a damaged link and an unknown scenario say what is wrong", async ({ page }) => {
  await page.goto("./#load1.AAAA");
  await expect(page.getByRole("alert")).toHaveText("This link is damaged or truncated: copy the whole link again.");
  await page.goto("./?page=sweep&scenario=x<b>y</b>z");
  await expect(page.getByRole("alert")).toContainText("There is no load scenario “x<b>y</b>z”");
});

/** Shrinks the sweep of `two-choices` to 20 runs, and waits for them. */
async function runSmallSweep(page) {
  await button(page, "Stop and keep the results").click();
  await page.getByLabel("To", { exact: true }).fill("60");
  await page.getByLabel("To", { exact: true }).press("Enter");
  for (let presses = 0; presses < 3; presses += 1) await button(page, "Fewer seeds").click();
  await expect(page.getByText("20 of 20 runs · done")).toBeVisible(SLOW);
}

test("workers give the command line's results, and a dot opens its run", async ({ page }) => {
  const workers = [];
  page.on("worker", (worker) => workers.push(worker.url()));
  // Only the main thread's time slices wait on a channel, so without one every result comes from a worker.
  await page.addInitScript(() => {
    window.MessageChannel = class {
      constructor() {
        window.hasSliced = true;
        throw new Error("no channel");
      }
    };
  });
  await page.goto("./?page=sweep&scenario=two-choices");
  await runSmallSweep(page);
  await expect(page.locator(".replay-head p")).toContainText(/\b5 seeds(?! so far)/);
  expect([workers[0].split("/").at(-1), await page.evaluate(() => window.hasSliced)]).toEqual(["run-worker.js", undefined]);
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download CSV").click()]);
  const native = execFileSync(netsplit(), ["sweep", "two-choices", "--vary", "rate=30:60:30", "--compare", "balancing=random,best_of_two", "--seeds", "5", "--out", "-"]);
  expect(readFileSync(await download.path(), "utf8")).toBe(native.toString());
  await page.getByLabel("From", { exact: true }).fill("90");
  await page.getByLabel("From", { exact: true }).press("Enter");
  await expect(page.getByRole("alert")).toContainText("A sweep goes from a lower value to a higher one");
  const plot = page.getByRole("application");
  for (const key of ["ArrowRight", "ArrowRight", "ArrowDown"]) await plot.press(key);
  await expect(plot).toContainText("Best of 2, seed 1 60 calls/s, for 30 s");
  await plot.press("Enter");
  await expect(page.getByRole("slider", { name: "Load" })).toHaveValue("60");
  await expect(button(page, "Best of 2")).toHaveAttribute("aria-pressed", "true");
  const before = workers.length;
  await page.goBack();
  await expect(page.getByText("20 of 20 runs · done")).toBeVisible();
  expect(workers.length).toBe(before);
});

test.describe("without workers", () => {
  test.use({ allowed: ["run-worker.js"] });

  test("a sweep runs in a sandboxed frame", { tag: "@rare" }, async ({ embed }) => {
    await runSmallSweep(await embed('sandbox="allow-scripts" width="1280" height="720"', "?page=sweep&scenario=two-choices"));
  });

  test("a sweep runs if its worker can't be loaded", { tag: "@rare" }, async ({ page }) => {
    await page.context().route("**/run-worker.js", (route) => route.abort());
    await page.goto("./?page=sweep&scenario=two-choices");
    await runSmallSweep(page);
  });
});

for (const [width, colorScheme] of [[1280, "light"], [320, "dark"]]) {
  test(`runs and sweeps fit, and axe finds nothing, at ${width} px`, { tag: "@rare" }, async ({ page }) => {
    await page.setViewportSize({ width, height: 720 });
    await page.emulateMedia({ colorScheme });
    for (const id of ["retry-storm", "hot-key", "blast-radius"]) {
      await page.goto(`./?page=load&scenario=${id}&start=3000`);
      await expect(page.locator("main")).toHaveAttribute("aria-busy", "false", SLOW);
      expect([await overflow(page), await findings(page)]).toEqual([0, []]);
    }
    await page.goto("./?page=sweep&scenario=two-choices");
    await expect(page.getByRole("table")).toBeVisible(SLOW);
    await button(page, "Stop and keep the results").click();
    expect([await overflow(page), await findings(page)]).toEqual([0, []]);
  });
}

test("the playground's load builds a queue at the leader, and a light one takes it away", async ({ page }) => {
  await page.goto("./?scenario=playground&start=4000");
  await details(page, "All settings");
  const load = page.getByRole("combobox", { name: "Load" });
  const queue = page.locator(".stage-labels .queue");
  await expect(load).toHaveValue("light");
  await load.selectOption("40");
  await expect(queue).toHaveText(/^\d+ queued/, SLOW);
  await expect(page.locator("#node-n1")).toHaveAttribute("aria-label", /\d+ queued/);
  await load.selectOption("light");
  await expect(queue).toHaveCount(0, SLOW);
});

test("under load, a click on the timeline replays that request slowly, and stops at its response", async ({ page }) => {
  await page.goto("./?scenario=playground&start=4000");
  await details(page, "All settings");
  await page.getByRole("combobox", { name: "Load" }).selectOption("10");
  await play(page);
  const slider = page.locator(".cable");
  await expect.poll(async () => Number(await slider.getAttribute("aria-valuemax")), SLOW).toBeGreaterThan(7_000);
  await pause(page);
  const before = await clock(page);
  // One path has all the bars of a kind, so find a point inside it.
  const bar = await slider.locator("path.request.ok").first().evaluate((path) => {
    const { x, y, width, height } = path.getBBox();
    const points = Array.from({ length: width }, (_, at) => new DOMPoint(x + width / 2 + at / 2, y + height / 4));
    const inside = points.find((at) => [-1, 0, 1].every((by) => path.isPointInFill(new DOMPoint(at.x + by, at.y))));
    return inside.matrixTransform(path.getScreenCTM()).toJSON();
  });
  await page.mouse.click(bar.x, bar.y);
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Pause");
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play", SLOW);
  expect(await clock(page)).toBeLessThan(before + 0.2);
  await page.getByRole("tab", { name: "Inspect" }).click();
  await expect(page.getByRole("button", { name: "Follow this request" })).toBeVisible();
});

test("on a phone, the settings are a sheet that leaves the results in view", { tag: "@rare" }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./?page=load&scenario=retry-storm&start=20000");
  await expect(page.locator(".load-summary")).toBeInViewport({ ratio: 1 });
  await button(page, "Settings").click();
  await page.getByRole("switch", { name: /^Retry budget/ }).check();
  await expect(page.locator(".load-summary")).toBeInViewport({ ratio: 1 });
  await expect(headline(page)).toBeInViewport();
});

test("a batch of ordinary runs uses the same workers", { tag: "@rare" }, async ({ page }) => {
  const worker = page.waitForEvent("worker");
  await page.goto("./?scenario=minority-cut&seed=1-6&run=1");
  expect((await worker).url()).toMatch(/run-worker\.js$/);
  await expect(page.locator("#state")).toHaveText("6 runs are done.", SLOW);
});

test("the menu's hidden title leads nowhere", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=load&scenario=retry-storm&start=1000");
  const menu = page.getByRole("combobox", { name: "Scenario" });
  await expect(menu).toHaveValue("?page=load&scenario=retry-storm");
  await menu.evaluate((select) => {
    select.selectedIndex = 0;
    select.dispatchEvent(new Event("change", { bubbles: true }));
  });
  await expect(menu).toHaveValue("");
  await expect(headline(page)).toHaveText(/keeps up/, SLOW);
  expect(new URL(page.url()).searchParams.get("scenario")).toBe("retry-storm");
});

test("an incident's scenario has its control", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=load&scenario=cold-cache&start=8000");
  await expect(headline(page)).toHaveText(/^The store has [\d,]+ requests queued/, SLOW);
  await page.getByRole("switch", { name: /^Start with a warm cache/ }).check();
  await expect(headline(page)).toHaveText(/^\d+% of reads hit/, SLOW);
});
