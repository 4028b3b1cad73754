//! The picture of a verdict, and the documents that hold it.

use netsplit_histories::document::Document;
use netsplit_histories::finding::Finding;
use netsplit_histories::picture::{self, Framing, Palette, Picture, Scene};
use netsplit_histories::timeline::Timeline;

use crate::explanations::random_violations;
use crate::{STALE_READ, check};

fn draw(timeline: &Timeline, finding: &Finding, framing: &Framing, width: f64) -> Picture {
    let (finding, size, palette) = (Some(finding), (width, 460.0), Palette::Page);
    picture::draw(&Scene { timeline, finding, framing, edits: &[], selected: None, size, palette, is_preview: false })
}

#[test]
fn markup_in_a_value_a_key_or_a_name_stays_text() {
    let event = |kind: &str, f: &str| {
        format!(r#"{{"process":"<i>\u0007","type":"{kind}","f":"{f}","key":"\"><b>","value":"</text><script>&{f}"}}"#)
    };
    let (mut timeline, finding) = check(
        &[event("invoke", "write"), event("ok", "write"), event("invoke", "read"), event("ok", "read")].join("\n"),
    );
    timeline.name = "</title><img>".to_owned();
    let document = Document::new(&timeline, &finding, None, &[]);
    for text in [document.html(), document.svg()] {
        assert!(text.contains("&lt;script&gt;&amp;read") && text.contains("&lt;i&gt;"), "{text}");
        assert!(["<script", "<i>", "<b>", "<img", "\u{7}"].iter().all(|markup| !text.contains(markup)), "{text}");
    }
}

#[test]
fn every_proof_is_drawn_whole_and_in_order_at_any_width() {
    for (history, width) in random_violations().zip([872.0, 366.0].into_iter().cycle()) {
        let (timeline, finding) = check(&history);
        let framing = Framing::of(&timeline, Some(&finding), &[], width, false);
        let picture = draw(&timeline, &finding, &framing, width);
        assert!(finding.shown.iter().all(|bar| picture.svg.contains(&format!("data-bar=\"{bar}\""))), "{history}");
        assert!(!picture.svg.contains("NaN") && !picture.svg.contains("inf"), "{history}");
        let bars = Vec::from_iter(finding.shown.iter().map(|bar| timeline.bars[*bar]));
        let x = |moment: f64| framing.scale.share(moment) * (picture.plot.1 - picture.plot.0);
        for (one, other) in bars.iter().flat_map(|one| bars.iter().map(move |other| (one, other))) {
            let is_known = one.outcome != netsplit_histories::timeline::Outcome::Unknown;
            assert!(!is_known || one.end >= other.start || x(other.start) - x(one.end) >= 3.9, "{history}");
        }
    }
}

#[test]
fn only_what_is_in_view_is_drawn() {
    let operations: String = (0..5_000).map(|at| format!(" W(x){at} @{}-{}", 3 * at, 3 * at + 2)).collect();
    let (timeline, finding) = check(&format!("A:{operations}"));
    let framing = Framing::around(&timeline, 0, 9_000.0);
    let picture = draw(&timeline, &finding, &framing, 872.0);
    assert!(
        picture.bars.contains(&3_000) && picture.bars.len() <= 12 && picture.numbered.len() >= 10,
        "{:?}",
        picture.bars
    );
    let whole = draw(&timeline, &finding, &framing.moved(&timeline, 0.0, 1e6, 0.5), 872.0);
    assert!(whole.bars.len() == 200 && whole.svg.contains("more are in view. Zoom in"));
}

#[test]
fn the_text_has_the_steps_with_their_lines() {
    let (timeline, finding) = check(STALE_READ);
    let text = Document::new(&timeline, &finding, None, &[]).text();
    assert!(
        text.contains("h: 5 operations, 4 clients, 1 key\n") && text.contains("still returned 310. (line 4)\n"),
        "{text}"
    );
}

#[test]
fn a_file_has_plain_colours_where_the_page_has_tokens() {
    let (timeline, finding) = check("x = 0\nA: W(x)1 @1-2 W(x)2 @3-4 W(x)3 @5-6 W(x)4 @7-8 R(x)0 @9-10");
    let framing = Framing::everything(&timeline, Some(&finding), &[], 872.0, false);
    let (on_page, document) =
        (draw(&timeline, &finding, &framing, 872.0).svg, Document::new(&timeline, &finding, Some(&framing), &[]));
    assert!(on_page.contains("var(--third)") && document.svg().contains("#b34da7") && !document.svg().contains("var("));
}
