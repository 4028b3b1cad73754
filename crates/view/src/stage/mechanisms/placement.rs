//! Finds room on the stage for each mechanism, in its full form or a smaller one. What fits nowhere is left out, rather
//! than cover a node or a client.

use netsplit_sim::base::{NodeId, NodeSet};

use super::{
    Callout, ComparedLogs, Mechanisms, MergeCard, MergePlace, NodeLog, NodeTag, SideNote, StepDown, Tally, TallyState,
    TallySubject, Tone,
};
use crate::facts::RivalryKind;
use crate::layout::{Layout, Point, Rect};

/// Measures a text in pixels, given its font size and whether it is bold.
pub type Measure<'a> = &'a dyn Fn(&str, f32, bool) -> f32;

/// A stage that is narrower than this, as on a phone, has room for one explanation and no more.
const NARROW_WIDTH: f32 = 520.0;

/// A narrow stage that is lower than this is one of two in a comparison, or a small embed.
const LOW_HEIGHT: f32 = 280.0;

/// The height of the card with two logs where room is short.
const LOW_LOGS: f32 = 76.0;

/// How far a tag or log may be pushed from its place beside a node before it would seem to belong to another.
const MAX_SHIFT: f32 = 30.0;

/// One thing that is drawn above the stage.
#[derive(Clone, Debug, PartialEq)]
pub enum Overlay<'a> {
    Merge(&'a MergeCard, MergePlace),
    /// What a side of a partition can do: a title, the line under it (empty if there is no room), and the title's tone.
    Side(String, String, Tone),
    /// The two logs at a step-down.
    Logs(&'a StepDown, &'a ComparedLogs),
    /// The later term, on its way from the first point to the second.
    Term(&'a StepDown, Point, Point),
    /// The crown that a leader loses.
    Crown(&'a StepDown),
    /// The verdict on two leaders or the name of a failure, its reason (empty if there is no room), and whether it is bad news.
    Stamp(&'static str, &'a str, bool),
    Log(&'a NodeLog),
    Tag(&'a NodeTag),
    /// A side's note, as the bold and the plain part that fit.
    Note(&'a SideNote, &'a str, &'a str),
    /// The label on the seam of a partition that has healed, with the number of the move that healed it.
    Healed(Option<usize>),
}

/// The overlays that have been placed so far.
struct Placer<'a, 'b> {
    layout: &'b Layout,
    measure: Measure<'b>,
    taken: Vec<Rect>,
    placed: Vec<(Rect, Overlay<'a>)>,
}

impl Mechanisms {
    /// Places everything that is on show, the most important first. `seam_top` is where a healed tear began.
    #[must_use]
    pub fn place<'a>(
        &'a self,
        layout: &Layout,
        seam_top: Option<Point>,
        measure: Measure<'_>,
    ) -> Vec<(Rect, Overlay<'a>)> {
        let mut placer = Placer { layout, measure, taken: Vec::new(), placed: Vec::new() };
        let (is_small, is_narrow) = (layout.is_small(), layout.size.width < NARROW_WIDTH);
        let is_inset = is_narrow && !layout.is_tall && layout.size.height < LOW_HEIGHT;
        if let Some((card, (rect, place))) = self.merge.as_ref().and_then(|it| Some((it, it.place(layout, measure)?))) {
            placer.add(Some(rect), Overlay::Merge(card, place));
        }
        self.step_down.iter().for_each(|step| placer.add_step_down(step));
        self.side_tallies.iter().for_each(|tally| placer.add_side(tally.nodes, tally.words()));
        // The marks of a move would push the logs away from their nodes. So the logs come first, or are left out.
        let has_logs_first = !is_small && !is_narrow && !layout.is_crowded() && self.marks.has_moves;
        placer.add_logs(self.logs.iter().filter(|_| has_logs_first));
        self.marks.tags.iter().for_each(|tag| placer.add_tag(tag, true));
        self.marks.callout.iter().for_each(|callout| placer.add_callout(callout));
        if let Some((rivalry, (name, reason))) = self.rivalry.zip(self.stamp()) {
            let is_split = rivalry.kind == RivalryKind::SplitBrain;
            if is_split || !is_small && self.side_tallies.is_empty() {
                placer.add_stamp(name, reason, is_split);
            }
        }
        // Where room is short, the notes say what a side's tally would, and a read that went well needs no explaining.
        let is_spared = |tally: &Tally| {
            let is_minor = self.rivalry.is_some() || tally.subject == TallySubject::Reach;
            let is_routine =
                tally.subject == TallySubject::Read && tally.has_leader && tally.state == TallyState::Reached;
            is_inset && is_routine || !self.side_notes.is_empty() && (is_small || is_narrow && (is_minor || is_routine))
        };
        // Pips show a count that is going well.
        let needs_words = |tally: &Tally| {
            tally.op.is_some()
                && (tally.state == TallyState::Stuck || tally.needed <= 1 || tally.words().2 == Tone::Bad)
        };
        for tally in self.tallies.iter().filter(|tally| needs_words(tally) && !is_spared(tally)) {
            let side = layout.pieces.iter().find(|piece| piece.nodes.contains(tally.node));
            side.inspect(|side| placer.add_side(side.nodes, tally.words()));
        }
        if !is_small {
            // The logs of two rivals stand for those of their followers.
            let rivals = self.rivalry.filter(|_| is_narrow || layout.is_crowded() || layout.size.height < LOW_HEIGHT);
            let logs = self.logs.iter().filter(|log| rivals.is_none_or(|it| [it.old, it.new].contains(&log.node)));
            placer.add_logs(logs.filter(|_| !self.marks.has_moves));
            let tags = self.tags.iter().filter(|tag| self.logs.is_empty() && (!is_narrow || tag.hue.is_some()));
            tags.for_each(|tag| placer.add_tag(tag, layout.size.height < LOW_HEIGHT));
        }
        if !is_narrow || self.merge.is_none() {
            self.side_notes.iter().for_each(|note| placer.add_note(note));
        }
        let number = self.marks.heal.map(|(number, _)| number);
        let size = (measure("Healed", 12.0, number.is_some()) + 42.0, if number.is_some() { 28.0 } else { 22.0 });
        placer.add(seam_top.and_then(|top| placer.free_near(top, size)), Overlay::Healed(number));
        placer.placed
    }
}

impl<'a> Placer<'a, '_> {
    /// Adds an overlay if it has a place. Returns whether it has.
    fn add(&mut self, rect: Option<Rect>, overlay: Overlay<'a>) -> bool {
        let Some(rect) = rect else { return false };
        self.taken.push(rect);
        self.placed.push((rect, overlay));
        true
    }

    /// A free place of this size whose centre is close to `wish`.
    fn free_near(&self, wish: Point, size: (f32, f32)) -> Option<Rect> {
        self.layout.free_rect(wish, size, &self.taken).filter(|rect| rect.centre().distance(wish) <= MAX_SHIFT)
    }

    /// A free place that is nearer to a node than to any other, in the first of these directions that has one.
    fn beside(&self, node: NodeId, size: (f32, f32), directions: [(f32, f32); 4]) -> Option<Rect> {
        let place = self.layout.node(node)?;
        let is_nearest = |rect: &Rect| {
            let distance = |centre: Point| rect.clamp(centre).distance(centre);
            self.layout.nodes.iter().all(|other| distance(other.centre) >= distance(place.centre))
        };
        let (across, down) = (place.radius + 10.0 + size.0 / 2.0, place.radius + 10.0 + size.1 / 2.0);
        directions.into_iter().find_map(|(x, y)| {
            self.free_near(place.centre.plus(Point::new(x * across, y * down)), size).filter(is_nearest)
        })
    }

    /// The place directly above or below a node, with its centre `down` from the node's, if nothing else is there. It may
    /// touch the ring of a disc.
    fn attached(&self, node: NodeId, size: (f32, f32), down: f32) -> Option<Rect> {
        let layout = self.layout;
        let rect = Rect::around(layout.node(node)?.centre.plus(Point::new(0.0, down)), size.0, size.1);
        let others = layout.occupied_with(|it| Rect::around(it.centre, 2.0 * it.radius, 2.0 * it.radius));
        let mut blocked = others.into_iter().chain(self.taken.iter().copied());
        let stage = Rect::new(4.0, 4.0, layout.size.width - 8.0, layout.size.height - 8.0);
        (rect.is_within(stage) && !blocked.any(|other| other.overlaps(rect))).then_some(rect)
    }

    /// Places the verdict on two leaders, drawn like a rubber stamp: `name` with its `reason`, or `name` alone if space
    /// is short. `is_split` says whether the verdict is split brain.
    fn add_stamp(&mut self, name: &'static str, reason: &'static str, is_split: bool) {
        let width = (self.measure)(name, if is_split { 20.0 } else { 15.0 }, true) + 26.0;
        let has_room = !self.layout.is_tall && !self.layout.is_small();
        let full = has_room.then_some(((width.max(138.0), if is_split { 80.0 } else { 72.0 }), reason));
        let small = (((self.measure)(name, 14.0, true) + 22.0, 28.0), "");
        // Tokens travel on the links that are intact, so it covers one only if it must.
        let off_links = [self.layout.line_rects(), self.taken.clone()].concat();
        let clear = full
            .into_iter()
            .chain([small])
            .find_map(|(size, reason)| Some((self.layout.stamp_rect(size, &off_links)?, reason)));
        let anywhere = || Some((self.layout.stamp_rect(small.0, &self.taken)?, ""));
        if let Some((rect, reason)) = clear.or_else(anywhere) {
            self.add(Some(rect), Overlay::Stamp(name, reason, is_split));
        }
    }

    /// Places the name of a failure beside its node: with its reason, or else without.
    fn add_callout(&mut self, Callout { node, name, reason }: &'a Callout) {
        let full = ((self.measure)(name, 20.0, true).max((self.measure)(reason, 12.0, false)) + 32.0, 68.0);
        let forms = [(full, reason.as_str()), (((self.measure)(name, 14.0, true) + 28.0, 34.0), "")];
        for (size, reason) in forms.into_iter().skip(usize::from(self.layout.size.width < NARROW_WIDTH)) {
            let rect = self.beside(*node, size, [(0.0, 1.1), (0.0, -1.3), (1.0, 0.0), (-1.0, 0.0)]);
            let anywhere = || self.layout.free_rect(self.layout.node(*node)?.centre, size, &self.taken);
            let room = if reason.is_empty() { rect.or_else(anywhere) } else { rect };
            if self.add(room.map(|it| it.grown(-3.0, -3.0)), Overlay::Stamp(name, reason, true)) {
                return;
            }
        }
    }

    /// Docks the words about a side in a corner of its paper, without their second line if room is short.
    fn add_side(&mut self, side: NodeSet, (title, detail, tone): (String, String, Tone)) {
        let width = (self.measure)(&title, 14.0, true).max((self.measure)(&detail, 13.0, false)) + 30.0;
        let is_narrow = self.layout.size.width < NARROW_WIDTH;
        let full = (!is_narrow && !detail.is_empty()).then_some(((width, 50.0), detail));
        let small = (((self.measure)(&title, 12.0, true) + 18.0, 26.0), String::new());
        // A full disc has its node's name on its lower edge.
        let names =
            self.layout.nodes.iter().map(|it| Rect::around(it.centre.plus(Point::new(0.0, it.radius)), 24.0, 18.0));
        let taken: Vec<Rect> = names.chain(self.taken.iter().copied()).collect();
        for (size, detail) in full.into_iter().chain([small]) {
            if self.add(self.layout.docked_rect(side, size, &taken), Overlay::Side(title.clone(), detail, tone)) {
                return;
            }
        }
    }

    /// Places the term that deposes a leader, its crown, and the card with both logs.
    fn add_step_down(&mut self, step: &'a StepDown) {
        let Some((old, new)) = self.layout.node(step.node).zip(self.layout.node(step.sender)) else { return };
        let way = old.centre.minus(new.centre).unit();
        let (from, to) = (new.centre.plus(way.times(new.radius)), old.centre.minus(way.times(old.ring_radius())));
        let pill = Rect::around(from.towards(to, 0.5), 92.0, 34.0);
        let middle = self.layout.sheet().centre();
        let outwards = if old.centre.x < middle.x { -1.0 } else { 1.0 };
        let fallen = old.centre.plus(Point::new(outwards * (old.radius + 60.0), -0.4 * old.radius));
        // The crown comes first, so that it stays where it fell while the others change.
        self.add(self.layout.free_rect(fallen, (44.0, 44.0), &[]), Overlay::Crown(step));
        let mut has_room = true;
        if let Some(logs) = &step.logs {
            let cells = usize::from(logs.common.is_some()) + logs.own.len().max(logs.replacements.len());
            let width = 92.0 + 39.0 * cells as f32;
            // The card keeps clear of the arrow. Where there isn't room for both, the card says more.
            let along = (0..=12_u8).map(|step| Rect::around(from.towards(to, f32::from(step) / 12.0), 12.0, 12.0));
            let taken: Vec<Rect> = along.chain([pill]).chain(self.taken.iter().copied()).collect();
            let wish = middle.towards(old.centre, 0.2);
            let card = self.layout.free_rect(wish, (width, 88.0), &taken);
            // Far from the old leader, the card would seem to belong to another node.
            let near = card.filter(|it| it.clamp(old.centre).distance(old.centre) < 3.5 * old.radius);
            let attach = |y: f32| {
                let rect = self.attached(step.node, (width, LOW_LOGS), y - old.centre.y)?;
                (!taken.iter().any(|it| it.overlaps(rect))).then_some(rect)
            };
            let offset = LOW_LOGS / 2.0 + 3.0;
            let card = near
                .or_else(|| attach(old.outline.y - offset))
                .or_else(|| attach(old.outline.bottom() + offset))
                .or(card);
            let low = self.layout.middle_rect((width, LOW_LOGS), &[]).filter(|_| card.is_none());
            has_room = low.is_none();
            self.add(card.or(low), Overlay::Logs(step, logs));
        }
        self.add(has_room.then_some(pill), Overlay::Term(step, from, to));
    }

    /// Places the leaders' logs, and the followers' only if those all have room. Otherwise a leader would seem to have none.
    fn add_logs(&mut self, logs: impl Iterator<Item = &'a NodeLog>) {
        let (leaders, followers): (Vec<_>, Vec<_>) = logs.partition(|log| log.is_leaders);
        let placed = leaders.iter().filter(|log| self.add_log(log)).count();
        if placed == leaders.len() {
            followers.into_iter().for_each(|log| _ = self.add_log(log));
        }
    }

    /// Places a node's row of log entries below the node, or else on any side of it that has room.
    fn add_log(&mut self, log: &'a NodeLog) -> bool {
        let size = (log.entries.iter().map(|cell| if cell.is_wide() { 44.0 } else { 30.0 }).sum::<f32>() - 2.0, 32.0);
        let below = self.layout.node(log.node).and_then(|it| self.attached(log.node, size, it.radius + 25.0));
        let rect = below.or_else(|| self.beside(log.node, size, [(0.0, 1.0), (1.0, 0.0), (-1.0, 0.0), (0.0, -1.0)]));
        self.add(rect, Overlay::Log(log))
    }

    /// Places a tag on the side of its node that faces away from the links. With `prefers_top`, a replaced value goes above it.
    fn add_tag(&mut self, tag: &'a NodeTag, prefers_top: bool) {
        let Some((centre, radius)) = self.layout.node(tag.node).map(|it| (it.centre, it.radius)) else { return };
        let width = (self.measure)(tag.text, 12.0, false) + (self.measure)(&tag.strong, 13.0, true) + 18.0;
        let out = if centre.x < self.layout.size.width / 2.0 { -1.0 } else { 1.0 };
        let (down, directions) = match centre.y < 0.4 * self.layout.size.height {
            true => (-1.0, [(out, 0.0), (0.0, -1.0), (0.0, 1.0), (-out, 0.0)]),
            false => (1.0, [(0.0, 1.0), (out, 0.0), (-out, 0.0), (0.0, -1.0)]),
        };
        // A replaced value touches the disc that held it.
        let down = if prefers_top { -1.0 } else { down };
        let attach = |down: f32| self.attached(tag.node, (width + 4.0, 24.0), down * (radius + 12.5));
        let touching = tag.hue.and_then(|_| attach(down).or_else(|| attach(-down)));
        self.add(touching.or_else(|| self.beside(tag.node, (width, 22.0), directions)), Overlay::Tag(tag));
    }

    /// Places the note on one side of a partition: its long wording if that fits, otherwise its short one, or not at
    /// all.
    fn add_note(&mut self, note: &'a SideNote) {
        let long = (!self.layout.is_small()).then_some((note.strong.as_str(), note.text.as_str()));
        let forms = || long.into_iter().chain(note.short.as_ref().map(|(strong, text)| (strong.as_str(), *text)));
        let size = |strong, text| ((self.measure)(strong, 13.0, true) + (self.measure)(text, 13.0, false), 19.0);
        // A line across most of a phone's stage belongs to no side.
        let sized = forms().map(|(strong, text)| (strong, text, size(strong, text)));
        let forms: Vec<_> = sized.filter(|(.., size)| size.0 <= 0.5 * self.layout.size.width).collect();
        // It crosses a link only if no wording has room elsewhere.
        for taken in [[self.layout.line_rects(), self.taken.clone()].concat(), self.taken.clone()] {
            for (strong, text, size) in forms.iter().copied() {
                if self.add(self.layout.label_rect(note.nodes, size, &taken), Overlay::Note(note, strong, text)) {
                    return;
                }
            }
        }
        // On a crowded side, the short form takes two lines.
        if let Some((strong, text)) = note.short.as_ref().filter(|_| self.layout.is_small()) {
            let size = ((self.measure)(strong, 13.0, true).max((self.measure)(text, 13.0, false)), 32.0);
            self.add(self.layout.label_rect(note.nodes, size, &self.taken), Overlay::Note(note, strong, text));
        }
    }
}
