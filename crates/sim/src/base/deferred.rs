//! Functions that the release page loads after its first screen.
//!
//! The page's program is split by what each entry point can reach. Code that is only called through a [`Deferred`] is reached
//! from the function that links it, and so ends up in that function's module. In every other build, it is called directly.

use std::sync::OnceLock;

/// Whether this build is the release page.
pub const DEFERS: bool = cfg!(feature = "deferred");

/// A function pointer that is set once its code has been loaded.
#[derive(Debug)]
pub struct Deferred<F>(OnceLock<F>);

impl<F: Copy> Deferred<F> {
    #[must_use]
    pub const fn unlinked() -> Self {
        Self(OnceLock::new())
    }

    pub fn link(&self, function: F) {
        self.0.get_or_init(|| function);
    }

    /// # Panics
    /// When it hasn't been linked.
    #[must_use]
    pub fn linked(&self) -> F {
        *self.0.get().expect("the page waits for its later module before it needs this code")
    }
}

/// The function that a [`Deferred`] stands for, which is also named here for builds that don't defer.
#[doc(hidden)]
#[macro_export]
macro_rules! deferred {
    ($deferred:expr, $function:expr) => {
        if $crate::base::deferred::DEFERS { $deferred.linked() } else { $function }
    };
}
