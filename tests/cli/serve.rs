//! `netsplit serve` over real sockets: its responses, stalled and oversized requests, and a whole class at once. The tests
//! set the limit on open files with a shell. They wait for events, and assert nothing about how long those take.
#![cfg(unix)]

mod class;

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use std::{fs, thread};

use flate2::read::GzDecoder;
use netsplit_session::lesson::{LESSON_INDEX_FORMAT, LessonIndex, packed};

use super::{err, folder, run};

/// When a test gives up, so that a server that never responds fails it instead of hanging it.
const GIVE_UP_AFTER: Duration = Duration::from_secs(300);

/// The size of `large.bin`, which no socket buffer holds.
const LARGE_BYTES: usize = 16 << 20;

const SCRIPT: &str = "console.log('a script of the page');";

/// A running `netsplit serve`, which ends when this is dropped.
struct Server {
    process: Child,
    address: SocketAddr,
}

impl Server {
    /// Starts it in an empty folder, after `ulimit` with the arguments `limit`.
    fn start(name: &str, limit: &str, arguments: &[&str]) -> Self {
        let mut command = Command::new("sh");
        command.args(["-c", &format!("ulimit {limit} && exec \"$0\" \"$@\""), env!("CARGO_BIN_EXE_netsplit")]);
        command.args(["serve", "--port", "0"]).args(arguments).current_dir(folder(&format!("serve-{name}")));
        let mut process = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("there is a shell");
        let mut line = String::new();
        BufReader::new(process.stdout.take().expect("it is piped")).read_line(&mut line).expect("it prints text");
        let address = line.split('/').nth(2).and_then(|address| address.parse().ok());
        Self { process, address: address.unwrap_or_else(|| panic!("no address in {line:?}")) }
    }

    /// Starts it with a minimal page, which is quicker to compress than the real one.
    fn minimal(name: &str, limit: &str) -> Self {
        let page = folder(&format!("serve-{name}-page"));
        let index = packed::pack(&LessonIndex { format: LESSON_INDEX_FORMAT, lessons: Vec::new() });
        fs::create_dir(page.join("lessons")).expect("a folder can be made");
        for (name, bytes) in [
            ("index.html", b"<head></head><script>netsplit.start()</script>".as_slice()),
            ("lessons/index.bin", &index),
            ("page.js", SCRIPT.as_bytes()),
            ("large.bin", &vec![7; LARGE_BYTES]),
        ] {
            fs::write(page.join(name), bytes).expect("a file can be written");
        }
        Self::start(name, limit, &["--page", page.to_str().expect("the path is text")])
    }

    /// Opens a connection and sends a text.
    fn send(&self, text: &str) -> TcpStream {
        let mut stream = TcpStream::connect(self.address).expect("the server listens");
        stream.set_read_timeout(Some(GIVE_UP_AFTER)).expect("the timeout isn't zero");
        // The server may reject a request before all of it is sent.
        drop(stream.write_all(text.as_bytes()));
        stream
    }

    fn get(&self, path: &str, headers: &str) -> Response {
        Response::read(&self.send(&get(path, headers)))
    }

    /// Ends the server, and returns its stderr.
    fn stop(mut self) -> String {
        self.process.kill().expect("it is running");
        std::io::read_to_string(self.process.stderr.take().expect("it is piped")).expect("it prints text")
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        drop(self.process.kill());
        drop(self.process.wait());
    }
}

fn get(path: &str, headers: &str) -> String {
    format!("GET /{path} HTTP/1.1\r\nHost: localhost\r\n{headers}\r\n")
}

struct Response {
    head: String,
    body: Vec<u8>,
}

impl Response {
    fn read(stream: &TcpStream) -> Self {
        let (mut reader, mut head) = (BufReader::new(stream), String::new());
        while !head.ends_with("\r\n\r\n") {
            assert_ne!(reader.read_line(&mut head).expect("the server responds"), 0, "it closed after {head:?}");
        }
        let mut body = vec![0; content_length(&head)];
        reader.read_exact(&mut body).expect("the body is complete");
        Self { head, body }
    }

    fn status(&self) -> &str {
        self.head.split(' ').nth(1).expect("there is a status line")
    }

    fn header(&self, name: &str) -> Option<&str> {
        header(&self.head, name)
    }
}

fn header<'h>(head: &'h str, name: &str) -> Option<&'h str> {
    head.lines().filter_map(|line| line.split_once(": ")).find(|it| it.0.eq_ignore_ascii_case(name)).map(|it| it.1)
}

fn content_length(head: &str) -> usize {
    header(head, "Content-Length").and_then(|length| length.parse().ok()).expect("a response has a length")
}

/// Sends one byte after another, and reads nothing, until the server has closed the connection.
fn drip_until_closed(mut stream: &TcpStream) {
    let pause = Duration::from_millis(200);
    for _ in 0..GIVE_UP_AFTER.as_millis() / pause.as_millis() {
        if stream.write_all(b"x").is_err() {
            return;
        }
        thread::park_timeout(pause);
    }
    panic!("the server keeps a stalled connection open");
}

const HALF_A_HEADER: &str = "GET / HTTP/1.1\r\nHost: localhost\r\nX-Unfinished: ";
const HALF_A_BODY: &str = "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100000\r\n\r\nhalf";

#[test]
fn files_come_with_the_headers_that_browsers_need() {
    let server = Server::minimal("headers", "-n 256");
    let plain = server.get("page.js?ignored", "");
    assert_eq!((plain.status(), plain.body.as_slice()), ("200", SCRIPT.as_bytes()));
    assert_eq!(plain.header("Content-Type"), Some("text/javascript; charset=utf-8"));
    assert_eq!((plain.header("Cache-Control"), plain.header("Vary")), (Some("no-cache"), Some("Accept-Encoding")));
    let gzipped = server.get("page.js", "Accept-Encoding: br, GZIP;q=0.5\r\n");
    assert_eq!(gzipped.header("Content-Encoding"), Some("gzip"));
    assert_eq!(std::io::read_to_string(GzDecoder::new(gzipped.body.as_slice())).expect("it is gzip"), SCRIPT);
    assert_eq!(server.get("page.js", "Accept-Encoding: gzip;q=0\r\n").body, SCRIPT.as_bytes());
    for (path, status, origins) in [
        ("", "200", Some("*")),
        ("lessons/the-cut.bin", "200", Some("*")),
        ("lessons/missing.bin", "404", Some("*")),
        ("../serve-headers-page/page.js", "404", Some("*")),
        ("live.json", "200", None),
    ] {
        let response = server.get(path, "");
        assert_eq!((response.status(), response.header("Access-Control-Allow-Origin")), (status, origins), "{path}");
    }
    let head = server.send("HEAD /large.bin HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
    let head = std::io::read_to_string(head).expect("the server responds");
    assert!(content_length(&head) == LARGE_BYTES && head.ends_with("\r\n\r\n"), "{head}");
    let second = run(&["serve", "--port", &server.address.port().to_string()]);
    assert!(second.status.code() == Some(2) && err(&second).contains("choose another port"), "{}", err(&second));
}

#[test]
fn only_a_request_for_this_computer_counts_as_the_authors() {
    let server = Server::minimal("hosts", "-n 256");
    let own = ["LocalHost:8000", "127.0.0.1:1", "[::1]:8000"].map(|host| (host, true));
    let others = ["other.example", "localhost.other.example", "127.0.0.1.other.example"].map(|host| (host, false));
    for (host, is_author) in own.into_iter().chain(others) {
        let ask = |path: &str| Response::read(&server.send(&get(path, "").replace("localhost", host)));
        assert_eq!(ask("live.json").status(), if is_author { "200" } else { "404" }, "{host}");
        assert_eq!(String::from_utf8_lossy(&ask("").body).contains("live.js"), is_author, "{host}");
    }
}

#[test]
fn a_browser_need_not_download_an_unchanged_file_again() {
    let server = Server::minimal("revalidation", "-n 256");
    let first = server.get("page.js", "");
    let tag = first.header("ETag").expect("it can be revalidated");
    let again = server.send(&get("page.js", &format!("If-None-Match: {tag}\r\nConnection: close\r\n")));
    let again = std::io::read_to_string(again).expect("the server responds");
    assert!(again.starts_with("HTTP/1.1 304") && again.ends_with("\r\n\r\n"), "{again}");
    assert_eq!(server.get("lessons/the-cut.bin", &format!("If-None-Match: {tag}\r\n")).status(), "200");
}

#[test]
fn connections_that_open_together_and_stay_open_are_all_served() {
    let server = Server::minimal("together", "-n 256");
    let streams: Vec<TcpStream> = (0..20).map(|_| server.send("")).collect();
    for _ in 0..2 {
        streams.iter().for_each(|mut stream| stream.write_all(get("page.js", "").as_bytes()).expect("it is open"));
        streams.iter().for_each(|stream| assert_eq!(Response::read(stream).body, SCRIPT.as_bytes()));
    }
}

#[test]
fn oversized_and_malformed_requests_are_rejected() {
    let server = Server::minimal("oversized", "-n 256");
    for (request, status) in [
        (get("", "Content-Length: 900000000000000\r\n"), "413"),
        (get("", "Transfer-Encoding: chunked\r\n"), "413"),
        (get("", "Content-Length: 900000000000000\r\n").replace("GET", "POST"), "405"),
        (HALF_A_BODY.to_owned(), "405"),
        (get("", &format!("Cookie: {}\r\n", "x".repeat(70_000))), "431"),
        (get("", &"X-Again: 1\r\n".repeat(200)), "431"),
        (get("", "Content-Length: -1\r\n"), "400"),
        ("GET / HTTP/1.1\r\n\r\n".to_owned(), "400"),
        (get("", "Host: localhost\r\n"), "400"),
        (get("", "").replace("localhost", "local host"), "400"),
        ("not a request\r\n\r\n".to_owned(), "400"),
    ] {
        let stream = server.send(&request);
        assert_eq!(Response::read(&stream).status(), status, "{request:.80}");
        drip_until_closed(&stream);
    }
    assert_eq!(server.get("", &format!("Cookie: {}\r\n", "x".repeat(30_000))).status(), "200");
}

#[test]
#[ignore = "slow: waits for timeouts"]
fn stalled_clients_time_out_and_hold_up_nobody() {
    let server = Server::minimal("stalled", "-n 256");
    let mut silent = server.send("");
    let stalls = [get("large.bin", ""), HALF_A_HEADER.to_owned(), HALF_A_BODY.to_owned()];
    let stalled: Vec<TcpStream> = stalls.iter().cycle().take(60).map(|text| server.send(text)).collect();
    assert_eq!(server.get("large.bin", "").body.len(), LARGE_BYTES);
    thread::scope(|scope| stalled.iter().for_each(|stream| drop(scope.spawn(move || drip_until_closed(stream)))));
    assert_eq!(silent.read(&mut [0]).expect("the server closes it"), 0);
}

#[test]
fn a_full_server_closes_idle_connections_but_not_a_download() {
    let server = Server::minimal("full", "-n 64");
    let download = server.send(&get("large.bin", ""));
    let idle: Vec<TcpStream> = ["", HALF_A_HEADER].iter().cycle().take(60).map(|text| server.send(text)).collect();
    assert_eq!(server.get("page.js", "").status(), "200");
    assert_eq!(Response::read(&download).body.len(), LARGE_BYTES);
    assert_eq!((&idle[0]).read(&mut [0]).expect("the server closes it"), 0, "the oldest makes room");
    assert_eq!(server.stop(), "", "it never runs out of descriptors");
}

#[test]
fn the_server_survives_failed_accepts() {
    // Too few for the connections that the server allows itself in any case.
    let server = Server::minimal("accept", "-n 12");
    let crowd: Vec<TcpStream> = (0..30).map(|_| server.send(&get("page.js", ""))).collect();
    crowd.iter().for_each(|stream| assert_eq!(Response::read(stream).status(), "200"));
    drop(crowd);
    assert_eq!(server.get("page.js", "").status(), "200");
    assert_eq!(server.stop().matches("warning: cannot accept a connection").count(), 1);
}

#[test]
fn a_low_soft_limit_is_raised() {
    let server = Server::minimal("soft", "-S -n 32");
    let streams: Vec<TcpStream> = (0..100).map(|_| server.send("")).collect();
    // The last is served only once all have been accepted, and the first only if none had to make room.
    for mut stream in streams.iter().rev() {
        stream.write_all(get("page.js", "").as_bytes()).expect("it is open");
        assert_eq!(Response::read(stream).status(), "200");
    }
}
