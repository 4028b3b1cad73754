//! What a walkthrough's link keeps, and what it refuses.

use std::fs;

use netsplit_guide::walkthrough::link::{self, WalkthroughError};
use netsplit_guide::walkthrough::{Caption, HEADLINE_MAX, Part, ReplayedRun, STEPS_MAX, TEXT_MAX, Walkthrough, clean};
use netsplit_session::lesson::{NodePosition, StageHighlight};
use netsplit_session::session::{ScenarioRef, link as run_link};
use netsplit_sim::base::{ClientId, NodeId};
use netsplit_sim::sim::LinkSpec;
use netsplit_test_support::root;

use super::{ask_everywhere, bundled, check_exports, healed, presented};

const HOSTILE: [&str; 14] = [
    "<script>alert(1)</script> &amp; <b>",
    "**bold** _it_ `code` [a](https://example.org) ![i](x)",
    "## step-9 {goal}",
    "---",
    "+++",
    "```toml",
    "~~~",
    "1. one",
    "2) two - three",
    "- item",
    "> quote \\ back\\",
    "\"quoted\" ''' \"\"\" = #",
    "=== <https://example.org> &#65;",
    "שלום 分区 🎉 é",
];

#[test]
fn what_an_author_types_stays_text_in_the_link_and_the_file() {
    let (mut talk, mut runs) = presented(&healed());
    ask_everywhere(&mut talk, &mut runs, 0);
    talk.positions = vec![NodePosition { node: NodeId(2), x: 150, y: 1_000 }];
    let (alice, link) = (ClientId(0).into(), LinkSpec::both(NodeId(1), NodeId(2)));
    talk.parts[0].steps[1].highlights = vec![StageHighlight::End(alice), StageHighlight::Link(link)];
    for texts in HOSTILE.chunks(talk.parts[0].steps.len()) {
        talk.title = clean(texts[0], 60);
        for (step, text) in talk.parts[0].steps.iter_mut().zip(texts) {
            step.caption = Caption { headline: clean(text, HEADLINE_MAX), text: clean(text, TEXT_MAX) };
            step.question.iter_mut().for_each(|question| question.text = (*text).to_owned());
        }
        assert_eq!(check_exports(&talk, &mut runs), Ok(()), "{texts:?}");
    }
}

#[test]
fn a_page_without_walkthroughs_opens_the_run() {
    let (talk, _) = presented(&healed());
    for fragment in [link::encode(&talk), link::encode_draft(&talk)] {
        assert_eq!(run_link::decode(&fragment).as_ref(), Ok(&talk.parts[0].record));
    }
    assert!(link::encode(&talk).len() < 2_000, "{}", link::encode(&talk).len());
    assert_eq!(link::decode(&link::encode_draft(&talk)), Ok(None));
    assert_eq!(link::decode_draft(&link::encode_draft(&talk)), Ok(Some(talk)));
}

#[test]
fn a_link_survives_what_mail_and_chat_add() {
    let (talk, _) = presented(&healed());
    let fragment = link::encode(&talk);
    let (start, end) = fragment.split_at(fragment.len() - 100);
    for text in [
        format!("https://example.org/?mode=present&embed=1#{fragment}"),
        format!("<{fragment}>. See you there"),
        format!("{start}\r\n> {end}"),
        fragment.replace('&', "&amp;"),
        fragment.replace('&', "%26").replace('=', "%3D"),
    ] {
        assert_eq!(link::decode(&text), Ok(Some(talk.clone())), "{text}");
    }
}

#[test]
fn a_link_that_is_cut_short_or_changed_says_so() {
    let fragment = link::encode(&presented(&healed()).0);
    let key = fragment.find("&w=").expect("it has steps");
    for end in key + 2..fragment.len() {
        assert_eq!(link::decode(&fragment[..end]), Err(WalkthroughError::Damaged), "{end}");
    }
    let middle = (key + fragment.len()) / 2;
    let other = if &fragment[middle..=middle] == "A" { "B" } else { "A" };
    let changed = format!("{}{other}{}", &fragment[..middle], &fragment[middle + 1..]);
    assert_eq!(link::decode(&changed), Err(WalkthroughError::Damaged));
    assert_eq!(link::decode(&fragment.replace("&w=1.", "&w=2.")), Err(WalkthroughError::Newer));
    assert!(matches!(link::decode(&(fragment + &"A".repeat(2_000_000))), Err(WalkthroughError::TooLong(_))));
}

#[test]
fn a_link_that_the_editor_can_not_have_made_is_refused_or_cleaned() {
    let (talk, _) = presented(&healed());
    let decoded = |change: fn(&mut Walkthrough)| {
        let mut changed = talk.clone();
        change(&mut changed);
        link::decode(&link::encode(&changed))
    };
    let refused: [fn(&mut Walkthrough); 5] = [
        |it| it.parts[0].steps[0].caption.headline = "x".repeat(HEADLINE_MAX + 1),
        |it| it.parts[0].steps = vec![it.parts[0].steps[0].clone(); STEPS_MAX + 1],
        |it| it.parts[0].steps.reverse(),
        |it| it.parts[0].steps.clear(),
        |it| it.parts[0].record.at.time.0 -= 2_000_000,
    ];
    for change in refused {
        assert!(matches!(decoded(change), Err(WalkthroughError::Invalid(_))), "{:?}", decoded(change));
    }
    let cleaned = decoded(|it| it.title = "a\u{202e}b\u{7}\nc".to_owned());
    assert_eq!(cleaned.expect("it is valid").expect("it has steps").title, "ab c");
}

#[test]
fn a_link_of_format_1_opens_whole() {
    let text = fs::read_to_string(root().join("crates/guide/tests/format-1/walkthrough.txt")).expect("it is there");
    let talk = link::decode(&text).expect("it is intact").expect("it has steps");
    assert_eq!((&talk.title[..], &talk.parts[1].label[..]), ("A leader in the minority", "AP"));
    assert_eq!(talk.positions, [NodePosition { node: NodeId(2), x: 150, y: 800 }]);
    assert_eq!(talk.parts[0].steps[1].highlights, [StageHighlight::End(ClientId(0).into())]);
    let replay = |part: &Part| match &part.record.scenario {
        ScenarioRef::Named(id) => ReplayedRun::of_record(&bundled(id), &part.record),
        ScenarioRef::Inline(scenario) => ReplayedRun::of_record(scenario, &part.record),
    };
    let mut runs: Vec<ReplayedRun> = talk.parts.iter().map(|part| replay(part).expect("it can run")).collect();
    assert!(talk.indexes().filter(|at| talk.answer(*at, &mut runs).is_some()).count() > 5);
    assert_eq!(check_exports(&talk, &mut runs), Ok(()));
}
