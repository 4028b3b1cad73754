// Two stores on the same servers, and the settings of known systems.
import { fastForward } from "./clock.mjs";
import { at, details, link, open, shared } from "./desk.mjs";
import { expect, test } from "./page.mjs";

test("a cut happens to both stores, an operation to one, and a link brings both back", async ({ page }) => {
  await at(page, "cart-and-ledger", 1);
  await expect(page.locator(".stages .label")).toHaveText(["Cart leaderless replication", "Ledger Raft"]);
  await link(page, "n1", "n2").focus();
  await page.keyboard.press("Space");
  for (const own of [link(page, "n1", "n2"), page.locator("#twin-link-n1-n2")]) await expect(own).toHaveAccessibleName(/cut/);
  await page.getByRole("button", { name: "Swap sides" }).click();
  await expect(page.locator(".stages .label")).toHaveText(["Ledger Raft", "Cart leaderless replication"]);
  const address = await shared(page);
  await page.goto("about:blank");
  await page.goto(address);
  await expect(page.locator(".stages .label")).toHaveText(["Cart leaderless replication", "Ledger Raft"]);
  for (const own of [link(page, "n1", "n2"), page.locator("#twin-link-n1-n2")]) await expect(own).toHaveAccessibleName(/cut/);
  await expect(page.locator("#notice")).toHaveText("");
});

test("a question about one store is judged by that store, whichever is in front", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=cart-and-ledger");
  await page.getByRole("button", { name: "Swap sides" }).click();
  await fastForward(page, () => page.locator("#just-go-on").click({ timeout: 30_000 }));
  const outcome = "Only Bob can pay. Alice can still fill her cart.";
  await fastForward(page, () => expect(page.locator("#story .happened")).toHaveText(outcome, { timeout: 30_000 }));
});

test("a run takes over the settings of a known system, and undo gives it back", { tag: "@rare" }, async ({ page }) => {
  await at(page, "minority-cut", 2);
  await details(page, "All settings");
  const shortest = page.getByLabel("Election timeout, shortest");
  const before = await shortest.inputValue();
  await details(page, "Setup");
  await page.getByLabel("Protocol or database").selectOption({ label: "etcd" });
  await details(page, "All settings");
  await expect(shortest).toHaveValue("1000");
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(shortest).toHaveValue(before);
});

test("each store's cluster has the width of its card, above the clients", { tag: "@rare" }, async ({ page }) => {
  await at(page, "cart-and-ledger", 6);
  for (const prefix of ["", "twin-"]) {
    const box = (id) => page.locator(`#${prefix}${id}`).boundingBox();
    const [left, right, lowest, alice, bob] = await Promise.all(["node-n1", "node-n4", "node-n3", "client-c1", "client-c2"].map(box));
    expect(left.x).toBeLessThan(alice.x + alice.width / 2);
    expect(right.x + right.width).toBeGreaterThan(bob.x + bob.width / 2);
    expect(lowest.y + lowest.height / 2).toBeLessThan(alice.y);
  }
});
