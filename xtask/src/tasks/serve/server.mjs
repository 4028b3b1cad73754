// The HTTP server of `cargo xtask serve`, on loopback. Each line on stdin is a new status from `server.rs`: the page's folder, its
// edition, a notice and a build's errors. Open pages poll the last three through `live.js`.
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join, sep } from "node:path";
import { createInterface } from "node:readline";

const LIVE_SCRIPT = new URL("../../../../src/cli/site/live.js", import.meta.url);

const TYPES = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};

let status;

/** The page with the script that reloads it, and without its service worker, which would outlast this server on its port. */
function withLiveScript(html, edition) {
  const lines = html.split("\n").filter((line) => !line.includes('rel="manifest"'));
  return lines.join("\n").replace("</head>", `<script src="./live.js?${edition}" data-in-frames defer></script></head>`);
}

async function contents(name, isCrossOrigin) {
  const [folder, edition, notice, problems] = status;
  // The errors quote sources, so other origins may not read them.
  if (name === "/live.json") return JSON.stringify({ edition, notice, problems: isCrossOrigin ? "" : problems });
  if (name === "/live.js") return readFile(LIVE_SCRIPT);
  const file = join(folder, name);
  if (!file.startsWith(join(folder, sep))) throw new Error("outside of the folder");
  return name === "/index.html" ? withLiveScript(await readFile(file, "utf8"), edition) : readFile(file);
}

const server = createServer(async (request, response) => {
  response.setHeader("Cache-Control", "no-cache");
  try {
    const path = decodeURIComponent(new URL(request.url, "http://localhost").pathname);
    const name = path === "/" ? "/index.html" : path;
    const body = await contents(name, "origin" in request.headers);
    // A sandboxed frame counts as another origin, and needs the notice too.
    if ("origin" in request.headers) response.setHeader("Access-Control-Allow-Origin", "*");
    response.setHeader("Content-Type", TYPES[extname(name)] ?? "application/octet-stream").end(body);
  } catch {
    response.writeHead(404).end("There is nothing at this address.");
  }
});

for await (const line of createInterface({ input: process.stdin })) {
  if (!status) server.listen(Number(process.argv[2]), "127.0.0.1", () => console.log("listening"));
  status = JSON.parse(line);
}
process.exit();
