//! The diagram of a snapshot: the cut, the channels that are being recorded, and the sum.

use netsplit_session::lesson::{Configures, Scenario};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Act;
use netsplit_sim::sim::World;
use netsplit_view::facts::{FamilyView, NodeFacts, RunningNode};
use netsplit_view::space_time::{
    Arrow, Band, Bank, Event, EventId, Fate, Form, History, Line, Sample, Selection, Shading, SpaceTime, Step, Sum,
    Table, Tone, Tools,
};
use netsplit_view::text::describe::{Describe, Names, list};
use netsplit_view::text::headline::Headline;

use super::audit::{Audit, Channel};
use super::node::{Branch, Message, Note};
use super::settings::{Break, Channels, SnapshotConfig};
use crate::drawn::{headline, violation};

const LEGEND: [(Sample, &str); 5] = [
    (Sample::Chip(Tone::Second), "Recorded state"),
    (Sample::Arrow(Tone::Plain), "Transfer"),
    (Sample::Arrow(Tone::Third), "Marker"),
    (Sample::Band(Tone::First), "Recording a channel"),
    (Sample::Tear, "The cut"),
];

const TOOLS: Tools = Tools {
    between_lines: Some(Act::Send { to: NodeId(1), amount: 20 }),
    on_a_line: Some(Act::Snapshot),
    can_lose: false,
    can_annotate: false,
    hints: ["Drag an arrival, or from line to line to send $20", "Drag an arrival, or tap two lines to send $20"],
};

/// The most nodes whose balances each have a term in the sum.
const TERMS_MAX: usize = 5;

impl Describe for Message {
    fn describe(&self, _: &Names<'_>) -> String {
        if let Self::Transfer { amount, .. } = self {
            format!("a transfer of ${amount}")
        } else {
            "a marker".to_owned()
        }
    }
}

impl Note {
    fn words(self) -> String {
        match self {
            Self::Sends { to, amount, balance, .. } => format!("sends ${amount} to {to}, and has ${balance} left"),
            Self::Receives { from, amount, is_recorded: true, .. } => {
                format!("receives ${amount} from {from}, and records it")
            }
            Self::Receives { from, amount, balance, .. } => {
                format!("receives ${amount} from {from}, and now has ${balance}")
            }
            Self::Records { balance, .. } => format!("records its balance of ${balance}, and sends markers"),
            Self::Closes { from, amount: 0 } => {
                format!("gets the marker from {from}, and has recorded nothing on that channel")
            }
            Self::Closes { from, amount } => {
                format!("gets the marker from {from}, and has recorded ${amount} on that channel")
            }
        }
    }
}

impl Describe for Note {
    fn describe(&self, _: &Names<'_>) -> String {
        self.words()
    }
}

impl FamilyView for Branch {
    fn node(node: &RunningNode<'_, Self>) -> NodeFacts {
        NodeFacts::observed(node.process, &node.process.role_label())
    }

    fn details(&self) -> Vec<(&'static str, String)> {
        vec![
            ("balance", format!("${}", self.balance)),
            ("recorded", self.recorded.map_or("nothing".to_owned(), |it| format!("${it}"))),
        ]
    }

    fn space_time(world: &World<Self>, selection: Selection) -> Option<SpaceTime> {
        let (history, audit, config) = (world.folded::<History<Self>>(), Audit::of(world), world.protocol());
        let (steps, events): (Vec<usize>, Vec<Event>) =
            history.lasting_steps().filter_map(|(at, step)| Some((at, event(&history, step)?))).unzip();
        let event_of = |step: usize| steps.binary_search(&step).ok();
        let has_many_markers = config.channels == Channels::All || audit.channels.len() > 2 * audit.records.len();
        let arrows = history.transits.iter().enumerate().filter_map(|(at, transit)| {
            let is_first = matches!(transit.fate, Fate::Received(step) if matches!(history.steps[step].notes[..], [Note::Records { .. }, ..]));
            let (tone, tag, is_faint) = match audit.transfers.iter().find(|it| it.transit == at) {
                // Whether a transfer crosses the cut is only known once both ends have recorded.
                Some(it) if [it.from, it.to].iter().any(|node| audit.records[node.slot()].is_none()) => (Tone::Plain, Some(format!("${}", it.amount)), false),
                Some(it) if it.times_counted() == 0 && audit.total().is_some() => (Tone::Calm, Some(format!("${} missed", it.amount)), false),
                Some(it) if it.is_sent_before && !it.is_received_before => (Tone::First, Some(format!("${} in flight", it.amount)), false),
                Some(it) if it.times_counted() == 2 => (Tone::First, Some(format!("${} twice", it.amount)), false),
                Some(it) => (Tone::Plain, Some(format!("${}", it.amount)), false),
                None if has_many_markers && !is_first => (Tone::Third, None, true),
                None => (Tone::Third, Some("marker".to_owned()), false),
            };
            Some(Arrow { id: transit.id, from: event_of(transit.sender)?, end: history.arrow_end(world, at, event_of), tone, is_faint, tag })
        });
        let bands =
            audit.channels.iter().filter(|_| !config.break_it.contains(Break::SkipChannels)).filter_map(|channel| {
                let (from, to) = (
                    event_of(audit.records[channel.to.slot()]?.0)?,
                    channel.state.and_then(|(step, _)| event_of(step)),
                );
                let is_empty =
                    !audit.transfers.iter().any(|it| (it.from, it.to) == (channel.from, channel.to) && it.is_recorded);
                let state = match channel.state {
                    None => "recording".to_owned(),
                    Some((_, 0)) => "empty".to_owned(),
                    Some((_, amount)) => format!("${amount}"),
                };
                let caption = Some(format!("{} → {}: {state}", channel.from, channel.to));
                (to != Some(from)).then_some(Band { from, to, tone: Tone::First, is_faint: is_empty, caption })
            });
        let bank = bank(config, world.initial_members());
        Some(SpaceTime {
            now: world.now().time,
            lines: bank
                .balances
                .iter()
                .map(|it| Line { initial: Some(format!("${it}")), results: Vec::new() })
                .collect(),
            bank: Some(bank),
            arrows: arrows.collect(),
            bands: bands.collect(),
            shading: Shading::Cut(audit.records.iter().map(|record| event_of((*record)?.0)).collect()),
            sum: Some(sum(&audit)),
            selected: selection.current.and_then(|id| events.iter().position(|event| event.id == id)),
            events,
            headline: narrate(&audit, config, world.drawn()?.events().next().is_none()),
            table: (audit.has_begun() && !config.break_it.contains(Break::SkipChannels)).then(|| table(&audit, config)),
            legend: LEGEND.map(|(sample, meaning)| (sample, meaning.to_owned())).into(),
            tools: TOOLS,
            ..SpaceTime::default()
        })
    }
}

fn bank(config: &SnapshotConfig, members: NodeSet) -> Bank {
    fn config_of(scenario: &Scenario) -> SnapshotConfig {
        SnapshotConfig::of(&scenario.system).unwrap_or_default()
    }
    Bank {
        balances: members.iter().map(|node| config.opening_balance(node)).collect(),
        channels: config.all_channels(members),
        with_balance: |scenario, node, balance| config_of(scenario).with_balance(node, balance).into(),
        with_channel: |scenario, channel, is_there| {
            config_of(scenario).with_channel(channel, is_there, NodeSet::first(scenario.world.nodes)).into()
        },
    }
}

fn event(history: &History<Branch>, step: &Step<Note>) -> Option<Event> {
    let note = *step.notes.first()?;
    let id = match note {
        Note::Sends { number, .. } | Note::Records { number: Some(number), .. } => EventId::Drawn(number),
        _ => EventId::Arrival(history.transits[step.received?].id),
    };
    let (form, tone, label) = match note {
        Note::Sends { balance, .. } | Note::Receives { balance, .. } => {
            (Form::Dot, Tone::Plain, Some(format!("${balance}")))
        }
        Note::Records { balance, .. } => (Form::Chip(format!("${balance}")), Tone::Second, None),
        Note::Closes { .. } => (Form::Tick, Tone::Third, None),
    };
    Some(Event {
        id,
        node: step.node,
        at: step.at,
        form,
        tone,
        label,
        name: None,
        description: format!("{} {}.", step.node, note.words()),
    })
}

fn sum(audit: &Audit) -> Sum {
    let term = |name: String, money: Option<u32>, tone| {
        money.map_or((name.clone(), "?".to_owned(), Tone::Plain), |it| (name, format!("${it}"), tone))
    };
    let balance = |(slot, record): (usize, &Option<(usize, u32)>)| {
        term(NodeId::from_slot(slot).to_string(), record.map(|it| it.1), Tone::Second)
    };
    let mut terms: Vec<_> = audit.records.iter().enumerate().map(balance).collect();
    if terms.len() > TERMS_MAX {
        let all = audit.records.iter().all(Option::is_some).then(|| audit.in_balances());
        terms = vec![term("Balances".to_owned(), all, Tone::Second)];
    }
    let with_money: Vec<&Channel> =
        audit.channels.iter().filter(|it| it.state.is_some_and(|(_, amount)| amount > 0)).collect();
    let name = match (&with_money[..], audit.total()) {
        ([only], Some(_)) => format!("Channel {} → {}", only.from, only.to),
        _ => "All channels".to_owned(),
    };
    terms.push(term(name, audit.total().map(|_| audit.in_channels()), Tone::First));
    let total = audit.total().map(|total| {
        let is_right = total == audit.expected;
        (
            if is_right { "as at the start".to_owned() } else { format!("should be ${}", audit.expected) },
            format!("${total}"),
            is_right,
        )
    });
    Sum { terms, total }
}

fn table(audit: &Audit, config: &SnapshotConfig) -> Table {
    let row = |channel: &Channel| {
        let (state, has_money) = match channel.state {
            Some((_, 0)) => ("empty".to_owned(), false),
            Some((_, amount)) => (format!("${amount}"), true),
            None if audit.records[channel.to.slot()].is_some() => ("recording…".to_owned(), false),
            None => ("not yet".to_owned(), false),
        };
        vec![(format!("{} → {}", channel.from, channel.to), has_money), (state, has_money)]
    };
    let channel =
        if config.break_it.contains(Break::ReorderMessages) { "Channel (not FIFO)" } else { "Channel (FIFO)" };
    Table {
        title: "The recorded state of each channel".to_owned(),
        head: vec![channel.to_owned(), "Recorded".to_owned()],
        rows: audit.channels.iter().map(row).collect(),
        is_centred: false,
    }
}

/// The headline until the snapshot is complete.
fn narrate_progress(audit: &Audit, is_blank: bool) -> Headline {
    let (expected, nodes) = (audit.expected, audit.records.len());
    let open = audit.channels.iter().filter(|channel| channel.state.is_none()).count();
    let rule = format!(
        "The snapshot is complete once a marker has arrived on every channel. There {} to go.",
        if open == 1 { "is 1".to_owned() } else { format!("are {open}") }
    );
    match audit.records.iter().flatten().count() {
        0 if is_blank => headline(
            "Draw your own diagram.",
            "Drag from one line to another to send money. Select a point on a line to start the snapshot there.",
        ),
        0 => headline(
            format!("There is ${expected} in the system."),
            "Some of it may be in flight, and no node can see all of it at once.",
        ),
        count if count == nodes => headline("Every node has recorded its balance.", rule),
        1 => headline(format!("1 of {nodes} nodes has recorded its balance."), rule),
        count => headline(format!("{count} of {nodes} nodes have recorded their balances."), rule),
    }
}

fn narrate(audit: &Audit, config: &SnapshotConfig, is_blank: bool) -> Headline {
    let expected = audit.expected;
    if let Some(fault) = audit.fault {
        return violation(
            format!("{fault}."),
            "The algorithm assumes that this never happens, so the snapshot may be wrong or never finish.",
        );
    }
    if !audit.unreachable.is_empty() {
        let unreachable = match audit.unreachable.len() {
            1..=3 => list(audit.unreachable.iter()),
            count => format!("{count} of the nodes"),
        };
        return violation(
            format!("No marker can reach {unreachable}."),
            "The snapshot only finishes if a path of channels leads from where it starts to every node.",
        );
    }
    let Some(total) = audit.total() else { return narrate_progress(audit, is_blank) };
    let (missing, twice, balances) = (audit.counted(0), audit.counted(2), audit.in_balances());
    let text = if total == expected {
        format!("The snapshot finds all ${total}.")
    } else {
        format!("The snapshot finds ${total}, not ${expected}.")
    };
    let why = if config.break_it.contains(Break::SkipChannels) {
        "nobody recorded its channel"
    } else {
        "the marker overtook it"
    };
    match (missing, twice) {
        (0, 0) if balances == total => headline(
            text,
            format!("The recorded balances add up to ${total}. No money crossed the cut, so every channel is empty."),
        ),
        (0, 0) => headline(
            text,
            format!(
                "The recorded balances add up to ${balances}. The other ${} crossed the cut, so it is recorded as channel state.",
                total - balances
            ),
        ),
        (_, 0) => violation(text, format!("${missing} crossed the cut, but {why}.")),
        (0, _) => violation(
            text,
            format!(
                "${twice} was sent after the cut and overtook the marker. It is still in the sender’s recorded balance, so it counts twice."
            ),
        ),
        _ if total == expected => violation(
            "The total is right, but only by chance.",
            format!("${missing} is missing, and another ${twice} is counted twice."),
        ),
        _ => violation(text, format!("${missing} is missing, and another ${twice} is counted twice.")),
    }
}

impl Branch {
    fn role_label(&self) -> String {
        "node".to_owned()
    }
}
