//! Captions on leaderless replicas. Each says only what a record shows: which replicas acknowledged, which versions
//! conflicted, which were discarded, and whose write had been confirmed.

use netsplit_protocols::leaderless::node::{Content, Way};
use netsplit_sim::base::{NodeId, NodeSet, OpId, RequestId};
use netsplit_sim::protocol::{Key, Update};
use netsplit_sim::sim::Outcome;

use super::Rank;
use super::outcome::answered;
use super::wording::{Teller, fitting, noun};
use crate::chronicle::{HintBeat, ReplicaBeat};
use crate::describe::{list, merge, shown};

type Told = Option<(Rank, String)>;

impl Teller<'_> {
    pub(super) fn replica(&self, beat: &ReplicaBeat) -> Told {
        match beat {
            ReplicaBeat::Deleted { node, key } => {
                Some((Rank::Rest, format!("{node} stores a tombstone: {} is deleted.", named(key))))
            }
            ReplicaBeat::Enough { request, acked, home, rival } => self.enough(*request, (*acked, *home), *rival),
            ReplicaBeat::Thrown { .. } => self.thrown(beat),
            ReplicaBeat::ConfirmedInVain { op, kept } => self.in_vain(*op, kept),
            ReplicaBeat::Siblings { node, key, held, met, are_confirmed, is_first } => {
                let rank = if *is_first { Rank::Quorum } else { Rank::Rest };
                Some((rank, siblings(*node, key, *held, met, *are_confirmed)))
            }
            ReplicaBeat::ElementBack { op, element, .. } => {
                let who = self.client_of(*op)?;
                let forms = [
                    format!("{element} is back: {who} removed it and was told ok. A union forgets removals."),
                    format!("{who} removed an element and was told ok. The union has it again."),
                ];
                Some((Rank::LostWrite, fitting(&forms)))
            }
            ReplicaBeat::ValueBack { node, from, key, content, op } => {
                Some(self.value_back(*node, *from, (key, content), *op))
            }
            ReplicaBeat::Got { node, from, key, way, content } => {
                Some((Rank::Rest, got(*node, *from, (key, content), *way)))
            }
            ReplicaBeat::Met { node, key, note } => Some((Rank::Rest, met(*node, key, &merge::note(note)))),
            ReplicaBeat::PartLost { op } | ReplicaBeat::CopyLost { op } => self.confirmed_lost(*op),
            ReplicaBeat::Repairs { node, key, behind } => {
                let it = if behind.len() == 1 { "it" } else { "them" };
                let forms = [
                    format!("A read of {} finds {} behind, so {node} repairs {it}.", named(key), list(behind.iter())),
                    format!("A read finds {} replicas behind, so {node} repairs them.", behind.len()),
                ];
                Some((Rank::Rest, fitting(&forms)))
            }
            ReplicaBeat::Hint { node, home, key, what } => Some((Rank::Rest, hint(*node, *home, key, *what))),
            ReplicaBeat::HintsLost { node, hints, by_wipe } => {
                let what = if *hints == 1 { "a hint".to_owned() } else { format!("{hints} hints") };
                let why = if *by_wipe { "disk" } else { "memory" };
                Some((Rank::Quorum, format!("{node} loses its {why}, and with it {what} for others.")))
            }
            ReplicaBeat::TreesDiffer { node, with, leaves, sent } => {
                Some((Rank::Routine, trees_differ(*node, *with, *leaves, sent)))
            }
            ReplicaBeat::Purged { node, key } => {
                Some((Rank::Rest, format!("{node} removes its tombstone of {}: it forgets the deletion.", named(key))))
            }
            ReplicaBeat::Suspects { node, whom } => {
                Some((Rank::Rest, format!("{node} hears nothing from {whom} and considers it dead.")))
            }
            ReplicaBeat::Trusts { node, whom } => {
                Some((Rank::Rest, format!("{node} hears from {whom} again: it is alive.")))
            }
            ReplicaBeat::GaveUp { node, request, need, replied } => self.gave_up(*node, *request, *need, *replied),
            ReplicaBeat::TooFew { node, request, need, alive } => self.too_few(*node, *request, *need, *alive),
            ReplicaBeat::OwnerAway { node, request, key, owner } => Some(self.owner_away(*node, *request, key, *owner)),
            ReplicaBeat::HeldBack { node, key, lacks } => Some((Rank::Quorum, held_back(*node, key, lacks))),
            ReplicaBeat::Behind { node, request, lacks } => {
                Some((Rank::Quorum, behind(*node, &self.client_of(request.op)?, lacks)))
            }
            ReplicaBeat::CatchesUp { node } => Some((Rank::Quorum, catches_up(*node))),
            ReplicaBeat::CaughtUp { node, with } => Some((Rank::Quorum, caught_up(*node, *with))),
            ReplicaBeat::Stale { op, missed } => self.stale(*op, *missed),
        }
    }

    fn client_of(&self, op: OpId) -> Option<String> {
        self.chronicle.operation(op).map(|bar| self.names.client(bar.client))
    }

    fn enough(&self, request: RequestId, (acked, home): (NodeSet, NodeSet), rival: Option<OpId>) -> Told {
        let whose = self.of_client(Some(request))?;
        if let Some(other) = rival.and_then(|op| self.chronicle.operation(op)) {
            let key = named(&self.chronicle.operation(request.op)?.operation.key);
            let (one, two) = (self.names.client(other.client), self.names.client(request.client));
            let named = format!("Both sides of the cut have written {key}: {one} first, now {two}.");
            let first = (one != two).then_some(named);
            let plain = format!("Both sides of the cut have written {key}.");
            let forms: Vec<String> = first.into_iter().chain([plain]).collect();
            return Some((Rank::Quorum, fitting(&forms)));
        }
        let (missing, stand_ins) = (home.difference(acked), acked.difference(home));
        let who = list(acked.iter());
        let have = if acked.len() == 1 { "has" } else { "have" };
        let (count, of) = (acked.len(), home.len());
        let forms = if !stand_ins.is_empty() {
            let stand = if stand_ins.len() == 1 { "only stands in" } else { "only stand in" };
            let all = format!("{who} {have} acknowledged {whose}, but only as stand-ins.");
            let first = (stand_ins == acked).then_some(all);
            let others = [
                format!("{who} {have} acknowledged {whose}. {} {stand}.", list(stand_ins.iter())),
                format!("{count} acknowledged {whose}; {} of them {stand}.", stand_ins.len()),
            ];
            first.into_iter().chain(others).collect()
        } else if missing.is_empty() {
            vec![
                format!("{who} {have} acknowledged {whose}: all {of} replicas."),
                format!("All {of} replicas have acknowledged {whose}."),
            ]
        } else {
            vec![
                format!("{who} {have} acknowledged {whose}: {count} of {of}, and that is enough."),
                format!("{who} {have} acknowledged {whose}: {count} of {of}."),
                format!("{count} of {of} replicas have acknowledged {whose}: enough."),
            ]
        };
        Some((Rank::Commit, fitting(&forms)))
    }

    fn thrown(&self, beat: &ReplicaBeat) -> Told {
        let ReplicaBeat::Thrown { node, key, op, dropped, kept, is_at_once, is_confirmed } = beat else {
            return None;
        };
        let who = self.client_of(*op)?;
        let verb = if *is_at_once { "drops" } else { "throws away" };
        let why = format!("{node} {verb} {}: {} has the later stamp.", it(key, dropped), content(kept));
        let short = format!("{node} {verb} {who}'s write of {}: another has the later stamp.", named(key));
        if !is_confirmed {
            return Some((Rank::Quorum, fitting(&[why, short])));
        }
        let forms = [
            format!("{why} {who} was told ok."),
            format!("{node} {verb} {} for {}, stamped later. {who} was told ok.", content(dropped), content(kept)),
            format!("{node} {verb} {who}'s write, stamped earlier. {who} was told ok."),
        ];
        Some((Rank::LostWrite, fitting(&forms)))
    }

    fn in_vain(&self, op: OpId, kept: &Content) -> Told {
        let (bar, who) = (self.chronicle.operation(op)?, self.client_of(op)?);
        let forms = [
            format!("{who} is told ok: {}. But {} has the later stamp.", bar.operation, content(kept)),
            format!("{who} is told ok, but {} has the later stamp and stays.", content(kept)),
            format!("{who} is told ok, but another write has the later stamp and stays."),
        ];
        Some((Rank::LostWrite, fitting(&forms)))
    }

    fn value_back(
        &self,
        node: NodeId,
        from: NodeId,
        (key, value): (&Key, &Content),
        op: Option<OpId>,
    ) -> (Rank, String) {
        let (key, value) = (named(key), it(key, value));
        match op.and_then(|op| self.client_of(op)) {
            Some(who) => {
                let forms = [
                    format!("{value} is back at {node}: {who} had deleted it and was told ok."),
                    format!("{key} is back at {node}: {who} had deleted it and was told ok."),
                ];
                (Rank::LostWrite, fitting(&forms))
            }
            None => {
                let forms = [
                    format!("{value} is back at {node}, from {from}: the deletion is forgotten."),
                    format!("{key} is back at {node}, from {from}: the deletion is forgotten."),
                ];
                (Rank::Quorum, fitting(&forms))
            }
        }
    }

    fn confirmed_lost(&self, op: OpId) -> Told {
        let (bar, who) = (self.chronicle.operation(op)?, self.client_of(op)?);
        let forms = [
            format!("{who} was told ok, but {} is lost.", written(&bar.operation.key, bar)),
            format!("{who} was told ok, but the write is lost."),
        ];
        Some((Rank::LostWrite, fitting(&forms)))
    }

    fn gave_up(&self, node: NodeId, request: RequestId, need: u8, replied: NodeSet) -> Told {
        let whose = self.of_client(Some(request))?;
        let have = replied.len();
        let is_read = self.chronicle.operation(request.op)?.operation.update.is_read();
        let forms = if is_read || have == 0 {
            vec![format!("{node} gives up on {whose}: {}.", answered(have, need))]
        } else {
            vec![
                format!("{node} gives up on {whose}, but keeps it: {have} of {need} acknowledged."),
                format!("{node} gives up on {whose}."),
            ]
        };
        Some((Rank::Quorum, fitting(&forms)))
    }

    fn too_few(&self, node: NodeId, request: RequestId, need: u8, alive: NodeSet) -> Told {
        let who = self.names.client(request.client);
        let replicas = if need == 1 { "1 replica".to_owned() } else { format!("{need} replicas") };
        let seem = match alive.len() {
            0 => "none seems alive".to_owned(),
            1 => format!("only {} seems alive", list(alive.iter())),
            _ => format!("only {} seem alive", list(alive.iter())),
        };
        let forms = [
            format!("{node} refuses {who} at once: it needs {replicas}, and {seem}."),
            format!("{node} refuses {who} at once: too few replicas seem alive."),
        ];
        Some((Rank::Quorum, fitting(&forms)))
    }

    fn owner_away(&self, node: NodeId, request: RequestId, key: &Key, owner: NodeId) -> (Rank, String) {
        let who = self.names.client(request.client);
        let why = if node == owner { "is catching up" } else { "seems dead" };
        let forms = [
            format!("{node} refuses {who} at once: only {owner} takes writes of {key}, and it {why}."),
            format!("{node} refuses {who} at once: {owner}, which owns {key}, {why}."),
        ];
        (Rank::Quorum, fitting(&forms))
    }

    fn stale(&self, op: OpId, missed: OpId) -> Told {
        let (read, missed) = (self.chronicle.operation(op)?, self.chronicle.operation(missed)?);
        let who = self.names.client(read.client);
        let (key, what) = (&read.operation.key, written(&missed.operation.key, missed));
        let values = match &read.ended {
            Some((_, Outcome::Ok { values, .. })) => shown(values),
            Some(_) | None => return None,
        };
        let forms = [
            format!("{who} reads {key} = {values}, but {what} was confirmed earlier."),
            format!("{who} reads stale data: {what} was confirmed earlier."),
            format!("{who} reads stale data: a newer write was confirmed earlier."),
        ];
        Some((Rank::Outcome, fitting(&forms)))
    }
}

/// What a write leaves: "x = 2", "the +1 on x", "the deletion of x".
pub(super) fn written(key: &Key, bar: &crate::chronicle::OperationBar) -> String {
    match &bar.operation.update {
        Update::Write(value) | Update::CompareAndSet { value, .. } => format!("{key} = {value}"),
        Update::Delete => format!("the deletion of {}", named(key)),
        Update::Add(amount) => format!("the {amount:+} on {}", named(key)),
        Update::Read
        | Update::ReadAt(_)
        | Update::Lock(_)
        | Update::Append(_)
        | Update::Include(_)
        | Update::Exclude(_) => {
            format!("the {} of {}", noun(bar), named(key))
        }
    }
}

fn it(key: &Key, value: &Content) -> String {
    match value {
        Content::Value(value) => format!("{key} = {value}"),
        Content::Deleted => format!("the deletion of {}", named(key)),
    }
}

/// A key as part of a sentence. A name such as `line` or `stock` would be read as a word without its quotes.
pub(super) fn named(key: &Key) -> String {
    if key.as_bytes().len() > 1 { format!("\"{key}\"") } else { key.to_string() }
}

fn all_named(keys: &[Key]) -> String {
    list(keys.iter().map(named))
}

fn content(value: &Content) -> String {
    value.to_string()
}

fn siblings(node: NodeId, key: &Key, held: u8, met: &[Content], are_confirmed: bool) -> String {
    let number = match held {
        2 => "two".to_owned(),
        3 => "three".to_owned(),
        several => several.to_string(),
    };
    let (key, is_all) = (named(key), usize::from(held) == met.len());
    let mut forms = Vec::new();
    if are_confirmed && is_all {
        let all = if held == 2 { "Both" } else { "All" };
        forms.push(format!("{node} holds {number} versions of {key}: {}. {all} were confirmed.", list(met)));
        forms.push(format!("{node} holds {number} versions of {key}. {all} were confirmed."));
    } else if is_all {
        forms.push(format!("{node} holds {number} versions of {key}: {}.", list(met)));
    }
    forms.push(format!("{node} holds {number} versions of {key}."));
    fitting(&forms)
}

fn met(node: NodeId, key: &Key, said: &str) -> String {
    let (key, short) = (named(key), said.split(':').next().unwrap_or_default());
    fitting(&[format!("{node} merges {key}: {said}."), format!("{node} merges {key}: {short}.")])
}

fn held_back(node: NodeId, key: &Key, lacks: &[Key]) -> String {
    let key = named(key);
    fitting(&[
        format!("{node} holds {key} back: it builds on {}, which has not arrived.", all_named(lacks)),
        format!("{node} holds {key} back until everything it builds on has arrived."),
        format!("{node} holds a write back until its causes have arrived."),
    ])
}

fn behind(node: NodeId, who: &str, lacks: &[Key]) -> String {
    fitting(&[
        format!("{who} has seen a newer {} than {node} has, so {node} asks the others.", all_named(lacks)),
        format!("{who} has seen newer data than {node} has, so {node} asks the others."),
    ])
}

fn catches_up(node: NodeId) -> String {
    fitting(&[
        format!("{node} has lost its disk. It answers nobody until it has caught up."),
        format!("{node} has lost its disk, and answers nobody yet."),
    ])
}

fn caught_up(node: NodeId, with: NodeSet) -> String {
    format!("{node} has caught up with {}, and answers again.", list(with.iter()))
}

fn got(node: NodeId, from: NodeId, (key, value): (&Key, &Content), way: Way) -> String {
    let (what, short) = (it(key, value), format!("the newer version of {}", named(key)));
    let forms = match way {
        Way::ReadRepair => {
            vec![
                format!("A read repairs {node}: it takes {what}."),
                format!("A read repairs {node}: it takes {short}."),
            ]
        }
        Way::WriteBack => vec![
            format!("Before it answers, a read writes {what} back to {node}."),
            format!("Before it answers, a read writes {short} back to {node}."),
        ],
        Way::Handoff => {
            vec![format!("{from} hands {what} over to {node}."), format!("{from} hands {short} over to {node}.")]
        }
        Way::AntiEntropy => vec![
            format!("{node} and {from} compared copies: {node} takes {what}."),
            format!("{node} and {from} compared copies: {node} takes {short}."),
        ],
        Way::Causes => vec![
            format!("{from} sends {node} what it was waiting for: {what}."),
            format!("{from} sends {node} what it was waiting for: {short}."),
        ],
        Way::CatchingUp => vec![
            format!("{node} is catching up: it takes {what} from {from}."),
            format!("{node} is catching up: it takes {short} from {from}."),
        ],
        Way::Write | Way::Typing => vec![format!("{node} takes {what}.")],
    };
    fitting(&forms)
}

fn hint(node: NodeId, home: NodeId, key: &Key, what: HintBeat) -> String {
    let key = named(key);
    match what {
        HintBeat::Kept => format!("{node} keeps the write of {key} for {home}, with a hint."),
        HintBeat::Delivered => format!("{home} has the new value of {key} now, so {node} deletes its hint."),
        HintBeat::Expired => format!("{node}'s hint has expired: {home} will not get the write of {key} from it."),
        HintBeat::Forgotten => format!("{node} sends the write of {key} to {home} and forgets the hint at once."),
    }
}

fn trees_differ(node: NodeId, with: NodeId, leaves: u32, sent: &[Key]) -> String {
    let ranges = match leaves {
        1 => "1 range of keys differs".to_owned(),
        more => format!("{more} ranges of keys differ"),
    };
    let mut forms = Vec::new();
    if !sent.is_empty() {
        forms.push(format!("{node} and {with} compare copies; {node} sends its {}.", all_named(sent)));
        forms.push(format!("{node} and {with} compare copies; {node} sends {} keys.", sent.len()));
    }
    forms.push(format!("{node} and {with} compare copies: {ranges}."));
    fitting(&forms)
}
