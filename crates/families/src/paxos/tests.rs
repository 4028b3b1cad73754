//! Tests of agreement: the known schedules, and an exhaustive search.

mod every_state;
mod schedules;
