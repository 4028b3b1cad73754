//! Released names that have been replaced. They keep working, but are hidden and deprecated. Each inner module is re-exported by
//! the module that it is named after. Enums, tuple structs and traits are re-exported, not aliased, because an alias can't stand in
//! for them everywhere; the compiler gives no warning for those.

pub(crate) mod root {
    #[deprecated = "renamed to `FaultClass`"]
    pub use crate::FaultClass as Class;
}

#[doc(hidden)]
impl crate::FailureKind {
    #[deprecated = "renamed to `is_recovery_failure`"]
    pub fn is_about_the_end(&self) -> bool {
        self.is_recovery_failure()
    }
}
