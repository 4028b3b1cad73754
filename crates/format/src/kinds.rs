//! The kinds of values in authors' files. Each defines its parser, its messages and its description.

mod basic;
mod decimal;
mod distribution;
mod names;
mod several;
mod time;
mod value;

#[doc(hidden)]
pub use basic::{Flag, Percent, Text, Whole, Words, Yes};
pub(crate) use distribution::{Delay, Tempo};
pub(crate) use names::{Client, End, Link, Node, RegionName, StoreName};
#[doc(hidden)]
pub use several::{Each, List, Named};
pub use time::duration;
#[doc(hidden)]
pub use time::{Instant, Length, Shift, Span};
pub(crate) use value::{Literal, Member, Siblings};
