//! Orders that look random, but follow from an attempt's seed, so that reloading the page doesn't change them.

use netsplit_sim::base::{Purpose, Stream, StreamId, sort_by_key};

/// `place` tells apart the lists that are shuffled with one seed.
pub(super) fn shuffled<T>(items: impl IntoIterator<Item = T>, seed: u32, place: usize) -> Vec<T> {
    let mut stream = Stream::new(seed, Purpose::Arrival, StreamId(u32::MAX, place as u32));
    let mut items: Vec<Option<T>> = items.into_iter().map(Some).collect();
    let mut order: Vec<(u64, usize)> = (0..items.len()).map(|at| (stream.at(at as u64), at)).collect();
    sort_by_key(&mut order, |it| *it);
    order.into_iter().filter_map(|(_, at)| items[at].take()).collect()
}
