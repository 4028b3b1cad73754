//! The kinds of database, by which menus and lists group them.

/// The title of each kind, and its products. A database's id is its product, or begins with that and a hyphen.
const KINDS: [(&str, &str); 3] = [
    ("SQL databases", "postgresql mysql cockroachdb spanner"),
    ("NoSQL databases", "redis mongodb cassandra dynamodb hbase riak"),
    ("Coordination and messaging", "etcd zookeeper kubernetes kafka"),
];

/// Groups databases by kind, and keeps their order within each. Those of no kind come last.
#[must_use]
pub fn by_kind<T>(all: &[T], id: fn(&T) -> &str) -> Vec<(&'static str, Vec<&T>)> {
    let titles = KINDS.iter().map(|(title, _)| *title).chain(["Other systems"]);
    let mut groups: Vec<_> = titles.map(|title| (title, Vec::new())).collect();
    for database in all {
        let product = id(database).split('-').next();
        let kind = KINDS.iter().position(|(_, products)| products.split(' ').any(|it| Some(it) == product));
        groups[kind.unwrap_or(KINDS.len())].1.push(database);
    }
    groups.retain(|(_, databases)| !databases.is_empty());
    groups
}
