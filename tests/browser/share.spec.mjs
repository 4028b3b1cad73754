// What the Share dialog gives to other pages and slides.
import { readFile } from "node:fs/promises";
import { at, details, middle, node, open, pause, stroke } from "./desk.mjs";
import { host } from "./host.mjs";
import { expect, test } from "./page.mjs";

const share = async (page, row = /^Embed/) => {
  await page.locator("#share").click();
  await page.getByRole("button", { name: row }).click();
};
const embedIn = (page, name) => page.getByRole("group", { name: "Embed in" }).getByRole("button", { name }).click();

test("Embed shows the scene, and gives lines to copy that open it", async ({ page }) => {
  await at(page, "home", 4, "&seed=7");
  await page.locator("#link-n1-n2").focus();
  await page.keyboard.press("Space");
  await share(page);
  await page.locator("#embed-replays").uncheck();
  await expect(page.frameLocator(".slide-preview iframe").locator(".link.cut")).toHaveCount(1, { timeout: 20_000 });
  const code = page.locator("#embed-code");
  const copied = {};
  for (const name of ["Web page", "reveal.js", "Slidev", "Markdown"]) {
    await embedIn(page, name);
    copied[name] = await code.inputValue();
  }
  expect(copied["Slidev"]).toMatch(/^---\nlayout: iframe\nurl: "http:.*mode=present.*"\n---\n$/);
  expect(copied.Markdown).toMatch(/^\[Five copies of one number\]\(http:[^)]*#s=[^)]*\)$/);
  // Pasted into pages of somebody else.
  const article = await host(copied["Web page"]);
  await page.goto(article.url);
  await expect(page.frameLocator("iframe").locator(".link.cut")).toHaveCount(1, { timeout: 20_000 });
  await article.stop();
  const slide = await host(copied["reveal.js"].replace("data-src", "src"));
  await page.goto(slide.url);
  await expect(page.frameLocator("iframe").locator(".scene.present")).toBeVisible({ timeout: 20_000 });
  await slide.stop();
});

test("a link and a slide carry the cluster that was built, and the slide's switch keeps it", async ({ page }) => {
  const mode = (root, name) => root.getByRole("button", { name: new RegExp(`^${name}`) });
  await open(page);
  await pause(page);
  await page.getByRole("button", { name: "More nodes" }).click();
  await expect(node(page, "n6")).toBeVisible();
  await details(page, "All settings");
  await page.getByRole("button", { name: "Add client" }).click();
  await expect(page.locator(".stages")).toContainText("Carol");
  await mode(page, "AP").click();
  await expect(mode(page, "AP")).toHaveAttribute("aria-pressed", "true");
  await page.locator("#link-n1-n2").press("Space");
  // n1 is on the left until it is dragged past the rightmost node.
  const right = Math.max(...(await page.locator(".node .disc").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().right))));
  const stage = await page.locator(".stages").boundingBox();
  await stroke(page, [await middle(node(page, "n1").locator(".disc")), { x: right, y: stage.y + 60 }]);
  const isAsBuilt = async (root, chosen) => {
    await expect(mode(root, chosen)).toHaveAttribute("aria-pressed", "true", { timeout: 20_000 });
    await expect(root.locator("[id^=node-]")).toHaveCount(6);
    await expect(root.locator(".stages")).toContainText("Carol");
    await expect(root.locator("#link-n1-n2")).toHaveAttribute("aria-label", /cut/);
    const x = async (name) => (await middle(node(root, name).locator(".disc"))).x;
    await expect.poll(async () => (await x("n1")) - (await x("n3"))).toBeGreaterThan(50);
  };
  await isAsBuilt(page, "AP");
  await page.locator("#share").click();
  const link = await page.locator("#share-link").inputValue();
  await page.getByRole("button", { name: /^Embed/ }).click();
  await page.locator("#embed-replays").uncheck();
  const slide = await host((await page.locator("#embed-code").inputValue()).replace("data-src", "src"));
  await page.goto(slide.url);
  const frame = page.frameLocator("iframe");
  await isAsBuilt(frame, "AP");
  await mode(frame, "CP").click();
  await isAsBuilt(frame, "CP");
  await slide.stop();
  await page.goto(link);
  await isAsBuilt(page, "AP");
});

test("the first screen is shared with its story", { tag: "@rare" }, async ({ page }) => {
  await open(page);
  await page.locator("#play").click();
  await share(page);
  await expect(page.frameLocator(".slide-preview iframe").locator("#story")).toContainText("Pull the cable", { timeout: 20_000 });
});

test("a still is a picture of its own, as SVG and as PNG", async ({ page }) => {
  await at(page, "home", 4);
  await share(page, /^Figure/);
  const saved = async (name) => {
    const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]);
    return readFile(await file.path());
  };
  const svg = (await saved("Save .svg")).toString();
  await page.getByRole("button", { name: "PNG", exact: true }).click();
  const png = await saved("Save .png");
  expect(png.subarray(1, 4).toString()).toBe("PNG");
  expect(svg, "with the cards, which are HTML on the stage").toContain(">Alice</text>");
  await page.setContent(`<img src="data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}" />`);
  const width = await page.locator("img").evaluate((image) => image.decode().then(() => image.naturalWidth));
  expect(width, "it can be read without the page").toBeGreaterThan(400);
  expect(png.length).toBeGreaterThan(10_000);
});
