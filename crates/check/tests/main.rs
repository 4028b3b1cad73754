//! The checkers: against recorded verdicts of other checkers, against a naive one, and against what must hold of any.

mod causal;
mod convergence;
mod counters;
mod histories;
mod linearizable;
mod live;
mod lost;
mod metamorphic;
mod naive;
mod oracles;
mod reading;
mod registers;
mod sequential;
mod sessions;
mod sets;
