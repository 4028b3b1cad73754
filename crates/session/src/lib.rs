//! Scenarios and lessons, and the runs that a user steers: checkpoints, seeking, branches, share links and homework.

use netsplit_protocols::families;

/// The version of Netsplit, which links record. `cargo xtask pack` raises it together with that of the package `netsplit`.
pub const VERSION: &str = "0.5.0";

/// Defines `with_world!` from the list of families. `$d` is a literal `$`, which the nested macro needs.
macro_rules! define_with_world {
    ($d:tt $($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        /// Evaluates one expression on a cluster's world, whatever its family.
        #[doc(hidden)]
        #[macro_export]
        macro_rules! with_world {
            ($d cluster:expr, $d world:ident => $d call:expr) => {
                match $d cluster {
                    $($crate::session::Cluster::$Family($d world) => $d call,)+
                }
            };
        }
    };
}

families!(define_with_world $);

// Declared last, so that `with_world!` is in scope in them.
mod compat;
pub mod lesson;
pub mod session;
