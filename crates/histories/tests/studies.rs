//! What the page does with a history: chooses its models, edits it, and shows its faults and a valid order.

use netsplit_check::Setup;
use netsplit_histories::finding::Standing;
use netsplit_histories::study::implies;
use netsplit_histories::timeline::{Edit, Outcome};
use netsplit_histories::{Adjustment, PagePart};

use crate::explanations::random_violations;
use crate::{STALE_READ, check, check_edited, study};

#[test]
fn the_operations_decide_the_models() {
    for (history, first) in [
        ("A: W(x)1 CAS(x)1>2", "linearizable"),
        ("A: APPEND(x)a", "append"),
        ("0 :invoke :add 1\n0 :ok :add 1\n0 :invoke :read nil\n0 :ok :read [1 2]", "set"),
        ("0 :invoke :add 1\n0 :ok :add 1\n0 :invoke :read nil\n0 :ok :read 1", "linearizable"),
        ("0 :invoke :add [7 1]\n0 :ok :add [7 1]\n0 :invoke :read [7 nil]\n0 :ok :read [7 1]", "linearizable"),
        ("0 :invoke :add [7 1]\n0 :ok :add [7 1]\n0 :invoke :read [7 nil]\n0 :ok :read [7 [1]]", "set"),
        ("0 :invoke :acquire nil", "mutex"),
        ("0 :invoke :txn [[:w :x 1]]", "multi-register"),
    ] {
        let study = study(history);
        assert_eq!(study.models()[0].name(), first, "{history}");
        assert!(study.models().into_iter().all(|model| study.check(model, &[], Setup::BUDGET).is_ok()), "{history}");
    }
}

#[test]
fn no_checker_contradicts_a_model_that_implies_its_own() {
    let mut compared = 0;
    // Without its last line, a violation may be gone or not.
    for history in random_violations()
        .take(120)
        .filter_map(|it| Some(it.rsplit_once('\n')?.0.to_owned()))
        .filter(|it| it.contains('@'))
    {
        let study = study(&history);
        let standing = |model| study.check(model, &[], Setup::BUDGET).expect("it can be checked").finding().standing;
        for stronger in study.models().into_iter().filter(|it| standing(*it) == Standing::Satisfied) {
            for weaker in study.models().into_iter().filter(|it| implies(stronger, *it)) {
                assert_ne!(standing(weaker), Standing::Violated, "{}: {history}", weaker.name());
                compared += 1;
            }
        }
    }
    assert!(compared > 300, "{compared}");
}

#[test]
fn an_edit_that_makes_two_reads_overlap_removes_the_violation() {
    let edit = |start: f64| [Edit { bar: 4, start, end: 18.5 }];
    assert_eq!(check_edited(STALE_READ, &edit(13.5)).1.standing, Standing::Violated);
    assert_eq!(check_edited(STALE_READ, &edit(13.0)).1.standing, Standing::Satisfied, "bars that touch overlap");
    let (timeline, finding) = check_edited(STALE_READ, &edit(7.0));
    assert_eq!(finding.headline, "With your edit, it’s linearizable.");
    let order = finding.order.expect("it has an order");
    assert_eq!(order.sorted(&[0, 1, 2, 3, 4]), [0, 1, 4, 2, 3], "bars keep their numbers when they change places");
    let points =
        [0, 1, 4, 2, 3].map(|index| (timeline.bar(index, &edit(7.0)), order.points[index].expect("it has one").1));
    assert!(points.is_sorted_by(|one, other| one.1 < other.1));
    assert!(points.iter().all(|(bar, at)| bar.start < *at && (*at < bar.end || bar.outcome == Outcome::Unknown)));
}

#[test]
fn an_edit_is_checked_against_the_whole_key() {
    let history = format!("{STALE_READ}\nE: R(k)145 @30-31");
    let (_, finding) = check_edited(&history, &[Edit { bar: 4, start: 7.0, end: 18.5 }]);
    assert_eq!((finding.standing, finding.wrong), (Standing::Violated, Some(5)));
}

#[test]
fn the_faults_of_a_nemesis_are_kept() {
    let nemesis = |time: u32, f: &str, value: &str| {
        format!("{{:process :nemesis :type :info :f :{f} :value {value} :time {time}000000000}}\n")
    };
    let history = [
        "{:process 0 :type :invoke :f :write :value 1 :time 0}\n".to_owned(),
        nemesis(1, "start", "nil"),
        nemesis(2, "start", "\"Cut off {:n1 #{:n2}}\""),
        nemesis(3, "stop", "nil"),
        nemesis(4, "stop", "\"fully connected\""),
        nemesis(5, "kill", ":one"),
        nemesis(6, "start", ":all"),
        nemesis(6, "start", "{\"n1\" :started}"),
        nemesis(7, "pause", ":all"),
        "{:process 0 :type :ok :f :write :value 1 :time 9000000000}\n".to_owned(),
    ];
    let faults = check(&history.concat()).0.faults;
    let faults = Vec::from_iter(faults.iter().map(|it| (&*it.name, it.start, it.end)));
    assert_eq!(faults, [("Partition", 1.0, 3.0), ("Crash", 5.0, 6.0), ("Pause", 7.0, 9.0)]);
}

#[test]
fn advice_is_a_flag_on_the_command_line_and_a_button_on_the_page() {
    let (_, finding) = check("0 :invoke :read nil\n0 :ok :read 3");
    let [note] = &*finding.notes else { panic!("{:?}", finding.notes) };
    assert_eq!(note.to_string(), "nobody wrote 3 before: if it was there at the start, say --init 3");
    assert!(note.on_page().any(|part| part == PagePart::Button(&Adjustment::Initial("3".to_owned()))));
    assert!(note.on_page().all(|part| !matches!(part, PagePart::Words(words) if words.contains("--"))));
}
