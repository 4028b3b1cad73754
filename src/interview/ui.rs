//! Interview questions on the page: the list, and the way from the prompt to a sheet to keep. What a choice leads to is run, on the
//! stage and for the counts.

mod choose;
mod countdown;
mod flow;
mod grade;
mod list;
mod run;
mod stored;
mod take_away;

use super::{Counts, QUESTION_FORMAT, Question, Questions, RUBRIC, Turn};
use crate::base::SimTime;
use crate::lesson::{Panel, Placed, Reading, Tool};
use crate::protocol::{Class, Otherwise, WhenCut};
use crate::session::Session;
use crate::ui::catalogue;
use crate::ui::fetch::packed;
use crate::ui::lab::{Lab, use_lab};
use crate::ui::misclick_guard::Rest;
use crate::ui::url_parameters::Query;
use crate::view::lessons::ui::{blocks, line, show_news, show_top};
use leptos::html::H1;
use leptos::prelude::*;
use leptos::task::spawn_local;
use std::collections::BTreeSet;
use std::sync::Arc;
use wasm_bindgen::JsValue;

/// Fetches all questions. After that, the page needs no network.
pub(crate) async fn fetch() -> Result<Arc<Vec<Question>>, String> {
    let all: Questions = packed("interviews/index.bin")
        .await
        .map_err(|error| format!("The interview questions could not be loaded: {error}"))?;
    if all.format != QUESTION_FORMAT {
        return Err("These interview questions are for another version of the page".to_owned());
    }
    Ok(Arc::new(all.questions))
}

/// The parts of a question, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    Prompt,
    Choose,
    Run,
    FollowUps,
    Grade,
    Keep,
}

impl Part {
    const ALL: [Self; 6] = [Self::Prompt, Self::Choose, Self::Run, Self::FollowUps, Self::Grade, Self::Keep];

    fn title(self) -> &'static str {
        match self {
            Self::Prompt => "The question",
            Self::Choose => "Choose",
            Self::Run => "Run it",
            Self::FollowUps => "And what if …",
            Self::Grade => "Grade yourself",
            Self::Keep => "Keep it",
        }
    }
}

/// What a candidate has chosen for an operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Choice {
    when_cut: Option<WhenCut>,
    otherwise: Option<Otherwise>,
    /// Which of the ways in which conflicts may end.
    rule: usize,
}

impl Choice {
    fn class(self) -> Option<Class> {
        Some(Class::new(self.when_cut?, self.otherwise?))
    }
}

/// By then the servers have a leader, and nobody has asked for anything.
const CALM: SimTime = SimTime::from_millis(1_500);

/// The interview as the page holds it.
#[derive(Clone, Copy)]
struct Talk {
    lab: Lab,
    questions: StoredValue<Arc<Vec<Question>>>,
    /// The databases that people know, to name those that do as an answer says.
    known: RwSignal<Vec<Placed>>,
    /// The current question; none while the list is shown.
    here: RwSignal<Option<usize>>,
    part: RwSignal<Part>,
    /// The questions that were asked back.
    asked: RwSignal<BTreeSet<usize>>,
    choices: RwSignal<Vec<Choice>>,
    /// The run on the stage that has not come to its end.
    running: RwSignal<Option<run::Running>>,
    /// The runs that came to their end.
    played: RwSignal<Vec<(Turn, Counts)>>,
    /// The level in each line of the rubric.
    grades: RwSignal<[Option<usize>; RUBRIC.len()]>,
    heading: NodeRef<H1>,
}

impl Talk {
    fn question(self, at: usize) -> Question {
        self.questions.with_value(|all| all[at].clone())
    }

    /// Opens a question, or the list.
    fn open(self, at: Option<usize>) {
        self.here.set(at);
        self.part.set(Part::Prompt);
        self.asked.set(BTreeSet::new());
        self.running.set(None);
        self.played.set(Vec::new());
        self.grades.set([None; RUBRIC.len()]);
        let question = at.map(|at| self.question(at));
        self.choices.set(vec![Choice::default(); question.as_ref().map_or(0, |question| question.operations.len())]);
        let (name, title) = match &question {
            Some(question) => (format!("&question={}", question.id), question.title.clone()),
            None => (String::new(), "Interview".to_owned()),
        };
        document().set_title(&format!("{title} – Netsplit"));
        let own = Query::read().system.map(|word| format!("&system={}", js_sys::encode_uri_component(&word)));
        let address = format!("?page=interview{name}{}", own.unwrap_or_default());
        if let Ok(history) = window().history() {
            let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&address));
        }
        self.show_system();
    }

    /// Shows the system of the current question while nothing has happened to it.
    fn show_system(self) {
        let at = self.here.get_untracked().unwrap_or(0);
        let scenario = self.questions.with_value(|all| all.get(at).map(|it| it.operations[0].scenario.clone()));
        if let Some(mut session) = scenario.and_then(|scenario| Session::new(&scenario, scenario.seed).ok()) {
            session.seek(CALM);
            let records = session.cluster().records();
            self.lab.show(session, records);
        }
    }

    fn go(self, part: Part) {
        self.lab.pause();
        self.running.set(None);
        self.part.set(part);
        // "Next: Run it" runs it: the first operation, unless that was run before.
        if let Some(first) = self.turn(0, None).filter(|_| part == Part::Run && self.played.read_untracked().is_empty())
        {
            self.play(first);
        }
        request_animation_frame(show_top);
        request_animation_frame(move || {
            if let Some(heading) = self.heading.get_untracked() {
                let _ = heading.focus();
            }
        });
    }

    /// The run of an operation as the candidate has chosen it; none before that.
    fn turn(self, operation: usize, follow_up: Option<usize>) -> Option<Turn> {
        let choice = self.choices.read_untracked().get(operation).copied()?;
        let class = choice.class()?;
        let at = self.here.get_untracked()?;
        let rules = self.questions.with_value(|all| all[at].operations[operation].rules(class));
        let rule = rules.get(choice.rule).or_else(|| rules.first()).copied().flatten();
        Some(Turn { operation, class, rule, follow_up })
    }
}

fn use_talk() -> Talk {
    expect_context::<Talk>()
}

#[component]
pub(crate) fn InterviewPanel(questions: Arc<Vec<Question>>, first: Option<usize>) -> impl IntoView {
    let lab = use_lab();
    lab.guided.allowed.set(Some(vec![Tool::Play, Tool::Step]));
    lab.guided.panels.set(vec![Panel::Values]);
    lab.guided.readings.set(Some(vec![Reading::Consistency, Reading::Availability]));
    let talk = Talk {
        lab,
        questions: StoredValue::new(questions),
        known: RwSignal::new(Vec::new()),
        here: RwSignal::new(None),
        part: RwSignal::new(Part::Prompt),
        asked: RwSignal::new(BTreeSet::new()),
        choices: RwSignal::new(Vec::new()),
        running: RwSignal::new(None),
        played: RwSignal::new(Vec::new()),
        grades: RwSignal::new([None; RUBRIC.len()]),
        heading: NodeRef::new(),
    };
    provide_context(talk);
    // At once, since the page may have no network later.
    spawn_local(async move {
        talk.known.try_set(catalogue::systems().await.unwrap_or_default());
    });
    provide_context(countdown::Drill::new());
    talk.open(first);
    Effect::new(move |_| talk.look(lab.clock.get()));
    Effect::new(move |_| {
        talk.played.track();
        request_animation_frame(show_news);
    });
    view! {
        <section class="lesson interview" aria-labelledby="step-title">
            {move || match talk.here.get() {
                None => view! { <list::QuestionList /> }.into_any(),
                Some(at) => view! { <Asked at /> }.into_any(),
            }}
        </section>
    }
}

/// One question, part by part.
#[component]
fn Asked(at: usize) -> impl IntoView {
    let talk = use_talk();
    expect_context::<countdown::Drill>().begin_again();
    let question = talk.question(at);
    let title = question.title.clone();
    let question = StoredValue::new(question);
    view! {
        <div class="title">
            <h1 id="step-title" tabindex="-1" node_ref=talk.heading aria-describedby="step-line">{move || talk.part.get().title()}</h1>
            <div class="so-far">
                <p id="step-line">{title} ", part " <b>{move || talk.part.get() as usize + 1}</b> " of " {Part::ALL.len()}</p>
            </div>
        </div>
        <div class="talk">
            {move || {
                let part = talk.part.get();
                question.with_value(|question| match part {
                    Part::Prompt => view! { <Prompt question=question.clone() /> }.into_any(),
                    Part::Choose => view! { <choose::Choose question=question.clone() /> }.into_any(),
                    Part::Run => view! { <run::Runs question=question.clone() /> }.into_any(),
                    Part::FollowUps => view! { <run::FollowUps question=question.clone() /> }.into_any(),
                    Part::Grade => view! { <grade::Grade question=question.clone() /> }.into_any(),
                    Part::Keep => view! { <take_away::Keep question=question.clone() /> }.into_any(),
                })
            }}
        </div>
        <Foot />
    }
}

/// What the interviewer says, and what a candidate may ask back.
#[component]
fn Prompt(question: Question) -> impl IntoView {
    let talk = use_talk();
    let clarify = question.clarify.into_iter().enumerate().map(|(at, it)| {
        let is_asked = Memo::new(move |_| talk.asked.read().contains(&at));
        let (ask, answer, is_worth) = (it.ask, StoredValue::new(it.answer), it.is_worth);
        view! {
            <li>
                <button type="button" class="choice" aria-pressed=move || is_asked.get().to_string() on:click=move |_| talk.asked.update(|asked| { asked.insert(at); })>
                    <span>{line(&ask)}</span>
                </button>
                {move || is_asked.get().then(|| view! {
                    <p class="came" role="status">
                        {answer.with_value(|answer| line(answer).into_any())} " "
                        <b>{if is_worth { "Worth asking." } else { "This does not change the design." }}</b>
                    </p>
                })}
            </li>
        }
    });
    view! {
        {blocks(&question.prompt)}
        <countdown::Clock />
        <p><strong>"Ask back"</strong></p>
        <ul class="options">{clarify.collect_view()}</ul>
    }
}

/// Back and next, always in the same place.
#[component]
fn Foot() -> impl IntoView {
    let talk = use_talk();
    let step = move |by: isize| Part::ALL.get((talk.part.get_untracked() as usize).wrapping_add_signed(by)).copied();
    let lacks = Memo::new(move |_| {
        let has_all = || talk.choices.read().iter().all(|choice| choice.class().is_some());
        (talk.part.get() == Part::Choose && !has_all()).then_some("Choose for each operation first.")
    });
    let rest = Rest::after(move || talk.running.read().is_some());
    let on = move |_| match (talk.running.get_untracked(), lacks.get_untracked(), step(1)) {
        (Some(_), ..) => {
            rest.skip();
            talk.finish();
        }
        _ if untrack(|| rest.is_on()) => {}
        (None, Some(_), _) => {}
        (None, None, Some(part)) => talk.go(part),
        (None, None, None) => talk.open(None),
    };
    let back = move |_| match step(-1) {
        Some(part) => talk.go(part),
        None => talk.open(None),
    };
    let says = move || match (talk.running.get().is_some(), Part::ALL.get(talk.part.get() as usize + 1)) {
        (true, _) => "Skip the wait".to_owned(),
        (false, Some(part)) => format!("Next: {}", part.title()),
        (false, None) => "All questions".to_owned(),
    };
    view! {
        <footer class="lesson-foot">
            <p class="why-not" id="why-not" role="status">{move || lacks.get()}</p>
            <div class="go-keys">
                <button type="button" class="go plain" id="back" on:click=back>"Back"</button>
                <button type="button" class="go" id="next" aria-disabled=move || (lacks.get().is_some() || rest.is_on()).to_string() aria-describedby="why-not" on:click=on>{says}</button>
            </div>
        </footer>
    }
}
