// The page in a frame that may run scripts and nothing else, from a host that does not know WebAssembly's type. Every button works
// there or says why not. A form that the browser has blocked would be an error in the console, and none is expected.
import { details, playTo } from "./desk.mjs";
import { dist } from "./environment.mjs";
import { test as base, expect } from "./page.mjs";
import { serve } from "./server.mjs";

const test = base.extend({
  server: [
    async ({}, use) => {
      const server = await serve(dist, { ".wasm": "application/octet-stream" });
      await use(server);
      await server.stop();
    },
    { scope: "worker" },
  ],
  /** Opens the page in such a frame, which may do `more` if that is said; resolves to the frame. */
  framed: async ({ page, embed }, use) => {
    // What a lesson rests on lies elsewhere, and no test goes there.
    await page.context().route(/^https:/, (route) => route.abort());
    await use(async (query, more = "") => {
      await embed(`sandbox="allow-scripts ${more}" width="1280" height="720"`, query);
      return page.frames().at(-1);
    });
  },
});

test.use({ allowed: ["Download is disallowed", "Blocked opening", "Clipboard API"] });

test("each dialog closes", { tag: "@rare" }, async ({ framed }) => {
  const frame = await framed("?scenario=explore");
  await details(frame, "All settings");
  for (const name of ["Partition…", "Share", "Keyboard", "Preferences", "Second run"]) {
    await frame.getByRole("button", { name, exact: true }).click();
    await frame.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    await expect(frame.getByRole("dialog")).toHaveCount(0);
  }
});

test("a post is posted and a page saved, by the button and by Enter", async ({ framed }) => {
  const frame = await framed("?scenario=small-apps");
  await playTo(frame, 1);
  const alice = frame.locator(".client-app", { hasText: "Alice’s" });
  for (const [app, label, button] of [["feed", "Say something", "Post"], ["page", "Rewrite the page", "Save"]]) {
    await alice.getByLabel("App").selectOption(app);
    const field = alice.getByLabel(label);
    await field.fill("Rain today");
    await field.press("Enter");
    await expect(field).toHaveValue("");
    await field.fill("Sun tomorrow");
    await alice.getByRole("button", { name: button }).click();
    await expect(field).toHaveValue("");
    await expect(alice.locator(".status")).not.toHaveText("No requests yet");
  }
});

test("a scenario runs, by Enter and by the button", { tag: "@rare" }, async ({ framed }) => {
  const frame = await framed("?page=runs");
  const seed = frame.getByLabel("Seed, or a range");
  await seed.fill("7");
  await seed.press("Enter");
  await expect(frame.locator("#trace-hash")).toBeVisible();
  const first = await frame.locator("#trace-hash").textContent();
  await seed.fill("8");
  await frame.getByRole("button", { name: "Run" }).click();
  await expect(frame.locator("#trace-hash")).not.toHaveText(first);
});

test("a run that cannot be saved is there as a text, and that opens again", async ({ page, framed }) => {
  const frame = await framed("?scenario=small-apps");
  await playTo(frame, 1);
  await frame.locator("#share").click();
  const link = await frame.locator("#share-link").inputValue();
  await frame.getByRole("button", { name: "Copy the link" }).click();
  await expect(frame.getByText("The link is selected: copy it by hand")).toBeVisible();
  page.on("download", () => expect(null, "no file comes here").toBe("a file"));
  await frame.getByRole("button", { name: "Save the run as a file" }).click();
  await expect(frame.getByText("Saving netsplit-run.txt to your downloads")).toBeVisible();
  const text = await frame.locator("#run-text").inputValue();
  expect(link.endsWith(`#${text}`)).toBe(true);
  const file = { name: "mine.txt", mimeType: "text/plain", buffer: Buffer.from(text) };
  await frame.getByLabel("Open a saved run").setInputFiles(file);
  await expect(frame.getByRole("dialog")).toHaveCount(0);
});

test("a window of its own opens, or its address is told", { tag: "@rare" }, async ({ page, framed }) => {
  const out = (frame) => frame.getByRole("link", { name: "Open in its own window" });
  // The way out is there where a frame is small.
  const small = async (more) => {
    const frame = await framed("?scenario=explore&embed=1", more);
    await page.locator("iframe").evaluate((frame) => Object.assign(frame, { width: 480, height: 270 }));
    return frame;
  };
  const frame = await small();
  const address = await out(frame).evaluate((link) => link.href);
  await out(frame).click();
  await expect(frame.getByRole("dialog")).toContainText("does not allow new windows");
  await expect(frame.locator("#elsewhere")).toHaveValue(address);
  const free = await small("allow-popups");
  const [popup] = await Promise.all([page.waitForEvent("popup"), out(free).click()]);
  await expect(popup.locator("#node-n1")).toBeVisible();
  await expect(free.getByRole("dialog")).toHaveCount(0);
});

test("a lesson's source is told where it cannot be opened, and what was done is not kept", { tag: "@rare" }, async ({ framed }) => {
  const frame = await framed("?lesson=cart&step=shop");
  await frame.getByText("Sources").click();
  const source = frame.locator(".sources a").first();
  const address = await source.evaluate((link) => link.href);
  await source.click();
  await expect(frame.locator("#elsewhere")).toHaveValue(address);
  const list = await framed("?page=lessons");
  await expect(list.getByText("Your progress is not saved")).toBeVisible();
});

/** The buttons that leave the page, which would end a script that clicks the others. */
const LEAVE = ["Open in Playground", "Present this run"];

test("a lesson's run opens in the playground", { tag: "@rare" }, async ({ framed }) => {
  const frame = await framed("?lesson=cart");
  await frame.getByRole("button", { name: LEAVE[0] }).click();
  await expect(frame.getByRole("region", { name: "Playground" })).toBeVisible();
});

for (const query of ["", "?scenario=small-apps", "?lesson=cart", "?page=runs"]) {
  test(`the browser blocks nothing that a button does at ${query || "the first screen"}`, { tag: "@rare" }, async ({ framed }) => {
    const frame = await framed(query);
    // The still picture that comes first has no keys.
    await expect(frame.getByRole("button").first()).toBeVisible();
    expect(await frame.evaluate(clickAll, LEAVE)).not.toEqual([]);
  });
}

/** Clicks every button that can be seen, once each by name and except some, and gives their names. What is blocked is an error in the console. */
async function clickAll(except) {
  const name = (button) => button.getAttribute("aria-label") ?? button.textContent.trim();
  const clicked = [];
  const isDue = (button) => button.checkVisibility() && ![...except, ...clicked].includes(name(button));
  const next = () => [...document.querySelectorAll("button:enabled")].find(isDue);
  for (let button = next(); button && clicked.length < 100; button = next()) {
    clicked.push(name(button));
    button.click();
    for (let at = 0; at < 3; at += 1) await new Promise((resolve) => requestAnimationFrame(resolve));
    document.querySelector("dialog")?.close();
  }
  return clicked;
}
