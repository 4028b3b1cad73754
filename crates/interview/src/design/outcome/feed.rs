//! Why a news feed was slow or stale, and why it wasn't.

use netsplit_load::application::{FanOut, Fault, Harm, OwnReads, ReadFrom, StaleSources, Workload};

use super::Side;
use super::causes::length;
use crate::design::words::{counted, whole};

impl Side {
    /// Explains stale, slow or failed reads of a feed. `None` for another workload or harm, and if nothing in the way
    /// that feeds are built accounts for it.
    pub(super) fn why_feed_fails(&self) -> Option<String> {
        match self.harm {
            _ if self.run.settings().workload != Workload::Feed => None,
            Harm::Stale => Some(self.stale_feeds()),
            Harm::Slow | Harm::Unavailable | Harm::Errors => self.overloaded_by_feeds(),
            _ => None,
        }
    }

    /// Explains what held up the posts that most stale reads missed.
    fn stale_feeds(&self) -> String {
        let (app, settings) = (self.run.app(), self.run.settings());
        let StaleSources { fan_out, cache, node } = self.run.report.last().stale_sources;
        let lag = length(settings.replica_lag);
        match fan_out.max(cache).max(node) {
            most if most == fan_out && self.has_pushed_celebrity() => format!(
                "The celebrity’s post had to be written to {}, and these readers got to theirs first.",
                counted(app.records(), "timeline")
            ),
            most if most == fan_out => {
                "The writes to timelines fell behind, and these readers got to theirs first.".to_owned()
            }
            most if most == cache && !app.load.cache_invalidation => {
                format!(
                    "The cache had the list from before the post, and keeps an entry for {}.",
                    length(app.load.cache_ttl)
                )
            }
            most if most == cache && settings.read_from == ReadFrom::Leader => {
                "A read that began before the post put the old list back, just after the post had invalidated it."
                    .to_owned()
            }
            most if most == cache => format!(
                "The post invalidated the cached list, but the next read refilled it from a replica that was {lag} behind. That old list then stays for {}.",
                length(app.load.cache_ttl)
            ),
            _ if settings.read_from == ReadFrom::Leader => {
                "The leader that served these reads didn’t have the post.".to_owned()
            }
            _ if settings.reload_after.is_zero() => format!("These reads went to a replica that was {lag} behind."),
            _ => format!(
                "The page reloaded after {}, from a replica that was {lag} behind.",
                length(settings.reload_after)
            ),
        }
    }

    /// Whether the celebrity published a post that was copied to every timeline.
    fn has_pushed_celebrity(&self) -> bool {
        self.run.settings().fan_out == FanOut::OnWrite && self.has_fault(|it| *it == Fault::CelebrityPosts)
    }

    /// Explains what the store was too busy with. `None` if it wasn't overloaded.
    fn overloaded_by_feeds(&self) -> Option<String> {
        let (app, settings) = (self.run.app(), self.run.settings());
        let overload = self.explain_overload(settings.target)?;
        let (has_cache, is_one_key) = (!app.load.cache_ttl.is_zero(), settings.follows == 0);
        let reason = match settings.fan_out {
            _ if is_one_key && has_cache && !app.load.cache_coalescing => {
                return Some(format!(
                    "A cache stampede: whenever the entry was missing, every reader asked the store for it. That made {} of one key.",
                    counted(self.total(|it| it.cache_misses), "read")
                ));
            }
            FanOut::OnRead if !is_one_key => {
                let reads = settings.follows + u32::from(settings.celebrity);
                let missed = if has_cache { ", and too many of them miss the cache" } else { "" };
                format!("Each feed takes {}{missed}.", counted(reads, "read"))
            }
            FanOut::OnRead | FanOut::Hybrid if settings.celebrity && !has_cache => {
                "The celebrity’s posts are a hot key: every reader asks the one shard that has them.".to_owned()
            }
            _ if self.has_pushed_celebrity() => {
                format!("One post took {} to timelines.", counted(app.records(), "write"))
            }
            _ if settings.read_from == ReadFrom::Leader => "Only the leaders serve reads.".to_owned(),
            _ => return Some(overload),
        };
        Some(format!("{reason} {overload}"))
    }

    /// Explains what kept a feed's reads fresh or fast. `None` for another harm.
    pub(super) fn why_feed_works(&self) -> Option<String> {
        match self.harm {
            Harm::Stale => Some(self.fresh_feeds()),
            Harm::Slow | Harm::Unavailable => Some(self.fast_feeds()),
            _ => None,
        }
    }

    fn fresh_feeds(&self) -> String {
        let (app, settings) = (self.run.app(), self.run.settings());
        let has_celebrity_post = self.has_fault(|it| *it == Fault::CelebrityPosts);
        let text = match settings.own_reads {
            _ if self.run.harms()[Harm::Unavailable] > 0 => "No read that got a response was staler than allowed.",
            _ if settings.reload_after.is_zero() && has_celebrity_post && !self.has_pushed_celebrity() => {
                let fetched =
                    "The celebrity’s post took one write, and readers fetched it when they loaded their feeds.";
                return fetched.to_owned() + &self.fresh_cache();
            }
            _ if settings.reload_after.is_zero() => {
                return format!("Every post reached its readers within the target.{}", self.fresh_cache());
            }
            OwnReads::Leader => "Authors read their own posts from the leader, which has every acknowledged write.",
            _ if settings.read_from != ReadFrom::Leader => "The replicas had each post before its author reloaded.",
            OwnReads::Usual if app.load.cache_invalidation => {
                "Each post invalidated its author’s cached list, so the reload went to the leader."
            }
            OwnReads::Usual | OwnReads::Uncached => {
                "The reload went to the leader, which has every acknowledged write."
            }
        };
        text.to_owned()
    }

    /// A sentence to append about what kept the cache from serving an old list. Empty without a cache.
    fn fresh_cache(&self) -> String {
        match &self.run.app().load {
            load if load.cache_ttl.is_zero() => String::new(),
            load if load.cache_invalidation => {
                " Each post invalidated its cached list, which was then refilled from the leader.".to_owned()
            }
            load => format!(" A cached list expires after {}, so none stayed old for long.", length(load.cache_ttl)),
        }
    }

    fn fast_feeds(&self) -> String {
        let (app, settings, hits) = (self.run.app(), self.run.settings(), self.total(|it| it.cache_hits));
        let reason = match settings.fan_out {
            _ if settings.follows == 0 && app.load.cache_coalescing => {
                "Readers who missed the cache shared one read, so the store got one request for each expiry.".to_owned()
            }
            FanOut::OnRead | FanOut::Hybrid if settings.celebrity && hits > 0 => {
                format!(
                    "The cache absorbed the hot key. In all, it answered {} reads, which the store never saw.",
                    whole(hits)
                )
            }
            FanOut::OnWrite | FanOut::Hybrid if !settings.celebrity || settings.fan_out == FanOut::OnWrite => {
                let nodes = if settings.read_from == ReadFrom::Leader { "leaders" } else { "read replicas" };
                format!("A feed is one read of a precomputed timeline, and the {nodes} kept up with those.")
            }
            _ => "The store had enough nodes for all these reads.".to_owned(),
        };
        format!("{reason} The longest wait was {}.", self.longest_wait())
    }
}
