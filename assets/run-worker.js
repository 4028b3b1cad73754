// Starts the page's program in a web worker, where it runs simulations or checks a history. The first message names the program's files and the worker's duty.
async function start({ data: [files, duty] }) {
  try {
    const [script, program] = files;
    globalThis.duty = duty;
    const { default: init } = await import(script);
    await init({ module_or_path: program });
  } catch {
    // The page then does the work itself.
    postMessage(false);
  }
}

addEventListener("message", start, { once: true });
