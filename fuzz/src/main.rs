//! The fuzz targets of all our parsers, as one libFuzzer program. `README.md` says how to run it.
//!
//! libFuzzer ignores arguments with two dashes, so ours have them: `--target=NAME`, `--seeds=FOLDER` and `--findings=FOLDER`.
#![no_main]

mod bundled;
mod checks;
mod findings;
mod included;
mod mutate;
mod target;
mod targets;

use std::path::PathBuf;
use std::sync::LazyLock;
use std::{env, process};

use libfuzzer_sys::{Corpus, fuzz_mutator, fuzz_target};

use findings::Findings;
// The included sources look for these at the root of their crate.
use included::cli::{BAD_INPUT, CHECK_FAILED, Failure, UNDECIDED, args, inputs, interrupt, output, warnings};
use included::ui;
use mutate::Mutator;
use target::Target;

static TARGET: LazyLock<&Target> = LazyLock::new(chosen_target);
static MUTATOR: LazyLock<Mutator> = LazyLock::new(|| Mutator::of(&TARGET));
/// Without a folder for findings, the first panic ends the program, with a backtrace.
static FINDINGS: LazyLock<Option<Findings>> = LazyLock::new(|| option("--findings").map(Findings::collect_in));

fn option(name: &str) -> Option<PathBuf> {
    env::args().find_map(|word| Some(word.strip_prefix(name)?.strip_prefix('=')?.into()))
}

fn chosen_target() -> &'static Target {
    let name = option("--target").unwrap_or_default();
    targets::ALL.iter().find(|target| name == *target.name).unwrap_or_else(|| {
        let names: Vec<&str> = targets::ALL.iter().map(|target| target.name).collect();
        eprintln!("error: give --target=NAME, with one of {}", names.join(", "));
        process::exit(BAD_INPUT.into())
    })
}

fn start() {
    netsplit_families::install();
    LazyLock::force(&TARGET);
    if let Some(folder) = option("--seeds") {
        TARGET.write_seeds(&folder);
    }
    LazyLock::force(&FINDINGS);
}

fuzz_target!(init: start(), |input: &[u8]| -> Corpus {
    if let Some(findings) = &*FINDINGS {
        return findings.watch(input, || TARGET.examine(input));
    }
    TARGET.examine(input);
    Corpus::Keep
});

fuzz_mutator!(|buffer: &mut [u8], size: usize, size_max: usize, seed: u32| {
    MUTATOR.mutate(buffer, size, size_max, seed)
});
