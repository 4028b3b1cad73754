//! Client apps: a shopping cart, a wiki page, a like counter, a feed. A key with one of these names is shown as that app:
//! the result of the client's last read, and the status of its last operation. An app knows no more than its client.

use netsplit_session::lesson::Scenario;
use netsplit_session::lesson::hands::AppKind;
use netsplit_sim::base::ClientId;
use netsplit_sim::protocol::{Element, Key, Operation, Update, Value};
use netsplit_sim::sim::{Command, Outcome};

use crate::facts::SeenBy;
use crate::text::describe::{Names, round_to_ms};
use crate::trace::index::{OperationSpan, TraceIndex};

/// A user's action in a client's demo app (a cart, wiki page, like counter or feed).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AppAction {
    /// Reads the key again.
    Refresh,
    /// Adds an item to the cart.
    AddItem(String),
    /// Removes an item from the cart.
    RemoveItem(Element),
    /// Adds one to the like counter.
    Like,
    /// Overwrites the page, or posts to the feed.
    Post(String),
}

/// What a client's demo app displays: the result of the client's last successful read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AppContent {
    /// No successful read yet.
    NotRead,
    /// One version, as elements: the items of a cart or a feed, else a single element. Empty if the key has no value.
    Single(Vec<Element>),
    /// Concurrent versions (siblings).
    Siblings(Vec<String>),
}

/// The status of the client's last operation on the key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AppStatus {
    /// No operation yet.
    Idle,
    /// No outcome yet. Holds the status text.
    Pending(String),
    /// The operation succeeded. Holds the status text.
    Acknowledged(String),
    /// The operation definitely failed and had no effect. Holds the status text.
    Rejected(String),
    /// The client got no response, so the operation may or may not have been applied. Holds the status text.
    Unknown(String),
}

/// A small demo app (a cart, wiki page, like counter or feed) that shows one key as one client sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientApp {
    pub client: ClientId,
    /// The client's display name.
    pub name: String,
    pub kind: AppKind,
    pub key: Key,
    /// The result of the client's last successful read.
    pub content: AppContent,
    pub status: AppStatus,
}

impl ClientApp {
    /// The database operation for a user action.
    #[must_use]
    pub fn operation(&self, action: AppAction) -> Operation {
        let update = match (action, self.kind) {
            (AppAction::Refresh, _) => Update::Read,
            (AppAction::AddItem(thing), _) => Update::Include(Element::Text(thing.into())),
            (AppAction::RemoveItem(thing), _) => Update::Exclude(thing),
            (AppAction::Like, _) => Update::Add(1),
            (AppAction::Post(words), AppKind::Feed) => Update::Append(Element::Text(words.into())),
            (AppAction::Post(words), AppKind::Cart | AppKind::Page | AppKind::Likes) => {
                Update::Write(Value::Text(words.into()))
            }
        };
        Operation { key: self.key.clone(), update }
    }

    /// The first product that isn't in the cart yet.
    #[must_use]
    pub fn suggested_item(&self) -> Option<&'static str> {
        let AppContent::Single(items) = &self.content else { return PRODUCTS.first().copied() };
        let is_there = |thing: &&str| items.iter().any(|item| matches!(item, Element::Text(text) if **text == **thing));
        PRODUCTS.iter().find(|thing| !is_there(thing)).copied()
    }
}

/// The products that can be added to a cart.
const PRODUCTS: [&str; 6] = ["lamp", "cup", "book", "pen", "chair", "clock"];

/// The demo apps (cart, wiki page, likes, feed) visible from the viewpoint `seen_by`, as of the first `seen` trace
/// records. Which client uses which key is derived from the scenario's scheduled operations and those already invoked.
#[must_use]
pub fn client_apps(scenario: &Scenario, trace_index: &TraceIndex, seen: u64, seen_by: SeenBy) -> Vec<ClientApp> {
    if !has_apps(scenario) {
        return Vec::new();
    }
    let before = trace_index.operations().partition_point(|op_span| op_span.record.0 < seen);
    let done = &trace_index.operations()[..before];
    let mut uses: Vec<(ClientId, Key)> = Vec::new();
    let asked = scenario.world.schedule.iter().filter_map(|(_, command)| match command {
        Command::Invoke { client, operation, .. } => Some((*client, &operation.key)),
        _ => None,
    });
    for (client, key) in asked.chain(done.iter().map(|op_span| (op_span.client, &op_span.operation.key))) {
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
    // A like counter alone would only repeat the client's card on the stage.
    let has_more =
        |client: ClientId| uses.iter().any(|(of, key)| *of == client && AppKind::of(key) != Some(AppKind::Likes));
    let uses: Vec<(ClientId, Key)> = uses.iter().filter(|(client, _)| has_more(*client)).cloned().collect();
    let app = |(client, key): (ClientId, Key)| {
        let kind = AppKind::of(&key)?;
        let own_ops: Vec<&OperationSpan> =
            done.iter().filter(|op_span| op_span.client == client && op_span.operation.key == key).collect();
        let name = Names::new(&scenario.world).client(client);
        let (shown, status) = (last_read_content(&own_ops, seen), last_status(&own_ops, seen));
        Some(ClientApp { client, name, kind, key, content: shown, status })
    };
    uses.into_iter().filter_map(app).collect()
}

/// Whether the scenario names any key that is shown as a demo app, such as a cart. Most name none, which saves a pass
/// over the operations.
#[must_use]
pub fn has_apps(scenario: &Scenario) -> bool {
    let given = scenario.world.data.iter().map(|(key, _)| key);
    let asked = scenario.world.schedule.iter().filter_map(|(_, command)| match command {
        Command::Invoke { operation, .. } => Some(&operation.key),
        _ => None,
    });
    given.chain(asked).any(|key| is_app(scenario, key))
}

/// Whether a key is shown as a demo app, such as a cart or a feed. A collaborative text has text boxes instead.
fn is_app(scenario: &Scenario, key: &Key) -> bool {
    AppKind::of(key).is_some() && !scenario.system.has_text_at(key)
}

/// The result of the last read among a client's operations that succeeded within the first `seen` trace records.
fn last_read_content(own_ops: &[&OperationSpan], seen: u64) -> AppContent {
    let answer = |op_span: &&&OperationSpan| {
        let is_read = op_span.operation.update.is_read();
        is_read && matches!(&op_span.ended, Some((point, Outcome::Ok { .. })) if point.record.0 < seen)
    };
    let last =
        own_ops.iter().filter(answer).max_by_key(|op_span| op_span.ended.as_ref().map(|(point, _)| point.record));
    let Some((_, Outcome::Ok { values, .. })) = last.and_then(|op_span| op_span.ended.as_ref()) else {
        return AppContent::NotRead;
    };
    match values.as_slice() {
        [] => AppContent::Single(Vec::new()),
        [only] => AppContent::Single(elements(only)),
        several => AppContent::Siblings(several.iter().map(plain_text).collect()),
    }
}

/// A value as a list of elements. A scalar becomes a list of one.
fn elements(value: &Value) -> Vec<Element> {
    match value {
        Value::List(list) => list.to_vec(),
        Value::Text(text) => vec![Element::Text(text.clone())],
        Value::Int(number) => vec![Element::Int(*number)],
        Value::Bytes(bytes) => vec![Element::Bytes(bytes.clone())],
    }
}

/// A value as plain text, without quotes.
fn plain_text(value: &Value) -> String {
    let words: Vec<String> =
        elements(value).iter().map(|element| element.to_string().trim_matches('"').to_owned()).collect();
    if words.is_empty() { "nothing".to_owned() } else { words.join(", ") }
}

/// The status of the last of a client's operations, as of the first `seen` trace records.
fn last_status(own_ops: &[&OperationSpan], seen: u64) -> AppStatus {
    let Some(last) = own_ops.last() else { return AppStatus::Idle };
    let mut what = describe_update(&last.operation.update);
    what[..1].make_ascii_uppercase();
    match last.ended.as_ref().filter(|(point, _)| point.record.0 < seen) {
        None => AppStatus::Pending(format!("{what}: no response yet")),
        Some((point, Outcome::Ok { .. })) => {
            AppStatus::Acknowledged(format!("{what} in {}", round_to_ms(point.at.since(last.invoked_at))))
        }
        Some((_, Outcome::Failed(_))) => AppStatus::Rejected(format!("{what}: rejected, nothing changed")),
        Some((_, Outcome::Unknown)) => {
            AppStatus::Unknown(format!("{what}: outcome unknown, so it may have taken effect"))
        }
    }
}

/// An update in the past tense, for the status line: "added cup", "liked".
fn describe_update(update: &Update) -> String {
    let said = |element: &Element| element.to_string().trim_matches('"').to_owned();
    match update {
        Update::Read | Update::ReadAt(_) => "read".to_owned(),
        Update::Include(thing) => format!("added {}", said(thing)),
        Update::Lock(act) => act.word().to_owned(),
        Update::Exclude(thing) => format!("removed {}", said(thing)),
        Update::Add(amount) if *amount == 1 => "liked".to_owned(),
        Update::Add(amount) => format!("added {amount}"),
        Update::Append(words) => format!("posted {}", said(words)),
        Update::Write(value) => format!("wrote {}", plain_text(value)),
        Update::CompareAndSet { value, .. } => format!("swapped to {}", plain_text(value)),
        Update::Delete => "deleted it".to_owned(),
    }
}
