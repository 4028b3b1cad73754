// The default run tests what only a browser can show, and one example of everything else. Sweeps and further examples are tagged
// `@rare`, and run with `cargo xtask test --all`.

/** Test options: in the default run if `isDefault`, otherwise `@rare`. */
export const rareUnless = (isDefault, ...tags) => ({ tag: isDefault ? tags : [...tags, "@rare"] });

/**
 * Maps each item of a sweep to its test options, with only `examples` in the default run. Fails if an example is not in the sweep, so
 * that renaming one cannot remove it from the default run unnoticed.
 */
export function sweep(all, examples) {
  const missing = examples.filter((example) => !all.includes(example));
  if (missing.length > 0) throw new Error(`examples that are not in the sweep: ${missing.join(", ")}`);
  return (item) => rareUnless(examples.includes(item));
}
