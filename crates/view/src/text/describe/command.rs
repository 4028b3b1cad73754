//! Descriptions of interventions.

use netsplit_protocols::raft::node::OrderRefusal;
use netsplit_sim::base::{Distribution, Drift, Endpoint, NodeId, SimDuration};
use netsplit_sim::protocol::{AdminCommand, Typing};
use netsplit_sim::sim::{Action, Command, Direction, Extra, HeldMessage, LinkPatch, LinkSpec};

use super::names_and_numbers::{Names, format_distribution, format_percent, list};

/// Describes a command to the simulator, such as a crash or a partition, in one line of English.
#[must_use]
pub fn describe_command(command: &Command, names: &Names<'_>) -> String {
    describe(command, names, &|present, _| present)
}

/// The same for any intervention.
#[must_use]
pub fn describe_intervention(action: &Action, names: &Names<'_>) -> String {
    let message = |it: &HeldMessage| format!("a message from {} to {}", names.endpoint(it.from), names.endpoint(it.to));
    match action {
        Action::Command(command) => describe_command(command, names),
        Action::Extra(Extra::Hold { link, on: true }) => format!("{} holds its messages", describe_link(*link, names)),
        Action::Extra(Extra::Hold { link, on: false }) => {
            format!("{} stops holding messages", describe_link(*link, names))
        }
        Action::Extra(Extra::HoldAll(true)) => "all links between nodes hold their messages".to_owned(),
        Action::Extra(Extra::HoldAll(false)) => "all links stop holding messages".to_owned(),
        Action::Extra(Extra::Deliver(it)) => format!("{} is delivered", message(it)),
        Action::Extra(Extra::Drop(it)) => format!("{} is dropped", message(it)),
        Action::Extra(Extra::Duplicate(it)) => format!("{} is duplicated", message(it)),
        Action::Extra(Extra::FireTimer { node, timer }) => format!("{node}'s {} timer is fired", timer.word()),
        Action::Extra(Extra::StartLate(node)) => format!("{node} starts late"),
        Action::Extra(Extra::DeliverAll) => "all held messages are delivered".to_owned(),
        Action::Extra(Extra::Draw(_)) => "the diagram is changed".to_owned(),
        Action::Extra(Extra::UnderLoad(_)) => "the run under load is changed".to_owned(),
    }
}

/// Describes a command in the past tense, for a sentence that stays on screen while the run goes on.
#[must_use]
pub(crate) fn describe_past_command(command: &Command, names: &Names<'_>) -> String {
    describe(command, names, &|_, past| past)
}

/// Chooses between a verb's present and past form.
type Tense<'a> = &'a dyn Fn(&'static str, &'static str) -> &'static str;

fn describe(command: &Command, names: &Names<'_>, tense: Tense<'_>) -> String {
    let (is, are) = (tense("is", "was"), tense("are", "were"));
    let (starts, asks) = (tense("starts", "started"), tense("asks", "asked"));
    match command {
        Command::Cut(it) => format!("{} {is} cut", describe_link(*it, names)),
        Command::CutMany(wires) => format!("these links {are} cut: {}", list_links(wires, names)),
        Command::HealMany(wires) => format!("these links {are} healed: {}", list_links(wires, names)),
        Command::Heal(it) => format!("{} {is} healed", describe_link(*it, names)),
        Command::Partition { groups } => describe_partition(groups, names, tense),
        Command::HealAll => format!("all links {are} healed"),
        Command::Isolate(endpoint) => format!("{} {is} cut off from everybody", names.endpoint(*endpoint)),
        Command::SetLink { wire: it, patch } => {
            format!("{} {}: {}", describe_link(*it, names), tense("changes", "changed"), describe_link_patch(patch))
        }
        Command::Flap { wire: it, up, down } => {
            let (up, down) = (format_distribution(up), format_distribution(down));
            format!("{} {starts} flapping: up {up}, down {down}", describe_link(*it, names))
        }
        Command::Crash { node, keep_some } => {
            let rest = if *keep_some { "; some of its unsynced writes may survive" } else { "" };
            format!("{node} {}{rest}", tense("crashes", "crashed"))
        }
        Command::Restart(node) => format!("{node} {is} started"),
        Command::Wipe(node) => format!("{node} {is} stopped and its disk {is} erased"),
        Command::Pause(node) => {
            format!("{node} {}", tense("freezes: it keeps its role, and its messages wait", "froze"))
        }
        Command::Resume(node) => format!("{node} {}", tense("goes on", "resumed")),
        Command::SetService { node, service } => describe_service(*node, service, tense),
        Command::SetSync { node, sync } => {
            format!("{node}'s disk {} {} for a write", tense("now needs", "changed to"), format_distribution(sync))
        }
        Command::SetLying { node, flush_after } => describe_lying_disk(*node, *flush_after, tense),
        Command::SetDrift { node, drift } => describe_drift(*node, *drift, tense),
        Command::StepWall { node, by_us } => {
            let way = if *by_us < 0 { "back" } else { "forward" };
            format!("{node}'s wall clock {} {way} by {}", tense("jumps", "jumped"), SimDuration(by_us.unsigned_abs()))
        }
        Command::Invoke { client, operation, contact: None } => {
            format!("{} {is} asked to {operation}", names.client(*client))
        }
        Command::Invoke { client, operation, contact: Some(node) } => {
            format!("{} {is} asked to {operation}, at {node}", names.client(*client))
        }
        Command::SetWorkload { client, on } => {
            let verb = if *on { starts } else { tense("stops", "stopped") };
            format!("{} {verb} sending requests", names.client(*client))
        }
        Command::Sleep { client, stops_clock: false } => {
            format!("{} {}", names.client(*client), tense("pauses", "paused"))
        }
        Command::Sleep { client, stops_clock: true } => {
            format!("{} {is} suspended, with the clock stopped", names.client(*client))
        }
        Command::Wake(client) => {
            format!("{} {} as if nothing had happened", names.client(*client), tense("resumes", "resumed"))
        }
        Command::AddNode => format!("a new node {starts} with an empty disk"),
        Command::Order { node: None, order: AdminCommand::Transfer { to } } => {
            format!("the operator {} {to} to lead", tense("wants", "asked for"))
        }
        Command::Order { node: None, order } => format!("the operator {asks} the leader to {order}"),
        Command::Order { node: Some(node), order } => format!("the operator {asks} {node} to {order}"),
        // Typing gets no caption, so it needs no past tense.
        Command::Type { node, typing } => describe_typing(*node, typing),
        Command::Move { who, to, .. } => format!("{} {} to {}", names.endpoint(*who), tense("moves", "moved"), to.name),
    }
}

/// Describes a change of the time that a node needs for each message.
fn describe_service(node: NodeId, service: &Distribution, tense: Tense<'_>) -> String {
    if is_always_zero(service) {
        return format!("{node} {}", tense("runs at full speed again", "returned to full speed"));
    }
    let slows = tense("slows down: it needs", "slowed down to");
    format!("{node} {slows} {} for each message", format_distribution(service))
}

/// Describes a disk that begins or ceases to report writes as durable while they are only in its cache.
fn describe_lying_disk(node: NodeId, flush_after: Option<SimDuration>, tense: Tense<'_>) -> String {
    let Some(length) = flush_after else {
        let stops = tense("is honest again, and writes out", "stopped lying, and wrote out");
        return format!("{node}'s disk {stops} its cache");
    };
    let starts = tense("starts", "started");
    format!(
        "{node}'s disk {starts} lying: what it reports as durable stays in a cache for {length}, and a crash loses it"
    )
}

/// Describes a user's edit of a collaborative text at a node: "3 letters are deleted at n1".
fn describe_typing(node: NodeId, typing: &Typing) -> String {
    let Typing { remove, insert, .. } = typing;
    match (*remove, insert.is_empty()) {
        (0, _) => format!("{insert:?} is typed at {node}"),
        (1, true) => format!("a letter is deleted at {node}"),
        (gone, true) => format!("{gone} letters are deleted at {node}"),
        (1, false) => format!("{insert:?} replaces a letter at {node}"),
        (gone, false) => format!("{insert:?} replaces {gone} letters at {node}"),
    }
}

/// Names a link by its ends, and says if only one direction is meant: "the link n1-n2".
fn describe_link(wire: LinkSpec, names: &Names<'_>) -> String {
    let (from, to) = (names.endpoint(wire.from), names.endpoint(wire.to));
    match wire.direction {
        Direction::Both => format!("the link {from}-{to}"),
        Direction::OneWay => format!("the link {from}->{to}, this way only,"),
    }
}

/// Lists links as pairs of endpoints. A one-way link has an arrow.
fn list_links(wires: &[LinkSpec], names: &Names<'_>) -> String {
    let ends = |wire: &LinkSpec| {
        let way = match wire.direction {
            Direction::Both => "-",
            Direction::OneWay => "->",
        };
        format!("{}{way}{}", names.endpoint(wire.from), names.endpoint(wire.to))
    };
    list(wires.iter().map(ends))
}

/// Describes a network partition into these groups: "n1 is cut off from n2 and n3".
fn describe_partition(groups: &[Vec<Endpoint>], names: &Names<'_>, tense: Tense<'_>) -> String {
    let side = |group: &Vec<Endpoint>| list(group.iter().map(|&endpoint| names.endpoint(endpoint)));
    let sides: Vec<String> = groups.iter().map(side).collect();
    match (groups, &sides[..]) {
        (_, [all]) => format!("{all} {} put on one side", tense("are", "were")),
        ([first, _], [one, other]) => {
            let are = if first.len() == 1 { tense("is", "was") } else { tense("are", "were") };
            format!("{one} {are} cut off from {other}")
        }
        _ => format!("the network {} in {}: {}", tense("splits", "split"), sides.len(), sides.join("; ")),
    }
}

/// Describes the changed settings of a link: its delay, loss, duplication and reordering.
fn describe_link_patch(patch: &LinkPatch) -> String {
    let LinkPatch { delay, loss_ppm, duplicate_ppm, reorder } = patch;
    let mut all = Vec::new();
    all.extend(delay.as_ref().map(|delay| format!("delay {}", format_distribution(delay))));
    all.extend(loss_ppm.map(|ppm| format!("loses {}", format_percent(u64::from(ppm)))));
    all.extend(duplicate_ppm.map(|ppm| format!("duplicates {}", format_percent(u64::from(ppm)))));
    all.extend(reorder.map(|reorder| if reorder { "messages may overtake" } else { "keeps order" }.to_owned()));
    if all.is_empty() { "nothing".to_owned() } else { all.join(", ") }
}

/// Describes a node's clock drift: "n1's clock runs 5 % fast".
fn describe_drift(node: impl std::fmt::Display, Drift(ppm): Drift, tense: Tense<'_>) -> String {
    let by = format_percent(u64::from(ppm.unsigned_abs()));
    match ppm {
        0 => format!("{node}'s clock {} true time", tense("keeps", "returned to")),
        1.. => format!("{node}'s clock {} {by} fast", tense("runs", "began to run")),
        _ => format!("{node}'s clock {} {by} slow", tense("runs", "began to run")),
    }
}

/// Whether a distribution of durations is the constant zero.
fn is_always_zero(lengths: &Distribution) -> bool {
    lengths.constant().is_some_and(SimDuration::is_zero)
}

/// Explains why an operator's request was rejected.
pub(crate) fn admin_rejection_reason(why: OrderRefusal) -> String {
    match why {
        OrderRefusal::NotLeader { hint: Some(leader) } => format!("{leader} is the leader"),
        OrderRefusal::NotLeader { hint: None } => "it is not the leader and does not know who is".to_owned(),
        OrderRefusal::Transferring => "it is handing over leadership".to_owned(),
        OrderRefusal::ChangeUnderWay { index } => {
            format!("another change of membership, entry {index}, is not committed yet")
        }
        OrderRefusal::NothingCommittedYet { term } => format!("no entry of its own term {term} is committed yet"),
        OrderRefusal::ChangesNothing => "that would change nothing".to_owned(),
        OrderRefusal::NobodyLeft => "no voting node would be left".to_owned(),
        OrderRefusal::NoVoter => "it has no vote".to_owned(),
        OrderRefusal::NoFailover => "failover is off".to_owned(),
    }
}
