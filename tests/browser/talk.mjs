// A talk with scenes in it, as its speaker gives it.
import { deck, host } from "./host.mjs";
import { test as base } from "./page.mjs";

export const test = base.extend({
  /** Opens a deck. */
  talk: async ({ page }, use) => {
    const sites = [];
    await page.addInitScript(watchDeck);
    await use(async ({ html = deck(), at = "", version } = {}) => {
      const site = await host(html, {}, version);
      sites.push(site);
      await page.goto(site.url + at);
      await page.locator(".reveal.ready").waitFor({ state: "attached" });
      return { frame: (at) => scene(page, at), slide: () => page.evaluate(() => Reveal.getIndices().h) };
    });
    for (const site of sites) await site.stop();
  },
});

/** The scene on a slide, from 0, of a deck in a page or a frame. */
export const scene = (deck, at) => deck.frameLocator(`section:nth-of-type(${at + 1}) iframe`);

/** Runs in every frame. The deck counts its changes and notes which scenes have reported to it; a scene answers pings. */
function watchDeck() {
  const reports = new Map();
  const ready = new Set();
  const pongs = new Map();
  window.deckChanges = 0;
  for (const type of ["slidechanged", "fragmentshown", "fragmenthidden"]) addEventListener(type, () => (window.deckChanges += 1));
  addEventListener("message", ({ source, data }) => {
    // Pings are JSON text, because reveal.js 4 parses every message.
    const { ping, pong } = typeof data === "string" && /^\{"p[io]ng":/.test(data) ? JSON.parse(data) : {};
    if (ping) source?.postMessage(JSON.stringify({ pong: ping }), "*");
    if (pong) pongs.set(source, pong);
    if (data?.netsplit === 1 && data.type === "ready") ready.add(source);
    if (data?.netsplit !== 1 || data.type !== "left") return;
    const report = JSON.stringify(data);
    if (reports.get(source) !== report) window.deckChanges += 1;
    reports.set(source, report);
  });
  const present = () => [...document.querySelectorAll("section.present iframe")].map((frame) => frame.contentWindow);
  window.isSceneReady = () => present().some((scene) => ready.has(scene));
  window.isSceneJoined = () => present().some((scene) => reports.has(scene));
  // Messages arrive in order, so after the answer to a ping, the scene has answered everything before it. A frame that is being
  // loaded or unloaded loses messages, so the ping is repeated for as long as its slide is shown.
  const ping = async (scene, id) => {
    while (pongs.get(scene) !== id && present().includes(scene)) {
      scene.postMessage(JSON.stringify({ ping: id }), "*");
      await new Promise((done) => setTimeout(done, 20));
    }
  };
  let pings = 0;
  window.flushMessages = () => Promise.all(present().map((scene) => ping(scene, ++pings)));
}

/** Waits until the deck knows the steps of the scene on its present slide. Before that, a press would turn the slide. */
export async function joined(page) {
  await page.waitForFunction(() => window.isSceneJoined());
  await page.evaluate(() => window.flushMessages());
}

/**
 * Presses until something is so, and returns how often. Each press waits until the deck or its scene reports a change, or for
 * `patience` milliseconds if there is none, and then for all messages in flight.
 */
export async function pressUntil(page, press, isSo, patience = 5_000) {
  for (let presses = 0; presses < 30; presses++) {
    if (await isSo()) return presses;
    const before = await page.evaluate(() => window.deckChanges);
    await press();
    await page.evaluate(async ([before, patience]) => {
      const end = Date.now() + patience;
      while (window.deckChanges === before && Date.now() < end) await new Promise((done) => setTimeout(done, 10));
      await window.flushMessages();
    }, [before, patience]);
  }
  throw new Error("presses lead nowhere");
}
