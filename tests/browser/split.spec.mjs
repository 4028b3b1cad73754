// The release page has all code but that of its first screen in later modules. The test page has one module, so these are `@rare`.
import { readFile } from "node:fs/promises";
import { open } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const LATER = /netsplit-later-([a-z\d-]+)-\w+\.wasm$/;

const checkQuorum = (page) => page.getByRole("switch", { name: /^CheckQuorum/ });

/** Holds back the later modules until the function that it returns is called. */
async function holdBack(page) {
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  await page.route(LATER, (route) => released.then(() => route.continue()));
  return release;
}

/** Lets only these modules load: the files of any other fail. Each module's own file is named after it. */
async function allowOnly(page, modules) {
  await page.route(LATER, (route) => {
    const [, name] = route.request().url().match(LATER);
    return name.startsWith("chunk-") || modules.includes(name) ? route.continue() : route.abort();
  });
}

test("a module waits for all its files, even if another module has linked one in between", { tag: "@rare" }, async ({ page }) => {
  const loader = await readFile(new URL("../../xtask/src/split_loader.js", import.meta.url), "utf8");
  await page.addScriptTag({ type: "module", content: `${loader}\nglobalThis.loadModule = loadModule;` });
  await page.waitForFunction(() => globalThis.loadModule);
  const order = await page.evaluate(async () => {
    const emptyModule = new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]);
    const slow = Promise.withResolvers();
    globalThis.fetch = (file) => Promise.resolve(file === "slow" && slow.promise).then(() => new Response(emptyModule));
    const loaded = [];
    const program = { __indirect_function_table: { get: () => (name) => loaded.push(name) } };
    const load = (name, files) => globalThis.loadModule(files, () => program)(0, name);
    await load("first", ["shared"]);
    const second = load("second", ["slow", "shared", "own"]);
    await load("third", ["a", "b", "c"]);
    slow.resolve();
    await second;
    return loaded;
  });
  expect(order).toEqual(["first", "third", "second"]);
});

test("the playground fetches its own later code unasked, but not that of other pages", { tag: "@rare" }, async ({ page }) => {
  const fetched = [];
  page.on("request", (request) => fetched.push(...(request.url().match(LATER)?.slice(1) ?? [])));
  await open(page);
  await expect.poll(() => fetched.filter((name) => !name.startsWith("chunk-"))).toEqual(["playground"]);
});

test.describe(() => {
  test.use({ allowed: ["netsplit-later-", "Failed to fetch"] });
  const NEEDS = {
    "?scenario=minority-cut": ["runs"],
    "?scenario=show-lww-merge-2": ["runs", "leaderless"],
    "?scenario=backups-behind": ["runs", "library"],
    "?scenario=zab": ["runs", "consensus"],
    "?scenario=causality": ["runs", "diagrams"],
    "?lesson=the-cut": ["lessons"],
    "?lesson=the-cut&step=both-write": ["lessons", "leaderless"],
    "?embed=1&mode=present&lesson=zombie-leader&step=3": ["lessons"],
    "?lesson=retry-storms": ["lessons", "load"],
    "?page=load&scenario=retry-storm": ["load"],
  };
  for (const [address, modules] of Object.entries(NEEDS)) {
    test(`${address} is shown with the modules ${modules.join(" and ")} alone`, { tag: "@rare" }, async ({ page }) => {
      await allowOnly(page, modules);
      await page.goto(`./${address}`);
      await expect(page.locator("[id^=node-], .space-time svg, .load-stage svg").first()).toBeVisible({ timeout: 30_000 });
      await expect(page.locator("#trouble")).toBeHidden();
    });
  }

  test("a step whose protocol cannot be loaded says so, and opens at the next try", { tag: "@rare" }, async ({ page }) => {
    await allowOnly(page, ["lessons"]);
    await open(page, "?lesson=the-cut");
    await page.evaluate(() => {
      history.pushState(null, "", "?lesson=the-cut&step=both-write");
      dispatchEvent(new PopStateEvent("popstate"));
    });
    await expect(page.locator(".lesson .trouble")).toContainText("couldn’t be loaded");
    await page.unroute(LATER);
    await page.getByRole("button", { name: "Try again" }).click();
    await expect(page.locator(".lesson .trouble")).toHaveCount(0);
  });
});

test("the first partition plays and heals without later code, and a switch to AP waits for it", { tag: "@rare" }, async ({ page }) => {
  const release = await holdBack(page);
  await open(page);
  await page.getByRole("button", { name: "Cut it for me" }).click();
  await expect(page.locator("#both-answer")).toBeVisible({ timeout: 30_000 });
  await page.getByRole("button", { name: "Heal all" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("stepped down", { timeout: 30_000 });
  const available = page.getByRole("button", { name: /^AP\b/ });
  await available.click();
  await expect(page.locator(".frame > .loading")).toHaveText("Loading…");
  release();
  await expect(available).toHaveAttribute("aria-pressed", "true");
  await expect(page.locator(".loading")).toHaveCount(0);
});

test("a tab that is opened before its code has come waits for it", { tag: "@rare" }, async ({ page }) => {
  const release = await holdBack(page);
  await open(page);
  await page.getByRole("tab", { name: "Log" }).click();
  await expect(page.locator("#details")).toHaveText("Loading…");
  release();
  await expect(page.getByRole("group", { name: "Log view" })).toBeVisible();
});

test("presses that wait for later code add up", { tag: "@rare" }, async ({ page }) => {
  const release = await holdBack(page);
  await open(page);
  for (const name of ["More nodes", "More nodes", "More nodes", "Fewer nodes"]) await page.getByRole("button", { name }).click();
  await checkQuorum(page).click();
  await checkQuorum(page).click();
  release();
  await expect(page.locator(".setup-row.nodes output")).toHaveText("7");
  await expect(page.locator(".loading")).toHaveCount(0);
  await expect(checkQuorum(page)).not.toBeChecked();
});

test.describe(() => {
  test.use({ allowed: ["netsplit-later-", "Failed to fetch"] });
  test("a control whose change cannot be loaded goes back", { tag: "@rare" }, async ({ page }) => {
    await page.route(LATER, (route) => route.abort());
    await open(page);
    await checkQuorum(page).click();
    await expect(page.locator("#notice")).toContainText("couldn’t be loaded");
    await expect(checkQuorum(page)).not.toBeChecked();
    const menu = page.getByRole("combobox", { name: "Protocol or database" });
    await menu.selectOption("Leaderless");
    await expect(menu).toHaveValue("Raft");
    await page.unroute(LATER);
    await menu.selectOption("Leaderless");
    await expect(page.getByRole("button", { name: "Raise R" })).toBeVisible();
  });

  test("the playground goes on if another page cannot be loaded", { tag: "@rare" }, async ({ page }) => {
    await page.route(LATER, (route) => route.abort());
    await open(page);
    const lessons = page.getByRole("link", { name: "Lessons" });
    await lessons.click();
    await expect(page.locator("#notice")).toContainText("couldn’t be loaded");
    await page.getByRole("button", { name: "Cut it for me" }).click();
    await expect(page.locator("#both-answer")).toBeVisible({ timeout: 30_000 });
    await page.unroute(LATER);
    await lessons.click();
    await expect(page.locator("#first-election")).toBeVisible();
  });

  test("a saved cluster that cannot be loaded is kept for the next reload", { tag: "@rare" }, async ({ page }) => {
    await open(page);
    await page.getByRole("button", { name: "More nodes" }).click();
    await expect(page.locator("#node-n6")).toBeVisible();
    await page.route(LATER, (route) => route.abort());
    await page.reload();
    await expect(page.locator("#notice")).toContainText("Your cluster couldn’t be loaded");
    await expect(page.locator("#node-n5")).toBeVisible();
    await page.unroute(LATER);
    await page.reload();
    await expect(page.locator("#node-n6")).toBeVisible();
  });

  test("a dialog whose code cannot be loaded says so, and opens at the next try", { tag: "@rare" }, async ({ page }) => {
    await page.route(LATER, (route) => route.fulfill({ status: 404 }));
    await open(page);
    await page.getByRole("button", { name: "Share" }).click();
    await expect(page.locator(".loading")).toContainText("couldn’t be loaded");
    await page.unroute(LATER);
    await page.getByRole("button", { name: "Share" }).click();
    await expect(page.getByRole("dialog", { name: "Share or export" })).toBeVisible();
  });

  test("a module that an address needs and that cannot be loaded is reported", { tag: "@rare" }, async ({ page }) => {
    await page.route(LATER, (route) => route.fulfill({ status: 404 }));
    await page.goto("./?lesson=the-cut");
    await expect(page.locator("#trouble")).toContainText("Part of its program could not be loaded");
  });
});
