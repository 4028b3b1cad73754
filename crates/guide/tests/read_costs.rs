//! PACELC's two prices on the playground: a fast stale read under EL and a slow fresh one under EC, as the narration
//! and the card show them.

use std::sync::Arc;

use netsplit_guide::read_costs::{ReadCosts, card_rect};
use netsplit_guide::setup::{Change, Mode, prepare_change};
use netsplit_guide::story::first_minute::START_TIME;
use netsplit_guide::story::statement::Statement;
use netsplit_guide::story::{Audience, HEADLINE_MAX, HOME_SCENARIO, StoryAction, StoryPanel};
use netsplit_session::lesson::{Scenario, region};
use netsplit_session::session::Session;
use netsplit_sim::base::{Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Class, Operation, Update};
use netsplit_sim::sim::Command;
use netsplit_test_assets::scenario;
use netsplit_view::facts::SeenBy;
use netsplit_view::layout::StageSize;
use netsplit_view::layout::input::LayoutInput;
use netsplit_view::panels::readings::ReadingsTracker;
use netsplit_view::panels::scoreboard::Score;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::StageFrame;

use crate::first_minute::replayed;
use crate::setup::{ALICE, BOB};

const PC_EC: Class = Class::ALL[0];
const PC_EL: Class = Class::ALL[1];
const PA_EC: Class = Class::ALL[2];
const PA_EL: Class = Class::ALL[3];

/// The length of a frame, in microseconds.
const FRAME: u64 = 50_000;

/// The playground with its card.
struct Page {
    playback: Playback,
    costs: ReadCosts,
    /// The scenarios that changes of settings have replaced.
    earlier: Vec<Arc<Scenario>>,
}

impl Page {
    fn home() -> Self {
        let home = scenario(HOME_SCENARIO);
        let mut session = Session::new(&home, home.seed).expect("it can run");
        session.seek(START_TIME);
        Self {
            playback: Playback::without_invariants(session, Speed::Requests),
            costs: ReadCosts::default(),
            earlier: Vec::new(),
        }
    }

    fn on_map(class: Class) -> Self {
        let mut page = Self::home();
        page.change(Change::Mode(Mode::Pacelc)).change(Change::Class(class));
        page
    }

    fn change(&mut self, change: Change) -> &mut Self {
        let prepared = prepare_change(self.playback.session(), &change, &self.earlier).expect("it can run");
        self.earlier.push(self.playback.session().scenario_shared());
        self.playback = replayed(prepared);
        self.observe()
    }

    fn observe(&mut self) -> &mut Self {
        let frame = self.frame();
        self.costs.observe(&self.playback, &frame);
        self
    }

    fn now(&self) -> SimTime {
        self.playback.session().now().time
    }

    fn wait(&mut self, ms: u64) -> &mut Self {
        self.playback.seek(self.now() + SimDuration::from_millis(ms));
        self.observe()
    }

    fn frame(&self) -> StageFrame {
        StageFrame::at_cursor(&self.playback, SeenBy::Observer)
    }

    fn told(&self) -> StoryPanel {
        let told = StoryPanel::at_cursor(&self.playback, &self.frame(), Audience::Driver);
        assert!(told.headline.chars().count() <= HEADLINE_MAX, "{told:?}");
        told
    }

    fn text(&self) -> String {
        let told = self.told();
        format!("{} {}", told.headline, told.detail)
    }

    fn score(&self) -> Score {
        Score::at_cursor(&self.playback, &ReadingsTracker::default().at_cursor(&self.playback))
    }

    /// The card's rows as text.
    fn rows(&self) -> Option<[String; 2]> {
        let rows = self.costs.card(self.now())?.rows;
        Some(rows.map(|row| format!("{} {} {}", row.class, row.latency.0, row.outcome.0).trim().to_owned()))
    }

    /// Plays until the narration tells what a read has cost, which must take less than ten seconds on the screen.
    fn watch_read(&mut self) -> &mut Self {
        self.playback.play();
        for _ in 0..10_000_000 / FRAME {
            self.playback.tick(FRAME);
            if matches!(self.observe().told().statements[..], [Statement::ReadCost { .. }]) {
                return self;
            }
        }
        panic!("after ten seconds it says: {}", self.text());
    }

    fn move_to(&mut self, who: impl Into<Endpoint>, id: &str) -> &mut Self {
        let map = self.frame().map.expect("it is on the map");
        self.playback.apply(map.move_command(who.into(), region(id).expect("it is known").site())).expect("it moves");
        self.observe()
    }
}

#[test]
fn pa_el_shows_a_fast_stale_read_and_then_pc_ec_a_slow_fresh_one() {
    let mut page = Page::on_map(PA_EL);
    assert_eq!(
        page.text(),
        "PA/EL: each request uses the nearest replica. Alice adds 1 in Virginia, and Bob reads 50 ms later in Sydney."
    );
    assert_eq!(
        page.watch_read().text(),
        "PA/EL: Bob gets the old value in 1 ms. Alice’s add had been acknowledged before Bob asked, but it was only \
         halfway to Sydney."
    );
    assert_eq!(page.told().main_action(), Some(StoryAction::TryClass(PC_EC)));
    assert_eq!(page.rows().expect("it is shown"), ["PA/EL 1 ms got 5, stale", "PC/EC"]);

    page.change(Change::Class(PC_EC));
    assert_eq!(
        page.text(),
        "PC/EC: both requests must wait. Alice waits for a quorum. Bob’s read waits for the leader in \
         Virginia, which checks with a quorum."
    );
    assert_eq!(page.wait(150).rows().expect("it is shown"), ["PA/EL 1 ms got 5, stale", "PC/EC 80 ms"]);
    let told = page.watch_read().told();
    let [Statement::ReadCost { result, .. }] = told.statements[..] else { panic!("{told:?}") };
    let ms = (result.latency.0 + 500) / 1_000;
    assert!((310..=330).contains(&ms), "{ms} ms");
    assert_eq!(told.headline, format!("PC/EC: Bob gets the new value in {ms} ms."));
    let both = ["PA/EL 1 ms got 5, stale".to_owned(), format!("PC/EC {ms} ms got 6")];
    assert_eq!(page.rows(), Some(both));
    let later = page.wait(2_200).rows().expect("it is shown");
    assert!(
        later[0] == "PA/EL 1 ms stale" && later[1].ends_with("ms not stale"),
        "these are different reads: {later:?}"
    );
}

#[test]
fn whenever_the_user_switches_the_first_read_shows_the_price_within_ten_seconds() {
    for (class, which) in [(PA_EL, "old"), (PC_EL, "old"), (PA_EC, "new"), (PC_EC, "new")] {
        for ms in (0..4_000).step_by(650) {
            let mut page = Page::home();
            let before = page.wait(ms).change(Change::Mode(Mode::Pacelc)).change(Change::Class(class)).score();
            let headline = page.watch_read().told().headline;
            assert!(headline.starts_with(&format!("{class}: Bob gets the {which} value")), "{headline} after {ms} ms");
            let stale = page.score().stale_reads.count - before.stale_reads.count;
            assert_eq!(stale, usize::from(class == PA_EL), "{class} after {ms} ms");
        }
    }
}

#[test]
fn in_a_minute_pa_el_has_thirty_stale_reads_and_the_ec_classes_none() {
    for (class, stale) in [(PA_EL, 30), (PA_EC, 0), (PC_EC, 0)] {
        let mut page = Page::on_map(class);
        page.playback.seek(SimTime::from_secs(61));
        let score = page.score();
        assert_eq!(
            (score.stale_reads.count, score.lost_writes.count, score.unanswered.count),
            (stale, 0, 0),
            "{class}"
        );
    }
}

#[test]
fn in_frankfurt_bobs_node_serves_no_stale_read() {
    for moves_bob in [false, true] {
        let mut page = Page::on_map(PA_EL);
        page.watch_read().move_to(NodeId(4), "frankfurt");
        if moves_bob {
            page.move_to(BOB, "frankfurt");
        }
        assert_eq!(page.rows().expect("it is shown"), ["PA/EL", "PC/EC"], "the old result is about another map");
        assert_eq!(page.text().contains("nearest"), moves_bob, "{}", page.text());
        assert!(page.wait(60_500).text().starts_with("PA/EL: Bob gets the new value"), "{}", page.text());
        assert_eq!(page.score().stale_reads.count, 0);
    }
}

#[test]
fn all_classes_get_the_same_requests_including_the_users() {
    let mut page = Page::home();
    let operation = Operation { key: "x".into(), update: Update::Add(7) };
    page.playback.apply(Command::Invoke { client: ALICE, operation, contact: None }).expect("it is valid");
    page.change(Change::Mode(Mode::Pacelc));
    let requests = Class::ALL.map(|class| {
        assert!(page.change(Change::Class(class)).now() >= START_TIME, "it doesn't go back before the user's add");
        page.playback.seek(SimTime::from_millis(9_500));
        let sent = page.playback.trace_index().operations().iter().filter(|it| it.invoked_at < page.now());
        sent.map(|it| (it.client, it.invoked_at, it.operation.update.clone())).collect::<Vec<_>>()
    });
    assert!(requests[0].contains(&(ALICE, START_TIME, Update::Add(7))));
    assert!(requests.iter().all(|it| *it == requests[0]), "{requests:?}");
}

#[test]
fn nothing_is_said_of_a_rhythm_that_the_user_has_stopped() {
    let mut page = Page::on_map(PA_EL);
    page.watch_read().playback.apply(Command::SetWorkload { client: BOB, on: false }).expect("it is valid");
    assert!(matches!(page.observe().told().statements[..], [Statement::TradeOff { .. }]));
    assert_eq!(page.rows(), None);
}

#[test]
fn the_card_hides_during_a_fault_and_forgets_when_the_cluster_changes() {
    let mut page = Page::on_map(PA_EL);
    let rows = page.watch_read().rows();
    page.playback.apply(Command::Isolate(NodeId(3).into())).expect("it is valid");
    assert_eq!(page.observe().rows(), None);
    page.playback.apply(Command::HealAll).expect("it is valid");
    assert_eq!(page.observe().rows(), rows);
    page.change(Change::Class(PC_EC)).change(Change::Nodes(3));
    assert_eq!(page.rows().expect("it is shown")[0], "PA/EL");
}

#[test]
fn a_user_who_has_seen_both_prices_is_offered_the_partition() {
    let fast = Page::on_map(PA_EL).playback.session().scenario_shared();
    let mut told = Page::on_map(PC_EC).watch_read().told();
    told.skip_class_already_tried(&[]);
    assert_eq!(told.main_action(), Some(StoryAction::TryClass(PA_EL)));
    told.skip_class_already_tried(&[fast]);
    assert_eq!(told.main_action(), Some(StoryAction::Partition));
}

#[test]
fn the_card_covers_no_node_or_client() {
    for nodes in [3, 5, 9] {
        let frame = Page::on_map(PC_EC).change(Change::Nodes(nodes)).frame();
        for (width, height) in [(872.0, 460.0), (1_500.0, 800.0), (366.0, 406.0), (460.0, 182.0)] {
            let layout = LayoutInput::from_frame(&frame).layout(StageSize { width, height }, &[]);
            let Some(card) = card_rect(&layout, &[]) else {
                assert!(width < 800.0, "{nodes} nodes leave no room at {width}");
                continue;
            };
            assert!(layout.has_room_at(card.grown(-0.5, -0.5)), "{card:?} with {nodes} nodes at {width}");
        }
    }
}
