/** The files that have been linked into the program, or are on their way. One that fails is forgotten, so it can be tried again. */
const linked = new Map();

/** The root's computed style. A worker has none. */
const rootStyle = globalThis.document && getComputedStyle(document.documentElement);
const usualTextSize = Number.parseFloat(rootStyle?.fontSize);

/** Adds the styles that a module carries to the end of the page's sheet, unless that has them already. */
function addStyles(module) {
  const [bytes] = WebAssembly.Module.customSections(module, "styles");
  if (!bytes || !rootStyle?.getPropertyValue("--later-styles")) return;
  // The program may have scaled the other breakpoints to the user's text size by now.
  const scale = Number.parseFloat(rootStyle.fontSize) / usualTextSize;
  const scaled = (query) => query.replace(/[\d.]+(?=rem)/g, (length) => length * scale);
  const rule = `@media all{${new TextDecoder().decode(bytes).replace(/@media[^{]+/g, scaled)}}`;
  try {
    const { sheet } = document.getElementById("styles");
    sheet.insertRule(rule, sheet.cssRules.length);
  } catch {
    // In a sandboxed frame, the page's own sheet is cross-origin.
    const sheet = new CSSStyleSheet();
    sheet.insertRule(rule);
    document.adoptedStyleSheets.push(sheet);
  }
}

/** Fetches `file` at once, and links it when the files before it have been linked. */
function link(file, before, mainExports) {
  const load = async () => {
    const response = await fetch(file);
    if (!response.ok) throw new Error(`the host answers ${response.status} for ${file}`);
    return WebAssembly.compile(await response.arrayBuffer());
  };
  if (!linked.has(file)) {
    const done = Promise.all([load(), before]).then(([module]) => {
      addStyles(module);
      return WebAssembly.instantiate(module, { __wasm_split: mainExports() });
    });
    done.catch(() => linked.delete(file));
    linked.set(file, done);
  }
  // Another module may have linked this file already, but not those before it.
  return Promise.all([linked.get(file), before]);
}

/** Returns the function that the program calls to load `files`. It reports back through the program's function table. */
export function loadModule(files, mainExports) {
  return async (callback, data) => {
    let isLoaded = true;
    try {
      await files.reduce((before, file) => link(file, before, mainExports), undefined);
    } catch (error) {
      console.error(error);
      isLoaded = false;
    }
    mainExports().__indirect_function_table.get(callback)(data, isLoaded);
  };
}
