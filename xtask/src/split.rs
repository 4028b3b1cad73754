//! Splits the release page's program with `wasm_split`, so that the playground doesn't load the code of the other pages.
//!
//! The splitter must run between Cargo and wasm-bindgen, where Trunk has no hook. So this repeats Trunk's last steps, and replaces
//! the program and its script in the built page.

use crate::report::{Failure, Outcome, cannot};
use crate::tools::Toolbox;
use crate::{paths, process};
use std::fs;
use std::path::{Path, PathBuf};
use std::thread;

/// The name of the second module, as `src/ui/pages.rs` declares it.
const MODULE: &str = "other_pages";

/// How the name of the second module's file starts in the built page.
pub(crate) const LAZY_PREFIX: &str = "netsplit-other-pages-";

/// Defines `loadModule`, which replaces the splitter's own loader. That one needs a script of its own and a host that knows the
/// media type of WebAssembly, and the one-file page has neither.
const LOADER: &str = include_str!("split_loader.js");

/// The first two are the features that Rust's target uses. The last two make the result compress better.
const WASM_OPT: [&str; 5] = [
    "--enable-bulk-memory",
    "--enable-nontrapping-float-to-int",
    "-Oz",
    "--one-caller-inline-max-function-size=40",
    "--reorder-functions-by-name",
];

/// Replaces the program in the page at `dist` with the two optimised modules of `program`, which is Cargo's output.
pub(crate) fn replace_program(tools: &Toolbox, program: &Path, dist: &Path) -> Outcome {
    let work = paths::target().join("split");
    let _ = fs::remove_dir_all(&work);
    fs::create_dir_all(&work).map_err(cannot("make", &work))?;
    process::run(tools.command("wasm-split-cli").arg(program).arg(&work), "wasm-split-cli")?;
    let mut bindgen = tools.command("wasm-bindgen");
    // The second module imports the table, the memory and the stack pointer of the first.
    bindgen.args(["--target=web", "--no-typescript", "--keep-lld-exports", "--out-dir"]).arg(&work);
    process::run(bindgen.arg(work.join("main.wasm")), "wasm-bindgen")?;

    let hash = program_hash(dist)?;
    let lazy = format!("{LAZY_PREFIX}{hash}.wasm");
    let (from, to) = (work.join("main.js"), dist.join(format!("netsplit-page-{hash}.js")));
    let script = fs::read_to_string(&from).map_err(cannot("read", &from))?;
    fs::write(&to, with_loader(&script, &lazy)?).map_err(cannot("write", &to))?;

    let optimise = |from: PathBuf, to: PathBuf| {
        process::run(tools.command("wasm-opt").args(WASM_OPT).arg(from).arg("-o").arg(to), "wasm-opt")
    };
    thread::scope(|scope| {
        let second = scope.spawn(|| optimise(work.join(format!("split_{MODULE}.wasm")), dist.join(&lazy)));
        optimise(work.join("main_bg.wasm"), dist.join(format!("netsplit-page-{hash}_bg.wasm")))?;
        second.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })
}

/// The hash that Trunk has put into the program's name. It covers the code of both modules.
fn program_hash(dist: &Path) -> Outcome<String> {
    let hash = |name: &str| Some(name.strip_prefix("netsplit-page-")?.strip_suffix("_bg.wasm")?.to_owned());
    let mut files = fs::read_dir(dist).map_err(cannot("list", dist))?.flatten();
    let found = files.find_map(|file| hash(file.file_name().to_str()?));
    found.ok_or_else(|| Failure::Step(format!("{} has no program", dist.display())))
}

/// wasm-bindgen's script, with its import of the splitter's loader replaced by ours, which fetches the file `lazy`.
fn with_loader(script: &str, lazy: &str) -> Outcome<String> {
    let import = script.lines().find(|line| line.starts_with("import * as ") && line.contains("__wasm_split.js"));
    let (import, name) = import
        .and_then(|line| Some((line, line.split_whitespace().nth(3)?)))
        .ok_or_else(|| Failure::Step("the program has no split point: it needs the feature `split`".to_owned()))?;
    let own = format!("const {name} = {{ __wasm_split_load_{MODULE}: loadModule(\"./{lazy}\", () => wasm) }};");
    Ok(script.replacen(import, &format!("{LOADER}{own}"), 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_script_loads_the_second_module_itself() {
        let script =
            with_loader("import * as import1 from \"./__wasm_split.js\"\nlet wasm;\n", "b.wasm").expect("it is split");
        assert!(
            script.contains("const import1 = { __wasm_split_load_other_pages: loadModule(\"./b.wasm\""),
            "{script}"
        );
        assert!(script.ends_with("let wasm;\n") && !script.contains("import *"), "{script}");
    }

    #[test]
    fn a_program_without_a_split_point_is_an_error() {
        assert!(with_loader("let wasm;\n", "b.wasm").expect_err("nothing is imported").to_string().contains("`split`"));
    }
}
