// The npm package: made from the built page, installed from its tarball, and used in a page as its readers would; and its element where
// others have moved or shut it in.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { dist } from "./environment.mjs";
import { host } from "./host.mjs";
import { expect, test } from "./page.mjs";
import { serve } from "./server.mjs";

/** Packs the page, installs the tarball in a new project, and returns that project's folder. */
function installed() {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-package-"));
  const npm = (...words) => execFileSync("npm", [...words, "--offline", "--no-audit", "--no-fund"], { cwd: folder, encoding: "utf8" });
  const tarball = npm("pack", dist, "--silent").trim().split("\n").at(-1);
  writeFileSync(join(folder, "package.json"), '{ "name": "an-article", "private": true }');
  npm("install", `./${tarball}`);
  return folder;
}

test("the element from the tarball shows a scene, and tells what happens in it", { tag: "@rare" }, async ({ page }) => {
  test.setTimeout(60_000);
  const folder = installed();
  const inside = join(folder, "node_modules/netsplit");
  expect(statSync(join(inside, "net-split.js")).size).toBeLessThanOrEqual(2_048);
  const files = (folder) => readdirSync(folder, { recursive: true }).filter((name) => statSync(join(folder, name)).isFile()).sort();
  expect(files(inside), "the package holds the whole page, with the files that hosts read").toEqual(files(dist).filter((name) => !/\.(br|gz)$/.test(name)));
  writeFileSync(
    join(folder, "index.html"),
    `<!doctype html><title>An article</title><script type="module" src="node_modules/netsplit/net-split.js"></script>
     <net-split lesson="the-cut" step="2" theme="dark" title="A cut"></net-split>
     <p style="height: 5000px"></p><net-split id="later" lesson="cart"></net-split><net-split id="asked" preview lesson="cart"></net-split>`,
  );
  writeFileSync(join(folder, "_headers"), "/*\n  X-Content-Type-Options: nosniff\n");
  const site = await serve(folder);
  await page.goto(site.url);
  const steps = page.evaluate(() => new Promise((done) => addEventListener("netsplit-step", ({ detail }) => detail.index === 3 && done(detail.id))));
  const frame = page.frameLocator("net-split:first-of-type iframe");
  await expect(frame.locator("#step-title")).toHaveText("Choosing consistency", { timeout: 20_000 });
  const { version } = JSON.parse(readFileSync(join(inside, "package.json"), "utf8"));
  const ready = await page.evaluate(() => new Promise((done) => {
    addEventListener("netsplit-ready", ({ detail }) => done(detail));
    document.querySelector("net-split").tell("hello");
  }));
  expect(ready, "the package has the page's version").toMatchObject({ version });
  await expect(page.locator("net-split iframe").first()).toHaveAttribute("title", "A cut");
  await page.locator("net-split").first().evaluate((element) => element.step(3));
  expect(await steps).toBe("refuse");
  const loaded = () => page.frames().filter((it) => it.url().includes("lesson=cart")).length;
  expect(loaded(), "what is far below loads only when it comes near").toBe(0);
  await page.locator("#later").scrollIntoViewIfNeeded();
  await expect.poll(loaded).toBe(1);
  await page.locator("#asked button").click();
  await expect.poll(loaded).toBe(2);
  await site.stop();
  rmSync(folder, { recursive: true });
});

test("a bundler that moves the element is told what it lacks, and then it works", async ({ page }) => {
  const script = readFileSync(join(dist, "net-split.js"), "utf8");
  const bundled = `data:text/javascript,${encodeURIComponent(script)}`;
  for (const src of ["/assets/index-1a2b3c4d.js", bundled]) {
    const site = await host(
      `<!doctype html><title>An article</title><script type="module" src="${src}"></script>
       <net-split id="lost" lesson="the-cut"></net-split><net-split id="scene.1" at="/netsplit/index.html" lesson="the-cut"></net-split>`,
      { "/assets/index-1a2b3c4d.js": script },
    );
    await page.goto(site.url);
    await expect(page.locator("#lost")).toHaveText('Say where Netsplit is: at="/netsplit/index.html"');
    const frame = page.frameLocator("net-split iframe");
    await expect(frame.locator("#step-title")).toHaveText("Partition the cluster");
    await expect(frame.locator("#notice"), "any id is a name").toHaveText("");
    await site.stop();
  }
});

test("in an article that is itself in a sandbox the element steers its scene", { tag: "@rare" }, async ({ page }) => {
  const article = `<!doctype html><title>An article</title><script type="module" src="/netsplit/net-split.js"></script><net-split lesson="the-cut"></net-split>`;
  const site = await host('<!doctype html><title>A site</title><iframe sandbox="allow-scripts" width="960" height="600" src="/article.html"></iframe>', { "/article.html": article });
  await page.goto(site.url);
  const inner = page.frameLocator("iframe");
  const scene = inner.frameLocator("net-split iframe");
  await expect(scene.locator("#step-title")).toHaveText("Partition the cluster");
  await inner.locator("net-split").evaluate((element) => element.step(3));
  await expect(scene.locator("#step-title")).not.toHaveText("Partition the cluster");
  await inner.locator("net-split").evaluate((element) => element.play());
  await expect(scene.locator("#play")).toHaveAttribute("aria-label", "Pause");
  await site.stop();
});
