//! The faults of a trial as they are announced before it runs: on the part that they strike, and on a timeline.

use netsplit_load::application::{Application, Fault, QueueKind, Workload};
use netsplit_load_view::load::drawing::{CHARACTER_WIDTH, Drawing, Phrase, circle, line};
use netsplit_load_view::load::units::{duration, percent, round_step};
use netsplit_view::stage::mechanisms::Tone;

use crate::design::strip::TICKETS_MAX;
use crate::design::words::{capital, plural, with_article};
use crate::design::{Design, DesignQuestion, Slot, Strip, Ticket, USUAL_LOAD, Words};

/// A fault in a few words, and the part that it strikes. A heal or a lag strikes none.
pub(super) fn announce(fault: Fault, app: &Application, words: &Words) -> (String, Option<Slot>) {
    let leader = if app.has_leaders() { "The leader" } else { "A node" };
    let (text, slot) = match fault {
        Fault::Lag(lag) => return (format!("Replication takes {}", duration(lag.0 as f64 / 1e6)), None),
        Fault::Heal => return ("Healed".to_owned(), None),
        Fault::RestartCoordinator => return ("Restart".to_owned(), None),
        Fault::KillLeader => (format!("{leader} dies"), Slot::Store),
        Fault::KillLeaderAfterClaim => (format!("Dies after {}", with_article(&words.claim)), Slot::Store),
        Fault::Partition(site) => {
            let has_nodes = (0..app.shards()).any(|shard| app.node_sites(shard).contains(&site));
            let slot = if has_nodes { Slot::Store } else { Slot::Clients };
            (format!("{} is cut off", app.sites[usize::from(site)].name), slot)
        }
        Fault::LoseMessages(ppm) => (format!("{} of messages lost", percent(f64::from(ppm) / 1e6)), Slot::Store),
        Fault::LoseReplies(1) => ("A reply is lost".to_owned(), Slot::Store),
        Fault::LoseReplies(_) => ("Replies are lost".to_owned(), Slot::Store),
        Fault::SplitShard => ("Loses its quorum".to_owned(), Slot::Store),
        Fault::KillQueue if app.settings.queue == QueueKind::Memory => ("A web server dies".to_owned(), Slot::Queue),
        Fault::KillQueue => ("A broker dies".to_owned(), Slot::Queue),
        Fault::KillSweeper => ("Background jobs stop".to_owned(), Slot::Store),
        Fault::BatchJob(_) => ("A batch job starts".to_owned(), Slot::Store),
        Fault::CrashCoordinator => ("The coordinator crashes".to_owned(), Slot::Coordinator),
        Fault::Backfill(_) => ("The backfill starts".to_owned(), Slot::Migration),
        Fault::Outage => ("The new store is cut off".to_owned(), Slot::Migration),
        Fault::Cutover => ("Cutover".to_owned(), Slot::Migration),
        Fault::CrashWorker if app.load.work_queue => ("A worker crashes".to_owned(), Slot::Queue),
        Fault::CrashWorker => ("A web server crashes".to_owned(), Slot::Clients),
        Fault::PromoteCoordinator => return ("Failover".to_owned(), None),
        Fault::CelebrityPosts => ("The celebrity posts".to_owned(), Slot::Clients),
        Fault::SkewClocks(_) => ("Clocks fall behind".to_owned(), Slot::Gateway),
        Fault::KillGateway(_) => ("A gateway dies".to_owned(), Slot::Gateway),
    };
    (text, Some(slot))
}

impl DesignQuestion {
    /// The timeline of a trial that hasn't run, with its faults.
    #[must_use]
    pub fn planned_timeline(&self, design: &Design, trial: usize, width: f64, height: f64) -> Drawing {
        let mut drawing = Drawing::default();
        let Ok(app) = self.application(&self.key(design, trial, USUAL_LOAD)) else { return drawing };
        let (left, right, bottom, end) = (12.0, width - 16.0, height - 28.0, app.until.0 as f64);
        let x_of = |time: u64| left + (right - left) * time as f64 / end;
        drawing.path("event", line(&[(left + 8.0, bottom), (right, bottom)]));
        drawing.path("playhead", line(&[(left, 14.0), (left, bottom - 8.0)]) + &circle((left, bottom), 4.5));
        let tick = (round_step(end / 1e6 / ((right - left) / 90.0)) as u64).max(1) * 1_000_000;
        for time in (0..=app.until.0).step_by(tick as usize) {
            drawing.text("mute centre", (x_of(time), bottom + 18.0), format!("{} s", time / 1_000_000));
        }
        let words = &self.trials[trial].words;
        let label = |fault: Fault| match fault {
            Fault::KillLeaderAfterClaim if app.has_leaders() => {
                format!("The leader dies after its next {}", words.claim)
            }
            fault => announce(fault, &app, words).0,
        };
        let mut marks: Vec<(u64, String, bool)> =
            app.faults.iter().map(|(time, it)| (time.0, label(*it), true)).collect();
        marks.extend(
            (app.settings.rush.0 < app.until.0).then(|| (app.settings.rush.0, "Arrivals end".to_owned(), false)),
        );
        let mut free_from = [0.0; 2];
        for (time, text, is_fault) in marks {
            let (x, length) = (x_of(time), text.chars().count() as f64 * (CHARACTER_WIDTH + 0.4));
            // A mark leaves a gap where it would cross an earlier label.
            let top = if free_from[0] <= x { 14.0 } else { 32.0 };
            let stretches = [(top, 32.0), (if free_from[1] <= x { 32.0 } else { 50.0 }, bottom)];
            let mark = stretches.iter().filter(|it| it.0 < it.1).map(|it| line(&[(x, it.0), (x, it.1)])).collect();
            drawing.path(if is_fault { "coming" } else { "capacity" }, mark);
            if let Some(row) = (0..2).find(|row| free_from[*row] <= x).filter(|_| x + 8.0 + length <= width) {
                free_from[row] = x + length + 16.0;
                let phrase = if is_fault { Phrase::new("", &text, "", Tone::Wait) } else { text.into() };
                drawing.text("mute", (x + 8.0, 26.0 + 18.0 * row as f64), phrase);
            }
        }
        drawing
    }

    /// The records before a trial has run, with their caption. `None` unless users claim records.
    #[must_use]
    pub fn untouched_records(&self, design: &Design, trial: usize) -> Option<(Phrase, Strip)> {
        let (app, words) = (self.application(&self.key(design, trial, USUAL_LOAD)).ok()?, &self.trials[trial].words);
        let shown = app.records().min(TICKETS_MAX);
        let tickets = (1..=shown).map(|number| Ticket { number, claims: 0, tone: Tone::Plain, is_marked: false });
        let caption = Phrase::new(
            "",
            &capital(&plural(&words.record, 2)),
            &format!(" · none {} yet", words.claimed),
            Tone::Plain,
        );
        (app.settings.workload == Workload::Claim)
            .then(|| (caption, Strip { tickets: tickets.collect(), more: app.records() - shown }))
    }
}
