//! A user's screen: a page that is still loading, with where the time went, or an error page.

use netsplit_load::application::{Harm, Outcome, Regions, Seen, UserRequest, Wait, Workload};
use netsplit_sim::base::SimDuration;

use crate::design::outcome::Side;
use crate::design::outcome::case::Role;
use crate::design::outcome::causes::length;
use crate::design::stage::{Picture, cells};
use crate::design::words::counted;

/// A part of a wait that is less than this share of it isn't drawn.
const SHARE_MIN: f64 = 0.04;

/// One part of a wait.
#[derive(Clone, Debug, PartialEq)]
pub struct Stretch {
    /// What the time went on, such as "Tokyo → London".
    pub label: String,
    pub time: SimDuration,
    /// Its length as a fraction of the scale's.
    pub share: f64,
}

/// A request at the moment when it should have had its response.
#[derive(Clone, Debug, PartialEq)]
pub struct LoadingPage {
    /// Whose screen it is.
    pub heading: String,
    /// What the request is for.
    pub topic: String,
    pub status: &'static str,
    pub is_late: bool,
    pub stretches: Vec<Stretch>,
    /// The latency target, and its place on the scale as a fraction.
    pub target: Option<(String, f64)>,
    /// How long it took in all.
    pub total: String,
}

/// The page on which a request ended.
#[derive(Clone, Debug, PartialEq)]
pub struct ResultPage {
    /// Whose screen it is.
    pub heading: String,
    /// What the request is for.
    pub topic: String,
    pub answer: &'static str,
    pub is_error: bool,
    /// How it came to that, such as "Timed out after 3 s".
    pub detail: String,
    /// The shards, if it matters which of them failed.
    pub shards: Option<Picture>,
}

impl Side {
    pub(super) fn loading_page(&self, role: Role) -> LoadingPage {
        let it = &self.requests()[role.request];
        let (wait, took) = (it.wait.as_deref().filter(|_| self.harm == Harm::Slow), it.ended_at.since(it.arrived_at));
        let (total, parts) = match wait {
            Some(wait) => (wait.total, self.parts_of(it, wait)),
            None if it.outcome == Outcome::Waiting => (took, vec![("No final answer by the end".to_owned(), took)]),
            None => (took, vec![("Until the final answer".to_owned(), took)]),
        };
        let target = wait.map(|_| self.run.settings().target);
        let scale = total.0.max(target.map_or(1, |it| it.0)) as f64;
        let stretch = |(label, time): (String, SimDuration)| Stretch { label, time, share: time.0 as f64 / scale };
        let is_late = self.suffers(role.request) || it.outcome == Outcome::Waiting && wait.is_none();
        LoadingPage {
            heading: self.screen_of(role),
            topic: self.topic(it),
            status: match wait {
                None if is_late => self.answer(it),
                _ if is_late && self.run.words().device.is_empty() => "Still loading",
                _ if is_late => "Still waiting",
                Some(_) if self.run.app().load.work_queue && !it.is_reader && took > total => "You’re in line",
                _ => self.answer(it),
            },
            is_late,
            stretches: parts
                .into_iter()
                .filter(|part| part.1.0 as f64 >= SHARE_MIN * total.0.max(1) as f64)
                .map(stretch)
                .collect(),
            target: target.map(|it| (format!("Target: {}", length(it)), it.0 as f64 / scale)),
            total: match target.is_some_and(|it| is_late && length(it) == length(total)) {
                true => format!("just over {}", length(total)),
                false => length(total),
            },
        }
    }

    /// The parts of a wait, which add up to it. Several store requests are drawn as one.
    fn parts_of(&self, request: &UserRequest, wait: &Wait) -> Vec<(String, SimDuration)> {
        let (app, site) = (self.run.app(), usize::from(request.site));
        let (here, last_mile) = (&app.sites[site].name, app.sites[site].user_round_trip());
        let in_store = SimDuration(wait.answered.0 - wait.travel.0 - wait.queued.0);
        let elsewhere = match request.timeouts > 0 || request.refusals > 0 {
            true => "Failed attempts",
            false if request.is_cached => "From the cache",
            false if wait.answered.is_zero() && app.load.work_queue && !request.is_reader => "Joining the queue",
            // A feed that asked no node was cached, or shared another reader's miss.
            false if wait.answered.is_zero() && app.settings.workload == Workload::Feed => "Through the cache",
            false if wait.answered.is_zero() => "In the web server",
            false => "Waiting its turn",
        };
        // Only another region can keep an idle leader busy for as long as a round trip to one.
        let nearest = (0..app.sites.len()).flat_map(|one| (0..one).filter_map(move |it| app.round_trip(one, it))).min();
        let is_replicating = app.settings.regions == Regions::Spread
            && app.has_leaders()
            && nearest.is_some_and(|trip| 2 * in_store.0 > trip.0);
        let mut parts = vec![
            (format!("{} ⇄ {here}", self.place(request.site)), last_mile),
            (elsewhere.to_owned(), SimDuration(wait.total.0.saturating_sub(last_mile.0 + wait.answered.0))),
        ];
        let at_node = [
            ("In a node’s queue".to_owned(), wait.queued),
            (if is_replicating { "Store waits for a region" } else { "In the store" }.to_owned(), in_store),
        ];
        match wait.remote_site.map(|it| &app.sites[usize::from(it)].name) {
            Some(there) if wait.round_trips == 1 => {
                let out = SimDuration(wait.travel.0 / 2);
                parts.push((format!("{here} → {there}"), out));
                parts.extend(at_node);
                parts.push((format!("{there} → {here}"), SimDuration(wait.travel.0 - out.0)));
            }
            Some(_) => {
                parts.push((format!("{} from {here}", counted(wait.round_trips, "round trip")), wait.travel));
                parts.extend(at_node);
            }
            None => parts.extend(at_node),
        }
        parts
    }

    pub(super) fn result_page(&self, role: Role, width: f64) -> ResultPage {
        let (it, app) = (&self.requests()[role.request], self.run.app());
        let has_reload_failed = it.seen == Some(Seen::Failed) && self.harm != Harm::Errors;
        let (took, failures) =
            (length(it.ended_at.since(it.arrived_at)), u32::from(it.timeouts) + u32::from(it.refusals));
        let attempts = if failures > 1 { format!(" and {}", counted(failures, "attempt")) } else { String::new() };
        let detail = match it.outcome {
            _ if has_reload_failed => "The write was confirmed, but the page didn’t reload.".to_owned(),
            Outcome::Error if it.timeouts > 0 => format!("Timed out after {took}{attempts}."),
            Outcome::Error => format!("Failed after {took}{attempts}."),
            Outcome::Waiting | Outcome::Dropped => "No final answer came.".to_owned(),
            _ if it.timeouts > 0 => format!("Answered after {took} and {}.", counted(it.timeouts.into(), "timeout")),
            _ if it.is_cached => format!("Answered from the cache in {took}."),
            _ => format!("Answered in {took}."),
        };
        let has_cells = app.shards() > 1 && app.settings.workload == Workload::Count;
        let sample = &self.run.report.samples[self.run.report.index_at(it.ended_at)];
        ResultPage {
            heading: self.screen_of(role),
            topic: self.topic(it),
            answer: if has_reload_failed { "Something went wrong" } else { self.answer(it) },
            is_error: has_reload_failed || it.outcome == Outcome::Error,
            detail,
            shards: has_cells.then(|| cells(sample, width.min(420.0))),
        }
    }
}
