//! The nodes of a family that draws them as cards. This is only the picture: the buttons under it are in `nodes`.

use leptos::prelude::*;
use netsplit_sim::base::{ClientId, NodeId};
use netsplit_view::facts::DisplayRole;
use netsplit_view::facts::diagram::{CardBody, CardRow, Field, FieldStyle, NodeCard};
use netsplit_view::layout::{CardForm, Rect};
use netsplit_view::stage::{NodeFrame, client_hue};

use super::highlights::is_marked;
use super::layout_state::LayoutState;
use crate::ui::kit::icon::Icon;
use crate::ui::playground::run_state::{RunState, Selected, use_run_state};

/// All cards, and the heading above those in the middle.
#[component]
pub(super) fn NodeCards() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let has_cards = Memo::new(move |_| run_state.frame.read().diagram.is_some());
    move || {
        has_cards.get().then_some(())?;
        let (frame, layout) = (run_state.frame.get(), placing.layout.get());
        let (diagram, (form, scale)) = (frame.diagram.as_ref()?, layout.card_form?);
        let card = |card: &NodeCard| {
            Some(card_view(run_state, card, frame.node(card.node)?, layout.node(card.node)?.outline, (form, scale)))
        };
        let (name, remark) = diagram.heading.clone();
        let heading = (form == CardForm::Full).then(|| {
            view! { <p class="heading"><b>{name} {(!remark.is_empty()).then_some(":")}</b> " " {remark}</p> }
        });
        Some(
            view! { <div class="node-cards" aria-hidden="true">{heading} {diagram.cards.iter().filter_map(card).collect_view()}</div> },
        )
    }
}

fn card_view(
    run_state: RunState,
    card: &NodeCard,
    node: &NodeFrame,
    rect: Rect,
    (form, scale): (CardForm, f32),
) -> AnyView {
    let summary = || card.summary.clone().map(|line| view! { <p>{line}</p> }).into_iter().collect_view().into_any();
    let (place, content) = match (&card.body, form) {
        (CardBody::Middle(fields), CardForm::Full) => {
            ("middle", view! { {disc(node)} <div>{fields.iter().map(field).collect_view()}</div> }.into_any())
        }
        (CardBody::Middle(_), _) => ("middle short", view! { {disc(node)} <div>{summary()}</div> }.into_any()),
        (CardBody::Side { title, rows, .. }, CardForm::Full) => {
            ("side", view! { <h3>{title.clone()}</h3> {rows.iter().map(row).collect_view()} }.into_any())
        }
        (CardBody::Side { title, .. }, CardForm::Rows) => {
            ("side short flat", view! { <h3>{title.clone()}</h3> {summary()} }.into_any())
        }
        (CardBody::Side { title, .. }, _) => ("side short", view! { <h3>{title.clone()}</h3> {summary()} }.into_any()),
    };
    let mut class = format!("node-card {place}");
    for (is_so, name) in [
        (matches!(card.body, CardBody::Side { is_active: true, .. }), " active"),
        (node.role == DisplayRole::Down, " down"),
        (node.is_hidden, " dim"),
        (run_state.selected.get() == Some(Selected::Node(node.id)), " selected"),
        (is_marked(run_state, node.id.into()), " marked"),
    ] {
        class += if is_so { name } else { "" };
    }
    let fault = match node.role {
        DisplayRole::Down => Some(if node.awaits_start { "not started" } else { "down" }),
        _ => node.is_paused.then_some("paused"),
    };
    let px = |length: f32| format!("{length:.1}px");
    view! {
        <div
            class=class
            style:left=px(rect.x)
            style:top=px(rect.y)
            style:width=px(rect.width / scale)
            style:height=px(rect.height / scale)
            style:scale=format!("{scale:.3}")
        >
            {content} {fault.map(|word| view! { <b class="fault">{word}</b> })}
        </div>
    }
    .into_any()
}

/// A node's value and name, in the style of the discs on other stages.
fn disc(node: &NodeFrame) -> AnyView {
    let (class, text) = match node.disc.items.first().filter(|item| !item.is_missing) {
        None => ("disc old".to_owned(), "–".to_owned()),
        Some(item) => (
            format!("disc {}{}", node.disc.hue.class(), if node.disc.is_committed { "" } else { " open" }),
            item.text.clone(),
        ),
    };
    let is_long = text.chars().count() > 2;
    view! { <span class=class class:long=is_long><b>{text}</b> {node.id.to_string()}</span> }.into_any()
}

fn hue(client: ClientId) -> &'static str {
    client_hue(client).class()
}

fn field(field: &Field) -> AnyView {
    let (style, client) = match field.style {
        FieldStyle::Plain => ("", None),
        FieldStyle::Strong => ("strong", None),
        FieldStyle::Counted => ("counted", None),
        FieldStyle::Total { is_complete: false } => ("counted strong", None),
        FieldStyle::Total { is_complete: true } => ("counted strong complete", None),
        FieldStyle::Coloured(client) => ("strong coloured", Some(client)),
        FieldStyle::Token(client) => ("has-token", Some(client)),
        FieldStyle::Decisive(client) => ("counted strong decisive", Some(client)),
    };
    let class = format!("field {style} {}", client.map_or("", hue));
    view! { <p class=class><span>{field.name.clone()}</span> <span>{field.value.clone()}</span></p> }.into_any()
}

fn row(row: &CardRow) -> AnyView {
    match row.clone() {
        CardRow::Field(it) => field(&it),
        CardRow::Rule => view! { <hr /> }.into_any(),
        CardRow::Remark(text) => view! { <p class="remark">{text}</p> }.into_any(),
        CardRow::Tally { replied, members, needed, client, text } => {
            let pip = |at: u8| {
                let node = replied.get(usize::from(at)).map(NodeId::to_string);
                let (is_counted, is_needed, is_last) = (node.is_some(), at < needed, at + 1 == needed);
                view! { <span class:counted=is_counted class:needed=is_needed class:last=is_last>{node}</span> }
            };
            let pips = (0..members).map(pip).collect_view();
            view! { <div class=format!("votes {}", hue(client))><div class="quorum-pips">{pips}</div> <p>{text}</p></div> }.into_any()
        }
        CardRow::Replaced { from, to, text } => view! {
            <div class="replaced">
                <s class=hue(from.1)>{from.0}</s> <Icon name="arrow" /> <b class=hue(to.1)>{to.0}</b> <p>{text}</p>
            </div>
        }
        .into_any(),
    }
}
