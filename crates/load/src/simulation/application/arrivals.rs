//! The users. All that is random about them is drawn before the run, so every design meets the same ones.

use netsplit_sim::base::{Purpose, SimDuration, SimTime, sort_by_key};

use super::store::Entry;
use crate::Settings;
use crate::application::{Application, Pick};
use crate::draws::Draws;
use crate::keys::KeyChooser;

/// Keeps these draws apart from those of a load scenario's calls.
const STREAM: u32 = 100;
const MILLION: u64 = 1_000_000;

/// One request of a user, from its arrival to its final answer.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Visit {
    pub(super) user: u32,
    pub(super) site: u8,
    pub(super) arrives_at: SimTime,
    pub(super) is_reader: bool,
    /// Whether it is a duplicate of the same user's earlier request.
    pub(super) is_repeat: bool,
    pub(super) work_time: SimDuration,
    pub(super) abandons: bool,
    /// The record that it wants, or is trying now.
    pub(super) record: u32,
    /// What it last saw in that record, or its own hold.
    pub(super) seen: Entry,
    /// The shard that has the record.
    pub(super) shard: u8,
    /// Whether it has gone to the old database of a migration, and hasn't ended.
    pub(super) is_at_old_database: bool,
    pub(super) work_began_at: Option<SimTime>,
    pub(super) has_paid: bool,
    pub(super) has_response: bool,
    pub(super) is_done: bool,
}

/// Whether the item with this index is among a share, in parts per million, that is spread evenly over all items. With
/// few users, chance alone might leave a share of them out altogether.
fn is_among(index: u32, share: u32) -> bool {
    let up_to = |count: u32| u64::from(count) * u64::from(share) / MILLION;
    up_to(index + 1) > up_to(index)
}

fn site_of(index: u32, application: &Application) -> u8 {
    let (sites, share) = (application.sites.len() as u32, application.settings.last_site_share);
    let before = (u64::from(index) * u64::from(share) / MILLION) as u32;
    match share {
        _ if share == 0 || sites == 1 => (index % sites) as u8,
        _ if is_among(index, share) => sites as u8 - 1,
        _ => ((index - before) % (sites - 1)) as u8,
    }
}

pub(super) fn draw(application: &Application, load: &Settings) -> Vec<Visit> {
    let (settings, sites, records) = (&application.settings, application.sites.len() as u32, application.records());
    let (popular, mut visits) = (KeyChooser::new(load), Vec::new());
    for (is_reader, count) in [(false, settings.users), (true, settings.readers)] {
        let mut draws = Draws::new(application.seed, Purpose::Arrival, STREAM + u32::from(is_reader));
        for user in 0..count {
            let turn = u64::from(user) * 1_000 + u64::from(draws.between(0, 999));
            let (site, key) = (site_of(user, application), popular.choose(draws.next()));
            let wanted = if settings.pick == Pick::Own && !is_reader { user } else { key };
            let nearby = Some(wanted - wanted % sites + u32::from(site)).filter(|it| *it < records);
            let usual_work = SimDuration(load.work_time.0 * u64::from(draws.between(500, 1_500)) / 1_000);
            let (is_local, is_late) = (draws.chance(settings.locality), draws.chance(settings.late_payments));
            let visit = Visit {
                user,
                site,
                is_reader,
                arrives_at: SimTime(turn * settings.rush.0 / (u64::from(count) * 1_000)),
                work_time: if is_late { settings.hold_time + settings.hold_time } else { usual_work },
                abandons: draws.chance(settings.abandoned),
                record: nearby.filter(|_| is_local && settings.pick == Pick::Popular).unwrap_or(wanted),
                ..Visit::default()
            };
            visits.push(visit);
            if !is_reader && is_among(user, settings.duplicates) {
                let (site, arrives_at) = ((site + 1) % sites as u8, visit.arrives_at + settings.duplicate_after);
                visits.push(Visit { site, arrives_at, is_repeat: true, ..visit });
            }
        }
    }
    sort_by_key(&mut visits, |visit| visit.arrives_at);
    visits
}
