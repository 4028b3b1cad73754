//! The card of the clients: dots that darken as the users of each site arrive.

use netsplit_load::application::{Report, SiteCounts, Workload};
use netsplit_load_view::load::drawing::{Drawing, Phrase, Point, circle};
use netsplit_session::lesson::region;
use netsplit_view::stage::mechanisms::Tone;

use super::{Card, Moment, Picture};
use crate::design::Slot;
use crate::design::words::{counted, whole};

/// The distance between the centres of neighbouring dots on the clients' card, in pixels.
const PITCH: f64 = 11.2;

/// How many users have arrived at a site so far, counting both writers and readers.
fn everyone(site: &SiteCounts) -> u32 {
    site.arrived + site.readers
}

/// Draws `count` dots that stand for all of a site's `all` users: first those whose request failed, then the others who
/// have arrived by `now`, and then those still to come. `place` gives each dot's position.
fn dots(drawing: &mut Drawing, now: &SiteCounts, all: u32, count: u32, place: impl Fn(u32) -> Point) {
    let share = |users: u32| (u64::from(users) * u64::from(count)).div_ceil(all.max(1).into()).min(count.into()) as u32;
    let arrived = share(everyone(now));
    let failed = share(now.errors + now.failed_reads + now.dropped).min(arrived);
    for (class, range) in [("mark-failing", 0..failed), ("mark-calm", failed..arrived), ("mark-old", arrived..count)] {
        drawing.path(class, range.map(|at| circle(place(at), 3.8)).collect());
    }
}

impl Moment<'_> {
    /// The diagram's card for the clients: their arrival rate, and dots that show how many have arrived or failed so
    /// far.
    pub(super) fn clients(&self) -> Card {
        let (app, last) = (self.run.app(), self.run.report.last());
        let (arrived, all) = (self.frame.sum(everyone), last.sum(everyone));
        let is_rush = Report::time_of(self.index).0 <= app.settings.rush.0;
        let mean = (u64::from(all) * 1_000_000).div_ceil(app.settings.rush.0) as u32;
        let rate = format!("{}/s", whole(if is_rush { mean } else { 0 }));
        let progress = match app.settings.workload {
            // A chat counts messages, of which each phone sends several.
            Workload::Chat => counted(arrived, &self.run.words().user),
            _ => format!("{} of {}", whole(arrived), whole(all)),
        };
        // A narrow page has no line under its headline, where the scale is stated otherwise.
        let scale =
            Some(self.run.question.setup.scale).filter(|it| *it > 1).map(|it| format!(", scale\u{a0}1:{}", whole(it)));
        let subtitle = if self.is_narrow { rate.clone() + &scale.unwrap_or_default() } else { progress };
        let mut card = Card::new(Slot::Clients, 132.0, subtitle);
        let mut drawing = Drawing::default();
        let size = match (app.sites.len(), self.is_narrow) {
            (1, false) => {
                let place = |at: u32| (4.0 + PITCH * f64::from(at % 10), 5.0 + PITCH * f64::from(at / 10));
                dots(&mut drawing, &self.frame.sites[0], all, 80, place);
                (109.0, 88.0)
            }
            (1, true) => {
                let columns = (((self.inner_width - 100.0) / PITCH) as u32).clamp(1, 20);
                let place = |at: u32| (4.0 + PITCH * f64::from(at / 3), 4.0 + PITCH * f64::from(at % 3));
                dots(&mut drawing, &self.frame.sites[0], all, 3 * columns, place);
                (PITCH * f64::from(columns) - 3.0, 31.0)
            }
            _ => self.sites(&mut drawing),
        };
        card.picture = Some(Picture { drawing, size });
        card.notes.extend((!self.is_narrow).then(|| Phrase::new("", &rate, " arriving", Tone::Plain)));
        card
    }

    /// Draws a labelled group of dots for the users of each site, and marks a site that a partition cuts off. Returns
    /// the picture's width and height in pixels.
    fn sites(&self, drawing: &mut Drawing) -> (f64, f64) {
        let (app, last) = (self.run.app(), self.run.report.last());
        let (pitch, width) = if self.is_narrow { (16.0, (self.inner_width - 100.0).min(250.0)) } else { (46.0, 109.0) };
        let most = last.sites.iter().map(everyone).fold(1, u32::max);
        for (at, site) in app.sites.iter().enumerate() {
            let (top, is_cut_off) = (pitch * at as f64, self.frame.partitioned_site == Some(at as u8));
            let name = site.users_in.as_deref().and_then(region).map_or(site.name.as_str(), |it| it.name);
            let label = Phrase::new(name, if is_cut_off { " ✕" } else { "" }, "", Tone::Bad);
            drawing.text("mute", (0.0, top + 12.0), label);
            let columns = if self.is_narrow { ((width - 88.0) / PITCH).max(1.0) as u32 } else { 10 };
            let place = |dot: u32| match self.is_narrow {
                true => (92.0 + PITCH * f64::from(dot), top + 8.0),
                false => (4.0 + PITCH * f64::from(dot % 10), top + 23.0 + PITCH * f64::from(dot / 10)),
            };
            // The busiest site fills its rows, and a dot stands for as many users at the others.
            let (room, users) = (if self.is_narrow { columns } else { 2 * columns }, everyone(&last.sites[at]));
            dots(drawing, &self.frame.sites[at], users, (room * users).div_ceil(most), place);
        }
        (width, pitch * app.sites.len() as f64)
    }
}
