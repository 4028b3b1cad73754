//! Compares the CRDTs with traces and texts from other libraries. That data is not part of this project:
//! `NETSPLIT_ORACLES` names its folder, and without it the tests report that they are skipped.

mod generated;
mod hand;
mod rga;
mod traces;

use netsplit_test_support::oracle;
use serde_json::Value;

/// The cases in a file, one a line. Empty if `NETSPLIT_ORACLES` is not set.
pub(crate) fn cases(name: &str) -> Vec<Value> {
    let path = oracle(name);
    let text = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let cases: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).expect("each line is a case")).collect();
    assert!(!cases.is_empty(), "{name} has no cases");
    println!("{name}: {} cases", cases.len());
    cases
}

pub(crate) fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or_else(|| panic!("{value} is not a count"))
}

/// A deterministic random number generator (Knuth's MMIX linear congruential generator).
pub(crate) struct Lcg(pub(crate) u64);

impl Lcg {
    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }
}
