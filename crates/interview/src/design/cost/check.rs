//! Proves a cost round: its runs can be measured, its cards are fair, and guessing doesn't reach senior level.

use netsplit_load::application::{Fault, Pick, Workload};
use netsplit_sim::base::SimTime;

use super::cards::ratio;
use super::marks::TOLERANCE;
use super::{CARDS, Card, CostRound, Estimates, Revision, Side};
use crate::Proof;
use crate::design::{Design, DesignQuestion, Level, Pending, Runs, USUAL_LOAD};

/// The two totals of a card differ by at least this factor, so that rough estimates give the right decision.
const CLEAR: f64 = 3.0;

/// What was checked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CostProof {
    pub cards: usize,
    /// How many attempts were played with one figure for every number, and how many of them reached senior level.
    pub guesses: usize,
    pub wins: usize,
}

impl CostProof {
    /// The result in words, without a full stop.
    #[must_use]
    pub fn finding(&self) -> String {
        let Self { cards, guesses, wins } = self;
        format!("{cards} cards; senior level for {wins} of {guesses} attempts with the same figure everywhere")
    }
}

impl Card {
    /// Whether each attempt with one figure and any two decisions reaches senior level. If some figure matches several
    /// answers, so does the largest one that matches the smallest of them, so trying those covers every figure.
    fn guesses(&self) -> impl Iterator<Item = bool> {
        let answers = self.before.totals().into_iter().chain(self.after.totals()).chain(self.before.break_even());
        // Equal totals imply that the break-even is the card's own price.
        let figures = answers.chain([self.before.assumed.prices.writes]).map(|it| it * TOLERANCE);
        let decisions = || Side::BOTH.into_iter().flat_map(|first| Side::BOTH.map(|second| (first, second)));
        figures.flat_map(move |figure| {
            decisions().map(move |(first, second)| {
                let estimates = Estimates { totals: [figure; 2], break_even: figure, recommended: first };
                self.score(estimates, Revision { total: figure, recommended: second }).level >= Some(Level::Senior)
            })
        })
    }
}

/// What is unfair about a pair's cards, if anything.
fn flaw_of(cards: &[Card]) -> Option<&'static str> {
    let is_half = |holds: fn(&Card) -> bool| cards.iter().filter(|it| holds(it)).count() * 2 == cards.len();
    let mut totals = cards.iter().flat_map(|it| [it.before.totals(), it.after.totals()]);
    let rules = [
        (
            cards.len() == CARDS as usize,
            "no figures near these make each design win clearly, before and after a change. Adjust `margin` or `price`",
        ),
        (totals.all(|[own, other]| ratio(own, other) >= CLEAR), "the totals of a card differ less than threefold"),
        (is_half(|it| it.before.winner() == Side::Own), "each design must win half the cards"),
        (is_half(Card::flips), "half the changes must flip the winner"),
    ];
    rules.into_iter().find(|(holds, _)| !holds).map(|(_, flaw)| flaw)
}

impl DesignQuestion {
    /// Why the round's runs wouldn't measure what they are meant to.
    fn flaw_of_cost_runs(&self, round: &CostRound) -> Option<&'static str> {
        let [normal, partition] =
            self.cost_trials().map(|at| self.application(&self.key(&self.model(), at, USUAL_LOAD)).ok());
        let (normal, partition) = (normal?, partition?);
        let competes = [normal.settings, partition.settings]
            .iter()
            .all(|it| it.workload == Workload::Claim && matches!(it.pick, Pick::Next | Pick::Popular) && it.users > 0);
        let rules = [
            (competes, "its users must claim records, with `pick` set to `next` or `popular`"),
            (round.normal.faults.is_empty(), "`normal` can't have a fault"),
            (normal.load.work_time.is_zero(), "`normal` measures latency, so it needs a `work_time` of 0"),
            (
                matches!(round.partition.faults[..], [(SimTime::ZERO, Fault::Partition(_))]),
                "`partition` needs exactly one fault, a partition at 0 ms",
            ),
        ];
        rules.into_iter().find(|(holds, _)| !holds).map(|(_, flaw)| flaw)
    }

    /// The model design, and those that meet every requirement and differ from it in one choice. Repairs end in such designs.
    fn sound_designs(&self, runs: Runs<'_>) -> Result<Vec<Design>, Pending> {
        let (model, mut sound) = (self.model(), vec![self.model()]);
        let open = (0..self.choices.len()).filter(|at| self.is_open(&model, *at));
        for design in open.flat_map(|at| self.variants(&model, at)) {
            if self.first_missed(&design, Level::Staff, runs)?.is_none() {
                sound.push(design);
            }
        }
        Ok(sound)
    }

    /// Checks every card of every attempt for each of the sound designs. `None` without a cost round.
    pub(in crate::design) fn check_cost_round(
        &self,
        runs: Runs<'_>,
        proof: &mut Proof,
    ) -> Result<Option<CostProof>, Pending> {
        let Some(round) = &self.cost_round else { return Ok(None) };
        if let Some(flaw) = self.flaw_of_cost_runs(round) {
            proof.refute("`[cost]`".to_owned(), flaw);
            return Ok(None);
        }
        let (mut result, mut checked) = (CostProof::default(), Vec::new());
        for design in self.sound_designs(runs)? {
            let place = format!("`[cost]` for {}", self.encode(&design));
            let Some(pair) = self.pair(round, &design, runs)? else {
                proof.refute(place, "no other option of its `choices` trades wrong data against failures or slowness");
                continue;
            };
            if checked.contains(&pair.measured) {
                continue;
            }
            checked.push(pair.measured);
            let cards: Vec<Card> = (0..CARDS).map_while(|number| round.card(&pair.measured, number)).collect();
            flaw_of(&cards).into_iter().for_each(|flaw| proof.refute(place.clone(), flaw));
            result.cards += cards.len();
            for is_win in cards.iter().flat_map(Card::guesses) {
                result.guesses += 1;
                result.wins += usize::from(is_win);
            }
        }
        if result.wins > 0 {
            proof.refute("`[cost]`".to_owned(), result.finding());
        }
        Ok(Some(result))
    }
}
