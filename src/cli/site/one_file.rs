//! The whole page as one HTML file that opens from disk. Browsers don't let such a file fetch its neighbours, so it
//! embeds every file that the page requests.

use base64::prelude::{BASE64_STANDARD, Engine};
use std::collections::BTreeMap;

use super::{Site, gzip};

/// The template for the single-file page's head, with placeholders for the icon, the styles and the embedded files.
const HEAD: &str = include_str!("one_file.html");

/// Bundles the site into one HTML document, with its styles, WebAssembly and data embedded.
pub(super) fn html(site: &Site) -> String {
    let page = site.html();
    let named = |ending: &str| site.0.keys().find(|name| name.ends_with(ending) && page.contains(*name));
    let text = |ending| named(ending).map(|name| site.text(name)).unwrap_or_default();
    let packed = |bytes: &[u8]| BASE64_STANDARD.encode(gzip(bytes));
    // The program's script asks for its later modules by name, as it does for data.
    let is_data = |name: &str| {
        let is_exporter = name.starts_with("export/") && name.ends_with(".js");
        is_exporter
            || [".bin", ".jsonl", ".txt", ".wasm"].iter().any(|it| name.ends_with(it)) && !name.ends_with("_bg.wasm")
    };
    let data = site.0.iter().filter(|(name, _)| is_data(name));
    let mut files: BTreeMap<&str, String> = data.map(|(name, bytes)| (name.as_str(), packed(bytes))).collect();
    if let Some(program) = named("_bg.wasm") {
        files.insert("program.wasm", packed(&site.0[program]));
        files.insert("program.js", packed(site.text(&program.replace("_bg.wasm", ".js")).as_bytes()));
    }
    let head = HEAD
        .replace("{{icon}}", &BASE64_STANDARD.encode(text(".svg")))
        .replace("{{styles}}", &text(".css"))
        .replace("{{files}}", &serde_json::to_string(&files).expect("these are plain texts"));
    format!("{head}{}", &page[page.find("<body").unwrap_or(page.len())..])
}
