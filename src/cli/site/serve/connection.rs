//! One HTTP connection, and how long the server waits for its client.

use std::convert::Infallible;
use std::future::{self, Future};
use std::io::{self, IoSlice};
use std::net::IpAddr;
use std::pin::{Pin, pin};
use std::sync::{Mutex, PoisonError};
use std::task::{Context, Poll};
use std::time::Duration;

use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio::sync::Notify;
use tokio::time::{self, Instant};

use super::response::Responder;

/// The largest request line with its headers. Browsers send the cookies of every other server on `localhost` too.
const HEADER_BYTES_MAX: usize = 64 << 10;

/// How long a client may take to send a request, or go without reading any of a response.
const TIMEOUT: Duration = Duration::from_secs(30);

/// What the server is waiting for a client to do.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Awaited {
    FirstRequest,
    NextRequest,
    Reading,
}

impl Awaited {
    /// How long the connection is safe from being closed to make room for another.
    fn grace_period(self) -> Duration {
        match self {
            // Browsers retry a request that fails on an idle connection, but not on one that they just opened for it.
            Self::FirstRequest => Duration::from_secs(1),
            Self::NextRequest => Duration::from_millis(100),
            // Browsers don't resume an aborted download, and on crowded Wi-Fi it can pause for seconds.
            Self::Reading => Duration::from_secs(10),
        }
    }
}

/// A wait for the client. Only a write restarts it, so sending a request byte by byte doesn't extend it.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Wait {
    awaited: Awaited,
    since: Instant,
}

impl Wait {
    /// Starts timing a wait for the client, from now.
    fn start(awaited: Awaited) -> Self {
        Self { awaited, since: Instant::now() }
    }

    /// Completes at the timeout, or earlier if the grace period is over and another connection needs the room.
    async fn expire(self, make_room: &Notify) {
        time::sleep_until(self.since + self.awaited.grace_period()).await;
        let _ = time::timeout_at(self.since + TIMEOUT, make_room.notified()).await;
    }
}

/// Answers a client's requests until it disconnects or keeps the server waiting for too long.
pub(super) async fn serve(stream: TcpStream, peer: IpAddr, responder: &Responder, make_room: &Notify) {
    // Otherwise the end of a response can be held back until the client acknowledges the rest.
    drop(stream.set_nodelay(true));
    let mut timed = Wait::start(Awaited::FirstRequest);
    let wait = Mutex::new(timed);
    let service = service_fn(|request| future::ready(Ok::<_, Infallible>(responder.respond(&request, peer))));
    let mut http = http1::Builder::new();
    http.max_header_size(HEADER_BYTES_MAX).half_close(true).header_read_timeout(None);
    let mut connection = pin!(http.serve_connection(TokioIo::new(WatchedStream { stream, wait: &wait }), service));
    let mut expiry = pin!(timed.expire(make_room));
    future::poll_fn(|context| {
        // The connection goes first, so that a request that has arrived is answered. Its errors concern only this client.
        if connection.as_mut().poll(context).is_ready() {
            return Poll::Ready(());
        }
        let current = *wait.lock().unwrap_or_else(PoisonError::into_inner);
        if current != timed {
            timed = current;
            expiry.set(timed.expire(make_room));
        }
        expiry.as_mut().poll(context)
    })
    .await;
}

/// A stream that records what the server is waiting for. hyper has no timeout for a client that stops reading.
struct WatchedStream<'w> {
    stream: TcpStream,
    wait: &'w Mutex<Wait>,
}

impl WatchedStream<'_> {
    /// Updates the connection's wait from a write's result, and returns that result. After a completed write the server
    /// waits for the next request; during a blocked one, for the client to read.
    fn record<T>(&self, write: Poll<T>) -> Poll<T> {
        let mut wait = self.wait.lock().unwrap_or_else(PoisonError::into_inner);
        if write.is_ready() {
            // If more of the response is left, hyper writes again at once, until the send buffer is full.
            *wait = Wait::start(Awaited::NextRequest);
        } else if wait.awaited != Awaited::Reading {
            *wait = Wait::start(Awaited::Reading);
        }
        write
    }
}

impl AsyncRead for WatchedStream<'_> {
    fn poll_read(mut self: Pin<&mut Self>, context: &mut Context<'_>, into: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(context, into)
    }
}

impl AsyncWrite for WatchedStream<'_> {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let write = Pin::new(&mut self.stream).poll_write(context, bytes);
        self.record(write)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let write = Pin::new(&mut self.stream).poll_write_vectored(context, slices);
        self.record(write)
    }

    /// Without vectored writes, hyper would copy each file for each client.
    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}
