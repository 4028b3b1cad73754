//! Interview questions of every format, their compiled list, and the attempts that the browser stores.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::LazyLock;

use netsplit_interview::design::{DesignAttempt, DesignQuestion, USUAL_LOAD};
use netsplit_interview::{AnyQuestion, Attempt, Interview, QuestionList, anki, file};
use netsplit_load::application::ApplicationRun;
use netsplit_released::Frozen;
use netsplit_session::lesson::packed;

use crate::bundled::{self, QUESTIONS, content, files, read_all};
use crate::checks::{accepted, assert_same, assert_starts};
use crate::target::{Parser, Seeds, Syntax};

pub(super) const PARSERS: &[Parser] = &[
    Parser { name: "source", syntax: Syntax::Text, seeds: sources, examine: source },
    Parser { name: "list", syntax: Syntax::Binary, seeds: lists, examine: list },
    Parser { name: "attempt", syntax: Syntax::Text, seeds: attempts, examine: attempt },
];

/// Questions whose designs are scenarios. Their attempts are stored in another form.
static OF_FORMAT_2: LazyLock<BTreeMap<String, AnyQuestion>> =
    LazyLock::new(|| bundled::questions(&of_format(2, "toml")));

fn of_format(format: u8, extension: &str) -> Vec<PathBuf> {
    files(format!("crates/interview/tests/format-{format}"), extension)
}

fn sources() -> Seeds {
    let earlier = (1..=3).flat_map(|format| of_format(format, "toml"));
    read_all(&earlier.chain(content("interviews", "toml")).collect::<Vec<_>>())
}

fn source(input: &[u8]) {
    let Some((question, _)) = accepted(file::parse_any(input, "fuzz.toml", None)) else { return };
    // The bytes are compared, because a design doesn't store that it was written in format 3.
    let compiled = packed::pack(&QuestionList::from(vec![question.clone()]));
    assert_same(&QuestionList::unpack(&compiled).map(|list| packed::pack(&list)), &Ok(compiled));
    let _shown = (anki([&question.text]), question.search_document());
    // A question has dozens of runs, so each input starts one, chosen by its length.
    match &question.design {
        Some(design) => start_design(design, input.len()),
        None => start_scenario(&question.text, input.len()),
    }
}

fn start_design(question: &DesignQuestion, pick: usize) {
    let draft = DesignAttempt::new(question).draft;
    let _board = (question.palette(&draft, true), question.complete(&draft), question.design_hints(), question.task());
    let design = if pick.is_multiple_of(2) { question.start() } else { question.model() };
    let key = question.key(&design, pick / 2 % question.trials.len(), USUAL_LOAD);
    // It is the proof, not the parser, that rejects a design which can't run.
    if let Some(application) = accepted(question.application(&key)) {
        ApplicationRun::new(application).tick();
    }
}

fn start_scenario(question: &Interview, pick: usize) {
    let runs: Vec<_> = question.runs().collect();
    assert_starts(&question.scenario(runs[pick % runs.len()]).up());
}

fn lists() -> Seeds {
    let current = QuestionList::from(QUESTIONS.values().take(1).cloned().collect::<Vec<_>>());
    let earlier = [1, 3].into_iter().flat_map(|format| read_all(&of_format(format, "bin")));
    earlier.chain([packed::pack(&current)]).collect()
}

fn list(input: &[u8]) {
    if let Some(list) = accepted(QuestionList::unpack(input)) {
        let _searched: Vec<_> = list.into_questions().iter().map(AnyQuestion::search_document).collect();
    }
}

/// Each starts with a line that names its question.
fn attempts() -> Seeds {
    let designs = QUESTIONS.values().filter_map(|question| question.design.as_ref()).map(|question| {
        let (model, trial) = (question.encode(&question.model()), &question.trials[0].id);
        let (choice, requirement) = (&question.choices[0].id, &question.requirements[0].id);
        format!(
            "{}\n{}\ndesign||{model}\npart|faults|\nminutes|12|\nhelp|2|1\npreviewed|{trial}|\nsubmitted||{model}\n\
             round|{trial}|{model}|\nround_help|1|1\nanswer|lost|{choice}|{model}\nlater_help|1|0\nretry||{model}\n\
             closed|{requirement}|\nfinished|mid|\nprice|lost|700|\nfollow_up|{requirement}|true\nreviewed|senior|\n",
            question.id,
            DesignAttempt::new(question).to_text(question),
        )
    });
    let earlier = OF_FORMAT_2.values().map(|AnyQuestion { text: question, .. }| {
        let mut attempt =
            Attempt { picks: (0..question.decisions.len()).map(|at| (at, 0)).collect(), ..Attempt::default() };
        question.runs().take(2).for_each(|run| attempt.mark_seen(run));
        format!("{}\n{}\nasked|0|\nguess|0|12\ngrade|0|true\n", question.id, attempt.to_text(question))
    });
    designs.chain(earlier).map(String::into_bytes).collect()
}

fn attempt(input: &[u8]) {
    let text = String::from_utf8_lossy(input);
    let Some((id, saved)) = text.split_once('\n') else { return };
    if let Some(question) = QUESTIONS.get(id).and_then(|it| it.design.as_ref()) {
        let attempt = DesignAttempt::from_text(question, saved);
        let _labels =
            (attempt.level_label(), attempt.help_summary(), attempt.repeat_label(), attempt.earlier.summary());
        let _next =
            (question.palette(&attempt.draft, true), question.complete(&attempt.draft), attempt.again(question));
        let _reloaded = DesignAttempt::from_text(question, &attempt.to_text(question));
    }
    if let Some(AnyQuestion { text: question, .. }) = OF_FORMAT_2.get(id) {
        let attempt = Attempt::from_text(question, saved);
        let _verdict = attempt.is_good(question);
        assert_same(&attempt.seen, &Attempt::from_text(question, &attempt.to_text(question)).seen);
    }
}
