// A scene in somebody else's page: what its address says, and what the two say to each other.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { stroke, middle } from "./desk.mjs";
import { dist } from "./environment.mjs";
import { article } from "./host.mjs";
import { expect, test as base } from "./page.mjs";

const test = base.extend({
  /** Opens an article with a scene in it. */
  scene: async ({ page }, use) => {
    const opened = [];
    await use(async (query, options) => {
      const scene = await article(page, query, options);
      opened.push(scene);
      await expect.poll(() => scene.heard("ready"), { timeout: 20_000 }).not.toEqual([]);
      return scene;
    });
    for (const scene of opened) await scene.stop();
  },
});

const HOME = "scenario=home&start=4000";
const play = (frame) => frame.locator("#play");

test("it has no head and never scrolls, whatever its size, and the wheel stays the article's", async ({ page, scene }) => {
  for (const [width, height] of [[320, 256], [480, 270], [960, 540], [1600, 900]]) {
    const { frame, stop } = await scene(HOME, { width, height });
    await expect(frame.locator("#node-n1")).toBeVisible();
    await expect(frame.locator(".top")).toHaveCount(0);
    const root = frame.locator("html");
    expect(await root.evaluate((root) => [root.scrollHeight - root.clientHeight, root.scrollWidth - root.clientWidth])).toEqual([0, 0]);
    await page.mouse.move(150, 120);
    await page.mouse.wheel(0, 300);
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(200);
    await stop();
  }
});

test("a mouse cuts in any direction, and time goes on after that", { tag: "@rare" }, async ({ scene }) => {
  const { frame } = await scene("");
  await expect(frame.locator("#node-n1")).toBeVisible();
  const at = async (name) => middle(frame.locator(`#node-${name}`));
  const [n1, n3, n5] = [await at("n1"), await at("n3"), await at("n5")];
  const x = (n1.x + n5.x) / 2;
  await stroke(frame.owner().page(), [{ x, y: n5.y }, { x, y: n3.y }]);
  await expect(frame.locator("#story")).toContainText("the minority waits");
  await expect(play(frame)).toHaveAttribute("aria-label", "Pause");
});

test("modes: a slide has no help, a quiz no verdict, and exploring has all tools", { tag: "@rare" }, async ({ scene }) => {
  const slide = await scene("lesson=the-cut&step=3&mode=present");
  await expect(slide.frame.locator("#step-title")).toBeVisible();
  for (const hidden of [".recall", ".asides", "#step-line"]) await expect(slide.frame.locator(hidden).first()).toBeHidden();
  const quiz = await scene("lesson=the-cut&step=4&mode=quiz");
  await quiz.frame.locator("button.answer").first().click();
  await expect(quiz.frame.locator(".why").first()).toBeHidden();
  const free = await scene("lesson=the-cut&mode=explore");
  await expect(free.frame.getByRole("group", { name: "Network" })).toBeVisible();
  await expect(free.frame.getByText("You are on your own now")).toBeVisible();
});

test("controls: few with the CP | AP switch, all, or only what stops motion", async ({ scene }) => {
  const few = await scene(HOME);
  await expect(few.frame.getByRole("button", { name: "Start over" })).toBeVisible();
  await expect(few.frame.getByRole("group", { name: "Network" })).toHaveCount(0);
  await expect(few.frame.getByRole("button", { name: /^AP/ })).toBeVisible();
  const all = await scene(`${HOME}&controls=full`);
  await expect(all.frame.getByRole("group", { name: "Network" })).toBeVisible();
  await expect(all.frame.getByRole("slider", { name: "Moment of the run" })).toBeVisible();
  const none = await scene(`${HOME}&controls=0`);
  await expect(play(none.frame)).toBeVisible();
  await expect(none.frame.getByRole("button", { name: "Start over" })).toHaveCount(0);
});

test("on a slide the switch replays the same partition under AP", { tag: "@rare" }, async ({ scene }) => {
  const { frame } = await scene("scenario=show-zombie-leader&start=3150&mode=present");
  const mode = (name) => frame.getByRole("button", { name: new RegExp(`^${name}`) });
  await expect(mode("CP")).toHaveAttribute("aria-pressed", "true");
  await mode("AP").click();
  await expect(mode("AP")).toHaveAttribute("aria-pressed", "true");
  await expect(frame.locator("#node-n1")).not.toHaveAttribute("aria-label", /leader|follower/);
  await expect(frame.locator("#link-n1-n4")).toHaveAttribute("aria-label", /cut/);
});

test("Inspect opens the tabs in a frame that has none, and Hide gives their room back", { tag: "@rare" }, async ({ scene }) => {
  const { frame } = await scene(HOME);
  await expect(frame.getByRole("tablist")).toHaveCount(0);
  await frame.locator("#node-n2").press("Enter");
  await frame.getByRole("menuitem", { name: "Inspect", exact: true }).click();
  await expect(frame.getByRole("tabpanel", { name: "Inspect" }).getByRole("heading", { name: /n2/ }).first()).toBeInViewport();
  await frame.getByRole("button", { name: "Hide" }).click();
  await expect(frame.locator(".side-panel")).toBeHidden();
});

test("panels: notes, history, metrics and log are there if they are asked for", { tag: "@rare" }, async ({ scene }) => {
  const { frame } = await scene(`${HOME}&panels=history,metrics`);
  await expect(frame.locator("#node-n1"), "the stage stays in sight").toBeInViewport();
  await expect(frame.locator(".lanes")).toBeInViewport();
  await expect(frame.getByRole("heading", { name: "Losses and violations" })).toBeInViewport();
  const log = await scene(`${HOME}&panels=log`);
  await expect(log.frame.locator(".log-lines li").first()).toBeVisible();
  const bare = await scene("lesson=the-cut&panels=diagram");
  await expect(bare.frame.locator("#step-title")).toBeHidden();
});

test("autoplay, speed, start and end: it plays from a moment to another, and again with loop", async ({ page, scene }) => {
  const once = await scene("scenario=home&start=3000&end=3200&autoplay=True&speed=1");
  await expect.poll(() => once.heard("state").then((all) => all.map((it) => it.status).slice(-2))).toEqual(["playing", "paused"]);
  const last = (await once.heard("state")).at(-1);
  expect(last.t).toBeGreaterThanOrEqual(3200);
  expect(last.t).toBeLessThan(3400);
  const ever = await scene("scenario=home&start=3000&end=3200&autoplay=1&speed=1&loop=yes&api=1");
  for (const req of [1, 2, 3]) {
    await page.waitForTimeout(500);
    await ever.tell({ netsplit: 1, type: "get", what: "state", req });
    await expect.poll(() => ever.heard("result").then((all) => all.find((it) => it.req === req)?.value.status)).toBe("playing");
  }
});

test.describe("for readers who want no motion", () => {
  test.use({ contextOptions: { reducedMotion: "reduce" } });
  test("nothing plays by itself, unless the address asks for motion", { tag: "@rare" }, async ({ scene }) => {
    const still = await scene(`${HOME}&autoplay=1`);
    await expect(play(still.frame)).toHaveAttribute("aria-label", "Play");
    const moves = await scene(`${HOME}&autoplay=1&motion=full`);
    await expect(play(moves.frame)).toHaveAttribute("aria-label", "Pause");
  });
});

test("themes: one for projectors, and one with high contrast", { tag: "@rare" }, async ({ scene }) => {
  for (const [theme, paper] of [["projector", "rgb(255, 255, 255)"], ["contrast", "rgb(0, 0, 0)"], ["dark", "rgb(15, 23, 42)"]]) {
    const { frame, stop } = await scene(`${HOME}&theme=${theme}`);
    await expect(frame.locator(".scene")).toHaveCSS("background-color", paper);
    await stop();
  }
});

test("edit=0 and links=0: a diagram that is only watched, and no way out of the frame", { tag: "@rare" }, async ({ scene }) => {
  const { frame } = await scene("lesson=the-cut&edit=0&links=0");
  await frame.locator("#link-n1-n2").focus();
  await frame.locator("#link-n1-n2").press("Space");
  await expect(frame.locator(".link.cut")).toHaveCount(0);
  await expect(frame.getByRole("link", { name: "Open in its own window" })).toBeHidden();
});

test("answers=show marks the right one from the start", { tag: "@rare" }, async ({ scene }) => {
  const { frame } = await scene("lesson=the-cut&step=2&answers=show");
  await expect(frame.locator("button.answer.right")).toContainText("Write is rejected, Bob reads 1");
});

test("preview=1 runs nothing before its reader wants it", async ({ page }) => {
  const { frame, heard, stop } = await article(page, `${HOME}&preview=1`);
  await expect(frame.getByRole("button", { name: "Run" })).toBeVisible();
  expect(await heard("ready")).toEqual([]);
  await frame.getByRole("button", { name: "Run" }).click();
  await expect(frame.locator("#node-n1")).toBeVisible();
  await stop();
});

test("src shows a scenario of the article's own, and says what is wrong with one", { tag: "@rare" }, async ({ scene }) => {
  const scenario = await readFile(join(dist, "scenarios", "append-once.bin"));
  const files = { "/mine.bin": scenario, "/mine.json": '{"id": 1}', "/other.bin": "nothing", "/large.bin": "x".repeat(300_000) };
  const mine = await scene("src=/mine.bin", { files });
  await expect(mine.frame.locator("#node-n1")).toBeVisible();
  const wrong = {
    "/mine.json": "The page reads the file beside it that ends in .bin",
    "/other.bin": "/other.bin is no compiled scenario",
    "/large.bin": "/large.bin has 292 kB, and a scenario has 256 at most",
  };
  for (const [file, words] of Object.entries(wrong)) {
    const { frame, stop } = await scene(`src=${file}`, { files });
    await expect(frame.getByText(words)).toBeVisible();
    await stop();
  }
});

test("what is wrong in an address is told in the frame, by message and in the console, but not on a slide", async ({ page, scene }) => {
  const warnings = [];
  page.on("console", (message) => message.type() === "warning" && warnings.push(message.text()));
  const wrong = "Theme=dark&autoplay=sometimes&utm_source=news";
  const { frame, heard } = await scene(`${HOME}&${wrong}`);
  await expect(frame.locator("#notice")).toContainText("Did you mean “theme”");
  expect((await heard("error")).map((it) => it.code)).toEqual(["address", "address"]);
  expect(warnings.filter((text) => text.startsWith("Netsplit:"))).toHaveLength(2);
  const slide = await scene(`${HOME}&${wrong}&mode=present`);
  await expect(slide.frame.locator("#node-n1")).toBeVisible();
  await expect(slide.frame.locator("#notice")).toHaveCount(0);
});

test("resize: the height that suits the width, in the host's dialect", { tag: "@rare" }, async ({ scene }) => {
  const dialects = {
    netsplit: { netsplit: 1, type: "resize", width: 960, height: 540 },
    embedly: { context: "iframe.resize", height: 540, margin: 0 },
    lti: { subject: "lti.frameResize", height: 540 },
    height: { height: 540 },
  };
  for (const [name, message] of Object.entries(dialects)) {
    const { all, stop } = await scene(`${HOME}&resize=${name}`);
    await expect.poll(all).toContainEqual(expect.objectContaining(message));
    await stop();
  }
});

test("resize: hosts that read JSON text find the frame by its address, whatever a lesson has made of that since", { tag: "@rare" }, async ({ page, scene }) => {
  for (const [name, words] of [["embedly", { context: "iframe.resize" }], ["lti", { subject: "lti.frameResize" }]]) {
    const { frame, all, stop } = await scene(`lesson=the-cut&resize=${name}`);
    await expect(frame.locator("#step-title")).toBeVisible();
    const src = await page.evaluate(() => document.getElementById("scene").src);
    const told = () => all().then((all) => all.filter((it) => typeof it === "string").map((it) => JSON.parse(it)));
    for (const [width, height] of [[960, 540], [640, 360]]) {
      await page.evaluate((width) => (document.getElementById("scene").width = width), width);
      await expect.poll(told).toContainEqual(expect.objectContaining({ ...words, height, ...(name === "embedly" && { src }) }));
    }
    await stop();
  }
});

test("the host steers it by messages, and is told what happens", async ({ scene }) => {
  const { frame, heard, tell } = await scene("lesson=the-cut&api=1&id=scene.1%23%C3%A4");
  const ask = async (type, more, number = Math.floor(Math.random() * 1e9)) => {
    await tell({ netsplit: 1, type, req: number, ...more });
    const answer = () => Promise.all([heard("result"), heard("error")]).then((all) => all.flat().find((it) => it.req === number));
    await expect.poll(answer).toBeTruthy();
    return answer();
  };
  expect((await heard("ready"))[0]).toMatchObject({ id: "scene.1#ä", protocol: [1], lesson: "the-cut", steps: 11, embed: true });
  await ask("step", { to: "predict-c" });
  await expect(frame.locator("#step-title")).toHaveText("Choosing consistency");
  expect((await heard("step")).at(-1)).toMatchObject({ index: 2, id: "predict-c", title: "Choosing consistency", count: 11 });
  await ask("step", { by: 1 });
  await ask("play");
  await expect(play(frame)).toHaveAttribute("aria-label", "Pause");
  await ask("pause");
  expect((await ask("get", { what: "state" })).value).toMatchObject({ status: "paused", step: 3 });
  await ask("reset");
  await expect(frame.locator("#step-title")).toHaveText("Partition the cluster");
  expect(await ask("step", { to: 99 })).toMatchObject({ type: "error", code: "order" });
  expect(await ask("set", { theme: "blue" })).toMatchObject({ type: "error", code: "order" });
  await ask("set", { theme: "dark", controls: "full", speed: 2 });
  await expect(frame.locator(".scene")).toHaveCSS("background-color", "rgb(15, 23, 42)");
  expect((await ask("get", { what: "svg" })).value).toContain("<svg");
});

test("the host cuts, heals, crashes and asks, and sees what that did", async ({ scene }) => {
  const { frame, heard, tell } = await scene(`${HOME}&api=1`);
  const say = (type, more) => tell({ netsplit: 1, type, ...more });
  await say("fault", { op: "partition", groups: [["n1", "n2"], ["n3", "n4", "n5"]] });
  const pieces = frame.locator(".sheet .piece");
  await expect(pieces).toHaveCount(2);
  await say("fault", { op: "healAll" });
  await expect(frame.locator(".link.cut")).toHaveCount(0);
  await say("fault", { op: "crash", node: "n4" });
  await expect(frame.locator('[data-node="n4"]')).toHaveClass(/down/);
  await say("fault", { op: "restart", node: "n4" });
  await say("fault", { op: "cut", a: "Alice", b: "n1" });
  await say("op", { kind: "write", client: "Bob", key: "x", value: 99 });
  await say("play");
  await expect(frame.locator("#client-Bob, #client-c2").first()).toBeAttached();
  await say("seek", { t: 1000 });
  await say("get", { what: "metrics", req: 5 });
  await expect.poll(() => heard("result")).toContainEqual(expect.objectContaining({ req: 5, value: expect.objectContaining({ refused: 0 }) }));
  await say("fault", { op: "crash", node: "n9", req: 6 });
  await expect.poll(() => heard("error")).toContainEqual(expect.objectContaining({ req: 6, code: "order" }));
  await say("load", { lesson: "cart" });
  await expect(frame.locator("#step-title")).toBeVisible({ timeout: 20_000 });
});

test("the host may call Alice by her former name", { tag: "@rare" }, async ({ scene }) => {
  const { frame, heard, tell } = await scene("scenario=cart-set&api=1");
  await tell({ netsplit: 1, type: "op", kind: "read", client: "Ann", key: "cart", req: 1 });
  await tell({ netsplit: 1, type: "fault", op: "cut", a: "Ann", b: "n1", req: 2 });
  await tell({ netsplit: 1, type: "op", kind: "read", client: "Anne", key: "cart", req: 3 });
  await expect.poll(async () => (await heard("error")).map(({ req }) => req)).toEqual([3]);
  expect((await heard("result")).map(({ req }) => req)).toEqual([1, 2]);
  await expect(frame.locator("#client-Alice, #client-c1").first()).toBeAttached();
});

test("a page that the address names is told answers, events and links; others are not", { tag: "@rare" }, async ({ page, scene }) => {
  const unnamed = await scene("lesson=the-cut&step=2&api=1");
  await unnamed.frame.locator("button.answer").nth(2).click();
  await unnamed.tell({ netsplit: 1, type: "get", what: "share", req: 1 });
  await expect.poll(() => unnamed.heard("error")).toContainEqual(expect.objectContaining({ req: 1, code: "origin" }));
  expect(await unnamed.heard("predict")).toEqual([]);
  // The next server has another port, so its address is only known once it is there.
  const query = "lesson=the-cut&step=2&api=1&origin=";
  const named = await scene(query);
  const origin = new URL(named.url).origin;
  await page.evaluate((src) => (document.getElementById("scene").src = src), `/netsplit/?embed=1&${query}${encodeURIComponent(origin)}`);
  await expect(named.frame.locator("button.answer").nth(2)).toBeVisible();
  await named.tell({ netsplit: 1, type: "subscribe", events: ["faults", "decisions"] });
  await named.frame.locator("button.answer").nth(2).click();
  await expect.poll(() => named.heard("predict")).toContainEqual(expect.objectContaining({ question: "predict-c", choice: 2 }));
  await named.tell({ netsplit: 1, type: "get", what: "share", req: 2 });
  await expect.poll(() => named.heard("result").then((all) => all.find((it) => it.req === 2)?.value)).toContain("#s=");
  await named.tell({ netsplit: 1, type: "step", by: 1 });
  await named.tell({ netsplit: 1, type: "play" });
  await expect.poll(() => named.heard("event"), { timeout: 20_000 }).not.toEqual([]);
  await named.tell({ netsplit: 1, type: "get", what: "history", req: 3 });
  await expect.poll(() => named.heard("result").then((all) => all.find((it) => it.req === 3)?.value)).toBeInstanceOf(Array);
  await named.tell({ netsplit: 1, type: "step", to: "what-ann-knows" });
  await named.frame.locator("button.answer").first().click();
  await expect.poll(() => named.heard("answer")).toContainEqual(expect.objectContaining({ correct: false, attempt: 1 }));
  await named.tell({ netsplit: 1, type: "step", to: "in-your-words" });
  await expect(named.frame.locator("#own-words")).toBeVisible();
  await named.frame.locator("#next").click();
  await expect.poll(() => named.heard("complete")).toContainEqual(expect.objectContaining({ lesson: "the-cut", score: 1, max: 3 }));
});

test("who may not steer, says too much or comes too often is told so", async ({ page, scene }) => {
  const { heard, tell } = await scene(HOME);
  const codes = () => heard("error").then((all) => all.map((it) => it.code));
  await tell({ netsplit: 1, type: "play" });
  await expect.poll(codes).toEqual(["api"]);
  await tell({ netsplit: 1, type: "hello", more: "x".repeat(70_000) });
  await expect.poll(codes).toEqual(["api", "size"]);
  await page.evaluate(() => {
    const { contentWindow } = document.getElementById("scene");
    // With its clock stopped, all of them arrive within the same second.
    const now = contentWindow.performance.now();
    contentWindow.performance.now = () => now;
    for (let at = 0; at < 80; at++) contentWindow.postMessage({ netsplit: 1, type: "nothing" }, "*");
  });
  await expect.poll(codes, "kinds that are not known are left alone").toEqual(["api", "size", "rate"]);
  const other = await article(page, `${HOME}&api=1&origin=https://slides.example`);
  await expect(other.frame.locator("#node-n1")).toBeVisible();
  await other.tell({ netsplit: 1, type: "play" });
  await expect(play(other.frame)).toHaveAttribute("aria-label", "Play");
  await other.stop();
});

test("slide:start plays and slide:stop pauses; entered again, it goes on or starts over", { tag: "@rare" }, async ({ scene }) => {
  const { frame, tell } = await scene(HOME);
  await tell("slide:start");
  await expect(play(frame)).toHaveAttribute("aria-label", "Pause");
  await tell("slide:stop");
  await expect(play(frame)).toHaveAttribute("aria-label", "Play");
  const over = await scene("scenario=home&start=2000&again=start-over&api=1");
  await over.tell("slide:start");
  await expect(play(over.frame)).toHaveAttribute("aria-label", "Pause");
  await over.tell({ netsplit: 1, type: "fault", op: "cut", a: "n1", b: "n2" });
  await expect(over.frame.locator(".link.cut")).toHaveCount(1);
  await over.tell("slide:stop");
  await expect(over.frame.locator(".link.cut"), "what was done is gone").toHaveCount(0);
  await over.tell({ netsplit: 1, type: "get", what: "state", req: 1 });
  await expect.poll(() => over.heard("result")).toContainEqual(expect.objectContaining({ value: expect.objectContaining({ t: 2000 }) }));
});

test("out of sight it stands still, and goes on when it is seen again", async ({ page, scene }) => {
  const { heard } = await scene(`${HOME}&autoplay=1`);
  const last = () => heard("state").then((all) => all.at(-1)?.status);
  await expect.poll(last).toBe("playing");
  await page.evaluate(() => scrollTo(0, 3000));
  await expect.poll(last).toBe("hidden");
  await page.evaluate(() => scrollTo(0, 0));
  await expect.poll(last).toBe("playing");
});

test.describe("by touch", () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 800, height: 700 } });
  test("a swipe across parts the servers, one up or down scrolls the article", { tag: "@rare" }, async ({ page, scene }) => {
    const { frame } = await scene("", { width: 640, height: 400 });
    await expect(frame.locator("#node-n1")).toBeVisible();
    const places = async () => {
      const all = await Promise.all([1, 2, 3, 4, 5].map((at) => middle(frame.locator(`#node-n${at}`))));
      return { xs: all.map(({ x }) => x).sort((a, b) => a - b), ys: all.map(({ y }) => y).sort((a, b) => a - b) };
    };
    const devTools = await page.context().newCDPSession(page);
    const swipe = async (from, to) => {
      const point = (share) => [{ x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }];
      await devTools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: point(0) });
      for (let step = 1; step <= 10; step++) {
        await devTools.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: point(step / 10) });
      }
      await devTools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    };
    const { xs, ys } = await places();
    const x = (xs[1] + xs[2]) / 2;
    await swipe({ x, y: ys[4] }, { x, y: ys[0] });
    await expect.poll(() => page.evaluate(() => scrollY), "the article has scrolled").toBeGreaterThan(20);
    await expect(frame.locator(".link.cut")).toHaveCount(0);
    // A swipe goes on scrolling for a while.
    await page.evaluate(async () => {
      for (let still = 0; still < 12; ) {
        const before = scrollY;
        await new Promise(requestAnimationFrame);
        still = scrollY === before ? still + 1 : 0;
      }
    });
    await page.evaluate(() => scrollTo(0, 0));
    // From between n1 and n2 to between n5 and n4, and a little beyond both.
    await swipe({ x: xs[0] - 30, y: ys[2] + 10 }, { x: xs[4], y: (ys[0] + ys[2]) / 2 - 10 });
    await expect(frame.locator(".sheet .piece"), "the sheet tears").toHaveCount(2);
    await expect(frame.locator("#story")).toContainText(/majority|minority/);
  });
});

for (const more of ["allow-scripts", "allow-scripts allow-same-origin"]) {
  test.describe(`in a sandbox with ${more}`, () => {
  test.use({ allowed: ["Blocked opening"] });
  test(`it works, and its links keep the scene or say why not`, async ({ scene }) => {
    const { frame } = await scene("lesson=the-cut&step=own-cut", { attributes: `sandbox="${more}"` });
    await expect(frame.locator("#node-n1")).toBeVisible();
    await frame.getByRole("link", { name: "Open in its own window" }).click();
    await expect(frame.getByText("does not allow new windows here")).toBeVisible();
  });
  });
}
