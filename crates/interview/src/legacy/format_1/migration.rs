//! Converts format 1 to format 2. The two PACELC switches and the conflict resolution rule become decisions, and every
//! run stays the same.

use netsplit_protocols::leaderless::node::settings::CONFLICTS;
use netsplit_session::lesson::text::{Block, TextSpan};
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};

use super::waiting::{PA_EC, Waiting};
use super::{OperationV1, QuestionV1, QuestionsV1, RUBRIC, RunIdV1};
use crate::{
    Alternative, BusinessMetric, Decision, DesignRun, Ending, INTERVIEW_FORMAT, Interview, Interviews, Passage, Price,
    RubricPoint, RunId, Scenarios, Task,
};

/// For each rubric line, the keywords that find a matching sentence in the candidate's answer.
const RUBRIC_KEYWORDS: [&str; RUBRIC.len()] = [
    "cost,wrong,require",
    "each operation,read,write",
    "cut,partition,network",
    "reject,refuse,minority,majority,unavailable",
    "wait,latency,round trip,fast",
    "lineariz,read your,eventual,consistent",
    "conflict,merge,last write",
    "repair,heal,after,refund",
    "retry,retries,idempoten,again",
    "quorum,ms,cassandra,postgres,dynamo,etcd,spanner",
];

impl From<&QuestionsV1> for Interviews {
    fn from(first: &QuestionsV1) -> Self {
        Self { format: INTERVIEW_FORMAT, questions: first.questions.iter().map(Interview::from).collect() }
    }
}

impl From<&QuestionV1> for Interview {
    fn from(old: &QuestionV1) -> Self {
        let waiting: Vec<Waiting> = (0..old.operations.len()).map(|at| old.waiting(at)).collect();
        Self::converted(old, &waiting)
    }
}

impl Interviews {
    /// Converts compiled format 1 questions to format 2 without simulating them, which would delay the page and add to
    /// its first load. PA/EC therefore always gets its linearizable settings.
    pub(crate) fn converted_for_page(first: &QuestionsV1) -> Self {
        let convert = |old: &QuestionV1| Interview::converted(old, &vec![Waiting::Linearizable; old.operations.len()]);
        Self { format: INTERVIEW_FORMAT, questions: first.questions.iter().map(convert).collect() }
    }
}

impl Interview {
    /// Converts a format 1 question to format 2. `waiting` says, for each operation, how its replicas are configured
    /// when the candidate chooses the PACELC class PA/EC.
    fn converted(old: &QuestionV1, waiting: &[Waiting]) -> Self {
        let (mut decisions, mut of_operation) = (Vec::new(), Vec::new());
        for operation in &old.operations {
            let from = decisions.len();
            decisions.extend(decisions_for(operation));
            of_operation.push((from..decisions.len()).collect::<Vec<_>>());
        }
        let operations = (0..old.operations.len()).map(|at| (at, None));
        let places: Vec<_> =
            operations.chain(old.follow_ups.iter().enumerate().map(|(at, it)| (it.operation, Some(at)))).collect();
        let mut scenarios = Scenarios::default();
        let tasks = places
            .iter()
            .map(|&place| old.task(place, &of_operation[place.0], waiting[place.0], &mut scenarios))
            .collect();
        let passage = |claimed: &super::AnswerClaim| {
            let RunIdV1 { operation, follow_up, .. } = claimed.turn;
            let task = places.iter().position(|place| *place == (operation, follow_up));
            let run = old.designs((operation, follow_up)).iter().position(|(_, turn)| *turn == claimed.turn);
            let run = task.zip(run).map(|(task, run)| RunId { task, run });
            Passage {
                heading: None,
                say: vec![Block::Paragraph(claimed.say.clone())],
                run,
                counts: claimed.counts.clone(),
            }
        };
        let point = |(it, words): (&super::Criterion, &str)| RubricPoint {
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
            points: RUBRIC.iter().zip(RUBRIC_KEYWORDS).map(point).collect(),
            answer: old.answer.iter().map(passage).collect(),
            cards: old.cards.clone(),
            scenarios,
        }
    }
}

/// A string as rich text without any styling.
fn plain_spans(text: &str) -> Vec<TextSpan> {
    vec![TextSpan::Plain(text.to_owned())]
}

/// PACELC's two choices during a partition, each with its id and label as a design alternative.
const WHEN_CUT: [(OnPartition, &str); 2] = [(OnPartition::Refuse, "refuse"), (OnPartition::Answer, "answer")];
/// PACELC's two choices without a partition, each with its id and label as a design alternative.
const OTHERWISE: [(Otherwise, &str); 2] = [(Otherwise::Wait, "wait"), (Otherwise::BeFast, "be fast")];

/// A format 1 operation's choices as design decisions: the two of PACELC, and conflict resolution if it offers any.
fn decisions_for(operation: &OperationV1) -> Vec<Decision> {
    let it = |id: &str, label: &str, means: &str| Alternative {
        id: id.to_owned(),
        label: label.to_owned(),
        means: plain_spans(means),
    };
    let rules = operation.conflicts.iter().map(|rule| &CONFLICTS[*rule as usize]);
    let all = [
        ("During a partition", WHEN_CUT.map(|(to, word)| it(word, word, to.sentence())).to_vec()),
        ("Otherwise", OTHERWISE.map(|(to, word)| it(word, word, to.sentence())).to_vec()),
        ("Conflicts, if both sides answer", rules.map(|rule| it(rule.key, rule.name, rule.sentence)).collect()),
    ];
    let given = all.into_iter().filter(|(_, alternatives)| !alternatives.is_empty());
    given.map(|(ask, alternatives)| Decision { ask: ask.to_owned(), alternatives }).collect()
}

/// The index of an operation, and optionally of one of its follow-ups.
type TaskKey = (usize, Option<usize>);

impl QuestionV1 {
    /// Every design of an operation or follow-up: the alternative picked for each decision, and the format 1 run. If
    /// one side of a partition rejects requests, the conflict resolution rule has no effect.
    fn designs(&self, (operation, follow_up): TaskKey) -> Vec<(Vec<usize>, RunIdV1)> {
        let it = &self.operations[operation];
        let mut all = Vec::new();
        for (cut, otherwise) in [(0, 0), (0, 1), (1, 0), (1, 1)] {
            let class = Class::new(WHEN_CUT[cut].0, OTHERWISE[otherwise].0);
            let rules = it.rules(class);
            for at in 0..it.conflicts.len().max(1) {
                let picks = [cut, otherwise].into_iter().chain((!it.conflicts.is_empty()).then_some(at)).collect();
                all.push((picks, RunIdV1 { operation, class, rule: rules.get(at).copied().flatten(), follow_up }));
            }
        }
        all
    }

    /// Converts an operation or follow-up to a format 2 task with these decision indexes, adding its runs to
    /// `scenarios`.
    fn task(
        &self,
        place @ (operation, follow_up): TaskKey,
        decisions: &[usize],
        waiting: Waiting,
        scenarios: &mut Scenarios,
    ) -> Task {
        let (it, turns) = (&self.operations[operation], self.designs(place));
        let ending = |end: &super::EndingV1| {
            let is_meant = |class: Class| {
                end.when_cut.is_none_or(|own| own == class.when_cut)
                    && end.otherwise.is_none_or(|own| own == class.otherwise)
            };
            let runs = (0..turns.len()).filter(|at| is_meant(turns[*at].1.class)).collect();
            Ending { runs, counts: end.counts.clone(), headline: String::new(), say: end.say.clone() }
        };
        let run = |(picks, turn): &(Vec<usize>, RunIdV1)| {
            // Overlapping quorums alone are PA/EL, which would contradict the candidate's choice.
            let is_quorums_only = turn.class == PA_EC && waiting == Waiting::QuorumsOnly;
            DesignRun {
                picks: picks.clone(),
                scenario: scenarios.add(self.scenario_with(*turn, waiting)),
                cells: 1,
                has_class: !is_quorums_only,
                notes: self.notes(*turn, is_quorums_only),
            }
        };
        let is_paid = |count: &BusinessMetric| *count != BusinessMetric::Done;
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

    /// The caveats shown beside a run: that writes are acknowledged before they are replicated, that it uses a sloppy
    /// quorum, or that its overlapping quorums aren't linearizable.
    fn notes(&self, turn: RunIdV1, is_quorums_only: bool) -> Vec<Vec<TextSpan>> {
        let alone = "Here a write is acknowledged once one node has it. If that node is lost before it replicates the write, so is the write.";
        let ring = |copies| {
            format!(
                "Each value is replicated on {copies} of the nodes. Fallback nodes replace replicas that can't be reached."
            )
        };
        let overlap = "Reads and writes wait for quorums that overlap. That alone doesn't make them linearizable.";
        let notes = [
            self.acks_before_replicating(turn).then(|| plain_spans(alone)),
            self.sloppy_replication_factor(turn).map(|copies| plain_spans(&ring(copies))),
            is_quorums_only.then(|| plain_spans(overlap)),
        ];
        notes.into_iter().flatten().collect()
    }
}
