// The clients' cards: writing a typed value, reading, automatic traffic, and the legend under the stage.
import { at, details, node, pause } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const card = (page, name) => page.getByRole("group", { name, exact: true });
const button = (card, name) => card.getByRole("button", { name, exact: true });

test("a typed value is written as text, playback resumes, and another client reads it", async ({ page }) => {
  await at(page, "playground", 0.9);
  const [alice, bob] = [card(page, "Alice"), card(page, "Bob")];
  for (const client of [alice, bob]) await client.getByLabel("Auto").uncheck();
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
  // "p" and "u" are shortcuts on the stage, but not in the field.
  await alice.getByLabel("Value").fill("");
  await page.keyboard.type("<i>up");
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
  await page.keyboard.press("Enter");
  await expect(page.locator("#client-c1")).toHaveAccessibleName("Alice, Write <i>up, acknowledged");
  await expect(alice.locator(".request")).toHaveText("Write <i>up");
  await expect(alice.getByLabel("Value")).toBeFocused();
  await expect(alice.getByLabel("Value")).toHaveValue("<i>up");
  await button(bob, "Read").click();
  await expect(page.locator("#client-c2")).toHaveAccessibleName("Bob, Read, got <i>up");
  await expect(node(page, "n4")).toHaveAccessibleName(/<i>/);
});

test("a value that cannot be added is explained, and a lost write is struck out", { tag: "@rare" }, async ({ page }) => {
  await at(page, "show-lww-merge", 3.29);
  const alice = card(page, "Alice");
  await expect(page.locator("#client-c1")).toHaveAccessibleName("Alice, Add 5, acknowledged, lost");
  await expect(alice.getByText("lost", { exact: true })).toBeVisible();
  await expect(page.locator(".stage-legend")).toContainText("Where the partition was");
  await alice.getByLabel("Value").fill("five");
  await button(alice, "Add").click();
  await expect(alice.getByRole("alert")).toHaveText("Type a whole number.");
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
  await button(alice, "Read").click();
  await expect(page.locator("#client-c1")).toHaveAccessibleName("Alice, Read, got 7");
});

test("the field follows automatic writes, unless it has the focus or was edited", { tag: "@rare" }, async ({ page }) => {
  await at(page, "playground", 1.5);
  const alice = card(page, "Alice");
  const [field, request] = [alice.getByLabel("Value"), alice.locator(".request")];
  const nextValue = async () => String(Number((await request.textContent()).replace("Write ", "")) + 1);
  await expect(field).toHaveValue(await nextValue());
  const afterNextWrite = async (meanwhile) => {
    await page.locator("#play").click();
    await meanwhile();
    const [before, value] = [await request.textContent(), await field.inputValue()];
    await expect(request).not.toHaveText(before, { timeout: 30_000 });
    await pause(page);
    return value;
  };
  await afterNextWrite(() => {});
  await expect(field).toHaveValue(await nextValue());
  await expect(field).toHaveValue(await afterNextWrite(() => field.focus()));
  await field.fill("42");
  await afterNextWrite(() => {});
  await expect(field).toHaveValue("42");
});

test("the Auto switch follows the workload, also through undo", { tag: "@rare" }, async ({ page }) => {
  await at(page, "playground", 1.5);
  const auto = card(page, "Alice").getByLabel("Auto");
  await expect(auto).toBeChecked();
  await auto.uncheck();
  await page.getByRole("button", { name: "Undo", exact: true }).click();
  await expect(auto).toBeChecked();
});

test("a third client starts collapsed, and can be expanded", { tag: "@rare" }, async ({ page }) => {
  await at(page, "playground", 1.5);
  await details(page, "All settings");
  await page.getByRole("button", { name: "Add client" }).click();
  await pause(page);
  const carol = card(page, "Carol");
  await expect(carol).toBeVisible();
  await expect(carol.getByLabel("Value")).toHaveCount(0);
  await button(carol, "Show the form").click();
  await expect(button(carol, "Show the form")).toBeFocused();
  await button(carol, "Read").click();
  await expect(page.locator("#client-c3")).toHaveAccessibleName(/^Carol, Read, got \d+$/);
});
