//! Causal delivery: an operation is buffered until all that its replica had seen has been delivered, and is delivered
//! exactly once (Birman, Schiper, Stephenson, "Lightweight Causal and Atomic Group Multicast", ACM TOCS 1991). Owns the
//! pending operations; knows nothing of what operations do.

use serde::{Deserialize, Serialize};

use super::version_vector::{Dot, VersionVector};

/// An operation with its causal dependencies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CausalOp<M> {
    /// The operation's id. The operations of one replica are numbered without gaps.
    pub dot: Dot,
    /// What its replica had seen before it, its own operations included.
    pub after: VersionVector,
    pub operation: M,
}

/// The result of receiving an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Delivery<M> {
    /// It is delivered, followed by the pending operations that it unblocked, in the order in which to apply them.
    Now(Vec<CausalOp<M>>),
    /// A duplicate: it was delivered before, or is pending already.
    Again,
    /// It is pending until these are delivered.
    Waits {
        /// The last missing operation of each replica.
        missing: Vec<Dot>,
    },
}

/// Delivers operations in causal order, each once, by buffering those whose dependencies have not arrived.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CausalBuffer<M> {
    seen: VersionVector,
    /// In the order of their arrival.
    waiting: Vec<CausalOp<M>>,
}

impl<M> Default for CausalBuffer<M> {
    fn default() -> Self {
        Self { seen: VersionVector::new(), waiting: Vec::new() }
    }
}

impl<M> CausalBuffer<M> {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Which operations have been delivered.
    #[must_use]
    pub fn seen(&self) -> &VersionVector {
        &self.seen
    }

    /// The pending operations, in the order of their arrival.
    #[must_use]
    pub fn waiting(&self) -> &[CausalOp<M>] {
        &self.waiting
    }

    /// Adds the dependencies to an operation of this replica, and counts it as delivered here.
    pub fn attach_deps(&mut self, dot: Dot, operation: M) -> CausalOp<M> {
        let after = self.seen.clone();
        self.seen.include(dot);
        CausalOp { dot, after, operation }
    }

    /// Receives an operation from another replica.
    pub fn receive(&mut self, stamped: CausalOp<M>) -> Delivery<M> {
        let is_known = self.seen.contains(stamped.dot) || self.waiting.iter().any(|other| other.dot == stamped.dot);
        if is_known {
            return Delivery::Again;
        }
        let missing: Vec<Dot> = self.missing(&stamped).collect();
        if !missing.is_empty() {
            self.waiting.push(stamped);
            return Delivery::Waits { missing };
        }
        self.seen.include(stamped.dot);
        let mut delivered = vec![stamped];
        // Each delivery may unblock pending operations: repeat until none is ready.
        while let Some(at) = self.waiting.iter().position(|other| self.missing(other).next().is_none()) {
            let next = self.waiting.remove(at);
            self.seen.include(next.dot);
            delivered.push(next);
        }
        Delivery::Now(delivered)
    }

    /// The last operation of each replica that must be delivered before this one and has not been.
    fn missing(&self, stamped: &CausalOp<M>) -> impl Iterator<Item = Dot> {
        let Dot { actor, count } = stamped.dot;
        let own = (count > 1).then(|| Dot { actor, count: count - 1 });
        let others = stamped.after.iter().filter(move |dot| dot.actor != actor);
        others.chain(own).filter(|dot| !self.seen.contains(*dot))
    }
}

#[cfg(test)]
mod tests {
    use super::super::laws::holds;
    use super::*;
    use crate::base::NodeId;
    use proptest::prelude::*;

    /// For each turn, which replica issues the next operation, and whether it receives all earlier ones first.
    fn issue_ops(turns: &[(u8, bool)]) -> Vec<CausalOp<usize>> {
        let mut replicas: Vec<CausalBuffer<usize>> = vec![CausalBuffer::new(); 3];
        let mut issued = Vec::new();
        for (number, &(who, hears)) in turns.iter().enumerate() {
            let replica = &mut replicas[usize::from(who)];
            if hears {
                issued.iter().cloned().for_each(|earlier| drop(replica.receive(earlier)));
            }
            let dot = replica.seen().next(NodeId(who + 1));
            issued.push(replica.attach_deps(dot, number));
        }
        issued
    }

    /// Checks that a delivery rule delivers every operation once, and none before its dependencies.
    fn is_causal(
        issued: &[CausalOp<usize>],
        order: &[usize],
        mut deliver: impl FnMut(CausalOp<usize>) -> Vec<CausalOp<usize>>,
    ) -> Result<(), String> {
        let mut delivered_dots: Vec<Dot> = Vec::new();
        for &at in order {
            for next in deliver(issued[at % issued.len()].clone()) {
                let earlier = issued.iter().filter(|other| next.after.contains(other.dot));
                if let Some(missing) = earlier.map(|other| other.dot).find(|dot| !delivered_dots.contains(dot)) {
                    return Err(format!("{} is heard before {missing}", next.dot));
                }
                if delivered_dots.contains(&next.dot) {
                    return Err(format!("{} is heard twice", next.dot));
                }
                delivered_dots.push(next.dot);
            }
        }
        if delivered_dots.len() == issued.len() {
            Ok(())
        } else {
            Err(format!("{} of {} are heard", delivered_dots.len(), issued.len()))
        }
    }

    /// A sequence of operations, and a delivery order in which every operation arrives twice.
    fn case() -> impl Strategy<Value = (Vec<(u8, bool)>, Vec<usize>)> {
        prop::collection::vec((0_u8..3, prop::bool::ANY), 1..14).prop_flat_map(|turns| {
            let all: Vec<usize> = (0..turns.len() * 2).collect();
            (Just(turns), Just(all).prop_shuffle())
        })
    }

    fn delivered_ops(delivery: Delivery<usize>) -> Vec<CausalOp<usize>> {
        match delivery {
            Delivery::Now(delivered) => delivered,
            Delivery::Again | Delivery::Waits { .. } => Vec::new(),
        }
    }

    #[test]
    fn operations_are_delivered_once_and_after_their_dependencies() {
        let property = |(turns, order): (Vec<(u8, bool)>, Vec<usize>)| {
            let mut buffer = CausalBuffer::new();
            is_causal(&issue_ops(&turns), &order, |stamped| delivered_ops(buffer.receive(stamped)))
        };
        holds(case(), property).expect("delivery is causal");
    }

    #[test]
    fn delivery_as_it_comes_is_not_causal() {
        let property = |(turns, order): (Vec<(u8, bool)>, Vec<usize>)| {
            let mut delivered_dots = Vec::new();
            let once = |stamped: CausalOp<usize>| {
                let is_new = !delivered_dots.contains(&stamped.dot);
                delivered_dots.push(stamped.dot);
                is_new.then_some(stamped).into_iter().collect()
            };
            is_causal(&issue_ops(&turns), &order, once)
        };
        let found = holds(case(), property).expect_err("an answer overtakes its question");
        assert!(found.contains("is heard before"), "{found}");
        let property = |(turns, order): (Vec<(u8, bool)>, Vec<usize>)| {
            is_causal(&issue_ops(&turns), &order, |stamped| vec![stamped])
        };
        holds(case(), property).expect_err("what comes twice is heard twice");
    }

    #[test]
    fn it_says_what_is_missing() {
        let issued = issue_ops(&[(0, false), (1, true), (1, false)]);
        let mut buffer = CausalBuffer::new();
        let missing = vec![issued[0].dot, issued[1].dot];
        assert_eq!(buffer.receive(issued[2].clone()), Delivery::Waits { missing });
        assert_eq!(buffer.receive(issued[2].clone()), Delivery::Again);
        assert_eq!(buffer.receive(issued[1].clone()), Delivery::Waits { missing: vec![issued[0].dot] });
        assert_eq!(buffer.waiting().len(), 2);
        assert_eq!(buffer.receive(issued[0].clone()), Delivery::Now(issued));
    }
}
