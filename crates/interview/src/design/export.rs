//! An attempt as Markdown, for a friend or a chat model to review. They can judge the prose, which the runs can't.

use netsplit_session::lesson::text::{Block, plain_text};

use super::{Design, DesignAttempt, DesignQuestion, Mark, Pending, Round, Runs};
use crate::{Attempt, Interview, LEVELS, format_number, number_in};

impl DesignQuestion {
    /// The address of a design's run in a trial, after that of the page.
    #[must_use]
    pub fn replay_address(&self, design: &Design, trial: usize) -> String {
        format!(
            "?page=interview&question={}&part=design&design={}&fault={}",
            self.id,
            self.encode(design),
            self.trial(trial).id
        )
    }

    /// A design's choices, each as "Store · Replication: Quorum". A part is just named.
    #[must_use]
    pub fn describe(&self, design: &Design) -> Vec<String> {
        let line = |at: usize| {
            let (it, option) = (&self.choices[at], &self.option(design, at).label);
            match it.absent {
                Some(_) => option.clone(),
                None if it.label == it.slot.meaning() => format!("{}: {option}", it.label),
                None => format!("{} · {}: {option}", it.slot.meaning(), it.label),
            }
        };
        (0..self.choices.len()).filter(|at| self.is_open(design, *at)).map(line).collect()
    }

    fn round_markdown(&self, round: &Round, number: usize, page: &str, runs: Runs<'_>) -> Result<Vec<String>, Pending> {
        let (Some(report), trial) = (self.report(round, runs)?, &self.trials[round.trial]) else {
            return Ok(Vec::new());
        };
        let whose = if round.is_colleagues() { " (a colleague’s version)" } else { "" };
        let mut lines = vec![format!("\n### {number}. {}{whose}\n\n{}\n", trial.name, trial.about)];
        let changes: Vec<String> = round.marked.iter().map(|at| self.cause_label(&round.design, *at)).collect();
        lines.extend(round.is_colleagues().then(|| format!("- The colleague’s changes: {}", changes.join("; "))));
        let judged = |it: &Mark| if it.is_right { "right" } else { "missed" };
        let said = &report.prediction;
        lines.push(format!("- Prediction ({}): {}, {}", judged(said), said.text, said.detail));
        lines.push(format!("- The run: {} {}", report.result, report.evidence));
        lines.extend(
            report
                .repair
                .iter()
                .map(|it| format!("- Repair ({}): {}. {}", judged(it), it.text, it.detail).trim().to_owned()),
        );
        lines.extend(report.contrast.iter().map(|it| format!("- {}", it.sentence)));
        lines.push(format!("- [Replay]({page}{})", self.replay_address(&round.design, round.trial)));
        let repaired = round.last_repair().filter(|_| round.repaired.is_some());
        lines.extend(
            repaired.map(|it| format!("- [Replay after the repair]({page}{})", self.replay_address(it, round.trial))),
        );
        Ok(lines)
    }

    /// Exports a finished attempt. `before` has the candidate's questions and estimates, `notes` the headings and texts
    /// of what they wrote, and `page` is the page's address. `None` before a design is submitted.
    pub fn markdown(
        &self,
        text: &Interview,
        before: &Attempt,
        attempt: &DesignAttempt,
        notes: &[(String, String)],
        page: &str,
        runs: Runs<'_>,
    ) -> Result<Option<String>, Pending> {
        let Some((design, rating)) = attempt.submitted.as_ref().zip(self.rate_attempt(attempt, runs)?) else {
            return Ok(None);
        };
        let mut lines = vec![
            format!("# {}: a system design interview to review\n", text.title),
            "Netsplit simulated this design and judged the predictions and repairs by running them. It doesn’t judge prose. \
             Please review the candidate’s own words against the rubric, and say what a real interviewer would ask next."
                .to_owned(),
            "\n## The question\n".to_owned(),
        ];
        lines.extend(text.prompt.iter().flat_map(Block::lines).map(|line| plain_text(line) + "\n"));
        lines.extend(requirements_markdown(text, before));
        lines.push(format!("\n## Result\n\n{}\n", rating.headline));
        lines.extend(attempt.earlier_rules_note().map(|it| it + "\n"));
        lines.extend(rating.scores.iter().map(|it| format!("- {}: {} ({})", it.name, it.count(), it.note)));
        lines.push(format!("- Help: {}", attempt.help_summary()));
        lines.extend(attempt.repeat_label().map(|it| format!("- {it} at this question")));
        lines.push("\n## The design as submitted\n".to_owned());
        lines.extend(self.describe(design).into_iter().map(|it| format!("- {it}")));
        lines.push("\n## Its requirements\n".to_owned());
        for row in self.review(design, runs)? {
            let verdict = if row.verdict.is_met() { "Met" } else { "Missed" };
            lines.push(format!("- {verdict}: {} ({})", self.requirements[row.requirement].goal, row.result));
        }
        lines.push("\n## Faults".to_owned());
        for (at, round) in attempt.rounds.iter().enumerate() {
            lines.extend(self.round_markdown(round, at + 1, page, runs)?);
        }
        if let Some((problem, answers)) = self.cost_problem(attempt, runs)?.zip(attempt.cost) {
            lines.extend(problem.markdown(answers));
        }
        lines.push("\n## The candidate’s own words (not simulated)".to_owned());
        lines.extend(notes.iter().map(|(heading, note)| format!("\n### {heading}\n\n{}", fenced(note))));
        lines.extend((!text.points.is_empty()).then(|| "\n## Rubric\n".to_owned()));
        lines.extend(
            text.points.iter().map(|it| format!("- [ ] {} ({})", it.say, LEVELS[it.level.min(2)].to_lowercase())),
        );
        Ok(Some(lines.join("\n") + "\n"))
    }
}

/// The clarifying questions, with whether each was asked, and the estimates.
fn requirements_markdown(text: &Interview, attempt: &Attempt) -> impl Iterator<Item = String> {
    let questions = text.clarify.iter().enumerate().map(|(at, it)| {
        let asked = if attempt.asked.contains(&at) { "Asked" } else { "Not asked" };
        format!("- {asked}: {} {}", plain_text(&it.ask), plain_text(&it.answer))
    });
    let estimates = text.estimates.iter().enumerate().map(|(at, it)| {
        let guess = attempt.guesses.get(&at).and_then(|typed| number_in(typed));
        let guess = guess.map_or("gave no figure".to_owned(), |it| format!("said {}", format_number(it)));
        format!("- Estimate: {} About {}. The candidate {guess}.", plain_text(&it.ask), format_number(it.is))
    });
    questions.chain(estimates)
}

/// What the candidate typed stays text, inside a fence that is longer than any run of backticks in it.
fn fenced(note: &str) -> String {
    let longest = note.split(|letter| letter != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest.max(2) + 1);
    if note.trim().is_empty() { "Left empty.".to_owned() } else { format!("{fence}text\n{}\n{fence}", note.trim_end()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_note_cannot_close_its_fence() {
        assert_eq!(fenced("a\n```\n# b\n"), "````text\na\n```\n# b\n````");
    }
}
