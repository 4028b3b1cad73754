//! The board on which a design is assembled: its parts, its unset choices, and the palette.

mod cards;
mod faults;
mod price;
mod store;

use std::collections::BTreeSet;

use netsplit_load::application::AppSetting;

use super::shuffle::shuffled;
use super::words::{capital, counted, plural, whole};
use super::{Design, DesignQuestion, Opening, Slot, USUAL_LOAD};
pub use cards::{Board, BoardCard, BoardSetting, Tile};
pub use price::Price;

/// A design that may be incomplete.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// The option of each choice, if it is set. A part that isn't on the board has its `absent` option.
    pub options: Vec<Option<u8>>,
    /// The parts that every design needs, such as the store, which are on the board.
    pub slots: BTreeSet<Slot>,
}

/// Something in the palette.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Piece {
    /// A part that every design needs.
    Slot(Slot),
    /// An option of a choice that has an `absent` one.
    Option(usize, u8),
}

/// What selecting something in the palette does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    Add,
    /// It replaces another option of its choice.
    Swap,
    Remove,
}

/// A card in the palette.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PaletteItem {
    pub piece: Piece,
    pub slot: Slot,
    pub name: String,
    /// Its price, such as "2 nodes per shard".
    pub nodes: String,
    pub action: Action,
    /// Whether it adds brokers or replicas, which decides its icon.
    pub is_replicated: bool,
}

impl DesignQuestion {
    /// The parts that every design needs: the store, and whatever has a choice that is always there.
    fn needed_slots(&self) -> BTreeSet<Slot> {
        let is_optional = |slot: Slot| self.choices.iter().any(|it| it.slot == slot && it.absent.is_some());
        let slots = self.choices.iter().filter(|it| it.when.is_empty() && !is_optional(it.slot)).map(|it| it.slot);
        slots.filter(|it| *it != Slot::Clients).chain([Slot::Store]).collect()
    }

    /// The label of the way that reads take around a part. `None` if they pass through it, or the question has none.
    pub(super) fn bypass(&self, slot: Slot, trial: usize) -> Option<String> {
        let mut settings = self.trials.iter().map(|it| &it.changes).chain([&self.setup.changes]).flat_map(|it| &it.app);
        let has_readers = settings.any(|(setting, count)| *setting == AppSetting::Readers && *count > 0);
        (has_readers && matches!(slot, Slot::Queue | Slot::Coordinator))
            .then(|| format!("{} skip it", capital(&plural(&self.trials[trial].words.reader, 2))))
    }

    /// A complete design as a draft. The choices that it hides are unset, so that they are asked if a change opens them.
    #[must_use]
    pub fn draft_of(&self, design: &Design) -> Draft {
        let options = (0..self.choices.len()).map(|at| self.is_open(design, at).then_some(design.0[at]));
        Draft { options: options.collect(), slots: self.needed_slots() }
    }

    /// The board that a candidate begins with.
    #[must_use]
    pub fn opening_draft(&self) -> Draft {
        let options = self.choices.iter().map(|it| it.absent).collect();
        match self.opening {
            Some(Opening::Start) => self.draft_of(&self.start()),
            Some(Opening::Parts) => Draft { options, slots: self.needed_slots() },
            Some(Opening::Empty) | None => Draft { options, slots: BTreeSet::new() },
        }
    }

    /// Whether a choice's part is on the board, and the choices that it depends on are set so that it applies.
    #[must_use]
    pub fn is_on_board(&self, draft: &Draft, choice: usize) -> bool {
        let it = &self.choices[choice];
        let holds = |(other, any): &(usize, Vec<u8>)| {
            draft.options[*other].is_some_and(|option| any.contains(&option)) && self.is_asked(draft, *other, true)
        };
        self.is_asked(draft, choice, false) && it.when.iter().all(holds)
    }

    /// Whether a choice's part is on the board. With `or_absent`, deciding against a part counts too.
    fn is_asked(&self, draft: &Draft, choice: usize, or_absent: bool) -> bool {
        let it = &self.choices[choice];
        let is_absent = it.absent.is_some() && draft.options[choice] == it.absent;
        match or_absent {
            true => is_absent || self.is_on_board(draft, choice),
            false => !is_absent && (draft.slots.contains(&it.slot) || !self.needed_slots().contains(&it.slot)),
        }
    }

    /// The choices on the board that are still unset, from left to right.
    #[must_use]
    pub fn unset(&self, draft: &Draft) -> Vec<usize> {
        let mut all: Vec<usize> =
            (0..self.choices.len()).filter(|at| draft.options[*at].is_none() && self.is_on_board(draft, *at)).collect();
        netsplit_sim::base::sort_by_key(&mut all, |at| self.choices[*at].slot);
        all
    }

    /// The design, or what the draft still lacks: "add the store", or "3 choices left".
    pub fn complete(&self, draft: &Draft) -> Result<Design, String> {
        match (self.needed_slots().difference(&draft.slots).next(), self.unset(draft).len()) {
            (Some(slot), _) => Err(format!("add the {}", slot.word())),
            (None, 0) => {
                Ok(Design(self.choices.iter().zip(&draft.options).map(|(it, own)| own.unwrap_or(it.start)).collect()))
            }
            (None, count) => Err(format!("{} left", counted(count as u32, "choice"))),
        }
    }

    /// The design that is drawn and priced for a draft, in which each unset choice has the option with the fewest nodes.
    fn cheapest(&self, draft: &Draft) -> Design {
        let mut design =
            Design(self.choices.iter().zip(&draft.options).map(|(it, own)| own.unwrap_or(it.start)).collect());
        for at in (0..self.choices.len()).filter(|at| draft.options[*at].is_none()) {
            let options = 0..self.choices[at].options.len() as u8;
            design.0[at] = options.min_by_key(|option| self.nodes(&design.with(at, *option))).unwrap_or(0);
        }
        design
    }

    /// The options of a choice in the order of an attempt. Numbers keep theirs, and the palette removes a part.
    #[must_use]
    pub fn option_order(&self, choice: usize, seed: u32) -> Vec<u8> {
        let (it, all) = (&self.choices[choice], 0..self.choices[choice].options.len() as u8);
        let mut order = if it.counts.is_some() { all.collect() } else { shuffled(all, seed, 1_000 + choice) };
        netsplit_sim::base::sort_by_key(&mut order, |option| Some(*option) == it.absent);
        order
    }

    /// The parts that can be added or removed, by name. The parts that every design needs are there only `with_needed`.
    #[must_use]
    pub fn palette(&self, draft: &Draft, with_needed: bool) -> Vec<PaletteItem> {
        let mut items = Vec::new();
        for slot in self.needed_slots().into_iter().filter(|_| with_needed && self.opening == Some(Opening::Empty)) {
            let action = if draft.slots.contains(&slot) { Action::Remove } else { Action::Add };
            let (piece, name) = (Piece::Slot(slot), slot.meaning().to_owned());
            items.push(PaletteItem { piece, slot, name, nodes: self.price_of(piece).0, action, is_replicated: false });
        }
        for (at, choice) in self.choices.iter().enumerate().filter(|(_, it)| it.absent.is_some()) {
            for (option, it) in (0..).zip(&choice.options).filter(|(option, _)| Some(*option) != choice.absent) {
                let action = match draft.options[at] {
                    own if own == Some(option) => Action::Remove,
                    own if own == choice.absent => Action::Add,
                    _ => Action::Swap,
                };
                let piece = Piece::Option(at, option);
                let (nodes, is_replicated) = self.price_of(piece);
                items.push(PaletteItem {
                    piece,
                    slot: choice.slot,
                    name: it.label.clone(),
                    nodes,
                    action,
                    is_replicated,
                });
            }
        }
        netsplit_sim::base::sort_by_key(&mut items, |it| it.name.clone());
        items
    }

    /// Adds a part to a draft, or removes it if it is there. A part of the store brings the store with it.
    pub fn toggle(&self, draft: &mut Draft, piece: Piece) {
        match piece {
            Piece::Slot(slot) if !draft.slots.insert(slot) => _ = draft.slots.remove(&slot),
            Piece::Slot(_) => {}
            Piece::Option(at, option) if draft.options[at] == Some(option) => {
                draft.options[at] = self.choices[at].absent
            }
            Piece::Option(at, option) => {
                draft.options[at] = Some(option);
                draft.slots.extend(self.needed_slots().get(&self.choices[at].slot));
            }
        }
    }

    /// The headline above the board.
    #[must_use]
    pub fn task(&self) -> String {
        match self.opening {
            _ if !self.task.is_empty() => self.task.clone(),
            Some(Opening::Start) => "Amend this design before it ships.".to_owned(),
            Some(Opening::Parts) => "Set each choice, then commit.".to_owned(),
            Some(Opening::Empty) | None => "Build the request path.".to_owned(),
        }
    }

    /// The line under that headline, with the size of the runs.
    #[must_use]
    pub fn task_detail(&self) -> String {
        let (words, scale) = (&self.trials[0].words, self.setup.scale);
        let Ok(app) = self.application(&self.key(&self.model(), 0, USUAL_LOAD)) else { return String::new() };
        let (users, readers) = (app.settings.users, app.settings.readers);
        let people = [(users, &words.user), (readers, &words.reader)].into_iter().filter(|it| it.0 > 0);
        let people = people.map(|(count, noun)| counted(count, noun)).collect::<Vec<_>>().join(" and ");
        let size = match scale {
            _ if self.is_matrix() => String::new(),
            1 => format!(" A run has {people}."),
            _ => format!(" A run has {people}, each standing for {}.", whole(scale)),
        };
        format!("Nothing runs until you commit.{size}")
    }

    /// The interviewer's hints for the design, one for each requirement.
    #[must_use]
    pub fn design_hints(&self) -> Vec<String> {
        let hint = |it: &super::Requirement| match it.ask.is_empty() {
            true => format!("{}: {}", capital(&self.trials[it.trial].name), it.goal),
            false => format!("{} {}", it.situation, it.ask),
        };
        self.requirements.iter().map(hint).collect()
    }
}
