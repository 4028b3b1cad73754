//! `netsplit serve`: serves the page from memory, and reloads an author's lessons when they are saved.

use std::collections::BTreeMap;
use std::io::{Cursor, Write};
use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;
use std::{fs, thread};

use netsplit::lesson::Lesson;
use netsplit::session::homework::lesson_hash;
use tiny_http::{Header, Request, Response, Server};

use super::{Site, gzip, lessons_in, load_author_lesson};
use crate::args::ServeArguments;
use crate::{Failure, interrupt, output};

/// The script that reloads the author's browser when one of their lessons changes.
const LIVE_RELOAD_SCRIPT: &str = include_str!("live.js");

/// How often the lesson files are polled. They are few and small, and polling works with every editor and file system.
const POLL_INTERVAL: Duration = Duration::from_millis(300);

/// The number of server threads, which is how many slow phones can load the page at once.
const WORKERS: usize = 16;

/// The snapshot of the site that is being served.
struct SiteSnapshot {
    site: Site,
    /// A hash that changes whenever one of the author's lessons does.
    edition: u64,
    problems: String,
}

/// A lesson file that is watched for changes.
#[derive(Default)]
struct WatchedFile {
    bytes: Option<Vec<u8>>,
    /// Its last valid version.
    lesson: Option<Arc<Lesson>>,
    problems: String,
}

/// `netsplit serve`: serves the page over HTTP until Ctrl-C, reloading the author's lessons when they change.
pub(crate) fn serve(arguments: &ServeArguments) -> Result<bool, Failure> {
    if let Some(missing) = arguments.lessons.iter().find(|path| !path.exists()) {
        return Err(Failure::Input(format!("error: there is no file or folder {}", missing.display())));
    }
    let site = Site::open(arguments.page.as_deref())?;
    let wanted = SocketAddr::new(arguments.listen, arguments.port);
    let server = Server::http(wanted).map_err(|error| {
        Failure::Input(format!("error: cannot listen on {wanted}: {error}\n  = choose another port with --port"))
    })?;
    let address = server.server_addr().to_ip().unwrap_or(wanted);
    let host = if address.ip().is_unspecified() { IpAddr::from([127, 0, 0, 1]) } else { address.ip() };
    let page = format!("http://{}/", SocketAddr::new(host, address.port()));
    let mut files = BTreeMap::new();
    reload_changed(&arguments.lessons, &mut files, &page);
    let served = RwLock::new(Arc::new(build_snapshot(&site, &files)));
    // A whole class downloads the WebAssembly modules at once, and they are most of the page's size, so compress them up
    // front.
    let modules = site.0.iter().filter(|(name, _)| name.ends_with(".wasm"));
    let gzipped: BTreeMap<&str, Vec<u8>> = modules.map(|(name, bytes)| (name.as_str(), gzip(bytes))).collect();
    print_line(&format!("Netsplit is at {page}?page=lessons (Ctrl-C ends it)"));
    if address.ip().is_unspecified() {
        print_line(
            "Others reach it by this computer's name or address in your network. Open it that way for the QR code.",
        );
    }
    thread::scope(|scope| {
        for _ in 0..WORKERS {
            scope.spawn(|| {
                while !interrupt::is_requested() {
                    let Ok(Some(request)) = server.recv_timeout(POLL_INTERVAL) else { continue };
                    let now = served.read().unwrap_or_else(PoisonError::into_inner).clone();
                    let response = handle_request(&request, &now, &gzipped);
                    // If the browser has disconnected, the response doesn't matter.
                    drop(request.respond(response));
                }
            });
        }
        while !interrupt::is_requested() {
            thread::park_timeout(POLL_INTERVAL);
            if reload_changed(&arguments.lessons, &mut files, &page) {
                *served.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(build_snapshot(&site, &files));
            }
        }
    });
    Err(Failure::Interrupted)
}

/// Prints a line and ignores errors, so that the server keeps running if stdout is closed.
fn print_line(line: &str) {
    let mut out = output::stdout();
    drop(writeln!(out, "{}", line.trim_end()).and_then(|()| out.flush()));
}

/// Reloads and verifies the lesson files that have changed, and prints the results with links under the URL `page`.
/// Returns whether anything changed.
fn reload_changed(arguments: &[PathBuf], files: &mut BTreeMap<PathBuf, WatchedFile>, page: &str) -> bool {
    let (mut paths, before) = (lessons_in(arguments), files.len());
    // Keep watching a known file whose first line is broken: it is still being edited.
    paths.extend(files.keys().filter(|path| path.exists()).cloned());
    files.retain(|path, _| paths.contains(path));
    let mut has_changed = files.len() != before;
    for path in paths {
        let (bytes, file) = (Some(fs::read(&path).unwrap_or_default()), files.entry(path.clone()).or_default());
        if file.bytes == bytes {
            continue;
        }
        (file.bytes, has_changed) = (bytes, true);
        match load_author_lesson(&path) {
            Ok(lesson) => {
                print_line(&format!("{}: good, at {page}?lesson={}", path.display(), lesson.id));
                (file.lesson, file.problems) = (Some(lesson), String::new());
            }
            Err(Failure::Input(problems)) => {
                print_line(&problems);
                file.problems = problems + "\n";
            }
            Err(Failure::Output(_) | Failure::Interrupted) => {}
        }
    }
    has_changed
}

/// A copy of the site with the last valid version of each watched lesson added, and the lessons' current errors.
fn build_snapshot(site: &Site, files: &BTreeMap<PathBuf, WatchedFile>) -> SiteSnapshot {
    let mut problems: String = files.values().map(|file| file.problems.as_str()).collect();
    let mut lessons = Vec::<Arc<Lesson>>::new();
    for (path, lesson) in files.iter().filter_map(|(path, file)| Some((path, file.lesson.clone()?))) {
        if lessons.iter().any(|other| other.id == lesson.id) {
            let problem = format!("{}: another file has the id `{}` too, and is shown\n", path.display(), lesson.id);
            print_line(&problem);
            problems += &problem;
        } else {
            lessons.push(lesson);
        }
    }
    let mut site = site.clone();
    site.add_lessons(&lessons);
    SiteSnapshot { site, edition: lessons.iter().fold(0, |all, lesson| all ^ lesson_hash(lesson)), problems }
}

/// Answers an HTTP request from the in-memory site. `gzipped` has the compressed WebAssembly modules, by name.
fn handle_request(
    request: &Request,
    served: &SiteSnapshot,
    gzipped: &BTreeMap<&str, Vec<u8>>,
) -> Response<Cursor<Vec<u8>>> {
    let name = request.url().split('?').next().unwrap_or_default().trim_start_matches('/');
    let name = if name.is_empty() { "index.html" } else { name };
    // Only the author's own browser live-reloads, so learners neither lose their place nor see unfinished work.
    let is_author = request.remote_addr().is_some_and(|from| from.ip().is_loopback());
    let header = |name: &str, value: &str| Header::from_bytes(name, value).expect("these headers are plain ASCII");
    let takes_gzip =
        request.headers().iter().any(|it| it.field.equiv("Accept-Encoding") && it.value.as_str().contains("gzip"));
    let response = match (name, served.site.0.get(name)) {
        ("index.html", _) => Response::from_data(html(served, is_author)),
        ("live.js", _) if is_author => Response::from_data(LIVE_RELOAD_SCRIPT),
        ("live.json", _) if is_author => {
            let now = serde_json::json!({ "edition": served.edition.to_string(), "problems": served.problems });
            Response::from_data(now.to_string())
        }
        (_, Some(_)) if takes_gzip && let Some(module) = gzipped.get(name) => {
            Response::from_data(module.as_slice()).with_header(header("Content-Encoding", "gzip"))
        }
        (_, Some(bytes)) => Response::from_data(&**bytes),
        (_, None) => return Response::from_string("There is nothing at this address.").with_status_code(404),
    };
    // A WebAssembly module's name contains a hash of its content.
    let kept = if name.ends_with(".wasm") { "max-age=31536000, immutable" } else { "no-cache" };
    let headers =
        [("Content-Type", content_type(name)), ("Cache-Control", kept), ("X-Content-Type-Options", "nosniff")];
    headers.into_iter().fold(response, |response, (name, value)| response.with_header(header(name, value)))
}

/// The HTML to serve, with the live-reload script for the author, and without the app manifest: an installed app would
/// stay in the browser and intercept whatever uses this port next.
fn html(served: &SiteSnapshot, is_author: bool) -> String {
    let html = served.site.html();
    let lines: Vec<&str> = html.lines().filter(|line| !line.contains("rel=\"manifest\"")).collect();
    let live =
        if is_author { format!("<script src=\"./live.js?{}\" defer></script>", served.edition) } else { String::new() };
    lines.join("\n").replacen("</head>", &format!("{live}</head>"), 1)
}

fn content_type(name: &str) -> &'static str {
    match name.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("txt") => "text/plain; charset=utf-8",
        Some("json") => "application/json",
        Some("svg") => "image/svg+xml",
        Some("wasm") => "application/wasm",
        _ => "application/octet-stream",
    }
}
