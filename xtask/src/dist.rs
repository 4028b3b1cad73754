//! Finishes the page in `dist/`: its content security policy and its HTTP headers.
//!
//! Trunk writes an inline script that starts the page. The policy must contain that script's hash, which is only known once the
//! page is built.

use crate::report::{Failure, Outcome};
use crate::{app, digest};
use std::fs;
use std::path::Path;

/// The policy without the hashes of the inline scripts. `frame-ancestors` is separate, because it works only in a header.
const POLICY: [&str; 11] = [
    "default-src 'none'",
    "script-src 'self' 'wasm-unsafe-eval'",
    "style-src 'self'",
    "connect-src 'self'",
    "img-src 'self' data: blob:",
    "font-src 'self'",
    "frame-src 'self'",
    "worker-src 'self'",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
];

/// The tag after which the policy is inserted.
const CHARSET: &str = "<meta charset=\"utf-8\" />";

/// How the tag with the policy starts.
const POLICY_TAG: &str = "<meta http-equiv=\"Content-Security-Policy\"";

/// Any site may show the page in a frame: it has no accounts, and embedding is one of its uses.
const FRAMES: &str = "frame-ancestors *";

/// The page for missing files. Without it, some hosts send the page itself in place of a missing script, with status 200.
const NOT_FOUND: &str = include_str!("404.html");

/// Inserts the policy into the page, and writes `404.html`, `_headers` and the same for nginx and Caddy. Returns the policy for
/// the header. The page may have been finished before, with other content.
pub(crate) fn finish(dist: &Path) -> Outcome<String> {
    let page = dist.join("index.html");
    let html =
        fs::read_to_string(&page).map_err(|error| Failure::Step(format!("cannot read {}: {error}", page.display())))?;
    let html = compacted(&without_additions(&html));
    let policy = policy(&digest::sha256(&inline_scripts(&html))?);
    let header = format!("{policy}; {FRAMES}");
    let write = |name: &str, text: String| {
        fs::write(dist.join(name), text).map_err(|error| Failure::Step(format!("cannot write {name}: {error}")))
    };
    write("index.html", with_policy(&html, &policy)?)?;
    let hashed = hashed(dist)?;
    app::add(dist, &hashed)?;
    write("404.html", NOT_FOUND.to_owned())?;
    write("_headers", headers(&header, &hashed))?;
    write("nginx.conf", nginx(&header, &hashed))?;
    write("Caddyfile", caddy(&header, &hashed))?;
    Ok(header)
}

/// A page without the lines that [`finish`] adds.
fn without_additions(html: &str) -> String {
    html.split_inclusive('\n').filter(|line| !line.contains(POLICY_TAG) && !app::is_own_line(line)).collect()
}

/// A page or script without indentation, blank lines and lines that are only a comment. Ours have no text in which those would matter.
pub(crate) fn compacted(text: &str) -> String {
    let is_comment = |line: &str| line.starts_with("// ") || line.starts_with("<!--") && line.ends_with("-->");
    text.lines()
        .map(str::trim)
        .filter(|line| !line.is_empty() && !is_comment(line))
        .flat_map(|line| [line, "\n"])
        .collect()
}

fn policy(hashes: &[String]) -> String {
    let hashes: String = hashes.iter().map(|hash| format!(" 'sha256-{hash}'")).collect();
    let parts =
        POLICY.map(|part| if part.starts_with("script-src") { format!("{part}{hashes}") } else { part.to_owned() });
    parts.join("; ")
}

/// The text of every inline script in the page.
fn inline_scripts(html: &str) -> Vec<&str> {
    let mut scripts = Vec::new();
    let mut rest = html;
    while let Some(start) = rest.find("<script") {
        let Some(open) = rest[start..].find('>') else { break };
        let (tag, body) = rest[start..].split_at(open + 1);
        let end = body.find("</script>").unwrap_or(body.len());
        if !tag.contains(" src=") {
            scripts.push(&body[..end]);
        }
        rest = &body[end..];
    }
    scripts
}

/// Inserts the policy before everything that it applies to, but after the character set, which must be among the first 1024
/// bytes.
fn with_policy(html: &str, policy: &str) -> Outcome<String> {
    let place = html.find(CHARSET).map(|at| at + CHARSET.len());
    let place = place.ok_or_else(|| Failure::Step(format!("the built page has no {CHARSET}")))?;
    let meta = format!("{POLICY_TAG} content=\"{policy}\" />");
    Ok(format!("{}\n    {meta}{}", &html[..place], &html[place..]))
}

/// The headers of every response, besides the policy.
const ALWAYS: [(&str, &str); 4] = [
    ("X-Content-Type-Options", "nosniff"),
    ("Referrer-Policy", "strict-origin-when-cross-origin"),
    ("Access-Control-Allow-Origin", "*"),
    ("Cross-Origin-Resource-Policy", "cross-origin"),
];

/// `Cache-Control` for files that keep their name when they change.
const FRESH: &str = "no-cache";

/// `Cache-Control` for files with a hash of their content in their name, if they exist: a missing file may still come.
const FOR_EVER: &str = "public, max-age=31536000, immutable";

/// A regular expression for the paths of exactly these files, in any folder. A pattern for hashes would also match a lesson
/// such as `quiz-20270115`.
fn any_of(names: &[String]) -> String {
    format!("/({})$", names.join("|").replace('.', r"\."))
}

/// Whether a file's name contains a hash of its content.
fn has_hash(name: &str) -> bool {
    let Some((stem, _)) = name.rsplit_once('.') else { return false };
    let hash = stem.strip_suffix("_bg").unwrap_or(stem).rsplit_once('-').map_or("", |(_, hash)| hash);
    (8..=16).contains(&hash.len()) && hash.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}

/// The files of the page with a hash in their names, sorted.
fn hashed(dist: &Path) -> Outcome<Vec<String>> {
    let failed = |error: std::io::Error| Failure::Step(format!("cannot list {}: {error}", dist.display()));
    let mut names = Vec::new();
    for entry in fs::read_dir(dist).map_err(failed)? {
        names.extend(entry.map_err(failed)?.file_name().into_string().ok().filter(|name| has_hash(name)));
    }
    names.sort();
    Ok(names)
}

/// `_headers` in the format of Netlify and Cloudflare Pages, which the tests' server reads too. If two patterns match, a host
/// joins their headers, so no header is set by two overlapping patterns. Headers depend on the address, whether there is a file
/// or not, so each file with a hash is listed.
fn headers(policy: &str, hashed: &[String]) -> String {
    let mut text = format!("/*\n  Content-Security-Policy: {policy}\n");
    for (name, value) in ALWAYS {
        text.push_str(&format!("  {name}: {value}\n"));
    }
    for fresh in [
        "/",
        "/index.html",
        "/scenarios/*",
        "/lessons/*",
        "/interviews/*",
        "/challenges/*",
        "/systems/*",
        "/recordings/*",
        "/export/*",
        "/net-split.js",
        "/netsplit-deck.js",
        "/manifest.json",
        "/install.js",
        "/sw.js",
    ] {
        text.push_str(&format!("{fresh}\n  Cache-Control: {FRESH}\n"));
    }
    for name in hashed {
        text.push_str(&format!("/{name}\n  Cache-Control: {FOR_EVER}\n"));
    }
    text
}

/// The same for nginx, to be included in a `server` block. Headers in a `location` replace those set around it, so the caching
/// time comes from a `map`, and all headers are set in one place.
fn nginx(policy: &str, hashed: &[String]) -> String {
    let hashed = any_of(hashed);
    let mut text = String::from("# In the http block:\n#   map $status$uri $netsplit_cache {\n");
    text.push_str(&format!(
        "#     default \"{FRESH}\";\n#     \"~^(200|206|304).*{hashed}\" \"{FOR_EVER}\";\n#   }}\n"
    ));
    text.push_str("# In the server block, this file:\n");
    text.push_str(&format!("add_header Content-Security-Policy \"{policy}\" always;\n"));
    for (name, value) in ALWAYS {
        text.push_str(&format!("add_header {name} \"{value}\" always;\n"));
    }
    text.push_str("add_header Cache-Control $netsplit_cache always;\n");
    text.push_str("# Each file's compressed twin; with the brotli module, add `brotli_static on;`.\ngzip_static on;\n");
    text.push_str("# Without this, a shared cache may hand the twin to who cannot read it.\ngzip_vary on;\n");
    text.push_str("# nginx's own mime.types has application/wasm from 1.21.3 on.\n");
    text
}

/// The same for Caddy, to be imported in a site block, with a file server that sends precompressed files.
fn caddy(policy: &str, hashed: &[String]) -> String {
    let hashed = any_of(hashed);
    let mut text = format!("header {{\n\tContent-Security-Policy \"{policy}\"\n");
    for (name, value) in ALWAYS {
        text.push_str(&format!("\t{name} \"{value}\"\n"));
    }
    text.push_str(&format!("\tCache-Control \"{FRESH}\"\n}}\n"));
    text.push_str(&format!("@hashed {{\n\tfile\n\tpath_regexp `{hashed}`\n}}\n"));
    text.push_str(&format!("header @hashed {{\n\tCache-Control \"{FOR_EVER}\"\n\tdefer\n}}\n"));
    text.push_str("file_server {\n\tprecompressed br gzip\n}\n");
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_scripts_in_the_page_itself_are_hashed() {
        let html = "<head><script>one()</script><script src=\"a.js\"></script>\
                    <script type=\"module\">\ntwo();\n</script></head>";
        assert_eq!(inline_scripts(html), ["one()", "\ntwo();\n"]);
    }

    #[test]
    fn the_policy_names_each_hash_once_and_goes_before_everything_else() {
        let policy = policy(&["AAA=".to_owned(), "BBB=".to_owned()]);
        assert!(policy.contains("script-src 'self' 'wasm-unsafe-eval' 'sha256-AAA=' 'sha256-BBB='; style-src 'self'"));
        assert!(!policy.contains("frame-ancestors"));
        let page = format!("<head>{CHARSET}<title>x</title></head>");
        let page = with_policy(&page, &policy).expect("there is a character set");
        assert!(page.starts_with(&format!("<head>{CHARSET}\n    <meta http-equiv")));
        assert!(page.ends_with("<title>x</title></head>"));
    }

    #[test]
    fn a_page_can_be_finished_again() {
        let page = compacted(&format!(
            "<head>{CHARSET}\n  <!-- Why. -->\n\n  <script>\n    // Why.\n    a(\"//b\");\n</script>"
        ));
        assert_eq!(page, format!("<head>{CHARSET}\n<script>\na(\"//b\");\n</script>\n"));
        let finished = with_policy(&page, "the-policy").expect("there is a character set") + &app::tags("1");
        assert_eq!(compacted(&without_additions(&finished)), page);
    }

    #[test]
    fn each_host_gets_the_same_policy_and_headers() {
        let hashed = ["a-0123456789abcdef.js".to_owned()];
        for text in [headers, nginx, caddy].map(|write| write("the-policy", &hashed)) {
            assert_eq!(text.matches("the-policy").count(), 1, "{text}");
            for (name, value) in ALWAYS {
                assert!(text.contains(name) && text.contains(value), "{name} in\n{text}");
            }
            assert!(text.contains(FRESH) && text.contains(FOR_EVER), "{text}");
        }
        // A host that chooses between a file and its twin says so to caches; Caddy does that by itself.
        assert!(nginx("", &hashed).contains("\ngzip_static on;\n") && nginx("", &hashed).contains("\ngzip_vary on;\n"));
        // Names with a hash are cached for ever, others never: the page itself, and what it fetches by name.
        assert!(headers("", &[]).contains("/lessons/*\n  Cache-Control: no-cache\n"));
        assert!(!headers("", &[]).contains(FOR_EVER));
    }

    #[test]
    fn hosts_cache_only_the_listed_files_for_ever() {
        let hashed = ["a-0123456789abcdef.js", "b-89abcdef_bg.wasm"].map(str::to_owned);
        let paths = r"/(a-0123456789abcdef\.js|b-89abcdef_bg\.wasm)$";
        assert!(nginx("", &hashed).contains(&format!("\"~^(200|206|304).*{paths}\" \"{FOR_EVER}\";")));
        assert!(caddy("", &hashed).contains(&format!("path_regexp `{paths}`")));
    }

    #[test]
    fn a_hash_in_a_name_is_told_from_a_word() {
        for name in ["netsplit-page-0123456789abcdef_bg.wasm", "tokens-89abcdef0123456.css", "icon-deadbeef00.svg"] {
            assert!(has_hash(name), "{name}");
        }
        for name in ["index.html", "netsplit-page.js", "sw.js", "lessons", "_headers", "a-0123456789ABCDEF.js"] {
            assert!(!has_hash(name), "{name}");
        }
    }
}
