//! Challenge files, their compiled list, and the progress that the browser stores. Their links are in `links`.

use netsplit_challenge::challenge::{ChallengeList, TaskKind};
use netsplit_challenge::defence::Changes;
use netsplit_challenge::progress::Progress;
use netsplit_challenge::{Arena, Challenge, Move, file};
use netsplit_session::lesson::packed;

use crate::bundled::{CHALLENGES, content, read_all};
use crate::checks::{accepted, assert_compiles, assert_packs, assert_same};
use crate::target::{Parser, Seeds, Syntax};

pub(super) const PARSERS: &[Parser] = &[
    Parser {
        name: "source",
        syntax: Syntax::Text,
        seeds: || read_all(&content("challenges", "toml")),
        examine: source,
    },
    Parser { name: "list", syntax: Syntax::Binary, seeds: lists, examine: list },
    Parser { name: "progress", syntax: Syntax::Text, seeds: stored_progress, examine: progress },
];

fn source(input: &[u8]) {
    let _is_meant_as_one = file::is_challenge(input);
    let Some(challenge) = accepted(file::parse(input, "fuzz.toml", None)) else { return };
    assert_compiles(&challenge);
    let (scenario, solution) = (&challenge.scenario, challenge.solution_text());
    assert!(challenge.par() > 0, "the proof searches for a solution below par");
    // The proof may still reject it, but it mustn't panic. Its search takes too long to run here.
    match &challenge.task_kind {
        TaskKind::Attack(attack) => {
            assert_same(&Ok(attack.solution.clone()), &Move::split(&solution, scenario));
            accepted(challenge.judge(&solution));
        }
        TaskKind::Defence(defence) => {
            assert_same(&Ok(defence.solution.clone()), &Changes::parse(&solution, defence, scenario));
            accepted(Arena::new(&defence.solution.applied_to(scenario), &challenge.kinds));
        }
    }
}

fn lists() -> Seeds {
    let mut list = ChallengeList::default();
    list.add(CHALLENGES.values().step_by(4).cloned());
    vec![packed::pack(&list)]
}

fn list(input: &[u8]) {
    accepted(packed::unpack::<ChallengeList>(input)).inspect(assert_packs);
}

fn stored_progress() -> Seeds {
    let add = |stored: String, challenge: &Challenge| {
        Progress { best: Some(challenge.par()), begun: challenge.solution_text() }.write(&stored, challenge)
    };
    vec![CHALLENGES.values().fold(String::new(), add).into_bytes()]
}

fn progress(input: &[u8]) {
    let stored = String::from_utf8_lossy(input);
    for challenge in CHALLENGES.values() {
        let progress = Progress::read(&stored, challenge);
        let again = Progress::read(&progress.write(&stored, challenge), challenge);
        assert_same(&progress.best, &again.best);
        assert!(again.begun_count() <= stored.len());
    }
}
