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
            "gives each operation its own promise, and says why",
        ],
    },
    Criterion {
        line: "Takes the cut as given",
        levels: [
            "says that networks fail",
            "says that a cut leaves two choices",
            "says what each side of a cut does, and for how long",
        ],
    },
    Criterion {
        line: "Says what happens during a cut",
        levels: [
            "names CP or AP",
            "says who is refused",
            "says how many are refused or told something wrong, and what that costs",
        ],
    },
    Criterion {
        line: "Says what happens without a cut",
        levels: [
            "says that it should be fast",
            "says who waits for whose copy",
            "weighs the round trip against a stale answer",
        ],
    },
    Criterion {
        line: "Names the promise",
        levels: [
            "says \"consistent\"",
            "says linearizable, or read-your-writes",
            "gives the weakest promise that is still enough",
        ],
    },
    Criterion {
        line: "Says how conflicts end",
        levels: [
            "lets the last writer win",
            "merges what can be merged",
            "says what no merge can keep, and where to agree instead",
        ],
    },
    Criterion {
        line: "Plans for the time after the cut",
        levels: [
            "says that copies become equal",
            "says how they are repaired",
            "says who is told, who gets a refund, and who has to choose",
        ],
    },
    Criterion {
        line: "Plans for retries",
        levels: [
            "tries again after an error",
            "makes a retry count once",
            "says where that is remembered, and what happens if that store is cut",
        ],
    },
    Criterion {
        line: "Gives numbers, and a real system",
        levels: [
            "names a product",
            "gives N, R and W, or the round trip",
            "names the product's setting, and what its default promises",
        ],
    },
];
