//! The headline of a run with transfers, and the line under it.

use netsplit_load::Action;
use netsplit_load::details::{Report, Vote};
use netsplit_load::settings::CrashPoint;
use netsplit_sim::base::SimDuration;

use super::{Transfer, dollars, holds_lock};
use crate::load::mechanism::parts::verb;
use crate::load::moment::settings_at;
use crate::load::narration::say;
use crate::load::units::counted;
use crate::load::{Moment, Narration};

/// With faster requests than this, a headline for each phase would change too quickly to be read.
const READABLE_PHASE: SimDuration = SimDuration::from_millis(100);

pub(super) fn of(it: &Transfer, moment: &Moment) -> Narration {
    if it.is_coordinator_down {
        return about_crash(it, moment);
    }
    let report = || it.bank.report.map(|report| about_report(it, moment, &report));
    let phase = || about_phase(it).filter(|_| moment.settings.service_time >= READABLE_PHASE && !it.is_saga);
    let special = about_recovery(it, moment).or_else(report).or_else(phase).or_else(|| about_crash_to_come(moment));
    special.unwrap_or_else(|| match it.is_saga {
        true => say(
            "Each transfer is a debit, then a credit.",
            "If the receiver declines the credit, a third step refunds the debit. The picture follows one transfer.",
        ),
        false => say(
            "Each transfer commits on both sides or neither.",
            "The coordinator asks both shards to prepare, logs its decision and tells them. The picture follows one transfer.",
        ),
    })
}

/// What is blocked while the coordinator is down.
fn about_crash(it: &Transfer, moment: &Moment) -> Narration {
    let (cents, waiting) = (moment.sample().gauges.cents_in_transit, it.bank.waiting_reads);
    if cents > 0 {
        return say(
            format!("{} is stuck between accounts.", dollars(cents.into())),
            "Reads aren’t blocked, but they see debits whose credits haven’t happened yet.",
        );
    }
    let headline = match [0, 1].map(|at| holds_lock(&it.bank, at)) {
        [true, true] => "Both shards voted yes. Neither can decide.".to_owned(),
        [false, false] => return say("The coordinator is down.", "New transfers fail until it is back."),
        [is_first, _] => {
            format!("Shard {} voted yes, and can’t decide alone.", it.account(usize::from(!is_first)).shard + 1)
        }
    };
    let locks: u32 = moment.sample().shards.iter().map(|shard| shard.locks).sum();
    let locked = format!("{} {} locked", counted(locks.into(), "account"), verb(locks, "is", "are"));
    let reads = match waiting {
        0 => "no read is waiting at the moment".to_owned(),
        _ => format!("{} {} waiting", counted(waiting.into(), "read"), verb(waiting, "is", "are")),
    };
    let progress = it.bank.transfer.map(|it| it.progress);
    let is_decided = progress.is_some_and(|it| it.is_commit_logged || it.decision.is_some());
    let before = if is_decided { "its decision got there" } else { "it logged a decision" };
    say(headline, format!("The coordinator crashed before {before}. {locked}, and {reads}."))
}

/// The point at which the latest crash was to happen, and whether the coordinator has been restarted since.
fn planned_crash(moment: &Moment) -> Option<(CrashPoint, bool)> {
    let (crashed_at, _) = moment.latest(|action| action == Action::CrashCoordinator)?;
    let restart = moment.latest(|action| action == Action::RestartCoordinator);
    Some((settings_at(&moment.scenario, crashed_at).crash_point, restart.is_some_and(|(time, _)| time >= crashed_at)))
}

/// A crash that waits for a transfer to reach its point.
fn about_crash_to_come(moment: &Moment) -> Option<Narration> {
    let (point, is_restarted) = planned_crash(moment)?;
    (point != CrashPoint::AtOnce && !is_restarted).then(|| {
        say("The coordinator is about to crash.", "It will as soon as a transfer gets as far as the chosen point.")
    })
}

/// What a coordinator that has just restarted does with the transfer that it left in doubt.
fn about_recovery(it: &Transfer, moment: &Moment) -> Option<Narration> {
    let last_down = moment.samples.iter().rev().take(50).find(|sample| sample.gauges.is_coordinator_down)?;
    let left = last_down.details.bank.as_ref()?.transfer.filter(|it| !it.is_finished)?;
    let is_followed = it.bank.transfer.is_some_and(|it| it.id == left.id);
    let rule = "It commits a transfer only if that decision is in its log, and otherwise aborts it.";
    (is_followed && !it.is_saga && left.progress.decision.is_none()).then(|| match left.progress.is_commit_logged {
        true => say("Recovery commits the decided transfer.", rule),
        false => say("Recovery aborts the undecided transfer.", rule),
    })
}

/// The phase that the followed two-phase commit is in.
fn about_phase(it: &Transfer) -> Option<Narration> {
    let transfer = it.bank.transfer?;
    let (progress, is_locked) = (transfer.progress, holds_lock(&it.bank, 0) || holds_lock(&it.bank, 1));
    Some(match progress.decision {
        None if !progress.asked[0] => {
            say("A transfer begins.", "The coordinator reads both accounts, and logs which shards take part.")
        }
        None if progress.votes == [Some(Vote::Yes); 2] => say(
            "Both shards voted yes.",
            "The coordinator logs its decision before it tells anyone. Both accounts stay locked meanwhile.",
        ),
        None => say(
            "The coordinator asks both shards to prepare.",
            "A shard that votes yes locks its account, and promises to do whatever the coordinator decides.",
        ),
        Some(true) if is_locked || !transfer.is_finished => {
            say("The coordinator has decided to commit.", "Each shard now changes its balance and releases its lock.")
        }
        Some(true) => {
            say("The transfer has committed.", "Both shards have had the decision, and released their locks.")
        }
        Some(false) if !progress.asked[0] => say(
            "The transfer aborts before the vote.",
            "An account was already locked or couldn’t be read. Transfers don’t wait, so they can’t deadlock.",
        ),
        Some(false) => {
            say("The transfer aborts.", "Committing needs a yes from both shards, and a decision in the log.")
        }
    })
}

/// What the latest report has read.
fn about_report(it: &Transfer, moment: &Moment, report: &Report) -> Narration {
    let ([first, second], right) = ([0, 1].map(|key| it.name_of(key)), dollars(Report::RIGHT_TOTAL));
    match (report.total(), report.takes_locks) {
        (Some(Report::RIGHT_TOTAL), takes_locks) => say(
            format!("The report counts {right}, which is right."),
            match takes_locks {
                true => "Its read locks kept transfers out until it had read both accounts.",
                false => "That was luck. Nothing stops a transfer from committing between its two reads.",
            },
        ),
        (Some(total), _) => {
            let each = i64::from(moment.settings.amount) * 100;
            let is_several = each > 0 && (total - Report::RIGHT_TOTAL).abs() > each;
            let (transfers, them) = if is_several { ("several transfers", "them") } else { ("a transfer", "it") };
            say(
                format!("The report counts {}, not {right}.", dollars(total)),
                match it.is_saga {
                    true => format!("It saw the effect of {transfers} on one account, but not on the other."),
                    false => format!(
                        "It read {first} before {transfers} and {second} after {them}. No money is missing or extra."
                    ),
                },
            )
        }
        (None, _) if report.balances[0].is_none() => say(
            format!("A report is reading account {first}."),
            format!("It will read {second} next, and add them up. Every transfer leaves the total at {right}."),
        ),
        (None, takes_locks) => say(
            format!("The report has read {first}, but not yet {second}."),
            match takes_locks {
                true => format!("It holds a read lock on {first}, so transfers abort until it is done."),
                false => format!("It holds no lock on {first}, so a transfer can commit in between."),
            },
        ),
    }
}
