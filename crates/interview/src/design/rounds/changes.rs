//! Changes to a design. Setting one choice is one change, together with the choices that this opens.

use crate::design::{Design, DesignQuestion};

impl DesignQuestion {
    /// A design with other options. The choices that they open get the model's.
    pub(in crate::design) fn changed(&self, design: &Design, options: &[(usize, u8)]) -> Design {
        let mut changed = options.iter().fold(design.clone(), |design, (at, option)| design.with(*at, *option));
        for (at, choice) in self.choices.iter().enumerate() {
            if !self.is_open(design, at) && self.is_open(&changed, at) {
                changed.0[at] = choice.model;
            }
        }
        changed
    }

    /// The other options of a choice, beginning with the model's.
    pub(in crate::design) fn other_options(&self, design: &Design, choice: usize) -> impl Iterator<Item = u8> + use<> {
        let (own, model) = (design.0[choice], self.choices[choice].model);
        let rest = (0..self.choices[choice].options.len() as u8).filter(move |it| *it != model);
        [model].into_iter().chain(rest).filter(move |it| *it != own)
    }

    /// The designs that differ in this choice alone.
    pub(in crate::design) fn variants(&self, design: &Design, choice: usize) -> impl Iterator<Item = Design> {
        self.other_options(design, choice).map(move |option| self.changed(design, &[(choice, option)]))
    }

    /// Every single change that has an effect in the trial of a requirement. The likeliest to meet it come first, because
    /// each takes a run to try: the model's options, and the choice that the requirement is mainly about.
    pub(in crate::design) fn single_changes(&self, design: &Design, requirement: usize) -> Vec<(usize, u8)> {
        let it = &self.requirements[requirement];
        let of_choice = |at: usize| self.other_options(design, at).map(move |option| (at, option));
        let mut all: Vec<(usize, u8)> = self.applying(design, it.trial).flat_map(of_choice).collect();
        netsplit_sim::base::sort_by_key(&mut all, |(at, option)| {
            (*option != self.choices[*at].model, *at != it.choice)
        });
        all
    }

    /// The choices that both designs have, with different options.
    #[must_use]
    pub fn changes_between(&self, one: &Design, other: &Design) -> Vec<usize> {
        let differs = |at: &usize| one.0[*at] != other.0[*at] && self.is_open(one, *at) && self.is_open(other, *at);
        (0..self.choices.len()).filter(differs).collect()
    }

    /// Every way to move `count` of a design's choices to the model's option.
    pub(super) fn steps_towards_model(&self, design: &Design, count: usize) -> Vec<Vec<(usize, u8)>> {
        let differing = self.changes_between(design, &self.model());
        let sets = (0..1_u32 << differing.len()).filter(|set| set.count_ones() as usize == count);
        let members = |set: u32| {
            let chosen = differing.iter().enumerate().filter(|(bit, _)| set >> bit & 1 == 1);
            chosen.map(|(_, at)| (*at, self.choices[*at].model)).collect()
        };
        sets.map(members).collect()
    }
}
