//! Everything that must pass before a change lands, in stages.

use super::build::Page;
use super::{browser_test, cli, lint, native, recordings, size, web_test};
use crate::args::Args;
use crate::nearest::nearest;
use crate::paths;
use crate::process::{self, Behind};
use crate::report::{self, Failure, Outcome};
use crate::stage::{Count, Stages};
use crate::tools::{self, Need, Toolbox};
use std::env;
use std::process::Command;

/// A stage: its name, the tools that it needs, the stage that must pass first, and what it runs.
struct Stage {
    name: &'static str,
    /// Whether it runs only with `--all`, or when it is named.
    is_rare: bool,
    needs: &'static [Need],
    after: Option<&'static str>,
    run: fn(&Toolbox, &mut Count) -> Outcome,
}

/// Quick stages come first, so that a slip is reported soon; the page is built before the stages that test it; stages that take
/// long and seldom fail alone come last.
const STAGES: [Stage; 14] = [
    Stage { run: |_, count| one(count, lint::format_check()), ..stage("format") },
    Stage { needs: &[Need::Node], run: |_, count| one(count, lint::check()), ..stage("lint") },
    Stage { run: |_, count| recordings::lint(count), ..stage("recorder") },
    Stage { run: |_, count| one(count, lint::docs()), ..stage("docs") },
    Stage { run: |_, count| native::check(count), ..stage("native") },
    Stage { needs: Page::Test.needs(), run: |tools, count| one(count, Page::Test.build(tools)), ..stage("page") },
    Stage { after: Some("page"), run: |_, count| one(count, size::check(Page::Test)), ..stage("size") },
    Stage {
        needs: &browser_test::CHROMIUM,
        after: Some("page"),
        run: |_, count| browser_test::check(Page::Test, &["--grep-invert", browser_test::RARE], count),
        ..stage("browser")
    },
    Stage {
        is_rare: true,
        needs: Page::Release.needs(),
        run: |tools, count| one(count, Page::Release.build(tools).and_then(|()| size::check(Page::Release))),
        ..stage("release-page")
    },
    Stage {
        is_rare: true,
        needs: &browser_test::NEEDS,
        after: Some("release-page"),
        run: |_, count| browser_test::check(Page::Release, &["--grep", browser_test::RARE], count),
        ..stage("matrix")
    },
    Stage { is_rare: true, run: |_, count| native::check_ui(count), ..stage("ui-units") },
    Stage { is_rare: true, needs: &web_test::NEEDS, run: web_test::check, ..stage("wasm") },
    Stage { is_rare: true, run: |_, count| swarms(count), ..stage("swarms") },
    Stage { is_rare: true, run: |_, count| recordings::check(count), ..stage("real-database") },
];

/// A stage that needs nothing and does nothing, as the base for the others.
const fn stage(name: &'static str) -> Stage {
    Stage { name, is_rare: false, needs: &[], after: None, run: |_, _| Ok(()) }
}

/// The names of the stages, in their order.
pub(super) fn stage_names() -> Vec<&'static str> {
    STAGES.iter().map(|stage| stage.name).collect()
}

/// The task `test`.
pub(super) fn run(args: &Args) -> Outcome {
    let chosen = choose(&args.all("--only"), &args.all("--skip"), args.has("--all"))?;
    if args.has("--all") {
        native::forget_last_pass();
    }
    let mut stages = Stages::default();
    let mut page = if ["native", "page"].iter().all(|name| chosen.iter().any(|stage| stage.name == *name)) {
        Some(page_behind()?)
    } else {
        None
    };
    let is_behind = |stage: &Stage| page.is_some() && stage.name == "page";
    let needs = chosen.iter().filter(|stage| !is_behind(stage)).flat_map(|stage| stage.needs);
    let needs: Vec<Need> = needs.copied().collect();
    let mut tools = Toolbox::default();
    stages.run("set-up", |_| {
        tools = tools::ensure(&needs, None)?;
        Ok(())
    });
    let mut failed = Vec::new();
    for stage in chosen {
        let blocked = stage.after.is_some_and(|name| failed.contains(&name));
        let behind = if stage.name == "page" { page.take() } else { None };
        let passed = stages.run(stage.name, |count| match (stage.after, behind) {
            (Some(name), _) if blocked => Err(Failure::Step(format!("not run, since {name} failed"))),
            (_, Some(page)) => one(count, page.finish("the page's build")),
            _ => (stage.run)(&tools, count),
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
    tools::ensure(&[Need::WasmTarget], None)?;
    let log = paths::target().join("page.log");
    report::note(format!("building the page in the background, log in {}", log.display()));
    let own = env::current_exe().map_err(|error| Failure::Missing(format!("cannot find this program: {error}")))?;
    Behind::start(Command::new(own).args(["build", "--test"]), log)
}

/// Counts a stage that is one check.
fn one(count: &mut Count, outcome: Outcome) -> Outcome {
    if outcome.is_ok() {
        count.passed += 1;
    }
    outcome
}

/// Runs many more seeds than the tests do, of every protocol family and all classes of faults. A family has the name of its
/// folder.
fn swarms(count: &mut Count) -> Outcome {
    let netsplit = cli::build_release(None)?;
    let across_shards = ["resharding", "two-phase-commit", "saga"].map(str::to_owned);
    for family in paths::folders_in("crates/protocols/src")?.into_iter().chain(across_shards) {
        let mut command = Command::new(&netsplit);
        command.args(["swarm", "--seeds", "3000", "--system", &family]);
        one(count, process::run(&mut command, &format!("the swarm of {family}")))?;
    }
    Ok(())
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
