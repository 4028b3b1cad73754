// A run as a file: saved where it is too long for a link, and opened again.
import { readFile } from "node:fs/promises";
import { open, part, playTo, shared } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const box = (page, name) => page.getByRole("textbox", { name: `Text at ${name}` });

/** Puts a text into a box as a paste does: at once. */
async function paste(page, name, text) {
  await box(page, name).click();
  await page.keyboard.press("End");
  await page.keyboard.insertText(text);
  await box(page, name).blur();
}

async function save(page) {
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Save the run as a file" }).click(),
  ]);
  expect(download.suggestedFilename()).toBe("netsplit-run.txt");
  return download.path();
}

test("a run that is too long for a link goes through a file, to the letter", async ({ page }) => {
  await open(page, "?scenario=two-boxes");
  await playTo(page, 0.5);
  await part(page, ["n1"], ["n1", "n2", "n3"]);
  // More than one command takes, so that it becomes two.
  const long = ` ${"All work and no play makes Jack a dull boy. ".repeat(500)}`;
  await paste(page, "n1", long);
  const whole = `Two cats sat here.${long}`;
  await expect(box(page, "n1")).toHaveValue(whole);
  await expect(box(page, "n3")).toHaveValue("Two cats sat here.");
  await page.locator("#share").click();
  await expect(page.getByText("the run is too long for a link")).toBeVisible();
  await expect(page.locator("#share-link")).toHaveCount(0);
  const file = await save(page);
  await expect(page.getByText("Saving netsplit-run.txt to your downloads")).toBeVisible();
  expect(await readFile(file, "utf8")).toMatch(/^s=1\.[\w-]+$/);

  await open(page, "?scenario=zombie-leader");
  await page.locator("#share").click();
  await page.getByLabel("Open a saved run").setInputFiles(file);
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expect(box(page, "n1")).toHaveValue(whole);
  await expect(box(page, "n3")).toHaveValue("Two cats sat here.");
});

test("a saved run is the run that its link leads to", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=zombie-leader");
  await playTo(page, 1.5);
  const link = await shared(page);
  await page.locator("#share").click();
  const file = await save(page);
  await open(page, "");
  await page.locator("#share").click();
  await page.getByLabel("Open a saved run").setInputFiles(file);
  await expect(page.getByRole("dialog")).toHaveCount(0);
  expect((await shared(page)).split("#")[1]).toBe(link.split("#")[1]);
});

test("a file that holds no run says so and changes nothing", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=zombie-leader");
  await playTo(page, 1.5);
  const link = await shared(page);
  await page.locator("#share").click();
  const choose = (name, text) =>
    page.getByLabel("Open a saved run").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  await choose("notes.txt", "Milk, bread, eggs");
  await expect(page.getByText("notes.txt cannot be opened: it does not contain a Netsplit run.")).toBeVisible();
  await choose("half.txt", link.split("#")[1].slice(0, -9));
  await expect(page.getByText("half.txt cannot be opened: the run in it is damaged or truncated.")).toBeVisible();
  await page.getByRole("button", { name: "Close" }).click();
  expect(await shared(page)).toBe(link);
});

/** Drops a file on the page, as a file manager does. */
async function drop(page, name, text) {
  const files = await page.evaluateHandle(
    ([name, text]) => {
      const data = new DataTransfer();
      data.items.add(new File([text], name));
      return data;
    },
    [name, text],
  );
  await page.dispatchEvent("#lab", "dragover", { dataTransfer: files });
  await page.dispatchEvent("#lab", "drop", { dataTransfer: files });
}

test("a run that is dropped on the page opens, and undo returns to the one before", async ({ page }) => {
  await open(page, "?scenario=minority-cut");
  await playTo(page, 1);
  const saved = (await shared(page)).split("#")[1];
  await open(page, "?scenario=zombie-leader");
  await playTo(page, 1.5);
  const before = (await shared(page)).split("#")[1];
  await drop(page, "Milk.pdf", "%PDF");
  await expect(page.locator("#notice")).toContainText("Milk.pdf cannot be opened: it does not contain a Netsplit run.");
  expect((await shared(page)).split("#")[1]).toBe(before);
  await drop(page, "netsplit-run (1)", saved);
  await expect(page).toHaveTitle(/^Minority partition/);
  expect((await shared(page)).split("#")[1]).toBe(saved);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(page).not.toHaveTitle(/^Minority partition/);
  expect((await shared(page)).split("#")[1]).toBe(before);
});

test("by keyboard, and out of a lesson, to which the browser's Back key returns", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=minority-cut");
  await playTo(page, 1);
  const saved = (await shared(page)).split("#")[1];
  await open(page, "?lesson=quorum-arithmetic&step=2");
  // Asked for early: a key is quicker than the browser's promise to hand the dialog over.
  const chosen = page.waitForEvent("filechooser");
  await page.locator("#share").click();
  await page.getByRole("button", { name: "Save the run as a file" }).focus();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  const chooser = await chosen;
  await chooser.setFiles({ name: "netsplit-run.txt", mimeType: "text/plain", buffer: Buffer.from(saved) });
  await expect(page).toHaveTitle(/^Minority partition/);
  await page.goBack();
  await expect(page).toHaveURL(/lesson=quorum-arithmetic/);
  await expect(page.locator("#next")).toBeVisible();
});
