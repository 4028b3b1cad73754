//! Finds everything in a run that could be a step: its start, its actions, its notable events and its end.

use std::mem::{Discriminant, discriminant};

use netsplit_session::lesson::{Counts, Stop};
use netsplit_sim::base::{ClientId, SimDuration, SimTime, sort_by_key};
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::{Action, Command, Outcome};
use netsplit_view::facts::SeenBy;
use netsplit_view::family::space_time;
use netsplit_view::playback::Playback;
use netsplit_view::playback::caption::{self, Rank};
use netsplit_view::space_time::{Event, EventId, Selection, SpaceTime};
use netsplit_view::stage::values_on_discs::displayed_key;
use netsplit_view::stage::{NodeFrame, StageFrame};
use netsplit_view::text::describe::{Names, capitalize, describe_action, describe_intervention, unquoted};
use netsplit_view::trace::index::{KeyEvent, KeyEventKind, LeadershipRole, OperationSpan, ReplicaEvent};

use crate::story::first_minute::START_TIME;
use crate::story::{Demo, is_home};

/// An event this soon after an action, or after another event, belongs to its step.
const SAME_STEP: SimDuration = SimDuration::from_millis(100);
/// How long after an election its stop is, so that the votes have left the stage.
const VOTES_FADE: SimDuration = SimDuration::from_millis(20);
/// How long after a diagram's message is sent its stop is at most, so that the arrow has begun.
const ARROW_SHOWS: SimDuration = SimDuration::from_millis(300);
/// How long before the first action a walkthrough opens.
const LEAD_IN: SimDuration = SimDuration::from_millis(500);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Milestone {
    pub(super) stop: Stop,
    pub(super) cause: Cause,
    /// What has just happened, in a sentence. It may be empty.
    pub(super) news: String,
}

/// What a milestone is. With the number of earlier ones that are the same, this finds it again in a changed run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    Start,
    Action(Action),
    Event(EventKind),
    /// An event of a space-time diagram.
    Drawn(EventId),
    End,
}

/// The kinds of event, the least important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum EventKind {
    /// The response to a request that was made by hand or by the scenario.
    Response(ClientId),
    /// A run under load has a new headline.
    Headline,
    Lock,
    StaleRead,
    /// A request has timed out or has been rejected.
    Failure(ClientId),
    StepDown,
    Election,
    /// The replicas disagree, and a partition is about to heal.
    Divergence,
    LostWrite,
    /// The run pauses by itself for a merge, a step-down or a read of siblings.
    Pause,
}

impl EventKind {
    /// Whether a talk can do without it.
    pub(super) fn is_minor(self) -> bool {
        self < Self::Election
    }
}

/// The milestones of a run that ends at `end`, in order.
pub(super) fn find(playback: &mut Playback, end: SimTime) -> Vec<Milestone> {
    let pauses = playback.pause_times(end);
    playback.seek_stop(Stop::after(end));
    let mut all = match space_time(playback.session().cluster(), Selection::default()) {
        Some(diagram) => {
            let drawn = |event: &Event| Milestone {
                stop: stop_after_drawn(&diagram, event.at, end),
                cause: Cause::Drawn(event.id),
                news: event.description.clone(),
            };
            diagram.events.iter().map(drawn).collect()
        }
        None => {
            let actions = actions(playback, end);
            let times: Vec<SimTime> = actions.iter().map(|action| action.stop.time).collect();
            let all = with_events(actions, events(playback, &pauses, end));
            with_divergence(playback, all, &times)
        }
    };
    let start = start(playback, &all, end);
    all.retain(|milestone| milestone.stop >= start);
    all.insert(0, Milestone { stop: start, cause: Cause::Start, news: String::new() });
    if all.last().is_some_and(|last| last.stop.time + SAME_STEP < end) {
        all.push(Milestone { stop: Stop::after(end), cause: Cause::End, news: String::new() });
    }
    all
}

/// The stop for a diagram's events at one time. If one of them sends a message, it is up to halfway to the next event.
fn stop_after_drawn(diagram: &SpaceTime, at: SimTime, end: SimTime) -> Stop {
    let sends = diagram.arrows.iter().any(|arrow| diagram.events[arrow.from].at == at);
    let next = diagram.events.iter().map(|event| event.at).find(|time| *time > at).unwrap_or(end);
    Stop::after(if sends { at + SimDuration(next.since(at).0 / 2).min(ARROW_SHOWS) } else { at })
}

/// Where the walkthrough opens: shortly before the first action, or else where the page does.
fn start(playback: &Playback, all: &[Milestone], end: SimTime) -> Stop {
    let (session, scenario) = (playback.session(), playback.session().scenario());
    let given = session.active_branch().commands().iter().filter(|(_, action)| !action.is_edit());
    let opening = match Demo::schedule(scenario) {
        Some(demo) => Some(demo.start),
        None => is_home(&scenario.id).then_some(START_TIME),
    };
    let scripted = scenario.world.schedule.iter().filter(|(_, command)| !is_routine(command)).map(|(time, _)| *time);
    let scripted = scripted.filter(|time| (opening.unwrap_or_default()..=end).contains(time));
    let first_action = given.map(|(moment, _)| moment.time).chain(scripted).min();
    let is_drawn = all.iter().any(|milestone| matches!(milestone.cause, Cause::Drawn(_)));
    let time = match first_action.filter(|_| !is_drawn) {
        Some(first) => {
            let lead_in = SimTime(first.0.saturating_sub(LEAD_IN.0));
            lead_in.max(opening.unwrap_or_default()).min(SimTime(first.0.saturating_sub(1)))
        }
        None => opening.unwrap_or_default().min(end),
    };
    let time = calm_before(playback, time);
    let edits = session.active_branch().commands().iter().filter(|(_, action)| action.is_edit()).count();
    Stop { time, within: (time == SimTime::ZERO).then_some(Counts { events: 0, commands: edits as u32 }) }
}

/// The time itself, or else just before the request that is under way then, if that has only just been sent.
fn calm_before(playback: &Playback, time: SimTime) -> SimTime {
    let requests = playback.trace_index().operations();
    let sent = &requests[..requests.partition_point(|it| it.invoked_at <= time)];
    let is_under_way = |it: &&OperationSpan| it.ended.as_ref().is_none_or(|(end, _)| end.at >= time);
    let recent = sent.iter().rev().take_while(|it| it.invoked_at + SAME_STEP >= time).filter(is_under_way);
    recent.last().map_or(time, |it| SimTime(it.invoked_at.0.saturating_sub(1)))
}

/// The user's actions and the scenario's own. Commands of one kind at one moment, such as the cuts of one stroke, are one action.
fn actions(playback: &Playback, end: SimTime) -> Vec<Milestone> {
    let (session, index) = (playback.session(), playback.trace_index());
    let (names, given) = (Names::new(session.cluster().config()), session.active_branch().commands());
    let told = |time: SimTime, action: &Action| {
        if let Some(request) = describe_request(playback, time, action) {
            return request;
        }
        let mut events = (index.first_event_at(time)..index.key_events().len())
            .take_while(|at| index.key_events()[*at].when.at == time)
            .filter(|at| matches!(&index.key_events()[*at].kind, KeyEventKind::Command(it) if action == it));
        let caption = events.find_map(|at| caption::for_event(index, &names, at));
        caption.map_or_else(|| format!("{}.", capitalize(&describe_intervention(action, &names))), |it| it.text)
    };
    let mut all = Vec::new();
    for (at, (moment, action)) in given.iter().enumerate() {
        let next = given.get(at + 1).filter(|(next, _)| next.time == moment.time);
        let is_continued = next.is_some_and(|(next, other)| next == moment && kind_of(other) == kind_of(action));
        if is_continued || action.command().is_some_and(is_routine) {
            continue;
        }
        let within = next.map(|(next, _)| Counts { events: next.events, commands: at as u32 + 1 });
        let stop = Stop { time: moment.time, within };
        all.push(Milestone { stop, cause: Cause::Action(action.clone()), news: told(moment.time, action) });
    }
    for event in index.key_events().iter().take_while(|event| event.when.at <= end) {
        let KeyEventKind::Command(command) = &event.kind else { continue };
        let (stop, action) = (Stop::after(event.when.at), Action::from(command));
        if !is_routine(command) && all.iter().rev().all(|other| other.stop != stop) {
            all.push(Milestone { stop, news: told(stop.time, &action), cause: Cause::Action(action) });
        }
    }
    sort_by_key(&mut all, |milestone| milestone.stop);
    all
}

/// What a client does, if the action is a request that it has sent at once.
fn describe_request(playback: &Playback, time: SimTime, action: &Action) -> Option<String> {
    let Some(Command::Invoke { client, operation, .. }) = action.command() else { return None };
    let requests = playback.trace_index().operations();
    let mut then =
        requests[requests.partition_point(|it| it.invoked_at < time)..].iter().take_while(|it| it.invoked_at == time);
    let request = then.find(|it| it.client == *client && it.operation == *operation)?;
    let (session, name) = (playback.session(), Names::new(playback.session().cluster().config()).client(*client));
    Some(match &operation.update {
        Update::CompareAndSet { value, .. } if request.is_proposal => format!("{name} proposes {}.", unquoted(value)),
        _ => format!("{name} {}.", describe_action(operation, &session.scenario().story.things)),
    })
}

/// Whether a command only starts or stops a client's automatic requests.
fn is_routine(command: &Command) -> bool {
    matches!(command, Command::SetWorkload { .. })
}

fn kind_of(action: &Action) -> Option<Discriminant<Command>> {
    action.command().map(discriminant)
}

/// The notable events and the pauses, in order. Of those that repeat, only the first since the last action counts.
fn events(playback: &Playback, pauses: &[SimTime], end: SimTime) -> Vec<Milestone> {
    let (index, names) = (playback.trace_index(), Names::new(playback.session().cluster().config()));
    let (mut all, mut seen, mut last_action) = (Vec::new(), Vec::new(), SimTime::ZERO);
    for (at, event) in index.key_events().iter().enumerate().take_while(|(_, event)| event.when.at <= end) {
        if matches!(event.kind, KeyEventKind::Command(_)) {
            seen.clear();
            last_action = event.when.at;
        }
        let Some(kind) = event_kind(playback, event, last_action).filter(|kind| !seen.contains(kind)) else { continue };
        let caption = caption::for_event(index, &names, at);
        if kind == EventKind::LostWrite && caption.as_ref().is_none_or(|it| it.rank < Rank::LostWrite) {
            continue;
        }
        seen.extend((!matches!(kind, EventKind::Election | EventKind::Lock | EventKind::Response(_))).then_some(kind));
        let news = caption.map(|it| it.text).unwrap_or_default();
        let time = if kind == EventKind::Election { (event.when.at + VOTES_FADE).min(end) } else { event.when.at };
        // An action in between would belong to the next step.
        let mut later = index.key_events()[at..].iter().take_while(|it| it.when.at <= time);
        let is_undisturbed = later.all(|it| !matches!(it.kind, KeyEventKind::Command(_)));
        let stop = Stop::after(if is_undisturbed { time } else { event.when.at });
        all.push(Milestone { stop, cause: Cause::Event(kind), news });
    }
    let cause = Cause::Event(EventKind::Pause);
    all.extend(pauses.iter().map(|time| Milestone {
        stop: Stop::after(*time),
        cause: cause.clone(),
        news: String::new(),
    }));
    sort_by_key(&mut all, |milestone| milestone.stop);
    all
}

/// The kind of a notable event. An automatic request that was sent before the last action says nothing about that action.
fn event_kind(playback: &Playback, event: &KeyEvent, last_action: SimTime) -> Option<EventKind> {
    Some(match &event.kind {
        KeyEventKind::Elected { .. } => EventKind::Election,
        KeyEventKind::StepsDown { was: LeadershipRole::Leader, .. } => EventKind::StepDown,
        KeyEventKind::OperationEnded { op, client, outcome: Outcome::Ok { .. }, .. } => {
            playback.trace_index().operation(*op)?.is_scheduled.then_some(EventKind::Response(*client))?
        }
        KeyEventKind::OperationEnded { op, client, .. } => {
            let request = playback.trace_index().operation(*op)?;
            (request.is_scheduled || request.invoked_at >= last_action).then_some(EventKind::Failure(*client))?
        }
        KeyEventKind::Replica(ReplicaEvent::StaleRead { .. }) => EventKind::StaleRead,
        KeyEventKind::EntriesLost(_)
        | KeyEventKind::Replica(
            ReplicaEvent::Discarded { is_acknowledged: true, .. }
            | ReplicaEvent::LostWithSum { .. }
            | ReplicaEvent::AckedAfterDiscard { .. }
            | ReplicaEvent::LastCopyLost { .. },
        ) => EventKind::LostWrite,
        KeyEventKind::Lock(_) => EventKind::Lock,
        _ => return None,
    })
}

/// Merges actions and events. An event that follows another milestone closely moves that one's stop, unless the run
/// pauses there, since the stage shows what it pauses for only at that instant.
fn with_events(actions: Vec<Milestone>, events: Vec<Milestone>) -> Vec<Milestone> {
    let mut sorted = [actions, events].concat();
    sort_by_key(&mut sorted, |milestone| milestone.stop);
    let mut all: Vec<Milestone> = Vec::new();
    // When the last milestone began, and whether it ends in a pause.
    let (mut began, mut is_paused) = (SimTime::ZERO, false);
    for milestone in sorted {
        let is_pause = milestone.cause == Cause::Event(EventKind::Pause);
        match (all.last_mut(), &milestone.cause) {
            (Some(last), Cause::Event(kind)) if milestone.stop.time <= began + SAME_STEP => {
                if is_paused {
                    continue;
                }
                last.stop = milestone.stop;
                if matches!(last.cause, Cause::Event(before) if before <= *kind) {
                    *last = milestone;
                } else if matches!(kind, EventKind::Response(_) | EventKind::Failure(_)) && is_request(&last.cause) {
                    last.news = milestone.news;
                }
            }
            _ => {
                began = milestone.stop.time;
                all.push(milestone);
            }
        }
        is_paused = is_pause;
    }
    all
}

/// The state of the replicas at one moment.
struct Replicas {
    are_cut_off: bool,
    /// Whether they have different values, and the stage shows it.
    differ: bool,
}

impl Replicas {
    fn at_cursor(playback: &Playback) -> Self {
        let (frame, cluster) = (StageFrame::at_cursor(playback, SeenBy::Observer), playback.session().cluster());
        let key = displayed_key(playback);
        let held: Vec<_> = cluster.nodes().into_iter().filter_map(|node| cluster.values(node, key.as_ref()?)).collect();
        let shown = |node: &NodeFrame| -> Vec<String> {
            node.disc.items.iter().filter(|item| !item.is_missing).map(|item| item.text.clone()).collect()
        };
        let differ = held.windows(2).any(|pair| pair[0] != pair[1])
            && frame.nodes.windows(2).any(|pair| shown(&pair[0]) != shown(&pair[1]));
        Self { are_cut_off: frame.has_cuts(), differ }
    }
}

/// Adds a milestone just before a heal, if the replicas disagree there but didn't at the milestone before. An action's
/// stop can be later than the action, so `action_times` has their times.
fn with_divergence(playback: &mut Playback, milestones: Vec<Milestone>, action_times: &[SimTime]) -> Vec<Milestone> {
    let mut state_at = |stop: Stop| {
        playback.seek_stop(stop);
        Replicas::at_cursor(playback)
    };
    let mut all: Vec<Milestone> = Vec::new();
    for milestone in milestones {
        let acted_at = action_times.iter().copied().rfind(|time| *time <= milestone.stop.time).unwrap_or_default();
        if let Some(last) = all.last().map(|it| it.stop).filter(|last| last.time + SAME_STEP < acted_at)
            && matches!(milestone.cause, Cause::Action(_))
        {
            let stop = Stop::after(SimTime(acted_at.0 - 1));
            let split = state_at(stop);
            if split.are_cut_off && split.differ && !state_at(milestone.stop).are_cut_off && !state_at(last).differ {
                let news = "The replicas now differ.".to_owned();
                all.push(Milestone { stop, cause: Cause::Event(EventKind::Divergence), news });
            }
        }
        all.push(milestone);
    }
    all
}

fn is_request(cause: &Cause) -> bool {
    matches!(cause, Cause::Action(Action::Command(Command::Invoke { .. })))
}
