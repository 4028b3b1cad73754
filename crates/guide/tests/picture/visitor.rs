//! Carries out a visitor's actions through the functions that the page calls.

use std::sync::{Arc, LazyLock};

use netsplit_guide::settings::{InputKind, SettingField, prepare_rerun};
use netsplit_guide::setup::{Change, Controls, Setup, prepare_change};
use netsplit_guide::story::first_minute::{START_TIME, partition_command, replay_as_available};
use netsplit_guide::story::statement::Statement;
use netsplit_guide::story::{Audience, HOME_SCENARIO, StoryAction, StoryChoice, StoryPanel};
use netsplit_protocols::leaderless::node::Leaderless;
use netsplit_session::lesson::{KnownSystem, Scenario};
use netsplit_session::session::{ScenarioRef, Session, link};
use netsplit_sim::base::{ClientId, Distribution, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{AdminCommand, Operation, TimerKind, Update, Value};
use netsplit_sim::sim::{Command, Extra, LinkPatch, LinkSpec};
use netsplit_test_assets::{known_systems, scenario};
use netsplit_view::facts::{DisplayRole, Hue, SeenBy};
use netsplit_view::layout::input::LayoutInput;
use netsplit_view::layout::{Point, StageSize};
use netsplit_view::panels::readings::ReadingsTracker;
use netsplit_view::panels::scoreboard::Score;
use netsplit_view::panels::timeline::{StrandColours, TimelineInput, connectivity_periods};
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::{Rate, Speed};
use netsplit_view::playback::undo::{Direction, ReplacedRuns};
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::client_cards::form_key;
use netsplit_view::stage::network_edits::{cut_along, flap_link, join_side, toggle_link};
use netsplit_view::stage::nodes::slow_command;
use netsplit_view::stage::partition_preview::suggested_sides;

use super::actions::{Action, LinkFault};
use super::page::{Checks, Observer, Verdict};
use super::truth::Requests;
use super::undo::WholeRun;
use crate::first_minute::replayed;

static HOME: LazyLock<Scenario> = LazyLock::new(|| scenario(HOME_SCENARIO));
static DATABASES: LazyLock<Vec<KnownSystem>> = LazyLock::new(known_systems);

/// The stage in a window of 1280 by 720 pixels.
const STAGE: StageSize = StageSize { width: 872.0, height: 460.0 };

pub(super) struct Visitor {
    pub(super) playback: Playback,
    /// The scenarios that changes of settings have replaced.
    earlier: Vec<Arc<Scenario>>,
    replaced: ReplacedRuns<()>,
    /// The run before each action that hasn't been undone.
    before_actions: Vec<WholeRun>,
    observer: Observer,
    has_opened_log: bool,
}

impl Visitor {
    /// A visitor who has just opened the bare address.
    pub(super) fn new() -> Self {
        let mut session = Session::new(&HOME, HOME.seed).expect("it can run");
        session.seek(START_TIME);
        let playback = Playback::without_invariants(session, Speed::Requests);
        Self {
            playback,
            earlier: Vec::new(),
            replaced: ReplacedRuns::default(),
            before_actions: Vec::new(),
            observer: Observer::of_visitor(),
            has_opened_log: false,
        }
    }

    /// The fragment of a link to this moment.
    pub(super) fn link(&self) -> String {
        let session = self.playback.session();
        link::encode_whole(&session.record(ScenarioRef::Inline(Box::new(session.scenario().clone()))))
    }

    /// Does something, and checks every picture that it leads to.
    pub(super) fn act(&mut self, action: &Action, checks: &mut Checks) -> Verdict {
        let frame = self.frame();
        match action {
            Action::Watch(frames) => self.watch(Speed::Fixed(Rate::REAL), *frames, 90_000, checks)?,
            Action::WatchSlowly(frames) => self.watch(Speed::Requests, *frames, 250_000, checks)?,
            Action::Step(events) => (0..*events).try_for_each(|_| {
                self.playback.step();
                self.observer.check(&self.playback, checks)
            })?,
            Action::PressButton => self.press_button(&frame, checks)?,
            Action::Change(change) => self.change(change, checks)?,
            Action::Database(index) => self.choose_database(*index, checks)?,
            Action::Quorums(n, r, w) => {
                if let Controls::Leaderless { .. } = Setup::of(self.playback.session().scenario()).controls {
                    let n = (*n).min(frame.nodes.len() as u8);
                    self.change(&Change::Quorums { n, r: n.min(*r), w: n.min(*w) }, checks)?;
                    let text = Setup::of(self.playback.session().scenario()).cap.explanation;
                    let is_right = !text.contains("minority") || text.contains("R or W") && 2 * r.max(w) >= n;
                    checks
                        .expect("a quorum that a minority can't reach is that large", is_right, || text.to_owned())?;
                }
            }
            Action::SeekBack(tenths) => {
                let now = self.playback.session().now().time;
                self.playback.seek(SimTime(now.0.saturating_sub(u64::from(*tenths) * 100_000)));
            }
            Action::OpenLog => {
                self.has_opened_log = true;
                self.playback.enable_invariants();
            }
            Action::Setting(name, value) => self.change_setting(name, value, checks)?,
            Action::Reinstall(first, count) => {
                let nodes = *first..first + (*count).min(frame.nodes.len() as u8);
                for step in nodes.clone().map(Action::Wipe).chain(nodes.map(Action::ToggleCrash)) {
                    self.act(&step, checks)?;
                }
            }
            Action::Undo => self.undo(checks)?,
            Action::FireTimer(number) => self.fire_timer(NodeId::from_slot(usize::from(*number) % frame.nodes.len())),
            _ => {
                if let Some(command) = self.command_for(action, &frame) {
                    self.apply(&command, checks)?;
                }
            }
        }
        self.observer.check(&self.playback, checks)?;
        self.observer.check_history(&self.playback, checks)
    }

    fn apply(&mut self, command: &Command, checks: &mut Checks) -> Verdict {
        let restart = if let Command::Restart(node) = *command { Some((node, self.score())) } else { None };
        self.playback.finish_step_down();
        let run = WholeRun::of(self.playback.session());
        self.playback.apply(command).expect("the page only makes valid commands");
        self.before_actions.push(run.clone());
        run.check_round_trip(self.playback.session(), checks)?;
        let Some((node, before)) = restart else { return Ok(()) };
        let is_up = self.frame().node(node).is_some_and(|it| it.is_running());
        checks.expect("a node that is restarted runs", is_up, || node.to_string())?;
        let is_final = self.score().lost_writes.count >= before.lost_writes.count;
        checks.expect("a restart brings back no lost write", is_final, || format!("{before:?}"))
    }

    fn fire_timer(&mut self, node: NodeId) {
        let mut timers = TimerKind::ALL.into_iter().map(|(_, timer, _)| timer);
        let Some(timer) = timers.find(|it| self.playback.session().cluster().has_timer(node, *it)) else { return };
        self.playback.finish_step_down();
        let run = WholeRun::of(self.playback.session());
        // A lease may forbid it.
        self.before_actions.extend(self.playback.apply(Extra::FireTimer { node, timer }).ok().map(|()| run));
    }

    fn undo(&mut self, checks: &mut Checks) -> Verdict {
        let Some(before) = self.before_actions.pop() else { return Ok(()) };
        match self.replaced.exchange(Direction::Undo, self.playback.session(), ()) {
            Some((session, ())) => drop(self.show(Playback::without_invariants(session, Speed::Requests))),
            None => self.playback.undo().expect("there is an action"),
        }
        before.check_restored(self.playback.session(), checks)
    }

    /// Shows another run, and returns the one before it.
    fn show(&mut self, next: Playback) -> Playback {
        let before = std::mem::replace(&mut self.playback, next);
        self.observer = Observer::of_visitor();
        if self.has_opened_log {
            self.playback.enable_invariants();
        }
        before
    }

    fn choose_database(&mut self, index: u8, checks: &mut Checks) -> Verdict {
        let known = &DATABASES[usize::from(index) % DATABASES.len()];
        self.change(&Change::Database(Box::new(known.clone())), checks)?;
        let session = self.playback.session();
        let (text, nodes) = (Setup::describe_database(session.scenario(), known), session.scenario().world.nodes);
        let is_right = nodes == known.nodes || text.starts_with(&format!("This cluster has {nodes} node"));
        checks.expect("a database's description fits the number of nodes", is_right, || text)?;
        let repairs = session.cluster().downcast::<Leaderless>().is_some_and(|it| it.protocol().anti_entropy.is_some());
        let denial = known.missing.iter().find(|it| it.contains("-entropy") && it.contains("n't modelled"));
        checks.expect("a repair that runs isn't said to be left out", !repairs || denial.is_none(), || {
            format!("{denial:?}")
        })
    }

    /// Makes a visit without checking it, for a protocol whose guarantees the rules can't rely on.
    pub(super) fn unchecked(actions: &[Action]) -> Self {
        let (mut visitor, mut none) = (Self::new(), Checks::of_rule(""));
        assert!(actions.iter().all(|action| visitor.act(action, &mut none).is_ok()));
        visitor
    }

    /// The stage as it is now.
    pub(super) fn frame(&self) -> StageFrame {
        StageFrame::at_cursor(&self.playback, SeenBy::Observer)
    }

    /// What the narration says now.
    pub(super) fn statements(&self) -> Vec<Statement> {
        StoryPanel::at_cursor(&self.playback, &self.frame(), Audience::Driver).statements
    }

    /// Every way to change one switch or choice of All settings, including the deliberate bugs.
    pub(super) fn other_settings(&self) -> Vec<Action> {
        let scenario = self.playback.session().scenario();
        let changes = |field: SettingField| {
            let values = match field.input_kind() {
                InputKind::Number(_) => Vec::new(),
                InputKind::Switch => vec!["on", "off"],
                InputKind::Choice(options) => options.iter().map(|it| it.key).collect(),
            };
            values
                .into_iter()
                .filter(move |it| *it != field.get(scenario))
                .map(move |it| Action::Setting(field.name(), it))
        };
        SettingField::all(&scenario.system).flat_map(changes).collect()
    }

    /// The colour of each node's strand just before the playhead.
    pub(super) fn strand_hues(&self) -> Vec<Hue> {
        let input = TimelineInput::from_playback(&self.playback, SeenBy::Observer, true);
        let colours = StrandColours::compute(&input, &connectivity_periods(&input));
        let hue = |node: NodeId| colours.stops_of(node).iter().rfind(|it| it.from < input.end_time).map(|it| it.hue);
        self.playback.session().cluster().nodes().into_iter().filter_map(hue).collect()
    }

    /// The scoreboard as it is now.
    pub(super) fn score(&self) -> Score {
        Score::at_cursor(&self.playback, &ReadingsTracker::default().at_cursor(&self.playback))
    }

    /// Whether a client has had an add acknowledged since the visitor's last command.
    pub(super) fn has_late_acknowledgement(&self) -> bool {
        let session = self.playback.session();
        let last = session.active_branch().commands().last().map(|(moment, _)| moment.time);
        let mut requests = Requests::default();
        let mut adds = requests.catch_up(session.cluster()).iter().filter(|it| it.is_add() && it.is_acknowledged());
        adds.any(|it| it.ended.as_ref().map(|end| end.1) > last)
    }

    /// The command that a gesture or a button on the stage stands for.
    fn command_for(&self, action: &Action, frame: &StageFrame) -> Option<Command> {
        let node = |number: u8| NodeId::from_slot(usize::from(number) % frame.nodes.len());
        let client = |number: u8| ClientId(number % frame.clients.len() as u8);
        let request = |number: u8, update| {
            let operation = Operation { key: form_key(&self.playback), update };
            Command::Invoke { client: client(number), operation, contact: None }
        };
        Some(match *action {
            Action::CutForMe if frame.nodes.len() > 1 => {
                partition_command(&suggested_sides(frame), frame.clients.len())
            }
            Action::Stroke(top, bottom) => {
                let at = |percent: u8, y| Point::new(STAGE.width * f32::from(percent) / 100.0, y);
                let layout = LayoutInput::from_frame(frame).layout(STAGE, &[]);
                cut_along(frame, &layout, &[at(top, 0.0), at(bottom, STAGE.height)], true)?
            }
            Action::ToggleLink(one, other) if node(one) != node(other) => {
                toggle_link(frame, node(one).into(), node(other).into())
            }
            Action::Cut(size, by) => cut_off(frame, size, |it| it == client(by).into())?,
            Action::CutWithClients(size, with_all) => cut_off(frame, size, |_| with_all)?,
            Action::ToggleWire(by, to) => toggle_link(frame, client(by).into(), node(to).into()),
            Action::HealAll => Command::HealAll,
            Action::ChangeSides(moved) => {
                let target = frame.sides.iter().find(|side| !side.nodes.contains(node(moved)))?;
                join_side(frame, node(moved), target.nodes)
            }
            Action::ToggleCrash(it) if frame.node(node(it))?.role == DisplayRole::Down => Command::Restart(node(it)),
            Action::ToggleCrash(it) => Command::Crash { node: node(it), keep_some: false },
            Action::TogglePause(it) if frame.node(node(it))?.is_paused => Command::Resume(node(it)),
            Action::TogglePause(it) if frame.node(node(it))?.role != DisplayRole::Down => Command::Pause(node(it)),
            Action::SkewClock(it, is_forward) => {
                Command::StepWall { node: node(it), by_us: if is_forward { 500_000 } else { -500_000 } }
            }
            Action::ToggleSlow(it) if frame.node(node(it))?.role != DisplayRole::Down => {
                slow_command(node(it), !frame.node(node(it))?.is_slow)
            }
            Action::Wipe(it) => Command::Wipe(node(it)),
            Action::CutOneWay(from, to) if node(from) != node(to) => {
                Command::Cut(LinkSpec::one_way(node(from), node(to)))
            }
            Action::Degrade(from, to, how) if node(from) != node(to) => degrade(node(from).into(), node(to), how),
            Action::DegradeWire(by, how) => degrade(client(by).into(), frame.clients[client(by).slot()].contact, how),
            Action::Move(moved, to) => {
                let map = frame.map.as_ref()?;
                map.move_command(node(moved).into(), map.site(node(to).into())?.clone())
            }
            Action::Isolate(it) if frame.nodes.len() > 1 => Command::Isolate(node(it).into()),
            Action::IsolateClient(it) => Command::Isolate(client(it).into()),
            Action::Send(by, number) => request(by, frame.cards[0].write_kind.parse(&number.to_string()).ok()?),
            Action::WriteBack(choice) => {
                let (by, choices) = StoryPanel::sibling_question(&self.playback, frame)?;
                request(by.0, Update::Write(Value::Int(choices[usize::from(choice) % choices.len()].value)))
            }
            Action::Read(by) => request(by, Update::Read),
            Action::Auto(by, on) => Command::SetWorkload { client: client(by), on },
            _ => return self.order_for(action, frame),
        })
    }

    /// The command of an entry under Membership in a node's menu, if the menu has that entry.
    fn order_for(&self, action: &Action, frame: &StageFrame) -> Option<Command> {
        let system = &self.playback.session().scenario().system;
        let node = |number: u8| &frame.nodes[usize::from(number) % frame.nodes.len()];
        let order = match *action {
            Action::StartNode if system.changes_members() && frame.nodes.len() < 9 => return Some(Command::AddNode),
            Action::ToggleMember(it) if system.changes_members() => match node(it).is_removed {
                true => AdminCommand::AddServer(node(it).id),
                false => AdminCommand::RemoveServer(node(it).id),
            },
            Action::MakeLeader(it) if matches!(node(it).role, DisplayRole::Down | DisplayRole::Leader) => return None,
            Action::MakeLeader(it) if system.has_elections() && !node(it).is_removed => {
                AdminCommand::Transfer { to: node(it).id }
            }
            _ => return None,
        };
        Some(Command::Order { node: None, order })
    }

    /// Plays until the frames are over or playback pauses by itself. `frame_us` is the length of a frame.
    fn watch(&mut self, speed: Speed, frames: u8, frame_us: u64, checks: &mut Checks) -> Verdict {
        self.playback.set_speed(speed);
        self.playback.play();
        for _ in 0..frames {
            let ticked = self.playback.tick(frame_us);
            if ticked.has_events || ticked.has_ended {
                self.observer.check(&self.playback, checks)?;
            }
            // The run doesn't move while a merge is worked out, so the visitor waits for that.
            if self.playback.held_for().is_some() && self.frame().mechanisms.merge.is_some() {
                while self.playback.held_for().is_some() {
                    self.playback.tick(5_000);
                }
                self.observer.check(&self.playback, checks)?;
            }
        }
        // Half of the commands are given during a pause, in which their captions don't have to wait for their turn.
        if frames.is_multiple_of(2) {
            self.playback.pause();
        }
        Ok(())
    }

    fn press_button(&mut self, frame: &StageFrame, checks: &mut Checks) -> Verdict {
        let told = StoryPanel::at_cursor(&self.playback, frame, Audience::Driver);
        if frame.mechanisms.sibling_read.is_some() {
            return self.act(&Action::WriteBack(self.playback.session().now().events as u8), checks);
        }
        let Some(StoryChoice::Main(action) | StoryChoice::Optional(action)) = told.choices.first() else {
            return Ok(());
        };
        match action {
            StoryAction::Partition => self.act(&Action::CutForMe, checks),
            StoryAction::Heal | StoryAction::HealAll => self.act(&Action::HealAll, checks),
            StoryAction::ReadSiblings(client) => self.act(&Action::Read(client.0), checks),
            StoryAction::ReplayAsAvailable => {
                let prepared = replay_as_available(&self.playback, &self.earlier).expect("it can run under AP");
                self.replace_run(replayed(prepared), checks)
            }
            _ => action.change().map_or(Ok(()), |change| self.change(&change, checks)),
        }
    }

    fn change(&mut self, change: &Change, checks: &mut Checks) -> Verdict {
        // The page reports a change that can't run, and keeps the run as it is.
        let Ok(prepared) = prepare_change(self.playback.session(), change, &self.earlier) else { return Ok(()) };
        if let Change::Nodes(nodes) = change {
            let scenario = self.playback.session().scenario();
            let field =
                SettingField::all(&scenario.system).find(|it| it.name() == "Nodes").expect("every system has it");
            let (hint, class) = (field.class_change_hint(scenario), prepared.scenario.system.class(*nodes));
            let mut promises = hint.split('.').filter(|sentence| sentence.contains(&nodes.to_string()));
            let is_kept = promises.all(|sentence| class.is_some_and(|it| sentence.ends_with(it.name())));
            checks.expect("the class becomes what the hint said", is_kept, || format!("“{hint}”, then {class:?}"))?;
        }
        self.replace_run(replayed(prepared), checks)
    }

    fn change_setting(&mut self, name: &str, value: &str, checks: &mut Checks) -> Verdict {
        let mut scenario = self.playback.session().scenario().clone();
        let field = SettingField::all(&scenario.system).find(|it| it.name() == name).expect("the system has it");
        let prepared = field.set(&mut scenario, value).map(|()| prepare_rerun(self.playback.session(), scenario));
        let Ok(Ok(prepared)) = prepared else { return Ok(()) };
        self.replace_run(replayed(prepared), checks)
    }

    /// Shows the run that a change of settings has led to, which must have the same requests.
    fn replace_run(&mut self, next: Playback, checks: &mut Checks) -> Verdict {
        let before = self.show(next);
        self.earlier.push(before.session().scenario_shared());
        self.replaced.record(before.session(), (), self.playback.session());
        self.before_actions.push(WholeRun::of(before.session()));
        // The PACELC map has a rhythm of its own, which changes how automatic requests fall between the visitor's.
        let is_shifted = starts(before.session()).zip(starts(self.playback.session())).any(|(one, other)| one != other);
        let made = if is_shifted { requests_by_hand } else { requests };
        let (before, after) = (made(before.session()), made(self.playback.session()));
        let is_kept = before.iter().zip(&after).all(|(before, after)| before.iter().zip(after).all(|(a, b)| a == b));
        checks.expect("a change of settings keeps the requests", is_kept, || format!("{before:?} became {after:?}"))
    }
}

/// Cuts the first `size` nodes off from the others, if there are any, together with some clients.
fn cut_off(frame: &StageFrame, size: u8, is_with_them: impl Fn(Endpoint) -> bool) -> Option<Command> {
    let ends = frame.nodes.iter().map(|it| it.id.into()).chain(frame.clients.iter().map(|it| it.id.into()));
    let (one, other) = ends.partition(|end: &Endpoint| end.node().map_or(is_with_them(*end), |it| it.0 <= size));
    let groups: Vec<Vec<Endpoint>> = [one, other].into_iter().filter(|it: &Vec<_>| !it.is_empty()).collect();
    (usize::from(size) < frame.nodes.len() || groups.len() == 1).then_some(Command::Partition { groups })
}

fn degrade(from: Endpoint, to: NodeId, fault: LinkFault) -> Command {
    let both = LinkSpec::both(from, to);
    let (wire, delay, loss_ppm) = match fault {
        LinkFault::Flap => return flap_link(from, to.into()),
        LinkFault::DelayMillis(ms) => (both, Some(Distribution::Constant(SimDuration::from_millis(ms))), None),
        LinkFault::LossPercent(percent) => (both, None, Some(percent * 10_000)),
        LinkFault::DropAll => (LinkSpec::one_way(from, to), None, Some(1_000_000)),
    };
    Command::SetLink { wire, patch: LinkPatch { delay, loss_ppm, ..LinkPatch::default() } }
}

/// When each client begins its automatic requests.
fn starts(session: &Session) -> impl Iterator<Item = SimTime> {
    session.scenario().world.clients.iter().filter_map(|client| Some(client.workload.as_ref()?.start))
}

/// The adds and reads that the visitor has made for each client.
fn requests_by_hand(session: &Session) -> Vec<Vec<Update>> {
    let mut made = vec![Vec::new(); session.scenario().world.clients.len()];
    for (_, action) in session.active_branch().commands() {
        if let Some(Command::Invoke { client, operation, .. }) = action.command()
            && !matches!(operation.update, Update::Write(_))
        {
            made[client.slot()].push(operation.update.clone());
        }
    }
    made
}

/// Each client's adds and reads before the present instant. Those of one instant have no order. What a client has written
/// back belongs to the siblings of one run.
fn requests(session: &Session) -> Vec<Vec<Update>> {
    let mut made = Requests::default().catch_up(session.cluster()).to_vec();
    made.retain(|it| it.began.1 < session.now().time && !matches!(it.operation.update, Update::Write(_)));
    made.sort_by_key(|it| (it.began.1, it.amount()));
    let of =
        |slot: usize| made.iter().filter(|it| it.client.slot() == slot).map(|it| it.operation.update.clone()).collect();
    (0..session.scenario().world.clients.len()).map(of).collect()
}
