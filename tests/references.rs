//! The reference tables in `docs` are current. Each file format describes all of its tables, including those that it shares with
//! others, and the library exports that text. The documents say each table once, so they are generated together, here.
//! `UPDATE_GOLDEN=1 cargo test` rewrites them.

mod once;
mod section;

use std::fs;

use netsplit_test_support::{assert_golden, root};

use self::section::{Part, Section};

/// Precedes each generated part of a page.
const MARKER: &str = "<!-- generated up to the next section: UPDATE_GOLDEN=1 cargo test -->\n";

/// The generated parts. A table is printed in the first part that has it, so basic and current formats come first.
const PARTS: [Part; 7] = [
    Part { path: "docs/scenario-reference.md", prefix: "", tables: netsplit_format::tables },
    Part { path: "docs/lesson-reference.md", prefix: "", tables: netsplit_format::lesson::tables },
    Part { path: "docs/load-reference.md", prefix: "", tables: netsplit_format::load::tables },
    Part { path: "docs/systems.md", prefix: "", tables: netsplit_format::known::tables },
    Part { path: INTERVIEWS, prefix: "", tables: netsplit_interview::file::design_tables },
    Part { path: INTERVIEWS, prefix: "Format 2: ", tables: netsplit_interview::file::tables },
    Part { path: INTERVIEWS, prefix: "Format 1: ", tables: netsplit_interview::format::tables },
];
const INTERVIEWS: &str = "docs/interview-reference.md";

fn render(part: &Part, sections: &[Section]) -> String {
    let own = sections.iter().filter(|section| section.is_in(part));
    own.map(|section| format!("\n{section}"))
        .collect::<Vec<_>>()
        .concat()
        .replace(&format!("]({}#", part.file()), "](#")
}

/// Replaces what follows each marker of a page, up to the next heading of the second level.
fn fill(page: &str, generated: &[String]) -> String {
    let pieces: Vec<&str> = page.split(MARKER).collect();
    assert_eq!(pieces.len() - 1, generated.len(), "a page needs one marker for each of its parts");
    let mut filled = pieces[0].to_owned();
    for (old, new) in pieces[1..].iter().zip(generated) {
        let by_hand = old.find("\n## ").map_or("", |start| &old[start..]);
        filled.extend([MARKER, new, by_hand]);
    }
    filled
}

#[test]
fn the_references_are_current() {
    netsplit_families::install();
    let mut sections: Vec<Section> = PARTS.iter().flat_map(Part::sections).collect();
    once::remove_repetition(&mut sections);
    for parts in PARTS.chunk_by(|one, next| one.path == next.path) {
        let path = root().join(parts[0].path);
        let page = fs::read_to_string(&path).expect("the page can be read");
        let generated: Vec<String> = parts.iter().map(|part| render(part, &sections)).collect();
        assert_golden(&path, &fill(&page, &generated));
    }
}
