//! The course: the lessons in parts, ordered so that none uses a term of the glossary before it is taught.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_session::lesson::packed::{self, PackedError};
use netsplit_session::lesson::{LESSON_INDEX_FORMAT, LessonEntry, LessonIndex};
use serde::{Deserialize, Serialize};

/// The title of each part and the ids of its lessons. The first part is the core path, which needs no other lesson, and
/// the following ones each go deeper into a subject. The last takes every lesson that no other lists, such as an author's
/// own that names no course.
pub const PARTS: [(&str, &[&str]); 9] = [
    (
        "Core path",
        &[
            "the-cut",
            "linearizability",
            "failover",
            "first-election",
            "log-replication",
            "timeouts-and-retries",
            "zombie-leader",
            "r-plus-w",
            "lww-wiki",
            "logical-clocks",
            "crdts",
            "map",
            "what-consistency-costs",
        ],
    ),
    (
        "Replication and consistency",
        &[
            "else-latency",
            "news-feed",
            "read-your-writes",
            "inbox",
            "tunable-reads",
            "consistency-per-request",
            "what-your-driver-sees",
        ],
    ),
    (
        "Raft in practice",
        &[
            "quorum-arithmetic",
            "minority-lockdown",
            "control-plane",
            "split-brain-fencing",
            "election-timeout",
            "gray-failure",
            "latency-tax",
            "raft-hard-cases",
            "raft-bugs",
        ],
    ),
    (
        "Conflicts and repair",
        &["cart", "siblings", "multi-primary", "always-on", "hinted-handoff", "anti-entropy", "tombstones"],
    ),
    ("Time and order", &["causal-chat", "broadcast-order", "snapshots", "truetime"]),
    (
        "Paxos, Zab and chain replication",
        &["paxos", "two-generals", "multi-paxos", "zab", "raft-paxos-zab", "chain-replication"],
    ),
    (
        "Sharding and transactions",
        &["leader-bottleneck", "hot-keys", "cell-architecture", "two-phase-commit", "read-skew"],
    ),
    ("Latency and overload", &["tail-latency", "retry-storms", "cache-stampedes", "repair-traffic"]),
    ("More lessons", &[]),
];

/// The format version of a list of lessons that has authors' courses.
pub const CATALOGUE_FORMAT: u32 = 2;

/// The list of lessons: a [`LessonIndex`], and the authors' courses. Without any, it is written as a plain
/// `LessonIndex`, which every released page reads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Catalogue {
    pub format: u32,
    /// The lessons, each after all of its prerequisites.
    pub lessons: Vec<LessonEntry>,
    /// The lessons of authors' courses, course by course, in the order in which they are shown.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub placements: Vec<Placement>,
}

/// A lesson's place in an author's course.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Placement {
    /// The lesson's id.
    pub lesson: String,
    /// The title of the course.
    pub course: String,
    pub position: Option<u16>,
}

/// A section of the list of lessons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    pub title: String,
    /// Its number among the [`PARTS`], from 1; `None` for an author's course.
    pub number: Option<usize>,
    pub lessons: Vec<LessonEntry>,
}

impl Part {
    /// Whether it is one of the subjects after the core path, which the list folds.
    #[must_use]
    pub fn is_subject(&self) -> bool {
        self.number.is_some_and(|number| number > 1 && number < PARTS.len())
    }
}

impl From<LessonIndex> for Catalogue {
    fn from(LessonIndex { format, lessons }: LessonIndex) -> Self {
        Self { format, lessons, placements: Vec::new() }
    }
}

impl Catalogue {
    /// Reads a packed list of either format.
    ///
    /// # Errors
    /// When the bytes hold no such list.
    pub fn unpack(bytes: &[u8]) -> Result<Self, PackedError> {
        // The first packed format has no field counts, so it can only be read as the type that wrote it.
        packed::unpack(bytes).or_else(|error| packed::unpack::<LessonIndex>(bytes).map(Self::from).map_err(|_| error))
    }

    /// Replaces the placements of the `changed` lessons with `new`, and drops those of lessons that aren't listed.
    /// Courses are ordered by their first position. Lessons without one come last, in the order of `lessons`.
    pub fn place(&mut self, changed: &BTreeSet<&str>, new: impl IntoIterator<Item = Placement>) {
        let kept = self.placements.drain(..).filter(|it| !changed.contains(it.lesson.as_str()));
        let mut by_id: BTreeMap<String, Placement> = kept.chain(new).map(|it| (it.lesson.clone(), it)).collect();
        let mut all: Vec<Placement> = self.lessons.iter().filter_map(|it| by_id.remove(&it.id)).collect();
        let position = |it: &Placement| it.position.unwrap_or(u16::MAX);
        let mut starts = BTreeMap::<String, u16>::new();
        for it in &all {
            let start = starts.entry(it.course.clone()).or_insert(u16::MAX);
            *start = position(it).min(*start);
        }
        all.sort_by_cached_key(|it| (starts[&it.course], it.course.clone(), position(it)));
        self.format = if all.is_empty() { LESSON_INDEX_FORMAT } else { CATALOGUE_FORMAT };
        self.placements = all;
    }

    /// The sections that have lessons: the authors' courses, then the [`PARTS`].
    #[must_use]
    pub fn into_parts(self) -> Vec<Part> {
        let mut left = self.lessons;
        let mut take = |id: &str| Some(left.remove(left.iter().position(|it| it.id == id)?));
        let mut parts = Vec::new();
        for course in self.placements.chunk_by(|one, other| one.course == other.course) {
            let lessons = course.iter().filter_map(|it| take(&it.lesson)).collect();
            parts.push(Part { title: course[0].course.clone(), number: None, lessons });
        }
        for (at, (title, ids)) in PARTS.into_iter().enumerate() {
            let lessons = ids.iter().filter_map(|id| take(id)).collect();
            parts.push(Part { title: title.to_owned(), number: Some(at + 1), lessons });
        }
        if let Some(last) = parts.last_mut() {
            last.lessons = left;
        }
        parts.retain(|part| !part.lessons.is_empty());
        parts
    }
}
