//! The monitors of all protocol families behind one type, so that a caller can check a run without knowing its protocol.

use std::any::Any;
use std::fmt::Debug;
use std::panic::{RefUnwindSafe, UnwindSafe};

use netsplit_check::{Invariant, InvariantBroken, InvariantViolation, MonitorReport, Monitors};
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::World;

use crate::families;
use crate::leaderless::node::Leaderless;
use crate::raft::node::Raft;

/// A protocol that has monitors: observers that check its invariants after every event.
pub trait Monitored: Protocol {
    /// The type that checks this protocol's invariants.
    type Monitors: Monitors<Self>;

    /// Picks this protocol's monitors out of `all`, which holds those of every protocol.
    fn monitors(all: &mut Invariants) -> &mut Self::Monitors;
}

macro_rules! monitors {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        /// Monitors the invariants of one run of any protocol. It must see every state in order, from the first.
        #[derive(Clone, Debug, Default)]
        pub struct Invariants {
            $($module: <crate::$module::node::$Family as Monitored>::Monitors,)+
            /// The state of a later family's monitor, and what that has found.
            later: (Option<Box<dyn MonitorState>>, Vec<InvariantViolation>),
        }

        impl Invariants {
            /// The violations in the order in which they were seen. A run has one protocol; the other monitors see nothing.
            #[must_use]
            pub fn broken(&self) -> &[InvariantBroken] {
                let all = [$(self.$module.broken(),)+];
                all.into_iter().find(|broken| !broken.is_empty()).unwrap_or_default()
            }

            /// Whether an invariant has been violated so far.
            #[must_use]
            pub fn is_broken(&self, invariant: Invariant) -> bool {
                $(self.$module.is_broken(invariant))||+
            }
        }

        $(impl Monitored for crate::$module::node::$Family {
            type Monitors = crate::$module::monitors::Monitors;

            fn monitors(all: &mut Invariants) -> &mut Self::Monitors {
                &mut all.$module
            }
        })+
    };
}

families!(monitors);

impl Invariants {
    /// Checks the invariants of a cluster of any protocol after an event, and records violations.
    pub fn check<P: Monitored>(&mut self, world: &World<P>) {
        P::monitors(self).see(world);
    }

    /// Checks the invariants of a Raft cluster after an event, and records violations.
    pub fn check_raft(&mut self, world: &World<Raft>) {
        self.check(world);
    }

    /// Checks the invariants of a leaderless cluster after an event, and records violations.
    pub fn check_leaderless(&mut self, world: &World<Leaderless>) {
        self.check(world);
    }
}

/// What a later family's monitor remembers between events.
#[doc(hidden)]
pub trait MonitorState: Any + Debug + Send + Sync + UnwindSafe + RefUnwindSafe {
    fn boxed_clone(&self) -> Box<dyn MonitorState>;
}

impl<T: Any + Clone + Debug + Send + Sync + UnwindSafe + RefUnwindSafe> MonitorState for T {
    fn boxed_clone(&self) -> Box<dyn MonitorState> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn MonitorState> {
    fn clone(&self) -> Self {
        (**self).boxed_clone()
    }
}

#[doc(hidden)]
impl Invariants {
    /// The violations of any family's invariants, in the order in which they were seen.
    pub fn violations(&self) -> impl Iterator<Item = InvariantViolation> {
        self.broken().iter().map(Into::into).chain(self.later.1.iter().cloned())
    }

    /// Runs the monitor of a family that isn't in this crate, with the state that it left after the previous event.
    pub fn check_later<P: Protocol, M: MonitorState + Default>(
        &mut self,
        world: &World<P>,
        check: fn(&mut M, &World<P>, &mut MonitorReport<'_>),
    ) {
        let (state, found) = &mut self.later;
        let state: &mut dyn Any = &mut **state.get_or_insert_with(|| Box::new(M::default()));
        let state = state.downcast_mut().expect("a run has one protocol");
        check(state, world, &mut MonitorReport::new(found, world.now()));
    }
}
