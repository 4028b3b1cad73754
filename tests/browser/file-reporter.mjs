// Prints the result of each file as soon as all its tests have ended, after a line `skipped: REASON` for each skipped one.
// `cargo xtask test` counts tests by these lines, and remembers which files have passed.
import { basename } from "node:path";

/** The file that a test was loaded from. Its own location may be in a helper. */
const fileOf = (test) => basename(test.titlePath()[2]);

export default class FileReporter {
  #files = new Map();

  onBegin(_config, suite) {
    for (const [name, tests] of countByFile(suite.allTests())) {
      this.#files.set(name, { left: tests, passed: 0, failed: 0, reasons: [] });
    }
  }

  onTestEnd(test, result) {
    const file = this.#files.get(fileOf(test));
    // A test that didn't run because another failed is "skipped" too, but wasn't expected to be.
    if (result.status !== test.expectedStatus) file.failed += 1;
    else if (result.status !== "skipped") file.passed += 1;
    else file.reasons.push(reasonToSkip(test, result));
    file.left -= 1;
    if (file.left > 0) return;
    for (const reason of file.reasons) console.log(`skipped: ${reason}`);
    console.log(`finished ${fileOf(test)} (${file.passed} ok, ${file.failed} not ok)`);
  }
}

/** The number of tests in each file. */
function countByFile(tests) {
  const counts = new Map();
  for (const name of tests.map(fileOf)) counts.set(name, (counts.get(name) ?? 0) + 1);
  return counts;
}

function reasonToSkip(test, result) {
  const skip = result.annotations.findLast(({ type }) => type === "skip" || type === "fixme");
  return (skip?.description ?? `no reason given for "${test.title}"`).replace(/\s+/g, " ");
}
