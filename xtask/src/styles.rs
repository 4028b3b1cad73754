//! Joins the style sheets in `style` to one file for the page.

use crate::digest::fnv1a;
use crate::paths;
use crate::report::{Failure, Outcome, cannot};
use std::fs;
use std::path::Path;

/// Writes the page's style sheet to where Trunk expects it.
pub(crate) fn join() -> Outcome {
    let (sheet, site) = (sheet()?, paths::site());
    fs::create_dir_all(&site).and_then(|()| fs::write(site.join("page.css"), sheet)).map_err(cannot("write", &site))
}

/// How a comment in `style/page.css` begins that names the later modules that need the next sheets.
const LATER: &str = "/* For the modules ";

/// Tells `split_loader.js` that the page's sheet lacks those. A whole sheet that replaces it must not get them again.
const INCOMPLETE: &str = ":root{--later-styles:missing}";

/// Replaces the style sheet of a built page with today's.
pub(crate) fn replace_in(page: &Path) -> Outcome {
    install(page, &sheet()?)
}

/// Leaves a built page only the sheets of its first screen, and returns the others, each group after the names of its modules.
pub(crate) fn split_off_later(page: &Path) -> Outcome<Vec<(Vec<String>, String)>> {
    let list = read(&paths::root().join("style"), "page.css")?;
    let mut groups = list.split(LATER);
    install(page, &(sheets_of(groups.next().unwrap_or_default())? + INCOMPLETE))?;
    let names = |group: &str| group.split('`').skip(1).step_by(2).map(str::to_owned).collect();
    groups.map(|group| Ok((names(group), sheets_of(group)?))).collect()
}

/// Gives a built page another style sheet. Its name gets a new hash, as it would from Trunk.
fn install(page: &Path, sheet: &str) -> Outcome {
    let index = page.join("index.html");
    let html = fs::read_to_string(&index).map_err(cannot("read", &index))?;
    let old = html.split(['"', '/']).find(|name| name.starts_with("page-") && name.ends_with(".css"));
    let old = old.ok_or_else(|| Failure::Step(format!("{} has no style sheet", index.display())))?;
    let new = format!("page-{:016x}.css", fnv1a(sheet.as_bytes()));
    let _ = fs::remove_file(page.join(old));
    let written = fs::write(page.join(&new), sheet).and_then(|()| fs::write(&index, html.replace(old, &new)));
    written.map_err(cannot("write", page))
}

/// The sheets that `style/page.css` imports, as one.
fn sheet() -> Outcome<String> {
    sheets_of(&read(&paths::root().join("style"), "page.css")?)
}

fn sheets_of(list: &str) -> Outcome<String> {
    joined(list, |name| read(&paths::root().join("style"), name).map(|sheet| compacted(&sheet)))
}

/// A sheet without its comments, indentation and needless white space, which are a quarter of its size after brotli.
fn compacted(sheet: &str) -> String {
    let (mut code, mut quote, mut chars) = (String::new(), None, sheet.chars());
    while let Some(next) = chars.next() {
        match (next, quote) {
            ('/', None) if let Some(comment) = chars.as_str().strip_prefix('*') => {
                chars = comment.split_once("*/").map_or("", |(_, rest)| rest).chars();
                continue;
            }
            ('"' | '\'', None) => quote = Some(next),
            _ if quote == Some(next) => quote = None,
            (' ', None) if code.ends_with([':', ',']) || chars.as_str().starts_with('{') => continue,
            _ => {}
        }
        code.push(next);
        if next == '\\' {
            code.extend(chars.next());
        }
    }
    // Elsewhere a line break is a space, which may separate two values or two parts of a selector.
    let ending = |line: &str| if line.ends_with([';', '{', '}', ',']) { "" } else { "\n" };
    code.lines().map(str::trim).filter(|line| !line.is_empty()).flat_map(|line| [line, ending(line)]).collect()
}

fn joined(list: &str, read: impl Fn(&str) -> Outcome<String>) -> Outcome<String> {
    let names = list.lines().filter_map(|line| line.strip_prefix("@import \"")?.strip_suffix("\";"));
    names.map(read).collect()
}

fn read(folder: &Path, name: &str) -> Outcome<String> {
    let file = folder.join(name);
    fs::read_to_string(&file).map_err(|error| Failure::Missing(format!("cannot read {}: {error}", file.display())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_are_removed_except_in_strings() {
        let sheet = "/* It's\n   long. */\na {\n\n  content: '\\'/* kept */'; /* Why. */\n  grid-area: 1 / 2;\n}\n";
        assert_eq!(compacted(sheet), "a{content:'\\'/* kept */';grid-area:1 / 2;}");
    }

    #[test]
    fn a_line_break_that_separates_is_kept() {
        assert_eq!(compacted("a\n  b,\nc {\n  margin: 1px\n    2px;\n}\n"), "a\nb,c{margin:1px\n2px;}");
    }

    #[test]
    fn a_space_that_separates_or_is_quoted_is_kept() {
        assert_eq!(compacted("a :is(b, c) {\n  content: 'x: y, z {';\n}\n"), "a :is(b,c){content:'x: y, z {';}");
    }

    #[test]
    fn sheets_are_joined_in_the_order_of_the_list() {
        let list = "/* Why. */\n@import \"b.css\";\n@import \"a.css\";\n";
        assert_eq!(joined(list, |name| Ok(format!("{name}\n"))).expect("both are there"), "b.css\na.css\n");
        let missing = |name: &str| Err(Failure::Missing(name.to_owned()));
        assert_eq!(joined(list, missing).expect_err("the first is not there").to_string(), "b.css");
    }
}
