//! Questions of format 3, as files and as an earlier release compiled them, play in today's flow.

use std::fs;
use std::sync::Arc;

use netsplit_interview::design::{DesignQuestion, Opening};
use netsplit_interview::{QuestionList, file};
use netsplit_test_support::root;

use super::designs::Tried;

fn parse(id: &str, from: &str, to: &str) -> Result<DesignQuestion, String> {
    let source =
        fs::read_to_string(root().join(format!("crates/interview/tests/format-3/{id}.toml"))).expect("it can be read");
    let parsed = file::parse_any(source.replacen(from, to, 1).as_bytes(), id, Some(id)).map_err(|it| it.to_string())?;
    Ok(parsed.0.design.expect("it has a design"))
}

#[test]
fn a_compiled_list_opens_whole_and_has_its_own_options_as_the_palette() {
    let bytes = fs::read(root().join("crates/interview/tests/format-3/index.bin")).expect("it can be read");
    let all: Vec<DesignQuestion> = QuestionList::unpack(&bytes)
        .expect("it unpacks")
        .into_questions()
        .into_iter()
        .flat_map(|it| it.design)
        .collect();
    assert_eq!(
        all.iter().map(|it| it.opening).collect::<Vec<_>>(),
        [Opening::Parts, Opening::Empty, Opening::Empty].map(Some)
    );
    for it in &all {
        assert_eq!(*it, DesignQuestion { is_format_3: false, ..parse(&it.id, "", "").expect("it parses") });
        assert!(!it.is_rated, "nothing has shown that guessers can't beat it");
    }
    let names: Vec<String> = all[1].palette(&all[1].opening_draft(), true).into_iter().map(|it| it.name).collect();
    assert_eq!(names, ["Cache the answer", "In memory", "Kafka topic", "Store"]);
    let retry = all[1].choices.iter().position(|it| it.id == "retry").expect("it has that choice");
    assert_eq!(all[1].cause_label(&all[1].start(), retry), "The choice to retry at once after a timeout");
}

#[test]
fn a_guesser_who_beats_one_is_no_error_until_it_declares_format_4() {
    let prove =
        |format: &str| Arc::new(parse("view-counter", "format = 3", format).expect("it parses")).prove(|_, _| {});
    let (third, fourth) = (prove("format = 3"), prove("format = 4"));
    assert!(third.proof.is_good() && third.guessing.is_some_and(|it| it.is_beaten()));
    assert!(fourth.proof.refuted.iter().any(|it| it.what.contains("set `rated = false`")), "{:?}", fourth.proof);
}

#[test]
fn it_can_be_played_to_its_end() {
    let it = Tried::new(parse("view-counter", "", "").expect("it parses"));
    let rounds = it.question.play_perfectly(&it.question.start(), 1, &it.runs()).expect("no run is pending");
    let rating =
        it.question.rate(&it.question.start(), Default::default(), &rounds, &it.runs()).expect("no run is pending");
    assert_eq!((rating.headline.as_str(), rating.level), ("Finished, with every flaw found and fixed.", None));
}

#[test]
fn a_key_of_format_4_needs_that_format() {
    let problem = parse("cells", "format = 3", "format = 3\nbudget = 9").expect_err("it is rejected");
    assert!(problem.contains("it needs `format = 4`"), "{problem}");
}
