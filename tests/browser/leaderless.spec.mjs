// Leaderless replicas on the desk: two sides that both answer, versions side by side, a knife through a ring.
import { at, choose, clock, details, mend, middle, node, part, playTo, stroke } from "./desk.mjs";
import { expect, test } from "./page.mjs";

/** What a server's disc says. */
const held = (page, name) => page.locator(`.node[data-node="${name}"] .holds > .value`);

test("sides that both answer hold different values, and mended, one of the two is gone", { tag: "@rare" }, async ({ page }) => {
  await at(page, "explore", 1.4);
  // With quorums and hints, the two values meet before anybody writes over them.
  await page.getByRole("button", { name: /^AP/ }).click();
  await expect(page.locator(".node.replica")).toHaveCount(5);
  await part(page, ["n1", "n2", "Alice"]);
  await playTo(page, 5);
  const [small, large] = [await held(page, "n1").textContent(), await held(page, "n3").textContent()];
  expect(small).not.toBe(large);
  await expect(held(page, "n2")).toHaveText(small);
  const hue = (name) => page.locator(`.node[data-node="${name}"]`).getAttribute("class");
  expect([await hue("n1"), await hue("n3")], "each has a colour of its own").toEqual([expect.stringMatching(/first|second/), expect.stringMatching(/first|second/)]);
  for (const client of ["c1", "c2"]) await expect(page.locator(`#client-${client}`)).toHaveAttribute("aria-label", /, acknowledged/);
  await mend(page);
  await playTo(page, (await clock(page)) + 0.5);
  await expect(page.getByRole("region", { name: "Scoreboard" }), "an acknowledged write is lost").toContainText(/[1-9]\d*\s*Lost\swrites/);
  await expect(page.locator(".cable .answer.broken").first()).toContainText("lost");
});

test("as a second run, both systems live the same cut side by side", { tag: "@rare" }, async ({ page }) => {
  await at(page, "explore", 1.4);
  await part(page, ["n1", "n2", "Alice"]);
  await details(page, "All settings");
  await page.getByRole("button", { name: "Second run" }).click();
  await page.getByRole("button", { name: /^PA\/EL/ }).click();
  await expect(page.locator(".stages.two .node.replica")).toHaveCount(5);
  await expect(page.locator(".stages.two .node:not(.replica)")).toHaveCount(5);
  await expect(page.locator(".stages.two .link.cut")).toHaveCount(12);
});

test("two versions that have not seen each other are offered, and what is chosen replaces both", async ({ page }) => {
  await at(page, "siblings-concurrent", 3.2);
  await expect(held(page, "n1")).toHaveText(["a", "b"]);
  const offer = page.getByRole("region", { name: "Conflicting versions" });
  await expect(offer).toContainText("Alice has read 2 conflicting versions");
  await offer.getByRole("button", { name: 'Keep "b"' }).click();
  await expect(offer).toHaveCount(0);
  await playTo(page, 4.5);
  for (const name of ["n1", "n2", "n3"]) await expect(held(page, name)).toHaveText(["b"]);
  // It descends from both: its clock has what either had.
  await choose(page, node(page, "n3"), "Inspect");
  await expect(page.locator("#details")).toContainText(/n1:2.*n2:1/);
});

test("a knife through a ring of seven leaves two sides that both take writes", { tag: "@rare" }, async ({ page }) => {
  await at(page, "ring-of-seven", 1.5);
  // n1, n5 and n7 have the key. The stroke separates n1 from the other two.
  const [n1, n7] = await Promise.all(["n1", "n7"].map((name) => middle(node(page, name))));
  const x = (n1.x + n7.x) / 2;
  const sheet = await page.locator(".ground").boundingBox();
  await stroke(page, [
    { x, y: sheet.y + 8 },
    { x, y: sheet.y + sheet.height - 8 },
  ]);
  await expect(page.getByRole("button", { name: "Heal the partition" }).first()).toBeVisible();
  const sides = await page.locator("#stage-summary").textContent();
  expect(sides).toMatch(/One side has .+ One side has /);
  for (const [, name] of sides.matchAll(/One side has (n\d)/g)) {
    await choose(page, node(page, name), "Write");
    await playTo(page, (await clock(page)) + 1.5);
  }
  // Somebody outside of the key's own three keeps a version for one of them.
  const hints = page.locator('[id^="node-"][aria-label*="hint for"]');
  await expect(hints).not.toHaveCount(0);
  await mend(page);
  await playTo(page, (await clock(page)) + 4);
  await expect(hints).toHaveCount(0);
  // Neither side's writer had seen the other: each of the key's own replicas holds both versions.
  for (const name of ["n1", "n5", "n7"]) await expect(node(page, name)).toHaveAccessibleName(/x = \d+ \| \d+$/);
});
