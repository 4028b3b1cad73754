//! Why one record was given to several users.

use netsplit_load::application::{ClaimMethod, Fault, ReadFrom, RecordEventKind};
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::Role;

use super::Side;
use super::causes::spelled;

/// An acknowledged write that gave the record to a user, with when and where it was acknowledged.
struct Claim {
    at: SimTime,
    shard: u8,
    node: NodeId,
    /// Whether the user's reservation had already expired.
    is_late: bool,
}

impl Side {
    /// Explains why the featured record was given out more than once, as when a seat is sold twice.
    pub(super) fn claimed_again(&self) -> String {
        let app = self.run.app();
        let claims = self.subject.events(&self.run).filter_map(|it| match it.kind {
            RecordEventKind::Claimed { shard, node, is_late } => Some(Claim { at: it.at, shard, node, is_late }),
            _ => None,
        });
        let claims: Vec<Claim> = claims.collect();
        let text = match app.settings.claim {
            ClaimMethod::Unchecked => {
                "Nothing checks whether it has been done before, so every delivery is carried out."
            }
            _ if claims.iter().any(|it| it.is_late) && !app.settings.checks_hold => {
                "A hold expired while its payment was pending. The final write didn’t check that the hold was still there."
            }
            _ if claims.iter().any(|it| it.shard != claims[0].shard) && app.is_migration() => {
                "The old database and the new store each accepted a write before hearing of the other’s."
            }
            _ if claims.iter().any(|it| it.shard != claims[0].shard) => {
                "The silent region’s lease was reassigned, but that region had used what it last reported as unused."
            }
            _ if self.has_event(RecordEventKind::Overwritten) || self.has_event(RecordEventKind::CopyFailed) => {
                "The first write never made it into the new store, so the duplicate looked new."
            }
            _ => return self.claimed_again_in_one_shard(&claims),
        };
        text.to_owned()
    }

    /// Whether a hold expired although its user had been told that it was confirmed. The surviving nodes then had the
    /// hold without its confirmation, and didn't see the record as free at first.
    fn has_confirmed_hold_expired(&self) -> bool {
        let has_claimed = |user: u32| self.subject.events(&self.run).any(|it| it.is_claim() && it.user == user);
        self.subject.events(&self.run).any(|it| it.kind == RecordEventKind::Expired && has_claimed(it.user))
    }

    /// Explains why a single shard acknowledged all these `claims` of one record: a race between read and write, a
    /// failover, or checks of only the local replica. Empty if no known cause fits.
    fn claimed_again_in_one_shard(&self, claims: &[Claim]) -> String {
        let (app, free) = (self.run.app(), &self.run.words().free);
        let mut reads = self.subject.events(&self.run).filter(|it| it.kind == RecordEventKind::SawFree);
        // The reply to a distant read can arrive after the first acknowledgement.
        let are_reads_first = reads.all(|it| it.at <= claims[0].at);
        let has_leaders = app.system_of(claims[0].shard.into()).roles().contains(&Role::Leader);
        let has_other_node = claims.iter().any(|it| it.node != claims[0].node);
        let reads_leader = has_leaders && app.settings.read_from == ReadFrom::Leader;
        let has_race = app.settings.claim == ClaimMethod::ReadThenWrite
            && claims.iter().enumerate().any(|(at, it)| claims[..at].iter().any(|other| other.node == it.node));
        let has_untold_writer = self.subject.events(&self.run).any(|it| {
            it.kind == RecordEventKind::Failed && self.run.report.owners[it.record as usize] == Some(it.user)
        });
        let has_only_hold = self.has_confirmed_hold_expired();
        let has_died = app.faults.contains(&(claims[0].at, Fault::KillLeader));
        let saw = match has_only_hold {
            true => "had only the hold, which then expired".to_owned(),
            false => format!("still saw “{free}”"),
        };
        let actors =
            if app.load.work_queue && claims.len() <= app.load.workers as usize { "workers" } else { "requests" };
        let text = match app.settings.claim {
            _ if !has_leaders && has_race => {
                let elsewhere = if has_other_node { " And each site checked only its own replica." } else { "" };
                return format!("Several {actors} at one site read “{free}” before any of them wrote.{elsewhere}");
            }
            _ if has_other_node && !has_leaders && has_only_hold && has_died => {
                return format!("A node acknowledged a write and died before any other had it, so the others {saw}.");
            }
            _ if has_other_node && !has_leaders => {
                "Each site checked only its own replica, which the other’s write hadn’t reached yet."
            }
            _ if has_other_node && app.acknowledges_early() && has_race => {
                return format!(
                    "Several {actors} read “{free}” before any of them wrote. On top of that, the failover lost what the old leader had acknowledged alone."
                );
            }
            _ if has_other_node && app.acknowledges_early() && self.partitioned_site().is_some() => {
                return format!(
                    "Split brain: the old leader kept acknowledging writes alone, while a new one across the partition {saw}."
                );
            }
            _ if has_other_node && app.acknowledges_early() => {
                return format!(
                    "The old leader acknowledged a write before any replica had it, so the new leader {saw}."
                );
            }
            ClaimMethod::ReadThenWrite if reads_leader || are_reads_first => {
                let (all, any) = match claims.len() {
                    _ if has_untold_writer || !are_reads_first => ("Several".to_owned(), "any"),
                    2 => ("Both".to_owned(), "either"),
                    count => (format!("All {}", spelled(count)), "any"),
                };
                return format!(
                    "{all} {actors} read “{free}” before {any} of them wrote, so each write overwrote the one before it."
                );
            }
            ClaimMethod::ReadThenWrite => {
                return format!(
                    "Each request read “{free}”, and later wrote without checking again. A replica that lags widens that gap, but reading from the leader doesn’t close it."
                );
            }
            _ if !has_leaders => {
                "The condition is checked only on the local replica, where another site’s write had replaced the first."
            }
            _ => "",
        };
        text.to_owned()
    }
}
