//! A run whose class was changed to PC/EC, as its apps show it.

use netsplit_session::lesson::{Scenario, packed};
use netsplit_session::session::Session;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration};
use netsplit_sim::protocol::{Class, Key, Typing};
use netsplit_sim::sim::{Command, Outcome};
use netsplit_view::apps::{AppDeed, AppKind, AppStatus, Erased, client_apps, page, text_box};
use netsplit_view::settings::with_class;
use netsplit_view::stage::SeenBy;

use super::runs::{chronicle, scenario};

/// PC/EC.
const REFUSING: Class = Class::ALL[0];

const ANN: ClientId = ClientId(0);
const BOB: ClientId = ClientId(1);

struct Desk(Session);

impl Desk {
    fn refusing(id: &str) -> Self {
        let refusing = with_class(REFUSING, &scenario(id), &[]);
        let mut desk = Self(Session::new(&refusing, refusing.seed).expect("it can run"));
        desk.pass(2_000);
        desk
    }

    fn pass(&mut self, length: u64) {
        let until = self.0.now().time + SimDuration::from_millis(length);
        self.0.advance(until);
    }

    fn act(&mut self, command: &Command) {
        self.0.apply(command).unwrap_or_else(|error| panic!("{command:?}: {error}"));
    }

    /// Does something in a client's app, as its buttons do, and says what it shows of that later.
    fn uses(&mut self, client: ClientId, kind: AppKind, deed: AppDeed) -> AppStatus {
        let app = |session: &Session| {
            let (cluster, seen) = (session.cluster(), session.cluster().records());
            let apps = client_apps(session.scenario(), &chronicle(cluster), seen, SeenBy::Observer);
            apps.into_iter().find(|app| (app.client, app.kind) == (client, kind)).expect("it has the app")
        };
        let operation = app(&self.0).operation(deed);
        self.act(&Command::Invoke { client, operation, contact: None });
        self.pass(1_500);
        app(&self.0).status
    }

    fn cut(&mut self, alone: &[Endpoint], others: &[Endpoint]) {
        self.act(&Command::Partition { groups: vec![alone.to_vec(), others.to_vec()] });
    }
}

/// Everything that the apps do is an operation of Raft's state machine too.
#[test]
fn the_majoritys_apps_work_and_the_minoritys_do_not() {
    let mut desk = Desk::refusing("small-apps");
    let all = || {
        [
            (AppKind::Cart, AppDeed::Put("lamp".to_owned())),
            (AppKind::Cart, AppDeed::Remove(netsplit_sim::protocol::Element::Text("cup".into()))),
            (AppKind::Page, AppDeed::Say("Cats never sleep.".to_owned())),
            (AppKind::Likes, AppDeed::Like),
            (AppKind::Feed, AppDeed::Say("Rain today".to_owned())),
            (AppKind::Cart, AppDeed::Refresh),
        ]
    };
    for (kind, deed) in all() {
        for client in [ANN, BOB] {
            let status = desk.uses(client, kind, deed.clone());
            assert!(matches!(status, AppStatus::Done(_)), "whole, {client:?} {deed:?}: {status:?}");
        }
    }
    let n = |number| Endpoint::from(NodeId(number));
    desk.cut(&[n(1), ANN.into()], &[n(2), n(3), BOB.into()]);
    desk.pass(2_000);
    for (kind, deed) in all() {
        let status = desk.uses(BOB, kind, deed.clone());
        assert!(matches!(status, AppStatus::Done(_)), "the majority, {deed:?}: {status:?}");
        let status = desk.uses(ANN, kind, deed.clone());
        let is_told = matches!(status, AppStatus::Refused(_) | AppStatus::Unknown(_));
        assert!(is_told, "the minority, {deed:?}: {status:?}");
    }
    desk.act(&Command::HealAll);
    desk.pass(2_000);
    desk.uses(ANN, AppKind::Cart, AppDeed::Refresh);
    let cluster = desk.0.cluster();
    assert_eq!(
        cluster.as_raft().map(|world| world.clients().find(|(id, _)| *id == ANN).and_then(|(_, it)| it.last.cloned())),
        Some(Some(Outcome::Ok { values: vec![cart(&["book", "lamp"])], swapped: true }))
    );
}

fn cart(names: &[&str]) -> netsplit_sim::protocol::Value {
    netsplit_sim::protocol::Value::List(
        names.iter().map(|name| netsplit_sim::protocol::Element::Text((*name).into())).collect(),
    )
}

#[test]
fn a_box_in_the_minority_says_that_its_letters_are_not_stored_and_why() {
    let mut desk = Desk::refusing("two-boxes");
    let [n1, n3] = [NodeId(1), NodeId(3)];
    let text = page(desk.0.cluster()).expect("the text is there under Raft too");
    assert_eq!((text.key.clone(), text.replicas.len()), (Key::from("page"), 3));
    let types = |desk: &mut Desk, node, insert: &str| {
        let typing = Typing { key: "page".into(), at: 0, remove: 0, insert: insert.to_owned() };
        desk.act(&Command::Type { node, typing });
    };
    desk.cut(&[n1.into()], &[NodeId(2).into(), n3.into()]);
    types(&mut desk, n1, "Ann: ");
    types(&mut desk, n3, "Bob: ");
    desk.pass(2_000);
    let shown = |desk: &Desk, node| {
        let shown = text_box(desk.0.cluster(), &text.key, node, SeenBy::Observer).expect("the observer sees it");
        let open: String =
            shown.ink().expect("it is short").into_iter().filter(|ink| ink.is_open).map(|it| it.letters).collect();
        (shown.shown(), open, shown.open)
    };
    let why = "5 letters, not stored: n1 reaches 1 of 3".to_owned();
    assert_eq!(shown(&desk, n1), ("Ann: Two cats sat here.".to_owned(), "Ann: ".to_owned(), Some(why)));
    assert_eq!(shown(&desk, n3), ("Bob: Two cats sat here.".to_owned(), String::new(), None));
    let own = text_box(desk.0.cluster(), &text.key, n1, SeenBy::Node(n1)).and_then(|shown| shown.open);
    assert_eq!(own.as_deref(), Some("5 letters, not stored yet"), "which links are cut is not n1's to know");
    desk.act(&Command::HealAll);
    desk.pass(2_000);
    let (all, open, said) = shown(&desk, n1);
    assert_eq!((shown(&desk, n3).0, open, said), (all.clone(), String::new(), None));
    assert!(all.contains("Ann: ") && all.contains("Bob: "), "{all}");
}

#[test]
fn letters_that_nobody_had_stored_are_shown_once_more_when_their_disk_is_erased() {
    let mut desk = Desk::refusing("two-boxes");
    let n1 = NodeId(1);
    let types = |insert: &str| Command::Type {
        node: n1,
        typing: Typing { key: "page".into(), at: 0, remove: 0, insert: insert.to_owned() },
    };
    let lost = |desk: &Desk| {
        let wipe = Erased::since(&desk.0, n1)?;
        Erased::by(&desk.0, wipe, n1)?.words(desk.0.cluster())
    };
    desk.act(&types("Old. "));
    desk.pass(2_000);
    desk.cut(&[n1.into()], &[NodeId(2).into(), NodeId(3).into()]);
    desk.act(&types("Ann: "));
    desk.pass(500);
    desk.act(&Command::Crash { node: n1, keep_some: false });
    desk.pass(100);
    assert_eq!(lost(&desk), None, "they wait on the disk");
    desk.act(&Command::Wipe(n1));
    let said = Some("lost with n1's disk, because it was stored nowhere else: “Ann:”".to_owned());
    assert_eq!(lost(&desk), said);
    desk.act(&Command::Restart(n1));
    desk.act(&Command::HealAll);
    desk.pass(3_000);
    assert_eq!(lost(&desk), said, "the text has come back from the others, without them");
    desk.act(&types("Ann: "));
    assert_eq!(lost(&desk), None, "somebody types on");
}

/// A run that was switched can be passed on: its link holds what its state machine can do.
#[test]
fn a_switched_run_comes_back_from_its_link() {
    let refusing = with_class(REFUSING, &scenario("two-boxes"), &[]);
    assert_eq!(packed::unpack::<Scenario>(&packed::pack(&refusing)).as_ref(), Ok(&refusing));
    let text = serde_json::to_string(&refusing).expect("it can be written");
    assert_eq!(serde_json::from_str::<Scenario>(&text).expect("it can be read"), refusing);
}
