//! The users. All that is random about them is drawn before the run, so every design meets the same ones.

use netsplit_sim::base::{Purpose, SimDuration, SimTime, sort_by_key};

use super::cases::Observed;
use super::store::Entry;
use crate::Settings;
use crate::application::{Application, Pick};
use crate::draws::Draws;
use crate::keys::KeyChooser;

/// The number of the random stream for writers; readers use the next. It keeps both apart from the stream of a load
/// scenario's arrivals.
const STREAM: u32 = 100;
/// The denominator of shares that are given in parts per million.
const MILLION: u64 = 1_000_000;

/// One request of a user, from its arrival to its final answer.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Visit {
    /// The user's number. Writers and readers are numbered separately, each from 0.
    pub(super) user: u32,
    /// The index of the site at which it arrives.
    pub(super) site: u8,
    pub(super) arrives_at: SimTime,
    /// Whether the user only reads.
    pub(super) is_reader: bool,
    /// Whether it is a duplicate of the same user's earlier request.
    pub(super) is_repeat: bool,
    /// How long the user takes to pay, before the claim is written.
    pub(super) work_time: SimDuration,
    /// Whether the user leaves at the end of the work time instead of paying.
    pub(super) abandons: bool,
    /// The record that it wants, or is trying now.
    pub(super) record: u32,
    /// What it last saw in that record, or its own reservation. A conditional write expects this entry.
    pub(super) seen: Entry,
    /// The shard that has the record.
    pub(super) shard: u8,
    /// Whether it has gone to the old database of a migration, and hasn't ended.
    pub(super) is_at_old_database: bool,
    /// When the user began to pay, or `None` before that.
    pub(super) work_began_at: Option<SimTime>,
    /// Whether the work time is over, even if the user then left.
    pub(super) has_paid: bool,
    /// Whether the user has had a response other than an error, which may have been provisional.
    pub(super) has_response: bool,
    /// Whether it has had its final answer, or was lost from the work queue.
    pub(super) is_done: bool,
    /// Whether that answer was a success.
    pub(super) is_served: bool,
    /// What the report will say about it.
    pub(super) observed: Observed,
}

/// Whether the item with this index is among a share, in parts per million, that is spread evenly over all items. With
/// few users, chance alone might leave a share of them out altogether.
fn is_among(index: u32, share: u32) -> bool {
    let up_to = |count: u32| u64::from(count) * u64::from(share) / MILLION;
    up_to(index + 1) > up_to(index)
}

/// The site at which the user with this number arrives. The last site gets `last_site_share` of the users if that is
/// set, and the rest are spread round-robin.
fn site_of(index: u32, application: &Application) -> u8 {
    let (sites, share) = (application.sites.len() as u32, application.settings.last_site_share);
    let before = (u64::from(index) * u64::from(share) / MILLION) as u32;
    match share {
        _ if share == 0 || sites == 1 => (index % sites) as u8,
        _ if is_among(index, share) => sites as u8 - 1,
        _ => ((index - before) % (sites - 1)) as u8,
    }
}

/// Generates every user request of a run from the application's seed, including readers and duplicates, sorted by
/// arrival time.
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
