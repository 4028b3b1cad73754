//! The browser's local storage, which all tabs share. Three rules keep work from getting lost: a change starts from what
//! is stored now ([`update`]), an open page takes up what other tabs store ([`follow`]), and a value that can't be stored
//! is held in memory while the page says so ([`warning`]).

use std::collections::BTreeMap;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicBool, Ordering};

use leptos::prelude::*;
use web_sys::Storage;

/// The prefix of all keys, with its version.
const KEY_PREFIX: &str = "netsplit.v1.";

const BLOCKED: &str = "Not saved here: this browser blocks storage for this page.";
const FULL: &str = "Not saved here: this browser’s storage is full.";
const CONFLICT: &str = "Not saved here: another tab has saved a different version.";

/// A value that could not be stored.
struct Unsaved {
    value: String,
    /// What was stored when the first write failed. Anything else is another tab's work, which must not be overwritten.
    replaces: Option<String>,
    warning: &'static str,
}

/// The values that exist only in this page, by name.
static UNSAVED: LazyLock<ArcRwSignal<BTreeMap<String, Unsaved>>> = LazyLock::new(ArcRwSignal::default);

static IS_DISABLED: AtomicBool = AtomicBool::new(false);

/// Stops writing, and following other tabs. A projector or a presenter's preview must neither save nor show anyone's
/// progress.
pub(crate) fn disable() {
    IS_DISABLED.store(true, Ordering::Relaxed);
}

/// Whether this page has turned off its use of local storage with `disable`.
pub(crate) fn is_disabled() -> bool {
    IS_DISABLED.load(Ordering::Relaxed)
}

/// Whether the browser would store something for this page.
pub(crate) fn is_available() -> bool {
    let Some(storage) = local_storage() else { return false };
    let probe = key("probe");
    let _ = storage.remove_item(&probe);
    storage.set_item(&probe, "1").and_then(|()| storage.remove_item(&probe)).is_ok()
}

/// The current value: the one that this page could not store, or else the stored one.
pub(crate) fn read(name: &str) -> Option<String> {
    UNSAVED.read_untracked().get(name).map(|unsaved| unsaved.value.clone()).or_else(|| stored(name))
}

/// Replaces a value, and returns whether it was stored. Values that could not be stored earlier are tried again.
pub(crate) fn write(name: &str, value: &str) -> bool {
    !is_disabled() && write_on_request(name, value)
}

/// Like [`write()`], but also on a projector: for a change that the user has explicitly asked for.
pub(crate) fn write_on_request(name: &str, value: &str) -> bool {
    let mut all = UNSAVED.write();
    let replaces = all.remove(name).map_or_else(|| stored(name), |earlier| earlier.replaces);
    all.insert(name.to_owned(), Unsaved { value: value.to_owned(), replaces, warning: "" });
    all.retain(|name, unsaved| store(name, unsaved).inspect_err(|warning| unsaved.warning = warning).is_err());
    !all.contains_key(name)
}

/// Replaces a value with what `change` makes of the current one, which is empty if there is none. Returns whether it
/// was stored.
pub(crate) fn update(name: &str, change: impl FnOnce(&str) -> String) -> bool {
    write(name, &change(&read(name).unwrap_or_default()))
}

/// Deletes every value whose name `is_meant` accepts.
pub(crate) fn delete(is_meant: impl Fn(&str) -> bool) {
    UNSAVED.write().retain(|name, _| !is_meant(name));
    let Some(storage) = local_storage() else { return };
    let keys = (0..storage.length().unwrap_or_default()).filter_map(|at| storage.key(at).ok().flatten());
    // Deleting one renumbers the others.
    let keys: Vec<String> = keys.filter(|key| key.strip_prefix(KEY_PREFIX).is_some_and(&is_meant)).collect();
    keys.iter().for_each(|key| drop(storage.remove_item(key)));
}

/// Calls `reload` whenever another tab may have changed a value, for as long as the calling component lives. `reload`
/// must not write, or two tabs would answer each other for ever.
pub(crate) fn follow(name: &str, reload: impl Fn() + Clone + 'static) {
    let own = key(name);
    // A page that returns from the back/forward cache has missed the changes in between.
    let listeners = ["storage", "pageshow"].map(|kind| {
        let (own, reload) = (own.clone(), reload.clone());
        window_event_listener_untyped(kind, move |event| {
            let changed = js_sys::Reflect::get(&event, &"key".into()).ok().and_then(|key| key.as_string());
            if !is_disabled() && changed.is_none_or(|changed| changed == own) {
                reload();
            }
        })
    });
    on_cleanup(move || listeners.into_iter().for_each(WindowListenerHandle::remove));
}

/// "Not saved here", with the reason, while any value exists only in this page. Tracked.
pub(crate) fn warning() -> Option<&'static str> {
    UNSAVED.read().values().next().map(|unsaved| unsaved.warning)
}

/// The text of an input field, which is stored as it is typed and follows other tabs.
#[derive(Clone, Copy)]
pub(crate) struct StoredText {
    name: StoredValue<String>,
    text: RwSignal<String>,
}

impl StoredText {
    /// Loads the text stored under `name`, and keeps it in sync with changes from other tabs.
    pub(crate) fn new(name: String) -> Self {
        let text = RwSignal::new(read(&name).unwrap_or_default());
        let stored = Self { name: StoredValue::new(name.clone()), text };
        follow(&name, move || text.set(read(&stored.name.read_value()).unwrap_or_default()));
        stored
    }

    /// Tracked.
    pub(crate) fn get(self) -> String {
        self.text.get()
    }

    /// Changes the text and saves it to local storage.
    pub(crate) fn set(self, text: String) {
        write(&self.name.read_value(), &text);
        self.text.set(text);
    }

    /// What to say beside the field while its text exists only in this page. Tracked.
    pub(crate) fn warning(self) -> Option<String> {
        let warning = UNSAVED.read().get(&*self.name.read_value())?.warning;
        Some(format!("{warning} Copy your text before you leave."))
    }
}

/// Puts a value into storage, or returns the warning that says why not.
fn store(name: &str, unsaved: &Unsaved) -> Result<(), &'static str> {
    let storage = local_storage().ok_or(BLOCKED)?;
    if stored(name).is_some_and(|now| now != unsaved.value && unsaved.replaces.as_ref() != Some(&now)) {
        return Err(CONFLICT);
    }
    storage.set_item(&key(name), &unsaved.value).map_err(|_| FULL)
}

/// The value that local storage itself has under this name, ignoring any unsaved value held in memory.
fn stored(name: &str) -> Option<String> {
    local_storage()?.get_item(&key(name)).ok().flatten()
}

/// The local storage key for a name, which is the name after `KEY_PREFIX`.
fn key(name: &str) -> String {
    format!("{KEY_PREFIX}{name}")
}

/// `None` where the browser gives no access, as in a frame of another site.
fn local_storage() -> Option<Storage> {
    window().local_storage().ok().flatten()
}
