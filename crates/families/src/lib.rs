//! The protocol families that aren't part of the library. Each is a folder with its code, scenarios and lessons, and a `pub mod`
//! line here. `docs/writing-a-protocol.md` explains how to add one.

#[cfg(feature = "files")]
mod answer;
mod describe;
mod drawn;
#[cfg(test)]
mod scripted;

pub mod broadcast;
pub mod causality;
pub mod chainrep;
pub mod generals;
pub mod multipaxos;
pub mod paxos;
pub mod snapshot;
pub mod zab;

use netsplit_session::lesson::Family;

#[cfg(feature = "files")]
pub use answer::{Answer, AnswerPart, Answers, Table};

/// Every family that is declared above.
pub static ALL: &[&Family] = include!(concat!(env!("OUT_DIR"), "/all.rs"));

/// Makes all families available. A program calls this before it reads a file or a link.
pub fn install() {
    ALL.iter().for_each(|family| family.install());
}

/// The families whose runs are space-time diagrams, or else the others. As a constant, it refers to nothing but these, which
/// lets the release page load the two kinds separately.
#[must_use]
pub const fn of_kind(is_drawn: bool) -> [Option<&'static Family>; ALL.len()] {
    let (mut found, mut at) = ([None; ALL.len()], 0);
    while at < ALL.len() {
        if ALL[at].is_drawn == is_drawn {
            found[at] = Some(ALL[at]);
        }
        at += 1;
    }
    found
}

/// Whether the family with this name is drawn as a space-time diagram. It needn't be installed.
#[must_use]
pub fn is_drawn(name: &str) -> bool {
    const NAMES: [Option<&str>; ALL.len()] = {
        let (drawn, mut names, mut at) = (of_kind(true), [None; ALL.len()], 0);
        while at < ALL.len() {
            if let Some(family) = drawn[at] {
                names[at] = Some(family.name);
            }
            at += 1;
        }
        names
    };
    NAMES.contains(&Some(name))
}
