//! Puts statements into words. Nothing here decides what is true.

mod events;
mod merges;
mod partitions;
mod quorums;
mod rounds;

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId};
use netsplit_sim::protocol::Update;
use netsplit_view::facts::Obstacle;
use netsplit_view::playback::Playback;
use netsplit_view::stage::nodes::SERVICE_TIME;
use netsplit_view::text::describe::{Names, format_duration, list, with_key_labels};
use netsplit_view::trace::index::OperationSpan;

use self::partitions::sides_diverge;
use super::panel::{StoryPanel, fits};
use super::statement::{Activity, Statement};

/// A statement's part of the headline, of the line under it, and of what a phone shows in that line's place. Any of
/// them may be empty.
#[derive(Default)]
pub(super) struct Words {
    pub(super) headline: String,
    detail: String,
    gist: String,
}

impl Words {
    fn new(headline: &str, detail: &str) -> Self {
        Self { headline: headline.to_owned(), detail: detail.to_owned(), gist: String::new() }
    }

    fn headline(headline: &str) -> Self {
        Self::new(headline, "")
    }

    fn detail(detail: &str) -> Self {
        Self::new("", detail)
    }

    fn with_gist(self, gist: &str) -> Self {
        Self { gist: gist.to_owned(), ..self }
    }
}

/// Words the statements about one run, with its names for clients, keys and roles.
pub(super) struct Wording<'a>(pub(super) &'a Playback);

impl<'a> Wording<'a> {
    /// Fills in a panel's texts from its statements. The first headline stands, and the second is the fallback if that
    /// is too long. The line under it has every statement's detail.
    pub(super) fn fill(&self, panel: StoryPanel) -> StoryPanel {
        let all: Vec<Words> = panel.statements.iter().map(|statement| self.words(statement)).collect();
        let mut headlines = all.iter().map(|words| words.headline.as_str()).filter(|text| !text.is_empty());
        let (headline, fallback) = (headlines.next().unwrap_or_default(), headlines.next());
        let is_spilling = fallback.is_some() && !fits(headline);
        let shown = match panel.statements.iter().position(Statement::is_urgent) {
            Some(urgent) => &all[urgent..=urgent],
            None if is_spilling => &[],
            None => &all[..],
        };
        let details: Vec<&str> = shown.iter().map(|it| it.detail.as_str()).filter(|text| !text.is_empty()).collect();
        let panel = StoryPanel {
            headline: headline.to_owned(),
            detail: details.join(" "),
            gist: shown.iter().map(|words| words.gist.as_str()).collect(),
            ..panel
        };
        if is_spilling { panel.fitted(fallback.unwrap_or_default()) } else { panel }
    }

    pub(super) fn words(&self, statement: &Statement) -> Words {
        use Statement::*;
        match statement {
            Title => self.title(),
            Invitation => Words::headline(StoryPanel::INVITATION),
            Cluster { replicas, nodes, clients } => self.cluster(*replicas, *nodes, clients),
            EmptyReplicas(nodes) => empty_replicas(*nodes),
            State(state) => Words::headline(&state.to_string()),
            NoMajorityRunning => Words::detail(partitions::NO_MAJORITY_RUNNING),
            NoPrimary => Words::detail("No node is the primary at the moment, so no new write can succeed."),
            LeaderBlocked(node, obstacle) => leader_blocked(*node, *obstacle),
            HowToPartition => Words::detail(partitions::HOW_TO_PARTITION),
            LastLink(one, other) => partitions::last_link(*one, *other),
            UnreliableLink(one, other) => partitions::unreliable_link(*one, *other),
            MembersDisagree => Words::detail(partitions::MEMBERS_DISAGREE),
            ClientCutOff(client) => self.client_cut_off(*client),
            ClientLinkCut(client, node) => self.client_link(*client, *node, "is cut"),
            ClientLinkUnreliable(client, node) => self.client_link(*client, *node, partitions::UNRELIABLE),
            LogsNotApplied(nodes) => logs_not_applied(*nodes),
            LogsForked => self.logs_forked(),
            Overloaded(node) => overloaded(*node),
            LockHeldTwice(holders) => Words::new("The lock seems to have more than one holder.", holders),
            Quorum { tally, client, is_at_leader } => self.quorum(tally, *client, *is_at_leader),
            TradeOff { class, lag } => self.trade_off(*class, lag.as_ref()),
            AddThenRead { class, route, gap, places } => self.add_then_read(*class, route, *gap, places),
            ReadCost { class, result, freshness, .. } => self.read_cost(*class, result.latency, freshness),
            Forecast(forecast) => Words::detail(&forecast.to_string()),
            JustSplit { state, quorum, voters, has_primary } => {
                partitions::just_split(*state, *quorum, *voters, *has_primary)
            }
            TimersRunDown { nodes, timer } => self.timers_run_down(*nodes, timer),
            Campaigns { node, has_won } => partitions::campaign(*node, *has_won),
            NoSideHasQuorum { quorum, voters } => partitions::no_quorum(*quorum, *voters),
            NoSideCanElect { quorum, voters } => partitions::no_election(*quorum, *voters),
            MajorityCommits { minority_waits } => partitions::majority_commits(*minority_waits),
            AddNeedsQuorum => Words::detail("An add commits only after a quorum of nodes has stored it."),
            AddNeedsBackups => Words::detail("An add commits only after enough backups have stored it."),
            MinorityCommitsNothing { leader, minority, zombie, quorum } => {
                partitions::minority(*leader, *minority, *zombie, *quorum)
            }
            EverySideAnswers(conflicts) => partitions::every_side_answers(*conflicts),
            SidesDiverge { writing, sides, w, conflicts } => sides_diverge(*writing, *sides, *w, *conflicts),
            UnacknowledgedAddStored => Words::detail("An add that isn’t acknowledged may still be stored."),
            ReadAskedCutOffReplica(client) => self.read_asked_cut_off_replica(*client),
            AddForwardedAcross(client, to) => self.add_forwarded_across(*client, *to),
            ClassInPartition(class, does) => partitions::class_in_partition(*class, *does),
            FollowersServeReads => Words::detail("Cut-off followers still serve reads, which can be stale."),
            Rivals(rivals) => self.rivals(rivals),
            Merge(merge) => self.merge(merge),
            SiblingsHeld(versions) => merges::siblings_held(*versions),
            SiblingsRead { client, values } => self.siblings_read(*client, *values),
            ClientMerged { client, dropped } => self.client_merged(*client, dropped),
            SteppedDown { node, leader, term, log } => self.stepped_down(*node, *leader, *term, log),
            Healed { replicas_differ } => partitions::healed(*replicas_differ),
            HealedWithFault(fault) => partitions::healed_with_fault(*fault),
            NothingLost { has_earlier_losses: earlier, recovery } => self.nothing_lost(*earlier, *recovery),
            LostAfterHeal { write, has_later_write, cause, count, earlier } => {
                self.lost_after_heal(*write, *has_later_write, *cause, (*count, *earlier))
            }
            CommittedAfterTimeout(adds) => self.committed_after_timeout(adds),
            Event(it) => Words::headline(&with_key_labels(&it.text, &self.scenario().story.things)),
            ValuesMeet([one, other]) => partitions::values_meet(one, other),
            Removed { node, voters } => removed(*node, *voters),
            WriteLost { write, how, is_still_served: it, total } => self.lost(*write, *how, *it, *total),
            WritesLost(total) => events::writes_lost(*total),
            ClockSkewed(node) => clock_skewed(*node),
            RequestsFailed { client, count, timed_out } => self.requests_failed(*client, *count, *timed_out),
            StaleRead { read, count } => self.stale_read(*read, *count),
        }
    }

    fn logs_forked(&self) -> Words {
        let cause = if self.scenario().system.switched_off().is_empty() { "After a wipe" } else { "In this run" };
        Words::detail(&format!("{cause}, nodes disagreed on what was committed, so nothing is guaranteed any more."))
            .with_gist(&format!("{cause}, nothing is guaranteed."))
    }

    fn client_cut_off(&self, client: ClientId) -> Words {
        Words::detail(&format!("{} is cut off from every node, and gets no answers.", self.name(client)))
    }

    fn client_link(&self, client: ClientId, node: NodeId, state: &str) -> Words {
        let text = format!("{}’s own link to {node} {state}.", self.name(client));
        Words::detail(&text).with_gist(&text)
    }

    fn title(&self) -> Words {
        let StoryPanel { headline, detail, .. } = StoryPanel::title_of(self.scenario());
        Words::new(&headline, &detail)
    }

    fn requests_failed(&self, client: ClientId, count: usize, timed_out: bool) -> Words {
        let how = if timed_out { "timed out" } else { "were rejected" };
        Words::headline(&format!("{}’s last {count} requests {how}.", self.name(client)))
    }

    fn cluster(&self, replicas: usize, nodes: usize, clients: &[(ClientId, Activity)]) -> Words {
        let thing = if self.scenario().counter.is_some() { "counter" } else { "number" };
        let cluster = match replicas {
            1 => format!("One node holds one {thing}."),
            _ if replicas < nodes => {
                format!("{} of the {nodes} nodes hold a replica of one {thing}.", number_word(replicas))
            }
            _ => format!("{} nodes each hold a replica of one {thing}.", number_word(nodes)),
        };
        let (mut writers, mut readers) = (Vec::new(), Vec::new());
        for (client, activity) in clients {
            let name = self.name(*client);
            match activity {
                Activity::Adds(amount) => writers.push(format!("{name} adds {amount}")),
                Activity::Writes => writers.push(format!("{name} writes it")),
                Activity::Reads => readers.push(name),
            }
        }
        let verb = if readers.len() == 1 { "reads" } else { "read" };
        writers.extend((!readers.is_empty()).then(|| format!("{} {verb} it", list(readers))));
        Words::detail(&if writers.is_empty() { cluster } else { format!("{cluster} {}.", list(writers)) })
    }

    fn scenario(&self) -> &'a Scenario {
        self.0.session().scenario()
    }

    fn name(&self, client: ClientId) -> String {
        Names::new(self.0.session().cluster().config()).client(client)
    }

    /// A request that a statement names. Statements are made from the same index, so it is there.
    fn request(&self, op: OpId) -> &'a OperationSpan {
        self.0.trace_index().operation(op).expect("a statement names only requests of its run")
    }

    /// Names an acknowledged write: "Alice’s acknowledged +5".
    fn acknowledged(&self, write: OpId) -> String {
        let write = self.request(write);
        let what = match &write.operation.update {
            Update::Add(amount) => format!("{amount:+}"),
            Update::Write(value) => value.to_string(),
            _ => "write".to_owned(),
        };
        format!("{}’s acknowledged {what}", self.name(write.client))
    }

    /// Names some adds by their number, and by their client if they have only one: "two of Alice’s adds".
    pub(super) fn whose_adds(&self, ops: &[OpId]) -> String {
        let mut clients = ops.iter().map(|op| self.request(*op).client);
        match clients.next().filter(|first| clients.all(|other| other == *first)) {
            Some(client) => format!("{} of {}’s adds", number_word(ops.len()).to_lowercase(), self.name(client)),
            None => format!("{} adds", number_word(ops.len()).to_lowercase()),
        }
    }
}

fn removed(node: NodeId, voters: usize) -> Words {
    Words::headline(&format!("{node} is removed, so a quorum is now {} of {voters}.", voters / 2 + 1))
}

fn leader_blocked(node: NodeId, obstacle: Obstacle) -> Words {
    let why = match obstacle {
        Obstacle::LeaseExpired => "couldn’t renew its lease, so it rejects writes",
        Obstacle::TooFewBackups => "has heard from too few backups lately, so it rejects writes",
        Obstacle::InSyncReplica(it) => {
            &format!("can’t reach {it}, and new writes wait as long as {it} counts as in sync")
        }
        Obstacle::DiskErased => "has lost its data, so it rejects every request",
        Obstacle::PreviousLease => "takes no writes until the previous lease has expired",
    };
    Words::detail(&format!("{node} {why}."))
}

fn clock_skewed(node: NodeId) -> Words {
    Words::detail(&format!("{node}’s clock is skewed, so an older write can have the later timestamp, and win."))
}

fn empty_replicas(nodes: NodeSet) -> Words {
    let holds = if nodes.len() == 1 { "holds" } else { "hold" };
    Words::detail(&format!("After the wipe, {} {holds} no value.", list(nodes.iter())))
}

fn logs_not_applied(nodes: NodeSet) -> Words {
    let (who, applies) =
        (list(nodes.iter()), if nodes.len() == 1 { "its log, but applies it" } else { "their logs, but apply them" });
    Words::detail(&format!("After the restart, {who} kept {applies} only once a leader says what is committed."))
}

/// Names the node that has a long queue. It gives no count, which would change with every frame.
fn overloaded(node: Option<(NodeId, bool)>) -> Words {
    let each = format_duration(SERVICE_TIME);
    let Some((node, is_leader)) = node else {
        let detail =
            format!("Each message takes {each}, and they arrive faster than that. Requests wait, and can time out.");
        return Words::new("Several nodes are overloaded.", &detail);
    };
    let cause = if is_leader {
        "Every write means several messages for the leader"
    } else {
        "Every request means several messages"
    };
    let detail = format!("{cause}, and each takes {each}. Requests wait, and can time out.");
    Words::new(&format!("{node} is overloaded, so requests queue up."), &detail)
}

/// A small number as the first word of a sentence.
pub(super) fn number_word(number: usize) -> String {
    const WORDS: [&str; 10] = ["No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"];
    WORDS.get(number).map_or_else(|| number.to_string(), |word| (*word).to_owned())
}
