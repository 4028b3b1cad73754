//! What a write takes: the time until those have answered for whom it waits. A family says for whom (`Pictured::awaited`), and round trips
//! say how long.

use netsplit_sim::base::{NodeId, NodeSet, SimDuration};

use super::Trips;

/// What a write waits for before it is confirmed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Awaited {
    /// The node that takes the write and waits: the leader, the primary or a coordinator.
    pub at: NodeId,
    /// The other nodes whose answers count.
    pub from: NodeSet,
    /// How many of them must answer; the nearest are the first.
    pub count: usize,
    pub whom: Whom,
}

/// Who the answers make up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whom {
    Majority,
    /// So many copies, the node's own included if it keeps one.
    Copies(usize),
    Backups,
}

/// How long the node waits: the round trip to the last of those who must answer. None if too few can.
#[must_use]
pub fn estimate(awaited: &Awaited, trips: &Trips) -> Option<SimDuration> {
    let mut all: Vec<SimDuration> = awaited
        .from
        .iter()
        .filter(|node| *node != awaited.at)
        .filter_map(|node| trips.between(awaited.at.into(), node.into()))
        .collect();
    netsplit_sim::base::sort(&mut all);
    awaited.count.checked_sub(1).map_or(Some(SimDuration(0)), |last| all.get(last).copied())
}

/// The way of one write, from the moment at which its client sends it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    /// The node that takes it.
    pub at: NodeId,
    /// When it is there.
    pub arrives: SimDuration,
    /// The round trips from there to the nodes that can be reached.
    pub trips: Vec<(NodeId, SimDuration)>,
    /// When the client is told ok; none if it never is.
    pub takes: Option<SimDuration>,
}

impl Round {
    pub(super) fn of(awaited: &Awaited, trips: &Trips, way: Option<SimDuration>) -> Self {
        let way = way.filter(|way| *way >= FAR).unwrap_or_default();
        let others = awaited.from.without(awaited.at).iter();
        Self {
            at: awaited.at,
            arrives: SimDuration(way.0 / 2),
            trips: others.filter_map(|node| Some((node, trips.between(awaited.at.into(), node.into())?))).collect(),
            takes: estimate(awaited, trips).map(|wait| way + wait),
        }
    }
}

/// A client's round trip that is shorter is left out.
const FAR: SimDuration = SimDuration::from_millis(5);

/// What a write takes in words, with the way of the client who writes if it is given.
#[must_use]
pub fn takes(awaited: &Awaited, trips: &Trips, way: Option<SimDuration>) -> String {
    let Some(wait) = estimate(awaited, trips) else {
        return match awaited.whom {
            Whom::Majority => "a write: not confirmed, because no majority can be reached".to_owned(),
            Whom::Copies(_) => "a write: not confirmed, because too few copies can be reached".to_owned(),
            Whom::Backups => "a write: not confirmed, because a backup cannot be reached".to_owned(),
        };
    };
    let why = match awaited.whom {
        _ if awaited.count == 0 => "it waits for no other copy".to_owned(),
        Whom::Majority => "the round trip to the nearest majority".to_owned(),
        Whom::Copies(copies) => format!("the round trip to the nearest {copies} copies"),
        Whom::Backups if awaited.count == 1 => "the round trip to the nearest backup".to_owned(),
        Whom::Backups => "the round trip to the backups that must confirm".to_owned(),
    };
    let Some(way) = way.filter(|way| *way >= FAR) else {
        return match wait.0 {
            0 => format!("a write: at once, {why}"),
            _ => format!("a write: about {}, {why}", whole(wait)),
        };
    };
    let there = format!("{} to {}", whole(way), awaited.at);
    match wait.0 {
        0 => format!("a write: about {}, the way to {}", whole(way), awaited.at),
        _ => format!("a write: about {}, {there} and {} for {why}", whole(way + wait), whole(wait)),
    }
}

/// A length in whole milliseconds.
#[must_use]
pub fn whole(SimDuration(us): SimDuration) -> String {
    format!("{} ms", (us + 500) / 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Round trips from n1 to n2, n3, ...
    fn trips(ms: &[Option<u64>]) -> Trips {
        let to = |(at, ms): (usize, &Option<u64>)| {
            (NodeId(1).into(), NodeId(at as u8 + 2).into(), ms.map(SimDuration::from_millis))
        };
        Trips(ms.iter().enumerate().map(to).collect())
    }

    fn waits(count: usize, whom: Whom) -> Awaited {
        Awaited { at: NodeId(1), from: NodeSet::first(5), count, whom }
    }

    #[test]
    fn a_write_waits_for_the_last_of_those_who_must_answer() {
        let far = trips(&[Some(172), Some(95), Some(201), Some(17)]);
        let told = |count, whom| takes(&waits(count, whom), &far, None);
        assert_eq!(told(2, Whom::Majority), "a write: about 95 ms, the round trip to the nearest majority");
        assert_eq!(told(2, Whom::Copies(3)), "a write: about 95 ms, the round trip to the nearest 3 copies");
        assert_eq!(told(0, Whom::Copies(1)), "a write: at once, it waits for no other copy");
        assert_eq!(told(0, Whom::Backups), "a write: at once, it waits for no other copy");
        assert_eq!(told(4, Whom::Backups), "a write: about 201 ms, the round trip to the backups that must confirm");
    }

    #[test]
    fn who_is_cut_off_does_not_answer() {
        let cut = trips(&[Some(172), None, None, None]);
        assert_eq!(estimate(&waits(1, Whom::Majority), &cut), Some(SimDuration::from_millis(172)));
        assert_eq!(estimate(&waits(2, Whom::Majority), &cut), None);
        assert!(takes(&waits(2, Whom::Majority), &cut, None).contains("no majority can be reached"));
    }

    #[test]
    fn a_person_who_is_far_away_waits_for_their_own_way_too() {
        let way = Some(SimDuration::from_millis(172));
        let told = takes(&waits(1, Whom::Majority), &trips(&[Some(95)]), way);
        assert_eq!(told, "a write: about 267 ms, 172 ms to n1 and 95 ms for the round trip to the nearest majority");
    }

    #[test]
    fn a_round_goes_to_all_who_can_be_reached_and_ends_with_the_majority() {
        let ms = SimDuration::from_millis;
        let round = Round::of(&waits(1, Whom::Majority), &trips(&[Some(236), None, Some(172)]), Some(ms(20)));
        assert_eq!(round.trips, [(NodeId(2), ms(236)), (NodeId(4), ms(172))]);
        assert_eq!((round.arrives, round.takes), (ms(10), Some(ms(192))));
    }
}
