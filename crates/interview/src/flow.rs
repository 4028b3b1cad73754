//! The decision flowchart: from a business need to its main risk, a design choice, and what to tell stakeholders. Each
//! branch has a run that demonstrates it.

use super::{Interview, RunId};

/// A business need, with the design advice that follows from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BusinessNeed {
    /// What the business requires, in its own terms.
    pub need: &'static str,
    /// The main thing that can go wrong.
    pub risk: &'static str,
    /// The recommended design.
    pub choice: &'static str,
    /// Real databases that make this choice.
    pub stores: &'static str,
    /// What to tell which stakeholders.
    pub tell: &'static str,
    /// The id of the interview question whose model design demonstrates the advice.
    pub question: &'static str,
    /// The name of the run that demonstrates it in that question's format 2 file, for `Interview::run_named`.
    pub run: &'static str,
}

impl BusinessNeed {
    /// Finds the run that demonstrates this advice, and the index of its question in `questions`.
    #[must_use]
    pub fn run<'q>(&self, questions: impl IntoIterator<Item = &'q Interview>) -> Option<(usize, RunId)> {
        let (at, question) = questions.into_iter().enumerate().find(|(_, question)| question.id == self.question)?;
        Some((at, question.run_named(self.run)?))
    }
}

/// The branches of the design guide: typical business needs, each with its risk, advice and demonstration run.
pub const NEEDS: [BusinessNeed; 4] = [
    BusinessNeed {
        need: "A wrong answer cannot be taken back: seats, money, access",
        risk: "Two users are promised the same thing.",
        choice: "Reject requests without a quorum, and otherwise wait for one (PC/EC).",
        stores: "etcd, CockroachDB and Spanner work this way.",
        tell: "Tell sales: during a partition, the minority side sells nothing. It catches up afterwards.",
        question: "concert-seats",
        run: "take: strong, cas, direct",
    },
    BusinessNeed {
        need: "Users leave when it's down, and a stale read does no harm: views, feeds, carts",
        risk: "Acknowledged writes are discarded when the partition heals.",
        choice: "Stay available, keep latency low, and choose a data type that merges.",
        stores: "Cassandra does this by default, and has counters that merge.",
        tell: "Tell support: numbers may be stale for a while, and two users may see different ones.",
        question: "view-counter",
        run: "count: counter",
    },
    BusinessNeed {
        need: "It must stay up, and nothing may be sold twice",
        risk: "One store can't guarantee both.",
        choice: "Accept requests on any node. Make the decision with a quorum.",
        stores: "Two stores: one like Cassandra in front, one like CockroachDB behind it.",
        tell: "Tell product: the page says \"you are in the line\" at once, and \"it is yours\" a little later.",
        question: "flash-sale",
        run: "line: set",
    },
    BusinessNeed {
        need: "It must be quick on every continent, and never oversold",
        risk: "Each consensus round across an ocean takes about 100 ms or more, and a region that is cut off can't \
            reach a quorum.",
        choice: "Allot the stock beforehand. Each region decides about its own.",
        stores: "One store in each region.",
        tell: "Tell operations: a region may sell out while another has some left.",
        question: "global-stock",
        run: "buy: allotted",
    },
];
