//! The predictions that a step decides.

use netsplit_session::lesson::{ClaimedOutcome, Comparison, Fact, Literal, MeasureQuestion, Predicate, Stop};
use netsplit_sim::base::{ClientId, NodeId, sort, sort_by_key};
use netsplit_sim::protocol::{Key, Role, Update, Value};
use netsplit_sim::sim::Outcome;
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::values_on_discs::displayed_key;
use netsplit_view::text::describe::Names;
use netsplit_view::trace::index::OperationSpan;

use super::cluster_run::ClusterRun;
use super::text::clean;
use super::{CHOICE_MAX, Choice, QUESTION_MAX, Question, Subject};

/// The most choices of a question.
const CHOICES_MAX: usize = 4;

/// The cluster at a stop, as far as questions need it.
struct Snapshot {
    records: u64,
    leaders: Vec<NodeId>,
    /// The nodes whose discs show the one number that they would return, with that number.
    numbers: Vec<(NodeId, i64)>,
    /// The protocol's own questions for each node or the whole cluster, with the measure's value.
    measures: Vec<(MeasureQuestion, Option<NodeId>, Option<u64>)>,
    key: Option<Key>,
    frame: StageFrame,
}

impl ClusterRun {
    /// The questions that the step from one stop to the next decides. Each has exactly one right choice.
    pub(super) fn questions(&mut self, from: Stop, to: Stop) -> Vec<Question> {
        let (before, after) = (self.snapshot(from), self.snapshot(to));
        let mut all = Vec::new();
        for client in &after.frame.clients {
            all.extend(self.about_requests(client.id, &before, &after));
        }
        if self.session().scenario().system.has_leaders() {
            all.push(about_leader(&before));
        }
        all.extend(about_values(&before, &after));
        all.extend(self.about_measures(&before, &after));
        for question in &mut all {
            question.text = clean(&after.frame.terms.reword(&question.text), QUESTION_MAX);
            for choice in &mut question.choices {
                choice.text = clean(&after.frame.terms.reword(&choice.text), CHOICE_MAX);
            }
        }
        all.retain(|question| from < to && question.choices.len() > 1);
        let mut decided: Vec<(usize, Question)> =
            all.into_iter().filter_map(|it| Some((self.answer(&it, to)?, it))).collect();
        self.playback.seek_stop(to);
        let latest_event = self.diagram(&[]).and_then(|diagram| Some(diagram.events.last()?.node));
        // A request that fails, or a change of leader or in a measure, makes the best question, so it is offered first.
        sort_by_key(&mut decided, |(right, question)| match question.subject {
            Subject::Write(_) | Subject::Read(_) if *right > 0 => 0,
            Subject::Measure(_, node @ Some(_)) if node == latest_event => 0,
            Subject::Leader if before.leaders != after.leaders => 1,
            Subject::Measure(..) if before.measures.iter().map(|it| it.2).ne(after.measures.iter().map(|it| it.2)) => 1,
            Subject::Value(_) if before.numbers != after.numbers => 2,
            _ => 3,
        });
        decided.into_iter().map(|(_, question)| question).collect()
    }

    fn snapshot(&mut self, stop: Stop) -> Snapshot {
        let frame = self.frame_at(stop);
        let (cluster, key) = (self.session().cluster(), displayed_key(&self.playback));
        let leads = |node: &NodeId| cluster.observation(*node).is_some_and(|seen| seen.role == Role::Leader);
        let number = |node: NodeId| {
            let (values, items) = (cluster.values(node, key.as_ref()?)?, &frame.node(node)?.disc.items);
            let ([Value::Int(number)], [item]) = (&values[..], &items[..]) else { return None };
            (item.text == number.to_string()).then_some((node, *number))
        };
        let mut measures = Vec::new();
        for question in self.session().scenario().system.questions() {
            let is_per_node = question.text.contains("{node}");
            let places = if is_per_node { cluster.nodes().into_iter().map(Some).collect() } else { vec![None] };
            measures.extend(places.into_iter().map(|node| (*question, node, cluster.measure(question.measure, node))));
        }
        Snapshot {
            records: cluster.record_count(),
            leaders: cluster.nodes().into_iter().filter(leads).collect(),
            numbers: cluster.nodes().into_iter().filter_map(number).collect(),
            measures,
            key,
            frame,
        }
    }

    /// The questions about a client's next write and its next read.
    fn about_requests(&self, client: ClientId, before: &Snapshot, after: &Snapshot) -> Vec<Question> {
        let own = self.playback.trace_index().operations().iter().filter(|request| request.client == client);
        let ends_in_step = |request: &OperationSpan| {
            request.ended.as_ref().is_some_and(|(end, _)| (before.records..after.records).contains(&end.record.0))
        };
        let ended: Vec<(&OperationSpan, u32)> = own.zip(1..).filter(|(request, _)| ends_in_step(request)).collect();
        let name = Names::new(self.session().cluster().config()).client(client);
        let mut all = Vec::new();
        for is_read in [false, true] {
            let alike: Vec<_> = ended.iter().filter(|(it, _)| it.operation.update.is_read() == is_read).collect();
            let Some((first, nth)) = alike.first() else { continue };
            // The client's card shows the last of them, which must not contradict the answer.
            if alike.iter().any(|(other, _)| outcome_of(other) != outcome_of(first)) {
                continue;
            }
            let which = if first.record.0 < before.records { "pending" } else { "next" };
            let request = format!("{name}’s {which} {}", noun(first));
            all.push(about_outcome(first, *nth, &request));
            if is_read && alike.len() == 1 {
                all.extend(about_read_value(first, &request, before, after));
            }
        }
        all
    }

    /// The protocol's own questions, about the measures that the step changes.
    fn about_measures(&self, before: &Snapshot, after: &Snapshot) -> Vec<Question> {
        let scenario = self.session().scenario();
        let ask = |(question, node, value): &(MeasureQuestion, Option<NodeId>, Option<u64>)| {
            let value = (*value)?;
            let values = |at: &Snapshot| -> Vec<(Option<NodeId>, u64)> {
                let same = at.measures.iter().filter(|(other, ..)| other.measure == question.measure);
                same.filter_map(|(_, node, value)| Some((*node, (*value)?))).collect()
            };
            let earlier = values(before).into_iter().find(|(other, _)| other == node).map(|(_, value)| value);
            if earlier == Some(value) && node.is_some() {
                return None;
            }
            let others = values(after).into_iter().map(|(_, value)| value);
            let near = [Some(value + 1), value.checked_sub(1), Some(value + 2)];
            let wrong = (question.mistakes)(scenario, value)
                .into_iter()
                .chain(earlier)
                .chain(others)
                .chain(near.into_iter().flatten());
            let wrong = wrong.filter(|it| (question.answer)(scenario, *it).is_some());
            let choice = |value: u64| {
                let name = question.measure.to_owned();
                let fact = Fact::Measure { name, node: *node, is: Comparison::exactly(value) };
                Some(choice(&(question.answer)(scenario, value)?, [fact]))
            };
            Some(Question {
                subject: Subject::Measure(question.measure.to_owned(), *node),
                text: question.text.replace("{node}", &node.map(|it| it.to_string()).unwrap_or_default()),
                choices: sorted_choices(value, wrong, 3).into_iter().filter_map(choice).collect(),
            })
        };
        after.measures.iter().filter_map(ask).collect()
    }
}

fn choice<const N: usize>(text: &str, facts: [Fact; N]) -> Choice {
    Choice { text: text.to_owned(), shows: Predicate::All(facts.map(|fact| Literal { holds: true, fact }).into()) }
}

/// The right value and the first wrong ones, `most` in all. They are sorted, so that their order gives nothing away.
fn sorted_choices<T: Copy + Ord>(right: T, wrong: impl Iterator<Item = T>, most: usize) -> Vec<T> {
    let mut all = vec![right];
    for value in wrong {
        if all.len() < most && !all.contains(&value) {
            all.push(value);
        }
    }
    sort(&mut all);
    all
}

fn outcome_of(request: &OperationSpan) -> ClaimedOutcome {
    match request.ended {
        Some((_, Outcome::Ok { .. })) => ClaimedOutcome::Ok,
        Some((_, Outcome::Failed(_))) => ClaimedOutcome::Failed,
        Some((_, Outcome::Unknown)) => ClaimedOutcome::Unknown,
        None => ClaimedOutcome::Open,
    }
}

fn noun(request: &OperationSpan) -> &'static str {
    match &request.operation.update {
        _ if request.is_proposal => "proposal",
        Update::Add(_) => "add",
        Update::Lock(_) => "lock request",
        update if update.is_read() => "read",
        _ => "write",
    }
}

/// Asks how a client's `nth` request ends. `name` is what to call it.
fn about_outcome(request: &OperationSpan, nth: u32, name: &str) -> Question {
    let (client, is_read) = (request.client, request.operation.update.is_read());
    // A crash or a change of leader can leave the outcome open without a timeout.
    let unknown = if request.is_interrupted { "Its outcome is unknown." } else { "It times out." };
    let answered = match request.operation.update {
        _ if is_read => "It returns a value.",
        // Such a request is answered even if it has no effect.
        Update::CompareAndSet { .. } | Update::Lock(_) => "It gets a result.",
        _ => "It’s acknowledged.",
    };
    let choices = [
        (answered, ClaimedOutcome::Ok),
        (unknown, ClaimedOutcome::Unknown),
        ("It’s rejected.", ClaimedOutcome::Failed),
    ];
    Question {
        subject: if is_read { Subject::Read(client) } else { Subject::Write(client) },
        text: format!("What happens to {name}?"),
        choices: choices.map(|(text, is)| choice(text, [Fact::Outcome { client, nth, is }])).into(),
    }
}

/// Asks which of the numbers on the stage a successful read returns.
fn about_read_value(read: &OperationSpan, name: &str, before: &Snapshot, after: &Snapshot) -> Option<Question> {
    let Some((_, Outcome::Ok { values, .. })) = &read.ended else { return None };
    let [Value::Int(right)] = values[..] else { return None };
    let shown = after.numbers.iter().chain(&before.numbers).map(|(_, number)| *number);
    let returns = |number: i64| Fact::LastRead { client: read.client, is: vec![Value::Int(number)] };
    let numbers = sorted_choices(right, shown, CHOICES_MAX);
    Some(Question {
        subject: Subject::ReadValue(read.client),
        text: format!("What does {name} return?"),
        choices: numbers.into_iter().map(|number| choice(&number.to_string(), [returns(number)])).collect(),
    })
}

/// Asks who leads. It asks about beliefs, because a deposed leader may not know yet.
fn about_leader(before: &Snapshot) -> Question {
    let count = |count: u64| Fact::Leaders(Comparison::exactly(count));
    let mut choices = match before.leaders[..] {
        [leader] => {
            let another =
                vec![Literal { holds: true, fact: count(1) }, Literal { holds: false, fact: Fact::Leads(leader) }];
            vec![
                choice(&format!("Only {leader}."), [count(1), Fact::Leads(leader)]),
                Choice { text: "Only another node.".to_owned(), shows: Predicate::All(another) },
            ]
        }
        _ => vec![choice("One node.", [count(1)])],
    };
    choices.push(choice("Several nodes.", [Fact::Leaders(Comparison { at_least: Some(2), at_most: None })]));
    choices.push(choice("No node.", [count(0)]));
    Question { subject: Subject::Leader, text: "Who thinks it is the leader after this step?".to_owned(), choices }
}

/// Asks which number each node holds, where the stage has offered more than one.
fn about_values(before: &Snapshot, after: &Snapshot) -> Vec<Question> {
    let ask = |(node, right): &(NodeId, i64)| {
        let key = after.key.clone()?;
        let own = before.numbers.iter().filter(|(other, _)| other == node);
        let shown = own.chain(&after.numbers).chain(&before.numbers).map(|(_, number)| *number);
        let holds = |number: i64| Fact::Value { node: *node, key: key.clone(), is: vec![Value::Int(number)] };
        let numbers = sorted_choices(*right, shown, CHOICES_MAX);
        Some(Question {
            subject: Subject::Value(*node),
            text: format!("Which value does {node} hold after this step?"),
            choices: numbers.into_iter().map(|number| choice(&number.to_string(), [holds(number)])).collect(),
        })
    };
    after.numbers.iter().filter_map(ask).collect()
}
