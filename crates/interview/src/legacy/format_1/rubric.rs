//! The rubric of format 1: what makes an answer to any of the questions good, at three levels.

/// A line of the rubric, with what an answer has at each level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Criterion {
    /// The skill that this line assesses.
    pub line: &'static str,
    /// What an answer has at mid, senior and staff level.
    pub levels: [&'static str; 3],
}

/// The names of the seniority levels at which interview answers are graded.
pub const LEVELS: [&str; 3] = ["Mid", "Senior", "Staff"];

/// The grading rubric shared by all format 1 questions: ten skills, each described at three seniority levels.
pub const RUBRIC: [Criterion; 10] = [
    Criterion {
        line: "Asks before it designs",
        levels: [
            "asks how many users there are",
            "asks what a wrong answer costs",
            "asks what each operation may get wrong, and who pays for it",
        ],
    },
    Criterion {
        line: "Chooses for each operation",
        levels: [
            "chooses one database",
            "treats reads and writes differently",
            "gives each operation its own guarantee, and says why",
        ],
    },
    Criterion {
        line: "Takes partitions as given",
        levels: [
            "says that networks fail",
            "says that a partition leaves two choices",
            "says what each side of a partition does, and for how long",
        ],
    },
    Criterion {
        line: "Says what happens during a partition",
        levels: [
            "names CP or AP",
            "says whose requests are rejected",
            "says how many requests are rejected or get a wrong answer, and what that costs",
        ],
    },
    Criterion {
        line: "Says what happens without a partition",
        levels: [
            "says that it should be fast",
            "says which replicas a request waits for",
            "weighs the round trip against a stale answer",
        ],
    },
    Criterion {
        line: "Names the guarantee",
        levels: [
            "says \"consistent\"",
            "says linearizable, or read-your-writes",
            "gives the weakest guarantee that is still enough",
        ],
    },
    Criterion {
        line: "Says how conflicts are resolved",
        levels: [
            "lets the last writer win",
            "merges what can be merged",
            "says what no merge can preserve, and where to use consensus instead",
        ],
    },
    Criterion {
        line: "Plans for the time after the partition heals",
        levels: [
            "says that replicas converge",
            "says how they are repaired",
            "says who is told, who gets a refund, and who has to choose",
        ],
    },
    Criterion {
        line: "Plans for retries",
        levels: [
            "tries again after an error",
            "makes retries idempotent",
            "says where idempotency keys are stored, and what happens if that store is cut off",
        ],
    },
    Criterion {
        line: "Gives numbers, and a real system",
        levels: [
            "names a product",
            "gives N, R and W, or the round trip",
            "names the product's setting, and what its default guarantees",
        ],
    },
];
