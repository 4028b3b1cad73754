// Bundles the exporter and each of its libraries as a script of its own, and collects the licences of what is in them.
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { build } from "esbuild";

const SCRIPTS = { export: "export.js", mp4: "libraries/mp4.js", gif: "libraries/gif.js", pptx: "libraries/pptx.js" };
const out = process.argv[2];
if (!out) throw new Error("name the folder to write to");

await rm(out, { recursive: true, force: true });
const packages = new Set();
for (const [name, entry] of Object.entries(SCRIPTS)) {
  const { metafile } = await build({
    entryPoints: [entry],
    outfile: `${out}/${name}.js`,
    globalName: `netsplit.scripts.${name}`,
    banner: { js: "/* The licences of the libraries are in licences.txt, beside this file. */" },
    bundle: true,
    minify: true,
    metafile: true,
    target: "es2022",
    logLevel: "warning",
  });
  for (const file of Object.keys(metafile.inputs)) packages.add(/^node_modules\/([^/]+)/.exec(file)?.[1]);
}
packages.delete(undefined);
// JSZip comes as one file, with these in it.
for (const name of ["immediate", "lie", "pako", "setimmediate"]) packages.add(name);

/** @param {string} name */
async function licenceOf(name) {
  const folder = `node_modules/${name}`;
  const { version, license, repository } = JSON.parse(await readFile(`${folder}/package.json`, "utf8"));
  const file = (await readdir(folder)).find((file) => /^licen[cs]e/i.test(file));
  if (!file) throw new Error(`${name} has no licence file`);
  const source = (repository.url ?? repository).replace(/^git\+/, "");
  return `${name} ${version}, ${license}\nSource: ${source}\n\n${await readFile(`${folder}/${file}`, "utf8")}`;
}
const licences = await Promise.all([...packages].sort().map(licenceOf));
await writeFile(`${out}/licences.txt`, licences.join(`\n${"-".repeat(80)}\n\n`));
