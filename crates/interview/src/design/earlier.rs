//! Carries over what a candidate saved while the built-in questions had format 2. Their texts, estimates and rubrics
//! have kept their positions, so only the part, the picks and the prices need translating.

use netsplit_load::application::Harm;

use super::{Design, DesignAttempt, DesignQuestion, Part};

/// A tab-separated table for migrating saved progress from format 2. Each row has a question's id, a decision's index,
/// an alternative's id and display text, and the equivalent options, if any.
const ALTERNATIVES: &str = include_str!("earlier.tsv");

/// The parts that format 2 saved by position.
const PARTS: [Part; 6] = [Part::Requirements, Part::Design, Part::Faults, Part::Review, Part::Answer, Part::TakeAway];

/// The key of each priced format 2 metric, with the bad outcomes that correspond to it now.
const METRICS: [(&str, &[Harm]); 7] = [
    ("twice", &[Harm::Oversold, Harm::Duplicated]),
    ("away", &[Harm::Unsold]),
    ("unclear", &[Harm::Errors, Harm::Unavailable]),
    ("slow", &[Harm::Slow]),
    ("stale", &[Harm::Stale]),
    ("lost", &[Harm::Lost]),
    ("stuck", &[Harm::Stuck]),
];

impl DesignAttempt {
    /// Converts the progress that `Attempt::to_text` saved for the format 2 version of a question, keeping the current
    /// part, the design and the prices.
    #[must_use]
    pub fn from_earlier(question: &DesignQuestion, text: &str) -> Self {
        let (mut attempt, mut design) = (Self::new(question), question.start());
        for line in text.lines() {
            attempt.apply_earlier_line(question, &mut design, line);
        }
        attempt.carry_over(question, &design);
        attempt
    }

    /// Carries over one line of progress saved in format 2, if it holds the current part, a picked alternative or a
    /// price. Returns `None` if the line is malformed or names something unknown.
    fn apply_earlier_line(&mut self, question: &DesignQuestion, design: &mut Design, line: &str) -> Option<()> {
        let mut parts = line.splitn(3, '|');
        match (parts.next()?, parts.next()?, parts.next()?) {
            ("part", index, _) => self.part = Some(*PARTS.get(index.parse::<usize>().ok()?)?),
            ("pick", decision, id) => {
                let start = format!("{}\t{decision}\t{id}\t", question.id);
                let row = ALTERNATIVES.lines().find_map(|row| row.strip_prefix(&start))?;
                let (label, options) = row.split_once('\t').unwrap_or((row, ""));
                self.earlier.choices.push(label.to_owned());
                question.decode(design, options);
            }
            ("price", _, price) => {
                let (metric, cents) = price.split_once('=')?;
                let harms = METRICS.iter().find(|(word, _)| *word == metric)?.1;
                match harms.iter().find(|harm| {
                    question.prices.iter().any(|it| it.harm == **harm) && !self.prices.contains_key(&(**harm, None))
                }) {
                    Some(harm) => _ = self.prices.insert((*harm, None), cents.parse().ok()?),
                    None => self
                        .earlier
                        .choices
                        .push(format!("Your price for “{metric}”: {} cents", cents.parse::<u64>().ok()?)),
                }
            }
            _ => {}
        }
        Some(())
    }
}
