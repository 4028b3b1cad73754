// Prints `skipped: REASON` for each skipped test, so that `cargo xtask test` can count and name what was not checked.

export default class SkipReporter {
  #reasons = [];

  onTestEnd(test, result) {
    if (result.status !== "skipped") return;
    const skip = result.annotations.findLast(({ type }) => type === "skip" || type === "fixme");
    const reason = skip?.description ?? `no reason given for "${test.title}"`;
    this.#reasons.push(reason.replace(/\s+/g, " "));
  }

  // Printed at the end, because the list reporter redraws its lines in a terminal.
  onEnd() {
    for (const reason of this.#reasons) console.log(`skipped: ${reason}`);
  }
}
