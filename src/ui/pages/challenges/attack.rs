//! A challenge that is solved with moves: turns the user's gestures into them, and shows the goal and the moves so far.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_challenge::challenge::Attack;
use netsplit_challenge::{Arena, Attempt, Condition, Failure, Move, MoveKind, READER, WRITER, count_moves};
use netsplit_guide::story::StoryPanel;
use netsplit_session::lesson::Tool;
use netsplit_session::session::homework::GoalActions;
use netsplit_sim::base::{ClientId, NodeId, NodeSet};
use netsplit_view::panels::scoreboard::writes_at_risk;
use netsplit_view::playback::Playback;
use netsplit_view::stage::StageFrame;

use super::panel::{Author, Game, Parts};
use crate::ui::kit::icon::Icon;
use crate::ui::kit::prefs::is_touch_device;
use crate::ui::playground::run_state::Selected;
use crate::ui::playground::run_state::moves::{Input, MenuAction, MovesOnStage, Place};
use crate::ui::playground::timeline::Slider;

/// The URL parameter with the moves of a shared attempt.
pub(super) const PARAMETER: &str = "moves";

#[derive(Clone, Copy)]
struct Player {
    game: Game,
    /// The attempt without moves.
    blank: StoredValue<Attempt>,
    /// The moves that Undo has taken back, the latest last.
    undone: StoredValue<Vec<Move>>,
    /// The nodes that Alice and Bob will send their next requests to.
    targets: [RwSignal<NodeId>; 2],
}

/// Sets the stage up for an attack.
///
/// # Errors
/// Why its cluster doesn't work.
pub(super) fn start(game: Game, attack: &Attack) -> Result<Parts, String> {
    let arena = game
        .record
        .challenge
        .with_value(|it| Arena::new(&it.scenario, &it.kinds))
        .map_err(|error| error.to_string())?;
    let (sequence, guided) = (game.sequence, game.sequence.run_state.guided);
    // An embed that is read-only has set its tools already.
    if guided.allowed_tools.read_untracked().is_none() {
        guided.allowed_tools.set(Some(tools(&arena.kinds)));
    }
    let targets = [NodeId(1), NodeId(arena.scenario.world.nodes)].map(RwSignal::new);
    let blank = StoredValue::new(Attempt::new(Arc::new(arena), attack.goal()));
    let player = Player { game, blank, undone: StoredValue::new(Vec::new()), targets };
    guided.moves.set(Some(Arc::new(player)));
    let count = Memo::new(move |_| sequence.attempt.read().as_ref().map_or(0, |it| count_moves(&it.sequence())));
    Effect::new(move |_| {
        let solved_in = sequence.is_solved().then(|| count.get());
        if game.solved_in.get_untracked() != solved_in {
            game.solved_in.set(solved_in);
        }
    });
    [WRITER, READER].into_iter().for_each(|client| player.follow_requests(client));
    let open = Callback::new(move |moves: String| player.open(&moves));
    Ok(Parts { body: body(player, attack, count), buttons: buttons(player), open })
}

/// The gestures with which these kinds of moves are made.
fn tools(kinds: &[MoveKind]) -> Vec<Tool> {
    let of_kind = |kind: &MoveKind| match kind {
        MoveKind::Partition => &[Tool::Knife, Tool::Partition, Tool::Heal][..],
        MoveKind::Write | MoveKind::Read => &[Tool::Write, Tool::Read],
        MoveKind::Crash | MoveKind::Pause | MoveKind::Clock => &[],
    };
    kinds.iter().flat_map(of_kind).copied().chain([Tool::Play, Tool::Timeline, Tool::Pause]).collect()
}

/// The icon of a move in a menu.
fn icon(played: Move) -> &'static str {
    match played {
        Move::Partition(_) => "knife",
        Move::Heal => "join",
        Move::Crash(_) => "power",
        Move::Restart(_) => "restart",
        Move::Pause(_) => "pause",
        Move::Resume(_) => "play",
        Move::Slow(_) => "clock",
        Move::Write(_) => "pen",
        Move::Read(_) => "eye",
        Move::Wait => "wait",
    }
}

impl Player {
    fn attempt(self) -> Attempt {
        self.game.sequence.attempt.get_untracked().map_or_else(|| self.blank.get_value(), Arc::unwrap_or_clone)
    }

    /// Why a move can't be made now. Tracked.
    fn refusal(self, next: Move) -> Option<&'static str> {
        // An embed that is read-only keeps only the tools for playback.
        let is_read_only = !self.game.sequence.run_state.allows(Tool::Pause);
        self.game.sequence.attempt.read().as_ref()?.refusal(next).or(is_read_only.then_some("This view is read-only"))
    }

    /// Replaces the attempt. Somebody else's is played from its start.
    fn open(self, moves: &str) -> Result<(), String> {
        let Attempt { arena, goal, .. } = self.blank.get_value();
        let attempt = Attempt::replay(arena.clone(), goal, &Move::split(moves, &arena.scenario)?)?;
        let is_own = self.game.author.get_untracked() == Author::Player;
        if is_own && self.game.sequence.attempt.read_untracked().is_some() {
            self.save(&attempt);
        }
        self.undone.update_value(Vec::clear);
        self.game.sequence.run_state.node_positions.set(Vec::new());
        self.game.sequence.run_state.clear_notice();
        let from = if is_own { attempt.end() } else { arena.start() };
        self.game.sequence.play_within(attempt, from);
        Ok(())
    }

    /// Makes a move at the end of the attempt, wherever the cursor is, or says why not.
    fn play(self, next: Result<Move, &'static str>) {
        let (run_state, mut attempt) = (self.game.sequence.run_state, self.attempt());
        let from = attempt.end();
        if let Err(why) = next.and_then(|next| untrack(|| self.refusal(next)).map_or_else(|| attempt.play(next), Err)) {
            return run_state.notice.set(Some(why.to_owned()));
        }
        run_state.clear_notice();
        self.undone.update_value(|undone| {
            if undone.pop().map(Ok) != Some(next) {
                undone.clear();
            }
        });
        // Without its last wait, a solution would look like a failure.
        let mut waited = attempt.clone();
        let attempt = if waited.play(Move::Wait).is_ok() && waited.is_solved() { waited } else { attempt };
        self.save(&attempt);
        self.game.sequence.play_within(attempt, from);
    }

    fn undo(self) {
        let mut attempt = self.attempt();
        let Some(last) = attempt.sequence().pop().filter(|_| attempt.undo()) else { return };
        self.undone.update_value(|undone| undone.push(last));
        self.save(&attempt);
        let end = attempt.end();
        self.game.sequence.play_within(attempt, end);
    }

    /// Stores the attempt if it is the player's own, which it becomes once all of another's moves have been taken back.
    fn save(self, attempt: &Attempt) {
        let (Game { author, record, .. }, sequence) = (self.game, attempt.sequence());
        if sequence.is_empty() {
            author.set(Author::Player);
        }
        let (text, run) = (Move::join(&sequence, &attempt.arena.scenario), attempt.session());
        match author.get_untracked() {
            Author::Player if attempt.is_solved() => {
                let actions = GoalActions { commands: run.active_branch().commands().to_vec(), until: run.now() };
                record.save_solution(text, count_moves(&sequence), Some(actions));
            }
            Author::Player => record.save_begun(text),
            Author::Link | Author::Solution => {}
        }
    }

    /// How moves are made.
    fn instruction(self) -> String {
        let (press, drag) = if is_touch_device() { ("Tap", "swipe") } else { ("Click", "drag") };
        let can_partition = self.blank.read_value().arena.kinds.contains(&MoveKind::Partition);
        let cut = can_partition.then(|| format!(", or {drag} across the links to partition"));
        format!("{press} a node or a client for its moves{}.", cut.unwrap_or_default())
    }

    /// The note on the timeline while the run waits for the next move.
    fn standstill(self, slider: Slider) -> AnyView {
        /// The width of the note, in pixels.
        const ROOM: f64 = 170.0;
        let sequence = self.game.sequence;
        let is_shown = Memo::new(move |_| {
            let now = sequence.run_state.status.read().time;
            let is_due = sequence.attempt.read().as_ref().is_some_and(|it| !it.is_solved() && now >= it.end());
            is_due && slider.plot_width() - slider.cursor_x() > 2.0 * ROOM
        });
        view! { <small class="standstill" hidden=move || !is_shown.get()>"Time stands still" <br /> "until you move or wait."</small> }.into_any()
    }

    /// Keeps a client's form on the node of its latest request, because the response is shown right above it.
    fn follow_requests(self, client: ClientId) {
        let sequence = self.game.sequence;
        let latest = Memo::new(move |_| {
            let (attempt, now) = (sequence.attempt.read(), sequence.run_state.status.read().time);
            let mut begun = attempt.as_ref()?.steps().iter().rev().filter(|step| step.start < now);
            begun.find_map(|step| match (step.played, client) {
                (Move::Write(node), WRITER) | (Move::Read(node), READER) => Some((step.start, node)),
                _ => None,
            })
        });
        Effect::new(move |_| {
            if let Some((_, node)) = latest.get() {
                self.targets[client.slot()].set(node);
            }
        });
    }

    /// A client's form: the node to ask, and the button for its one kind of request.
    fn form(self, client: ClientId) -> AnyView {
        let (label, request): (_, fn(NodeId) -> Move) =
            if client == WRITER { ("Write", Move::Write) } else { ("Read", Move::Read) };
        let (target, nodes) = (self.targets[client.slot()], self.blank.read_value().arena.nodes());
        let option = |node: NodeId| view! { <option value=node.0 prop:selected=move || node == target.get()>{node.to_string()}</option> };
        let choose = move |event| target.set(NodeId(event_target_value(&event).parse().unwrap_or(1)));
        let send = move |event: web_sys::SubmitEvent| {
            event.prevent_default();
            self.play(Ok(request(target.get_untracked())));
        };
        view! {
            <form class="to-node" on:submit=send>
                <select aria-label=format!("{label} at") on:change=choose>{nodes.iter().map(option).collect_view()}</select>
                <button type="submit">{label}</button>
            </form>
        }
        .into_any()
    }
}

impl MovesOnStage for Player {
    fn narrate(&self, told: &mut StoryPanel) {
        self.game.sequence.narrate(told, self.game.headline(), &self.instruction());
    }

    fn mark(&self, frame: &mut StageFrame, playback: &Playback) {
        self.game.sequence.mark(frame, playback);
    }

    fn view(&self, place: Place<'_>) -> Option<AnyView> {
        match place {
            Place::Head => None,
            Place::Timeline(&slider, timelines) => {
                Some(view! { {self.game.sequence.badges(slider, timelines)} {self.standstill(slider)} }.into_any())
            }
            Place::ClientForm(client) => {
                let kind = if client == WRITER { MoveKind::Write } else { MoveKind::Read };
                let is_allowed = self.blank.read_value().arena.kinds.contains(&kind);
                Some(if is_allowed { self.form(client) } else { ().into_any() })
            }
        }
    }

    fn clients_choose_a_node(&self) -> bool {
        true
    }

    fn takes(&self, input: Input<'_>) -> bool {
        match input {
            Input::Action(action) => self.play(self.attempt().move_for(action)),
            Input::Stroke(links) => {
                let Some(partition) = self.attempt().partition_across(links) else { return false };
                self.play(Ok(partition));
            }
            Input::Press(_) => return false,
            Input::Undo => self.undo(),
            Input::Redo => {
                self.undone.with_value(|it| it.last().copied()).into_iter().for_each(|next| self.play(Ok(next)))
            }
            Input::Play if self.attempt().steps().is_empty() => self.play(Ok(Move::Wait)),
            Input::Play => {
                let sequence = self.game.sequence;
                if !self.attempt().is_solved() && sequence.run_state.status.get_untracked().time >= self.attempt().end()
                {
                    sequence
                        .run_state
                        .notice
                        .set(Some("This replays your moves. To go on, make a move or wait".to_owned()));
                }
                sequence.replay();
            }
            Input::StartOver => {
                self.game.author.set(Author::Player);
                let _ = self.open("");
            }
        }
        true
    }

    fn menu(&self, target: Selected) -> Option<Vec<(&'static str, String, MenuAction)>> {
        let (player, arena) = (*self, self.blank.read_value().arena.clone());
        let named = |label: &str, next: Move| (label.to_owned(), next);
        let requests = |label: &str, request: fn(NodeId) -> Move| {
            arena.nodes().iter().map(|it| (format!("{label} at {it}"), request(it))).collect()
        };
        let all: Vec<(String, Move)> = match target {
            Selected::Node(node) => vec![
                (format!("Isolate {node}"), Move::partition(NodeSet::EMPTY.with(node), arena.scenario.world.nodes)),
                named("Crash", Move::Crash(node)),
                named("Restart", Move::Restart(node)),
                named("Pause", Move::Pause(node.into())),
                named("Resume", Move::Resume(node.into())),
                named("Slow its clock", Move::Slow(node)),
                named("Alice writes here", Move::Write(node)),
                named("Bob reads here", Move::Read(node)),
            ],
            Selected::Client(client) => [
                vec![named("Pause", Move::Pause(client.into())), named("Resume", Move::Resume(client.into()))],
                if client == WRITER { requests("Write", Move::Write) } else { requests("Read", Move::Read) },
            ]
            .concat(),
            _ => vec![named("Heal the partition", Move::Heal)],
        };
        let allowed = all.into_iter().filter(|(_, next)| untrack(|| player.refusal(*next)).is_none());
        let entry =
            |(label, next): (String, Move)| (icon(next), label, Arc::new(move || player.play(Ok(next))) as MenuAction);
        Some(allowed.map(entry).collect())
    }

    fn link(&self) -> Option<(String, &'static str)> {
        let attempt = self.attempt();
        Some(self.game.link(PARAMETER, &Move::join(&attempt.sequence(), &attempt.arena.scenario)))
    }
}

/// The goal's conditions, ticked off as they are met, and the moves so far.
fn body(player: Player, attack: &Attack, count: Memo<usize>) -> AnyView {
    let Game { sequence, solved_in, author, .. } = player.game;
    let condition = move |(at, (words, _)): (usize, &(String, _))| {
        let is_met = Memo::new(move |_| {
            let last = sequence.seen.get().checked_sub(1);
            sequence.attempt.read().as_ref().zip(last).and_then(|(it, last)| Some(it.steps().get(last)?.met[at]))
                == Some(true)
        });
        view! { <li class:met=is_met><i><Icon name="check" /></i> {words.clone()} <span class="unseen">{move || is_met.get().then_some(" Done.")}</span></li> }
    };
    let run_state = sequence.run_state;
    let wants_loss = attack.goal().0.contains(&Condition::Failure(Failure::LostWrite));
    let is_at_risk = Memo::new(move |_| {
        wants_loss
            && run_state.frame.read().mechanisms.rivalry.is_some()
            && run_state.with_playback(writes_at_risk) > Some(0)
    });
    let has_leaders = player.blank.read_value().arena.scenario.system.has_leaders();
    let advice = move || {
        let can_wait = player.refusal(Move::Wait).is_none();
        let rule = match () {
            () if is_at_risk.get() => {
                "Alice’s write doesn’t count as lost yet: the node that was replaced still has it."
            }
            () if can_wait && !has_leaders => "A move takes only a moment. A wait lets timeouts expire.",
            () if can_wait => {
                "A move takes only a moment. A wait lets timeouts expire, and ends early if a node is elected."
            }
            () if count.get() > 0 => {
                "You can wait again after that. Clients can reach any node, and a new partition replaces the old one."
            }
            () => "Each fault, repair or request is one move, and you can wait after each. Clients can reach any node.",
        };
        (if can_wait { "Make a move, or wait." } else { "Make your move on the stage." }, rule)
    };
    view! {
        <small class="how" hidden=move || count.get() != 0>{player.instruction()}</small>
        <h3>"Goal"</h3>
        <ul class="goal">{attack.conditions.iter().enumerate().map(condition).collect_view()}</ul>
        {move || player.game.tally(if author.get() == Author::Player { "Your moves" } else { "Moves" }, count)}
        <ol class="moves">
            {sequence.items()}
            {move || (solved_in.get().is_none() && sequence.attempt.read().as_ref().is_some_and(|it| !it.is_solved())).then(|| view! {
                <li class="is-next" class:news={count.get() > 0}><i class="move">{count.get() + 1}</i> <p><b>{advice().0}</b> " " <small>{advice().1}</small></p></li>
            })}
        </ol>
    }
    .into_any()
}

fn buttons(player: Player) -> [AnyView; 2] {
    let is_blank = move || player.game.sequence.attempt.read().as_ref().is_none_or(|it| it.steps().is_empty());
    [
        view! {
            <button type="button" class="go quiet" id="undo-move" aria-disabled=move || is_blank().then_some("true") on:click=move |_| player.undo()>
                <Icon name="undo" /> "Undo"
            </button>
        }
        .into_any(),
        view! {
            <button type="button" class="go quiet" id="wait" aria-disabled=move || player.refusal(Move::Wait).map(|_| "true") on:click=move |_| player.play(Ok(Move::Wait))>
                <Icon name="wait" /> "Wait " <small>"free"</small>
            </button>
        }
        .into_any(),
    ]
}
