//! Released names that have been replaced. They keep working, but are hidden and deprecated.

use std::sync::Arc;

use crate::protocol::Class;

/// What the deprecated methods of [`Class`] do with a scenario, whose type this crate doesn't know. `Marker` is a type of the
/// implementing crate, which the orphan rule asks for; it is inferred because there is only one implementation.
pub trait ClassOfScenario<Marker>: Sized {
    fn obstacle(&self, class: Class) -> Option<&'static str>;
    fn beside(&self, class: Class) -> Class;
    fn applied(&self, class: Class, known: &[Arc<Self>]) -> Self;
}

#[doc(hidden)]
impl Class {
    #[deprecated = "it belongs to the page, not to the library"]
    pub fn obstacle<S: ClassOfScenario<M>, M>(self, scenario: &S) -> Option<&'static str> {
        scenario.obstacle(self)
    }

    #[deprecated = "it belongs to the page, not to the library"]
    pub fn beside<S: ClassOfScenario<M>, M>(self, scenario: &S) -> Self {
        scenario.beside(self)
    }

    #[deprecated = "it belongs to the page, not to the library"]
    pub fn applied<S: ClassOfScenario<M>, M>(self, scenario: &S, known: &[Arc<S>]) -> S {
        scenario.applied(self, known)
    }
}
