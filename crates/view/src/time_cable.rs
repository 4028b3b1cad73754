//! The cable: a run as a cable with a strand for each server. It splits where the network is cut, takes the colours of what each side
//! holds, and joins where it is mended; what people were told hangs on it. A pure function of what may be shown of the run. Owns
//! places, in CSS pixels; knows nothing of the DOM.

mod answers;
mod bundle;
mod groups;
mod labels_below;
mod scale;
mod strand_colours;

pub(crate) use answers::place as place_answers;
pub use answers::{Answer, rows, wrong};
pub use bundle::Strand;
pub use groups::{Grouping, groupings};
pub use labels_below::{Mark, Word, moment};
pub use scale::Scale;
pub use strand_colours::{Tint, Tints};

use netsplit_sim::base::{OpId, SimTime};
use netsplit_sim::protocol::{Key, Value};

use crate::chronicle::{Chronicle, Stamp};
use crate::describe::Names;
use crate::playback::Playback;
use crate::stage::SeenBy;
use bundle::Bundle;

/// What may be shown of a run, and to whom.
#[derive(Clone, Copy)]
pub struct Sight<'a> {
    pub chronicle: &'a Chronicle,
    pub names: Names<'a>,
    /// What the keys held in the beginning.
    pub data: &'a [(Key, Value)],
    /// The number of records that may be shown.
    pub known: u64,
    /// The time that they reach.
    pub through: SimTime,
    pub seen_by: SeenBy,
    /// Requests with wrong answers.
    pub wrong: &'a [OpId],
    /// Whether the scenario cuts something later: the cable then keeps room for it.
    pub is_cut_to_come: bool,
}

/// The room that the cable has.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    pub width: f64,
    /// Whether it is that of a phone.
    pub is_small: bool,
}

/// The cable as it is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cable {
    pub size: Size,
    /// The strands, one for each colour.
    pub strands: Vec<Strand>,
    /// The thickness of a strand.
    pub thickness: f64,
    /// The strands beyond the question mark.
    pub tail: String,
    /// The upper and the lower edge of the cable where an answer hangs.
    pub edges: Vec<[f64; 2]>,
    /// Where nobody knows yet what stays.
    pub question: Option<f64>,
    /// Where the network is cut.
    pub cuts: Vec<(f64, f64)>,
    pub answers: Vec<Answer>,
    /// Whose answers are above and below.
    pub people: [String; 2],
    pub words: Vec<Word>,
}

impl<'a> Sight<'a> {
    /// All that was ever run of a branch or, while an outcome is hidden, all up to the cursor.
    #[must_use]
    pub fn of(playback: &'a Playback, seen_by: SeenBy, hides_outcomes: bool) -> Self {
        let session = playback.session();
        let (known, through) = match hides_outcomes {
            true => (playback.seen(), session.now().time),
            false => (playback.known(), session.furthest().now().time),
        };
        let config = session.cluster().config();
        let is_cut_to_come = config.schedule.iter().any(|(time, command)| *time > through && command.is_cut());
        let (chronicle, names, data) = (playback.chronicle(), Names::new(config), &*config.data);
        Self { chronicle, names, data, known, through, seen_by, wrong: &[], is_cut_to_come }
    }

    pub(crate) fn knows(&self, stamp: &Stamp) -> bool {
        stamp.record.0 < self.known
    }
}

impl Size {
    /// The height without the words below.
    #[must_use]
    pub fn height(self) -> f64 {
        if self.is_small { 104.0 } else { 108.0 }
    }

    pub fn middle(self) -> f64 {
        if self.is_small { 52.0 } else { 54.0 }
    }
}

impl Cable {
    /// The cable with its scale, which also places the cursor. `measure` is the width of a text in the labels' font.
    #[must_use]
    pub fn of(sight: &Sight<'_>, size: Size, marks: &[Mark], measure: &dyn Fn(&str) -> f64) -> (Self, Scale) {
        let groupings = groupings(sight);
        if groupings[0].groups.is_empty() {
            return Default::default();
        }
        let scale = Scale::of(sight, &groupings);
        let tints = Tints::of(sight, &groupings);
        let x = |time: SimTime| scale.share(time) * size.width;
        let question = question(&groupings, &tints, x(sight.through), size);
        let bundle = Bundle::new(&groupings, &x, question, size);
        let cuts = groupings.iter().enumerate().filter(|(_, it)| it.is_parted()).map(|(at, it)| {
            let end = groupings.get(at + 1).map_or(question.unwrap_or(size.width), |next| x(next.from));
            (x(it.from), end)
        });
        let people = answers::people(sight, &groupings);
        // On a phone, there is no room for names.
        let named = people.each_ref().map(|name| if size.is_small { 0.0 } else { measure(name) });
        let answers = answers::place(sight, &tints, &rows(&groupings), named, size.width, &x, measure);
        let cable = Self {
            size,
            strands: bundle.strands(&tints, &x),
            thickness: bundle.thickness,
            tail: bundle.tail(),
            question,
            cuts: cuts.collect(),
            edges: answers.iter().map(|answer| bundle.edges(answer.x)).collect(),
            answers,
            people,
            words: labels_below::place(sight, &groupings, marks, size, &x, measure),
        };
        (cable, scale)
    }
}

/// While values compete, nobody knows which one stays once the cable is mended.
fn question(groupings: &[Grouping], tints: &Tints, end: f64, size: Size) -> Option<f64> {
    let is_open = groupings.last().is_some_and(Grouping::is_parted) && tints.compete();
    let margin = if size.is_small { 45.0 } else { 128.0 };
    is_open.then(|| (size.width - margin).max(end + 24.0).min(size.width - 17.0))
}
