//! The text of captions. Each says in the past tense what happened and why, so it stays true. If a wording is too long,
//! a shorter alternative is used.

use netsplit_check::{Invariant, InvariantViolation};
use netsplit_session::lesson::Election;
use netsplit_sim::base::{Endpoint, NodeId, NodeSet, OpId, RequestId};
use netsplit_sim::protocol::{Refusal, Update};
use netsplit_sim::sim::{AttemptEnd, Command, Direction, Halt, LinkPatch, LinkSpec};

use super::elections::{new_leader_caption, new_primary_caption, step_down_caption, too_few_votes_text};
use super::replicas::describe_write;
use super::{Caption, CaptionSubject, Rank, WORDS_MAX};
use crate::text::describe::{Names, admin_rejection_reason, capitalize, describe_past_command, describe_refusal, list};
use crate::trace::index::{
    KeyEvent, KeyEventKind, LogLoss, OperationSpan, OutageKind, QuorumTally, TraceIndex, TracePoint,
};
use crate::trace::sides::Side;

/// Writes the captions for the key events of one run.
pub(super) struct CaptionWriter<'a> {
    pub(super) trace_index: &'a TraceIndex,
    pub(super) names: &'a Names<'a>,
}

/// The most links that a caption names one by one.
const LINKS_NAMED_MAX: usize = 3;

/// The rank and text of a caption, or `None` if the event gets no caption.
type RankedText = Option<(Rank, String)>;

/// The caption of a violated invariant.
pub(super) fn violation_caption(broken: &InvariantViolation) -> Caption {
    let text = match Invariant::from_id(broken.invariant.id) {
        // Some nodes may still have the entry, which the invariant's name would seem to deny.
        Some(Invariant::CommittedNeverLost) => {
            first_fitting(&[to_sentence(&broken.seen), "A majority of the nodes lacked a committed entry.".to_owned()])
        }
        Some(Invariant::AcknowledgedIsCommitted) => {
            "The committed log no longer matched what clients were told.".to_owned()
        }
        Some(Invariant::ClocksWithinBound) => "The clock error exceeded the assumed bound.".to_owned(),
        _ => first_fitting(&[
            to_sentence(&broken.seen),
            format!("An invariant was violated: {}.", broken.invariant.name),
        ]),
    };
    Caption { rank: Rank::Invariant, at: broken.at.time, record: None, subject: CaptionSubject::Other, text }
}

/// The caption for a run that was halted at a resource limit.
fn halted_text(halt: Halt) -> String {
    first_fitting(&[format!("The run has stopped: {halt}."), "The run has stopped at a limit.".into()])
}

/// The first of several alternative caption wordings that is within the word limit. If none fits, the last one,
/// truncated.
pub(super) fn first_fitting(forms: &[String]) -> String {
    let is_short = |form: &&String| form.split_whitespace().count() <= WORDS_MAX;
    let chosen = forms.iter().find(is_short).or(forms.last()).cloned().unwrap_or_default();
    let words: Vec<&str> = chosen.split_whitespace().collect();
    if words.len() <= WORDS_MAX { chosen } else { format!("{} ...", words[..WORDS_MAX - 1].join(" ")) }
}

impl CaptionWriter<'_> {
    /// The priority and text of the caption for a notable event in the run. `None` if it gets no caption.
    pub(super) fn event_caption(&self, event: &KeyEvent) -> RankedText {
        let when = event.when;
        match &event.kind {
            KeyEventKind::Command(it) => self.command_caption(it, when),
            KeyEventKind::LinkFlapped { from, to, is_up } => self.flap_caption((*from, *to), *is_up, when),
            // The candidacy that immediately follows has its own caption.
            KeyEventKind::ElectionTimeout { .. } => None,
            KeyEventKind::Campaigns { node, term, role, is_transfer } => {
                Some(self.campaign_caption(*node, *term, (*role, *is_transfer), when))
            }
            KeyEventKind::Elected { node, term, votes, voters, rival } => {
                Some(if self.trace_index.is_primary_backup() {
                    new_primary_caption((*node, *term), *votes, *rival)
                } else {
                    new_leader_caption(self.trace_index.election(), (*node, *term), *votes, *voters, *rival)
                })
            }
            KeyEventKind::StepsDown { node, was, was_term, term, why } => {
                Some(step_down_caption(self.trace_index, *node, *was, [*was_term, *term], *why))
            }
            KeyEventKind::Clock { node, what } => {
                Some((Rank::Quorum, first_fitting(&[what.caption(*node, self.names)?])))
            }
            KeyEventKind::LearnerPromoted { node, learner } => {
                Some((Rank::Minor, format!("{learner} caught up, so {node} gave it a vote.")))
            }
            KeyEventKind::AdminRequestRejected { node, order, why } => {
                let with_reason = format!("{node} did not {order}: {}.", admin_rejection_reason(*why));
                Some((Rank::BadOutcome, first_fitting(&[with_reason, format!("{node} did not {order}.")])))
            }
            KeyEventKind::TooFewVotes { node, term, is_pre, tally } => {
                Some((Rank::Routine, too_few_votes_text(self.trace_index.term_name(), *node, *term, *is_pre, *tally)))
            }
            KeyEventKind::TooFewAcks { node, index, request, tally } => {
                Some((Rank::Quorum, self.too_few_acks_text(*node, *index, *request, *tally)))
            }
            KeyEventKind::Committed { node, first, last, request, tally } => {
                let after_all =
                    request.filter(|_| first == last).and_then(|request| self.late_commit_text(request, when));
                let plain = || self.commit_text(*node, (*first, *last), *request, *tally);
                // An entry that the leader appended on its own is not a client's write.
                let rank = if request.is_none() && first == last { Rank::Minor } else { Rank::Commit };
                Some((rank, after_all.unwrap_or_else(plain)))
            }
            KeyEventKind::AttemptRejected { request, node, refusal } => {
                self.rejection_caption(*request, *node, *refusal, when)
            }
            KeyEventKind::AttemptUnanswered { request, node, end } => {
                self.no_response_caption(*request, *node, *end, when)
            }
            KeyEventKind::ClientMessageDropped { request, node, is_response } => {
                self.dropped_message_caption(*request, *node, *is_response)
            }
            KeyEventKind::OperationEnded { op, client, outcome, timed_out } => {
                self.outcome_caption((*op, *client), outcome, *timed_out, when)
            }
            KeyEventKind::QuorumLost { best, of } => {
                let need = of / 2 + 1;
                Some((Rank::Quorum, format!("The cluster lost its majority: {best} of {of} at best, not {need}.")))
            }
            KeyEventKind::QuorumRegained { best, of } => {
                Some((Rank::Quorum, format!("Running nodes formed a majority: {best} of {of}.")))
            }
            KeyEventKind::EntriesLost(at) => Some(self.lost_entries_caption(self.trace_index.losses().get(*at)?)),
            KeyEventKind::Replica(it) => self.replica_caption(it),
            KeyEventKind::Lock(it) => self.lock_caption(*it, when),
            KeyEventKind::Halted(halt) => Some((Rank::Minor, halted_text(*halt))),
        }
    }

    /// The caption text for a request, or for the log entry at `index`, that is still short of its quorum.
    fn too_few_acks_text(&self, node: NodeId, index: u64, request: Option<RequestId>, tally: QuorumTally) -> String {
        let QuorumTally { have, of, need } = tally;
        let what = self.describe_request(request).unwrap_or_else(|| format!("{node}'s entry {index}"));
        match request.is_some_and(|request| self.is_read(request.op)) {
            true => format!("{what} got {have} of {of} responses but needed {need}."),
            false => format!("{what} had {have} of {of} acks but needed {need}."),
        }
    }

    /// The caption for an intervention, such as a partition or a crash, applied at the trace position `when`.
    fn command_caption(&self, it: &Command, when: TracePoint) -> RankedText {
        if matches!(it, Command::Invoke { .. } | Command::SetWorkload { .. } | Command::Type { .. }) {
            return None;
        }
        if matches!(it, Command::SetLink { .. }) && self.coincides_with_cut(when) || self.changes_nothing(it, when) {
            return None;
        }
        if it.cuts_links() {
            // When several links are cut at the same moment, only the last gets a caption, which describes the result.
            if self.another_cut_follows(when) {
                return None;
            }
            if let Some(text) = self.one_way_cut_text(it, when).or_else(|| self.minority_text(when)) {
                return Some((Rank::Quorum, text));
            }
        }
        if let Command::CutMany(links) | Command::HealMany(links) = it
            && links.len() > LINKS_NAMED_MAX
        {
            return Some((Rank::Minor, self.several_links_text(links, it.cuts_links(), when)));
        }
        // Without leaders there is nobody to carry out an operator's request.
        if matches!(it, Command::Order { .. }) && self.trace_index.leadership_spans().is_empty() {
            return None;
        }
        if let Command::SetLink { wire, patch } = it
            && let Some(text) = self.link_delay_text(*wire, patch)
        {
            return Some((Rank::Minor, text));
        }
        if let Some(text) = self.joint_crash_text(it, when) {
            return Some((Rank::Minor, text));
        }
        if matches!(it, Command::HealAll) {
            let sides = self.trace_index.sides_at(when.record);
            let reach = sides.iter().map(|side| side.reach).max().unwrap_or(0);
            let of = sides.first().map_or(0, |side| side.total_voters);
            if of == 0 {
                return Some((Rank::Minor, "All links were healed.".to_owned()));
            }
            return Some((Rank::Minor, format!("All links were healed: {reach} of {of} could reach each other.")));
        }
        let said = to_sentence(&describe_past_command(it, self.names));
        let short = said.split([':', ';']).next().unwrap_or_default().trim_end_matches('.').to_owned() + ".";
        Some((Rank::Minor, first_fitting(&[said, short])))
    }

    /// The caption for a crash that follows others at the same instant. It names them all.
    fn joint_crash_text(&self, it: &Command, when: TracePoint) -> Option<String> {
        let Command::Crash { .. } = it else { return None };
        let events = self.trace_index.key_events();
        let until_now = &events[..events.partition_point(|event| event.when.record <= when.record)];
        let at_once = &until_now[until_now.partition_point(|event| event.when.at < when.at)..];
        let crashed = |event: &KeyEvent| match event.kind {
            KeyEventKind::Command(Command::Crash { node, .. }) => Some(node),
            _ => None,
        };
        // A node that was restarted in between isn't down any more.
        let commands = at_once.iter().rev().filter(|event| matches!(event.kind, KeyEventKind::Command(_)));
        let nodes: NodeSet = commands.map_while(crashed).collect();
        (nodes.len() > 1).then(|| format!("{} crashed.", list(nodes.iter())))
    }

    /// The caption for links that are cut or healed at once. It names the nodes that a cut separates from the rest.
    fn several_links_text(&self, links: &[LinkSpec], is_cut: bool, when: TracePoint) -> String {
        let state = if is_cut { "cut" } else { "healed" };
        // The clients' links change along with those between nodes, and most of them aren't drawn.
        let drawn: Vec<_> = links.iter().filter_map(|link| link.from.node().zip(link.to.node())).collect();
        let counted = match drawn[..] {
            [] => format!("{} client connections were {state}.", links.len()),
            [(one, other)] => format!("The link {one}-{other} was {state}."),
            _ => format!("{} links were {state}.", drawn.len()),
        };
        match &self.trace_index.sides_at(when.record)[..] {
            [larger, smaller] if is_cut => {
                let are = if smaller.nodes.len() == 1 { "was" } else { "were" };
                let named = format!("{} {are} cut off from {}.", list(smaller.nodes.iter()), list(larger.nodes.iter()));
                first_fitting(&[named, counted])
            }
            _ => counted,
        }
    }

    /// The caption for a change in a link's delay, unless its loss or duplication rate changes too.
    fn link_delay_text(&self, wire: LinkSpec, patch: &LinkPatch) -> Option<String> {
        let delay = patch.delay.as_ref().filter(|_| patch.loss_ppm.is_none() && patch.duplicate_ppm.is_none())?;
        let takes = delay.constant().map_or_else(|| format!("about {}", delay.median()), |length| length.to_string());
        let (from, to) = (self.names.endpoint(wire.from), self.names.endpoint(wire.to));
        Some(match wire.direction {
            Direction::Both => format!("The delay between {from} and {to} changed to {takes}."),
            Direction::OneWay => format!("The delay from {from} to {to} changed to {takes}."),
        })
    }

    /// Whether a command crashes a node that is already down, or fails to start one that has stopped itself.
    fn changes_nothing(&self, command: &Command, when: TracePoint) -> bool {
        let (Command::Crash { node, .. } | Command::Restart(node)) = *command else { return false };
        let mut outages = self.trace_index.outages().iter();
        outages.rfind(|it| it.fault == OutageKind::Down(node) && it.from < when).is_some_and(|outage| {
            outage.until.is_none_or(|end| if let Command::Restart(_) = command { end.at > when.at } else { end > when })
        })
    }

    /// Whether a link is cut at the same moment, which matters more than a change in delay.
    fn coincides_with_cut(&self, when: TracePoint) -> bool {
        let events = self.trace_index.key_events();
        let together = &events[events.partition_point(|event| event.when.at < when.at)..];
        let is_cut = |event: &KeyEvent| matches!(&event.kind, KeyEventKind::Command(command) if command.cuts_links());
        together.iter().take_while(|event| event.when.at == when.at).any(is_cut)
    }

    /// Whether a later record cuts more links at the same simulated time.
    fn another_cut_follows(&self, when: TracePoint) -> bool {
        let events = self.trace_index.key_events();
        let later = &events[events.partition_point(|event| event.when.record <= when.record)..];
        let mut same = later.iter().take_while(|event| event.when.at == when.at);
        same.any(|event| matches!(&event.kind, KeyEventKind::Command(it) if it.cuts_links()))
    }

    /// The caption for a one-way cut: the endpoints that the receiver no longer hears, although they still hear it.
    fn one_way_cut_text(&self, it: &Command, when: TracePoint) -> Option<String> {
        let Command::Cut(LinkSpec { to, direction: Direction::OneWay, .. }) = it else { return None };
        let cut = self.trace_index.cut_links_at(when.record);
        let unheard = cut.iter().filter(|(from, end)| end == to && !cut.contains(&(*end, *from)));
        let unheard: Vec<String> = unheard.map(|(from, _)| self.names.endpoint(*from)).collect();
        let hear = if unheard.len() == 1 { "which still heard" } else { "who still heard" };
        let to = self.names.endpoint(*to);
        (!unheard.is_empty()).then(|| format!("{to} stopped hearing {}, {hear} {to}.", list(unheard.into_iter())))
    }

    /// The caption for running nodes on the minority side of a partition, if another side has a majority.
    fn minority_text(&self, when: TracePoint) -> Option<String> {
        let sides = self.trace_index.sides_at(when.record);
        if !sides.iter().any(Side::has_quorum) {
            return None;
        }
        let small = sides.iter().find(|side| !side.has_quorum() && side.size() > 0)?;
        let (size, of) = (small.size(), small.total_voters);
        let are = if size == 1 { "was" } else { "were" };
        let forms = [
            format!("{} {are} cut off: {size} of {of} isn't a majority.", list(small.running_voters.iter())),
            format!("{size} nodes were cut off: {size} of {of} isn't a majority."),
        ];
        Some(first_fitting(&forms))
    }

    /// The caption for a flapping link that goes up or down.
    fn flap_caption(&self, (from, to): (Endpoint, Endpoint), is_up: bool, when: TracePoint) -> RankedText {
        // A link that has also been cut stays down.
        if is_up && self.trace_index.cut_links_at(when.record).contains(&(from, to)) {
            return None;
        }
        let (from, to) = (self.names.endpoint(from), self.names.endpoint(to));
        let way = if is_up { "up" } else { "down" };
        Some((Rank::Minor, format!("The flapping link from {from} to {to} went {way}.")))
    }

    /// The caption for the commit of log entries `first` to `last`. `request` is the client request behind them, and
    /// `tally` counts the disks that hold them.
    fn commit_text(
        &self,
        node: NodeId,
        (first, last): (u64, u64),
        request: Option<RequestId>,
        tally: Option<QuorumTally>,
    ) -> String {
        let whose = self.describe_request(request).filter(|_| first == last);
        let what = match whose {
            Some(whose) => whose,
            None if first == last && request.is_none() => format!("{node}'s own entry {first}"),
            None => entry_range_text(first, last),
        };
        let is_one = first == last;
        match tally.filter(|tally| tally.have >= tally.need) {
            Some(QuorumTally { have, of, .. }) if is_one => {
                format!("{} reached {have} of {of} disks and was committed.", capitalize(&what))
            }
            Some(QuorumTally { have, of, .. }) => {
                format!("{} were committed: the last reached {have} of {of} disks.", capitalize(&what))
            }
            None => format!(
                "{node} learned that {} had committed.",
                self.describe_request(request)
                    .filter(|_| first == last)
                    .unwrap_or_else(|| entry_range_text(first, last))
            ),
        }
    }

    /// The caption for a node's rejection of a client's attempt. `None` if the operation ends with it, since the
    /// outcome has its own caption.
    fn rejection_caption(&self, request: RequestId, node: NodeId, refusal: Refusal, when: TracePoint) -> RankedText {
        if self.ends_at(request.op, when) {
            return None;
        }
        let client = self.names.client(request.client);
        let text = match refusal {
            Refusal::NotLeader { hint: Some(leader) } => {
                format!("{node} rejected {client}'s request, and pointed to {leader}.")
            }
            Refusal::NotLeader { hint: None } => format!("{node} rejected {client}'s request: it knew no leader."),
            Refusal::Down => format!("{node} was down, so {client}'s request was rejected."),
            // The storage's rejection has its own caption.
            Refusal::OldToken { .. } => return None,
            Refusal::Unsupported | Refusal::WrongType | Refusal::Unavailable => {
                format!("{node} rejected {client}'s request: {}.", describe_refusal(refusal))
            }
        };
        Some((Rank::Minor, text))
    }

    /// The caption for a client's attempt that got no definite response. `None` if the operation ends with it, since
    /// the outcome has its own caption.
    fn no_response_caption(&self, request: RequestId, node: NodeId, end: AttemptEnd, when: TracePoint) -> RankedText {
        if self.ends_at(request.op, when) {
            return None;
        }
        let client = self.names.client(request.client);
        let text = match end {
            AttemptEnd::Reset => format!("{client}'s connection to {node} broke, leaving the outcome unknown."),
            AttemptEnd::GaveUp => format!("{node} gave up waiting for other nodes, and told {client} so."),
            AttemptEnd::Answered | AttemptEnd::Refused(_) | AttemptEnd::TimedOut => format!(
                "{client}'s request to {node} timed out after {}, so {client} retried.",
                self.names.timeout(request.client)
            ),
        };
        Some((Rank::Quorum, text))
    }

    /// The caption for a client whose request or response was dropped on a cut link, which only the observer can see.
    fn dropped_message_caption(&self, request: RequestId, node: NodeId, is_response: bool) -> RankedText {
        let client = self.names.client(request.client);
        let what = operation_noun(self.trace_index.operation(request.op)?);
        let text = match is_response {
            true => format!("{node} responded to {client}, but the response was lost on a cut link."),
            false => format!("{client}'s {what} to {node} was lost on a cut link."),
        };
        Some((Rank::Quorum, text))
    }

    /// Whether the operation ends at the same moment: the caption of its outcome says more.
    fn ends_at(&self, op: OpId, when: TracePoint) -> bool {
        let ended = self.trace_index.operation(op).and_then(|op_span| op_span.ended.as_ref());
        ended.is_some_and(|(end, _)| end.at == when.at)
    }

    /// The caption for log entries that a node replaced with its leader's, which says whether an acknowledged write was
    /// lost.
    fn lost_entries_caption(&self, loss: &LogLoss) -> (Rank, String) {
        let node = loss.node;
        if let Some(lost) = loss.entries.iter().find(|lost| lost.is_lost_acked_write())
            && let Some(op_span) = lost.entry.request.and_then(|request| self.trace_index.operation(request.op))
        {
            let client = self.names.client(op_span.client);
            let forms = [
                format!(
                    "{client}'s write was acknowledged, but {} was lost.",
                    describe_write(&op_span.operation.key, op_span)
                ),
                format!("{client}'s acknowledged {} was lost.", operation_noun(op_span)),
            ];
            return (Rank::LostWrite, first_fitting(&forms));
        }
        let what = crate::text::describe::count(loss.entries.len() as u64, "entry", "entries");
        if self.trace_index.replication().drops_matching_entries {
            return (Rank::Quorum, format!("{node} deleted {what} from its log."));
        }
        let was_acknowledged = loss.entries.iter().any(|lost| lost.was_acknowledged);
        let leader = if self.trace_index.is_primary_backup() { "primary" } else { "leader" };
        let did = match self.trace_index.election() {
            // The leader may have nothing in their place.
            Election::LatestHistory => format!("{node} dropped {what} that the leader lacked."),
            Election::Appointment => format!("{node} dropped {what} that it didn’t know to be committed."),
            Election::Votes | Election::Promises => format!("{node} replaced {what} with the {leader}'s."),
        };
        let is_harmless = !was_acknowledged && !self.trace_index.replication().applies_unchecked_entries;
        (Rank::Quorum, if is_harmless { format!("{did} Nothing acknowledged was dropped.") } else { did })
    }

    fn is_read(&self, op: OpId) -> bool {
        self.trace_index.operation(op).is_some_and(|op_span| op_span.operation.update.is_read())
    }

    /// Names a request by its client and kind: "Alice's write".
    pub(super) fn describe_request(&self, request: Option<RequestId>) -> Option<String> {
        let op_span = self.trace_index.operation(request?.op)?;
        Some(format!("{}'s {}", self.names.client(op_span.client), operation_noun(op_span)))
    }
}

/// The noun for an operation in a caption: "read", "write", "compare-and-set" or "request".
pub(super) fn operation_noun(op_span: &OperationSpan) -> &'static str {
    match op_span.operation.update {
        Update::Read | Update::ReadAt(_) => "read",
        Update::CompareAndSet { .. } => "compare-and-set",
        Update::Write(_)
        | Update::Append(_)
        | Update::Add(_)
        | Update::Delete
        | Update::Include(_)
        | Update::Exclude(_) => "write",
        Update::Lock(_) => "request",
    }
}

/// Names a range of log entries: "entry 3", "entries 3 to 5".
fn entry_range_text(first: u64, last: u64) -> String {
    if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") }
}

/// Turns a one-line description into a sentence, by capitalizing it and adding a full stop.
fn to_sentence(line: &str) -> String {
    format!("{}.", capitalize(line))
}
