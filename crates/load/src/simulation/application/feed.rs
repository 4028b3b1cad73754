//! A news feed. Each account has a list of its own posts, and a timeline to which those of others may be copied.
//!
//! The first account is the celebrity. Every other one is followed by the few accounts just before it. A post has its
//! user's number. The background jobs that copy posts aren't simulated, only their writes.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Update;

use super::arrivals::Visit;
use super::lists::{List, ListReader};
use super::store::Purpose;
use super::{Ending, Event};
use crate::application::{AppSettings, FanOut, Fault, Frame, OwnReads, Seen, StaleSources};
use crate::simulation::Simulation;
use crate::simulation::operations::Answer;

/// The account that everyone follows, if there is one.
const CELEBRITY: u32 = 0;
/// How many timelines one post is written to at a time.
const FAN_OUT_WIDTH: usize = 4;

/// A post that the store has acknowledged.
#[derive(Clone, Debug)]
struct Post {
    author: u32,
    acknowledged_at: SimTime,
    /// The followers to whose timeline no write has been sent yet.
    unsent: Vec<u32>,
    /// The followers whose timeline hasn't acknowledged it yet.
    pending: BTreeSet<u32>,
}

/// Where a post that a reader missed was held up.
#[derive(Clone, Copy, Debug)]
enum Source {
    FanOut,
    Cache,
    Node,
}

impl Source {
    /// What served a list that lacks a post.
    fn of(list: &List) -> Self {
        if list.is_cached { Self::Cache } else { Self::Node }
    }
}

/// A feed that is being loaded.
#[derive(Clone, Copy, Debug)]
struct Load {
    /// How many lists it still needs.
    lists: usize,
    /// A post that it should have but lacks, and why.
    stale: Option<(u32, Source)>,
}

/// The posts of a feed, and the reads that are under way.
#[derive(Clone, Debug, Default)]
pub(super) struct Feed {
    posts: BTreeMap<u32, Post>,
    /// By user request. A load that has failed is removed, although some of its reads may be unanswered.
    loads: BTreeMap<u32, Load>,
    /// Whether the next post is the celebrity's.
    pub(super) is_celebrity_next: bool,
    stale_sources: StaleSources,
}

/// The accounts that an account follows.
fn followed_by(account: u32, settings: &AppSettings) -> impl Iterator<Item = u32> + use<> {
    let ordinary = settings.records - 1;
    let next = (0..settings.follows).map(move |step| 1 + (account + step) % ordinary);
    next.chain(settings.celebrity.then_some(CELEBRITY))
}

/// Whether an author's posts are copied to their followers' timelines. Otherwise readers fetch them.
fn is_pushed(author: u32, settings: &AppSettings) -> bool {
    match settings.fan_out {
        FanOut::OnRead => false,
        FanOut::OnWrite => true,
        FanOut::Hybrid => author != CELEBRITY,
    }
}

/// The key of the list in which a follower finds an author's posts. An author's own list has the account's number as
/// its key, and the timelines come after those.
fn list_with(author: u32, follower: u32, settings: &AppSettings) -> u32 {
    if is_pushed(author, settings) { settings.records + follower } else { author }
}

impl Simulation {
    /// Chooses the author of a user's post, and publishes it. An author who will reload their page opens it first.
    pub(super) fn write_post(&mut self, visit: u32) {
        let is_celebrity = std::mem::take(&mut self.app.feed.is_celebrity_next);
        self.app.faults.struck.extend(is_celebrity.then_some((self.now, Fault::CelebrityPosts)));
        let it = self.app.visit(visit);
        it.record = if is_celebrity { CELEBRITY } else { it.record.max(CELEBRITY + 1) };
        let author = it.record;
        if self.app.settings.reload_after.is_zero() {
            self.publish(visit);
        } else {
            self.read_list(author, ListReader::BeforePosting { visit });
        }
    }

    /// Sends the write that adds a user's post to its author's list.
    pub(super) fn publish(&mut self, visit: u32) {
        let Visit { user, record, .. } = *self.app.visit(visit);
        self.append(Purpose::Publish { visit }, record, user);
    }

    /// Answers an author once the store has acknowledged their post, and starts its fan-out. `None` means that the
    /// write failed.
    pub(super) fn on_published(&mut self, visit: u32, answer: Option<Answer>) {
        let Some(answer) = answer else { return self.end_visit(visit, Ending::Error) };
        let (Visit { user: post, record: author, .. }, settings) = (*self.app.visit(visit), self.app.settings);
        let follows = |account: &u32| followed_by(*account, &settings).any(|it| it == author);
        let unsent: Vec<u32> = (0..settings.records).filter(|it| is_pushed(author, &settings) && follows(it)).collect();
        let pending = unsent.iter().copied().collect();
        self.app.feed.posts.insert(post, Post { author, acknowledged_at: self.now, unsent, pending });
        self.invalidate(author);
        self.kill_leader_if_doomed(self.list_location(author).shard, answer.node);
        (0..FAN_OUT_WIDTH).for_each(|_| self.fan_out(post));
        if !settings.reload_after.is_zero() {
            self.after(settings.reload_after, Event::ReloadPosts { visit });
        }
        self.end_visit(visit, Ending::Served);
    }

    /// Writes a post to the next timeline that needs it, if there is one.
    fn fan_out(&mut self, post: u32) {
        if let Some(follower) = self.app.feed.posts.get_mut(&post).and_then(|it| it.unsent.pop()) {
            self.append(Purpose::FanOut { post, follower }, self.app.settings.records + follower, post);
        }
    }

    /// Notes that a follower's timeline has a post, and goes on to the next.
    pub(super) fn on_fanned_out(&mut self, post: u32, follower: u32) {
        self.app.feed.posts.get_mut(&post).expect("it was published").pending.remove(&follower);
        self.invalidate(self.app.settings.records + follower);
        self.fan_out(post);
    }

    /// Starts to read, all at once, the lists that make up a reader's feed.
    pub(super) fn load_feed(&mut self, visit: u32) {
        let (account, settings) = (self.app.visit(visit).record, self.app.settings);
        let keys: BTreeSet<u32> = followed_by(account, &settings).map(|it| list_with(it, account, &settings)).collect();
        self.app.feed.loads.insert(visit, Load { lists: keys.len(), stale: None });
        keys.into_iter().for_each(|key| self.read_list(key, ListReader::Feed { visit }));
    }

    /// Adds a list to a reader's feed, and answers them if it was the last. A failed read (`None`) fails the whole feed.
    pub(super) fn on_part_of_feed(&mut self, visit: u32, key: u32, list: Option<&List>) {
        let Some(load) = self.app.feed.loads.remove(&visit) else { return };
        let Some(list) = list else { return self.end_visit(visit, Ending::Error) };
        let stale = load.stale.or_else(|| self.why_incomplete(visit, key, list));
        if load.lists > 1 {
            self.app.feed.loads.insert(visit, Load { lists: load.lists - 1, stale });
            return;
        }
        self.count_stale(stale.map(|it| it.1));
        self.observe_read(visit, if stale.is_some() { Seen::Stale } else { Seen::Written });
        self.app.cases.missed_posts.extend(stale.map(|(post, _)| (visit, post)));
        if list.is_cached { self.answer_locally(visit, Ending::Served) } else { self.end_visit(visit, Ending::Served) }
    }

    /// A post that a list lacks although it was acknowledged more than `freshness` before the reader arrived, and why.
    /// `None` if it lacks none.
    fn why_incomplete(&self, visit: u32, key: u32, list: &List) -> Option<(u32, Source)> {
        let (Visit { record: account, arrives_at, .. }, settings) =
            (self.app.visits[visit as usize], &self.app.settings);
        let (id, missing) = self.app.feed.posts.iter().find(|(id, post)| {
            post.acknowledged_at + settings.freshness < arrives_at
                && list_with(post.author, account, settings) == key
                && followed_by(account, settings).any(|it| it == post.author)
                && !list.ids.contains(id)
        })?;
        Some((*id, if missing.pending.contains(&account) { Source::FanOut } else { Source::of(list) }))
    }

    /// Counts a stale read, if there is a `source` of one.
    fn count_stale(&mut self, source: Option<Source>) {
        let sources = &mut self.app.feed.stale_sources;
        match source {
            None => return,
            Some(Source::FanOut) => sources.fan_out += 1,
            Some(Source::Cache) => sources.cache += 1,
            Some(Source::Node) => sources.node += 1,
        }
        self.app.sites[0].stale_reads += 1;
    }

    /// Reads an author's own posts as `own_reads` says, and counts them as one more reader.
    pub(super) fn reload_posts(&mut self, visit: u32) {
        let (author, own_reads) = (self.app.visit(visit).record, self.app.settings.own_reads);
        self.app.sites[0].readers += 1;
        if own_reads == OwnReads::Usual {
            return self.read_list(author, ListReader::AfterPosting { visit });
        }
        let purpose = Purpose::OwnPosts { visit, is_at_leader: own_reads == OwnReads::Leader };
        self.ask(purpose, 0, self.list_location(author), Update::Read);
    }

    /// Checks that an author sees the post that they have just published. `None` means that the read failed.
    pub(super) fn on_own_posts(&mut self, visit: u32, list: Option<&List>) {
        let post = self.app.visit(visit).user;
        self.app.sites[0].failed_reads += u32::from(list.is_none());
        self.count_stale(list.filter(|it| !it.ids.contains(&post)).map(Source::of));
        let seen = list.map_or(Seen::Failed, |it| if it.ids.contains(&post) { Seen::Written } else { Seen::Stale });
        self.observe_read(visit, seen);
        self.app.visit(visit).observed.is_cached = list.is_some_and(|it| it.is_cached);
    }

    /// Fills in the feed's part of a snapshot.
    pub(super) fn observe_feed(&self, frame: &mut Frame) {
        frame.stale_sources = self.app.feed.stale_sources;
        frame.fan_out_backlog = self.app.feed.posts.values().map(|it| it.pending.len() as u32).sum();
    }

    /// The acknowledged posts that are missing from their author's list in the store.
    pub(super) fn lost_posts(&self) -> Vec<u32> {
        let is_lost = |(id, post): &(&u32, &Post)| self.stored_list(post.author).is_some_and(|it| !it.contains(id));
        self.app.feed.posts.iter().filter(is_lost).map(|(id, _)| *id).collect()
    }
}
