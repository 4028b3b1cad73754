//! Keeps the deprecated methods of `Class` that take a scenario working.

use std::sync::Arc;

use netsplit_session::lesson::Scenario;
use netsplit_sim::compat::ClassOfScenario;
use netsplit_sim::protocol::Class;

use crate::settings::{class_obstacle, comparison_class, with_class};

/// The local type that lets this crate implement a foreign trait for a foreign type.
pub struct Marker;

impl ClassOfScenario<Marker> for Scenario {
    fn obstacle(&self, class: Class) -> Option<&'static str> {
        class_obstacle(class, self)
    }

    fn beside(&self, class: Class) -> Class {
        comparison_class(class, self)
    }

    fn applied(&self, class: Class, known: &[Arc<Self>]) -> Self {
        with_class(class, self, known)
    }
}
