// Three scenes in a deck with reveal.js, driven by a remote: a press goes through the steps of each scene and then on, wherever the focus is.
import { VERSIONS, deck } from "./host.mjs";
import { expect } from "./page.mjs";
import { rareUnless } from "./tags.mjs";
import { joined, pressUntil, test } from "./talk.mjs";

/** The ways to press in a deck: what remotes and keyboards send, and its own arrows. */
const WAYS = {
  PageDown: [(page) => page.keyboard.press("PageDown"), (page) => page.keyboard.press("PageUp")],
  arrows: [(page) => page.keyboard.press("ArrowRight"), (page) => page.keyboard.press("ArrowLeft")],
  Space: [(page) => page.keyboard.press("Space"), (page) => page.keyboard.press("Shift+Space")],
  clicks: [(page) => page.locator(".controls .navigate-right").click(), (page) => page.locator(".controls .navigate-left").click()],
};

/** A way for each of the three scenes. */
const TALKS = [
  { version: 6, ways: ["PageDown", "PageDown", "PageDown"] },
  { version: 6, ways: ["PageDown", "PageDown", "PageDown"], clicks: true },
  { version: 6, ways: ["arrows", "Space", "arrows"], clicks: true },
  ...VERSIONS.map((version) => ({ version, ways: ["arrows", "Space", "clicks"] })),
];

for (const { version, ways, clicks } of TALKS) {
  const after = clicks ? ", with a click into each scene" : "";
  test(`${ways.join(", ")} drive reveal.js ${version}${after}: from the first slide to the last, and back`, rareUnless(String(version) === "6" && ways[0] === "arrows" && !clicks), async ({ page, talk }) => {
    const { frame, slide } = await talk({ version });
    const counts = [];
    for (const at of [1, 2, 3]) {
      const on = () => WAYS[ways[at - 1]][0](page);
      await pressUntil(page, on, async () => (await slide()) === at);
      await expect(frame(at).locator("#node-n1")).toBeVisible();
      if (at === 2) await expect(frame(at).locator("#step-title"), "it begins with its first step").toHaveText("Choosing consistency");
      if (clicks) await frame(at).locator(".stage, .scene").first().click({ position: { x: 4, y: 4 } });
      await joined(page);
      counts.push(await pressUntil(page, on, async () => (await slide()) > at));
    }
    expect(await slide()).toBe(4);
    // A story of a cut, both sides answering and the mended cable; a question and its run; a run.
    expect(counts[0]).toBeGreaterThanOrEqual(4);
    expect(counts[1]).toBeGreaterThanOrEqual(3);
    expect(counts[2]).toBeGreaterThanOrEqual(1);
    await pressUntil(page, async () => WAYS[ways[Math.max(0, (await slide()) - 2)]][1](page), async () => (await slide()) === 0);
  });
}

test("a menu that a click has opened is in nobody's way", { tag: "@rare" }, async ({ page, talk }) => {
  for (const key of ["PageDown", "ArrowRight"]) {
    const { frame, slide } = await talk({ at: "#/3" });
    await expect(frame(3).locator("#node-n1")).toBeVisible();
    await joined(page);
    await frame(3).locator("#node-n1").click();
    await expect(frame(3).locator(".menu")).toBeVisible();
    await page.keyboard.press(key);
    await expect(frame(3).locator(".menu")).toHaveCount(0);
    await pressUntil(page, () => page.keyboard.press(key), async () => (await slide()) === 4);
  }
});

test("who tabs through a scene has the arrows and Space for what is in it", { tag: "@rare" }, async ({ page, talk }) => {
  const { frame, slide } = await talk({ at: "#/3" });
  await joined(page);
  await frame(3).locator("#node-n1").click();
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  await frame(3).locator("#node-n1").focus();
  await page.keyboard.press("ArrowRight");
  await expect(frame(3).locator("#node-n1")).not.toBeFocused();
  const play = frame(3).locator("#play");
  await play.focus();
  const before = await play.getAttribute("aria-label");
  await page.keyboard.press("Space");
  await expect(play).not.toHaveAttribute("aria-label", before);
  expect(await slide()).toBe(3);
});

test("a press back takes back what the last one did", { tag: "@rare" }, async ({ page, talk }) => {
  const { frame, slide } = await talk();
  await page.keyboard.press("PageDown");
  const story = frame(1).locator("#story");
  await expect(story).toBeVisible();
  await joined(page);
  await page.keyboard.press("PageDown");
  await expect(story).toContainText("the minority waits");
  await page.keyboard.press("PageDown");
  await expect(story).toContainText("Both sides acknowledge");
  await page.keyboard.press("PageUp");
  await expect(story).toContainText("the minority waits");
  await page.keyboard.press("PageUp");
  await expect(story).toContainText("Pull the cable");
  await page.keyboard.press("PageUp");
  await expect.poll(slide).toBe(0);
});

for (const version of VERSIONS) {
  test(`reveal.js ${version}: behind a black screen nothing is used up and nothing moves, whatever has the focus`, { tag: "@rare" }, async ({ page, talk }) => {
    const { frame, slide } = await talk({ at: "#/3", version });
    const play = frame(3).locator("#play");
    await expect(frame(3).locator("#node-n1")).toBeVisible();
    await joined(page);
    for (const clicks of [false, true]) {
      if (clicks) await frame(3).locator(".scene").click({ position: { x: 4, y: 4 } });
      if ((await play.getAttribute("aria-label")) === "Play") await play.click();
      await expect(play).toHaveAttribute("aria-label", "Pause");
      await page.keyboard.press(".");
      await expect(page.locator(".reveal.paused")).toBeVisible();
      await expect(play).toHaveAttribute("aria-label", "Play");
      for (const key of ["PageDown", "ArrowRight", "Space", "PageUp"]) await page.keyboard.press(key);
      await page.evaluate(() => window.flushMessages());
      expect(await slide()).toBe(3);
      await expect(play).toHaveAttribute("aria-label", "Play");
      await page.keyboard.press(".");
      await expect(play, "it goes on where it was").toHaveAttribute("aria-label", "Pause");
    }
  });
}

test("fragments after a scene come after its steps, and go before them", { tag: "@rare" }, async ({ page, talk }) => {
  const html = deck().replace("</iframe></section>", '</iframe><p class="fragment">Therefore</p></section>');
  const { frame, slide } = await talk({ html, at: "#/1" });
  const [story, fragment] = [frame(1).locator("#story"), page.locator(".fragment")];
  await expect(story).toBeVisible();
  await joined(page);
  await pressUntil(page, () => page.keyboard.press("PageDown"), () => fragment.evaluate((it) => it.classList.contains("visible")));
  const end = await story.locator(".happened").textContent();
  expect(end).not.toBe("");
  await page.keyboard.press("PageUp");
  await expect(fragment).not.toHaveClass(/visible/);
  await expect(story.locator(".happened")).toHaveText(end);
  expect(await slide()).toBe(1);
});

test("a deck in a module: with the script alone its remote works, and with the plugin all of it", { tag: "@rare" }, async ({ page, talk }) => {
  for (const [plugins, press] of [["", "PageDown"], ["", "ArrowRight"], ["NetsplitDeck", "click"]]) {
    const html = deck().replace(
      /<script src="\/reveal\/reveal.js">[\s\S]*/,
      `<script src="/netsplit/netsplit-deck.js"></script><script type="module">
         import Reveal from "/reveal/reveal.mjs";
         await Reveal.initialize({ hash: false, transition: "none", plugins: [${plugins}] });
         slide = () => Reveal.getIndices().h;
       </script><script>var slide;</script>`,
    );
    const { frame } = await talk({ html, at: "#/1" });
    await expect(frame(1).locator("#story")).toBeVisible();
    // Without the plugin, scenes report no steps: the script only needs to have heard that they are ready.
    if (plugins) await joined(page);
    else await page.waitForFunction(() => window.isSceneReady());
    if (press === "click") await page.locator(".controls .navigate-right").click();
    else await page.keyboard.press(press);
    await expect(frame(1).locator("#story")).toContainText("the minority waits");
    expect(await page.evaluate(() => slide())).toBe(1);
  }
});

test("a bare frame hands keys on once somebody has clicked into it", { tag: "@rare" }, async ({ page, talk }) => {
  for (const key of ["PageDown", "ArrowRight"]) {
    const { frame, slide } = await talk({ html: deck("") });
    await page.keyboard.press(key);
    await expect(frame(1).locator("#node-n1")).toBeVisible();
    await page.keyboard.press(key);
    expect(await slide(), "reveal.js takes the key before the scene").toBe(2);
    await page.keyboard.press("PageUp");
    await frame(1).locator(".scene").click({ position: { x: 4, y: 4 } });
    // Without the deck's script, a scene does not report its steps.
    await pressUntil(page, () => page.keyboard.press(key), async () => (await slide()) === 2, 700);
  }
});

test("printed, each scene is a still", { tag: "@rare" }, async ({ page, talk }) => {
  await talk({ at: "?view=print" });
  await page.emulateMedia({ media: "print" });
  for (const at of [0, 1, 2]) {
    await expect(page.frameLocator("iframe").nth(at).locator("#node-n1")).toBeVisible();
  }
});

test("a remote takes a lesson under load through its runs and its goal, and then turns the slide", async ({ page, talk }) => {
  const html = deck().replace(/mode=present&[^"]*/, "mode=present&lesson=retry-storms&step=1-4");
  const { frame, slide } = await talk({ html, at: "#/1" });
  await expect(frame(1).locator(".load-stage")).toBeVisible();
  await joined(page);
  const title = (text) => frame(1).locator("#step-title").filter({ hasText: text });
  const results = [
    frame(1).locator(".load-scene.is-playing"),
    frame(1).locator(".meant").filter({ hasText: "retry storm" }),
    title("Why it lasts"),
    title("Break the loop"),
    frame(1).locator(".reached").filter({ hasText: "retry budget" }),
  ];
  // These runs are simulated in the background. A press that didn't wait for the last one's result could skip it.
  for (const result of results) {
    await expect(frame(1).locator(".load-scene")).toHaveAttribute("aria-busy", "false", { timeout: 60_000 });
    await page.keyboard.press("PageDown");
    await expect(result).toBeAttached({ timeout: 60_000 });
    expect(await slide()).toBe(1);
  }
  await pressUntil(page, () => page.keyboard.press("PageDown"), async () => (await slide()) === 2);
});
