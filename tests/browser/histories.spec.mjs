// The Histories page: typing, dropping and pasting a history, editing it, and passing the verdict on.
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findings } from "./axe.mjs";
import { at } from "./desk.mjs";
import { dist, netsplit } from "./environment.mjs";
import { longHistory } from "./long-history.mjs";
import { faults } from "./measure.mjs";
import { expect, overflow, test } from "./page.mjs";

test.use({ viewport: { width: 1280, height: 720 } });

const PAGE = "./?page=histories";
const STALE_READ = "A: W(k)310 @1-4\nB: W(k)927 @5.5-?\nC: R(k)927 @10-13\nD: R(k)310 @15-18.5";

const headline = (page) => page.locator(".history-head h1");
const model = (page, name) => page.locator(".history-models > button", { hasText: new RegExp(`^${name}[A-Z]`) });
const exercise = (text) => `${PAGE}#exercise=${encodeURIComponent(text)}`;

async function choose(page, text, name = "history.jsonl") {
  await page.goto(PAGE);
  await page.locator("#history-files").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
}

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator(button).click()]);
  return readFileSync(await download.path(), "utf8");
}

test("an exercise is judged as it is typed, opens with its proof, and Back returns to the text", async ({ page }) => {
  await page.goto(PAGE);
  await expect(page.locator(".history-typed .verdict-pill")).toHaveText("Not linearizable");
  expect([...(await findings(page)), ...(await faults(page))]).toEqual([]);
  await page.locator("#exercise").fill("A: W(x)1 @1-2\nB: R(x");
  await expect(page.locator("#exercise-problem")).toContainText("Line 2");
  await expect(page.locator("#see-why")).toBeDisabled();
  await page.locator("#exercise").fill(STALE_READ);
  await page.locator("#see-why").click();
  await expect(headline(page)).toHaveText("Not linearizable: a read returned an old value.");
  await expect(page.locator(".history-why li")).toHaveCount(3);
  await expect(model(page, "Sequential")).toContainText("Satisfied");
  expect([...(await findings(page)), ...(await faults(page))]).toEqual([]);
  await page.goBack();
  await expect(page.locator("#exercise")).toHaveValue(STALE_READ);
});

test("dragging a bar's end, or an arrow key, changes the verdict on a copy", async ({ page }) => {
  await page.goto(exercise(STALE_READ));
  const handle = await page.locator("[data-end=start]").boundingBox();
  const other = await page.locator('[data-bar="2"] > rect').boundingBox();
  await page.mouse.move(handle.x + handle.width / 2, handle.y + handle.height / 2);
  await page.mouse.down();
  await page.mouse.move(other.x, handle.y, { steps: 5 });
  await page.mouse.up();
  await expect(headline(page)).toHaveText("With your edit, it’s linearizable.");
  await expect(page.locator(".history-why li p")).toHaveText(["A writes 310.", "D reads 310.", "B writes 927.", "C reads 927."]);
  await page.locator("#undo-edit").click();
  await expect(model(page, "Linearizable")).toContainText("Violated");

  for (let press = 0; press < 3; press += 1) await page.locator("#history-sheet").press("ArrowLeft");
  await expect(page.locator(".history-panel > header")).toContainText("edited");
  await expect(model(page, "Linearizable")).toContainText("Violated");
  await page.locator("#history-sheet").press("ArrowLeft");
  await expect(model(page, "Linearizable")).toContainText("Satisfied");
});

test("a file is checked in a worker, nothing is sent, and the report is the command line's", async ({ page }, info) => {
  const [text, requests] = [longHistory(2_000), []];
  page.on("request", (request) => requests.push(request.method()));
  const worker = page.waitForEvent("worker");
  await choose(page, text);
  await worker;
  await expect(page.locator(".history-why h2")).toHaveText("Four operations prove it");
  await expect(page.locator(".history-minimap")).toContainText("Partition");
  expect(new Set(requests)).toEqual(new Set(["GET"]));

  writeFileSync(info.outputPath("history.jsonl"), text);
  const check = ["check", "history.jsonl", "--model", "linearizable", "--report", "report.html"];
  expect(spawnSync(netsplit(), check, { cwd: info.outputPath() }).status).toBe(1);
  expect(await saved(page, "#save-report")).toBe(readFileSync(info.outputPath("report.html"), "utf8"));

  const bars = () => page.locator("[data-bar]").evaluateAll((all) => all.map((it) => it.dataset.bar).join());
  await page.getByRole("button", { name: "Everything" }).click();
  await expect(page.getByRole("combobox", { name: "Key" })).toBeVisible();
  const before = await bars();
  await page.locator("#history-sheet").press("PageUp");
  await expect.poll(bars).not.toBe(before);
});

test("markup stays text, and advice about an option is a button", async ({ page }) => {
  const read = { client: "<i>me</i>", op: "read", key: "<b>", value: "<img src=x>", start: 1, end: 2, outcome: "ok" };
  await choose(page, JSON.stringify(read), "<u>.json");
  await expect(page.locator("#history-sheet")).toContainText("<img src=x>");
  await expect(page.locator("main :is(img, u)")).toHaveCount(0);
  expect(await saved(page, "#save-report")).not.toMatch(/<(img|u|i|b|script)\b/);
  await page.getByRole("button", { name: 'Start with "<img src=x>"' }).click();
  await expect(headline(page)).toHaveText("This history is linearizable.");
});

test("bad input and a file that is too large are refused with the reason", async ({ page }) => {
  await choose(page, '{"process":0,"type":"invoke","f":"read"}\n{"process":0,"ty');
  await expect(page.locator(".history-problem")).toContainText("Line 2 of history.jsonl: the line is cut off");
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array(50_000_001)], "huge.edn"));
    dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
  });
  await expect(page.locator(".history-problem")).toContainText("This page takes up to 50 MB, and huge.edn has 51 MB");
});

test("a pasted log opens, and a long check can be cancelled and taken up again", async ({ page }) => {
  test.slow();
  await page.goto(PAGE);
  await expect(page.locator("#see-why")).toBeVisible();
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
  }, longHistory(20_000));
  await expect(model(page, "Linearizable")).toContainText("Violated", { timeout: 60_000 });
  await page.locator("#cancel-check").click();
  await expect(model(page, "Causal")).toContainText("Cancelled");
  await expect.poll(() => page.workers()).toEqual([]);
  await page.getByRole("button", { name: "More models" }).click();
  await expect(model(page, "Safe register")).toContainText("Satisfied", { timeout: 60_000 });
});

test("an exercise goes into a link, a figure and a sandboxed frame, which has no worker", async ({ page, embed }) => {
  await page.goto(exercise("P1: W(x)a\nP2: W(x)b\nP3: R(x)b R(x)a\nP4: R(x)a R(x)b"));
  await expect(headline(page)).toHaveText("Not sequentially consistent.");
  await expect(model(page, "Linearizable")).toContainText("Needs times");
  await page.locator("#share").click();
  expect(await saved(page, "#save-figure")).toMatch(/^<svg .*Not sequentially consistent/);
  const { search, hash } = new URL(await page.locator("#share-link").inputValue());
  const frame = await embed('sandbox="allow-scripts"', `${search}&embed=1${hash}`);
  await expect(headline(frame)).toHaveText("Not sequentially consistent.");
  await expect(frame.locator("header.top")).toHaveCount(0);
});

test("a run that isn't linearizable opens there", async ({ page, context }) => {
  await at(page, "show-split-brain", 3.3);
  await page.getByRole("region", { name: "Scoreboard" }).getByRole("button", { name: "Not linearizable" }).click();
  const [opened] = await Promise.all([context.waitForEvent("page"), page.getByRole("button", { name: "See why in Histories" }).click()]);
  await expect(headline(opened)).toContainText("Not linearizable");
  await expect(opened.locator(".history-why h2")).toContainText("prove");
  await opened.close();
});

test("both screens fit a phone", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(PAGE);
  await expect(page.locator("#see-why")).toBeEnabled();
  expect([await overflow(page), await faults(page)]).toEqual([0, []]);
  await page.getByRole("button", { name: "Redis during a partition" }).click();
  await expect(headline(page)).toContainText("Not linearizable");
  expect([await overflow(page), await faults(page)]).toEqual([0, []]);
});

test("the page and the command line agree on every recording", { tag: "@rare" }, async ({ page }) => {
  test.slow();
  const folder = join(dist, "recordings");
  for (const name of readdirSync(folder).filter((it) => it.endsWith(".jsonl"))) {
    await choose(page, readFileSync(join(folder, name)), name);
    for (const [title, id] of [["Linearizable", "linearizable"], ["No lost writes", "acknowledged-writes"]]) {
      const { stdout } = spawnSync(netsplit(), ["check", join(folder, name), "--model", id, "--json"], { encoding: "utf8" });
      await expect(model(page, title), `${name}: ${id}`).toContainText(JSON.parse(stdout).verdict, { ignoreCase: true, timeout: 60_000 });
    }
  }
});
