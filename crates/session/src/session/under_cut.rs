//! Measures what people meet when the cable to a database is cut, by running it.

use netsplit_check::{Facts, History, Recorded};
use netsplit_sim::base::{ClientId, NodeId, SimDuration};
use netsplit_sim::protocol::{Update, Value};
use netsplit_sim::sim::Outcome;

use super::{Cluster, run_scenario};
use crate::lesson::{Fate, Heard, KnownSystem};

/// What the run showed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Met {
    /// What came of the last write that Alice was told ok for, or of the last one.
    pub write: Fate,
    /// Whether she was told ok at first, and is refused shortly before the cable is mended.
    pub refuses_later: bool,
    pub read: Heard,
    /// How long Bob's write took; `None` if he got no answer while the cable was cut.
    pub others: Option<SimDuration>,
}

/// Cuts a known system in two, with Bob's write, without it, and with a late write of Alice.
#[must_use]
pub fn under_cut(known: &KnownSystem) -> Met {
    let (both, alone) = (Run::of(known, true, Update::Read), Run::of(known, false, Update::Read));
    let (alice, bob) = (ClientId(0), ClientId(1));
    let confirmed = both.writes(alice).filter(|it| it.is_ok()).filter_map(written).last();
    let write = match (confirmed, both.writes(alice).last().and_then(|it| it.end.as_ref())) {
        (Some(own), _) if both.left == [own.clone()] => Fate::Kept,
        (Some(own), _) if both.left.contains(own) => Fate::Both,
        // Without a rival, it stays.
        (Some(own), _) if alone.left.contains(own) => Fate::Yields,
        (Some(_), _) => Fate::Lost,
        (None, Some((_, Outcome::Failed(_)))) => Fate::Refused,
        (None, _) => Fate::NoAnswer,
    };
    let theirs = both.writes(bob).next();
    let read = both.of_client(alice).rfind(|it| it.operation.update.is_read());
    let read = match read.and_then(|it| it.end.as_ref()) {
        Some((_, Outcome::Ok { values, .. })) if theirs.and_then(written).is_some_and(|it| values.contains(it)) => {
            Heard::Latest
        }
        Some((_, Outcome::Ok { .. })) => Heard::Old,
        Some((_, Outcome::Failed(_))) => Heard::Refused,
        Some((_, Outcome::Unknown)) | None => Heard::NoAnswer,
    };
    let mended = known.cut.at + known.cut.lasts;
    let answered = theirs.filter(|it| it.is_ok()).and_then(|it| Some((it.invoked_at, it.end.as_ref()?.0)));
    let others = answered.filter(|(_, end)| *end < mended).map(|(asked, end)| end.since(asked));
    let late = Run::of(known, true, Update::Write(Value::Int(0)));
    let is_refused = matches!(late.writes(alice).last().and_then(|it| it.end.as_ref()), Some((_, Outcome::Failed(_))));
    Met { write, refuses_later: confirmed.is_some() && is_refused, read, others }
}

struct Run {
    history: History,
    /// What Bob's server holds in the end.
    left: Vec<Value>,
}

impl Run {
    fn of(known: &KnownSystem, with_bob: bool, late: Update) -> Self {
        let scenario = known.cut_with(with_bob, Some(late));
        let cluster: Cluster = run_scenario(&scenario, scenario.seed, scenario.until, |_| true).cluster;
        let key = &scenario.world.data[0].0;
        let left = cluster.values(NodeId(known.nodes), key).unwrap_or_default();
        Self { history: cluster.history(), left }
    }

    fn of_client(&self, client: ClientId) -> impl DoubleEndedIterator<Item = &Recorded> {
        self.history.operations().iter().filter(move |it| it.client == client)
    }

    fn writes(&self, client: ClientId) -> impl Iterator<Item = &Recorded> {
        self.of_client(client).filter(|it| !it.operation.update.is_read())
    }
}

fn written(it: &Recorded) -> Option<&Value> {
    if let Update::Write(value) = &it.operation.update { Some(value) } else { None }
}
