//! Everything that the page shows at one instant, and the record of what has been checked.

use std::collections::BTreeMap;
use std::fmt;

use netsplit_guide::story::{Audience, StoryPanel};
use netsplit_session::session::BranchId;
use netsplit_sim::base::{OpId, SimTime};
use netsplit_sim::sim::Command;
use netsplit_view::facts::SeenBy;
use netsplit_view::panels::readings::ReadingsTracker;
use netsplit_view::panels::scoreboard::Score;
use netsplit_view::panels::timeline::find_bad_responses;
use netsplit_view::playback::Playback;
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::values_on_discs::displayed_key;

use super::digest::Digest;
use super::truth::{Requests, Truth};
use super::{future, heals, narration, score, shortfalls, stage, timeline, versions};

/// A statement that is false, or that disagrees with another.
pub(super) struct Contradiction {
    pub(super) rule: &'static str,
    pub(super) evidence: String,
}

pub(super) type Verdict = Result<(), Contradiction>;

/// How often each rule has been checked, and which contradictions end a visit.
#[derive(Default)]
pub(super) struct Checks {
    counts: BTreeMap<&'static str, u64>,
    /// The rules that are known to be broken. Passing over them lets the others be found in the same run.
    pub(super) known: Vec<&'static str>,
    /// The only rule that counts, while a visit is being shrunk.
    only: Option<&'static str>,
    /// If there is one, what the page shows goes into it and isn't checked.
    pub(super) digest: Option<Digest>,
}

impl Checks {
    pub(super) fn of_rule(rule: &'static str) -> Self {
        Self { only: Some(rule), ..Self::default() }
    }

    pub(super) fn only_digest(digest: Digest) -> Self {
        Self { digest: Some(digest), ..Self::of_rule("") }
    }

    /// Checks one statement.
    pub(super) fn expect(&mut self, rule: &'static str, holds: bool, evidence: impl FnOnce() -> String) -> Verdict {
        *self.counts.entry(rule).or_default() += 1;
        let is_news = !holds && !self.known.contains(&rule) && self.only.is_none_or(|only| only == rule);
        if is_news { Err(Contradiction { rule, evidence: evidence() }) } else { Ok(()) }
    }

    pub(super) fn has_seen(&self, rule: &str) -> bool {
        self.counts.contains_key(rule)
    }

    pub(super) fn total(&self) -> u64 {
        self.counts.values().sum()
    }
}

impl fmt::Display for Checks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.counts.iter().try_for_each(|(rule, count)| writeln!(f, "{count:>10}  {rule}"))
    }
}

/// The page at one instant, beside the truth.
pub(super) struct Page<'a> {
    pub(super) playback: &'a Playback,
    pub(super) frame: StageFrame,
    pub(super) told: StoryPanel,
    pub(super) score: Score,
    /// The reads that the timeline calls stale, and the writes that it strikes out.
    pub(super) marked: Vec<OpId>,
    /// The reads that it called stale at the last look, unless that was later in the run.
    pub(super) stale_before: Vec<OpId>,
    /// Since when the scoreboard has shown the same lost writes, and none at risk.
    pub(super) losses_settled_at: SimTime,
    /// Whether a visitor drives the run. Otherwise it follows its author's script.
    pub(super) is_free_play: bool,
    pub(super) truth: Truth<'a>,
}

impl Page<'_> {
    /// Whether a node has been made slow, or its clock has been moved.
    pub(super) fn has_unusual_machine(&self) -> bool {
        let commands = self.playback.session().active_branch().commands();
        commands
            .iter()
            .any(|(_, it)| matches!(it.command(), Some(Command::SetService { .. } | Command::StepWall { .. })))
    }

    /// Whether a node has lost its disk. It has then forgotten its term, and Raft's guarantees don't hold.
    pub(super) fn has_wiped_disk(&self) -> bool {
        let session = self.playback.session();
        session.active_branch().commands()[..session.applied()]
            .iter()
            .any(|(_, it)| matches!(it.command(), Some(Command::Wipe(_))))
    }

    /// Whether one of the protocol's rules is switched off.
    pub(super) fn has_bug(&self) -> bool {
        !self.playback.session().scenario().system.switched_off().is_empty()
    }

    /// Whether `quorum` is the least majority of `voters`, and some node knows so many. In a script, some may not vote.
    pub(super) fn is_majority(&self, quorum: u8, voters: u8) -> bool {
        let (voting, nodes) = (usize::from(voters), self.truth.all().len());
        let is_known = self.truth.configurations().any(|voters| voters.len() == voting);
        (is_known || !self.is_free_play && voting < nodes) && quorum == voters / 2 + 1
    }
}

/// Looks at one run's page, instant by instant.
pub(super) struct Observer {
    is_free_play: bool,
    audience: Audience<'static>,
    readings: ReadingsTracker,
    requests: Requests,
    /// The branch that `requests` were read from.
    branch: Option<BranchId>,
    /// The number of lost writes while none is at risk, and when it was first seen.
    settled_losses: Option<(usize, SimTime)>,
    /// The number of trace records at the last look, and the stale reads then.
    stale: (u64, Vec<OpId>),
}

impl Observer {
    pub(super) fn of_visitor() -> Self {
        Self { is_free_play: true, ..Self::of_script(Audience::Driver) }
    }

    pub(super) fn of_script(audience: Audience<'static>) -> Self {
        let (readings, requests) = (ReadingsTracker::default(), Requests::default());
        Self {
            is_free_play: false,
            audience,
            readings,
            requests,
            branch: None,
            settled_losses: None,
            stale: Default::default(),
        }
    }

    fn look<'a>(&'a mut self, playback: &'a Playback) -> Page<'a> {
        let (world, branch) = (playback.session().cluster(), playback.session().active_branch().id());
        if self.branch.replace(branch) != Some(branch) {
            (self.requests, self.settled_losses, self.stale) = Default::default();
        }
        let frame = StageFrame::at_cursor(playback, SeenBy::Observer);
        let key = displayed_key(playback).unwrap_or_else(|| "x".into());
        let readings = self.readings.at_cursor(playback);
        let (score, now) = (Score::at_cursor(playback, &readings), world.now().time);
        let (records, stale) = std::mem::replace(&mut self.stale, (world.record_count(), readings.stale_reads));
        let lost = score.lost_writes.count;
        let settled =
            self.settled_losses.filter(|(count, since)| *count == lost && *since <= now).unwrap_or((lost, now));
        self.settled_losses = (score.writes_at_risk == 0).then_some(settled);
        Page {
            playback,
            told: StoryPanel::at_cursor(playback, &frame, self.audience),
            frame,
            score,
            losses_settled_at: self.settled_losses.map_or(now, |(_, since)| since),
            marked: find_bad_responses(playback),
            stale_before: if records <= world.record_count() { stale } else { Vec::new() },
            is_free_play: self.is_free_play,
            truth: Truth {
                world,
                requests: self.requests.catch_up(world),
                key,
                has_counter: playback.session().scenario().counter.is_some(),
            },
        }
    }

    /// Checks every statement but the verdict and the timeline.
    pub(super) fn check(&mut self, playback: &Playback, checks: &mut Checks) -> Verdict {
        if let Some(digest) = &mut checks.digest {
            digest.add_stage(playback, self.audience);
            return Ok(());
        }
        let page = self.look(playback);
        narration::check(&page, checks)?;
        stage::check(&page, checks)?;
        shortfalls::check(&page, checks)?;
        score::check(&page, checks)
    }

    /// Checks the verdict and the timeline, which take a pass over the whole history, and what is said of the future.
    pub(super) fn check_history(&mut self, playback: &Playback, checks: &mut Checks) -> Verdict {
        if let Some(digest) = &mut checks.digest {
            digest.add_details(playback);
            return Ok(());
        }
        let page = self.look(playback);
        timeline::check(&page, checks)?;
        if page.is_free_play {
            future::check(&page, checks)?;
            heals::check_partition_existed(&page, checks)?;
            stage::check_inspector(&page, checks)?;
            versions::check(&page, checks)?;
            score::check_promises(&page, checks)?;
            score::check_invariants(&page, checks)?;
        }
        score::check_verdict(&page, checks)
    }
}
