//! The lines in which an attempt is saved. `design`, `follow_up` and `reviewed` are from before there were predictions.

use netsplit_load::application::Harm;

use super::{DesignAttempt, Part};
use crate::design::cost::{CostAnswers, Estimates, Revision, Side};
use crate::design::{Answer, Design, DesignQuestion, Help, Level, Round, Slot};

/// The version of the rules by which attempts are judged. The first version wasn't written down.
const RULES: &str = "2";

fn harm_named(word: &str) -> Option<Harm> {
    Harm::ALL.into_iter().find(|it| it.0 == word).map(|it| it.1)
}

fn level_named(word: &str) -> Option<Level> {
    Level::ALL.into_iter().find(|it| it.0 == word).map(|it| it.1)
}

fn side_named(word: &str) -> Option<Side> {
    Side::BOTH.into_iter().find(|it| it.word() == word)
}

/// Exactly `N` amounts of dollars, separated by bars.
fn amounts<const N: usize>(text: &str) -> Option<[f64; N]> {
    let amount = |it: &str| it.parse().ok().filter(|it: &f64| it.is_finite() && *it >= 0.0);
    text.split('|').map(amount).collect::<Option<Vec<f64>>>()?.try_into().ok()
}

fn cost_lines(CostAnswers { estimates, revision }: CostAnswers) -> impl Iterator<Item = String> {
    let estimates = estimates.map(|Estimates { totals: [own, other], break_even, recommended }| {
        format!("estimates|{}|{own}|{other}|{break_even}", recommended.word())
    });
    let revision = revision.map(|it| format!("revision|{}|{}", it.recommended.word(), it.total));
    ["cost||".to_owned()].into_iter().chain(estimates).chain(revision)
}

fn help_line(kind: &str, help: Help) -> Option<String> {
    help.is_any().then(|| format!("{kind}|{}|{}", help.hints, help.previews))
}

impl DesignQuestion {
    fn trial_named(&self, id: &str) -> Option<usize> {
        self.trials.iter().position(|it| it.id == id)
    }

    fn choice_named(&self, id: &str) -> Option<usize> {
        self.choices.iter().position(|it| it.id == id)
    }

    fn requirement_named(&self, id: &str) -> Option<usize> {
        self.requirements.iter().position(|it| it.id == id)
    }

    /// A design from its text. A choice that the text lacks has its `start` option.
    fn design_named(&self, text: &str) -> Design {
        let mut design = self.start();
        self.decode(&mut design, text);
        design
    }

    fn round_lines(&self, round: &Round) -> Vec<String> {
        let marked: Vec<&str> = round.marked.iter().map(|at| self.choices[*at].id.as_str()).collect();
        let mut lines =
            vec![format!("round|{}|{}|{}", self.trials[round.trial].id, self.encode(&round.design), marked.join("_"))];
        lines.extend(help_line("round_help", round.help));
        if let Some(Answer { harm, cause, repair }) = &round.answer {
            let repair = repair.as_ref().map(|it| self.encode(it)).unwrap_or_default();
            lines.push(format!("answer|{}|{}|{repair}", harm.map_or("holds", Harm::word), self.choices[*cause].id));
        }
        lines.extend(help_line("later_help", round.later_help));
        lines.extend(round.retries.iter().map(|it| format!("retry||{}", self.encode(it))));
        lines.extend(round.shown_repair.iter().map(|it| format!("shown||{}", self.encode(it))));
        lines.extend(
            round.is_closed.then(|| format!("closed|{}|", round.repaired.map_or("", |at| &self.requirements[at].id))),
        );
        lines
    }
}

impl DesignAttempt {
    #[must_use]
    pub fn to_text(&self, question: &DesignQuestion) -> String {
        let set = question.choices.iter().zip(&self.draft.options);
        let pairs: Vec<String> =
            set.filter_map(|(it, own)| Some(format!("{}.{}", it.id, it.options[usize::from((*own)?)].id))).collect();
        let slots: Vec<&str> = self.draft.slots.iter().map(|it| it.word()).collect();
        let mut lines = vec![
            format!("draft|{}|{}", slots.join("_"), pairs.join("_")),
            format!("attempt|{}|{}", self.repeats, self.seed),
        ];
        lines.extend(self.part.map(|part| format!("part|{}|", part.word())));
        lines.extend((self.minutes > 0).then(|| format!("minutes|{}|", self.minutes)));
        lines.extend(help_line("help", self.help));
        lines.extend(self.previewed.iter().map(|at| format!("previewed|{}|", question.trials[*at].id)));
        lines.extend(
            self.told.iter().map(|(at, it)| format!("told|{}|{}", question.trials[*at].id, question.encode(it))),
        );
        lines.extend(self.submitted.iter().map(|it| format!("submitted||{}", question.encode(it))));
        lines.extend(self.rounds.iter().flat_map(|it| question.round_lines(it)));
        lines.extend(self.cost.into_iter().flat_map(cost_lines));
        let rules = if self.has_earlier_rules { "" } else { RULES };
        lines.extend(self.is_finished.then(|| format!("finished|{}|{rules}", self.level.map_or("", Level::word))));
        lines.extend(self.prices.iter().map(|((harm, trial), cents)| {
            format!("price|{}|{cents}|{}", harm.word(), trial.map_or("", |at| &question.trials[at].id))
        }));
        let earlier = &self.earlier;
        lines.extend(
            earlier
                .follow_ups
                .iter()
                .map(|(at, was_skipped)| format!("follow_up|{}|{was_skipped}", question.requirements[*at].id)),
        );
        lines.extend(earlier.is_reviewed.then(|| format!("reviewed|{}|", earlier.level.map_or("", Level::word))));
        lines.extend(earlier.choices.iter().map(|label| format!("earlier||{label}")));
        lines.join("\n")
    }

    /// Parses the output of `to_text`, or of an earlier release, and ignores whatever no longer fits the question.
    #[must_use]
    pub fn from_text(question: &DesignQuestion, text: &str) -> Self {
        let mut attempt = Self::new(question);
        let mut is_round_known = true;
        for line in text.lines() {
            let Some((kind, line)) = line.split_once('|') else { continue };
            let Some((id, rest)) = line.split_once('|') else { continue };
            if kind == "round" {
                is_round_known = attempt.restore_round(question, id, rest).is_some();
            } else if attempt.restore(question, kind, id, rest).is_none() && is_round_known {
                attempt.restore_in_round(question, kind, id, rest);
            }
        }
        // Whoever has had follow-ups has seen the faults.
        if attempt.earlier.is_reviewed || !attempt.earlier.follow_ups.is_empty() {
            attempt.repeats = attempt.repeats.max(1);
        }
        attempt
    }

    /// Puts a design that an earlier release saved on the board, unless it is the one that was filled in at the start.
    pub(in crate::design) fn carry_over(&mut self, question: &DesignQuestion, design: &Design) {
        if *design != question.start() {
            self.draft = question.draft_of(design);
        }
    }

    /// Restores a line that isn't about a round. `None` if it is of another kind, or malformed.
    fn restore(&mut self, question: &DesignQuestion, kind: &str, id: &str, rest: &str) -> Option<()> {
        match kind {
            "draft" => {
                self.draft.slots =
                    Slot::ALL.into_iter().filter(|it| id.split('_').any(|word| word == it.0)).map(|it| it.1).collect();
                self.draft.options = question.choices.iter().map(|it| it.absent).collect();
                let pairs = rest
                    .split('_')
                    .filter_map(|pair| pair.split_once('.').and_then(|(one, other)| question.find(one, other)));
                pairs.for_each(|(choice, option)| self.draft.options[choice] = Some(option));
            }
            "design" => self.carry_over(question, &question.design_named(rest)),
            "attempt" => (self.repeats, self.seed) = (id.parse().ok()?, rest.parse().ok()?),
            "part" => self.part = Some(Part::named(id)?),
            "minutes" => self.minutes = id.parse().ok()?,
            "help" => self.help = Help { hints: id.parse().ok()?, previews: rest.parse().ok()? },
            "previewed" => _ = self.previewed.insert(question.trial_named(id)?),
            "told" => _ = self.told.insert((question.trial_named(id)?, question.design_named(rest))),
            "submitted" => self.submitted = Some(question.design_named(rest)),
            "cost" if self.submitted.is_some() => self.end_faults(question),
            "estimates" => {
                let [own, other, break_even] = amounts(rest)?;
                self.estimate(Estimates { totals: [own, other], break_even, recommended: side_named(id)? });
            }
            "revision" => self.revise(Revision { total: amounts::<1>(rest)?[0], recommended: side_named(id)? }),
            "finished" => {
                (self.is_finished, self.level) = (self.submitted.is_some(), level_named(id));
                self.has_earlier_rules = self.is_finished && rest != RULES;
            }
            "price" => {
                let (cents, trial) = rest.split_once('|').unwrap_or((rest, ""));
                let trial = if trial.is_empty() { None } else { Some(question.trial_named(trial)?) };
                self.prices.insert((harm_named(id)?, trial), cents.parse().ok()?);
            }
            "follow_up" => self.earlier.follow_ups.push((question.requirement_named(id)?, rest == "true")),
            "reviewed" => (self.earlier.is_reviewed, self.earlier.level) = (true, level_named(id)),
            "earlier" => self.earlier.choices.push(rest.to_owned()),
            _ => return None,
        }
        Some(())
    }

    fn restore_round(&mut self, question: &DesignQuestion, trial: &str, rest: &str) -> Option<()> {
        let (design, marked) = rest.split_once('|').filter(|_| self.open_round().is_none())?;
        let (design, own) = (question.design_named(design), self.design()?);
        let own = if marked.is_empty() { &design } else { own };
        self.rounds.push(question.new_round(question.trial_named(trial)?, own, design.clone(), &self.rounds));
        Some(())
    }

    /// Restores a line about the latest round.
    fn restore_in_round(&mut self, question: &DesignQuestion, kind: &str, id: &str, rest: &str) -> Option<()> {
        let round = self.rounds.last_mut()?;
        let help = || Some(Help { hints: id.parse().ok()?, previews: rest.parse().ok()? });
        match kind {
            "round_help" => round.help = help()?,
            "later_help" => round.later_help = help()?,
            "answer" => {
                let (cause, repair) = rest.split_once('|')?;
                let harm = if id == "holds" { None } else { Some(harm_named(id)?) };
                let repair = harm.map(|_| question.design_named(repair));
                round.answer = Some(Answer { harm, cause: question.choice_named(cause)?, repair });
            }
            "retry" => round.retries.push(question.design_named(rest)),
            "shown" => round.shown_repair = Some(question.design_named(rest)),
            "closed" => (round.is_closed, round.repaired) = (round.answer.is_some(), question.requirement_named(id)),
            _ => {}
        }
        Some(())
    }
}
