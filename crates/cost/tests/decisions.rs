//! The conclusion that is drawn from the costs, how it is worded, and what lessons say about it.

use netsplit_cost::{Assumption, Business, ByKind, Comparison, Estimate, InputError, Inputs, Kind, Scale, lesson};
use netsplit_session::lesson::{Lesson, Priced, StepKind};
use netsplit_session::session::proof::Proof;

use crate::formulas::{checkout, designs};
use crate::measuring::HOME;

fn inputs(query: &str) -> (Inputs, Vec<InputError>) {
    let pairs = query.split('&').filter_map(|pair| pair.split_once('='));
    Inputs::read(&pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect::<Vec<_>>())
}

fn estimate(query: &str) -> Estimate {
    Estimate::new(&HOME, inputs(query).0, Priced::Everything)
}

#[test]
fn the_draws_agree_with_a_separate_calculation() {
    let designs = designs();
    let confidence = Comparison { designs: &designs, assumed: checkout() }.confidence();
    let confidence = confidence.expect("a design wins");
    // With other draws, PC/EL won 851 times, and its middle 80% went from $5,075 to $78,093.
    assert!((confidence.wins - 0.851).abs() < 0.04 && confidence.rival == Some(3), "{confidence:?}");
    assert!((confidence.range[0] / 5_075.0 - 1.0).abs() < 0.15 && (confidence.range[1] / 78_093.0 - 1.0).abs() < 0.15);
}

#[test]
fn the_winner_changes_exactly_where_a_flip_or_a_zone_says() {
    let designs = designs();
    for business in Business::all() {
        let comparison = Comparison { designs: &designs, assumed: business.assumptions() };
        let winner_at = |assumption, value| {
            Comparison { assumed: comparison.assumed.with(assumption, value), ..comparison }.winner()
        };
        assert!(!comparison.flips().is_empty(), "{business:?}");
        for flip in comparison.flips() {
            let step = if flip.is_above { 1.001 } else { 0.999 };
            assert_eq!(winner_at(flip.assumption, flip.value * step), Some(flip.winner), "{flip:?}");
            assert_eq!(winner_at(flip.assumption, flip.value / step), comparison.winner(), "{flip:?}");
        }
        let zones = comparison.zones(Kind::Write);
        for price in (-60..60).map(|step| libm::pow(1.3, step.into())) {
            let zone = zones.iter().rfind(|zone| zone.from <= price).map(|zone| zone.winner);
            assert_eq!(zone, winner_at(Assumption::LostWrite, price), "{business:?} at {price}");
        }
    }
}

#[test]
fn a_close_result_says_so() {
    let verdict = |query: &str| estimate(query).verdict().expect("it is complete");
    assert_eq!(verdict("business=checkout").headline, "For this checkout, PC/EL costs the least.");
    assert_eq!(verdict("business=cart").headline, "For this cart, PA/EL costs the least.");
    assert_eq!(
        verdict("business=cart&never=stale-read&never=lost-write").headline,
        "For this cart, only PC/EC is acceptable."
    );
    let even = estimate("").zones()[1].0;
    let close = verdict(&format!("lost-write={}", even.ceil()));
    assert!(!close.is_clear && close.headline == "Too close to call: PC/EL or PA/EL.", "{close:?}");
    let free = verdict("partitions=0&slowness=0&lost-write=0&stale-read=0");
    assert_eq!((free.is_clear, free.detail.as_str()), (false, "For this checkout, both cost $0 a year."));
}

#[test]
fn a_price_that_changes_nothing_has_no_break_even() {
    let sentence = estimate("slowness=0&give-up=0").break_even_sentence();
    assert_eq!(sentence, "No price changes the winner: PC/EC is cheapest whatever a lost write costs.");
}

#[test]
fn the_sums_add_up_to_the_bars() {
    for estimate in Business::all().map(|it| estimate(&format!("business={}", it.word()))) {
        for (class, cost) in estimate.classes.iter().zip(&estimate.costs) {
            let sum: f64 = estimate.sums(*class).iter().map(|it| it.dollars).sum();
            assert!((sum - cost.total()).abs() < 1e-6 * cost.total(), "{class}: {sum} and {cost:?}");
        }
    }
}

#[test]
fn the_memo_marks_what_is_measured_edited_or_an_example() {
    let memo = estimate("margin=8M&never=lost-write")
        .memo(&HOME)
        .expect("it is complete")
        .markdown(Some("https://example.org/"));
    let squeezed = memo.split(' ').filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ");
    let parts = [
        "| Margin a year | \\$8M | Edited |",
        "| A lost write | Never acceptable | Edited |",
        "| A stale read | \\$1 | Unedited example |",
        "(ruled out)",
        "From 44 simulated runs of 5 nodes in Virginia",
        "stock never runs out",
        "](https://example.org/)",
    ];
    for part in parts {
        assert!(squeezed.contains(part), "{part} in\n{memo}");
    }
}

#[test]
fn figures_survive_their_address_and_a_bad_one_costs_only_itself() {
    let (read, errors) =
        inputs("business=feed&margin=$1,200&writes=-3&partition-length=1,5h&never=stale-read&theme=dark");
    assert_eq!(
        errors.iter().map(ToString::to_string).collect::<Vec<_>>(),
        ["Share that are writes: This can’t be negative."]
    );
    assert_eq!((read.assumed.margin, read.assumed.never), (1_200.0, ByKind { writes: false, reads: true }));
    let pairs: Vec<_> = read.pairs().into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
    assert_eq!(Inputs::read(&pairs), (read, Vec::new()));
}

#[test]
fn a_scale_has_room_around_its_prices() {
    let scale = Scale::around([8.0, 50.0]);
    assert_eq!([0.0, 1.0, scale.place(50.0)].map(|place| scale.price_at(place)), [1.0, 1_000.0, 50.0]);
    assert_eq!(Scale::around([0.0]).place(0.0), 0.0);
}

fn refuted(lesson: &Lesson) -> Vec<String> {
    let mut proof = Proof::default();
    lesson::prove(lesson, &mut proof);
    assert!(proof.proven.len() > 10, "{proof:?}");
    proof.refuted.into_iter().map(|it| format!("{}: {}", it.step.unwrap_or_default(), it.what)).collect()
}

#[test]
fn every_lesson_says_only_what_its_costs_show() {
    let lessons = netsplit_test_assets::lessons();
    let with_costs: Vec<_> = lessons.iter().filter(|it| lesson::survey(it).is_some()).collect();
    assert!(!with_costs.is_empty());
    with_costs.into_iter().for_each(|lesson| assert_eq!(refuted(lesson), [""; 0], "{}", lesson.id));
}

#[test]
fn a_wrong_answer_or_an_unknown_assumption_is_refuted() {
    let mut lesson = Lesson::clone(&netsplit_test_assets::lesson("what-consistency-costs"));
    for step in &mut lesson.steps {
        match (step.id.as_str(), &mut step.kind, &mut step.cost) {
            ("predict-cart", StepKind::Predict(question), _) => {
                question.choices.iter_mut().for_each(|it| it.is_right ^= true)
            }
            ("explore", _, Some(scene)) => scene.assume.push(("marging".to_owned(), "1M".to_owned())),
            _ => {}
        }
    }
    let starts = [
        "predict-cart: the costs contradict the right",
        "predict-cart: a wrong answer is true",
        "explore: there is no assumption",
    ];
    let found = refuted(&lesson);
    assert!(found.len() == 3 && found.iter().zip(starts).all(|(line, start)| line.starts_with(start)), "{found:?}");
}
