//! The scenarios that changed under their ids after a release. A share link names only the id and the release that made it, so it
//! needs the scenario as that release had it. Those are in `assets/earlier-scenarios`.

/// Each release, with the ids of its scenarios that are different today.
const CHANGED_SINCE: [(&str, &[&str]); 1] = [(
    "0.2.0",
    &[
        "late-payment",
        "late-payment-checked",
        "like-cassandra",
        "like-cockroachdb",
        "like-dynamo",
        "like-etcd",
        "like-riak",
        "like-zookeeper",
        "seat-sold-once",
        "seat-sold-twice",
    ],
)];

/// The file name, without an extension, of the scenario `id` as `release` had it, such as `like-etcd.0.2.0`. `None` if
/// today's scenario gives the same runs. No id contains a dot, so this can't be the name of another scenario.
#[must_use]
pub fn earlier_edition(id: &str, release: &str) -> Option<String> {
    let has_changed = CHANGED_SINCE.iter().any(|(since, ids)| *since == release && ids.contains(&id));
    has_changed.then(|| format!("{id}.{release}"))
}

/// The file names, as in [`earlier_edition`], of all earlier editions of a scenario.
pub fn earlier_editions(id: &str) -> impl Iterator<Item = String> {
    CHANGED_SINCE.iter().filter_map(move |(release, _)| earlier_edition(id, release))
}

/// Whether a corrected scenario has taken this one's place in the lists. It still opens under its id.
#[must_use]
pub fn is_superseded(id: &str) -> bool {
    let playground =
        ["playground", "show-quorum", "show-split-brain", "show-zombie-leader", "show-lww-merge", "show-crdt-merge"];
    ["lease-election", "lease-election-sleeper", "like-etcd", "like-zookeeper"].contains(&id)
        || playground.contains(&id)
}

/// Today's name of a client that the built-in scenarios used to call `name`, in any case. Pages and lessons that were
/// written for those scenarios still use the old one.
#[must_use]
pub fn renamed_client(name: &str) -> Option<&'static str> {
    name.eq_ignore_ascii_case("Ann").then_some("Alice")
}
