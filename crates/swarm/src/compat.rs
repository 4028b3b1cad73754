//! Released names that have been replaced. They keep working, but are hidden and deprecated.

#[doc(hidden)]
impl crate::FailureKind {
    #[deprecated = "renamed to `is_recovery_failure`"]
    pub fn is_about_the_end(&self) -> bool {
        self.is_recovery_failure()
    }
}
