//! The page's address, which holds the cluster and the figures, and the dialogs that pass it on.

use std::time::Duration;

use leptos::prelude::*;
use netsplit_cost::Inputs;
use wasm_bindgen::JsValue;

use super::state::{Costs, Dialog};
use crate::ui::kit::copy_field::CopyField;
use crate::ui::kit::focus::focus;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::modal::modal;
use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::dialogs::page_url;
use crate::ui::playground::dialogs::share::embed::EmbedTarget;

/// How long after a change the address follows. Browsers limit how often it may be replaced, and a drag changes it constantly.
const DELAY: Duration = Duration::from_millis(300);

const MEMO: (&str, &str) = ("view", "memo");

const WARNING: &str = "The address contains your cluster and all your figures, including the margin and the prices. Anyone who \
                       has it can read them.";

#[derive(Clone, Copy)]
pub(super) struct Address {
    costs: Costs,
    /// The user's run, with its `#`. Empty for the playground's own cluster.
    fragment: StoredValue<String>,
    pub(super) shows_memo: RwSignal<bool>,
}

pub(super) fn query_of(inputs: &Inputs, shows_memo: bool) -> String {
    let pairs = inputs.pairs().into_iter().chain(shows_memo.then(|| (MEMO.0, MEMO.1.to_owned())));
    let pairs: Vec<String> =
        pairs.map(|(name, value)| format!("&{name}={}", js_sys::encode_uri_component(&value))).collect();
    format!("?page=cost{}", pairs.concat())
}

impl Address {
    /// Lets the browser's address follow the figures, so that a reload keeps them. An embed leaves its address alone.
    pub(super) fn keep_current(costs: Costs, query: &Query) -> Self {
        let shows_memo = Query::pairs().iter().any(|(name, value)| (name.as_str(), value.as_str()) == MEMO);
        let address =
            Self { costs, fragment: StoredValue::new(query.fragment.clone()), shows_memo: RwSignal::new(shows_memo) };
        let replace = move || {
            let current = address.shared(address.shows_memo.get_untracked());
            let _ = window().history().and_then(|it| it.replace_state_with_url(&JsValue::NULL, "", Some(&current)));
        };
        if !query.is_scene {
            Effect::new(move |pending: Option<Option<TimeoutHandle>>| {
                costs.inputs.track();
                address.shows_memo.track();
                // The first address stays as it was typed, with any mistake that the page reports.
                pending?.inspect(|timeout| timeout.clear());
                set_timeout_with_handle(replace, DELAY).ok()
            });
        }
        address
    }

    pub(super) fn show_memo(self, is_shown: bool) {
        self.shows_memo.set(is_shown);
        if !is_shown {
            request_animation_frame(|| focus("show-memo"));
        }
    }

    /// The whole address of the table or of the memo.
    pub(super) fn shared(self, shows_memo: bool) -> String {
        format!(
            "{}{}{}",
            page_url(),
            query_of(&self.costs.inputs.read_untracked(), shows_memo),
            self.fragment.read_value()
        )
    }

    /// The address of the user's run in the playground.
    pub(super) fn cluster(self) -> String {
        format!("./{}", self.fragment.read_value())
    }

    /// An embed's link to the whole page, with the figures as they are now.
    pub(super) fn standalone_link(self) -> AnyView {
        let address = move || {
            self.costs.inputs.track();
            self.shared(false)
        };
        view! {
            <a class="logo outside" href=address target="_blank" rel="noopener" aria-label="net/split: Open in its own window" title="Open in its own window">
                "net"<i>"/"</i>"split" <Icon name="open" />
            </a>
        }
        .into_any()
    }

    pub(super) fn share_dialog(self) -> impl IntoView {
        move || {
            let (title, content) = match self.costs.dialog.get()? {
                Dialog::Sums(_) => return None,
                Dialog::Embed => ("Embed these costs", self.embed_code()),
                Dialog::Share => {
                    let link = self.shared(self.shows_memo.get_untracked());
                    ("Share these costs", view! { <CopyField label="Link" text=link id="share-link" /> }.into_any())
                }
            };
            let body = view! { <p class="cost-warning">{WARNING}</p> {content} };
            Some(modal(title, body.into_any(), Callback::new(move |()| self.costs.dialog.set(None))))
        }
    }

    fn embed_code(self) -> AnyView {
        let target = RwSignal::new(EmbedTarget::Page);
        let code = move || {
            let address = target.get().address(&self.shared(false)).ok()?;
            let code = target.get().snippet(&address, "What it costs");
            Some(view! { <CopyField label="Code" text=code id="embed-code" /> <p>{target.get().instructions()}</p> })
        };
        view! { {EmbedTarget::chooser(target)} {code} }.into_any()
    }
}
