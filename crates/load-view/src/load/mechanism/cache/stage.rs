//! The path of a read through the cache to the store: from left to right, or downwards on a phone.

use netsplit_load::Action;
use netsplit_load::details::{CacheState, THREADS_RECORDED};
use netsplit_load::settings::Balancing;
use netsplit_sim::base::SimDuration;

use super::narration::queries;
use super::{Cache, RECORDS, Run};
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Point, circle, rectangle};
use crate::load::main_action::flush_label;
use crate::load::mechanism::parts::{NARROW, Pile, arc, link, sheet, verb};
use crate::load::moment::seconds;
use crate::load::units::{counted, duration, whole};

/// Two lines under a part of the path, and the CSS classes of the first.
struct Caption {
    class: &'static str,
    lines: [String; 2],
}

/// One run's path.
struct Path<'a> {
    it: &'a Cache,
    run: &'a Run,
    moment: &'a Moment,
}

pub(super) fn draw(it: &Cache, moment: &Moment, drawing: &mut Drawing, stage: Area) {
    let count = it.runs.len() as f64;
    for (at, run) in it.runs.iter().enumerate() {
        let path = Path { it, run, moment };
        if stage.width < NARROW {
            let width = (stage.width - 6.0 * (count - 1.0)) / count;
            path.draw_downwards(drawing, Area { x: (width + 6.0) * at as f64, width, ..stage });
        } else {
            let height = (stage.height - 12.0 * (count - 1.0)) / count;
            path.draw_across(drawing, Area { y: (height + 12.0) * at as f64, height, ..stage });
        }
    }
    if stage.width >= NARROW && it.until_slow() == Some(SimDuration::ZERO) {
        drawing.text("mute centre", (stage.width * 0.66, 26.0), "Slow motion");
    }
    if moment.is_free && moment.replay().is_some() && (stage.width >= NARROW || it.runs.len() == 1) {
        let (name, text) = (
            flush_label(&moment.settings),
            if stage.width < NARROW { "Flush".to_owned() } else { flush_label(&moment.settings) },
        );
        link(drawing, (stage.width - 16.0, 24.0), [text, name], Action::FlushCache);
    }
}

/// The runs one above the other on a low stage.
pub(super) fn draw_low(it: &Cache, moment: &Moment, drawing: &mut Drawing, stage: Area) {
    let height = (stage.height + 6.0) / it.runs.len() as f64 - 6.0;
    for (at, run) in it.runs.iter().enumerate() {
        Path { it, run, moment }.draw_low(drawing, Area { y: (height + 6.0) * at as f64, height, ..stage });
    }
}

impl Path<'_> {
    /// Like [`Self::draw_across`], with one line under each part.
    fn draw_low(&self, drawing: &mut Drawing, panel: Area) {
        sheet(drawing, panel);
        drawing.text("label", (14.0, panel.y + 19.0), self.title());
        let (y, radius) = (panel.middle(), 34.0);
        let (entry, half) = ((panel.width * 0.44, y), (panel.height / 2.0 - 30.0).min(50.0));
        let store = Area::new(panel.right() - 130.0, y - 24.0, 118.0, 48.0);
        let before = Area::new(92.0, y - half, entry.0 - radius - 108.0, 2.0 * half);
        let behind = Area::new(entry.0 + radius + 20.0, y - half, store.x - entry.0 - radius - 38.0, 2.0 * half);
        drawing.text("label centre", (42.0, y - 3.0), "Readers");
        drawing.text("mute centre", (42.0, y + 13.0), self.read_rate());
        drawing.arrow((76.0, y), (entry.0 - radius - 6.0, y));
        drawing.arrow((entry.0 + radius + 6.0, y), (store.x - 4.0, y));
        let scales = self.draw_piles(drawing, [before, behind], [(88.0, y), (entry.0 - radius - 20.0, y)]);
        self.draw_entry(drawing, entry, radius);
        self.draw_store(drawing, store, 8);
        let centre = |area: Area| area.x + area.width / 2.0;
        drawing.text("label centre", (centre(store), store.y - 8.0), "Store");
        let captions = [
            (before, self.about_readers(scales[0], true)),
            (behind, self.about_queue(scales[1], true)),
            (store, self.about_store()),
        ];
        for (area, Caption { class, lines: [first, _] }) in captions {
            drawing.text(class, (centre(area), y + half + 18.0), first);
        }
    }

    fn title(&self) -> &'static str {
        match (self.run.is_coalescing, self.moment.settings.cache_coalescing) {
            (true, _) => "With coalescing",
            (false, true) => "Without coalescing",
            (false, false) => "A cache in front of a store",
        }
    }

    fn draw_across(&self, drawing: &mut Drawing, panel: Area) {
        sheet(drawing, panel);
        // The figures beside the stage are those of the run that coalesces.
        let title = format!("{}{}", self.title(), if self.run.is_coalescing { " (this run)" } else { "" });
        drawing.text("title", (panel.x + 20.0, panel.y + 29.0), title);
        let (y, half) = (panel.middle() + 3.0, (panel.height / 2.0 - 62.0).clamp(36.0, 80.0));
        let (entry, radius) = ((panel.width * 0.455, y), (half + 1.0).min(56.0));
        let store = Area::new(panel.right() - 146.0, y - 40.0, 128.0, 80.0);
        let before = Area::new(114.0, y - half, entry.0 - radius - 134.0, 2.0 * half);
        let behind = Area::new(entry.0 + radius + 36.0, y - half, store.x - entry.0 - radius - 66.0, 2.0 * half);
        drawing.text("strong centre", (50.0, y - 3.0), "Readers");
        drawing.text("mute centre", (50.0, y + 14.0), self.read_rate());
        drawing.arrow((86.0, y), (entry.0 - radius - 8.0, y));
        drawing.arrow((entry.0 + radius + 8.0, y), (store.x - 5.0, y));
        let scales = self.draw_piles(drawing, [before, behind], [(104.0, y), (entry.0 - radius - 24.0, y)]);
        self.draw_entry(drawing, entry, radius);
        self.draw_store(drawing, store, 4);
        let centre = |area: Area| area.x + area.width / 2.0;
        drawing.text(
            "strong centre",
            (entry.0, y - half - 15.0),
            if self.it.has_one_key { "Cache entry" } else { "Cache" },
        );
        drawing.text("strong centre", (centre(store), y - half - 15.0), "Store");
        let is_short = before.width < 200.0;
        let captions = [
            (centre(before), self.about_readers(scales[0], is_short)),
            (entry.0, self.about_entry()),
            (centre(behind), self.about_queue(scales[1], is_short)),
            (centre(store), self.about_store()),
        ];
        for (x, Caption { class, lines: [first, second] }) in captions {
            drawing.text(class, (x, y + half + 22.0), first);
            drawing.text("mute centre", (x, y + half + 39.0), second);
        }
    }

    fn draw_downwards(&self, drawing: &mut Drawing, panel: Area) {
        sheet(drawing, panel);
        let (x, width) = (panel.x + panel.width / 2.0, (panel.width - 16.0).min(240.0));
        let pile = |top: f64| Area::new(x - width / 2.0, top, width, 44.0);
        drawing.text("label centre", (x, 19.0), self.title());
        drawing.text("mute centre", (x, 36.0), format!("Readers: {}", self.read_rate()));
        drawing.arrow((x, 42.0), (x, 88.0));
        drawing.arrow((x, 188.0), (x, 238.0));
        let scales = self.draw_piles(drawing, [pile(44.0), pile(192.0)], [(x, 42.0), (x, 80.0)]);
        self.draw_entry(drawing, (x, 149.0), 34.0);
        self.draw_store(drawing, Area::new(x - 68.0, 264.0, 136.0, 40.0), 8);
        let captions = [
            (104.0, self.about_readers(scales[0], true)),
            (254.0, self.about_queue(scales[1], true)),
            (320.0, self.about_store()),
        ];
        for (y, Caption { class, lines: [first, _] }) in captions {
            drawing.text(class, (x, y), if y > 300.0 { format!("Store: {first}") } else { first });
        }
    }

    /// The reads per second that the settings ask for.
    fn reads_per_second(&self) -> f64 {
        let it = &self.moment.settings;
        f64::from(it.rate) * f64::from(it.reads) / 1e6 * f64::from(it.fan_out)
    }

    fn read_rate(&self) -> String {
        format!("≈{}/s", whole(self.reads_per_second()))
    }

    /// The largest pile in either run during the last ten seconds, or the one to expect when a single entry expires.
    fn largest_pile(&self) -> u32 {
        let piles = |run: &Run| {
            let records = (run.records.saturating_sub(100 * RECORDS)..run.records).map(|at| run.record(at));
            records.map(|it| it.queued.max(it.waiting)).max().unwrap_or(0)
        };
        let expected = 1.1 * self.reads_per_second() * seconds(self.moment.settings.service_time.0);
        self.it.runs.iter().map(piles).fold(if self.it.has_one_key { expected as u32 } else { 0 }, u32::max)
    }

    /// Draws the readers that wait at the cache, or else those on their `way` to it, and the store's queue. Returns how many
    /// each mark of the two piles stands for.
    fn draw_piles(&self, drawing: &mut Drawing, [before, behind]: [Area; 2], way: [Point; 2]) -> [f64; 2] {
        let (now, pitch) = (self.run.now(), if before.height < 50.0 { 7.0 } else { 10.0 });
        let most = self.largest_pile();
        let piles = [
            (Pile { count: now.waiting, most, pitch, class: "mark-slow", is_round: true }, before),
            (Pile { count: now.queued, most, pitch, class: "mark-failing", is_round: false }, behind),
        ];
        // With several keys, a queue comes and goes all the time, and its trough would flicker.
        let is_shown = [now.waiting > 0, now.queued > 0].map(|has_any| has_any || !self.it.has_one_key);
        let is_shown = [is_shown[0] && (self.run.is_coalescing || now.waiting > 0), is_shown[1]];
        if !is_shown[0] {
            self.draw_arrivals(drawing, way);
        }
        [0, 1].map(|at| if is_shown[at] { piles[at].0.draw(drawing, piles[at].1) } else { 1.0 })
    }

    /// Draws a few of the latest reads as dots that move with the playhead: hits are small and green, and misses larger.
    fn draw_arrivals(&self, drawing: &mut Drawing, [from, to]: [Point; 2]) {
        let records = if self.it.has_one_key { 1 } else { RECORDS };
        let [hits, misses] =
            [|it: CacheState| it.hits, |it: CacheState| it.misses].map(|count| self.run.recent(records, count));
        if self.run.recent(RECORDS, |it| it.hits + it.misses) == 0 {
            return;
        }
        let count = (((to.0 - from.0) + (to.1 - from.1)) / 30.0).ceil().max(2.0);
        let missing = match hits + misses {
            0 => f64::from(u8::from(self.run.current_expiry().is_some())),
            all => f64::from(misses) / f64::from(all),
        };
        let (shift, mut paths) = ((seconds(self.it.playhead.0) * 14.0).fract(), [String::new(), String::new()]);
        for at in 0..count as u32 {
            let (share, is_miss) = ((f64::from(at) + shift) / count, f64::from(at) + 0.5 < missing * count);
            let point = (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share);
            paths[usize::from(is_miss)] += &circle(point, if is_miss { 5.0 } else { 3.5 });
        }
        for (class, data) in ["solid tone-ok", "mark-slow"].into_iter().zip(paths) {
            drawing.path(class, data);
        }
    }

    /// The keys that are cached at the end of the latest whole sample.
    fn cached_keys(&self) -> u32 {
        self.run.samples[(self.run.records / RECORDS).max(1) - 1].details.cached_keys
    }

    /// Draws a ring that drains with the entry's time to live, or that is as full as the cache.
    fn draw_entry(&self, drawing: &mut Drawing, (x, y): Point, radius: f64) {
        let (it, left) = (&self.moment.settings, self.run.now().time_left);
        let (share, lines) = match self.it.has_one_key {
            true => {
                let text = if left.is_zero() { "0 s".to_owned() } else { duration(seconds(left.0)) };
                (left.0 as f64 / it.cache_ttl.0 as f64, ["TTL".to_owned(), text, format!("of {}", it.cache_ttl)])
            }
            false => {
                let cached = f64::from(self.cached_keys());
                (
                    cached / f64::from(it.keys),
                    ["Keys".to_owned(), whole(cached), format!("of {}", whole(it.keys.into()))],
                )
            }
        };
        drawing.path(if share > 0.0 { "plain-ring wide" } else { "second arc dashed" }, circle((x, y), radius));
        drawing.path(
            "second arc thick",
            if share > 0.0 { arc((x, y), radius, 0.0, share.min(1.0)) } else { String::new() },
        );
        let value = if radius < 38.0 { "strong centre" } else { "title centre" };
        for ((class, shift), text) in
            [("mute centre", -13.0), (value, 4.0), ("mute centre", 19.0)].into_iter().zip(lines)
        {
            drawing.text(class, (x, y + shift), text);
        }
    }

    /// How many threads of the store can serve reads.
    fn threads(&self) -> u32 {
        let (it, has_leaders) = (&self.moment.settings, self.moment.scenario.has_leaders());
        let nodes = if has_leaders && it.balancing == Balancing::Leader { 1 } else { it.nodes };
        (it.threads * nodes * self.moment.shards.len() as u32).max(self.run.now().busy_threads)
    }

    /// Draws a ring for each of the store's first threads, which fills as its query runs.
    fn draw_store(&self, drawing: &mut Drawing, area: Area, columns: usize) {
        let (now, count) = (self.run.now(), (self.threads() as usize).min(THREADS_RECORDED));
        let (columns, rows) = (columns.min(count), count.div_ceil(columns));
        let pitch = ((area.width - 12.0) / columns as f64).min(30.0);
        let centre = |at: usize| {
            let [column, row] =
                [(at % columns, columns), (at / columns, rows)].map(|(at, of)| at as f64 - (of - 1) as f64 / 2.0);
            (area.x + area.width / 2.0 + pitch * column, area.middle() + pitch * row)
        };
        let (radius, busy) = (pitch * 0.33, (now.busy_threads as usize * count).div_ceil(self.threads() as usize));
        drawing.path("sheet", rectangle(area, 12.0));
        drawing.path("ring", (0..count).map(|at| circle(centre(at), radius)).collect());
        let progress = |at: usize| arc(centre(at), radius, 0.0, f64::from(now.progress[at].max(6)) / 100.0);
        drawing.path("working", (0..busy).map(progress).collect());
    }

    fn about_readers(&self, scale: f64, is_short: bool) -> Caption {
        let (now, run) = (self.run.now(), self.run);
        let lines = match run.current_expiry() {
            _ if now.waiting > 0 => {
                let who = format!("{} {}", counted(now.waiting.into(), "reader"), verb(now.waiting, "waits", "wait"));
                let reason = if self.it.has_one_key { "all for the same query" } else { "one query for each key" };
                [
                    if is_short { who } else { who + " at the cache" },
                    if scale > 1.0 { format!("one dot is {}", whole(scale)) } else { reason.to_owned() },
                ]
            }
            Some(expiry) => {
                let misses = format!("{} {}", whole(expiry.misses.into()), verb(expiry.misses, "miss", "misses"));
                let within = duration(seconds(self.it.playhead.since(expiry.began_at).0));
                let each = if run.is_coalescing { "" } else { "each runs its own query" };
                [if is_short { misses } else { format!("{misses} in {within}") }, each.to_owned()]
            }
            None if self.it.has_one_key => ["Every read hits".to_owned(), String::new()],
            None => {
                let misses = run.recent(10 * RECORDS, |it| it.misses);
                let text = format!("{} {}", whole(misses.into()), verb(misses, "miss", "misses"));
                if is_short { [text + " in 1 s", String::new()] } else { [text, "in the last second".to_owned()] }
            }
        };
        Caption { class: "strong centre", lines }
    }

    fn about_entry(&self) -> Caption {
        let text = match self.run.current_expiry() {
            _ if !self.it.has_one_key => "",
            Some(expiry) if expiry.has_run_out => "Expired",
            Some(_) => "Missing",
            None => "Cached",
        };
        Caption { class: "strong centre", lines: [text.to_owned(), String::new()] }
    }

    fn about_queue(&self, scale: f64, is_short: bool) -> Caption {
        let (now, it) = (self.run.now(), &self.moment.settings);
        let are_identical = self.it.has_one_key && it.reads == 1_000_000;
        let capacity = f64::from(self.threads()) / seconds(it.service_time.0);
        let note = if scale > 1.0 {
            format!("one square is {}", whole(scale))
        } else {
            format!("the store does ≈{} a second", whole(capacity))
        };
        let (class, lines) = match now.queued {
            0 if are_identical && now.busy_threads > 0 && !is_short => {
                ("strong centre good", [format!("{}, no queue", queries(now.busy_threads)), String::new()])
            }
            0 => ("strong centre good", ["No queue".to_owned(), String::new()]),
            count if is_short => ("strong centre bad", [format!("{} queued", whole(count.into())), note]),
            count @ 2.. if are_identical => {
                ("strong centre bad", [format!("{} identical queries queued", whole(count.into())), note])
            }
            count => ("strong centre bad", [format!("{} queued", counted(count.into(), "request")), note]),
        };
        Caption { class, lines }
    }

    fn about_store(&self) -> Caption {
        let (busy, all) = (self.run.now().busy_threads, self.threads());
        let lines = [
            format!("{} of {} busy", whole(busy.into()), whole(all.into())),
            format!("{} a query", self.moment.settings.service_time),
        ];
        Caption { class: if busy == all { "strong centre bad" } else { "strong centre good" }, lines }
    }
}

/// The entry, and the pile on one side of it.
pub(super) fn draw_thumbnail(it: &Cache, moment: &Moment, drawing: &mut Drawing, card: Area) {
    let path = Path { it, run: &it.runs[0], moment };
    let (y, now) = (card.middle(), path.run.now());
    drawing.arrow((10.0, y), (34.0, y));
    drawing.path("second arc dashed", circle((60.0, y), 20.0));
    drawing.arrow((86.0, y), (card.width - 42.0, y));
    let pile = Pile { count: now.queued, most: 0, pitch: 7.0, class: "mark-failing", is_round: false };
    pile.draw(drawing, Area::new(94.0, y - 30.0, card.width - 146.0, 60.0));
    path.draw_store(drawing, Area::new(card.width - 40.0, y - 30.0, 34.0, 60.0), 2);
}
