//! Runs the HTTP server of `serve`. It is a script for Node, which is there before anything has been compiled.

use crate::paths;
use crate::report::{Failure, Outcome};
use std::io::{BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

/// What the server sends, and what open pages are told.
#[derive(Debug)]
pub(super) struct Status {
    pub(super) folder: PathBuf,
    /// Open pages reload when this changes.
    pub(super) edition: String,
    /// Shown across the top of the page, unless it is empty.
    pub(super) notice: String,
    /// The errors of a build.
    pub(super) problems: String,
}

/// A running server. It stops when its stdin is closed, so it never outlives this program.
pub(super) struct Server(Child);

impl Server {
    /// Returns once the server accepts connections.
    pub(super) fn start(port: u16, status: &Status) -> Outcome<Server> {
        let mut node = Command::new("node");
        node.arg(paths::root().join("xtask/src/tasks/serve/server.mjs")).arg(port.to_string());
        let child = node.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
        let mut server = Server(child.map_err(|error| Failure::Missing(format!("cannot run node: {error}")))?);
        server.show(status)?;
        let said = server.0.stdout.take().and_then(|out| BufReader::new(out).lines().next());
        said.map(|_| server).ok_or_else(stopped)
    }

    pub(super) fn show(&mut self, status: &Status) -> Outcome {
        let Status { folder, edition, notice, problems } = status;
        let fields = [&folder.to_string_lossy(), edition.as_str(), notice, problems].map(json_string);
        let stdin = self.0.stdin.as_mut().ok_or_else(stopped)?;
        writeln!(stdin, "[{}]", fields.join(",")).map_err(|_| stopped())
    }

    /// Fails if the server has stopped.
    pub(super) fn check(&mut self) -> Outcome {
        self.0.try_wait().is_ok_and(|status| status.is_none()).then_some(()).ok_or_else(stopped)
    }
}

fn stopped() -> Failure {
    Failure::Step("the HTTP server has stopped".to_owned())
}

fn json_string(text: &str) -> String {
    let escaped = |letter: char| match letter {
        '"' | '\\' | '\0'..' ' => format!("\\u{:04x}", u32::from(letter)),
        _ => letter.to_string(),
    };
    format!("\"{}\"", text.chars().map(escaped).collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;
    use std::io::Read;
    use std::net::{TcpListener, TcpStream};

    fn get(port: u16, path: &str) -> String {
        get_with(port, path, "")
    }

    fn get_with(port: u16, path: &str, headers: &str) -> String {
        let mut stream = TcpStream::connect(("127.0.0.1", port)).expect("the server listens");
        write!(stream, "GET {path} HTTP/1.0\r\n{headers}\r\n").expect("the request can be sent");
        let mut response = String::new();
        stream.read_to_string(&mut response).expect("the response is text");
        response
    }

    #[test]
    fn the_server_sends_its_folder_and_its_status_and_stops_with_its_stdin() {
        let folder = paths::target().join("tmp/server/page");
        fs::create_dir_all(&folder).expect("a folder can be made");
        fs::write(folder.join("index.html"), "<head>\n<link rel=\"manifest\" />\n</head>").expect("it can be written");
        fs::write(folder.join("../outside.txt"), "private").expect("it can be written");
        let port = TcpListener::bind("127.0.0.1:0").and_then(|it| it.local_addr()).expect("a port is free").port();
        let problems = "error: \"a\\b\" isn’t\nthere".to_owned();
        let status = Status { folder, edition: "e1".to_owned(), notice: "Packed.".to_owned(), problems };
        let mut server = Server::start(port, &status).expect("it starts");
        let page = get(port, "/?lesson=a");
        assert!(page.contains("live.js?e1") && !page.contains("manifest"), "{page}");
        assert!(get(port, "/live.js?e1").contains("build-notice"));
        let expected = r#"{"edition":"e1","notice":"Packed.","problems":"error: \"a\\b\" isn’t\nthere"}"#;
        assert!(get(port, "/live.json").ends_with(expected));
        let sandboxed = get_with(port, "/live.json", "Origin: null\r\n");
        assert!(sandboxed.contains("Allow-Origin: *") && sandboxed.ends_with(r#""notice":"Packed.","problems":""}"#));
        for path in ["/missing.bin", "/..%2foutside.txt", "/%"] {
            assert!(get(port, path).starts_with("HTTP/1.1 404"), "{path}");
        }
        server.check().expect("it still runs");
        // Waiting closes its stdin.
        assert!(server.0.wait().expect("it was started").success() && server.check().is_err());
    }
}
