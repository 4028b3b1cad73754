// Starts the page's program in a web worker, where it runs simulations for a sweep, a batch or a search. The first message names the program's files.
async function start({ data: [script, program] }) {
  try {
    const { default: init } = await import(script);
    await init({ module_or_path: program });
  } catch {
    // The page then runs the simulations itself.
    postMessage(false);
  }
}

addEventListener("message", start, { once: true });
