// Lessons under load: their steps, progress, addresses, homework and teacher's pack.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { findings } from "./axe.mjs";
import { netsplit } from "./environment.mjs";
import { lesson, next, stepLine } from "./lesson.mjs";
import { finishLoadLesson, idle, SLOW } from "./load-lessons.mjs";
import { expect, overflow, test } from "./page.mjs";

const headline = (page) => page.getByRole("heading", { level: 1 });

test("a lesson under load is finished from the list, which then says so", async ({ page }) => {
  await finishLoadLesson(page, lesson("leader-bottleneck"));
  await expect(page.getByRole("region", { name: "What to remember" })).toBeVisible();
  await expect(page.locator(".why-not")).toContainText("Hot keys and consistent hashing");
  await page.goto("./?page=lessons");
  const card = page.locator("#leader-bottleneck");
  await page.locator("summary", { hasText: "Sharding and transactions" }).click();
  await card.scrollIntoViewIfNeeded();
  await expect(card).toContainText("Done");
  await expect(card.locator(".thumbnail svg path").first()).toBeAttached(SLOW);
});

test("a prediction can't be looked up, a wrong one is corrected, and Back returns to it", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?lesson=retry-storms");
  const time = page.getByRole("slider", { name: "Time in seconds" });
  await expect(next(page)).toHaveAttribute("aria-disabled", "true");
  await time.fill("30");
  await expect(time).toHaveValue("8");
  await page.getByRole("button", { name: "About 80 again." }).click();
  await next(page).click();
  await expect(page).toHaveURL(/\?lesson=retry-storms&step=storm$/);
  await page.getByRole("button", { name: "Skip to the end" }).click();
  await expect(page.locator(".lesson .why")).toContainText("Not quite.", SLOW);
  await expect(headline(page)).toHaveText("The stall ended 10 s ago. Goodput is still zero.");
  await page.goBack();
  await expect(stepLine(page)).toHaveText("Step 1 of 8");
  await expect(time).toHaveValue("8");
});

test("a goal is reached only with a remedy that works", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?lesson=leader-bottleneck&step=shard");
  await idle(page);
  await page.getByRole("button", { name: "9", exact: true }).click();
  await page.getByRole("slider", { name: "Time in seconds" }).fill("30");
  await idle(page);
  await expect(next(page)).toHaveAttribute("aria-disabled", "true");
  await page.getByRole("slider", { name: "Shards" }).fill("4");
  await expect(page.locator(".reached")).toContainText("Done:", SLOW);
  await page.getByRole("link", { name: "Open as a scenario" }).click();
  await expect(headline(page)).toHaveText("4 shards keep up with 250 calls/s.", SLOW);
});

test("a goal that holds only for a moment is reached by skipping past it", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?lesson=cache-stampedes&step=prevent");
  await idle(page);
  await page.getByRole("switch", { name: "Coalesce misses" }).click();
  await page.getByRole("slider", { name: "Time in seconds" }).fill("29");
  await expect(page.locator(".reached")).toContainText("Done:", SLOW);
});

test("a change after a goal's run has ended replays it", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?lesson=repair-traffic&step=protect");
  await idle(page);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect(page.locator("#why-not")).toContainText("The run has ended.", SLOW);
  await page.getByRole("switch", { name: "Repair at low priority" }).click();
  await expect(page.locator(".reached")).toContainText("Done:", SLOW);
});

test("a lesson under load has a teacher's pack", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=pack&lesson=leader-bottleneck");
  await expect(page.locator(".load-still svg")).toHaveCount(8, SLOW);
  await expect(page.locator("#answers")).toContainText("B: About 100.");
});

test("homework under load is handed in, and the grader replays its goal", async ({ page }) => {
  await page.goto("./?lesson=retry-storms&homework=1&step=break");
  await page.locator("#name").fill("Zoë Müller");
  await page.keyboard.press("Enter");
  await expect(stepLine(page), "no address leads past an open question").toHaveText("Step 1 of 8");
  await expect(page.getByRole("link", { name: "Open as a scenario" })).toBeHidden();
  await page.locator(".question .answer").last().click();
  await next(page).click();
  await expect(page).toHaveURL(/step=storm/);
  await page.goto("./?lesson=retry-storms&homework=1&step=break");
  await idle(page);
  await page.getByRole("switch", { name: "Drop expired requests" }).click();
  await page.getByRole("switch", { name: "Retry budget" }).click();
  await expect(page.locator(".reached")).toBeVisible(SLOW);
  await page.locator("#hand-in").click();
  await expect(page.locator("#score")).toContainText("Your score: 2 of 3.");
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#save-homework").click()]);
  const [file, grades] = ["homework.txt", "grades.csv"].map((name) => test.info().outputPath(name));
  await download.saveAs(file);
  expect(spawnSync(netsplit(), ["grade", file, "--out", grades]).status).toBe(0);
  expect(readFileSync(grades, "utf8").split("\r\n")[1]).toMatch(/^Zoë Müller,,,2,1,/);
});

test("a phone shows every replica above the text, and the chart on request", { tag: "@rare" }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./?lesson=repair-traffic");
  await expect(page.locator(".load-stage")).toBeInViewport({ ratio: 1, ...SLOW });
  await page.getByRole("button", { name: "Chart" }).click();
  await expect(page.locator(".load-timeline")).toBeInViewport({ ratio: 1 });
});

for (const [width, colorScheme] of [[1280, "dark"], [320, "light"]]) {
  test(`a lesson under load fits, and axe finds nothing, at ${width} px`, { tag: "@rare" }, async ({ page }) => {
    await page.setViewportSize({ width, height: 720 });
    await page.emulateMedia({ colorScheme });
    for (const step of ["guess", "break", "explore"]) {
      await page.goto(`./?lesson=retry-storms&step=${step}`);
      await idle(page);
      await expect(next(page)).toBeInViewport();
      expect([await overflow(page), await findings(page)]).toEqual([0, []]);
    }
  });
}
