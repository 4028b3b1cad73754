// Pins the fields and values of the embed messages, as host pages know them. A field may be added, but none may be renamed or get
// other values. Only `title`, `message` and `text` are prose. `crates/view/tests/embed_values.rs` has every `asked` and `told`.
import { article } from "./host.mjs";
import { expect, test as base } from "./page.mjs";

const [PROSE, NUMBER] = [expect.any(String), expect.any(Number)];

const test = base.extend({
  /** Opens an article whose scene accepts its commands and tells it everything. */
  scene: async ({ page }, use) => {
    let opened;
    await use(async (query) => {
      opened = await article(page, "preview=1");
      const { heard, tell } = opened;
      const address = `/netsplit/?embed=1&api=1&id=a&origin=${encodeURIComponent(new URL(opened.url).origin)}&${query}`;
      await page.locator("#scene").evaluate((frame, src) => frame.setAttribute("src", src), address);
      const first = async (type, isWanted = () => true) => {
        await expect.poll(async () => (await heard(type)).some(isWanted)).toBe(true);
        return (await heard(type)).find(isWanted);
      };
      let requests = 0;
      const ask = async (type, fields, reply = "result") => {
        const req = ++requests;
        await tell({ netsplit: 1, type, req, ...fields });
        return first(reply, (message) => message.req === req);
      };
      await first("ready");
      return { frame: opened.frame, first, ask, get: async (what) => (await ask("get", { what })).value };
    });
    await opened?.stop();
  },
});

test("a lesson's messages keep their fields and values", async ({ scene }) => {
  const { frame, first, ask, get } = await scene("lesson=first-election&step=7&theme=blue&resize=netsplit");
  const message = (type, fields) => ({ netsplit: 1, id: "a", type, ...fields });
  const [version, events] = [expect.stringMatching(/^\d+\.\d+\.\d+$/), ["decisions", "clients", "faults"]];
  expect(await first("ready")).toMatchObject(message("ready", { version, protocol: [1], lesson: "first-election", steps: NUMBER, events, embed: true }));
  expect(await first("step")).toMatchObject(message("step", { id: "two-leaders", index: 7, title: PROSE, count: NUMBER }));
  expect(await first("error")).toMatchObject(message("error", { code: "address", message: PROSE }));
  expect(await first("resize")).toMatchObject(message("resize", { width: 960, height: 540 }));
  expect(await ask("step", { to: 8 })).toMatchObject(message("result", { req: 1, ok: true, value: true }));
  expect(await get("state")).toMatchObject({ status: "paused", t: NUMBER, speed: PROSE, seed: NUMBER, step: 8 });
  await frame.locator("button.answer").nth(1).click();
  expect(await first("predict")).toMatchObject(message("predict", { question: "predict-tie", choice: 1 }));
  expect(await ask("step", { to: 0 }, "error")).toMatchObject(message("error", { code: "order", message: PROSE }));
});

test("a run's messages keep their fields and values", async ({ scene }) => {
  const { first, ask, get } = await scene("scenario=minority-cut&start=20000");
  await expect.poll(() => get("state")).toMatchObject({ status: "ended", t: 20_000, seed: 2 });
  const history = await get("history");
  expect(history[1]).toMatchObject({ client: "Bob", asked: "writes x = 2", told: "ok", ms: 3.051 });
  expect(history).toContainEqual(expect.objectContaining({ client: "Alice", asked: "reads x", told: "unknown", ms: 514.881 }));
  expect(await get("metrics")).toMatchObject({ ok: 115, refused: 0, unknown: 12, waiting: 0 });
  expect(await get("share")).toMatch(/#s=1\.[\w-]+$/);
  await ask("seek", { t: 0 });
  await ask("subscribe", { events: ["decisions", "clients", "faults"] });
  await ask("play");
  await first("state", ({ status }) => status === "playing");
  await ask("fault", { op: "cut", a: "n1", b: "n2" });
  await ask("seek", { t: 1e9 });
  for (const kind of ["decisions", "clients", "faults"]) {
    expect(await first("event", (event) => event.kind === kind)).toMatchObject({ t: NUMBER, text: PROSE });
  }
  const speeds = [];
  for (const speed of ["story", 0.5, 2.5, 1]) {
    await ask("set", { speed });
    speeds.push((await get("state")).speed);
  }
  expect(speeds).toEqual(["story", "1/2 ×", "2.5 ×", "1 ×"]);
});

test("a lesson under load takes the same commands, and rejects those that name a node", { tag: "@rare" }, async ({ scene }) => {
  const { frame, first, ask, get } = await scene("lesson=retry-storms&speed=2");
  expect(await first("ready")).toMatchObject({ lesson: "retry-storms", steps: 8 });
  await frame.locator(".question .answer").first().click();
  expect(await first("predict")).toMatchObject({ question: "guess", choice: 0 });
  await ask("step", { to: "storm" });
  await first("step", (message) => message.id === "storm");
  await ask("play");
  await first("state", (message) => message.status === "playing");
  await ask("seek", { t: 15000 });
  await expect.poll(() => get("state")).toMatchObject({ status: "paused", t: 15000, seed: 1, step: 2 });
  await expect.poll(async () => (await get("metrics")).unknown).toBeGreaterThan(0);
  expect(await get("svg")).toContain("<path");
  expect(await get("share")).toContain("#load1.");
  expect(await ask("fault", { op: "healAll" }, "error")).toMatchObject({ code: "order" });
});
