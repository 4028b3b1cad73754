//! What it costs: the user's cluster, measured under each PACELC class and priced on their assumptions.

mod address;
mod assumptions;
pub(crate) mod bar;
pub(crate) mod break_even;
pub(crate) mod field;
pub(super) mod lesson;
mod memo;
mod sheet;
mod state;
pub(crate) mod sums;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_cost::Inputs;
use netsplit_cost::measure::{Cluster, Survey};
use netsplit_guide::story::HOME_SCENARIO;
use netsplit_session::VERSION;
use netsplit_session::lesson::Priced;
use netsplit_session::session::link::{self, LinkError};
use netsplit_session::session::{RunRecord, ScenarioRef};
use netsplit_sim::protocol::Class;

use super::load::{error_bar, sentence};
use crate::ui::kit::header::{Header, ShareRun};
use crate::ui::kit::icon::Icon;
use crate::ui::kit::not_found::{SCENARIOS, message};
use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::page_layout::loaded_run::scenario_of;
use address::Address;
use state::{Costs, Dialog, Measuring};

/// The page of the cluster and the figures in the address.
pub(super) fn page(query: Query) -> AnyView {
    document().set_title("What it costs – Netsplit");
    let (opened, fragment) = (RwSignal::new(None), query.fragment.clone());
    spawn_local(async move { opened.set(Some(cluster_in(&fragment).await)) });
    let content = move || {
        let header = || (!query.is_scene).then(|| view! { <Header /> });
        match opened.get() {
            Some(Ok(cluster)) => untrack(|| priced(cluster, &query)),
            Some(Err(why)) => {
                let problem = message("unreadable", "This cluster can’t be priced", &sentence(&why), Some(SCENARIOS));
                view! { {header()} <main>{problem}</main> }.into_any()
            }
            None => view! { {header()} <main class="page"><p role="status">"Loading …"</p></main> }.into_any(),
        }
    };
    content.into_any()
}

/// The cluster of the run in a fragment, or the playground's if there is no run.
async fn cluster_in(fragment: &str) -> Result<Cluster, String> {
    let record = match link::decode(fragment) {
        Err(LinkError::NoRun) => RunRecord {
            scenario: ScenarioRef::Named(HOME_SCENARIO.to_owned()),
            engine: VERSION.to_owned(),
            ..RunRecord::default()
        },
        other => other.map_err(|error| error.to_string())?,
    };
    Cluster::of(&scenario_of(&record).await?.0, Some(&record)).map_err(|error| error.to_string())
}

fn priced(cluster: Cluster, query: &Query) -> AnyView {
    let (inputs, errors) = Inputs::read(&Query::pairs());
    let ignored = errors
        .first()
        .map(|error| format!("part of the address was ignored. {}", error.to_string().trim_end_matches('.')));
    let costs = Costs::new(Measuring::start(Survey::new(cluster, &Class::ALL)), inputs, Priced::Everything);
    let address = Address::keep_current(costs, query);
    let error = error_bar(RwSignal::new(ignored));
    if query.is_scene {
        return view! {
            {error}
            <main class="cost-scene">
                {sheet::head(costs, address.standalone_link())}
                {sheet::sheet(costs, true)}
                {assumptions::summary(costs)}
            </main>
            {sums::dialog(costs)}
        }
        .into_any();
    }
    provide_context(ShareRun(Callback::new(move |()| {
        costs.dialog.set(Some(Dialog::Share));
        true
    })));
    let back = move || {
        let label =
            view! { <span class="for-wide">"Back to the cluster"</span> <span class="for-narrow">"Cluster"</span> };
        view! { <a class="go quiet" id="back-to-cluster" href=address.cluster()><Icon name="right" /> {label}</a> }
            .into_any()
    };
    let content = move || match address.shows_memo.get() {
        true => untrack(|| memo::memo(costs, address)),
        false => untrack(|| {
            let panel = assumptions::panel(costs, address);
            view! { <main class="cost-frame">{sheet::head(costs, back())} {sheet::sheet(costs, true)} {panel}</main> }
                .into_any()
        }),
    };
    view! { <div class="cost-page"><Header /> {error} {content} {sums::dialog(costs)} {address.share_dialog()}</div> }
        .into_any()
}
