// What the page of 0.5.15 saved and shared, opened in today's. Only the page knows the names in storage and in addresses.
import { readFileSync } from "node:fs";
import { headline, open, press } from "./interview.mjs";
import { expect, test } from "./page.mjs";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
const moves = (page) => page.locator(".moves li:not(.is-next) b");

test.use({ contextOptions: { reducedMotion: "reduce" }, allowed: ["/icon-"] });

test("saved challenges and interviews open with their progress, notes and level", async ({ page }) => {
  const saved = {
    ...JSON.parse(read("../../crates/interview/tests/format-4/storage.json")),
    "netsplit.v1.challenges": read("../../crates/challenge/tests/format-1/progress.txt"),
  };
  // The day on which it was saved. On a later one, the finished question is due again and begins anew.
  const dueDay = Number(saved["netsplit.v1.interviews"].split("|")[2]);
  await page.clock.setFixedTime((dueDay - 0.5) * 86_400_000);
  await page.goto("./?page=challenges");
  await page.evaluate((saved) => {
    for (const [key, value] of Object.entries(saved)) localStorage.setItem(key, value);
  }, saved);
  await page.reload();
  await expect(page.locator(".total")).toContainText(/3 of \d+ solved, 2 at par/);
  await page.getByRole("link", { name: /^Continue/ }).click();
  await expect(moves(page)).toHaveText(["Isolate n1", /^Wait/, "Alice writes 1 at n1"]);

  await page.goto("./?page=interview");
  await expect(page.locator(".card", { hasText: "Global room booking" })).toContainText("Rated senior (earlier rules)");
  await open(page, "room-booking");
  await expect(page.locator("#comes-back")).toContainText("comes back tomorrow");
  await expect(page.locator("#own-words")).toHaveValue("Each room has a home region.\nA conditional write claims the night | no locks.");
  await expect(page.locator("#own-api")).toHaveValue("POST /bookings {room, night, request_id}");
  await expect(page.locator("#own-data")).toHaveValue("nights(room, night) → guest");

  await open(page, "view-counter");
  await expect(headline(page)).toHaveText("Lost replies.");
  await press(page, "Your notes");
  await expect(page.locator("#own-words")).toHaveValue("Ask about duplicates.");
  await open(page, "view-counter", "&part=requirements");
  await expect(page.locator("#estimate-0")).toHaveValue("12");
});

test("links to challenges show their attempts", { tag: "@rare" }, async ({ page }) => {
  for (const line of read("../links/challenges-0.5.15.tsv").trim().split("\n")) {
    const [result, query] = line.split("\t");
    await page.goto(`./${query}`);
    if (result === "unsolved") await expect(moves(page)).toHaveCount(3);
    else await expect(page.getByText(`This solution takes ${result}.`).first()).toBeVisible({ timeout: 90_000 });
  }
});
