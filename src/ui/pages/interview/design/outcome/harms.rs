//! The drawings of harms on an outcome card. They are text in boxes, so that they wrap, and can be read aloud.

use leptos::prelude::*;
use netsplit_interview::design::outcome::{
    Bar, BigTicket, Body, Bubble, Chat, Claimant, Holders, Line, LoadingPage, Note, Person, Region, ResultPage,
    SeenAndStored, Statement, Stretch, TornRegions, Version,
};

use crate::ui::kit::icon::Icon;
use crate::ui::pages::interview::design::pieces::picture;

/// A colour for each name.
const HUES: [&str; 8] = ["first", "second", "third", "calm", "fifth", "sixth", "seventh", "eighth"];
/// A part of a wait that is shorter than this share of the scale has its label in the key below the bar.
const LABELLED_SHARE: f64 = 0.3;

/// A share as a CSS length.
pub(super) fn percent(share: f64) -> String {
    format!("{}%", (share.min(1.0) * 100.0).round() as u32)
}

/// A simulated user's coloured avatar, which shows their initial.
pub(super) fn avatar(person: Person) -> AnyView {
    let name = person.name();
    view! { <i class=format!("avatar {}", HUES[person.0]) role="img" aria-label=name>{&name[..1]}</i> }.into_any()
}

pub(super) fn drawing(body: Body) -> AnyView {
    match body {
        Body::Chat(it) => chat(it),
        Body::Loading(it) => loading_page(it),
        Body::Partition(it) => torn_regions(it),
        Body::Stored(it) => seen_and_stored(it),
        Body::Result(it) => result_page(it),
        Body::Statement(it) => statement(it),
        Body::Ticket(it) => ticket(it),
    }
}

/// The frame of a phone or a browser.
fn screen(class: &'static str, heading: String, content: AnyView) -> AnyView {
    view! { <figure class=format!("user-screen {class}")><figcaption>{heading}</figcaption> {content}</figure> }
        .into_any()
}

fn bubble(Bubble { sender, stamp, text, note, tone, skipped, .. }: Bubble) -> AnyView {
    let skipped = (!skipped.is_empty()).then(|| view! { <p class="skipped">{skipped}</p> });
    let separator = if stamp.is_empty() { "" } else { ", " };
    view! {
        {skipped}
        <div class=format!("chat-message {}", tone.class()) class:is-missing=text.is_none()>
            {avatar(sender)} <small>{sender.name()} {separator} <b>{stamp}</b></small>
            <p>{text.unwrap_or("Missing")}</p> <em>{note}</em>
        </div>
    }
    .into_any()
}

fn chat(Chat { heading, mut bubbles, has_reply }: Chat) -> AnyView {
    let pair = has_reply.then(|| {
        let pair = bubbles.split_off(bubbles.len() - 2);
        // Messages are numbered in the order in which they were sent.
        let points_down = pair[0].message > pair[1].message;
        view! {
            <div class="chat-reply" class:points-down=points_down>
                {pair.into_iter().map(bubble).collect_view()}
                <span><b>"replies to"</b> <span class="unseen">{if points_down { " the message below it" } else { " the message above it" }}</span></span>
            </div>
        }
    });
    let content = view! {
        <div class="chat-messages">{bubbles.into_iter().map(bubble).collect_view()} {pair}</div>
        <p class="chat-input" aria-hidden="true">"Message"</p>
    };
    screen("is-chat", heading, content.into_any())
}

fn loading_page(LoadingPage { heading, topic, status, is_late, stretches, target, total }: LoadingPage) -> AnyView {
    let sign = if is_late {
        view! { <i class="page-spinner"></i> }.into_any()
    } else {
        view! { <Icon name="check" /> }.into_any()
    };
    let page = view! {
        <p class="page-field"><span>{topic}</span> <b>{status}</b> {sign}</p>
        <ul class="page-rows" class:is-loaded=!is_late aria-hidden="true"><li></li> <li></li> <li></li></ul>
    };
    let (mut parts, mut key) = (Vec::new(), Vec::new());
    for Stretch { label, share, .. } in stretches {
        let text = if share < LABELLED_SHARE {
            // A digit would read as a time.
            let letter = char::from(b'a' + key.len() as u8);
            key.push(format!("{letter}: {label}"));
            letter.to_string()
        } else {
            label
        };
        parts.push(view! { <li style:width=percent(share)>{text}</li> });
    }
    let scale = target.is_some().then(|| view! { <div class="wait-scale"></div> });
    let (target, at) = target.unzip();
    view! {
        <div class="slow-page" style=("--at", percent(at.unwrap_or_default()))>
            {screen("is-loading", heading, page.into_any())}
            <p class="wait-key"><span>"Where the time went"</span> <span>{key.join(" · ")}</span></p>
            <ol class="wait-parts">{parts}</ol>
            {scale}
            <p class="wait-total" class:is-in-time=at.is_some() && !is_late><span>{target}</span> <strong>{total}</strong></p>
        </div>
    }
    .into_any()
}

fn result_page(ResultPage { heading, topic, answer, is_error, detail, shards }: ResultPage) -> AnyView {
    let content = view! {
        <p class="page-field"><span>{topic}</span></p>
        <div class="page-answer" class:is-error=is_error>
            <i><Icon name=if is_error { "cross" } else { "check" } /></i> <strong>{answer}</strong> <p>{detail}</p>
        </div>
    };
    view! { <div class="answered-page">{screen("is-answered", heading, content.into_any())} {shards.map(picture)}</div> }.into_any()
}

fn torn_regions(TornRegions { connected, cut_off, balance }: TornRegions) -> AnyView {
    let note = |Note { person, topic, text, tone, .. }| {
        view! { <p class=format!("region-note {}", tone.class())>{person.map(avatar)} <span><b>{topic}</b> " " {text}</span></p> }
    };
    let region = move |Region { name, notes }| {
        let count = notes.len().to_string();
        view! {
            <div class="torn-region" style=("--notes", count)>
                <h3><span>{name}</span></h3> <div>{notes.into_iter().map(note).collect_view()}</div>
            </div>
        }
        .into_any()
    };
    view! {
        <div class="torn-regions">
            <div class="torn-side first">{connected.into_iter().map(region).collect_view()}</div>
            <span class="unseen">"Cut off from that:"</span>
            <div class="torn-side second">{region(cut_off)}</div>
            {balance.map(|text| view! { <p class="torn-balance">{text}</p> })}
        </div>
    }
    .into_any()
}

fn seen_and_stored(SeenAndStored { heading, seen, stored, agree }: SeenAndStored) -> AnyView {
    let version = |Version { topic, value, note, is_missing, tone }| {
        view! {
            <div class=format!("record-version {}", tone.class()) class:is-missing=is_missing>
                <span>{topic}</span> <strong>{value}</strong> <small>{note}</small>
            </div>
        }
        .into_any()
    };
    let sign = agree.map(|agree| {
        view! { <b role="img" aria-label=if agree { "agrees with" } else { "differs from" }>{if agree { "=" } else { "≠" }}</b> }
    });
    view! {
        <div class="seen-and-stored">
            {screen("is-seen", heading, version(seen))} {sign} {screen("is-store", "What is stored".to_owned(), version(stored))}
        </div>
    }
    .into_any()
}

fn statement(Statement { heading, lines, total, tone }: Statement) -> AnyView {
    let line = |Line { item, amount, is_wrong }| {
        view! { <li class:is-wrong=is_wrong>{is_wrong.then(|| view! { <Icon name="cross" /> })} <span>{item}</span> <b>{amount}</b></li> }
    };
    view! {
        <div class="harm-statement">
            <figure>
                <figcaption>{heading}</figcaption>
                <ul>{lines.into_iter().map(line).collect_view()}</ul>
                <strong class=tone.class()>{total}</strong>
            </figure>
        </div>
    }
    .into_any()
}

fn ticket(BigTicket { label, figure, caption, holders }: BigTicket) -> AnyView {
    let holders = match holders {
        Holders::Named { shown, more } => {
            let claimant = |Claimant { person, note, .. }| view! { <li>{avatar(person)} <div><b>{person.name()}</b> {note}</div></li> };
            let more = (more > 0).then(|| view! { <li class="more">{format!("and {more} more")}</li> });
            view! { <ul class="claimants">{shown.into_iter().map(claimant).collect_view()} {more}</ul> }.into_any()
        }
        Holders::Counted(bars) => {
            let bar = |Bar { label, text, share, is_bad, .. }| {
                view! { <li class:is-bad=is_bad><span>{label}</span> <b>{text}</b> <i style=("--at", percent(share))></i></li> }
            };
            view! { <ul class="harm-bars">{bars.into_iter().map(bar).collect_view()}</ul> }.into_any()
        }
    };
    let length = figure.chars().count().to_string();
    view! {
        <div class="big-ticket">
            <p><span>{label}</span> <strong style=("--length", length)>{figure}</strong> <b>{caption}</b></p>
            {holders}
        </div>
    }
    .into_any()
}
