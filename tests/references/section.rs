//! A section of a reference, which describes one table or type of a file format: how it is read from the format's own Markdown,
//! and how it is printed.

use std::fmt::{self, Display, Formatter};

/// The heading of a table of keys.
const COLUMNS: &str = "\n| key | value | default | meaning |\n|---|---|---|---|\n";

/// From this many keys on, a set of alternatives gets a table of its own, which states their rule once.
const MANY_ALTERNATIVES: usize = 5;

/// The place of one format's tables in the documents.
#[derive(Clone, Copy)]
pub(super) struct Part {
    pub(super) path: &'static str,
    /// Begins each heading, so that the anchors of formats on the same page differ.
    pub(super) prefix: &'static str,
    pub(super) tables: fn() -> String,
}

impl Part {
    pub(super) fn file(&self) -> &'static str {
        self.path.rsplit_once('/').map_or(self.path, |(_, file)| file)
    }

    /// All of the format's sections. Their links name the file, so that they can be compared with those of other pages.
    pub(super) fn sections(&self) -> Vec<Section> {
        let tables = (self.tables)().replace("](#", &format!("]({}#{}", self.file(), anchor(self.prefix)));
        format!("\n{tables}").split("\n### ").skip(1).map(|text| Section::parse(*self, text)).collect()
    }
}

fn anchor(heading: &str) -> String {
    heading.to_lowercase().replace(':', "").replace(' ', "-")
}

/// One key of a table. Each field is a cell, in Markdown.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) key: String,
    pub(super) value: String,
    pub(super) default: String,
    pub(super) meaning: String,
}

impl Row {
    fn parse(line: &str) -> Self {
        let mut cells = line.trim_start_matches("| ").trim_end_matches(" |").splitn(4, " | ");
        let mut cell = || cells.next().expect("a row has four cells").to_owned();
        Self { key: cell(), value: cell(), default: cell(), meaning: cell() }
    }

    /// The rule for this key and its alternatives, such as "exactly one: a command", if it has any.
    pub(super) fn rule(&self) -> Option<&str> {
        ["exactly one: ", "one at most: "].iter().any(|start| self.default.starts_with(start)).then_some(&self.default)
    }

    pub(super) fn word_count(&self) -> usize {
        [&self.key, &self.value, &self.default, &self.meaning].iter().map(|cell| cell.split_whitespace().count()).sum()
    }
}

/// Keys of a table that an earlier section describes.
pub(super) struct SharedKeys {
    /// A link to that section.
    pub(super) described_in: String,
    pub(super) rows: Vec<Row>,
}

impl Display for SharedKeys {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        let list = |rows: &[Row]| {
            let keys = rows.iter().map(|row| row.key.as_str()).collect::<Vec<_>>().join(", ");
            rows[0].rule().map_or(keys.clone(), |rule| format!("{keys} ({rule})"))
        };
        let lists: Vec<String> = self.rows.chunk_by(|one, next| one.rule() == next.rule()).map(list).collect();
        writeln!(out, "Keys as in {}: {}.", self.described_in, lists.join("; "))
    }
}

pub(super) struct Section {
    part: Part,
    name: String,
    /// All that precedes the keys. A type of value has only this.
    pub(super) introduction: String,
    pub(super) shared: Vec<SharedKeys>,
    pub(super) rows: Vec<Row>,
}

impl Section {
    fn parse(part: Part, text: &str) -> Self {
        let (name, body) = text.split_once("\n\n").expect("a section has a heading");
        let (introduction, rows) = body.split_once(COLUMNS).unwrap_or((body, ""));
        let rows = rows.lines().map(Row::parse).collect();
        Self { part, name: name.to_owned(), introduction: introduction.trim_end().to_owned(), shared: Vec::new(), rows }
    }

    pub(super) fn is_in(&self, part: &Part) -> bool {
        self.part.path == part.path && self.part.prefix == part.prefix
    }

    fn heading(&self) -> String {
        format!("{}{}", self.part.prefix, self.name)
    }

    fn link_called(&self, label: &str) -> String {
        format!("[{}]({}#{})", label.replace('_', "\\_"), self.part.file(), anchor(&self.heading()))
    }

    /// A link to this section, as the formats write it in the column *value*.
    pub(super) fn link_as_type(&self) -> String {
        self.link_called(&self.name.to_lowercase())
    }

    pub(super) fn link_by_heading(&self) -> String {
        self.link_called(&self.heading())
    }

    fn has_own_table(&self, rule: &str) -> bool {
        self.rows.iter().filter(|row| row.rule() == Some(rule)).count() >= MANY_ALTERNATIVES
    }
}

impl Display for Section {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        writeln!(out, "### {}\n\n{}", self.heading(), self.introduction)?;
        for shared in &self.shared {
            write!(out, "\n{shared}")?;
        }
        let (alternatives, others): (Vec<&Row>, Vec<&Row>) =
            self.rows.iter().partition(|row| row.rule().is_some_and(|rule| self.has_own_table(rule)));
        if !others.is_empty() {
            out.write_str(COLUMNS)?;
        }
        for Row { key, value, default, meaning } in others {
            writeln!(out, "| {key} | {value} | {default} | {meaning} |")?;
        }
        for rows in alternatives.chunk_by(|one, next| one.rule() == next.rule()) {
            let (how_many, what) = rows[0].default.split_once(": ").expect("a rule says what its keys are for");
            writeln!(out, "\nFor {what}, write {} of these keys:\n", how_many.replace("one at most", "at most one"))?;
            writeln!(out, "| key | value | meaning |\n|---|---|---|")?;
            for Row { key, value, meaning, .. } in rows {
                writeln!(out, "| {key} | {value} | {meaning} |")?;
            }
        }
        Ok(())
    }
}
