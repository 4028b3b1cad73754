// Serves a built page together with the scenarios in `benches/page`.
import { appendFile, cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { serve } from "../server.mjs";

/** Serves a copy of the page in a folder. Its list of scenarios stays as it ships. */
export async function serveWithBenchScenarios(page) {
  const folder = await mkdtemp(join(tmpdir(), "netsplit-bench-"));
  await cp(page, folder, { recursive: true });
  // A packed page has no file of headers.
  await appendFile(join(folder, "_headers"), "");
  const isList = (file) => /[/\\]index\.\w+$/.test(file);
  await cp(process.env.NETSPLIT_BENCH_SCENARIOS, join(folder, "scenarios"), { recursive: true, filter: (file) => !isList(file) });
  const server = await serve(folder);
  return {
    url: server.url,
    async stop() {
      await server.stop();
      await rm(folder, { recursive: true });
    },
  };
}
