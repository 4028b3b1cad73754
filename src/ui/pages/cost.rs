//! What it costs: the user's cluster, measured under each PACELC class and priced on their assumptions.

pub(crate) mod bar;
pub(crate) mod break_even;
pub(crate) mod field;
