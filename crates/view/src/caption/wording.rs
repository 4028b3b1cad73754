//! The text of captions. Each says what happened and why, in the words of `describe`. If a form has too many words, a
//! shorter one is used.

use netsplit_check::InvariantBroken;
use netsplit_sim::base::{Endpoint, NodeId, NodeSet, OpId, RequestId};
use netsplit_sim::protocol::{Refusal, Update};
use netsplit_sim::sim::{AttemptEnd, Command, Direction, Halt, LinkPatch, Wire};

use super::replicas::written;
use super::{About, Caption, Rank, WORDS_MAX};
use crate::chronicle::{Beat, BeatKind, Chronicle, Loss, OperationBar, Stamp, Standing, TallyOf, WhyDown};
use crate::describe::{Names, command, list, order_refusal, rounded};
use crate::sides::Side;

/// Writes captions for the beats of one run.
pub(super) struct Teller<'a> {
    pub(super) chronicle: &'a Chronicle,
    pub(super) names: &'a Names<'a>,
}

/// The rank and the text of a caption.
type Told = Option<(Rank, String)>;

/// The caption of a violated invariant.
pub(super) fn invariant(broken: &InvariantBroken) -> Caption {
    let forms = [
        format!("Rule {} is broken: {}.", broken.invariant.id(), broken.seen),
        format!("{}.", sentence_start(&broken.seen)),
        format!("A rule is broken: {}, {}.", broken.invariant.id(), broken.invariant.name()),
    ];
    Caption { rank: Rank::Invariant, at: broken.at.time, record: None, about: About::Course, text: fitting(&forms) }
}

fn halted(halt: Halt) -> String {
    fitting(&[format!("The run has stopped: {halt}."), "The run has stopped at a limit.".into()])
}

/// The first form within the word limit. If none is, the last one, truncated.
pub(super) fn fitting(forms: &[String]) -> String {
    let is_short = |form: &&String| form.split_whitespace().count() <= WORDS_MAX;
    let chosen = forms.iter().find(is_short).or(forms.last()).cloned().unwrap_or_default();
    let words: Vec<&str> = chosen.split_whitespace().collect();
    if words.len() <= WORDS_MAX { chosen } else { format!("{} ...", words[..WORDS_MAX - 1].join(" ")) }
}

impl Teller<'_> {
    pub(super) fn tell(&self, beat: &Beat) -> Told {
        let when = beat.when;
        match &beat.what {
            BeatKind::Command(it) => self.command(it, when),
            BeatKind::Flapped { from, to, is_up } => self.flapped((*from, *to), *is_up),
            // The candidacy that follows at once covers it.
            BeatKind::TimedOut { .. } => None,
            BeatKind::Stands { node, term, standing, is_asked } => {
                self.stands(*node, *term, (*standing, *is_asked), when)
            }
            BeatKind::Leads { node, term, votes, voters, rival } => Some(if self.has_primary() {
                takes_over((*node, *term), *votes, *rival)
            } else {
                leads((*node, *term), *votes, *voters, *rival)
            }),
            BeatKind::StepsDown { node, was, term, why, .. } => {
                Some(steps_down(self.chronicle.era(), *node, *was, *term, *why))
            }
            BeatKind::Clock { node, what } => Some((Rank::Quorum, fitting(&[what.words(*node, self.names)?]))),
            BeatKind::CaughtUp { node, learner } => {
                Some((Rank::Rest, format!("{learner} has caught up. {node} gives it a vote.")))
            }
            BeatKind::OrderRefused { node, order, why } => Some((
                Rank::Outcome,
                fitting(&[
                    format!("{node} does not {order}: {}.", order_refusal(*why)),
                    format!("{node} does not {order}."),
                ]),
            )),
            BeatKind::ShortOfVotes { node, term, is_pre, tally } => {
                Some((Rank::Routine, short_of_votes(self.chronicle.era(), *node, *term, *is_pre, *tally)))
            }
            BeatKind::ShortOfAcks { node, index, request, tally } => {
                let TallyOf { have, of, need } = tally;
                let what = self.of_client(*request).unwrap_or_else(|| format!("{node}'s entry {index}"));
                let text = match request.is_some_and(|request| self.is_read(request.op)) {
                    true => format!("{what} has {have} of {of} answers and needs {need}."),
                    false => format!("{what} is on {have} of {of} servers and needs {need}."),
                };
                Some((Rank::Quorum, text))
            }
            BeatKind::Committed { node, first, last, request, tally } => {
                let after_all = request.filter(|_| first == last).and_then(|request| self.after_all(request, when));
                let plain = || self.committed(*node, (*first, *last), *request, *tally);
                // A leader's own entry is no client's write.
                let rank = if request.is_none() && first == last { Rank::Rest } else { Rank::Commit };
                Some((rank, after_all.unwrap_or_else(plain)))
            }
            BeatKind::Refused { request, node, refusal } => self.refused(*request, *node, *refusal, when),
            BeatKind::Unanswered { request, node, end } => self.unanswered(*request, *node, *end, when),
            BeatKind::Unheard { request, node, is_answer } => self.unheard(*request, *node, *is_answer),
            BeatKind::Ended { op, client, outcome, timed_out } => self.ended((*op, *client), outcome, *timed_out, when),
            BeatKind::QuorumLost { best, of } => {
                let need = of / 2 + 1;
                Some((Rank::Quorum, format!("Nobody reaches a majority any more: {best} of {of} at best, not {need}.")))
            }
            BeatKind::QuorumRegained { best, of } => {
                Some((Rank::Quorum, format!("A majority can talk again: {best} of {of}.")))
            }
            BeatKind::Lost(at) => self.chronicle.losses().get(*at).map(|loss| self.lost(loss)),
            BeatKind::Replica(it) => self.replica(it),
            BeatKind::Lock(it) => self.lock(*it, when),
            BeatKind::Halted(halt) => Some((Rank::Rest, halted(*halt))),
        }
    }

    fn command(&self, it: &Command, when: Stamp) -> Told {
        if matches!(it, Command::Invoke { .. } | Command::SetWorkload { .. } | Command::Type { .. }) {
            return None;
        }
        if matches!(it, Command::SetLink { .. }) && self.comes_with_cut(when) {
            return None;
        }
        if it.is_cut() {
            // Of several cuts at one moment, the last says what they come to.
            if self.is_cut_again(when) {
                return None;
            }
            if let Some(text) = self.deaf(it, when).or_else(|| self.cut_off(when)) {
                return Some((Rank::Quorum, text));
            }
        }
        if let Command::SetLink { wire, patch } = it
            && let Some(text) = self.delayed(*wire, patch)
        {
            return Some((Rank::Rest, text));
        }
        if matches!(it, Command::HealAll) {
            let sides = self.chronicle.sides_at(when.record);
            let reach = sides.iter().map(|side| side.reach).max().unwrap_or(0);
            let of = sides.first().map_or(0, |side| side.of);
            if of == 0 {
                return Some((Rank::Rest, "All links are healed.".to_owned()));
            }
            return Some((Rank::Rest, format!("All links are healed: {reach} of {of} can talk to each other.")));
        }
        let said = sentence(&command(it, self.names));
        let short = said.split([':', ';']).next().unwrap_or_default().trim_end_matches('.').to_owned() + ".";
        Some((Rank::Rest, fitting(&[said, short])))
    }

    /// How long a wire takes, if nothing else about it changes that one could see.
    fn delayed(&self, wire: Wire, patch: &LinkPatch) -> Option<String> {
        let delay = patch.delay.as_ref().filter(|_| patch.loss_ppm.is_none() && patch.duplicate_ppm.is_none())?;
        let takes = delay.constant().map_or_else(|| format!("about {}", delay.median()), |length| length.to_string());
        let (from, to) = (self.names.endpoint(wire.from), self.names.endpoint(wire.to));
        Some(match wire.direction {
            Direction::Both => format!("Messages between {from} and {to} now take {takes}."),
            Direction::OneWay => format!("Messages from {from} to {to} now take {takes}."),
        })
    }

    /// Whether a cut comes at the same moment, which matters more than how fast a wire is.
    fn comes_with_cut(&self, when: Stamp) -> bool {
        let beats = self.chronicle.beats();
        let together = &beats[beats.partition_point(|beat| beat.when.at < when.at)..];
        let is_cut = |beat: &Beat| matches!(&beat.what, BeatKind::Command(command) if command.is_cut());
        together.iter().take_while(|beat| beat.when.at == when.at).any(is_cut)
    }

    fn is_cut_again(&self, when: Stamp) -> bool {
        let beats = self.chronicle.beats();
        let later = &beats[beats.partition_point(|beat| beat.when.record <= when.record)..];
        let mut same = later.iter().take_while(|beat| beat.when.at == when.at);
        same.any(|beat| matches!(&beat.what, BeatKind::Command(it) if it.is_cut()))
    }

    /// Whom somebody no longer hears, though they hear it.
    fn deaf(&self, it: &Command, when: Stamp) -> Option<String> {
        let Command::Cut(Wire { to, direction: Direction::OneWay, .. }) = it else { return None };
        let cut = self.chronicle.cut_at(when.record);
        let unheard = cut.iter().filter(|(from, end)| end == to && !cut.contains(&(*end, *from)));
        let unheard: Vec<String> = unheard.map(|(from, _)| self.names.endpoint(*from)).collect();
        let hear = if unheard.len() == 1 { "which still hears" } else { "who still hear" };
        let to = self.names.endpoint(*to);
        (!unheard.is_empty()).then(|| format!("{to} no longer hears {}, {hear} {to}.", list(unheard.into_iter())))
    }

    /// A running side without a majority, while another side has one.
    fn cut_off(&self, when: Stamp) -> Option<String> {
        let sides = self.chronicle.sides_at(when.record);
        if !sides.iter().any(Side::is_quorum) {
            return None;
        }
        let small = sides.iter().find(|side| !side.is_quorum() && side.size() > 0)?;
        let (size, of) = (small.size(), small.of);
        let are = if size == 1 { "is" } else { "are" };
        let forms = [
            format!("{} {are} cut off: {size} of {of} is not a majority.", list(small.able.iter())),
            format!("{size} servers are cut off: {size} of {of} is not a majority."),
        ];
        Some(fitting(&forms))
    }

    fn stands(&self, node: NodeId, term: u64, (standing, is_asked): (Standing, bool), when: Stamp) -> Told {
        let before = self.chronicle.reigns().iter().rev().find(|it| it.node == node && it.from.record < when.record);
        let before = before.filter(|reign| reign.until == Some(when)).map(|reign| (reign.standing, reign.term));
        let text = match (standing, before) {
            _ if self.has_primary() && is_asked => {
                format!("{node} asks to be primary in epoch {term}, as the primary wishes.")
            }
            _ if self.has_primary() => format!("{node} hears no primary and asks for epoch {term}."),
            _ if is_asked => format!("{node} starts an election in term {term}, as the leader asked."),
            (Standing::PreCandidate, Some(_)) => format!("{node} asks again whether it would win term {term}."),
            (Standing::PreCandidate, None) => format!("{node} hears no leader and asks whether it would win a vote."),
            (_, Some((Standing::Candidate, old))) => {
                format!("{node} did not win term {old} and tries again in term {term}.")
            }
            (_, Some((Standing::PreCandidate, _))) => {
                format!("{node} would win, so it starts an election in term {term}.")
            }
            (_, Some((Standing::Leader, _)) | None) => {
                format!("{node} hears no leader and starts an election in term {term}.")
            }
        };
        Some((if is_asked { Rank::Rest } else { Rank::Routine }, text))
    }

    fn flapped(&self, (from, to): (Endpoint, Endpoint), is_up: bool) -> Told {
        let (from, to) = (self.names.endpoint(from), self.names.endpoint(to));
        let way = if is_up { "up" } else { "down" };
        Some((Rank::Rest, format!("The flapping link from {from} to {to} goes {way}.")))
    }

    fn committed(
        &self,
        node: NodeId,
        (first, last): (u64, u64),
        request: Option<RequestId>,
        tally: Option<TallyOf>,
    ) -> String {
        let whose = self.of_client(request).filter(|_| first == last);
        let what = match whose {
            Some(whose) => whose,
            None if first == last && request.is_none() => format!("{node}'s own entry {first}"),
            None => entries(first, last),
        };
        let is_one = first == last;
        match tally.filter(|tally| tally.have >= tally.need) {
            Some(TallyOf { have, of, .. }) if is_one => {
                format!("{} is on {have} of {of} disks: it is committed.", sentence_start(&what))
            }
            Some(TallyOf { have, of, .. }) => {
                format!("{} are committed: the last is on {have} of {of} disks.", sentence_start(&what))
            }
            None => format!(
                "{node} learns that {} is committed.",
                self.of_client(request).filter(|_| first == last).unwrap_or_else(|| entries(first, last))
            ),
        }
    }

    fn refused(&self, request: RequestId, node: NodeId, refusal: Refusal, when: Stamp) -> Told {
        if self.is_over_at(request.op, when) {
            return None;
        }
        let client = self.names.client(request.client);
        let text = match refusal {
            Refusal::NotLeader { hint: Some(leader) } => {
                format!("{node} refuses {client}, because it follows {leader}.")
            }
            Refusal::NotLeader { hint: None } => format!("{node} refuses {client}: it knows no leader."),
            Refusal::Down => format!("{node} is down: it refuses {client}."),
            // The storage's own refusal has a caption.
            Refusal::OldToken { .. } => return None,
            Refusal::Unsupported | Refusal::WrongType | Refusal::Unavailable => {
                format!("{node} refuses {client}: {refusal}.")
            }
        };
        Some((Rank::Rest, text))
    }

    fn unanswered(&self, request: RequestId, node: NodeId, end: AttemptEnd, when: Stamp) -> Told {
        if self.is_over_at(request.op, when) {
            return None;
        }
        let client = self.names.client(request.client);
        let text = match end {
            AttemptEnd::Reset => format!("{client}'s connection to {node} broke, so the outcome is unknown."),
            AttemptEnd::GaveUp => format!("{node} heard from too few replicas, and tells {client} so."),
            AttemptEnd::Answered | AttemptEnd::Refused(_) | AttemptEnd::TimedOut => format!(
                "{client} got no answer from {node} within {}, and tries again.",
                self.names.patience(request.client)
            ),
        };
        Some((Rank::Quorum, text))
    }

    /// A client waits, for a reason that only the observer can see.
    fn unheard(&self, request: RequestId, node: NodeId, is_answer: bool) -> Told {
        let client = self.names.client(request.client);
        let what = noun(self.chronicle.operation(request.op)?);
        let text = match is_answer {
            true => format!("{client} waits: {node} has answered, but the answer was lost at the cut."),
            false => format!("{client} waits: the {what} was lost at the cut, on its way to {node}."),
        };
        Some((Rank::Quorum, text))
    }

    /// Whether the operation ends at the same moment: the caption of its outcome says more.
    fn is_over_at(&self, op: OpId, when: Stamp) -> bool {
        let ended = self.chronicle.operation(op).and_then(|bar| bar.ended.as_ref());
        ended.is_some_and(|(end, _)| end.at == when.at)
    }

    fn lost(&self, loss: &Loss) -> (Rank, String) {
        let node = loss.node;
        if let Some(lost) = loss.cells.iter().find(|lost| lost.is_broken_promise())
            && let Some(bar) = lost.cell.request.and_then(|request| self.chronicle.operation(request.op))
        {
            let client = self.names.client(bar.client);
            let forms = [
                format!("{client} was told ok, but {} is lost.", written(&bar.operation.key, bar)),
                format!("{client} was told ok, but the {} is lost.", noun(bar)),
            ];
            return (Rank::LostWrite, fitting(&forms));
        }
        let what = match loss.cells.len() {
            1 => "1 entry".to_owned(),
            several => format!("{several} entries"),
        };
        let is_promised = loss.cells.iter().any(|lost| lost.was_acknowledged);
        let leader = if self.has_primary() { "primary" } else { "leader" };
        let text = if is_promised {
            format!("{node} replaces {what} with the {leader}'s.")
        } else {
            format!("{node} replaces {what} with the {leader}'s. Nobody had been told ok.")
        };
        (Rank::Quorum, text)
    }

    /// Whether the nodes are a primary and its backups, with epochs in place of terms.
    fn has_primary(&self) -> bool {
        self.chronicle.era() == "epoch"
    }

    fn is_read(&self, op: OpId) -> bool {
        self.chronicle.operation(op).is_some_and(|bar| bar.operation.update.is_read())
    }

    /// "Alice's write".
    pub(super) fn of_client(&self, request: Option<RequestId>) -> Option<String> {
        let bar = self.chronicle.operation(request?.op)?;
        Some(format!("{}'s {}", self.names.client(bar.client), noun(bar)))
    }
}

fn leads((node, term): (NodeId, u64), votes: NodeSet, voters: u8, rival: Option<(NodeId, u64)>) -> (Rank, String) {
    let others = votes.without(node);
    let forms = match rival {
        _ if votes.is_empty() => vec![format!("{node} leads term {term}, and nobody has voted for it.")],
        _ if others.is_empty() => vec![format!("{node} leads term {term}: its own vote is a majority.")],
        Some((other, _)) => vec![
            format!("{} elect {node} for term {term}; {other} still thinks it leads.", list(votes.iter())),
            format!("{} of {voters} elect {node} for term {term}; {other} still thinks it leads.", votes.len()),
        ],
        None => vec![
            format!("{node} leads term {term}: {} voted for it.", list(others.iter())),
            format!("{node} leads term {term}: {} of {voters} voted for it.", votes.len()),
        ],
    };
    (Rank::Leader, fitting(&forms))
}

/// The caption of a new primary.
fn takes_over((node, epoch): (NodeId, u64), votes: NodeSet, rival: Option<(NodeId, u64)>) -> (Rank, String) {
    let others = votes.without(node);
    let text = match rival {
        Some((other, _)) => format!("{node} is the primary of epoch {epoch}; {other} was not told."),
        None if others.is_empty() => format!("{node} is the primary of epoch {epoch}."),
        None => format!("{node} is the primary of epoch {epoch}, granted by {}.", list(others.iter())),
    };
    (Rank::Leader, text)
}

fn steps_down(era: &str, node: NodeId, was: Standing, term: u64, why: WhyDown) -> (Rank, String) {
    let led = was == Standing::Leader;
    let does = if led { "steps down" } else { "stops standing for election" };
    let text = match why {
        WhyDown::NewerTerm(Some(from)) if led => format!("{node} hears of {era} {term} from {from} and steps down."),
        WhyDown::NewerTerm(_) => format!("{node} hears of {era} {term} and {does}."),
        WhyDown::HeardLeader(leader) if era == "epoch" => format!("{node} {does}: {leader} is the primary."),
        WhyDown::HeardLeader(leader) => format!("{node} {does}: {leader} leads term {term}."),
        WhyDown::LostQuorum(length) => format!("{node} {does}: no majority has answered it for {}.", rounded(length)),
        WhyDown::Removed => format!("{node} {does}: it has no vote any more."),
    };
    (if led { Rank::Leader } else { Rank::Routine }, text)
}

fn short_of_votes(era: &str, node: NodeId, term: u64, is_pre: bool, tally: TallyOf) -> String {
    let TallyOf { have, of, need } = tally;
    if is_pre {
        format!("{node} would get {have} of {of} votes for {era} {term}, and needs {need}.")
    } else {
        format!("{node} has {have} of {of} votes for {era} {term}, and needs {need}.")
    }
}

pub(super) fn noun(bar: &OperationBar) -> &'static str {
    match bar.operation.update {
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

fn entries(first: u64, last: u64) -> String {
    if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") }
}

/// Turns a line of `describe` into a sentence.
fn sentence(line: &str) -> String {
    format!("{}.", sentence_start(line))
}

/// Capitalizes the first letter, except of node ids and numbered clients such as `n1` and `c2`, which stay lower case.
pub(super) fn sentence_start(line: &str) -> String {
    let mut letters = line.chars();
    let (first, second) = (letters.next(), letters.next());
    match first {
        Some('n' | 'c') if second.is_some_and(|letter| letter.is_ascii_digit()) => line.to_owned(),
        Some(letter) => letter.to_uppercase().collect::<String>() + &line[letter.len_utf8()..],
        None => String::new(),
    }
}
