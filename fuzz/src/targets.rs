//! The list of targets. `cargo xtask fuzz` takes their names from the files in `targets`.

mod challenges;
mod histories;
mod homework;
mod interviews;
mod lessons;
mod links;
mod scenarios;

use crate::target::Target;

pub(crate) static ALL: [Target; 7] = [
    Target { name: "challenges", parsers: challenges::PARSERS },
    Target { name: "histories", parsers: histories::PARSERS },
    Target { name: "homework", parsers: homework::PARSERS },
    Target { name: "interviews", parsers: interviews::PARSERS },
    Target { name: "lessons", parsers: lessons::PARSERS },
    Target { name: "links", parsers: links::PARSERS },
    Target { name: "scenarios", parsers: scenarios::PARSERS },
];
