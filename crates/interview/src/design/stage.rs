//! The request path at one moment of a run: a card for each slot, and what has become of the records so far.

mod cells;
mod clients;
mod nodes;
mod queue;
mod store;

use netsplit_load::application::{Counting, Frame, Workload};
use netsplit_load::settings::Writes;
use netsplit_load::{Counts, Sample};
use netsplit_load_view::load::drawing::{Drawing, Phrase, circle};
use netsplit_load_view::load::units::{duration, percent};
use netsplit_view::stage::mechanisms::Tone;

use super::words::{capital, counted, dollars, plural, whole};
use super::{Run, Slot, Strip, Verdict};
pub(super) use cells::cells;
pub use store::{ShardTile, Store};

/// Below this width in pixels, the request path is laid out from top to bottom instead of from left to right.
pub(super) const NARROW: f64 = 760.0;
/// The total horizontal padding of the request path diagram, in pixels.
const PADDING: f64 = 24.0;
/// The shortest length of the connector between two cards of the request path, in pixels.
const WIRE: f64 = 27.0;
/// The length in pixels of the connector that leads to the store, which is longer because it has a label.
const LAST_WIRE: f64 = 44.0;

/// A drawing with its size in pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Picture {
    pub drawing: Drawing,
    pub size: (f64, f64),
}

/// The box for one component in the request path diagram, such as the cache or the queue. Empty texts aren't shown.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    /// The component that it shows.
    pub slot: Slot,
    /// Its width in pixels, in the left-to-right layout.
    pub width: f64,
    /// Whether the component has failed at this moment.
    pub is_down: bool,
    /// The text beside its title, such as the selected option or the cache's TTL.
    pub subtitle: String,
    /// Two lines in its top right corner.
    pub corner: [String; 2],
    pub picture: Option<Picture>,
    /// Its main number, such as the cache's hit rate.
    pub figure: String,
    /// The lines of text at its bottom.
    pub notes: Vec<Phrase>,
    /// The label of the way around it, if only writes pass through it.
    pub bypass: Option<String>,
}

impl Card {
    fn new(slot: Slot, width: f64, subtitle: String) -> Self {
        let (corner, figure, notes) = Default::default();
        Self { slot, width, is_down: false, subtitle, corner, picture: None, figure, notes, bypass: None }
    }
}

/// Everything that the page shows of a running design at one moment: the headline, the diagram of the request path, the
/// state of the records, and the verdicts so far.
#[derive(Clone, Debug, PartialEq)]
pub struct Stage {
    pub headline: String,
    /// Whether the request path is laid out from top to bottom, for a narrow screen.
    pub is_narrow: bool,
    /// The components in front of the store, in the order in which a request passes them.
    pub cards: Vec<Card>,
    /// The rate of requests that reach the store, as a label such as "1.2k/s".
    pub flow: String,
    pub store: Store,
    /// The line under the diagram: the legend for `strip`, or the totals so far.
    pub caption: Phrase,
    /// The row that shows the state of each record.
    pub strip: Strip,
    /// The verdict and its text for each of the trial's requirements that can be judged by now, the best first and
    /// without duplicates.
    pub verdicts: Vec<(Verdict, String)>,
}

/// A run's state at one 100 ms sample, with the layout constraints for drawing the request path at that time.
#[derive(Clone, Copy)]
struct Moment<'r> {
    run: &'r Run,
    /// The index of `frame` and `sample` in the run's report.
    index: usize,
    /// The state of the application: its users, records and bad outcomes.
    frame: &'r Frame,
    /// The measurements of the infrastructure: shards, nodes, cache and queue.
    sample: &'r Sample,
    /// Whether the request path is laid out from top to bottom, for a narrow screen.
    is_narrow: bool,
    /// The width inside a card in that narrow layout, in pixels.
    inner_width: f64,
}

impl Moment<'_> {
    /// The rate per second of a count that `of` reads from each sample, averaged over the last second up to this
    /// moment.
    fn rate(&self, of: impl Fn(&Sample) -> u32) -> u32 {
        let recent = &self.run.report.samples[self.index.saturating_sub(9)..=self.index];
        recent.iter().map(|sample| of(sample)).sum::<u32>() * 10 / recent.len() as u32
    }

    /// The sum of one counter, such as cache hits, from the start of the run up to this moment.
    fn so_far(&self, of: fn(&Counts) -> u32) -> u32 {
        self.run.report.samples[..=self.index].iter().map(|sample| of(&sample.counts)).sum()
    }

    /// Whether the candidate has a choice of named options, not just of a number, for this component of the request
    /// path in this run.
    fn is_offered(&self, slot: Slot) -> bool {
        self.labels(slot).next().is_some()
    }

    /// The labels of the options that the design selects for a component of the request path, leaving out numeric
    /// choices.
    fn labels(&self, slot: Slot) -> impl Iterator<Item = &str> {
        let (question, key) = (&self.run.question, &self.run.key);
        let named = question.in_slot(&key.design, key.trial, slot).filter(|at| question.choices[*at].counts.is_none());
        named.map(|at| question.option(&key.design, at).label.as_str())
    }

    /// The label of the first non-numeric option that the design selects for a component of the request path. Empty if
    /// there is none.
    fn first_label(&self, slot: Slot) -> String {
        self.labels(slot).next().unwrap_or_default().to_owned()
    }

    /// The diagram's card for the router, which sends each user to a shard. `None` if the candidate has no choice of
    /// named options for it.
    fn router(&self) -> Option<Card> {
        let mut card = Card::new(Slot::Router, 132.0, self.first_label(Slot::Router));
        card.notes
            .push(format!("Sends each {} to their own {}.", self.run.words().user, self.run.words().shard).into());
        self.is_offered(Slot::Router).then_some(card)
    }

    /// The diagram's card for a chat's gateways. `None` if the candidate has no choice of named options for them.
    fn gateways(&self) -> Option<Card> {
        let mut card = Card::new(Slot::Gateway, 132.0, self.first_label(Slot::Gateway));
        card.notes.push(match self.frame.offline {
            0 => "They hold the phones’ connections.".into(),
            offline => Phrase::new("", &counted(offline, "phone"), " offline", Tone::Bad),
        });
        self.is_offered(Slot::Gateway).then_some(card)
    }

    /// The diagram's card for the cache, with its TTL and its hit rate so far. `None` without a cache.
    fn cache(&self) -> Option<Card> {
        let ttl = self.run.app().load.cache_ttl;
        if ttl.is_zero() {
            return None;
        }
        let (hits, misses) = (self.so_far(|it| it.cache_hits), self.so_far(|it| it.cache_misses));
        let mut card = Card::new(Slot::Cache, 96.0, format!("TTL {}", duration(ttl.0 as f64 / 1e6)));
        card.figure = percent(f64::from(hits) / f64::from((hits + misses).max(1)));
        card.notes.push("hit rate".into());
        Some(card)
    }

    /// The diagram's card for the coordinator of money transfers: the unfinished transfers in each phase, and its
    /// commit rate or that it has crashed. `None` unless the workload is transfers.
    fn coordinator_card(&self) -> Option<Card> {
        let (settings, gauges) = (self.run.settings(), self.sample.gauges);
        if settings.workload != Workload::Transfer {
            return None;
        }
        let mut card = Card::new(Slot::Coordinator, 200.0, self.first_label(Slot::Coordinator));
        let phases = match self.run.app().load.writes {
            Writes::TwoPhaseCommit => ["preparing", "decided"],
            _ => ["to debit", "to credit"],
        };
        let (unfinished, width) =
            (gauges.transfers.iter().sum::<u32>(), if self.is_narrow { self.inner_width } else { 168.0 });
        let mut drawing = Drawing::default();
        for (row, (count, phase)) in gauges.transfers.into_iter().zip(phases).enumerate() {
            let y = 14.0 + 36.0 * row as f64;
            let dot = |at: u32| circle((4.0 + 12.0 * f64::from(at), y + 12.0), 4.0);
            drawing.text("mute", (0.0, y), format!("{} {phase}", whole(count)));
            let class = if gauges.is_coordinator_down { "mark-failing" } else { "mark-line" };
            drawing.path(class, (0..count.min((width / 12.0) as u32)).map(dot).collect());
        }
        card.picture = Some(Picture { drawing, size: (width, 70.0) });
        card.is_down = gauges.is_coordinator_down;
        card.notes.push(match card.is_down {
            true if settings.compensation => {
                Phrase::new("", "Crashed:", &format!(" {} in its log", whole(unfinished)), Tone::Bad)
            }
            true => Phrase::new("", "Crashed,", " with no log", Tone::Bad),
            false => Phrase::new("", &whole(self.rate(|it| it.counts.commits)), " commits a second", Tone::Plain),
        });
        Some(card)
    }

    /// The line under the request path diagram: the legend for the row of records or, for counts and transfers, the
    /// totals so far.
    fn caption(&self) -> Phrase {
        let (words, frame) = (self.run.words(), self.frame);
        let (records, served) = (capital(&plural(&words.record, 2)), frame.sum(|it| it.served));
        let rest = match self.run.settings().workload {
            Workload::Claim if self.run.app().is_fungible() && !frame.oversold.is_empty() => {
                "two dots mean that it was given out twice".to_owned()
            }
            Workload::Claim => self.run.strip_key(self.index),
            Workload::Count if self.run.settings().counting == Counting::Row => {
                format!("{} accepted, {} failed", whole(served), whole(frame.sum(|it| it.errors)))
            }
            Workload::Count => format!("{} accepted, {} in the store", whole(served), whole(frame.total as u32)),
            Workload::Feed | Workload::Chat => format!("{} acknowledged", counted(served, &words.user)),
            Workload::Transfer => match self.sample.gauges.transfers.iter().sum::<u32>() {
                0 => format!("{}, net change {}", counted(served, "transfer"), dollars(frame.total)),
                open => format!("net change {}, with {} under way", dollars(frame.total), counted(open, "transfer")),
            },
        };
        Phrase::new("", &records, &format!(" · {rest}"), Tone::Plain)
    }
}

impl Run {
    /// Lays out what the page shows of this run at the frame `index`, in an area `width` pixels wide: the headline, the
    /// diagram of the request path, the records and the verdicts so far.
    #[must_use]
    pub fn stage(&self, index: usize, width: f64) -> Stage {
        let (frame, sample, is_narrow) = (&self.report.frames[index], &*self.report.samples[index], width < NARROW);
        let moment = Moment { run: self, index, frame, sample, is_narrow, inner_width: width - 46.0 };
        let mut cards: Vec<Card> =
            [Some(moment.clients()), moment.gateways(), moment.router(), moment.cache(), moment.coordinator_card()]
                .into_iter()
                .flatten()
                .collect();
        let room =
            |cards: &[Card]| width - PADDING - LAST_WIRE + WIRE - cards.iter().map(|it| it.width + WIRE).sum::<f64>();
        cards.extend(moment.queue(room(&cards) - WIRE - store::NARROWEST));
        cards.iter_mut().for_each(|it| it.bypass = self.question.bypass(it.slot, self.key.trial));
        let is_over = index == self.last_index();
        // A requirement that has held so far may still break, so it gets no verdict before the end.
        let judged = self.requirements().filter(|(_, it)| is_over || !it.is_met_by(&frame.harms));
        let mut verdicts: Vec<(Verdict, String)> = judged.map(|(_, it)| self.result(it, index)).collect();
        netsplit_sim::base::sort_by_key(&mut verdicts, |(verdict, _)| std::cmp::Reverse(*verdict));
        // Two requirements can be missed for the same reason.
        let mut seen = std::collections::BTreeSet::new();
        verdicts.retain(|it| seen.insert(it.clone()));
        Stage {
            headline: self.headline_at(index),
            is_narrow,
            flow: format!(
                "{}/s",
                store::short(moment.rate(|it| it.shards.iter().map(|shard| shard.counts.requests).sum()).into())
            ),
            store: moment.store(room(&cards)),
            cards,
            caption: moment.caption(),
            strip: self.strip(index, None),
            verdicts,
        }
    }
}
