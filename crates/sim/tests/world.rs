//! The kernel's meanings as stories: what a cut, a crash, a frozen node, a slow clock or an impatient client does, each
//! in a small run with round numbers. A message takes 1 ms, a write to disk 2 ms.

mod clocks;
mod crashes;
mod keys;
mod limits;
mod links;
mod second_protocol;
mod waiting;
mod workloads;
