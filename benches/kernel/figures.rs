//! Prints native measurements as JSON lines, for the table that compares native and browser performance. These are
//! simple single-threaded wall times; `criterion.rs` has the statistically careful ones.

#![expect(clippy::disallowed_types, reason = "a benchmark stands outside of every run and takes real time")]

mod cases;
mod consensus;
mod measure;
mod memory;

use std::time::Instant;

#[global_allocator]
static MEMORY: memory::Counting = memory::Counting;

fn main() {
    let start = Instant::now();
    let clock = move || start.elapsed().as_secs_f64() * 1_000.0;
    let say = &mut |line: String| println!("{line}");
    consensus::compare(&clock, say);
    measure::all("native", &clock, say);
}
