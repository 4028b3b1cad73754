//! The size budget: the bytes of the page's first load, compressed as an ordinary host would.
//!
//! The first load is the page itself with its script, program, styles and icon. Scenarios, lessons and the code that the first
//! screen doesn't need come later. Any other kind of address also waits for a later module, and has a budget of its own.

use super::build::Page;
use crate::args::Args;
use crate::digest;
use crate::paths;
use crate::report::{self, Failure, Outcome, cannot};
use crate::split;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// The file with the budgets: a line for each page, with its profile and its bytes.
fn budget_file() -> PathBuf {
    paths::root().join("xtask/size-budget.txt")
}

/// The task `size`: compares a built page with its budget. With `--accept`, it writes a new budget for the test page, with a margin
/// of 1 % because incremental builds vary. The budget of the page that ships is changed by hand.
pub(super) fn run(args: &Args) -> Outcome {
    let page = if args.has("--test") || args.has("--accept") { Page::Test } else { Page::Release };
    let sizes = measure(&page.folder())?;
    if args.has("--accept") {
        let (_, total) = gated_size(page, &sizes);
        let line = |bytes: u64| {
            format!(
                "
{} {bytes}
",
                page.profile()
            )
        };
        let text = budgets()?;
        let text = text.replace(&line(budget(&text, page)?), &line((total + total / 100).next_multiple_of(1000)));
        fs::write(budget_file(), text).map_err(|error| Failure::Step(format!("cannot write the budget: {error}")))?;
    }
    print(&sizes);
    check(page)
}

/// Fails when the first load of a built page is above its budget, or what some kind of address needs of the page that ships.
pub(super) fn check(page: Page) -> Outcome {
    let sizes = measure(&page.folder())?;
    enforce(page, &sizes)?;
    if page == Page::Release { check_modules(&page.folder(), &sizes, &budgets()?) } else { Ok(()) }
}

/// Checks the first load together with each later module.
fn check_modules(dist: &Path, first: &[Sizes], budgets: &str) -> Outcome {
    let script = first.iter().find(|it| it.name.starts_with("netsplit-page-") && it.name.ends_with(".js"));
    let script = dist.join(script.map_or("", |it| &it.name));
    let script = fs::read_to_string(&script).map_err(cannot("read", &script))?;
    let mut excesses = Vec::new();
    for (module, files) in split::modules_in(&script) {
        let later = files.iter().map(|name| sizes_of(&dist.join(name)).map(|it| it.brotli));
        let later: u64 = later.sum::<io::Result<u64>>().map_err(cannot("measure", dist))?;
        let total = gated_size(Page::Release, first).1 + later;
        let budget = budget_of(budgets, &format!("page+{module}"))?;
        let text = format!("with `{module}` {} bytes, budget {}", report::bytes(total), report::bytes(budget));
        if total > budget { excesses.push(text) } else { report::note(text) }
    }
    if excesses.is_empty() { Ok(()) } else { Err(Failure::Step(format!("over budget: {}", excesses.join("; ")))) }
}

/// The sizes of a file in bytes.
pub(super) struct Sizes {
    name: String,
    raw: u64,
    gzip: u64,
    brotli: u64,
}

/// Measures what a browser loads for the page itself, by the compressed files from the build.
pub(super) fn measure(dist: &Path) -> Outcome<Vec<Sizes>> {
    let missing =
        |error: io::Error| Failure::Missing(format!("{}: {error}; run `cargo xtask build` first", dist.display()));
    // An interrupted build leaves a folder without a page, which would be within any budget.
    fs::metadata(dist.join("index.html")).map_err(missing)?;
    let mut sizes = Vec::new();
    for entry in fs::read_dir(dist).map_err(missing)? {
        let file = entry.map_err(missing)?.path();
        let loaded =
            file.extension().is_some_and(|ext| ["html", "js", "css", "wasm", "svg"].iter().any(|known| ext == *known));
        // The error page is sent only for wrong addresses, two scripts are for other pages, and the workers come later.
        let is_elsewhere = ["404.html", "net-split.js", "netsplit-deck.js", "run-worker.js", "sw.js"]
            .iter()
            .any(|name| file.ends_with(name));
        let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if !loaded || is_elsewhere || name.starts_with(split::LAZY_PREFIX) {
            continue;
        }
        sizes.push(sizes_of(&file).map_err(missing)?);
    }
    sizes.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(sizes)
}

fn sizes_of(file: &Path) -> io::Result<Sizes> {
    let (name, raw) = (file.file_name().unwrap_or_default().to_string_lossy().into_owned(), fs::metadata(file)?.len());
    // A file that does not shrink is sent uncompressed.
    let packed = |ending| fs::metadata(digest::compressed(file, ending)).map_or(raw, |data| data.len());
    Ok(Sizes { name, raw, gzip: packed("gz"), brotli: packed("br") })
}

/// Prints a line for each file, and the totals.
pub(super) fn print(sizes: &[Sizes]) {
    report::result(format!("\n{:<48} {:>10} {:>10} {:>10}", "first load, bytes", "raw", "gzip", "brotli"));
    let line = |name: &str, raw, gzip, brotli| {
        let [raw, gzip, brotli] = [raw, gzip, brotli].map(report::bytes);
        report::result(format!("{name:<48} {raw:>10} {gzip:>10} {brotli:>10}"));
    };
    for size in sizes {
        line(&size.name, size.raw, size.gzip, size.brotli);
    }
    let sum = |field: fn(&Sizes) -> u64| sizes.iter().map(field).sum::<u64>();
    line("total", sum(|size| size.raw), sum(|size| size.gzip), sum(|size| size.brotli));
}

/// The compression and the bytes that a page's budget is about. The test page is not compressed with brotli's best setting.
fn gated_size(page: Page, sizes: &[Sizes]) -> (&'static str, u64) {
    match page {
        Page::Release => ("brotli", sizes.iter().map(|size| size.brotli).sum()),
        Page::Test => ("gzip", sizes.iter().map(|size| size.gzip).sum()),
    }
}

fn enforce(page: Page, sizes: &[Sizes]) -> Outcome {
    let budget = budget(&budgets()?, page)?;
    let (compression, total) = gated_size(page, sizes);
    let text =
        format!("first load {} bytes after {compression}, budget {}", report::bytes(total), report::bytes(budget));
    if total > budget {
        let remedy = match page {
            Page::Release => "make it smaller",
            Page::Test => "if `cargo xtask test --only release-page` passes, run `cargo xtask size --accept`",
        };
        return Err(Failure::Step(format!("{text}: over by {}; {remedy}", report::bytes(total - budget))));
    }
    report::note(text);
    Ok(())
}

fn budgets() -> Outcome<String> {
    let file = budget_file();
    fs::read_to_string(&file).map_err(|error| Failure::Missing(format!("{}: {error}", file.display())))
}

fn budget(budgets: &str, page: Page) -> Outcome<u64> {
    budget_of(budgets, page.profile())
}

fn budget_of(budgets: &str, name: &str) -> Outcome<u64> {
    let bytes = budgets.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok());
    bytes.ok_or_else(|| Failure::Step(format!("{} has no budget for {name}", budget_file().display())))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sizes(gzip: u64, brotli: u64) -> Vec<Sizes> {
        vec![Sizes { name: "a.wasm".to_owned(), raw: gzip * 3, gzip, brotli }]
    }

    #[test]
    fn a_folder_without_a_page_has_no_size() {
        assert!(matches!(measure(&paths::root().join("xtask")), Err(Failure::Missing(_))));
    }

    #[test]
    fn each_page_has_its_own_budget() {
        let text = "# why\npage-test 456\npage 123\n";
        assert_eq!((budget(text, Page::Release).ok(), budget(text, Page::Test).ok()), (Some(123), Some(456)));
        assert!(budget("# why\npage-test 456\n", Page::Release).is_err());
    }

    #[test]
    fn each_later_module_has_a_budget_that_includes_the_first_load() {
        let dist = paths::target().join("tmp/module-sizes");
        fs::create_dir_all(&dist).expect("a folder can be made");
        let script = r#"{__wasm_split_load_runs:l(["a"],f),__wasm_split_load_lessons:l(["a","b"],f)}"#;
        for (name, text) in [("netsplit-page-0.js", script), ("a", "12345"), ("b", "123")] {
            fs::write(dist.join(name), text).expect("a file can be written");
        }
        let first = [Sizes { name: "netsplit-page-0.js".to_owned(), raw: 100, gzip: 20, brotli: 10 }];
        let check = |budgets| check_modules(&dist, &first, budgets).map_err(|failure| failure.to_string());
        assert_eq!(check("page+runs 15\npage+lessons 18"), Ok(()));
        assert!(check("page+runs 15\npage+lessons 17").is_err_and(|why| why.contains("`lessons` 18 bytes")));
        assert!(check("page+runs 15").is_err_and(|why| why.contains("no budget for page+lessons")));
    }

    #[test]
    fn the_release_page_is_gated_by_brotli_and_the_test_page_by_gzip() {
        const HUGE: u64 = 1_000_000_000;
        assert!(enforce(Page::Release, &sizes(HUGE, 1)).is_ok() && enforce(Page::Test, &sizes(1, HUGE)).is_ok());
        for (page, sizes) in [(Page::Release, sizes(1, HUGE)), (Page::Test, sizes(HUGE, 1))] {
            assert!(enforce(page, &sizes).expect_err("no page may be that large").to_string().contains("over by"));
        }
    }
}
