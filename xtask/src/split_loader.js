/** Returns the function that the program calls to load `file`. It reports back through the program's function table. */
export function loadModule(file, mainExports) {
  return async (callback, data) => {
    let isLoaded = true;
    try {
      const response = await fetch(file);
      if (!response.ok) throw new Error(`the host answers ${response.status} for ${file}`);
      await WebAssembly.instantiate(await response.arrayBuffer(), { __wasm_split: mainExports() });
    } catch (error) {
      console.error(error);
      isLoaded = false;
    }
    mainExports().__indirect_function_table.get(callback)(data, isLoaded);
  };
}
