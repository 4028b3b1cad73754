//! `netsplit serve`: serves the page from memory, and reloads an author's lessons when they are saved.

mod connection;
mod listener;
mod response;
mod watch;

use std::io::{self, Write};
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use tokio::{runtime, time};

use super::Site;
use crate::args::ServeArguments;
use crate::{Failure, interrupt, output};
use response::Responder;
use watch::Watcher;

/// How often the lesson files and Ctrl-C are polled. Polling works with every editor and file system.
const POLL_INTERVAL: Duration = Duration::from_millis(300);

/// `netsplit serve`: serves the page over HTTP until Ctrl-C, reloading the author's lessons when they change.
pub(crate) fn serve(arguments: &ServeArguments) -> Result<bool, Failure> {
    if let Some(missing) = arguments.lessons.iter().find(|path| !path.exists()) {
        return Err(Failure::Input(format!("error: there is no file or folder {}", missing.display())));
    }
    let site = Site::open(arguments.page.as_deref())?;
    // Every response comes from memory, so one thread is enough to fill a network.
    let runtime = runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(|error| Failure::Input(format!("error: cannot start the server: {error}")))?;
    let wanted = SocketAddr::new(arguments.listen, arguments.port);
    let listener = runtime.block_on(async { listener::bind(wanted) }).map_err(|error| cannot_listen(wanted, &error))?;
    let address = listener.local_addr().unwrap_or(wanted);
    let host = if address.ip().is_unspecified() { IpAddr::from([127, 0, 0, 1]) } else { address.ip() };
    let page = format!("http://{}/", SocketAddr::new(host, address.port()));
    let mut watcher = Watcher::new(&arguments.lessons, &page);
    watcher.reload_changed();
    let responder = Arc::new(Responder::new(watcher.snapshot(&site)));
    runtime.spawn(listener::accept_all(listener, Arc::clone(&responder)));
    print_line(&format!("Netsplit is at {page}?page=lessons (Ctrl-C ends it)"));
    if address.ip().is_unspecified() {
        print_line(
            "Others reach it by this computer's name or address in your network. Open it that way for the QR code.",
        );
    }
    thread::scope(|scope| {
        // Proving a lesson can take seconds, and the class mustn't wait for that.
        scope.spawn(|| {
            while !interrupt::is_requested() {
                thread::park_timeout(POLL_INTERVAL);
                if watcher.reload_changed() {
                    responder.publish(watcher.snapshot(&site));
                }
            }
        });
        runtime.block_on(async {
            while !interrupt::is_requested() {
                time::sleep(POLL_INTERVAL).await;
            }
        });
    });
    Err(Failure::Interrupted)
}

/// The error for an address that the server can't bind, with advice on which option to change.
fn cannot_listen(address: SocketAddr, error: &io::Error) -> Failure {
    let advice = match error.kind() {
        io::ErrorKind::AddrNotAvailable => "--listen takes one of this computer's addresses, or 0.0.0.0 for all",
        _ => "choose another port with --port",
    };
    Failure::Input(format!("error: cannot listen on {address}: {error}\n  = {advice}"))
}

/// Prints a line and ignores errors, so that the server keeps running if stdout is closed.
fn print_line(line: &str) {
    let mut out = output::stdout();
    drop(writeln!(out, "{}", line.trim_end()).and_then(|()| out.flush()));
}
