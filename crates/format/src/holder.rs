//! `[client.holder]`: the program of a client that works under a lock.

use netsplit_sim::base::SimDuration;
use netsplit_sim::sim::Holder;

use super::keys::Table;
use super::kinds::{Flag, Instant, Length, Whole};
use super::operation::KEY;

const PAUSE: Length = Length { min: SimDuration::from_millis(1), ..Length::ANY };

pub(super) const HOLDER: Table<Holder> = Table {
    name: "holder",
    heading: "[client.holder]",
    doc: "A client that takes a lock, keeps it alive, works and saves, and releases it. All its times are on its own clock.",
    form: |form| {
        let usual = Holder::default();
        let lock = form.or("lock", KEY, "Which lock.", usual.lock.to_string()).as_str().into();
        let doc = "The file that it saves on the storage after each piece of work, with its token.";
        let file = form.optional("file", KEY, doc).map(|file| file.as_str().into());
        let start = form.or("start", Instant, "When it first asks for the lock.", usual.start);
        let doc = "How long it waits before it asks again, when it did not get the lock or has lost it.";
        let tries_every = form.or("tries_every", PAUSE, doc, usual.tries_every);
        let renews_every = form.optional("renews_every", PAUSE, "How often it renews its lease; without it, never.");
        let works = form.or("works", PAUSE, "How long a piece of work takes.", usual.works);
        let doc = "After how many pieces it releases the lock; without it, never.";
        let pieces = form.optional("pieces", Whole { min: 1, max: u32::MAX }, doc);
        let rests = form.optional("rests", PAUSE, "How long after a release it asks again; without it, never.");
        let looks_first =
            form.or("looks_first", Flag, "Whether it looks at its clock right before it saves.", usual.looks_first);
        let doc = "How long after it asked for its last renewal it gives up, if that is sooner than the lease ends.";
        let gives_up_after = form.optional("gives_up_after", PAUSE, doc);
        Some(Holder { lock, file, start, tries_every, renews_every, works, pieces, rests, looks_first, gives_up_after })
    },
};
