//! What a protocol family states about a run, in terms that all families share.

pub mod clock_board;
mod countdown;
mod describer;
pub mod diagram;
mod family_view;
pub mod inspector;
mod legend;
mod locks;
pub mod log_board;
mod machine;
pub mod majority_log;
mod node;
pub mod phase_board;
mod quorums;
mod text_box;
mod versions;
mod viewpoint;

pub use countdown::Countdown;
pub use describer::Describer;
pub use family_view::{FamilyView, MessageTag};
pub use legend::{Hue, LegendEntry, Mark};
pub use locks::LockGrant;
pub use machine::ClockSkew;
pub(crate) use machine::Machine;
pub use node::{DisplayRole, NodeFacts, NodeValue, Obstacle, QuorumProgress, QuorumResponse, RivalryKind, RunningNode};
pub use quorums::{AvailabilityRule, Past, Predictability, QuorumKind, QuorumSetup, WriteCoordinator, WriteQuorum};
pub(crate) use text_box::typing_disabled_reason;
pub use text_box::{AuthoredRun, SharedText, TextBox};
pub use versions::{
    DisplayedVersion, KeyConvergence, KeyReplicas, Participation, ParticipationStatus, ReplicaConvergence,
    ReplicaKeyState, VersionEntry,
};
pub use viewpoint::SeenBy;
