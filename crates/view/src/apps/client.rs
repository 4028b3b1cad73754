//! Client apps: a shopping cart, a wiki page, a like counter, a feed. A key with one of these names is shown as that app:
//! the result of the client's last read, and the status of its last operation. An app knows no more than its client.

use netsplit_session::lesson::Scenario;
use netsplit_session::lesson::hands::AppKind;
use netsplit_sim::base::ClientId;
use netsplit_sim::protocol::{Element, Key, Operation, Update, Value};
use netsplit_sim::sim::{Command, Outcome};

use crate::chronicle::{Chronicle, OperationBar};
use crate::describe::{Names, rounded};
use crate::stage::SeenBy;

/// A user action in an app.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AppDeed {
    /// Reads the key again.
    Refresh,
    /// Adds an item to the cart.
    Put(String),
    /// Removes an item from the cart.
    Remove(Element),
    Like,
    /// Overwrites the page, or posts to the feed.
    Say(String),
}

/// The result of the client's last successful read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shown {
    /// No successful read yet.
    NotRead,
    /// One version, as elements: the items of a cart or a feed, else a single element. Empty if the key has no value.
    One(Vec<Element>),
    /// Concurrent versions (siblings).
    Several(Vec<String>),
}

/// The status of the client's last operation on the key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AppStatus {
    /// No operation yet.
    Idle,
    /// Pending: no outcome yet.
    Waits(String),
    /// The client was told that it succeeded.
    Done(String),
    /// The client was told that nothing was done: a definite failure.
    Refused(String),
    /// The client got no answer, so the operation may have been applied or not.
    Unknown(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct App {
    pub client: ClientId,
    pub name: String,
    pub kind: AppKind,
    pub key: Key,
    pub shown: Shown,
    pub status: AppStatus,
}

impl App {
    /// The database operation for a user action.
    #[must_use]
    pub fn operation(&self, deed: AppDeed) -> Operation {
        let update = match (deed, self.kind) {
            (AppDeed::Refresh, _) => Update::Read,
            (AppDeed::Put(thing), _) => Update::Include(Element::Text(thing.into())),
            (AppDeed::Remove(thing), _) => Update::Exclude(thing),
            (AppDeed::Like, _) => Update::Add(1),
            (AppDeed::Say(words), AppKind::Feed) => Update::Append(Element::Text(words.into())),
            (AppDeed::Say(words), AppKind::Cart | AppKind::Page | AppKind::Likes) => {
                Update::Write(Value::Text(words.into()))
            }
        };
        Operation { key: self.key.clone(), update }
    }

    /// The first of the shop's goods that is not in the cart.
    #[must_use]
    pub fn offer(&self) -> Option<&'static str> {
        let Shown::One(items) = &self.shown else { return GOODS.first().copied() };
        let is_there = |thing: &&str| items.iter().any(|item| matches!(item, Element::Text(text) if **text == **thing));
        GOODS.iter().find(|thing| !is_there(thing)).copied()
    }
}

const GOODS: [&str; 6] = ["lamp", "cup", "book", "pen", "chair", "clock"];

/// The client apps that `seen_by` can know of, as they were before trace record `seen`. Which client uses which key follows
/// from the operations that the scenario schedules and from those already invoked.
#[must_use]
pub fn client_apps(scenario: &Scenario, chronicle: &Chronicle, seen: u64, seen_by: SeenBy) -> Vec<App> {
    if !has_apps(scenario) {
        return Vec::new();
    }
    let before = chronicle.operations().partition_point(|bar| bar.record.0 < seen);
    let done = &chronicle.operations()[..before];
    let mut uses: Vec<(ClientId, Key)> = Vec::new();
    let asked = scenario.world.schedule.iter().filter_map(|(_, command)| match command {
        Command::Invoke { client, operation, .. } => Some((*client, &operation.key)),
        _ => None,
    });
    for (client, key) in asked.chain(done.iter().map(|bar| (bar.client, &bar.operation.key))) {
        if is_app(scenario, key) && !uses.iter().any(|(other, known)| (*other, known) == (client, key)) {
            uses.push((client, key.clone()));
        }
    }
    uses.retain(|(client, _)| match seen_by {
        SeenBy::Observer => true,
        SeenBy::Client(other) => other == *client,
        SeenBy::Node(_) => false,
    });
    netsplit_sim::base::sort(&mut uses);
    let app = |(client, key): (ClientId, Key)| {
        let kind = AppKind::of(&key)?;
        let mine: Vec<&OperationBar> =
            done.iter().filter(|bar| bar.client == client && bar.operation.key == key).collect();
        let name = Names::new(&scenario.world).client(client);
        let (shown, status) = (shown(&mine, seen), status(&mine, seen));
        Some(App { client, name, kind, key, shown, status })
    };
    uses.into_iter().filter_map(app).collect()
}

/// Whether the scenario names any key that has an app. Most name none, which saves a pass over the operations.
fn has_apps(scenario: &Scenario) -> bool {
    let given = scenario.world.data.iter().map(|(key, _)| key);
    let asked = scenario.world.schedule.iter().filter_map(|(_, command)| match command {
        Command::Invoke { operation, .. } => Some(&operation.key),
        _ => None,
    });
    given.chain(asked).any(|key| is_app(scenario, key))
}

/// Whether a key is shown as an app. A collaborative text has text boxes instead.
fn is_app(scenario: &Scenario, key: &Key) -> bool {
    AppKind::of(key).is_some() && !scenario.system.has_text_at(key)
}

/// The result of the last read that succeeded before record `seen`.
fn shown(mine: &[&OperationBar], seen: u64) -> Shown {
    let answer = |bar: &&&OperationBar| {
        let is_read = bar.operation.update.is_read();
        is_read && matches!(&bar.ended, Some((stamp, Outcome::Ok { .. })) if stamp.record.0 < seen)
    };
    let last = mine.iter().filter(answer).max_by_key(|bar| bar.ended.as_ref().map(|(stamp, _)| stamp.record));
    let Some((_, Outcome::Ok { values, .. })) = last.and_then(|bar| bar.ended.as_ref()) else { return Shown::NotRead };
    match values.as_slice() {
        [] => Shown::One(Vec::new()),
        [only] => Shown::One(elements(only)),
        several => Shown::Several(several.iter().map(plain).collect()),
    }
}

fn elements(value: &Value) -> Vec<Element> {
    match value {
        Value::List(list) => list.to_vec(),
        Value::Text(text) => vec![Element::Text(text.clone())],
        Value::Int(number) => vec![Element::Int(*number)],
        Value::Bytes(bytes) => vec![Element::Bytes(bytes.clone())],
    }
}

/// A value as plain text, without quotes.
fn plain(value: &Value) -> String {
    let words: Vec<String> =
        elements(value).iter().map(|element| element.to_string().trim_matches('"').to_owned()).collect();
    if words.is_empty() { "nothing".to_owned() } else { words.join(", ") }
}

/// The status of the last operation before record `seen`.
fn status(mine: &[&OperationBar], seen: u64) -> AppStatus {
    let Some(last) = mine.last() else { return AppStatus::Idle };
    let what = deed(&last.operation.update);
    match last.ended.as_ref().filter(|(stamp, _)| stamp.record.0 < seen) {
        None => AppStatus::Waits(format!("{what}: no answer yet")),
        Some((stamp, Outcome::Ok { .. })) => {
            AppStatus::Done(format!("{what}: ok in {}", rounded(stamp.at.since(last.invoked_at))))
        }
        Some((_, Outcome::Failed(_))) => AppStatus::Refused(format!("{what}: refused, nothing was done")),
        Some((_, Outcome::Unknown)) => AppStatus::Unknown(format!("{what}: no answer, so it may be done or not")),
    }
}

fn deed(update: &Update) -> String {
    let said = |element: &Element| element.to_string().trim_matches('"').to_owned();
    match update {
        Update::Read | Update::ReadAt(_) => "looked".to_owned(),
        Update::Include(thing) => format!("added {}", said(thing)),
        Update::Lock(act) => act.word().to_owned(),
        Update::Exclude(thing) => format!("removed {}", said(thing)),
        Update::Add(amount) if *amount == 1 => "liked".to_owned(),
        Update::Add(amount) => format!("added {amount}"),
        Update::Append(words) => format!("posted {}", said(words)),
        Update::Write(value) => format!("wrote {}", plain(value)),
        Update::CompareAndSet { value, .. } => format!("swapped to {}", plain(value)),
        Update::Delete => "deleted it".to_owned(),
    }
}
