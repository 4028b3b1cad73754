//! The decision memo, as sections that the page draws and that can be written as Markdown or plain text.

use netsplit_sim::protocol::Class;

use super::{Estimate, cell};
use crate::measure::{Column, PARTITIONS, Survey, design_name};
use crate::{Assumption, DRAWS, Part, dollars};

/// How many of the assumptions that would change the winner are named.
const FLIPS_MAX: usize = 3;

/// For readers who don't know PACELC.
const CLASSES: &str = "In a partition, a PC class fails requests so that it loses no write, as CP does. A PA class may lose \
    writes that it has acknowledged. Only PA/EL is AP and answers everywhere: PA/EC has one primary, so it fails requests \
    too. On normal days, an EC class waits so that every read is current, and an EL class answers from a nearby replica.";

const LIMITS: [&str; 3] = [
    "Traffic is even over time and over the regions, records are equally busy, and stock never runs out. Crashes, hardware \
     and engineering aren’t priced.",
    "A partition cuts off the largest minority, and its users can’t reach the other side. Every write is a read-modify-write, \
     and a user’s read is stale if it misses the latest write by anyone. A store that merges conflicting writes (a CRDT) loses none: to price one, set a \
     lost write to $0.",
    "These are simulated protocols, not measurements of a product. A failover discards few writes, so PA/EC’s lost writes \
     can be off by half.",
];

/// A recommendation, with everything that it rests on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Memo {
    pub title: String,
    pub lead: String,
    pub costs: Section,
    pub break_even: Section,
    pub measurements: Section,
    pub assumptions: Section,
    pub limits: Section,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    pub heading: &'static str,
    pub paragraphs: Vec<String>,
    pub table: Option<Table>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    pub head: Vec<&'static str>,
    pub rows: Vec<Vec<String>>,
}

impl Estimate {
    /// `None` until the survey is complete.
    #[must_use]
    pub fn memo(&self, survey: &Survey) -> Option<Memo> {
        let verdict = self.verdict()?;
        let flips = self.flip_sentences().into_iter().take(FLIPS_MAX);
        let uncertainty = format!(
            "In the {} variations, the partitions, the time between writes and the prices are off by up to a factor of three, \
             and the cost of slowness by up to ten. The range covers the middle 80% of them.",
            crate::amount(DRAWS.into())
        );
        let text = |heading, paragraphs| Section { heading, paragraphs, table: None };
        Some(Memo {
            title: verdict.headline,
            lead: verdict.detail,
            costs: Section {
                table: Some(self.cost_table()),
                ..text("Cost a year", self.cp_against_ap().into_iter().chain([CLASSES.to_owned()]).collect())
            },
            break_even: text("What would change this", [self.break_even_sentence()].into_iter().chain(flips).collect()),
            measurements: Section { table: Some(measurements(survey)), ..text("Measured", vec![method(survey)]) },
            assumptions: Section { table: Some(self.assumptions()), ..text("Assumed", vec![uncertainty]) },
            limits: text("Limits", LIMITS.map(str::to_owned).into()),
        })
    }

    /// Answers the question that most readers come with, even if neither is the cheapest class.
    fn cp_against_ap(&self) -> Option<String> {
        let total = |class: Class| self.cost_of(class).map(|cost| dollars(cost.total()));
        let [cp, .., ap] = Class::ALL;
        let (business, cp, ap) = (self.inputs.business.noun(), total(cp)?, total(ap)?);
        Some(format!("For this {business}, plain CP (PC/EC) costs {cp} a year, and plain AP (PA/EL) {ap}."))
    }

    fn cost_table(&self) -> Table {
        let row = |(class, cost): (&_, &crate::Cost)| {
            let remark = match () {
                () if cost.is_ruled_out => " (ruled out)",
                () if self.winner() == Some(*class) => " (cheapest)",
                () => "",
            };
            let parts = Part::ALL.map(|part| dollars(cost.part(part)));
            [class.to_string()].into_iter().chain(parts).chain([dollars(cost.total()) + remark]).collect()
        };
        let head = ["Class"].into_iter().chain(Part::ALL.map(Part::name)).chain(["Total"]).collect();
        Table { head, rows: self.classes.iter().zip(&self.costs).map(row).collect() }
    }

    fn assumptions(&self) -> Table {
        let row = |assumption: Assumption| {
            let is_never = self.inputs.ruled_out().any(|kind| Assumption::price_of(kind) == assumption);
            let figure = if is_never { "Never acceptable".to_owned() } else { self.inputs.assumed.text(assumption) };
            let source = if is_never || self.inputs.is_edited(assumption) { "Edited" } else { "Unedited example" };
            vec![assumption.meaning().to_owned(), figure, source.to_owned()]
        };
        Table { head: vec!["Assumption", "Figure", "Source"], rows: Assumption::all().map(row).collect() }
    }
}

/// How a survey measures, and how to read its table.
fn method(survey: &Survey) -> String {
    format!(
        "From {} simulated runs of {}, with a client beside every node, and any leader starting at the first. Each class ran on a \
         healthy network, and with each minority cut off for {} and for {}. “Up to” is the share on a record that is written \
         all the time. The costs scale these to the assumed traffic and partitions.",
        survey.run_count(),
        survey.cluster.description(),
        crate::Unit::Time.write(PARTITIONS[0].0 as f64 / 1e6),
        crate::Unit::Time.write(PARTITIONS[1].0 as f64 / 1e6),
    )
}

fn measurements(survey: &Survey) -> Table {
    let row = |(at, class): (usize, &_)| {
        let measured = survey.measured(at)?;
        let cells = Column::ALL.map(|column| cell(&measured, column).text());
        Some([format!("{class}"), design_name(*class).to_owned()].into_iter().chain(cells).collect())
    };
    let head = ["Class", "Design"].into_iter().chain(Column::ALL.map(Column::heading)).collect();
    Table { head, rows: survey.classes.iter().enumerate().filter_map(row).collect() }
}

impl Table {
    /// Its lines, with the cells of each column padded to one width.
    fn padded(&self) -> Vec<Vec<String>> {
        let lines: Vec<Vec<String>> =
            [self.head.iter().map(|it| (*it).to_owned()).collect()].into_iter().chain(self.rows.clone()).collect();
        let width = |column: usize| lines.iter().map(|line| line[column].chars().count()).max().unwrap_or(0);
        let pad = |line: &Vec<String>| line.iter().enumerate().map(|(at, it)| format!("{it:0$}", width(at))).collect();
        lines.iter().map(pad).collect()
    }

    /// As columns of plain text.
    #[must_use]
    pub fn text(&self) -> String {
        self.padded().iter().map(|line| line.join("  ").trim_end().to_owned() + "\n").collect()
    }

    fn markdown(&self) -> String {
        let mut lines = self.padded();
        lines.insert(1, lines[0].iter().map(|it| "-".repeat(it.chars().count())).collect());
        lines.iter().map(|line| format!("| {} |", line.join(" | "))).collect::<Vec<_>>().join("\n")
    }
}

impl Memo {
    #[must_use]
    pub fn sections(&self) -> [&Section; 5] {
        [&self.costs, &self.break_even, &self.measurements, &self.assumptions, &self.limits]
    }

    /// As Markdown, with a link to the page at `address` if there is one.
    #[must_use]
    pub fn markdown(&self, address: Option<&str>) -> String {
        let mut blocks = vec![format!("# {}", self.title), self.lead.clone()];
        for section in self.sections() {
            blocks.push(format!("## {}", section.heading));
            blocks.extend(section.table.iter().map(Table::markdown).chain(section.paragraphs.clone()));
        }
        blocks.extend(address.map(|address| format!("[Change the figures, or open the runs, in Netsplit]({address})")));
        // Many renderers take the text between two dollar signs for a formula.
        blocks.join("\n\n").replace('$', "\\$") + "\n"
    }
}
