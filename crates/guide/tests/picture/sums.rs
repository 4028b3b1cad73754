//! What the shared counter can add up to, going by the requests alone.

use netsplit_protocols::raft::node::Raft;
use netsplit_sim::base::RecordId;
use netsplit_sim::protocol::Value;
use netsplit_sim::sim::Outcome;

use super::truth::{Request, Truth};

/// The least and the most that some of these requests add up to.
fn extremes<'a>(requests: impl Iterator<Item = &'a Request>) -> (i64, i64) {
    requests.fold((0, 0), |(least, most), it| (least + it.amount().min(0), most + it.amount().max(0)))
}

impl Truth<'_> {
    /// The first number of the key in free play, where clients only add to it, or write back one of its siblings.
    pub(super) fn counter_start(&self) -> Option<i64> {
        match self.world.config().data.iter().find(|(key, _)| *key == self.key) {
            Some((_, Value::Int(start))) => Some(*start),
            _ => None,
        }
    }

    /// The sum of the adds that were acknowledged before a record.
    pub(super) fn acknowledged_before(&self, record: RecordId) -> i64 {
        let is_before = |it: &&Request| it.is_acknowledged() && it.ended.as_ref().is_some_and(|end| end.0 < record);
        self.requests.iter().filter(is_before).map(Request::amount).sum()
    }

    /// Whether the counter can go down.
    pub(super) fn has_subtraction(&self) -> bool {
        self.requests.iter().any(|it| it.amount() < 0)
    }

    /// The least and the most that could come of the adds that began before a read ended, and were neither acknowledged
    /// before it began nor rejected.
    pub(super) fn unsettled_before(&self, read: &Request) -> (i64, i64) {
        let begun = self.requests.iter().filter(|it| read.ended.as_ref().is_some_and(|end| it.began.0 < end.0));
        let is_settled = |it: &&Request| match it.ended {
            Some((end, _, Outcome::Ok { .. })) => end < read.began.0,
            Some((.., Outcome::Failed(_))) => true,
            _ => false,
        };
        extremes(begun.filter(|it| !is_settled(it)))
    }

    /// Under Raft, what the counter was at least before a read: any value that was read earlier, plus the last acknowledged
    /// add if that began later still.
    pub(super) fn least_after_earlier_reads(&self, read: &Request) -> i64 {
        let before = |record: RecordId| {
            self.requests
                .iter()
                .filter(move |it| it.is_acknowledged() && it.ended.as_ref().is_some_and(|end| end.0 < record))
        };
        let value = |it: &Request| if let [Value::Int(value)] = it.returned()? { Some(*value) } else { None };
        let greatest = |record: RecordId| before(record).filter_map(value).max();
        let add = before(read.began.0).rfind(|it| it.is_add());
        let least = add.and_then(|add| Some(greatest(add.began.0)? + add.amount())).max(greatest(read.began.0));
        least.filter(|_| self.world.downcast::<Raft>().is_some() && !self.has_subtraction()).unwrap_or(i64::MIN)
    }

    /// The least and the most that the adds so far should have added.
    pub(super) fn added(&self) -> (i64, i64) {
        let may_count = |it: &&Request| matches!(it.ended, None | Some((.., Outcome::Unknown)));
        let (least, most) = extremes(self.requests.iter().filter(may_count));
        let certain = self.acknowledged_before(RecordId(u64::MAX));
        (certain + least, certain + most)
    }
}
