//! The card of the queue: squares for the jobs, which fill from the serving end, and a ring for each worker.

use std::f64::consts::TAU;

use netsplit_load_view::load::drawing::{Area, Drawing, Point, Px, circle, curve, rectangle};
use netsplit_load_view::load::units::{duration, round_step};

use super::{Card, Moment, Picture};
use crate::design::Slot;
use crate::design::words::{counted, whole};

/// The most workers that the queue's card draws as progress rings. With more, the last ring shows how many remain.
const RINGS_MAX: usize = 4;
/// The height of the queue's picture in the left-to-right layout, in pixels.
const HEIGHT: f64 = 168.0;

/// Draws a worker as a labelled progress ring. `progress` is how much of its job is done, in per cent, or `None` if it
/// is idle.
fn ring(drawing: &mut Drawing, (x, y): Point, radius: f64, name: String, progress: Option<u8>) {
    drawing.path("ring", circle((x, y), radius));
    let angle = TAU * f64::from(progress.unwrap_or(0).min(99)) / 100.0;
    let [top, r, end_x, end_y] =
        [y - radius, radius, x + radius * libm::sin(angle), y - radius * libm::cos(angle)].map(Px);
    let arc = format!("M{} {top}A{r} {r} 0 {} 1 {end_x} {end_y}", Px(x), u8::from(angle > TAU / 2.0));
    drawing.path("progress", if progress.is_some() { arc } else { String::new() });
    drawing.text("centre", (x, y + 4.0), name);
}

impl Moment<'_> {
    /// Draws the queue's waiting jobs inside the box `trough`, as squares of `side` pixels whose corners are `pitch`
    /// apart. Returns how many jobs one square stands for.
    fn squares(&self, drawing: &mut Drawing, trough: Area, pitch: f64, side: f64) -> u32 {
        let (columns, rows) = (((trough.width - 10.0) / pitch).max(1.0) as u32, ((trough.height - 8.0) / pitch) as u32);
        let backlog = self.sample.gauges.backlog;
        let scale = round_step(f64::from(backlog) / f64::from(columns * rows)) as u32;
        let top = trough.middle() - (pitch * f64::from(rows - 1) + side) / 2.0;
        let square = |at: u32| {
            let x = trough.right() - 6.0 - side - pitch * f64::from(at / rows);
            rectangle(Area::new(x, top + pitch * f64::from(at % rows), side, side), 2.5)
        };
        drawing.path("trough", rectangle(trough, 10.0));
        drawing.path("mark-slow", (0..backlog.div_ceil(scale)).map(square).collect());
        scale
    }

    /// The diagram's card for the work queue, with its backlog and its workers; `room` is the width available, in
    /// pixels. `None` without a queue.
    pub(super) fn queue(&self, room: f64) -> Option<Card> {
        let (load, words, gauges) = (&self.run.app().load, self.run.words(), self.sample.gauges);
        if !load.work_queue {
            return None;
        }
        let labels: Vec<&str> = self.labels(Slot::Queue).take(if self.is_narrow { 1 } else { 2 }).collect();
        let mut card = Card::new(Slot::Queue, room.clamp(250.0, 316.0), labels.join(", "));
        let waiting = format!("{} waiting", whole(gauges.backlog));
        let workers = [
            counted(load.workers, "worker"),
            format!("{} per {}", duration(load.work_time.0 as f64 / 1e6), words.claim),
        ];
        let (mut drawing, rings) = (Drawing::default(), (load.workers as usize).min(RINGS_MAX));
        let name = |at: usize| match load.workers as usize - at {
            more if at + 1 == RINGS_MAX && more > 1 => format!("+{more}"),
            _ => format!("w{}", at + 1),
        };
        let progress = |at: usize| self.frame.workers.get(at).copied().flatten();
        card.is_down = self.frame.is_queue_down;
        if self.is_narrow {
            let width = self.inner_width;
            self.squares(&mut drawing, Area::new(0.0, 0.0, width, 52.0), 10.6, 8.4);
            for at in 0..rings {
                ring(&mut drawing, (width - 15.0 - 37.0 * (rings - 1 - at) as f64, 80.0), 14.0, name(at), progress(at));
            }
            let [count, each] = workers;
            drawing.text("strong", (0.0, 77.0), count);
            drawing.text("mute", (0.0, 94.0), each);
            (card.corner[0], card.picture) = (waiting, Some(Picture { drawing, size: (width, 98.0) }));
            return Some(card);
        }
        let (width, middle) = (card.width - 18.0, HEIGHT / 2.0);
        let scale = self.squares(&mut drawing, Area::new(0.0, 8.0, width - 102.0, HEIGHT - 16.0), 14.0, 11.0);
        for at in 0..rings {
            let (x, y) = (width - 50.0, middle + 44.0 * (at as f64 - (rings - 1) as f64 / 2.0));
            drawing.path(
                "wire idle",
                curve((width - 102.0, middle), (x - 16.0, y)) + &curve((x + 16.0, y), (width, middle)),
            );
            ring(&mut drawing, (x, y), 16.0, name(at), progress(at));
        }
        let age = format!("The oldest has waited {}.", duration(gauges.backlog_age.0 as f64 / 1e6));
        let state = if card.is_down { "The topic has no leader.".to_owned() } else { age };
        card.notes = vec![state.into(), format!("One square is {}.", counted(scale, &words.user)).into()];
        (card.corner, card.figure, card.picture) = (workers, waiting, Some(Picture { drawing, size: (width, HEIGHT) }));
        Some(card)
    }
}
