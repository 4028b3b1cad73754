//! Runs other programs: with their output on the terminal, captured, or counted while they print.

use crate::report::{Failure, Outcome};
use std::fs::File;
use std::io::{BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::{Child, Command, ExitStatus, Stdio};

/// Runs a program whose output goes straight to the terminal. `what` names it in the error.
pub(crate) fn run(command: &mut Command, what: &str) -> Outcome {
    let status = command.status().map_err(|error| not_started(command, &error))?;
    check(status, what)
}

/// Runs a program and returns its stdout. Its stderr goes to the terminal.
pub(crate) fn output(command: &mut Command, what: &str) -> Outcome<String> {
    let output = command.stderr(Stdio::inherit()).output().map_err(|error| not_started(command, &error))?;
    check(output.status, what)?;
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// The first line of a program's stdout, if the program starts and succeeds.
pub(crate) fn first_line(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).stderr(Stdio::null()).output().ok()?;
    if !output.status.success() {
        return None;
    }
    let text = String::from_utf8_lossy(&output.stdout);
    text.lines().next().map(str::to_owned)
}

/// Runs a program, forwards its stdout line by line, and passes each line to `watch`.
///
/// Test programs print their counts there, and the user sees them as they come.
pub(crate) fn watched(command: &mut Command, mut watch: impl FnMut(&str)) -> Outcome<ExitStatus> {
    let mut child = command.stdout(Stdio::piped()).spawn().map_err(|error| not_started(command, &error))?;
    if let Some(pipe) = child.stdout.take() {
        let mut reader = BufReader::new(pipe);
        let mut line = Vec::new();
        while reader.read_until(b'\n', &mut line).is_ok_and(|count| count > 0) {
            let mut out = std::io::stdout().lock();
            // A closed stdout must not stop the tests: their exit code still counts.
            let _ = out.write_all(&line).and_then(|()| out.flush());
            watch(String::from_utf8_lossy(&line).trim_end());
            line.clear();
        }
    }
    child.wait().map_err(|error| not_started(command, &error))
}

/// Runs a program and returns its stdout and stderr as one text. `watch` gets each line as it comes.
pub(crate) fn captured(mut command: Command, mut watch: impl FnMut(&str)) -> Outcome<(ExitStatus, String)> {
    let started = std::io::pipe().and_then(|(reader, writer)| {
        Ok((reader, command.stdin(Stdio::null()).stdout(writer.try_clone()?).stderr(writer).spawn()?))
    });
    let (reader, mut child) = started.map_err(|error| not_started(&command, &error))?;
    // The pipe stays open as long as the command holds its other end.
    drop(command);
    let mut text = String::new();
    for line in BufReader::new(reader).split(b'\n').map_while(Result::ok) {
        let line = String::from_utf8_lossy(&line);
        watch(&line);
        text.extend([&line, "\n"]);
    }
    Ok((child.wait().map_err(|error| Failure::Step(error.to_string()))?, text))
}

/// A command that runs one of this program's tasks.
pub(crate) fn own_task(words: &[&str]) -> Command {
    // Cargo may replace this program while it runs, and then Linux no longer knows its path.
    let mut command = Command::new(std::env::args_os().next().unwrap_or_default());
    command.args(words);
    command
}

/// A program in the background. Its output goes to a file, so that it does not mix with that of the others.
#[derive(Debug)]
pub(crate) struct Behind {
    child: Child,
    log: PathBuf,
}

impl Behind {
    pub(crate) fn start(command: &mut Command, log: PathBuf) -> Outcome<Behind> {
        let file = File::create(&log).and_then(|file| Ok((file.try_clone()?, file)));
        let (out, err) = file.map_err(|error| Failure::Step(format!("cannot write {}: {error}", log.display())))?;
        let child = command.stdin(Stdio::null()).stdout(out).stderr(err).spawn();
        Ok(Behind { child: child.map_err(|error| not_started(command, &error))?, log })
    }

    /// Waits for its end, and prints its output.
    pub(crate) fn finish(mut self, what: &str) -> Outcome {
        let status = self.child.wait();
        let _ = File::open(&self.log).and_then(|mut said| std::io::copy(&mut said, &mut std::io::stderr()));
        check(status.map_err(|error| Failure::Step(format!("{what}: {error}")))?, what)
    }
}

/// Turns the exit status of a program into an error that names it.
pub(crate) fn check(status: ExitStatus, what: &str) -> Outcome {
    if status.success() { Ok(()) } else { Err(Failure::Step(format!("{what} failed ({status})"))) }
}

fn not_started(command: &Command, error: &std::io::Error) -> Failure {
    Failure::Missing(format!("cannot run {}: {error}", command.get_program().to_string_lossy()))
}
