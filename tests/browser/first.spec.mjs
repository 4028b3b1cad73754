// The first screen: a cut, who is answered, what becomes of the copies, and the way to the details.
import { fastForward } from "./clock.mjs";
import { at, details, middle, node, open, stroke } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const story = (page) => page.locator("#story");
const press = (page, name) => story(page).getByRole("button", { name, exact: true }).click();

/** Draws a line down the stage that parts the two nodes on the right from the other three. */
async function cutRightAcross(page) {
  const places = await Promise.all(["n1", "n2", "n3", "n4", "n5"].map((name) => middle(node(page, name))));
  const xs = places.map(({ x }) => x).sort((a, b) => a - b);
  const x = (xs[2] + xs[3]) / 2;
  const [top, bottom] = [Math.min(...places.map(({ y }) => y)), Math.max(...places.map(({ y }) => y))];
  await stroke(page, [{ x, y: top - 40 }, { x, y: bottom + 50 }]);
}

test("a cut shows who is answered, both answering loses a write, and the first lesson is one press away", async ({ page }) => {
  await open(page);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Pull the cable and see what your database does.");
  await cutRightAcross(page);
  await fastForward(page, () => expect(story(page)).toContainText("Three of five go on. Two of five must wait.", { timeout: 20_000 }));
  await expect(page.locator(".client.ok, .client.idle")).toHaveCount(1);
  await expect(page.locator(".client.unknown")).toHaveCount(1);
  await press(page, "What if both sides answered?");
  await fastForward(page, () => expect(story(page)).toContainText("Both were told ok. Now the copies differ.", { timeout: 30_000 }));
  await expect(page.locator(".client.ok, .client.idle")).toHaveCount(2);
  await press(page, "Mend the cable");
  await fastForward(page, () => expect(story(page)).toContainText(/(Alice|Bob) was told ok\. (Her|His) \d is gone\./, { timeout: 30_000 }));
  await expect(page.locator(".client.broken")).toHaveCount(1);
  const values = () => page.locator(".holds > .value").allTextContents();
  await expect.poll(async () => new Set(await values()).size, { message: "all copies are the same" }).toBe(1);
  // When the picture stands still, the reader's own database is next.
  const which = page.getByRole("region", { name: "Which database do you use?" });
  await expect(which.getByRole("link")).toHaveText([/^PostgreSQL$/, "MySQL", "Redis", "MongoDB", "Kafka", "Cassandra", "DynamoDB", "etcd", "Another one"]);
  await expect(page.getByRole("link", { name: /^Why\? Learn it in \d+ minutes$/ })).toHaveAttribute("href", "?lesson=the-cut");
  await press(page, "Try your own cut");
  await expect(story(page)).toContainText("Drag across the wires to cut them.");
});

test("one wire alone parts nobody, and the page says what does", async ({ page }) => {
  await open(page);
  await page.locator("#link-n1-n5").focus();
  await page.keyboard.press("Space");
  await expect(story(page)).toContainText("Most servers still reach the leader. Cut right across.");
  await expect(page.locator(".client .lead.cut")).toHaveCount(0);
});

test("who makes no cut is offered one, and keys reach the offer from the start", { tag: "@rare" }, async ({ page }) => {
  await open(page);
  const offer = page.getByRole("button", { name: "Cut it for me" });
  await expect(offer).toHaveCSS("opacity", "0");
  await offer.focus();
  await expect(offer).toHaveCSS("opacity", "1");
  await page.locator("#play").focus();
  await expect(offer).toHaveCSS("opacity", "1", { timeout: 15_000 });
  await offer.click();
  await fastForward(page, () => expect(story(page)).toContainText("must wait", { timeout: 20_000 }));
});

test("it begins without details, even for those who like them open", async ({ page }) => {
  await at(page, "minority-cut", 5);
  await details(page);
  await open(page);
  await expect(page.locator("#details")).toHaveCount(0);
  await details(page, "What happened");
  await expect(page.getByRole("tabpanel")).toBeVisible();
});

test.describe("with reduced motion", () => {
  test.use({ contextOptions: { reducedMotion: "reduce" } });
  test("it stands still, and a cut shows its end at once", async ({ page }) => {
    await open(page);
    await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
    await page.getByRole("button", { name: "Cut it for me" }).press("Enter");
    await expect(story(page)).toContainText("Three of five go on. Two of five must wait.", { timeout: 3_000 });
    await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
  });
});
