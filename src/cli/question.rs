//! `netsplit lesson` on interview questions: checks them, proves them by running every choice, and compiles them.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use netsplit_interview::design::cost::CostProof;
use netsplit_interview::design::{DESIGN_FORMAT, DesignProof, FIRST_DESIGN_FORMAT, Guessing};
use netsplit_interview::{
    AnyQuestion, CountedRun, INTERVIEW_FORMAT, Interview, Interviews, Proof, QuestionList, QuestionV1, QuestionsV1,
    RunId, anki, file, prove,
};
use netsplit_session::lesson::LinkTarget;

use crate::folder::{self, write_if_changed};
use crate::library::INTERVIEWS;
use crate::load::{self, SourceFile};
use crate::progress::ProgressReporter;
use crate::{Failure, interrupt, links, output};

/// Whether an argument names an interview question: a TOML file, or the id of a built-in one.
pub(super) fn is_question(argument: &Path) -> bool {
    let is_toml = argument.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("toml"));
    is_toml
        || (argument.extension().is_none() && load::known_ids(&INTERVIEWS).iter().any(|id| Path::new(id) == argument))
}

/// Reads interview questions, verifies them by simulation, and prints the result of each. With `each`, prints every run
/// too. Returns `None` if any fails.
pub(super) fn load_and_prove(
    files: &[PathBuf],
    each: bool,
    out: &mut dyn Write,
) -> Result<Option<Vec<AnyQuestion>>, Failure> {
    let questions = load_all(files)?;
    links::reject(&dead_links(files, &questions))?;
    prove_all(questions, each, out)
}

/// The lessons that the questions in these files name, but that don't exist.
fn dead_links(files: &[PathBuf], questions: &[Loaded]) -> Vec<String> {
    let of_one = |(path, (.., question)): (&PathBuf, &Loaded)| {
        let requirements = question.design.iter().flat_map(|design| &design.requirements);
        links::dead(path, &INTERVIEWS, requirements.filter_map(|it| it.lesson.clone().map(LinkTarget::Lesson)))
    };
    files.iter().zip(questions).flat_map(of_one).collect()
}

fn prove_all(mut questions: Vec<Loaded>, each: bool, out: &mut dyn Write) -> Result<Option<Vec<AnyQuestion>>, Failure> {
    let mut is_good = true;
    let mut progress = ProgressReporter::new(questions.len() as u64, "checking questions");
    for (done, (source, first, question)) in (0..).zip(&mut questions) {
        interrupt::check()?;
        progress.set(done);
        let mut lines = Vec::new();
        let (proof, extent, guessing, cost) = prove_one(question, first.as_ref(), each.then_some(&mut lines));
        lines.iter().try_for_each(|line| writeln!(out, "  {line}"))?;
        if proof.is_good() {
            writeln!(out, "{}: good ({extent}, {} runs)", question.text.id, proof.runs)?;
            if let Some((guessing, design)) = guessing.zip(question.design.as_mut()) {
                design.is_rated = !guessing.is_beaten();
                match design.is_rated {
                    true => writeln!(out, "  guessers: {}", guessing.finding())?,
                    false => {
                        writeln!(out, "  warning: it gives no level, because guessers get {}", guessing.finding())?
                    }
                }
            }
            cost.iter().try_for_each(|it| writeln!(out, "  cost round: {}", it.finding()))?;
            continue;
        }
        is_good = false;
        for finding in &proof.refuted {
            writeln!(out, "{}: {}: {}", source.file, finding.place, finding.what)?;
        }
    }
    Ok(is_good.then(|| questions.into_iter().map(|(.., question)| question).collect()))
}

/// Proves a question of any format, and says what that covered and how guessers fared. `lines` gets a line for each run.
fn prove_one(
    question: &AnyQuestion,
    first: Option<&QuestionV1>,
    mut lines: Option<&mut Vec<String>>,
) -> (Proof, String, Option<Guessing>, Option<CostProof>) {
    let text = &question.text;
    if let Some(design) = &question.design {
        let DesignProof { proof, designs, designs_run, guessing, cost } =
            Arc::new(design.clone()).prove(|_, line| lines.iter_mut().for_each(|lines| lines.push(line.clone())));
        let extent = match designs_run == designs {
            true => format!("all {designs} designs"),
            false => format!("{designs} designs are too many, so {designs_run} that have every pair of options"),
        };
        return (proof, extent, guessing, cost);
    }
    let proof = match (first, lines) {
        (Some(first), lines) => {
            lines
                .into_iter()
                .for_each(|it| it.extend(text.runs().map(|id| run_summary_line(text, id, &text.play(id)))));
            prove(first)
        }
        (None, Some(lines)) => text.prove(|id, played| lines.push(run_summary_line(text, id, played))),
        (None, None) => text.prove(|_, _| {}),
    };
    (proof, format!("{} operations", text.tasks.iter().filter(|task| task.follows.is_none()).count()), None, None)
}

/// A line of output for one simulated run of an interview question: its name, its outcome's headline and its counts.
fn run_summary_line(question: &Interview, id: RunId, played: &CountedRun) -> String {
    let (headline, _) = question.tasks[id.task].outcome_text(id.run, &played.counts).unwrap_or_default();
    format!("{}: \u{201c}{headline}\u{201d} {}", question.name_of(id), played.counts)
}

/// Compiles interview questions into the index file in `folder`. With `proves`, it verifies them by simulation first.
pub(super) fn build(files: &[PathBuf], folder: &Path, proves: bool) -> Result<bool, Failure> {
    let mut out = output::stdout();
    let loaded = load_all(files)?;
    let questions = if proves {
        links::warn(&dead_links(files, &loaded));
        prove_all(loaded, false, &mut out)?
    } else {
        Some(loaded.into_iter().map(|(.., question)| question).collect())
    };
    let Some(questions) = questions else {
        out.flush()?;
        return Ok(false);
    };
    let mut all = load_existing_index(folder, &questions)?;
    folder::upsert(&mut all, questions, |question| &question.text.id);
    folder::create(folder)?;
    let count = all.len();
    let (list, path) = (QuestionList::from(all), folder.join("index.json"));
    // Without a design, the list stays readable for the pages of earlier releases.
    match list.designs.is_empty() {
        true => write_if_changed(&path, &Interviews { format: INTERVIEW_FORMAT, questions: list.questions })?,
        false => write_if_changed(&path, &list)?,
    };
    writeln!(out, "{}: {count} questions", folder.display())?;
    out.flush()?;
    Ok(true)
}

/// Loads a folder's existing questions, and checks that the new ones can be added.
fn load_existing_index(folder: &Path, new: &[AnyQuestion]) -> Result<Vec<AnyQuestion>, Failure> {
    let list = match (folder::read_index::<QuestionList>(folder), folder::read_index::<QuestionsV1>(folder)) {
        (Ok(Some(list)), _) if list.format >= FIRST_DESIGN_FORMAT => Some(list),
        (_, Ok(Some(first))) if first.format == 1 => Some(Interviews::from(&first).into()),
        _ => folder::read_index::<Interviews>(folder)?.map(QuestionList::from),
    };
    let Some(list) = list else { return Ok(Vec::new()) };
    folder::check_format(folder, list.format, DESIGN_FORMAT)?;
    let questions = list.into_questions();
    let titled = |question: &AnyQuestion| (question.text.id.clone(), question.text.title.clone());
    let shipped = INTERVIEWS.ids().filter_map(|id| file::parse_any(INTERVIEWS.text(id)?, id, Some(id)).ok());
    let shipped: Vec<folder::IdAndTitle> = shipped.map(|(question, _)| titled(&question)).collect();
    let all = |questions: &[AnyQuestion]| questions.iter().map(titled).collect::<Vec<_>>();
    folder::reject_builtin_clashes(folder, &INTERVIEWS, &all(&questions), &all(new), &shipped)?;
    Ok(questions)
}

/// `netsplit lesson cards`: prints interview questions as flash cards for Anki.
pub(super) fn cards(files: &[PathBuf]) -> Result<bool, Failure> {
    let questions = load_all(files)?;
    let mut out = output::stdout();
    out.write_all(anki(questions.iter().map(|(.., question)| &question.text)).as_bytes())?;
    out.flush()?;
    Ok(true)
}

/// A question's source, its form in format 1 if it was written so, and its compiled form.
type Loaded = (SourceFile, Option<QuestionV1>, AnyQuestion);

/// Loads interview question files. The error lists all problems of all files.
fn load_all(files: &[PathBuf]) -> Result<Vec<Loaded>, Failure> {
    let (mut questions, mut problems) = (Vec::<Loaded>::new(), Vec::new());
    for path in files {
        interrupt::check()?;
        let source = load::source(path, &INTERVIEWS)?;
        match file::parse_any(&source.text, &source.file, source.id.as_deref()) {
            Ok((question, _)) if questions.iter().any(|(.., other)| other.text.id == question.text.id) => {
                problems.push(format!("{}: another file has the id `{}` too", source.file, question.text.id));
            }
            Ok((question, first)) => questions.push((source, first, question)),
            Err(found) => problems.push(found.to_string()),
        }
    }
    if problems.is_empty() { Ok(questions) } else { Err(Failure::Input(problems.join("\n"))) }
}
