//! Pins the released library. A release's module only has to compile: it names every public path, calls every function with
//! its released signature, destructures every struct, matches every enum without a wildcard, and implements every trait.
#![allow(warnings, clippy::all, reason = "generated code that is never run, and that uses deprecated names on purpose")]

#[rustfmt::skip]
mod cc7858d9;
mod idioms;
mod program;
#[rustfmt::skip]
mod v0_4_0;
