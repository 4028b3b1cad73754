//! Draws the narration and its buttons.

use leptos::prelude::*;
use netsplit_guide::story::first_minute::FIRST_LESSON;
use netsplit_guide::story::{Audience, ComparedRun, Question, StoryAction, StoryChoice, StoryPanel, correct_answer};
use netsplit_session::lesson::Tool;
use netsplit_view::facts::SeenBy;

use super::actions::perform;
use super::question::value_chip;
use super::{answer_prediction, skip_to, track_story_progress};
use crate::ui::kit::icon::Icon;
use crate::ui::playground::embedded::is_embedded;
use crate::ui::playground::run_state::moves::Place;
use crate::ui::playground::run_state::{ComparisonRun, RunState, use_run_state};
use crate::ui::playground::side_by_side::run_label;
use crate::ui::playground::space_time::{Part, diagram_or};
use crate::ui::playground::story::playground_link::playground_link;
use crate::ui::playground::story::popular_databases::PopularDatabases;

/// The most characters that fit on the line under the headline at its full size.
const LINE_MAX: usize = 120;
/// The most characters of a headline that fit on a phone at its full size.
const HEADLINE_MAX: usize = 52;

/// The head above the stage: a headline, a second line, and the user's choices.
#[component]
pub(crate) fn NarrationPanel() -> impl IntoView {
    let run_state = use_run_state();
    // The question stays until the user changes the run.
    let asked_at = RwSignal::new(None);
    let asks_database = Memo::new(move |_| asked_at.get().is_some_and(|it| it == run_state.status.read().revision));
    let told = narration_memo(run_state, asks_database);
    // The buttons keep the focus while only the text changes.
    let buttons = Memo::new(move |_| (told.read().verdict.clone(), told.read().choices.clone()));
    // Pause when the story ends, but only once, so that the user can play on.
    Effect::new(move |was_finished: Option<bool>| {
        let is_finished = told.read().is_finished;
        if is_finished && was_finished == Some(false) {
            run_state.pause();
        }
        is_finished
    });
    Effect::new(move |_| track_story_progress(run_state));
    Effect::new(move |before: Option<String>| {
        let headline = told.read().headline.clone();
        if before.is_some_and(|before| before != headline) {
            run_state.headline_count.update(|count| *count += 1);
        }
        headline
    });
    let class = move || {
        let told = told.read();
        let when = |is_so: bool, class: &'static str| if is_so { class } else { "" };
        // The two buttons for held messages are tools, which stand beside the headline.
        let are_tools = told.choices.contains(&StoryChoice::Optional(StoryAction::DeliverAll));
        let is_choosing = told.choices.len() > 1 && !are_tools && !asks_database.get() || told.verdict.is_some();
        let long = when(told.detail.chars().count() > LINE_MAX, " long");
        let wordy = when(told.headline.chars().count() > HEADLINE_MAX, " wordy");
        format!("story{}{}{long}{wordy}", when(told.shows_violation, " broken"), when(is_choosing, " choosing"))
    };
    let gist = move || Some(told.read().gist.clone()).filter(|gist| !gist.is_empty());
    view! {
        <section class=class id=format!("{}story", run_state.id_prefix) aria-label="What happened">
            <div role="status">
                <h1 class="happened" data-gist=gist>{move || told.read().headline.clone()}</h1>
                <p class="matters">{move || told.read().detail.clone()}</p>
            </div>
            {move || asks_database.get().then(|| view! { <PopularDatabases /> })}
            <p class="deeds">
                {move || {
                    let (verdict, choices) = buttons.get();
                    let choices = choices.into_iter().map(|choice| choice_button(run_state, choice, asked_at));
                    verdict.map(verdict_pill).into_iter().chain(choices).collect::<Vec<_>>()
                }}
                {move || run_state.moves_view(Place::Head)}
                {diagram_or(Part::Head, || ().into_any())}
                {playground_link(run_state)}
            </p>
        </section>
    }
}

/// A memo of the narration for the current playback position and perspective.
fn narration_memo(run_state: RunState, asks_database: Memo<bool>) -> Memo<StoryPanel> {
    // Which of the story's key moments have passed. Memoized, since the clock changes far more often.
    let passed = Memo::new(move |_| {
        let (schedule, time) = (run_state.reader.read().as_ref()?.schedule, run_state.status.read().time);
        let moments = [Some(schedule.main_event), schedule.prediction_at, Some(schedule.end)];
        Some(moments.map(|moment| moment.is_some_and(|moment| time >= moment)))
    });
    // Measured once, when the run has come so far.
    let right = Memo::new(move |_| {
        let [.., is_over] = passed.get()?;
        let bet = run_state.scenario()?.story.bet.clone().filter(|_| is_over)?;
        run_state.store(bet.store)?.with_playback(|playback| correct_answer(playback.session(), &bet)).flatten()
    });
    Memo::new(move |_| {
        if asks_database.get() {
            return database_question();
        }
        run_state.caption.track();
        passed.track();
        let frame = run_state.frame.get();
        let viewer = match run_state.seen_by.get() {
            SeenBy::Observer => return narrate(run_state, right.get()),
            SeenBy::Node(node) => node.to_string(),
            SeenBy::Client(client) => frame.clients.get(client.slot()).map(|it| it.name.clone()).unwrap_or_default(),
        };
        let headline = format!("You see only what {viewer} can know.");
        StoryPanel { headline, detail: "The rest is faded.".to_owned(), ..StoryPanel::default() }
    })
}

/// The observer's narration, with the buttons that the user may press. `right` is the answer to the story's prediction.
fn narrate(run_state: RunState, right: Option<usize>) -> StoryPanel {
    let (frame, reader, guided) = (run_state.frame.get(), run_state.reader.get(), run_state.guided);
    let (is_home, hides_outcomes) = (run_state.is_home.get(), guided.hides_outcomes.get());
    let moves = guided.moves.get();
    let is_guided =
        moves.is_some() || !guided.lesson_query.read().is_empty() || guided.allowed_tools.read().is_some() && !is_home;
    let audience = match &reader {
        _ if hides_outcomes => Audience::Predictor,
        Some(reader) => Audience::Reader(reader, right),
        None if is_guided => Audience::Learner,
        None => Audience::Driver,
    };
    let Some(mut told) = run_state.with_playback(|playback| StoryPanel::at_cursor(playback, &frame, audience)) else {
        let headline = if is_home { StoryPanel::INVITATION } else { "Netsplit" };
        return StoryPanel { headline: headline.to_owned(), ..StoryPanel::default() };
    };
    if let Some(moves) = moves {
        moves.narrate(&mut told);
        return told;
    }
    let untaught = guided.untaught.get();
    if untaught.terms && run_state.scenario().is_some_and(|it| told.detail == StoryPanel::protocol_line(&it)) {
        told.detail.clear();
    }
    (told.headline, told.detail) = (untaught.reword(&told.headline), untaught.reword(&told.detail));
    if run_state.is_drawn() {
        crate::ui::playground::space_time::narrate(run_state, &mut told);
    }
    told.skip_class_already_tried(&run_state.scenarios_by_class.read_value());
    told.choices.retain(|choice| match choice {
        StoryChoice::Main(action) | StoryChoice::Optional(action) => run_state.allows(tool_for(*action)),
        _ => true,
    });
    let is_asking = untrack(|| run_state.question_is_due());
    if let Some(reader) = reader.as_ref().filter(|_| is_asking && is_embedded()) {
        return run_state.with_playback(|it| Question::as_narration(it, &frame, reader)).flatten().unwrap_or(told);
    }
    if told.is_status
        && let Some(title) = guided.step_title.get()
    {
        (told.detail, told.headline) = (std::mem::take(&mut told.headline), title);
    }
    let Some(comparison) = run_state.comparison.get() else { return told };
    // An author's question is about the scenario as it was written, which may have two stores.
    if is_asking || comparison.is_second_store() && reader.is_some() && !told.choices.is_empty() {
        return told;
    }
    let Some(runs) = compared_runs(run_state, comparison) else { return told };
    let is_for_both = |choice: &StoryChoice| match choice {
        StoryChoice::Main(action) | StoryChoice::Optional(action) => tool_for(*action) != Tool::Settings,
        _ => true,
    };
    told.choices.retain(is_for_both);
    StoryPanel { choices: told.choices, ..StoryPanel::of_comparison(&runs, hides_outcomes) }
}

/// What the main run and its comparison run have come to. Tracked.
fn compared_runs(run_state: RunState, comparison: ComparisonRun) -> Option<[ComparedRun; 2]> {
    let sum_up = |run_state: RunState, label: Option<String>| {
        let (scenario, frame) = (run_state.scenario()?, run_state.frame.get());
        let name = run_label(label, scenario.system.class(scenario.world.nodes));
        run_state.with_playback(|playback| ComparedRun::at_cursor(name, playback, &frame))
    };
    Some([sum_up(run_state, comparison.main_label)?, sum_up(comparison.run_state, comparison.label)?])
}

/// The tool that an action uses, which a host page may withhold.
fn tool_for(action: StoryAction) -> Tool {
    match action {
        StoryAction::Partition => Tool::Partition,
        StoryAction::Heal | StoryAction::HealAll => Tool::Heal,
        StoryAction::NextMessage => Tool::Step,
        StoryAction::Continue => Tool::Play,
        StoryAction::DeliverAll | StoryAction::StopHolding => Tool::Messages,
        StoryAction::ReadSiblings(_) => Tool::Read,
        _ => Tool::Settings,
    }
}

/// The end of the first minute.
fn database_question() -> StoryPanel {
    let (lesson, minutes) = FIRST_LESSON;
    let learn =
        StoryChoice::Open { label: format!("Learn why in {minutes} minutes"), address: format!("?lesson={lesson}") };
    StoryPanel {
        headline: StoryAction::AskDatabase.label(),
        choices: vec![learn, StoryChoice::Optional(StoryAction::Restart)],
        ..StoryPanel::default()
    }
}

/// Says whether the user's prediction was right.
fn verdict_pill((is_right, label): (bool, String)) -> AnyView {
    let (class, icon) = if is_right { ("verdict-pill tone-ok", "check") } else { ("verdict-pill tone-bad", "cross") };
    view! { <span class=class><Icon name=icon /> {label}</span> }.into_any()
}

/// The button or link for a choice. `asked_at` takes the revision of the run at which the user asks for the databases.
fn choice_button(run_state: RunState, choice: StoryChoice, asked_at: RwSignal<Option<u32>>) -> AnyView {
    let (class, id, label) = match &choice {
        StoryChoice::Open { label, address } => {
            return view! { <a class="go" href=address.clone()>{label.clone()}</a> }.into_any();
        }
        StoryChoice::Main(action) => ("go", action_id(*action), action.label()),
        StoryChoice::Optional(action) => ("go quiet", action_id(*action), action.label()),
        StoryChoice::Skip { label, .. } => ("go", Some("skip"), (*label).to_owned()),
        StoryChoice::Answer(_, answer) => ("go quiet bet", None, answer.label.clone()),
        StoryChoice::Continue(label) => ("link", Some("just-go-on"), (*label).to_owned()),
    };
    let icon = |name: &'static str| Some(view! { <Icon name /> }.into_any());
    let mark = match &choice {
        StoryChoice::Main(action) | StoryChoice::Optional(action) => match action {
            StoryAction::Partition => icon("knife"),
            StoryAction::Heal | StoryAction::HealAll => icon("join"),
            StoryAction::NextMessage => icon("right"),
            _ => None,
        },
        StoryChoice::Answer(_, answer) => value_chip(answer),
        _ => None,
    };
    let press = move |_| match choice {
        StoryChoice::Main(StoryAction::AskDatabase) => asked_at.set(Some(run_state.status.get_untracked().revision)),
        StoryChoice::Main(action) | StoryChoice::Optional(action) => perform(run_state, action),
        StoryChoice::Skip { to, .. } => skip_to(run_state, to),
        StoryChoice::Answer(index, _) => answer_prediction(run_state, Some(index)),
        StoryChoice::Continue(_) | StoryChoice::Open { .. } => answer_prediction(run_state, None),
    };
    view! { <button type="button" class=class id=id on:click=press>{mark} {label}</button> }.into_any()
}

/// The element id of an action's button, for those that slides and tests refer to.
fn action_id(action: StoryAction) -> Option<&'static str> {
    match action {
        StoryAction::Partition => Some("cut-for-me"),
        StoryAction::ReplayAsAvailable => Some("both-answer"),
        StoryAction::Heal | StoryAction::HealAll => Some("mend"),
        _ => None,
    }
}
