//! The headline of a run with a cache, and the line under it.

use netsplit_load::Measure;

use super::{Cache, Expiry};
use crate::load::mechanism::parts::verb;
use crate::load::moment::seconds;
use crate::load::narration::say;
use crate::load::units::{counted, duration, whole};
use crate::load::{Moment, Narration};

/// A count of queries, such as "1 query".
pub(super) fn queries(count: u32) -> String {
    format!("{} {}", whole(count.into()), verb(count, "query", "queries"))
}

pub(super) fn of(it: &Cache, moment: &Moment) -> Narration {
    if !it.has_one_key {
        return about_many_keys(it, moment);
    }
    let (own, now) = (it.own(), it.own().now());
    comparison(it, moment).unwrap_or_else(|| match own.current_expiry() {
        Some(_) if now.waiting > 0 && own.is_coalescing => say(
            format!("{} {} for one query.", counted(now.waiting.into(), "reader"), verb(now.waiting, "waits", "wait")),
            "Only the first miss goes to the store. The others share its result.",
        ),
        Some(expiry) => say(
            format!("The entry is gone: {} so far.", queries(expiry.queries)),
            format!("{}. Until a query returns, every read misses.", how_it_went(expiry, moment)),
        ),
        None if now.queued > 0 && own.expiries.first().is_some_and(|it| it.queries > now.queued) => say(
            format!("The entry is back, but {} {}.", queries(now.queued), verb(now.queued, "waits", "wait")),
            format!(
                "While it was gone, the store got {}. One would have been enough.",
                queries(own.expiries[0].queries)
            ),
        ),
        None => say(
            "The entry is cached, so reads hit.",
            match own.is_coalescing {
                true => "When it expires, one reader runs the query and the others wait for its result.",
                false => "When it expires, every reader misses until the first query returns.",
            },
        ),
    })
}

fn how_it_went(expiry: &Expiry, moment: &Moment) -> String {
    let ago = duration(seconds(moment.playhead.since(expiry.began_at).0));
    match expiry.start {
        _ if expiry.has_run_out => format!("The entry expired {ago} ago"),
        0 => "The cache starts empty".to_owned(),
        _ => format!("The entry was removed {ago} ago"),
    }
}

/// The queries of the latest expiry without coalescing and with it, once they differ.
fn comparison(it: &Cache, moment: &Moment) -> Option<Narration> {
    let [without, with] = &it.runs[..] else { return None };
    let (many, few) = (without.expiries.first()?, with.expiries.first()?);
    let is_same = many.start == few.start;
    let detail = match with.current_expiry() {
        Some(expiry) if is_same && without.current_expiry().is_some() => {
            format!("{}, and a query takes {} to refill it.", how_it_went(expiry, moment), moment.settings.service_time)
        }
        _ if without.current_expiry().is_some() || with.current_expiry().is_some() => return None,
        _ if without.now().queued > 0 => {
            "Both entries are back, but one store is still working through its queue.".to_owned()
        }
        _ => "That is what it took to refill each of them.".to_owned(),
    };
    let event = if many.has_run_out && few.has_run_out { "One entry expires" } else { "Filling one entry" };
    (few.queries < many.queries && few.queries > 0).then(|| {
        say(
            format!("{event}: {}, or just {}.", queries(many.queries), few.queries),
            format!("Both caches get the same reads. {detail}"),
        )
    })
}

fn about_many_keys(it: &Cache, moment: &Moment) -> Narration {
    if moment.shards.iter().any(|shard| shard.wait >= 0.2) {
        let detail = "Every miss waits for the store, and only the replies that arrive in time refill the cache.";
        return say(format!("The store has {} queued.", counted(it.own().now().queued.into(), "request")), detail);
    }
    let detail = format!(
        "An entry expires {} after it was stored, and the next read of its key goes to the store.",
        moment.settings.cache_ttl
    );
    match moment.recent().measure(Measure::CacheHits) {
        Some(hits) => say(format!("{}% of reads hit in the {}.", whole(hits), moment.recent_name()), detail),
        None => say(format!("There were no reads in the {}.", moment.recent_name()), detail),
    }
}
