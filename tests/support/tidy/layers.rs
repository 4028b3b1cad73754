//! Which code may name which, where the compiler can't tell.

use super::source::Source;

/// Code under the first path may not contain the text, unless it is under one of the exceptions.
const FORBIDDEN: [(&str, &str, &[&str]); 6] = [
    ("src/", "netsplit_released", &["src/lib.rs"]),
    ("crates/interview/src/", "netsplit_released", &["crates/interview/src/legacy/"]),
    ("src/cli/", "netsplit::", &[]),
    ("src/ui/kit/", "ui::playground", &[]),
    ("src/ui/kit/", "ui::pages", &[]),
    ("src/ui/playground/", "ui::pages", &[]),
];

pub(crate) fn names_only_lower_layers(source: &Source) -> Vec<(usize, String)> {
    let is_under = |path: &str| source.path.starts_with(path);
    let mut broken = Vec::new();
    for (path, text, _) in FORBIDDEN.into_iter().filter(|it| is_under(it.0) && !it.2.iter().any(|it| is_under(it))) {
        let lines = source.code.lines().enumerate().filter(|(_, line)| line.contains(text));
        broken.extend(lines.map(|(at, _)| (at + 1, format!("code in {path} must not name `{text}`"))));
    }
    broken
}

#[cfg(test)]
mod tests {
    use super::super::found;
    use super::*;

    #[test]
    fn a_higher_layer_is_caught() {
        let caught = |path: &str, text: &str| found(names_only_lower_layers, path, text).len();
        assert_eq!(caught("src/cli/run.rs", "use netsplit_released::lesson::Scenario;"), 1);
        assert_eq!(caught("src/lib.rs", "pub use netsplit_released::lesson;"), 0);
        assert_eq!(caught("src/ui/kit/icon.rs", "use crate::ui::playground::run_state::RunState;"), 1);
        assert_eq!(caught("src/ui/pages/embed.rs", "use crate::ui::playground::run_state::RunState;"), 0);
    }
}
