//! The kinds of values in authors' files. Each defines its parser, its messages and its description.

mod basic;
mod collections;
mod decimal;
mod distribution;
mod names;
mod time;
mod value;

pub(crate) use basic::Fraction;
#[doc(hidden)]
pub use basic::{Flag, Integer, Keywords, Percent, Text, TrueOnly};
#[doc(hidden)]
pub use collections::{LenientList, List, MapOf};
pub(crate) use distribution::{Delay, RepeatInterval};
#[doc(hidden)]
pub use names::LinkName;
pub(crate) use names::{ClientName, EndpointName, NodeName, RegionName, StoreName};
pub use time::duration;
#[doc(hidden)]
pub use time::{DurationKind, DurationRange, Instant, SignedDuration};
pub(crate) use value::{ExpectedValues, ListElement, RequiredValue, ValueLiteral};
