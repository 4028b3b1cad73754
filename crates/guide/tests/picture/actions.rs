//! What a visitor may do, and how that is drawn from a seed. An action names nodes and clients by numbers that wrap
//! around, so it still applies when earlier actions are left out.

use netsplit_guide::setup::{Change, Mode, Protocol};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_sim::base::{ClientId, NodeId, Purpose, Stream, StreamId, range};
use netsplit_sim::protocol::Class;

#[derive(Clone, Debug)]
pub(super) enum Action {
    /// Watches this many frames in real time.
    Watch(u8),
    /// Watches this many frames at the playground's own pace.
    WatchSlowly(u8),
    /// Steps through this many events.
    Step(u8),
    /// Presses the narration's first button, or answers the question on the stage.
    PressButton,
    CutForMe,
    /// Draws a stroke from the top of the stage to its bottom. The numbers are percentages of its width.
    Stroke(u8, u8),
    ToggleLink(u8, u8),
    /// Cuts this many of the first nodes off from the others, together with a client.
    Cut(u8, u8),
    /// Cuts this many of the first nodes off from the others, together with all clients or with none.
    CutWithClients(u8, bool),
    HealAll,
    /// Drags a node across a tear.
    ChangeSides(u8),
    /// Crashes a node, or restarts it.
    ToggleCrash(u8),
    /// Pauses a node, or resumes it.
    TogglePause(u8),
    /// Moves a node's clock by half a second, forward or back.
    SkewClock(u8, bool),
    /// Makes a node slow, or fast again.
    ToggleSlow(u8),
    Wipe(u8),
    /// Wipes and restarts some consecutive nodes: the first of them, and how many.
    Reinstall(u8, u8),
    Isolate(u8),
    /// Puts a client on a side of its own in the Partition dialog.
    IsolateClient(u8),
    /// Clicks on the wire between a client and a node.
    ToggleWire(u8, u8),
    CutOneWay(u8, u8),
    /// Makes the link between two nodes unreliable.
    Degrade(u8, u8, LinkFault),
    /// The same for a client's wire.
    DegradeWire(u8, LinkFault),
    /// Removes a node from the cluster, or adds it.
    ToggleMember(u8),
    /// Starts another node, which isn't a member.
    StartNode,
    MakeLeader(u8),
    /// Fires the first timer that a node's menu offers.
    FireTimer(u8),
    /// Drags a node to one of the map's sites.
    Move(u8, u8),
    Change(Change),
    /// Chooses the known database with this index.
    Database(u8),
    /// Sets N, R and W. The panel keeps each within its limit.
    Quorums(u8, u8, u8),
    /// Types a number on a client's card, and sends it. It may be negative.
    Send(u8, i8),
    Read(u8),
    /// Chooses what a client writes in place of the siblings that it has read.
    WriteBack(u8),
    Auto(u8, bool),
    /// Seeks back by this many tenths of a second.
    SeekBack(u8),
    Undo,
    /// Opens the Log tab. The page checks the protocol's invariants from then on.
    OpenLog,
    /// Gives the field of All settings with this name a value.
    Setting(String, &'static str),
}

/// What a link's menu offers, apart from cuts.
#[derive(Clone, Copy, Debug)]
pub(super) enum LinkFault {
    Flap,
    DelayMillis(u64),
    LossPercent(u32),
    /// Drops every message in one direction.
    DropAll,
}

/// The actions of one visit. Every other one lets time pass.
pub(super) fn draw(seed: u32, count: usize) -> Vec<Action> {
    let (mut stream, mut drawn) = (Stream::new(seed, Purpose::Operation, StreamId(0, 0)), 0);
    let mut below = |end: u8| {
        drawn += 1;
        range(stream.at(drawn), 0, u64::from(end) - 1) as u8
    };
    let action = |at: usize| match below(47) {
        kind if at % 2 == 1 => match kind {
            0..36 => Action::Watch(1 + below(40)),
            36..43 => Action::WatchSlowly(1 + below(16)),
            _ => Action::Step(1 + below(20)),
        },
        0..6 => Action::PressButton,
        6..9 => Action::CutForMe,
        9..12 => Action::Stroke(20 + below(60), 20 + below(60)),
        12 => Action::ToggleLink(below(9), below(9)),
        13..18 => Action::HealAll,
        18 => Action::ChangeSides(below(9)),
        19..21 => Action::ToggleCrash(below(9)),
        21..31 => Action::Change(change(&mut below)),
        31 => Action::Database(below(u8::MAX)),
        32 => Action::Quorums(1 + below(9), 1 + below(3), 1 + below(3)),
        33..35 => Action::Send(below(6), below(120) as i8 - 40),
        35 => Action::Read(below(6)),
        36 => Action::Auto(below(6), below(2) == 0),
        37..39 => Action::SeekBack(below(30)),
        39 => Action::Undo,
        40 => Action::TogglePause(below(9)),
        41 => Action::SkewClock(below(9), below(2) == 0),
        42 => Action::ToggleSlow(below(9)),
        43 => Action::Wipe(below(9)),
        44 => Action::CutOneWay(below(9), below(9)),
        45 => Action::Move(below(9), below(9)),
        _ => Action::Isolate(below(9)),
    };
    let mut actions: Vec<Action> = (0..count).map(action).collect();
    // Each of the many databases has rules of its own, so every third visitor begins by choosing one.
    if seed % 3 == 2 {
        actions[0] = Action::Database((seed / 3 % 256) as u8);
    }
    if seed % 4 == 1 {
        actions[2] = Action::OpenLog;
    }
    add_theme(&mut actions, seed, &mut below);
    add_menu_theme(&mut actions, seed, &mut below);
    actions
}

/// The same for a visitor who also starts nodes late and fires timers.
pub(super) fn draw_with_manual_control(seed: u32, count: usize) -> Vec<Action> {
    let mut actions = draw(seed, count);
    let node = |at: usize| ((seed as usize / 3 + at / 2) % 5) as u8;
    for at in (2..count).step_by(4) {
        actions[at] = match (at / 4 + seed as usize) % 5 {
            0 | 1 => Action::Change(Change::StartLate(NodeId::from_slot(node(at).into()))),
            2 => Action::ToggleCrash(node(at - 4.min(at))),
            _ => Action::FireTimer(node(at)),
        };
    }
    actions
}

/// The same for a visitor who chooses a store from the registry, and stays with it. Each store gets every theme.
pub(super) fn draw_for_registered_store(seed: u32, count: usize) -> Vec<Action> {
    draw_for_family(seed, count, true)
}

/// The same for the stores in which no majority decides.
pub(super) fn draw_for_store_without_majority(seed: u32, count: usize) -> Vec<Action> {
    draw_for_family(seed, count, false)
}

fn draw_for_family(seed: u32, count: usize, is_consensus: bool) -> Vec<Action> {
    netsplit_families::install();
    let stores: Vec<Protocol> = netsplit_families::ALL
        .iter()
        .map(|it| it.playground_system())
        .filter(|it| it.is_consensus() == is_consensus)
        .filter_map(|it| Protocol::of(&it))
        .collect();
    let leaves_it = |action: &Action| {
        matches!(
            action,
            Action::Database(_) | Action::Change(Change::Class(_) | Change::Mode(Mode::Ap) | Change::Protocol(_))
        )
    };
    let actions = draw(seed / stores.len() as u32, count).into_iter();
    let choice = Action::Change(Change::Protocol(stores[seed as usize % stores.len()]));
    [choice].into_iter().chain(actions.map(|it| if leaves_it(&it) { Action::CutForMe } else { it })).collect()
}

/// Has some visitors keep to one subject.
fn add_theme(actions: &mut [Action], seed: u32, below: &mut impl FnMut(u8) -> u8) {
    let count = actions.len();
    // What a client writes back only matters in a later conflict, which few visitors would get to by chance.
    if seed % 12 == 3 {
        actions[..2]
            .clone_from_slice(&[Change::Mode(Mode::Ap), Change::Conflicts(Conflicts::Siblings)].map(Action::Change));
        for at in (2..count).step_by(2) {
            actions[at] = match (at % 8, below(4)) {
                (2, 0) => Action::Isolate(below(9)),
                (2, _) => Action::CutForMe,
                (4, _) => Action::HealAll,
                (_, 0) => Action::Read(below(6)),
                _ => Action::PressButton,
            };
        }
    }
    // Few would crash most backups of a fenced primary.
    if seed % 96 == 7 {
        actions[0] = Action::Change(Change::Class(Class::ALL[2]));
        actions[1..4].clone_from_slice(&[2, 3, 4].map(Action::ToggleCrash));
        actions[4] = Action::Watch(40);
    }
    // Nor would they wipe a whole side, after which the nodes disagree in ways that no protocol expects.
    if matches!(seed % 12, 6 | 8) {
        for at in (4..count).step_by(8) {
            (actions[at - 2], actions[at]) = (Action::CutForMe, Action::Reinstall(below(9), 1 + below(4)));
            if let Some(later) = actions.get_mut(at + 2).filter(|_| below(3) > 0) {
                *later = Action::HealAll;
            }
        }
    }
    // Some set out to break a cluster that has failed over, by wiping nodes and moving them between the sides.
    if matches!(seed % 24, 0 | 2 | 12) {
        actions[2..4].clone_from_slice(&[Action::CutForMe, Action::Watch(40)]);
        for at in (4..count - 1).step_by(2) {
            let node = below(5);
            match below(9) {
                0..2 => actions[at..at + 2].clone_from_slice(&[Action::Reinstall(node, 1), Action::ChangeSides(node)]),
                2 => actions[at] = Action::Reinstall(node, 3),
                3 => actions[at] = Action::ToggleCrash(node),
                4 => actions[at] = Action::HealAll,
                5 => actions[at] = Action::PressButton,
                _ => actions[at] = Action::Watch(1 + below(40)),
            }
        }
    }
}

/// Has some visitors keep to what only a dialog or a menu offers.
fn add_menu_theme(actions: &mut [Action], seed: u32, below: &mut impl FnMut(u8) -> u8) {
    let count = actions.len();
    // Only the Partition dialog chooses the clients' sides.
    if matches!(seed % 24, 1 | 14 | 19) {
        if seed % 24 == 19 {
            let class = Change::Class(Class::ALL[usize::from(below(4))]);
            actions[..2].clone_from_slice(&[Change::Mode(Mode::Pacelc), class].map(Action::Change));
        }
        for at in (4..count).step_by(4) {
            actions[at] = match below(2) {
                0 => Action::Cut(1 + below(3), below(2)),
                _ => Action::CutWithClients(1 + below(3), below(2) == 0),
            };
        }
    }
    // The page forecasts little once a link is unreliable, so most visitors leave their links sound.
    if matches!(seed % 12, 4 | 5) {
        for at in (4..count).step_by(6) {
            actions[at] = match below(4) {
                0 => Action::DegradeWire(below(6), link_fault(below)),
                _ => Action::Degrade(below(9), below(9), link_fault(below)),
            };
        }
    }
    if matches!(seed % 12, 10 | 11) {
        for at in (2..count).step_by(6) {
            actions[at] = match below(6) {
                0 => Action::StartNode,
                1..3 => Action::MakeLeader(below(9)),
                _ => Action::ToggleMember(below(9)),
            };
        }
    }
}

fn link_fault(below: &mut impl FnMut(u8) -> u8) -> LinkFault {
    match below(9) {
        0..3 => LinkFault::Flap,
        3..6 => LinkFault::DelayMillis([50, 200, 1_000][usize::from(below(3))]),
        6..8 => LinkFault::LossPercent([5, 30][usize::from(below(2))]),
        _ => LinkFault::DropAll,
    }
}

/// A change in the side panel.
fn change(below: &mut impl FnMut(u8) -> u8) -> Change {
    match below(23) {
        0..5 => Change::Mode(Mode::Ap),
        5 => Change::Mode(Mode::Cp),
        6 => Change::Mode(Mode::Pacelc),
        7..9 => Change::Class(Class::ALL[usize::from(below(4))]),
        9 => Change::Protocol(Protocol::ALL[usize::from(below(4))]),
        10 => Change::Conflicts(Conflicts::LastWriterWins),
        11..13 => Change::Conflicts(Conflicts::Counter),
        13..16 => Change::Conflicts(Conflicts::Siblings),
        16..18 => Change::Nodes(1 + below(9)),
        18 => Change::AddClient,
        19 => Change::Fencing(below(2) == 0),
        20 => Change::Synchronous(below(2) == 0),
        21 => Change::RemoveClient(ClientId(2)),
        _ => Change::CheckQuorum(below(2) == 0),
    }
}
