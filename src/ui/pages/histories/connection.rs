//! The way to the web worker that holds the history. Where the browser allows none, the page does the work itself.

use std::cell::{Cell, RefCell};

use js_sys::{Array, Uint8Array};
use netsplit_histories::study::{Request, Response, Server};
use netsplit_session::lesson::packed;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Worker;

use crate::ui::kit::time_slice::TimeSlice;
use crate::ui::kit::worker::{self, Duty};

pub(super) struct Connection {
    worker: RefCell<Option<Worker>>,
    own_server: RefCell<Server>,
    has_failed: Cell<bool>,
}

impl Connection {
    pub(super) fn new() -> Self {
        Self { worker: RefCell::new(worker::start()), own_server: RefCell::default(), has_failed: Cell::new(false) }
    }

    /// Whether the worker has died, so that the next check needs a new connection.
    pub(super) fn has_failed(&self) -> bool {
        self.has_failed.get()
    }

    /// Waits until the worker has loaded the program.
    pub(super) async fn prepare(&self) {
        let started = self.worker.borrow().clone();
        if let Some(started) = started
            && !worker::assign(&started, Duty::Histories).await
        {
            self.stop();
        }
    }

    /// Ends the worker at once. A request that it is working on never gets an answer.
    pub(super) fn stop(&self) {
        self.worker.take().inspect(Worker::terminate);
    }

    pub(super) async fn ask(&self, request: Request, files: &[Uint8Array]) -> Response {
        let started = self.worker.borrow().clone();
        let Some(started) = started else {
            // The page shows that it is busy before it stops responding.
            TimeSlice::start().yield_now().await;
            return self.own_server.borrow_mut().answer(request, files.iter().map(Uint8Array::to_vec).collect());
        };
        let message: Array = [&Uint8Array::from(&packed::pack(&request)[..])].into_iter().chain(files).collect();
        let answer = worker::ask(&started, &message).await.and_then(|it| it.dyn_into::<Uint8Array>().ok());
        let failure = "the check stopped, probably because the browser ran out of memory. `netsplit check` takes larger histories";
        answer.and_then(|bytes| packed::unpack(&bytes.to_vec()).ok()).unwrap_or_else(|| {
            self.stop();
            self.has_failed.set(true);
            Response::Refused(failure.into())
        })
    }
}

/// The worker's side. A message is a packed request, followed by the bytes of any files.
pub(crate) fn serve() {
    let mut server = Server::default();
    worker::serve(Box::new(move |message| {
        let mut parts = Array::from(&message).into_iter().map(|part| part.unchecked_into::<Uint8Array>().to_vec());
        let Some(request) = parts.next().and_then(|bytes| packed::unpack(&bytes).ok()) else { return JsValue::NULL };
        Uint8Array::from(&packed::pack(&server.answer(request, parts.collect()))[..]).into()
    }));
}
