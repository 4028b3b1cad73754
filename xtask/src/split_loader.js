/** The files that have been linked into the program, or are on their way. One that fails is forgotten, so it can be tried again. */
const linked = new Map();

/** Fetches `file` at once, and links it when the files before it have been linked. */
function link(file, before, mainExports) {
  const load = async () => {
    const response = await fetch(file);
    if (!response.ok) throw new Error(`the host answers ${response.status} for ${file}`);
    return WebAssembly.compile(await response.arrayBuffer());
  };
  if (!linked.has(file)) {
    const done = Promise.all([load(), before]).then(([module]) => WebAssembly.instantiate(module, { __wasm_split: mainExports() }));
    done.catch(() => linked.delete(file));
    linked.set(file, done);
  }
  return linked.get(file);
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
