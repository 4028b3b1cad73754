//! The decision whether to grant an epoch, as a pure function of the granter's state and the request.

use netsplit_sim::base::{NodeId, SimDuration};
use serde::{Deserialize, Serialize};

use super::{EpochRequest, LogPosition};

/// The state of a voter that its decision to grant an epoch depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Granter {
    /// Whether it remembers which epochs it has granted. False after its disk was erased.
    pub remembers: bool,
    /// The latest epoch that it has granted, followed or led.
    pub epoch: u64,
    /// The position that a candidate's log must have reached: normally the end of the voter's own log.
    pub end: LogPosition,
    /// The primary whose lease it has acknowledged, and how much longer it therefore grants no other node an epoch.
    pub bound: Option<(NodeId, SimDuration)>,
}

/// Why a voter refuses a candidate's request to become the primary of an epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GrantRefusal {
    /// The requested epoch is stale or already granted.
    OldEpoch { known: u64 },
    /// The voter has acknowledged another node's lease, which may still be valid.
    Lease { of: NodeId, left: SimDuration },
    /// The candidate lacks entries that the granter has.
    LogBehind { theirs: LogPosition, own: LogPosition },
    /// The granter's disk was erased.
    Erased,
    /// The candidate is not in the in-sync set, so it may lack committed writes.
    NotInSync,
}

/// Why the voter `granter` refuses `candidate` the epoch it asks for, if it does. A lease does not block its own
/// holder, since a node that campaigns has stopped leading its earlier epoch.
#[must_use]
pub fn refusal(granter: &Granter, candidate: NodeId, ask: &EpochRequest) -> Option<GrantRefusal> {
    let is_released = ask.released.is_some_and(|epoch| granter.epoch <= epoch);
    let bound = granter.bound.filter(|(of, _)| *of != candidate && !is_released);
    if !granter.remembers {
        Some(GrantRefusal::Erased)
    } else if ask.epoch <= granter.epoch {
        Some(GrantRefusal::OldEpoch { known: granter.epoch })
    } else if let Some((of, left)) = bound {
        Some(GrantRefusal::Lease { of, left })
    } else {
        let (theirs, own) = (ask.end, granter.end);
        (theirs < own).then_some(GrantRefusal::LogBehind { theirs, own })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const N1: NodeId = NodeId(1);
    const N2: NodeId = NodeId(2);

    const fn at(epoch: u64, index: u64) -> LogPosition {
        LogPosition { epoch, index }
    }

    const GRANTER: Granter = Granter { remembers: true, epoch: 3, end: at(3, 7), bound: None };

    #[test]
    fn an_epoch_is_granted_once_and_only_to_a_log_that_lacks_nothing() {
        let ask = |epoch, end| refusal(&GRANTER, N2, &EpochRequest { epoch, end, released: None });
        assert_eq!(ask(4, at(3, 7)), None);
        assert_eq!(ask(9, at(4, 1)), None, "a later epoch counts more than a longer log");
        assert_eq!(ask(3, at(3, 7)), Some(GrantRefusal::OldEpoch { known: 3 }), "not even to the same server again");
        let behind = |theirs| Some(GrantRefusal::LogBehind { theirs, own: at(3, 7) });
        assert_eq!([ask(4, at(3, 6)), ask(4, at(2, 99))], [behind(at(3, 6)), behind(at(2, 99))]);
        let erased = Granter { remembers: false, epoch: 0, end: at(0, 0), bound: None };
        let ask = EpochRequest { epoch: 4, end: at(3, 7), released: None };
        assert_eq!(refusal(&erased, N2, &ask), Some(GrantRefusal::Erased));
    }

    #[test]
    fn a_lease_binds_towards_all_but_its_holder_until_it_is_given_up() {
        let left = SimDuration::from_millis(5);
        let granter = Granter { bound: Some((N1, left)), ..GRANTER };
        let ask =
            |candidate, released| refusal(&granter, candidate, &EpochRequest { epoch: 4, end: at(3, 7), released });
        assert_eq!(ask(N2, None), Some(GrantRefusal::Lease { of: N1, left }));
        assert_eq!(ask(N1, None), None);
        assert_eq!(ask(N2, Some(3)), None);
        assert_eq!(ask(N2, Some(2)), Some(GrantRefusal::Lease { of: N1, left }), "that was an older lease");
    }
}
