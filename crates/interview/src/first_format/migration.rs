//! From format 1 to format 2. The two switches and the rule for conflicts become decisions; each run stays the run that it was.

use netsplit_protocols::leaderless::node::settings::CONFLICTS;
use netsplit_session::lesson::text::{Block, Span};
use netsplit_sim::protocol::{Class, Otherwise, WhenCut};

use super::{Operation, Question, Questions, RUBRIC, Turn};
use crate::{
    Alternative, Count, Decision, Ending, INTERVIEW_FORMAT, Interview, Interviews, Passage, Point, Price, Run, RunId,
    Scenarios, Task,
};

/// The words by which a sentence is found for each line of the rubric.
const WORDS: [&str; RUBRIC.len()] = [
    "cost,wrong,require",
    "each operation,read,write",
    "cut,partition,network",
    "refuse,minority,majority,unavailable",
    "wait,latency,round trip,fast",
    "lineariz,read your,eventual,consistent",
    "conflict,merge,last write",
    "repair,heal,after,refund",
    "retry,retries,idempoten,again",
    "quorum,ms,cassandra,postgres,dynamo,etcd,spanner",
];

impl From<&Questions> for Interviews {
    fn from(first: &Questions) -> Self {
        Self { format: INTERVIEW_FORMAT, questions: first.questions.iter().map(Interview::from).collect() }
    }
}

impl From<&Question> for Interview {
    fn from(old: &Question) -> Self {
        let (mut decisions, mut of_operation) = (Vec::new(), Vec::new());
        for operation in &old.operations {
            let from = decisions.len();
            decisions.extend(switches(operation));
            of_operation.push((from..decisions.len()).collect::<Vec<_>>());
        }
        let operations = (0..old.operations.len()).map(|at| (at, None));
        let places: Vec<_> =
            operations.chain(old.follow_ups.iter().enumerate().map(|(at, it)| (it.operation, Some(at)))).collect();
        let mut scenarios = Scenarios::default();
        let tasks = places.iter().map(|&place| old.task(place, &of_operation[place.0], &mut scenarios)).collect();
        let passage = |claimed: &super::Claimed| {
            let Turn { operation, follow_up, .. } = claimed.turn;
            let task = places.iter().position(|place| *place == (operation, follow_up));
            let run = old.turns((operation, follow_up)).iter().position(|(_, turn)| *turn == claimed.turn);
            let run = task.zip(run).map(|(task, run)| RunId { task, run });
            Passage {
                heading: None,
                say: vec![Block::Paragraph(claimed.say.clone())],
                run,
                counts: claimed.counts.clone(),
            }
        };
        let point = |(it, words): (&super::Criterion, &str)| Point {
            say: format!("{}: {}.", it.line, it.levels[1]),
            level: 1,
            words: words.split(',').map(str::to_owned).collect(),
        };
        Self {
            id: old.id.clone(),
            title: old.title.clone(),
            is_exercise: false,
            prompt: old.prompt.clone(),
            clarify: old.clarify.clone(),
            estimates: Vec::new(),
            decisions,
            tasks,
            points: RUBRIC.iter().zip(WORDS).map(point).collect(),
            answer: old.answer.iter().map(passage).collect(),
            cards: old.cards.clone(),
            scenarios,
        }
    }
}

fn said(text: &str) -> Vec<Span> {
    vec![Span::Plain(text.to_owned())]
}

const WHEN_CUT: [(WhenCut, &str); 2] = [(WhenCut::Refuse, "refuse"), (WhenCut::Answer, "answer")];
const OTHERWISE: [(Otherwise, &str); 2] = [(Otherwise::Wait, "wait"), (Otherwise::BeFast, "be fast")];

fn switches(operation: &Operation) -> Vec<Decision> {
    let it = |id: &str, label: &str, means: &str| Alternative {
        id: id.to_owned(),
        label: label.to_owned(),
        means: said(means),
    };
    let rules = operation.conflicts.iter().map(|rule| &CONFLICTS[*rule as usize]);
    let all = [
        ("When the network is cut", WHEN_CUT.map(|(to, word)| it(word, word, to.sentence())).to_vec()),
        ("Otherwise", OTHERWISE.map(|(to, word)| it(word, word, to.sentence())).to_vec()),
        ("Conflicts, if both sides answer", rules.map(|rule| it(rule.key, rule.name, rule.sentence)).collect()),
    ];
    let given = all.into_iter().filter(|(_, alternatives)| !alternatives.is_empty());
    given.map(|(ask, alternatives)| Decision { ask: ask.to_owned(), alternatives }).collect()
}

/// An operation, and one of its follow-ups or none.
type Place = (usize, Option<usize>);

impl Question {
    /// Every design, with its picks. Where one side refuses, the rule for conflicts changes nothing.
    fn turns(&self, (operation, follow_up): Place) -> Vec<(Vec<usize>, Turn)> {
        let it = &self.operations[operation];
        let mut all = Vec::new();
        for (cut, otherwise) in [(0, 0), (0, 1), (1, 0), (1, 1)] {
            let class = Class::new(WHEN_CUT[cut].0, OTHERWISE[otherwise].0);
            let rules = it.rules(class);
            for at in 0..it.conflicts.len().max(1) {
                let picks = [cut, otherwise].into_iter().chain((!it.conflicts.is_empty()).then_some(at)).collect();
                all.push((picks, Turn { operation, class, rule: rules.get(at).copied().flatten(), follow_up }));
            }
        }
        all
    }

    fn task(&self, place @ (operation, follow_up): Place, decisions: &[usize], scenarios: &mut Scenarios) -> Task {
        let (it, turns) = (&self.operations[operation], self.turns(place));
        let ending = |end: &super::End| {
            let is_meant = |class: Class| {
                end.when_cut.is_none_or(|own| own == class.when_cut)
                    && end.otherwise.is_none_or(|own| own == class.otherwise)
            };
            let runs = (0..turns.len()).filter(|at| is_meant(turns[*at].1.class)).collect();
            Ending { runs, counts: end.counts.clone(), headline: String::new(), say: end.say.clone() }
        };
        let run = |(picks, turn): &(Vec<usize>, Turn)| {
            let alone = "An ok stands for one copy here. If that server is lost too soon, so is the change.";
            let ring = |copies| {
                format!(
                    "Each value has its copies on {copies} of the servers. Others stand in for those that cannot be reached."
                )
            };
            let notes = self.rests_on_one_copy(*turn).then(|| said(alone)).into_iter();
            let notes = notes.chain(self.copies(*turn).map(|copies| said(&ring(copies)))).collect();
            Run {
                picks: picks.clone(),
                scenario: scenarios.add(self.scenario(*turn)),
                cells: 1,
                has_class: true,
                notes,
            }
        };
        let is_paid = |count: &Count| *count != Count::Done;
        Task {
            id: follow_up.map_or_else(|| it.id.clone(), |at| format!("follow-up {}", at + 1)),
            name: follow_up.map_or_else(|| it.name.clone(), |at| format!("Follow-up {}", at + 1)),
            follows: follow_up.map(|_| operation),
            about: follow_up.map_or(&it.about, |at| &self.follow_ups[at].ask).clone(),
            only_if: Vec::new(),
            decisions: decisions.to_vec(),
            counting: self.counting(operation, follow_up),
            words: it.words.clone(),
            prices: it
                .words
                .iter()
                .map(|(of, _)| *of)
                .filter(is_paid)
                .map(|of| Price { of, cents: 0, source: None })
                .collect(),
            ends: self.ends(operation, follow_up).iter().map(ending).collect(),
            runs: turns.iter().map(run).collect(),
        }
    }
}
