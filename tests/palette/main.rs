//! Accessibility of the style sheets' colours: text contrast, shape contrast, and distinguishable roles under colour
//! vision deficiency.

mod colour;

use colour::{LinearRgb, Vision, contrast, distance, parse};
use std::collections::BTreeMap;

type Palette = BTreeMap<String, LinearRgb>;

const TOKENS: &str = include_str!("../../style/tokens.css");

/// The text colours, which must be readable on every background.
const WORDS: [&str; 6] = ["ink", "mute", "authority", "promised", "unknown", "broken"];
const GROUNDS: [&str; 3] = ["paper", "card", "raised"];

/// The colours of node roles. Roles also differ in shape and letter, but must be distinguishable by colour too.
const ROLES: [&str; 4] = ["leader", "follower", "candidate", "down"];

/// The custom properties that are colours, in the CSS block after `selector`.
fn block(css: &str, selector: &str) -> Palette {
    let from = css.find(selector).unwrap_or_else(|| panic!("no block {selector}"));
    let body = css[from..].split_once('{').and_then(|(_, rest)| rest.split_once('}')).expect("a block").0;
    let property = |line: &str| {
        let (name, value) = line.trim().strip_prefix("--")?.split_once(':')?;
        Some((name.to_owned(), parse(value.trim().trim_end_matches(';'))?))
    };
    body.lines().filter_map(property).collect()
}

fn palettes() -> [(&'static str, Palette); 4] {
    let light = block(TOKENS, ":root {");
    // A projector's theme changes some colours of the light one.
    let projector = light.clone().into_iter().chain(block(TOKENS, ":root[data-theme=\"projector\"] {")).collect();
    let [dark, contrast] = ["dark", "contrast"].map(|name| block(TOKENS, &format!(":root[data-theme=\"{name}\"] {{")));
    [("light", light), ("dark", dark), ("projector", projector), ("contrast", contrast)]
}

/// The pairs whose contrast is below `least`.
fn low_contrast_pairs(palette: &Palette, pairs: &[(String, String)], least: f64) -> Vec<String> {
    let of = |name: &str| *palette.get(name).unwrap_or_else(|| panic!("no colour {name}"));
    let measured = pairs.iter().map(|(one, other)| (one, other, contrast(of(one), of(other))));
    measured
        .filter(|(.., found)| *found < least)
        .map(|(one, other, found)| format!("{one} on {other}: {found:.2}"))
        .collect()
}

fn pairs<'a>(fronts: impl IntoIterator<Item = String>, grounds: &'a [&'a str]) -> Vec<(String, String)> {
    let on = |front: String| grounds.iter().map(move |ground| (front.clone(), (*ground).to_owned()));
    fronts.into_iter().flat_map(on).collect()
}

fn text_pairs() -> Vec<(String, String)> {
    let mut found = pairs(WORDS.map(str::to_owned), &GROUNDS);
    found.extend(pairs((1..=9).map(|node| format!("node-{node}")), &["paper", "card"]));
    found.extend(pairs(["a", "b", "c"].map(|side| format!("side-{side}-text")), &["paper"]));
    let roles = ROLES.into_iter().chain(["authority"]);
    found.extend(roles.map(|role| (format!("on-{role}"), role.to_owned())));
    // Conflicting values: on their discs, and as text on their half of the sheet.
    found.extend(["first", "second", "third", "calm", "old"].map(|hue| (format!("{hue}-ink"), hue.to_owned())));
    found.extend(["first", "second", "third"].map(|hue| (format!("{hue}-text"), format!("{hue}-paper"))));
    found.extend(pairs(["first", "second", "third", "calm"].map(|hue| format!("{hue}-text")), &["paper", "card"]));
    found.extend(
        [("promised", "promised-fill"), ("unknown", "unknown-fill")]
            .map(|(one, other)| (one.to_owned(), other.to_owned())),
    );
    found
}

fn shape_pairs() -> Vec<(String, String)> {
    let shapes =
        ["line", "outline", "ring", "side-a", "side-b", "side-c", "authority", "promised", "unknown", "broken"];
    pairs(shapes.map(str::to_owned), &["paper", "card"])
}

/// The smallest colour difference between two roles, for each type of vision.
fn closest(palette: &Palette) -> Vec<(Vision, f64)> {
    let of = |eyes: Vision| {
        let seen: Vec<LinearRgb> = ROLES.iter().map(|role| eyes.simulate(palette[*role])).collect();
        let apart = |at: usize| seen[..at].iter().map(|other| distance(seen[at], *other)).fold(f64::MAX, f64::min);
        (eyes, (1..seen.len()).map(apart).fold(f64::MAX, f64::min))
    };
    Vision::ALL.into_iter().map(of).collect()
}

#[test]
fn text_is_readable_on_its_backgrounds() {
    for (name, palette) in palettes() {
        assert_eq!(low_contrast_pairs(&palette, &text_pairs(), 4.5), Vec::<String>::new(), "{name}");
    }
}

#[test]
fn shapes_stand_out_from_their_backgrounds() {
    for (name, palette) in palettes() {
        assert_eq!(low_contrast_pairs(&palette, &shape_pairs(), 3.0), Vec::<String>::new(), "{name}");
    }
}

#[test]
fn roles_are_distinguishable_with_every_type_of_vision() {
    for (name, palette) in palettes() {
        for (eyes, apart) in closest(&palette) {
            let least = if eyes == Vision::Grey { 11.0 } else { 18.0 };
            assert!(apart >= least, "{name}, {eyes:?}: {apart:.1}");
        }
    }
}

#[test]
fn the_system_dark_theme_equals_the_explicit_one() {
    let system = block(TOKENS, ":root:not([data-theme=\"light\"], [data-theme=\"projector\"]) {");
    assert_eq!(system, block(TOKENS, ":root[data-theme=\"dark\"] {"));
    let light = block(TOKENS, ":root {");
    let same: Vec<&String> = light.keys().filter(|name| !system.contains_key(*name)).collect();
    assert_eq!(same, Vec::<&String>::new(), "every colour has a dark one");
}

/// The checks catch real problems: pale grey on white, and roles that differ only in hue.
#[test]
fn bad_palettes_are_detected() {
    let pale = block(":root { \n--paper: #ffffff;\n--mute: #b0b0b0;\n }", ":root {");
    assert_eq!(low_contrast_pairs(&pale, &pairs(["mute".to_owned()], &["paper"]), 4.5), ["mute on paper: 2.17"]);
    // Okabe and Ito's blue, green, vermilion and grey, which collapse in greyscale.
    let hues = ":root {\n--leader: #0072b2;\n--follower: #666666;\n--candidate: #009e73;\n--down: #d55e00;\n}";
    let grey = closest(&block(hues, ":root {")).into_iter().find(|(eyes, _)| *eyes == Vision::Grey);
    assert!(grey.is_some_and(|(_, apart)| apart < 11.0), "{grey:?}");
}
