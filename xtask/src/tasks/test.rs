//! Everything that must pass before a change lands, in stages.

use super::build::Page;
use super::native::Tests;
use super::{browser_test, fuzz, lint, native, recordings, shipped_cli, size, web_test};
use crate::args::Args;
use crate::inputs::{self, COMMAND_LINE, ENGINE, Inputs, MANIFESTS};
use crate::nearest::nearest;
use crate::pack::Sources;
use crate::passes::Passes;
use crate::paths;
use crate::process::{self, Behind};
use crate::report::{self, Failure, Outcome};
use crate::stage::{Count, Stages};
use crate::tools::{self, Need};
use std::sync::LazyLock;

/// The page of the default stages. It is chosen once, because another clone may add a page to the cache between two of them.
static TESTED_PAGE: LazyLock<Page> = LazyLock::new(Page::for_tests);

/// A stage: its name, the stage that must pass first, and what it runs.
struct Stage {
    name: &'static str,
    /// Whether it runs only with `--all`, or when it is named.
    is_rare: bool,
    after: Option<&'static str>,
    /// Its inputs, if it is skipped as a whole while they are unchanged. Other stages are quick, or decide that part by part.
    inputs: &'static [Inputs],
    /// Whether it only reads the sources, so that a pass in one clone holds for all.
    is_linter: bool,
    /// The tools that it needs when it runs.
    needs: &'static [Need],
    run: fn(&Passes, &mut Count) -> Outcome,
}

/// Quick stages come first, so that a slip is reported soon; the page is built before the stages that test it; stages that take
/// long and seldom fail alone come last.
const STAGES: [Stage; 17] = [
    Stage { run: |_, count| count.one(lint::format_check()), ..stage("format") },
    Stage { needs: &[Need::Node], run: |_, count| count.one(lint::check()), ..linter("lint", &[lint::LINTED]) },
    Stage { run: |_, count| recordings::lint(count), ..linter("recorder", &[recordings::RECORDER]) },
    Stage { run: |_, count| count.one(lint::docs()), ..linter("docs", &[lint::LINTED]) },
    Stage { run: |_, count| count.one(lint::licences()), ..linter("licences", &lint::LICENSED) },
    Stage { run: |passes, count| native::check(Tests::Quick, passes, count), ..stage("native") },
    Stage { run: |_, count| build(*TESTED_PAGE, count), ..stage("page") },
    Stage { after: Some("page"), run: |_, count| count.one(size::check(*TESTED_PAGE)), ..stage("size") },
    Stage {
        needs: &browser_test::CHROMIUM,
        after: Some("page"),
        run: |passes, count| browser_test::check(*TESTED_PAGE, ["--grep-invert", browser_test::RARE], passes, count),
        ..stage("browser")
    },
    Stage { run: |passes, count| native::check(Tests::Slow, passes, count), ..rare("slow") },
    Stage {
        run: |_, count| build(Page::Release, count).and_then(|()| count.one(size::check(Page::Release))),
        ..rare("release-page")
    },
    Stage {
        needs: &browser_test::NEEDS,
        after: Some("release-page"),
        run: |passes, count| browser_test::check(Page::Release, ["--grep", browser_test::RARE], passes, count),
        ..rare("matrix")
    },
    Stage { inputs: &[lint::LINTED], run: |_, count| native::check_ui(count), ..rare("ui-units") },
    Stage { inputs: &web_test::INPUTS, run: |_, count| web_test::check(count), ..rare("wasm") },
    Stage { inputs: &[lint::LINTED], run: |_, count| fuzz::check(count), ..rare("fuzz") },
    Stage { run: shipped_cli::check, ..rare("swarms") },
    Stage {
        inputs: &[recordings::RECORDER, Inputs::of(&["assets"]), COMMAND_LINE, ENGINE, MANIFESTS],
        run: |_, count| recordings::check(count),
        ..rare("real-database")
    },
];

/// A stage that needs nothing and does nothing, as the base for the others.
const fn stage(name: &'static str) -> Stage {
    Stage { name, is_rare: false, after: None, inputs: &[], is_linter: false, needs: &[], run: |_, _| Ok(()) }
}

const fn linter(name: &'static str, inputs: &'static [Inputs]) -> Stage {
    Stage { inputs, is_linter: true, ..stage(name) }
}

const fn rare(name: &'static str) -> Stage {
    Stage { is_rare: true, ..stage(name) }
}

impl Stage {
    fn check(&self, again: bool, count: &mut Count) -> Outcome {
        let passes = if self.is_linter { Passes::of_linters(again) } else { Passes::of_tests(again) };
        let run = |count: &mut Count| tools::ensure(self.needs).and_then(|_| (self.run)(&passes, count));
        match self.inputs {
            [] => run(count),
            sets => passes.unless_unchanged(self.name, || inputs::digest(sets), count, run),
        }
    }
}

/// The names of the stages, in their order.
pub(super) fn stage_names() -> Vec<&'static str> {
    STAGES.iter().map(|stage| stage.name).collect()
}

/// The task `test`.
pub(super) fn run(args: &Args) -> Outcome {
    let chosen = choose(&args.all("--only"), &args.all("--skip"), args.has("--all"))?;
    let is_chosen = |name: &&str| chosen.iter().any(|stage| stage.name == *name);
    let must_compile =
        *TESTED_PAGE == Page::Test && !Page::Test.is_current() && Page::Test.stored(Sources::of_checkout()).is_none();
    let mut page = (must_compile && ["native", "page"].iter().all(is_chosen)).then(page_behind).transpose()?;
    let (mut stages, mut failed) = (Stages::default(), Vec::new());
    for stage in &chosen {
        let blocked = stage.after.is_some_and(|name| failed.contains(&name));
        let behind = if stage.name == "page" { page.take() } else { None };
        let passed = stages.run(stage.name, |count| match (stage.after, behind) {
            (Some(name), _) if blocked => Err(Failure::Step(format!("not run, since {name} failed"))),
            (_, Some(page)) => count.one(page.finish("the page's build")),
            _ => stage.check(args.has("--again"), count),
        });
        if !passed {
            failed.push(stage.name);
        }
    }
    stages.close()
}

/// Builds the page in the background while the native stages run: they don't need it, and each of them leaves a
/// core idle for part of the time.
fn page_behind() -> Outcome<Behind> {
    // Two rustup processes at a time disturb each other.
    tools::ensure(&[Need::WasmTarget])?;
    let log = paths::target().join("page.log");
    report::note(format!("building the page in the background, log in {}", log.display()));
    Behind::start(&mut process::own_task(&["build", "--test"]), log)
}

/// Builds a page. Merely unpacking it doesn't count as a check.
fn build(page: Page, count: &mut Count) -> Outcome {
    let sources = Sources::of_checkout();
    if page.stored(sources).is_some_and(|stored| stored.sources == sources) || page.is_current() {
        return page.build().inspect(|()| count.unchanged += 1);
    }
    count.one(page.build())
}

fn choose(only: &[&str], skip: &[&str], all: bool) -> Outcome<Vec<&'static Stage>> {
    for name in only.iter().chain(skip) {
        if !stage_names().contains(name) {
            let hint = nearest(name, stage_names())
                .map_or_else(|| stage_names().join(", "), |near| format!("did you mean {near}?"));
            return Err(Failure::Usage(format!("unknown stage {name}: {hint}")));
        }
    }
    let is_usual = |stage: &Stage| only.is_empty() && (all || !stage.is_rare);
    let wanted = |stage: &&Stage| (is_usual(stage) || only.contains(&stage.name)) && !skip.contains(&stage.name);
    Ok(STAGES.iter().filter(wanted).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(only: &[&str], skip: &[&str], all: bool) -> Vec<&'static str> {
        choose(only, skip, all).expect("these stages exist").iter().map(|stage| stage.name).collect()
    }

    #[test]
    fn stages_are_chosen_by_name_and_keep_their_order() {
        assert_eq!(names(&["native", "format"], &[], false), ["format", "native"]);
        assert!(!names(&[], &["browser"], true).contains(&"browser"));
        assert_eq!(names(&[], &[], true).len(), STAGES.len());
    }

    #[test]
    fn rare_stages_run_when_they_are_asked_for() {
        assert!(!names(&[], &[], false).contains(&"swarms"));
        assert_eq!(names(&["swarms"], &[], false), ["swarms"]);
    }

    #[test]
    fn an_unknown_stage_is_answered_with_the_nearest_one() {
        let error = choose(&["brwser"], &[], false).map(|_| ()).expect_err("there is no such stage");
        assert_eq!(error.to_string(), "unknown stage brwser: did you mean browser?");
    }
}
