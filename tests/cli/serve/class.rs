//! The load test: a class of simulated browsers that all open a lesson at the same moment.
//!
//! Each opens six connections at once and closes none. It loads the document on the first, and then the other files on four,
//! while two stay idle. Like Chromium, it repeats a request only if that got no response on a connection that had been idle.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use tokio::net::TcpStream;
use tokio::runtime;
use tokio::task::JoinSet;
use tokio::time::{self, Instant};

use super::{GIVE_UP_AFTER, Server, content_length, get};

const CONNECTIONS: usize = 6;
const USED_CONNECTIONS: usize = 4;
const TAKES_GZIP: &str = "Accept-Encoding: gzip, deflate\r\n";

#[derive(Clone)]
struct File {
    path: String,
    bytes: usize,
}

/// One of a browser's connections.
#[derive(Default)]
struct Connection {
    stream: Option<TcpStream>,
    /// Whether it was opened in advance or used before.
    was_idle: bool,
}

impl Connection {
    async fn fetch(&mut self, address: SocketAddr, file: &File) -> io::Result<()> {
        loop {
            let stream = match self.stream.take() {
                Some(stream) => stream,
                None => TcpStream::connect(address).await?,
            };
            let mut received = Vec::new();
            match exchange(&stream, file, &mut received).await {
                Err(_) if self.was_idle && received.is_empty() => self.was_idle = false,
                outcome => {
                    (self.stream, self.was_idle) = (Some(stream), true);
                    return outcome;
                }
            }
        }
    }
}

/// Requests a file, and checks that all of it arrives. `received` gets the start of the response.
async fn exchange(stream: &TcpStream, file: &File, received: &mut Vec<u8>) -> io::Result<()> {
    let request = get(&file.path, TAKES_GZIP);
    stream.writable().await?;
    assert_eq!(stream.try_write(request.as_bytes())?, request.len(), "a request fits into an empty buffer");
    let mut buffer = vec![0; 64 << 10];
    let head_bytes = loop {
        let count = read(stream, &mut buffer).await?;
        received.extend_from_slice(&buffer[..count]);
        if let Some(at) = received.windows(4).position(|bytes| bytes == b"\r\n\r\n") {
            break at + 4;
        }
    };
    let head = String::from_utf8_lossy(&received[..head_bytes]);
    assert!(head.starts_with("HTTP/1.1 200") && content_length(&head) == file.bytes, "{}: {head}", file.path);
    let mut left = head_bytes + file.bytes - received.len();
    while left > 0 {
        left -= read(stream, &mut buffer).await?;
    }
    Ok(())
}

async fn read(stream: &TcpStream, buffer: &mut [u8]) -> io::Result<usize> {
    loop {
        stream.readable().await?;
        match stream.try_read(buffer) {
            Ok(0) => return Err(ErrorKind::UnexpectedEof.into()),
            Err(error) if error.kind() == ErrorKind::WouldBlock => {}
            outcome => return outcome,
        }
    }
}

/// Loads the files, each stage after the one before. Returns the connections, so that they stay open.
async fn browse(address: SocketAddr, stages: &[Vec<File>]) -> io::Result<(Vec<Connection>, JoinSet<Connection>)> {
    let mut in_advance = JoinSet::new();
    for _ in 1..CONNECTIONS {
        in_advance.spawn(async move {
            let stream = TcpStream::connect(address).await.ok();
            Connection { was_idle: stream.is_some(), stream }
        });
    }
    let mut used = vec![Connection::default()];
    for files in stages {
        while used.len() < USED_CONNECTIONS.min(files.len()) {
            used.push(in_advance.join_next().await.expect("more were opened than are used")?);
        }
        let (count, mut loading) = (used.len(), JoinSet::new());
        for (at, mut connection) in used.drain(..).enumerate() {
            let share: Vec<File> = files.iter().skip(at).step_by(count).cloned().collect();
            loading.spawn(async move {
                for file in &share {
                    connection.fetch(address, file).await?;
                }
                io::Result::Ok(connection)
            });
        }
        used = loading.join_all().await.into_iter().collect::<io::Result<_>>()?;
    }
    Ok((used, in_advance))
}

/// What a browser loads for a lesson: the document, the files that it names, and those that the program requests.
fn stages(server: &Server) -> Vec<Vec<File>> {
    let quoted = |path: &str, endings: &[&str]| {
        let text = String::from_utf8_lossy(&server.get(path, "").body).into_owned();
        let names = text.split(['"', '\'']).map(|word| word.trim_start_matches("./").to_owned());
        let is_file = |name: &String| !name.starts_with('.') && endings.iter().any(|it| name.ends_with(it));
        let mut names: Vec<String> = names.filter(is_file).collect();
        names.sort();
        names.dedup();
        names
    };
    let named = quoted("", &[".css", ".js", ".wasm", ".svg"]);
    let script = server.get(named.iter().find(|name| name.ends_with(".js")).expect("there is a script"), "").body;
    let script = String::from_utf8_lossy(&script);
    // The script lists each later module's files.
    let (_, listed) = script.split_once("__wasm_split_load_lessons:").expect("a module has the lessons");
    let (files, _) = listed.split_once(']').expect("the list of its files ends");
    let mut requested: Vec<String> =
        files.split('"').skip(1).step_by(2).map(|name| name.trim_start_matches("./").to_owned()).collect();
    assert!(named.len() == 4 && requested.len() >= 2, "{named:?} {requested:?}");
    requested.extend(["lessons/index.bin", "lessons/the-cut.bin"].map(str::to_owned));
    let file = |path: String| File { bytes: server.get(&path, TAKES_GZIP).body.len(), path };
    [vec!["?lesson=the-cut".to_owned()], named, requested].map(|paths| paths.into_iter().map(file).collect()).into()
}

/// Requires that every browser gets every file, and prints how long they waited.
fn load_test(browsers: usize) {
    let needed = (browsers * CONNECTIONS + 500) as u64;
    let allowed = rlimit::increase_nofile_limit(needed).expect("the limit can be read");
    assert!(allowed >= needed, "the browsers need {needed} open files, but the hard limit is {allowed}");
    let server = Server::start(&format!("class-{browsers}"), "-n 256", &[]);
    let (address, stages) = (server.address, Arc::new(stages(&server)));
    let bytes: usize = stages.iter().flatten().map(|file| file.bytes).sum();
    println!("{browsers} browsers load {bytes} bytes each from http://{address}/");
    let runtime = runtime::Builder::new_current_thread().enable_all().build().expect("a runtime can be built");
    let visits = runtime.block_on(async {
        let (start, mut class) = (Instant::now(), JoinSet::new());
        for _ in 0..browsers {
            let stages = Arc::clone(&stages);
            class.spawn(async move {
                let connections = time::timeout(GIVE_UP_AFTER, browse(address, &stages)).await??;
                io::Result::Ok((start.elapsed(), connections))
            });
        }
        class.join_all().await
    });
    let failures: Vec<&io::Error> = visits.iter().filter_map(|visit| visit.as_ref().err()).collect();
    assert!(failures.is_empty(), "{} of {browsers} browsers failed, the first with: {}", failures.len(), failures[0]);
    let mut waits: Vec<Duration> = visits.iter().flatten().map(|(wait, _)| *wait).collect();
    waits.sort();
    println!("all were served: median {:.1?}, slowest {:.1?}", waits[browsers / 2], waits[browsers - 1]);
    assert_eq!(server.stop(), "", "it never runs out of descriptors");
}

#[test]
fn two_hundred_browsers_are_served_with_256_open_files() {
    load_test(200);
}

#[test]
#[ignore = "needs NETSPLIT_CLASS_SIZE"]
#[expect(clippy::disallowed_methods, reason = "the size of a load test is no input of a run")]
fn a_class_of_any_size_is_served() {
    let size = std::env::var("NETSPLIT_CLASS_SIZE").ok().and_then(|size| size.parse().ok());
    let size = size.expect("NETSPLIT_CLASS_SIZE is the number of browsers");
    load_test(size);
}
