//! Web workers. A worker loads the page's own program, and then the module for its duty.

use js_sys::{Array, Promise, Reflect};
use leptos::prelude::{document, window};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, Worker};

const SCRIPT: &str = "./run-worker.js";

/// What a worker is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Duty {
    Runs,
    Histories,
}

impl Duty {
    /// The duty of the worker in which this code runs. Its script has stored it.
    pub(crate) fn own() -> Self {
        let number = Reflect::get(&js_sys::global(), &"duty".into()).ok().and_then(|it| it.as_f64());
        if number == Some(f64::from(Self::Histories as u8)) { Self::Histories } else { Self::Runs }
    }
}

/// Starts a web worker, or returns `None` if the page is a single file or the browser doesn't allow one.
pub(crate) fn start() -> Option<Worker> {
    let is_one_file = document().document_element()?.has_attribute("data-one-file");
    if is_one_file { None } else { Worker::new(SCRIPT).ok() }
}

/// Has a new worker load the program. Returns whether it is ready.
pub(crate) async fn assign(worker: &Worker, duty: Duty) -> bool {
    // `index.html` keeps the names of the program's files, which have a hash in them.
    let files = Reflect::get(&window(), &"netsplit".into()).and_then(|it| Reflect::get(&it, &"files".into()));
    let message = Array::of2(&files.unwrap_or_default(), &(duty as u8).into());
    ask(worker, &message).await.is_some_and(|it| it.is_truthy())
}

/// Sends a worker a message, and waits for its answer. `None` if the worker fails.
pub(crate) async fn ask(worker: &Worker, message: &JsValue) -> Option<JsValue> {
    let answer = Promise::new(&mut |resolve, reject| {
        worker.set_onmessage(Some(&resolve));
        worker.set_onerror(Some(&reject));
    });
    worker.post_message(message).ok()?;
    Some(JsFuture::from(answer).await.ok()?.unchecked_into::<MessageEvent>().data())
}

/// The worker's side: says that it is ready, and then answers each message.
pub(crate) fn serve(mut answer: Box<dyn FnMut(JsValue) -> JsValue>) {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let replying = scope.clone();
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        let _ = replying.post_message(&answer(event.data()));
    });
    scope.set_onmessage(Some(on_message.into_js_value().unchecked_ref()));
    let _ = scope.post_message(&JsValue::TRUE);
}

/// Tells the page that this worker can't do anything.
pub(crate) fn decline() {
    let _ = js_sys::global().unchecked_into::<DedicatedWorkerGlobalScope>().post_message(&JsValue::FALSE);
}
