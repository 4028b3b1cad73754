//! The picture's swarm for interviews. Candidates submit random designs and give random answers, and whatever the page then
//! says is checked against the runs.

mod soundness;

use netsplit_interview::design::{Answer, Design, DesignAttempt, Level, Repair, Round, RoundReport, USUAL_LOAD};
use netsplit_load::application::QueueKind;
use netsplit_sim::base::{Purpose, Stream, StreamId, range};

use super::designs::{Tried, all};

struct Candidate<'t> {
    it: &'t Tried,
    stream: Stream,
    drawn: u64,
}

impl Candidate<'_> {
    fn below(&mut self, count: usize) -> usize {
        self.drawn += 1;
        range(self.stream.at(self.drawn), 0, count as u64 - 1) as usize
    }

    /// A design in which about one choice in `odds` is drawn anew.
    fn vary(&mut self, design: &Design, odds: usize) -> Design {
        let mut varied = design.clone();
        for (at, choice) in self.it.question.choices.iter().enumerate() {
            if self.below(odds) == 0 {
                varied.0[at] = self.below(choice.options.len()) as u8;
            }
        }
        varied
    }

    /// A third of the answers are right, and the others have random parts.
    fn answer(&mut self, round: &Round) -> Answer {
        let question = &self.it.question;
        let right = question.right_answer(round, &self.it.runs()).expect("no run is pending");
        let (offered, causes): (_, Vec<usize>) =
            (question.offered_harms(round.trial), question.applying(&round.design, round.trial).collect());
        let harm = match self.below(3) {
            0 => return right,
            1 => right.harm,
            _ => offered.get(self.below(offered.len() + 1)).copied(),
        };
        let cause = causes[self.below(causes.len())];
        let options = question.choices[cause].options.len();
        let other = (usize::from(round.design.0[cause]) + 1 + self.below(options - 1)) % options;
        Answer { harm, cause, repair: harm.map(|_| self.vary(&round.design, 12).with(cause, other as u8)) }
    }
}

impl Tried {
    fn meets(&self, design: &Design, requirement: usize) -> bool {
        self.question.meets(design, requirement, &self.runs()).expect("no run is pending")
    }

    fn holds(&self, design: &Design, trial: usize) -> bool {
        let all = self.question.requirements.iter().enumerate();
        all.filter(|(_, it)| it.trial == trial).all(|(at, _)| self.meets(design, at))
    }

    /// The price is what the first trial's run has, and the board fits its sheet.
    fn check_board(&self, design: &Design, trial: usize) {
        let (question, draft) = (&self.question, self.question.draft_of(design));
        let report = &self.run(&question.key(design, 0, USUAL_LOAD)).report;
        let (load, app) = (&report.application.load, &report.application);
        let brokers = if app.settings.queue == QueueKind::Memory { 0 } else { 3 };
        let nodes = report.samples[0].nodes().count() as u32
            + if load.work_queue { brokers + load.workers } else { 0 }
            + if load.cache_ttl.is_zero() { 0 } else { app.sites.len() as u32 };
        let leaders = report.samples[0].shards.iter().filter_map(|it| it.leader);
        assert!(
            !report.application.faults.is_empty() || leaders.into_iter().all(|it| it.slot() == 0),
            "the board crowns the first node"
        );
        let price = question.price(&draft);
        assert_eq!(
            (price.groups.iter().map(|it| it.0).sum::<u32>(), price.is_over),
            (nodes, question.budget.is_some_and(|it| nodes > it))
        );
        assert!(price.total.starts_with(&format!("{nodes} node")), "{price:?}");
        for (width, trial) in [(872.0, None), (872.0, Some(trial)), (366.0, Some(trial))] {
            let board = question.board(&draft, trial, width);
            let shown = board.cards.iter().flat_map(|it| it.rows.iter().flatten()).count();
            let open = (0..question.choices.len()).filter(|at| {
                let it = &question.choices[*at];
                question.is_open(design, *at)
                    && it.absent != Some(design.0[*at])
                    && trial.is_none_or(|at| it.is_in_trial(at))
            });
            assert_eq!(shown, open.count(), "every setting can be pointed at");
            assert!(
                board.is_narrow || board.cards.iter().map(|it| it.width + 16.0).sum::<f64>() + 8.0 <= width,
                "{board:?}"
            );
            assert!(!format!("{board:?}").contains("NaN"));
        }
    }

    fn check_report(&self, round: &Round, report: &RoundReport) {
        let (question, design, answer) =
            (&self.question, &round.design, round.answer.as_ref().expect("it is answered"));
        let (holds, it) = (self.holds(design, round.trial), &question.requirements[report.requirement]);
        assert_eq!((it.trial, report.repair.is_none(), report.result == it.goal), (round.trial, holds, holds));
        match answer.harm {
            None => assert!(!report.prediction.is_right || holds),
            Some(harm) if report.prediction.is_right => self.check_witness(round, harm),
            Some(_) => {}
        }
        let is_missed = !report.prediction.is_right || report.repair.as_ref().is_some_and(|it| !it.is_right);
        assert!(!is_missed || report.contrast.is_some(), "every miss is explained");
        if let Some((contrast, other)) = report.contrast.as_ref().and_then(|it| Some((it, it.other.as_ref()?))) {
            let says = |words: &str| contrast.sentence.contains(words);
            assert!(!(says("still fails") || says("” breaks: ")) || !self.meets(other, contrast.requirement));
            assert!(!says("still holds") || self.holds(other, round.trial));
            assert!(!says("The budget is") || question.budget.is_some_and(|it| question.nodes(other) > it));
            assert!(!says("It works") || self.meets(other, contrast.requirement));
        }
        for sentence in
            [&report.result, &report.evidence].into_iter().chain(report.contrast.iter().map(|it| &it.sentence))
        {
            let is_tidy =
                sentence.ends_with(['.', '”']) && !["  ", "{", " ,", "..", " ."].iter().any(|it| sentence.contains(it));
            assert!(is_tidy && !sentence.starts_with([',', ' ']), "{sentence}");
        }
    }

    /// Each cost is the count in the run, times its price and the scale.
    fn check_costs(&self, design: &Design) {
        let question = &self.question;
        for row in question.review(design, &self.runs()).expect("no run is pending") {
            let (Some(cost), Some((harm, _))) = (question.cost(&row, |it| it.cents), row.harm) else { continue };
            let trial = question.requirements[row.requirement].trial;
            let prices = question.prices.iter().filter(|it| it.harm == harm && it.trial.is_none_or(|it| it == trial));
            let cents = prices.max_by_key(|it| it.trial).expect("it has a price").cents;
            let count = self.run(&question.key(design, trial, USUAL_LOAD)).harms()[harm];
            let exact = f64::from(count) * f64::from(question.setup.scale) * cents as f64 / 100.0;
            let number = netsplit_interview::number_in(&cost).expect("it names a sum");
            assert!((number - exact).abs() <= exact * 0.05, "{cost} for {exact}");
        }
    }

    fn interview(&self, seed: u32) {
        let (question, runs) = (&self.question, self.runs());
        let mut candidate =
            Candidate { it: self, stream: Stream::new(seed, Purpose::Arrival, StreamId(0, 0)), drawn: 0 };
        let design = candidate.vary(&question.model(), 1 + seed as usize % 4);
        let mut attempt = DesignAttempt {
            seed,
            repeats: seed / 3 % 2,
            submitted: Some(design.clone()),
            ..DesignAttempt::new(question)
        };
        let mut misses = [0, 0];
        self.check_costs(&design);
        while let Some(mut round) = question.next_round(&attempt, &runs).expect("no run is pending") {
            assert!(attempt.rounds.len() < question.trials.len() + question.requirements.len() + 5, "it ends");
            self.check_board(&round.design, round.trial);
            round.answer = Some(candidate.answer(&round));
            let is_right = round.answer == question.right_answer(&round, &runs).ok();
            question.close(&mut round, &runs).expect("no run is pending");
            let report = question.report(&round, &runs).expect("no run is pending").expect("it is answered");
            self.check_report(&round, &report);
            self.check_reason(&round, &report);
            attempt.told.extend(question.told_in(&round, false, &runs).expect("no run is pending"));
            let points = [report.prediction.is_right, report.repair.as_ref().is_none_or(|it| it.is_right)];
            assert!(!is_right || points == [true; 2], "{round:?} {report:?}");
            let verdict = question.last_repair_verdict(&round, &runs).expect("no run is pending");
            assert!(verdict.is_none_or(Repair::works), "a repair that is shown works: {round:?} {verdict:?}");
            misses = [0, 1].map(|at| misses[at] + usize::from(!points[at]));
            attempt.rounds.push(round);
            assert_eq!(DesignAttempt::from_text(question, &attempt.to_text(question)), attempt);
        }
        let repaired = attempt.design().expect("it is submitted");
        assert!((0..question.trials.len()).all(|trial| self.holds(repaired, trial)), "{:?}", attempt.rounds);
        let rating = question.rate(&design, attempt.help, &attempt.rounds, &runs).expect("no run is pending");
        assert_eq!([1, 2].map(|at| rating.scores[at].marks.iter().filter(|it| !**it).count()), misses);
        let cap = [Level::Staff, Level::Senior, Level::Mid].get(misses[0].max(misses[1])).copied();
        assert!(rating.level <= cap, "{rating:?}");
        self.check_level(&design, &rating);
    }
}

fn interviews(seeds: std::ops::Range<u32>, is_meant: fn(&str) -> bool) {
    for it in all().into_iter().filter(|it| is_meant(&it.question.id)) {
        for seed in seeds.clone() {
            let played = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| it.interview(seed)));
            assert!(played.is_ok(), "{} with seed {seed}", it.question.id);
        }
    }
}

#[test]
fn a_few_random_candidates_see_nothing_that_contradicts_a_run() {
    interviews(0..4, |id| id != "flash-sale");
}

#[test]
#[ignore = "slow: runs many seeds"]
#[expect(clippy::disallowed_methods, reason = "a person asks for more seeds through the environment")]
fn many_random_candidates_see_nothing_that_contradicts_a_run() {
    interviews(
        0..std::env::var("NETSPLIT_INTERVIEW_SEEDS").map_or(24, |it| it.parse().expect("it is a count")),
        |_| true,
    );
}
