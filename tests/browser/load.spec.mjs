// How the program comes: from hosts that do not send it as they should, beside what others put into the page, into old browsers.
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { dist } from "./environment.mjs";
import { expect, test } from "./page.mjs";
import { serve, serveText } from "./server.mjs";

const PROGRAM = "**/*.wasm";

/** Has a file sent as something else. */
async function sendAs(page, file, type, body) {
  await page.route(file, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "content-type": type }, body });
  });
}

// Later modules may still be on their way when a test ends.
test.afterEach(({ page }) => page.unrouteAll({ behavior: "ignoreErrors" }));

async function runs(page) {
  await expect(page.locator("#node-n1")).toBeVisible();
  await page.waitForFunction(() => performance.getEntriesByName("netsplit-moving").length > 0);
  await expect(page.locator("#trouble")).toBeHidden();
}

test("a host that has no type for programs", async ({ page }) => {
  await sendAs(page, PROGRAM, "application/octet-stream");
  await page.goto("./");
  await runs(page);
});

test("the frame and a still cluster are there before the program, and stay in place when it comes", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  let send;
  const sent = new Promise((resolve) => (send = resolve));
  await page.route(PROGRAM, (route) => sent.then(() => route.continue()));
  await page.goto("./", { waitUntil: "commit" });
  await expect(page.getByRole("progressbar")).toBeVisible();
  await expect(page.locator("#boot circle:visible")).toHaveCount(5);
  const boxes = (selector) => page.locator(selector).evaluateAll((all) => all.map((it) => it.getBoundingClientRect()).flatMap((it) => [it.x, it.y, it.width]));
  const still = await boxes("#boot :is(nav a, .boot-sheet, circle, .boot-panel)");
  send();
  await runs(page);
  await expect(page.locator("#boot")).toHaveCount(0);
  const real = await boxes("header nav a, .window, .node .disc, .side-panel");
  expect(real).toHaveLength(still.length);
  expect(Math.max(...real.map((value, at) => Math.abs(value - still[at])))).toBeLessThanOrEqual(4);
});

test.describe("what somebody else put into the page", () => {
  test.use({ allowed: ["elsewhere.invalid"] });

  test("is blocked, and the page is none the worse", async ({ page, baseURL }) => {
    await page.route(baseURL, async (route) => {
      const response = await route.fetch();
      const body = (await response.text()).replace("</body>", '<script src="https://elsewhere.invalid/count.js"></script></body>');
      await route.fulfill({ response, body });
    });
    await page.goto("./");
    await runs(page);
    await expect(page.locator('script[src*="elsewhere"]')).toHaveCount(1);
  });
});

test.describe("a cause is named", () => {
  test.use({ allowed: ["404", "MIME", "WebAssembly", "Failed to fetch", "ERR_FAILED"] });
  const trouble = (page) => expect(page.getByRole("alert"));

  test("the program is missing", async ({ page }) => {
    await page.route(PROGRAM, (route) => route.fulfill({ status: 404 }));
    await page.goto("./");
    await trouble(page).toContainText(/the host answers 404 for \.\/netsplit-page-\w+_bg\.wasm/);
  });

  test("the host sends a page in its place", async ({ page }) => {
    await sendAs(page, PROGRAM, "text/html", "<!doctype html>");
    await page.goto("./");
    await trouble(page).toContainText(/the host sends \.\/netsplit-page-\w+_bg\.wasm as text\/html/);
  });

  test("the host sends the script as plain text", async ({ page }) => {
    await sendAs(page, "**/netsplit-page-*.js", "text/plain");
    await page.goto("./");
    await trouble(page).toContainText(/the host sends \.\/netsplit-page-\w+\.js as text\/plain/);
  });

  test("the styles do not come, and fail before the page's body has arrived", async ({ page, baseURL }) => {
    // A script in the head holds up the body until the styles have failed.
    const failed = page.waitForEvent("requestfailed");
    await page.route("**/*.css", (route) => route.abort());
    await page.route("**/slow.js", async (route) => {
      await failed;
      await page.waitForTimeout(300);
      await route.fulfill({ contentType: "text/javascript", body: "" });
    });
    await page.route(baseURL, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replace("</head>", '<script src="slow.js"></script></head>') });
    });
    await page.goto("./");
    await trouble(page).toContainText("Its styles could not be loaded");
  });

  test("the styles do not come", async ({ page }) => {
    await page.route("**/*.css", (route) => route.abort());
    await page.goto("./");
    await trouble(page).toContainText("Its styles could not be loaded");
  });

  test("the browser is too old", async ({ page }) => {
    // As before there were rules within rules.
    await page.addInitScript(() => Object.defineProperty(CSSStyleRule.prototype, "cssRules", { get: () => undefined }));
    await page.goto("./");
    await trouble(page).toContainText("This browser is too old for it. Netsplit runs in Chrome and Edge from version 120 on");
  });
});

test("in a sandboxed frame it runs, or says which header its host leaves out", { tag: "@rare" }, async ({ browser }) => {
  const folder = await mkdtemp(join(tmpdir(), "netsplit-bare-"));
  await cp(dist, folder, { recursive: true });
  for (const isBare of [false, true]) {
    if (isBare) {
      const headers = await readFile(join(folder, "_headers"), "utf8");
      await writeFile(join(folder, "_headers"), headers.replace(/^ *Access-Control-Allow-Origin.*\n/m, ""));
    }
    const server = await serve(folder);
    const host = await serveText(`<iframe sandbox="allow-scripts" width="900" height="600" src="${server.url}"></iframe>`);
    const page = await browser.newPage();
    await page.goto(host.url.replace("127.0.0.1", "localhost"));
    const frame = page.frameLocator("iframe");
    if (isBare) await expect(frame.getByRole("alert")).toContainText("with the header Access-Control-Allow-Origin: *");
    else await expect(frame.locator("#node-n1")).toBeVisible();
    await page.close();
    await host.stop();
    await server.stop();
  }
  await rm(folder, { recursive: true });
});
