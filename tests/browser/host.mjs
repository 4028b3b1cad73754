// Pages that have a scene in them, as other people's do: an article, and a deck with one of three versions of reveal.js, on one local server
// with the page itself in a folder of it, and without any network.
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { dirname, extname, join, normalize } from "node:path";
import { fileURLToPath } from "node:url";
import { dist } from "./environment.mjs";
import { TYPES } from "./server.mjs";

const MODULES = join(dirname(fileURLToPath(import.meta.url)), "node_modules");

/** The folders of each version of reveal.js: its own, and that of its plugin for notes. */
const REVEAL = { 4: ["dist", "plugin/notes"], 5: ["dist", "plugin/notes"], 6: ["dist", "dist/plugin"] };
export const VERSIONS = Object.keys(REVEAL);

/** Serves a page at `/`, Netsplit at `/netsplit/`, a version of reveal.js at `/reveal/` and `/notes/`, and some files as texts. */
export async function host(html, files = {}, version = 6) {
  const [reveal, notes] = REVEAL[version].map((folder) => join(MODULES, `reveal${version}`, folder));
  const folders = { "/netsplit/": dist, "/reveal/": reveal, "/notes/": notes };
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, "http://localhost");
    const send = (type, body) => response.setHeader("Content-Type", type ?? "application/octet-stream").end(body);
    response.setHeader("Access-Control-Allow-Origin", "*");
    if (pathname === "/") return send(TYPES[".html"], html);
    if (pathname === "/favicon.ico") return response.writeHead(204).end();
    if (files[pathname]) return send(TYPES[extname(pathname)], files[pathname]);
    const folder = Object.keys(folders).find((folder) => pathname.startsWith(folder));
    const rest = folder ? normalize(pathname.slice(folder.length) || "index.html") : "..";
    try {
      if (rest.startsWith("..")) throw new Error("outside of the folder");
      send(TYPES[extname(rest)], await readFile(join(folders[folder], rest)));
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${server.address().port}/`,
    stop: () => new Promise((resolve) => {
      server.closeAllConnections();
      server.close(resolve);
    }),
  };
}

/** Opens an article with one scene; resolves to its frame, to what it has said, and to a way to speak to it. */
export async function article(page, query, { attributes = "", width = 960, height = 540, files } = {}) {
  const site = await host(
    `<!doctype html><title>An article</title><body style="height: 4000px">
     <script>heard = []; addEventListener("message", (event) => heard.push(event.data));</script>
     <iframe id="scene" ${attributes} width="${width}" height="${height}" src="/netsplit/?embed=1&${query}"></iframe>`,
    files,
  );
  await page.goto(site.url);
  return {
    ...site,
    // The scene may still be fetching later code, which would fail once its host has gone.
    stop: () => page.goto("about:blank").then(site.stop),
    frame: page.frameLocator("#scene"),
    heard: (type) => page.evaluate((type) => heard.filter((it) => it.netsplit === 1 && it.type === type), type),
    all: () => page.evaluate(() => heard),
    tell: (message) => page.evaluate((message) => document.getElementById("scene").contentWindow.postMessage(message, "*"), message),
  };
}

/** The scenes of the deck: the story of a cut, two steps of a lesson, and a run. */
const SCENES = ["", "lesson=the-cut&step=2-3", "scenario=home"];

/** A deck with a slide before them and one after. */
export const deck = (script = '<script src="/netsplit/netsplit-deck.js"></script>', scenes = SCENES) => `<!doctype html><title>A deck</title>
<link rel="stylesheet" href="/reveal/reveal.css" /><link rel="stylesheet" href="/reveal/theme/white.css" />
<div class="reveal"><div class="slides">
  <section><h1>Before</h1></section>
  ${scenes.map((words) => `<section><iframe data-src="/netsplit/?embed=1&mode=present&${words}" data-preload style="width:100%;height:85vh"></iframe></section>`).join("\n")}
  <section><h1>After</h1></section>
</div></div>
<script src="/reveal/reveal.js"></script><script src="/notes/notes.js"></script>${script}
<script>Reveal.initialize({ hash: false, transition: "none", plugins: [RevealNotes] });</script>`;
