// Text boxes at replicas and the small apps of clients, as people use them: with keys, with an input method, on both sides of a cut.
import { at, choose, clock, mend, node, part, pauseAt, playTo, press } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const box = (page, name) => page.getByRole("textbox", { name: `Text at ${name}` });
const card = (page, name) => page.getByRole("region", { name });

/** Types at the end of a box, or at its beginning. */
async function types(page, name, key, text) {
  await box(page, name).click();
  await page.keyboard.press(key);
  await page.keyboard.type(text, { delay: 30 });
  // What was gathered is said when the box is left.
  await box(page, name).blur();
}

test("what is typed on both sides of a cut comes together when it heals", { tag: "@rare" }, async ({ page }) => {
  await at(page, "two-boxes", 0.5);
  await part(page, ["n1"], ["n1", "n2", "n3"]);
  await types(page, "n1", "Home", "Alice: ");
  await types(page, "n3", "End", " 🐈 Bob");
  await expect(box(page, "n1")).toHaveValue("Alice: Two cats sat here.");
  await expect(box(page, "n3")).toHaveValue("Two cats sat here. 🐈 Bob");
  await playTo(page, (await clock(page)) + 2);
  // Each side has its own letters and no others, however long it takes.
  await expect(box(page, "n1")).toHaveValue("Alice: Two cats sat here.");
  await mend(page);
  await playTo(page, (await clock(page)) + 3);
  for (const name of ["n1", "n3"]) await expect(box(page, name)).toHaveValue("Alice: Two cats sat here. 🐈 Bob");
});

test("a run that asks its reader to type has its boxes in sight", { tag: "@rare" }, async ({ page }) => {
  await at(page, "two-boxes", 0.5);
  for (const name of ["n1", "n3"]) await expect(box(page, name)).toBeInViewport({ ratio: 1 });
});

test("letters that come from elsewhere leave the caret at its letter", async ({ page }) => {
  await at(page, "two-boxes", 0.5);
  await types(page, "n1", "Home", "Oh! ");
  // Between the two words, so that neither end of the field is where it should stand.
  await box(page, "n3").focus();
  await page.keyboard.press("Home");
  for (let at = 0; at < "Two ".length; at += 1) await page.keyboard.press("ArrowRight");
  await playTo(page, (await clock(page)) + 1);
  await expect(box(page, "n3")).toHaveValue("Oh! Two cats sat here.");
  const caret = await box(page, "n3").evaluate((area) => area.selectionStart);
  expect(caret).toBe("Oh! Two ".length);
});

test("a letter that an input method puts together is one letter, and nobody sees its parts", { tag: "@rare" }, async ({ page }) => {
  await at(page, "two-boxes", 0.5);
  const area = box(page, "n1");
  await area.click();
  await page.keyboard.press("Home");
  const client = await page.context().newCDPSession(page);
  await client.send("Input.imeSetComposition", { text: "ni", selectionStart: 2, selectionEnd: 2 });
  await expect(area).toHaveValue("niTwo cats sat here.");
  // Played without leaving the box: nothing is said while it is put together.
  await page.evaluate(() => document.getElementById("play").click());
  await pauseAt(page, 1.5);
  await expect(box(page, "n3")).toHaveValue("Two cats sat here.");
  await client.send("Input.insertText", { text: "你" });
  await area.blur();
  await expect(area).toHaveValue("你Two cats sat here.");
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(area, "it was one deed").toHaveValue("Two cats sat here.");
  await press(page, "Redo");
  await playTo(page, (await clock(page)) + 1);
  await expect(box(page, "n3")).toHaveValue("你Two cats sat here.");
});

test("what was typed is in the link, and undone like any other deed", { tag: "@rare" }, async ({ page }) => {
  await at(page, "two-boxes", 0.5);
  await types(page, "n1", "Home", "A");
  await playTo(page, (await clock(page)) + 1);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(box(page, "n1")).toHaveValue("Two cats sat here.");
  await press(page, "Redo");
  await expect(box(page, "n1")).toHaveValue("ATwo cats sat here.");
});

test("long texts come in one box after the other, and each says so until it has come", { tag: "@rare" }, async ({ page }) => {
  await at(page, "two-boxes", 0.5);
  await part(page, ["n1"], ["n1", "n2", "n3"]);
  const long = { n1: "a".repeat(4_000), n3: "b".repeat(4_000) };
  for (const [name, letters] of Object.entries(long)) {
    await box(page, name).click();
    await page.keyboard.press("End");
    await page.keyboard.insertText(letters);
    await box(page, name).blur();
  }
  await page.evaluate(() => {
    window.said = [];
    for (const says of document.querySelectorAll(".text-app .says")) {
      const note = () => window.said.push([says.closest("section").getAttribute("aria-label"), says.textContent]);
      new MutationObserver(note).observe(says, { characterData: true, childList: true, subtree: true });
    }
  });
  await mend(page);
  await playTo(page, (await clock(page)) + 3);
  for (const name of ["n1", "n3"]) {
    await expect(box(page, name)).toHaveValue(/^Two cats sat here\.(a{4000}b{4000}|b{4000}a{4000})$/);
    await expect(card(page, `Text at ${name}`)).toContainText("8018 letters");
  }
  const coming = (await page.evaluate(() => window.said)).filter(([, words]) => words.includes("more letters are arriving"));
  expect(new Set(coming.map(([box]) => box))).toEqual(new Set(["Text at n1", "Text at n3"]));
});

test("nothing can be typed at a node that is down", { tag: "@rare" }, async ({ page }) => {
  await at(page, "two-boxes", 0.5);
  await choose(page, node(page, "n1"), "Crash");
  await expect(box(page, "n1")).not.toBeEditable();
  await expect(card(page, "Text at n1")).toContainText("n1 is down");
});

test("a book that was removed is back in the cart", { tag: "@rare" }, async ({ page }) => {
  await at(page, "cart-union", 1.2);
  const cart = card(page, "Alice’s cart");
  await expect(cart).toContainText("Removed book in");
  await playTo(page, 4);
  await cart.getByRole("button", { name: "Refresh" }).click();
  await playTo(page, (await clock(page)) + 0.5);
  await expect(cart.getByRole("listitem")).toHaveText([/book/, /cup/, /lamp/]);
  // Taken out again, by somebody who has seen all of it, it stays away.
  await cart.getByRole("button", { name: "Remove book" }).click();
  await playTo(page, (await clock(page)) + 0.5);
  await cart.getByRole("button", { name: "Refresh" }).click();
  await playTo(page, (await clock(page)) + 0.5);
  await expect(cart.getByRole("listitem")).toHaveText([/cup/, /lamp/]);
});

test("likes on both sides of a cut all count", { tag: "@rare" }, async ({ page }) => {
  await at(page, "small-apps", 1);
  await part(page, ["n1", "Alice"], ["n1", "n2", "n3", "Alice", "Bob"]);
  for (const name of ["Alice", "Bob"]) {
    const section = page.locator(".client-app", { hasText: `${name}’s` });
    await section.getByLabel("App").selectOption("likes");
    for (let times = 0; times < 2; times += 1) {
      await section.getByRole("button", { name: "Like" }).click();
      await playTo(page, (await clock(page)) + 0.3);
    }
  }
  await mend(page);
  await playTo(page, (await clock(page)) + 3);
  const alice = card(page, "Alice’s likes");
  await alice.getByRole("button", { name: "Refresh" }).click();
  await playTo(page, (await clock(page)) + 0.5);
  await expect(alice.locator(".likes")).toContainText("14");
});

/** Chooses which app of a client is shown. */
async function shows(page, name, app) {
  const section = page.locator(".client-app", { hasText: `${name}’s` });
  await section.getByLabel("App").selectOption(app);
  return section;
}

/** Says something in an app that has a line for it. */
async function says(page, section, button, words) {
  await section.getByRole("textbox").fill(words);
  await section.getByRole("button", { name: button }).click();
  await playTo(page, (await clock(page)) + 0.3);
}

/** Reads anew. */
async function refreshes(page, section) {
  await section.getByRole("button", { name: "Refresh" }).click();
  await playTo(page, (await clock(page)) + 0.5);
}

test("a page that was rewritten on both sides of a cut is there twice, until somebody who saw both writes", { tag: "@rare" }, async ({ page }) => {
  await at(page, "small-apps", 1);
  const [alice, bob] = [await shows(page, "Alice", "page"), await shows(page, "Bob", "page")];
  await expect(alice.locator(".wiki")).toHaveText("Cats sleep all day.");
  await part(page, ["n1", "Alice"], ["n1", "n2", "n3", "Alice", "Bob"]);
  await says(page, alice, "Save", "Cats sleep at noon.");
  await says(page, bob, "Save", "Cats never sleep.");
  await mend(page);
  await playTo(page, (await clock(page)) + 3);
  await refreshes(page, alice);
  await expect(alice.locator(".content")).toContainText("2 conflicting versions");
  await expect(alice.locator(".content li")).toHaveText([/Cats/, /Cats/]);
  // Whoever has seen both and writes leaves one.
  await says(page, alice, "Save", "Cats sleep when they like.");
  await playTo(page, (await clock(page)) + 2);
  await refreshes(page, bob);
  await expect(bob.locator(".wiki")).toHaveText("Cats sleep when they like.");
});

test("what is posted is read by others, the latest first; of two posts that cross, the last writer's list stays", { tag: "@rare" }, async ({ page }) => {
  await at(page, "small-apps", 1);
  const [alice, bob] = [await shows(page, "Alice", "feed"), await shows(page, "Bob", "feed")];
  await says(page, alice, "Post", "Rain today");
  await refreshes(page, bob);
  await expect(bob.locator(".posts li")).toHaveText(["Rain today", "Hello!"]);
  await part(page, ["n1", "Alice"], ["n1", "n2", "n3", "Alice", "Bob"]);
  await says(page, alice, "Post", "From Alice");
  await says(page, bob, "Post", "From Bob");
  await mend(page);
  await playTo(page, (await clock(page)) + 3);
  for (const section of [alice, bob]) {
    await refreshes(page, section);
    await expect(section.locator(".posts li")).toHaveText(["From Bob", "Rain today", "Hello!"]);
  }
});

test("undo in a box takes back what was typed there and not what came in, and that goes everywhere", { tag: "@rare" }, async ({ page }) => {
  await at(page, "two-boxes", 0.5);
  await types(page, "n1", "End", " Hm.");
  await playTo(page, (await clock(page)) + 1);
  await expect(box(page, "n3")).toHaveValue("Two cats sat here. Hm.");
  await box(page, "n1").focus();
  for (let times = 0; times < 4; times += 1) await page.keyboard.press("Control+z");
  await expect(box(page, "n1")).toHaveValue("Two cats sat here.");
  await page.keyboard.press("Control+Shift+z");
  await expect(box(page, "n1")).toHaveValue("Two cats sat here. Hm.");
  await types(page, "n3", "Home", "Oh! ");
  await playTo(page, (await clock(page)) + 1);
  await expect(box(page, "n1")).toHaveValue("Oh! Two cats sat here. Hm.");
  await box(page, "n1").focus();
  for (let times = 0; times < 4; times += 1) await page.keyboard.press("Control+z");
  await box(page, "n1").blur();
  await playTo(page, (await clock(page)) + 1);
  for (const name of ["n1", "n3"]) await expect(box(page, name)).toHaveValue("Oh! Two cats sat here.");
});

/** Runs the same seconds as the system that refuses when it is cut. */
async function refuses(page) {
  const key = page.getByRole("button", { name: /^CP/ });
  await key.click();
  await expect(key).toHaveAttribute("aria-pressed", "true");
}

test("when the cut is refused, the majority's cart takes an item and the minority's does not", { tag: "@rare" }, async ({ page }) => {
  await at(page, "small-apps", 1);
  await refuses(page);
  await part(page, ["n1", "Alice"], ["n1", "n2", "n3", "Alice", "Bob"]);
  await playTo(page, (await clock(page)) + 2);
  const [alice, bob] = [card(page, "Alice’s cart"), card(page, "Bob’s cart")];
  for (const cart of [alice, bob]) await cart.getByRole("button", { name: "Add lamp" }).click();
  await playTo(page, (await clock(page)) + 1.5);
  await expect(bob).toContainText("Added lamp in");
  await expect(alice).toContainText(/Added lamp: (rejected|outcome unknown|no response)/);
  await refreshes(page, bob);
  await expect(bob.getByRole("listitem")).toHaveText([/book/, /cup/, /lamp/]);
});

test("when the cut is refused, letters in the minority say that they are not stored, and are when it heals", { tag: "@rare" }, async ({ page }) => {
  await at(page, "two-boxes", 1);
  await refuses(page);
  await part(page, ["n1"], ["n1", "n2", "n3"]);
  await types(page, "n1", "Home", "Alice: ");
  await types(page, "n3", "End", " Bob");
  await playTo(page, (await clock(page)) + 2);
  await expect(box(page, "n1")).toHaveValue("Alice: Two cats sat here.");
  await expect(card(page, "Text at n1")).toContainText("7 letters, not stored: n1 reaches 1 of 3");
  await expect(card(page, "Text at n1").locator(".ink .open")).toHaveText("Alice: ");
  await expect(card(page, "Text at n3")).toContainText("22 letters");
  await mend(page);
  await playTo(page, (await clock(page)) + 2);
  for (const name of ["n1", "n3"]) await expect(box(page, name)).toHaveValue("Alice: Two cats sat here. Bob");
});
