//! The tasks by name, and the text of `--help`.

mod animation;
mod bench;
mod bench_page;
mod browser_test;
mod build;
mod cache;
mod cli;
mod compiled;
mod fuzz;
mod lint;
mod native;
mod recordings;
mod release;
mod screenshots;
mod serve;
mod shipped_cli;
mod size;
mod test;
mod web_test;

use crate::args::{Accepts, Args};
use crate::nearest::nearest;
use crate::paths;
use crate::report::{self, Failure, Outcome};
use crate::tools::{dependencies, fonts};

/// One task of `cargo xtask`.
struct Task {
    name: &'static str,
    usage: &'static str,
    summary: &'static str,
    accepts: Accepts,
    run: fn(&Args) -> Outcome,
}

const TASKS: [Task; 20] = [
    Task {
        name: "serve",
        usage: "[--port N] [--open] [--release]",
        summary: "Serve a stored page on loopback at once, and rebuild and reload whatever differs from it",
        accepts: Accepts { flags: &["--open", "--release"], options: &["--port"] },
        run: serve::run,
    },
    Task {
        name: "test",
        usage: "[--all] [--again] [--only STAGE] [--skip STAGE]",
        summary: "Run the checks and tests whose inputs have changed since they passed, or with --again all of them; --all adds the slow stages",
        accepts: Accepts { flags: &["--all", "--again"], options: &["--only", "--skip"] },
        run: test::run,
    },
    Task {
        name: "build",
        usage: "[--test]",
        summary: "Build the release page into dist/ and print its sizes; with --test, the quicker build that tests use",
        accepts: Accepts { flags: &["--test"], options: &[] },
        run: build::run,
    },
    Task {
        name: "pack",
        usage: "",
        summary: "For a release: raise the version, and build the release page into assets/page.tgz, which the command line carries",
        accepts: Accepts::NOTHING,
        run: release::pack,
    },
    Task {
        name: "release",
        usage: "[--binary] [--target TRIPLE]",
        summary: "Make dist.zip, the HTML file, the npm package and this machine's command line, with checksums; or only the last",
        accepts: Accepts { flags: &["--binary"], options: &["--target"] },
        run: release::run,
    },
    Task {
        name: "scenarios",
        usage: "",
        summary: "Compile the scenarios, lessons, interviews, challenges, systems and styles into target/site (serve and build do it too)",
        accepts: Accepts::NOTHING,
        run: compiled::run,
    },
    Task {
        name: "recordings",
        usage: "[--only SYSTEM]",
        summary: "Install the real databases, partition each, and renew assets/recordings",
        accepts: Accepts { flags: &[], options: &["--only"] },
        run: recordings::run,
    },
    Task {
        name: "fuzz",
        usage: "[--only TARGET] [--seconds N]",
        summary: "Fuzz the parsers, each target for a minute or N seconds, and print the inputs that fail",
        accepts: Accepts { flags: &[], options: &["--only", "--seconds"] },
        run: fuzz::run,
    },
    Task { name: "fmt", usage: "", summary: "Format the code", accepts: Accepts::NOTHING, run: lint::format },
    Task {
        name: "lint",
        usage: "",
        summary: "Run clippy on the workspace and the JavaScript linter, with warnings as errors",
        accepts: Accepts::NOTHING,
        run: lint::run,
    },
    Task {
        name: "web-test",
        usage: "",
        summary: "Test the core as WebAssembly in headless Chromium",
        accepts: Accepts::NOTHING,
        run: web_test::run,
    },
    Task {
        name: "browser-test",
        usage: "[--grep WORDS] [--release]",
        summary: "Run all browser tests, on the release page if it is stored and else on the test page; with --release always on the former",
        accepts: Accepts { flags: &["--release"], options: &["--grep"] },
        run: browser_test::run,
    },
    Task {
        name: "size",
        usage: "[--test] [--accept]",
        summary: "Compare dist/, or the test page, with its size budget; --accept writes a new budget for the test page",
        accepts: Accepts { flags: &["--test", "--accept"], options: &[] },
        run: size::run,
    },
    Task {
        name: "bench",
        usage: "[--figures | --simpy] [--filter WORDS]",
        summary: "Run the benchmarks; with --figures only those that set native and browser side by side; with --simpy only a queue beside SimPy's",
        accepts: Accepts { flags: &["--figures", "--simpy"], options: &["--filter"] },
        run: bench::run,
    },
    Task {
        name: "bench-page",
        usage: "[--start | --load | --search | --cost | --histories | --against REVISION]",
        summary: "Measure the release page in headless Chromium: loading, main thread, frames, seeks, memory; with --start its start on slow connections; with --load its runs under load; with --search its search for failures; with --cost its table of costs; with --histories its check of a long history; with --against its main thread and scenarios beside an earlier page's",
        accepts: Accepts {
            flags: &["--start", "--load", "--search", "--cost", "--histories"],
            options: &["--against"],
        },
        run: bench_page::run,
    },
    Task {
        name: "screenshots",
        usage: "",
        summary: "Photograph the named views in five sizes, light and dark, into target/screenshots",
        accepts: Accepts::NOTHING,
        run: screenshots::run,
    },
    Task {
        name: "contact-sheets",
        usage: "[--lesson ID] [--phone]",
        summary: "Photograph every step of every lesson as it opens and once it is done, into target/contact-sheets",
        accepts: Accepts { flags: &["--phone"], options: &["--lesson"] },
        run: screenshots::contact_sheets,
    },
    Task {
        name: "animation",
        usage: "",
        summary: "Record the README's animation of the playground into docs/images/playground.gif",
        accepts: Accepts::NOTHING,
        run: animation::run,
    },
    Task {
        name: "clean-cache",
        usage: "",
        summary: "Remove the per-user cache of tools, compiled dependencies, built pages and results of linters",
        accepts: Accepts::NOTHING,
        run: cache::run,
    },
    Task { name: "help", usage: "", summary: "Print this text", accepts: Accepts::NOTHING, run: |_| help() },
];

/// The tasks that needn't wait for the cached dependencies. `serve` asks for them once it has something to compile, and `fuzz`
/// has its own.
const NOT_COMPILING: [&str; 6] = ["serve", "fuzz", "fmt", "size", "clean-cache", "help"];

/// Runs the task that the arguments name.
pub(crate) fn dispatch(words: &[String]) -> Outcome {
    let Some((name, rest)) = words.split_first() else { return help() };
    if rest.iter().chain([name]).any(|word| word == "--help" || word == "-h") {
        return help();
    }
    let Some(task) = TASKS.iter().find(|task| task.name == name) else { return Err(unknown(name)) };
    let args = task.accepts.parse(rest)?;
    if NOT_COMPILING.contains(&task.name) {
        return (task.run)(&args);
    }
    dependencies::restore();
    let outcome = (task.run)(&args);
    dependencies::save();
    outcome
}

fn unknown(name: &str) -> Failure {
    let hint = match nearest(name, TASKS.iter().map(|task| task.name)) {
        Some(near) => format!("did you mean {near}?"),
        None => "`cargo xtask --help` lists the tasks".to_owned(),
    };
    Failure::Usage(format!("unknown task {name}: {hint}"))
}

fn help() -> Outcome {
    report::result("Usage: cargo xtask TASK\n\nTasks:");
    for task in &TASKS {
        report::result(format!("  {}\n      {}", format!("{} {}", task.name, task.usage).trim_end(), task.summary));
    }
    report::result(format!("\nStages of test: {}", test::stage_names().join(", ")));
    report::result(format!(
        "\nTools are taken from PATH when the right version is there, else installed once per user in\n{}",
        paths::cache().display()
    ));
    report::result(format!(
        "\nEnvironment: NETSPLIT_CACHE (that folder), NETSPLIT_CHROMIUM, CHROMEDRIVER, NETSPLIT_FIREFOX and \
         NETSPLIT_WEBKIT_DRIVER (browsers for tests), NETSPLIT_FONT (their font: {}), CI (use sudo without asking)",
        fonts::names().join(", ")
    ));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_task_is_answered_with_the_nearest_one() {
        let words = ["sevre".to_owned()];
        let error = dispatch(&words).expect_err("there is no such task");
        assert_eq!(error.to_string(), "unknown task sevre: did you mean serve?");
        assert_eq!(error.exit_code(), 2);
    }

    #[test]
    fn names_are_unique() {
        let mut names: Vec<&str> = TASKS.iter().map(|task| task.name).collect();
        names.sort_unstable();
        names.dedup();
        assert_eq!(names.len(), TASKS.len());
    }
}
