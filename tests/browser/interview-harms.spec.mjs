// The drawings of harms in interviews, and the board's announcement of a fault.
import { all, build, choose, goOn, open, predict, press } from "./interview.mjs";
import { faults } from "./measure.mjs";
import { expect, test } from "./page.mjs";

const question = all.find((it) => it.id === "room-booking");

/** Commits the model design with some changes, and waits for the first test. */
async function commit(page, changes) {
  await open(page, question.id, "&part=design");
  await build(page, question, changes);
  await goOn(page);
}

/** Says of each test before the partition that the design holds, which is right. */
async function reachPartition(page) {
  for (const cause of ["claim", "cache", "retry"]) {
    await predict(page, question, "holds", cause);
    await goOn(page);
  }
  await expect(page.locator("#panel-title")).toHaveText("Test 4 of 5");
}

// A browser may ask for the tab's icon again when the address changes.
test.use({ contextOptions: { reducedMotion: "reduce" }, allowed: ["/icon-"] });
test.describe.configure({ timeout: 120_000 });

test("a partition is announced over the region that it cuts off, and searches go around the queue", async ({ page }) => {
  await commit(page, { queue: "bookings" });
  await reachPartition(page);
  const [label, london] = await Promise.all([".coming-fault", ".store .tile.is-struck"].map((it) => page.locator(it).boundingBox()));
  await expect(page.locator(".store .tile.is-struck")).toContainText("London");
  expect(Math.abs(label.x + label.width / 2 - (london.x + london.width / 2))).toBeLessThan(2);
  await expect(page.locator(".part-card.queue .read-bypass")).toHaveText("Searches skip it");
});

test("on a phone, the count of tests and the palette are in sight, and Before is one press away", async ({ page }) => {
  await commit(page, { cache: "none" });
  await predict(page, question, "holds", "claim");
  await goOn(page);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator(".round-count")).toHaveText("Test 2 of 5");
  await expect(page.locator(".round-count")).toBeInViewport();
  await choose(page, "slow");
  await press(page, "Next: Because of what?");
  await press(page, "A part is missing");
  const cache = page.locator(".palette").getByRole("button", { name: /^Add Search cache/ });
  await expect(cache).toBeInViewport({ ratio: 0.9 });
  await cache.click();
  await press(page, "Next: What would you change?");
  await goOn(page);
  await expect(page.locator(".result h2")).toHaveText(["After"], { timeout: 60_000 });
  await expect(page.locator(".wait-key")).toContainText("From the cache");
  const user = await page.locator(".user-screen figcaption").textContent();
  await page.locator(".run-switch").getByRole("button", { name: /Before/ }).click();
  await expect(page.locator(".result h2")).toHaveText(["Before"]);
  await expect(page.locator(".user-screen figcaption")).toHaveText(user);
  await expect(page.locator(".page-field")).toContainText("Still loading");
  await expect(page.locator(".frequency")).toHaveText(/^[\d,]+ of 1,500 searches took over 50 ms$/);
  expect(await faults(page)).toEqual([]);
});

test("each name has a colour of its own", async ({ page }) => {
  await open(page, question.id, "&part=faults&design=claim.read");
  await expect(page.locator(".claimants .avatar").first()).toBeVisible({ timeout: 60_000 });
  const colours = await page.locator(".claimants .avatar").first().evaluate((avatar) =>
    ["first", "second", "third", "calm", "fifth", "sixth", "seventh", "eighth"].map((hue) => {
      avatar.className = `avatar ${hue}`;
      return getComputedStyle(avatar).backgroundColor;
    }),
  );
  expect(new Set(colours).size).toBe(8);
});
