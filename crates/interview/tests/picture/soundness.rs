//! What makes a verdict sound, checked on the runs' counts without asking the judge.

use netsplit_interview::design::{Design, Level, Rating, Round, RoundReport, RunKind, USUAL_LOAD};
use netsplit_load::application::{AppSetting, ApplicationRun, Fault, Harm};

use crate::designs::Tried;

impl Tried {
    /// Whether a design's run would have met a requirement without its faults. A cutover stays unless it is the only one.
    fn meets_without_faults(&self, design: &Design, requirement: usize) -> bool {
        let it = &self.question.requirements[requirement];
        let mut app = self.run(&self.question.key(design, it.trial, USUAL_LOAD)).report.application.clone();
        let has_others = self.question.trials[it.trial].faults.iter().any(|it| it.1 != Fault::Cutover);
        app.faults.retain(|it| has_others && it.1 == Fault::Cutover);
        (app.settings.abandoned, app.settings.late_payments) = (0, 0);
        let report = ApplicationRun::new(app).finish();
        it.harms.iter().map(|harm| report.last().harms[*harm]).sum::<u32>() <= it.at_most
    }

    fn exceeds(&self, design: &Design, requirement: usize) -> bool {
        let it = &self.question.requirements[requirement];
        let run = self.run(&self.question.key(design, it.trial, USUAL_LOAD));
        it.harms.iter().map(|harm| run.harms()[*harm]).sum::<u32>() > it.at_most
    }

    /// The designs with another option for a choice, and any options for the choices that this opens. If the choice is a
    /// part, they include those that lack it and one other part.
    fn without(&self, design: &Design, choice: usize) -> Vec<Design> {
        let (question, choices) = (&self.question, &self.question.choices);
        let options =
            |design: Design, at: usize| (0..choices[at].options.len() as u8).map(move |it| design.with(at, it));
        let mut all: Vec<Design> = options(design.clone(), choice).filter(|it| it != design).collect();
        for at in (0..choices.len()).filter(|at| !question.is_open(design, *at)) {
            all = all.into_iter().flat_map(|it| options(it, at)).collect();
        }
        if let Some(absent) = choices[choice].absent.filter(|it| *it != design.0[choice]) {
            all.extend(
                (0..choices.len()).filter_map(|at| Some(design.with(choice, absent).with(at, choices[at].absent?))),
            );
        }
        all
    }

    /// A setting that is accepted as protection passes its control: without it, the fault is what breaks the design.
    pub(super) fn check_reason(&self, round: &Round, report: &RoundReport) {
        let (answer, trial) = (round.answer.as_ref().expect("it is answered"), round.trial);
        if !report.prediction.is_right || !report.prediction.detail.starts_with("thanks to") {
            return;
        }
        let it = &self.question.trials[trial];
        let is_faultless = it.faults.is_empty()
            && it.changes.app.iter().all(|it| !matches!(it.0, AppSetting::Abandoned | AppSetting::LatePayments));
        let passes = |other: &Design| {
            let mut own = self.question.requirements.iter().enumerate().filter(|(_, it)| it.trial == trial);
            let has_control = |at| !is_faultless && self.meets_without_faults(&round.design, at);
            own.any(|(at, _)| self.exceeds(other, at) && (!has_control(at) || self.meets_without_faults(other, at)))
        };
        assert!(self.without(&round.design, answer.cause).iter().any(passes), "{round:?} {report:?}");
    }

    /// A harm that is accepted as a prediction happens in a run of that design.
    pub(super) fn check_witness(&self, round: &Round, harm: Harm) {
        let shows = |kind| self.run(&self.question.key_of(&round.design, round.trial, kind)).harms()[harm] > 0;
        assert!(shows(RunKind::Judged) || shows(RunKind::Witness(harm)), "{round:?}");
    }

    /// A design that misses a mid-level requirement gets no level.
    pub(super) fn check_level(&self, design: &Design, rating: &Rating) {
        let mut all = self.question.requirements.iter().enumerate();
        let misses = all.any(|(at, it)| it.level <= Level::Mid && self.exceeds(design, at));
        assert!(!misses || rating.level.is_none() && rating.scores[0].level.is_none(), "{rating:?}");
    }
}
