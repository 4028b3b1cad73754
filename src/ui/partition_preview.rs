//! The dialog that chooses the sides of a partition, as an alternative to a drag. It shows meanwhile what each side could do.

use leptos::prelude::*;
use netsplit_sim::base::{Endpoint, NodeSet};
use netsplit_view::partition_preview::{self, Rules};
use netsplit_view::stage::StageFrame;

use crate::ui::interventions;
use crate::ui::lab::{Lab, use_lab};

const SIDES: usize = 3;

/// A node or a client, and the side that it will be on.
#[derive(Clone)]
struct Member {
    end: Endpoint,
    name: String,
    side: RwSignal<usize>,
    /// The server that a person asks. The person follows it to another side.
    with: Option<Endpoint>,
}

/// A radio group for each node and client.
#[component]
pub(crate) fn Partition() -> impl IntoView {
    let lab = use_lab();
    let members = members(&lab.frame.get_untracked());
    let rows = members.iter().map(|member| choice(member, &members)).collect_view();
    let chosen = members.clone();
    let preview = move || {
        let rules = lab.read(|playback| Rules::of(playback.session().cluster())).unwrap_or(Rules::Majority);
        let lines = partition_preview::preview(&lab.frame.read_untracked(), &rules, &sides(&chosen));
        lines.into_iter().map(|line| view! { <li>{line}</li> }).collect_view()
    };
    view! {
        <p>"Put each server and person on side 1, 2 or 3. No message gets from one side to another."</p>
        <div class="sides">{rows}</div>
        <div role="status">
            // In a lesson, this may be the answer to the next question.
            {lab.guided.allowed.read_untracked().is_none().then(|| view! { <ul class="preview" aria-label="What each side can do">{preview}</ul> })}
        </div>
        <button type="button" class="go" on:click=move |_| part(lab, &members)>"Split the network"</button>
    }
}

/// All nodes and clients, with the sides that are suggested. A client is on the side of the node that it contacts. If that puts
/// all clients on one side, the last goes to another, so that both sides get requests.
fn members(frame: &StageFrame) -> Vec<Member> {
    let offered = partition_preview::offered(frame);
    let home = |node| offered.iter().position(|side| side.contains(node)).unwrap_or_default().min(SIDES - 1);
    let nodes = frame.nodes.iter().map(|node| (Endpoint::Node(node.id), node.id.to_string(), home(node.id), None));
    let mut with: Vec<usize> = frame.clients.iter().map(|client| home(client.contact)).collect();
    if let [first, others @ .., last] = with.as_mut_slice()
        && others.iter().chain([&*last]).all(|side| *side == *first)
        && frame.clients.last().is_some_and(|client| client.bound.is_none())
    {
        *last = usize::from(*first == 0).min(offered.len().saturating_sub(1));
    }
    let clients = frame.clients.iter().zip(with);
    let clients = clients.map(|(client, side)| {
        let with = (side == home(client.contact)).then_some(Endpoint::Node(client.contact));
        (Endpoint::Client(client.id), client.name.clone(), side, with)
    });
    nodes.chain(clients).map(|(end, name, side, with)| Member { end, name, side: RwSignal::new(side), with }).collect()
}

fn choice(member: &Member, all: &[Member]) -> impl IntoView + use<> {
    let Member { end, name, side, .. } = member.clone();
    let followers: Vec<RwSignal<usize>> =
        all.iter().filter(|other| other.with == Some(end)).map(|other| other.side).collect();
    let options = (0..SIDES).map(|at| {
        let followers = followers.clone();
        view! {
            <label>
                <input
                    type="radio"
                    name=format!("side-{end}")
                    prop:checked=move || side.get() == at
                    on:change=move |_| followers.iter().chain([&side]).for_each(|side| side.set(at))
                />
                {at + 1}
            </label>
        }
    });
    view! {
        <fieldset>
            <legend>{name}</legend>
            {options.collect_view()}
        </fieldset>
    }
}

/// The nodes and the names of the clients on each side.
fn sides(members: &[Member]) -> Vec<(NodeSet, Vec<String>)> {
    let on = |at: usize| members.iter().filter(move |member| member.side.get() == at);
    let side = |at: usize| {
        let nodes = on(at).filter_map(|member| member.end.node()).collect();
        (nodes, on(at).filter(|member| member.end.node().is_none()).map(|member| member.name.clone()).collect())
    };
    (0..SIDES).map(side).collect()
}

fn part(lab: Lab, members: &[Member]) {
    let group = |at: usize| -> Vec<Endpoint> {
        members.iter().filter(|member| member.side.get_untracked() == at).map(|member| member.end).collect()
    };
    let groups: Vec<Vec<Endpoint>> = (0..SIDES).map(group).filter(|group| !group.is_empty()).collect();
    lab.dialog.set(None);
    interventions::part(lab, groups);
}
