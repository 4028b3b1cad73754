//! The editor of exercises, with a preview and a verdict that follow each key.

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_histories::finding::{Finding, Standing};
use netsplit_histories::picture::{self, Framing, Palette, Scene};
use netsplit_histories::study::Study;
use netsplit_histories::timeline::Timeline;
use netsplit_histories::{HistoryFormat, Options, Remark};

use super::remarks::remark;
use super::{Page, source};
use crate::ui::kit::element_size::use_size;
use crate::ui::kit::icon::Icon;

pub(super) const NAME: &str = "Your exercise";

pub(super) const FIRST: &str = "x = 0\nAlice: W(x)1 @1-9\nBob:   R(x)1 @2-4\nCarol: R(x)0 @5-7";

/// The preview is checked on the main thread, so it is only for short texts, and its search is short.
const PREVIEW_BYTES_MAX: usize = 4_000;
const PREVIEW_BUDGET: u64 = 20_000;

/// The notation. The first four are always shown.
const NOTATION: [(&str, &str); 12] = [
    ("W(x)1", "writes 1 to x"),
    ("@2-4", "from 2 to 4 (optional)"),
    ("R(x)0", "reads x and gets 0"),
    ("@2-?", "timed out"),
    ("R(x)nil", "finds no value"),
    ("x = 0", "x starts as 0"),
    ("CAS(x)0>1", "changes 0 to 1"),
    ("CAS(x)0>1!", "finds another value"),
    ("DEL(x)", "deletes x"),
    ("ADD(x)5", "adds 5 to a counter"),
    ("APPEND(x)a", "appends to a text"),
    ("INCLUDE(s)a", "adds to a set"),
];

pub(super) fn options() -> Options {
    Options { format: Some(HistoryFormat::Exercise), ..Options::default() }
}

pub(super) fn is_one(text: &str) -> bool {
    HistoryFormat::detect(text) == HistoryFormat::Exercise
}

#[derive(Clone, PartialEq)]
pub(super) struct Preview {
    timeline: Timeline,
    finding: Finding,
    /// Whether the verdict is on sequential consistency, because there are no times.
    is_untimed: bool,
}

impl Preview {
    /// `None` if there is nothing to draw, or too much.
    pub(super) fn of(text: &str) -> Result<Option<Self>, Remark> {
        if text.len() > PREVIEW_BYTES_MAX {
            return Ok(None);
        }
        let study = Study::open(vec![(NAME.to_owned(), text.into())], options())?;
        let models = study.models();
        let mut checked = study.check(models[0], &[], PREVIEW_BUDGET)?;
        let untimed = models
            .iter()
            .find(|it| !it.needs_real_time())
            .filter(|_| checked.finding().standing == Standing::NeedsTimes);
        if let Some(model) = untimed {
            checked = study.check(*model, &[], PREVIEW_BUDGET)?;
        }
        let preview = Self { timeline: checked.timeline(), finding: checked.finding(), is_untimed: untimed.is_some() };
        Ok((!preview.timeline.bars.is_empty()).then_some(preview))
    }

    /// Its bars as SVG. Only `with_verdict` is the wrong one marked.
    pub(super) fn draw(&self, size: (f64, f64), with_verdict: bool) -> String {
        let (timeline, finding) = (&self.timeline, with_verdict.then_some(&self.finding));
        let framing = &Framing::of(timeline, None, &[], size.0, true);
        picture::draw(&Scene {
            timeline,
            finding,
            framing,
            edits: &[],
            selected: None,
            size,
            palette: Palette::Page,
            is_preview: true,
        })
        .svg
    }

    fn pill(&self) -> Option<impl IntoView + use<>> {
        let (yes, no) =
            if self.is_untimed { ("Sequential", "Not sequential") } else { ("Linearizable", "Not linearizable") };
        let (tone, icon, text) = match self.finding.standing {
            Standing::Satisfied => ("tone-ok", "check", yes),
            Standing::Violated => ("tone-bad", "cross", no),
            _ => return None,
        };
        Some(view! { <span class=format!("verdict-pill {tone}")><Icon name=icon />{text}</span> })
    }
}

pub(super) fn editor(page: Page) -> AnyView {
    let preview = Memo::new(move |_| Preview::of(&page.draft.read()));
    let (room, shows_more) = (NodeRef::<Div>::new(), RwSignal::new(false));
    let [width, height] = use_size(room);
    let drawing = move || match &*preview.read() {
        Ok(Some(preview)) if width.get() > 0.0 => preview.draw((width.get(), height.get()), true),
        _ => String::new(),
    };
    let pill = move || preview.read().as_ref().ok()?.as_ref()?.pill();
    let problem = move || preview.read().as_ref().err().map(|why| remark(page, why));
    // A log that is pasted here is opened like a file.
    let paste = move |event: web_sys::Event| {
        if let Some(text) = source::pasted_text(&event).filter(|text| text.lines().count() > 1 && is_log(text)) {
            event.prevent_default();
            source::open_text(page, &text);
        }
    };
    let notation = move || {
        let entry = |(code, meaning): &(&'static str, &'static str)| view! { <div><dt><code>{*code}</code></dt><dd>{*meaning}</dd></div> };
        NOTATION.iter().take(if shows_more.get() { NOTATION.len() } else { 4 }).map(entry).collect_view()
    };
    view! {
        <section class="history-typed">
            <header>
                <h2><label for="exercise">"Or type an exercise"</label></h2>
                <span role="status">{pill}</span>
                <button type="button" class="go quiet" id="see-why" disabled=move || preview.read().is_err() || page.draft.read().trim().is_empty()
                    on:click=move |_| source::open_exercise(page, page.draft.get_untracked())>"See why"</button>
            </header>
            <div class="history-editor">
                <textarea id="exercise" spellcheck="false" autocapitalize="off" wrap="off" aria-describedby="exercise-problem"
                    prop:value=page.draft on:input:target=move |event| page.draft.set(event.target().value())
                    on:paste=move |event| paste(event.into())></textarea>
                <div class="history-preview" node_ref=room>
                    <div inner_html=drawing></div>
                    <p id="exercise-problem" role="status">{problem}</p>
                </div>
            </div>
            <footer>
                <dl>{notation}</dl>
                <button type="button" class="history-link" aria-expanded=move || shows_more.get().to_string()
                    on:click=move |_| shows_more.update(|it| *it = !*it)>{move || if shows_more.get() { "Less" } else { "More" }}</button>
            </footer>
        </section>
    }
    .into_any()
}

fn is_log(text: &str) -> bool {
    !is_one(text) && ["invoke", "outcome"].iter().any(|word| text.contains(word))
}
