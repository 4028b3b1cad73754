//! The addresses of runs under load and of sweeps, and the scenario that an address leads to.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::scenario_subjects::{Subject, load_by_subject};
use netsplit_load::{LoadScenario, link};
use netsplit_load_view::load::{Controls, Topic};
use netsplit_sim::base::SimTime;

use crate::ui::kit::fetch::{self, FetchError};
use crate::ui::kit::icon::Icon;
use crate::ui::kit::url_parameters::Query;

/// Fetches the load scenarios that ship with the page.
pub(crate) async fn fetch_all() -> Result<Vec<LoadScenario>, FetchError> {
    fetch::packed(&format!("scenarios/{}.bin", netsplit_load::COMPILED_LIST)).await
}

/// The relative URL of a load scenario's run or, if `is_sweep`, of its sweep.
pub(crate) fn address(id: &str, is_sweep: bool) -> String {
    format!("?page={}&scenario={id}", if is_sweep { "sweep" } else { "load" })
}

/// The address of a run at a moment.
pub(crate) fn link_address(scenario: &LoadScenario, time: SimTime) -> String {
    format!("?page=load#{}", link::encode(scenario, time))
}

/// Puts a run into the address bar, so that a reload and Share keep it. A sandboxed frame may not allow that.
pub(super) fn keep_in_address(scenario: &LoadScenario, time: SimTime) {
    let location = window().location();
    let [path, search] = [location.pathname(), location.search()].map(Result::unwrap_or_default);
    let address = format!("{path}{search}#{}", link::encode(scenario, time));
    let _ = window().history().and_then(|it| it.replace_state_with_url(&"".into(), "", Some(&address)));
}

/// The load scenario that the URL leads to, with its topic and the moment to open it at.
#[derive(Clone, Debug)]
pub(super) struct Opened {
    pub(super) scenario: LoadScenario,
    pub(super) topic: Topic,
    pub(super) controls: Controls,
    /// The moment to open it at, paused.
    pub(super) start: Option<SimTime>,
    is_sweep: bool,
    all: Arc<[LoadScenario]>,
}

impl Opened {
    /// A link's run wins over the parameters, which may still name the scenario that it was changed from.
    pub(super) async fn from_address(query: &Query, is_sweep: bool) -> Result<Self, String> {
        let linked = link::decode(&query.fragment).transpose().map_err(|error| error.to_string())?;
        // A link holds its whole scenario, so it opens without the list.
        let all = fetch_all().await.or_else(|error| linked.as_ref().map(|_| Vec::new()).ok_or(error.to_string()))?;
        let named = |id: &str| all.iter().find(|it| it.id == id);
        let (scenario, start) = match linked {
            Some(linked) => linked,
            None => {
                let id = query.scenario.as_deref().unwrap_or(if is_sweep { "two-choices" } else { "retry-storm" });
                let shown: String = id.chars().take(40).collect();
                let scenario = named(id).ok_or(format!("there is no load scenario “{shown}”"))?.clone();
                let seed = query.seed().map_err(|text| format!("“{text}” isn’t a seed: use a whole number"))?;
                let start = query.start().map_err(|text| format!("“{text}” isn’t a time: use milliseconds"))?;
                (LoadScenario { seed: seed.unwrap_or(scenario.seed), ..scenario }, start)
            }
        };
        let original = named(&scenario.id);
        let topic = Topic::of_variant(&scenario, original.unwrap_or(&scenario));
        // A link has no claims, so without its original, an incident's control would go once it is switched off.
        let controls = Controls::of(topic, original.filter(|it| Topic::of(it) == topic).unwrap_or(&scenario));
        let is_unchanged = original.filter(|it| it.settings == scenario.settings && it.schedule == scenario.schedule);
        let scenario =
            LoadScenario { summary: is_unchanged.map_or(String::new(), |it| it.summary.clone()), ..scenario };
        Ok(Self {
            scenario,
            topic,
            controls,
            start: Some(start).filter(|it| *it > SimTime::ZERO),
            is_sweep,
            all: all.into(),
        })
    }

    /// The scenario's title, which is also the menu of the others.
    pub(super) fn title(&self) -> impl IntoView + use<> {
        let here = address(&self.scenario.id, self.is_sweep);
        let group = |title: &'static str, scenarios: Vec<&LoadScenario>, is_sweep: bool| {
            let option = |it: &LoadScenario| {
                let value = address(&it.id, is_sweep);
                let is_here = value == here;
                view! { <option value=value selected=is_here>{it.title.clone()} {is_sweep.then_some(" (sweep)")}</option> }
            };
            view! { <optgroup label=title>{scenarios.into_iter().map(option).collect_view()}</optgroup> }.into_any()
        };
        let subjects = load_by_subject(&self.all);
        let sections = subjects.iter().flat_map(|subject| &subject.sections);
        let mut groups: Vec<_> = sections.map(|it| group(it.title, it.scenarios().collect(), false)).collect();
        let swept = subjects.iter().flat_map(Subject::scenarios).filter(|it| it.sweep.is_some());
        groups.push(group("Sweeps over many seeds", swept.collect(), true));
        let is_listed = self.all.iter().any(|it| it.id == self.scenario.id && (!self.is_sweep || it.sweep.is_some()));
        let open = |event| {
            if let Some(address) = Some(event_target_value(&event)).filter(|address| !address.is_empty()) {
                let _ = window().location().set_href(&address);
            }
        };
        view! {
            <div class="replay-title">
                <h2>{self.scenario.title.clone()}</h2> <Icon name="down" />
                <select aria-label="Scenario" autocomplete="off" on:change=open>
                    <option hidden disabled value="" selected=!is_listed>{self.scenario.title.clone()}</option>
                    {groups}
                </select>
            </div>
        }
    }
}
