//! Figures as people type them, and as the page writes them.

use netsplit_cost::{Assumption, Business, FigureError, Unit, amount, dollars, milliseconds, percent};

#[test]
fn amounts_are_read_as_people_type_them() {
    let typed = [
        ("50M", 50e6),
        ("$50 million", 50e6),
        ("1.5bn", 1.5e9),
        ("$1,200", 1_200.0),
        ("1,200.50", 1_200.5),
        ("1.200,50", 1_200.5),
        ("1.200.000", 1.2e6),
        ("1\u{a0}200 $", 1_200.0),
        ("1'200", 1_200.0),
        ("0,5", 0.5),
        ("0,500", 0.5),
        ("0.002", 0.002),
        (".5", 0.5),
        ("1,5M", 1.5e6),
        ("1.250M", 1.25e6),
        ("~800k", 8e5),
        ("2e6", 2e6),
        ("50 cents", 0.5),
        (" 12 USD ", 12.0),
    ];
    for (text, value) in typed {
        assert_eq!(Unit::Dollars.read(text), Ok(value), "{text}");
    }
}

#[test]
fn shares_and_times_have_units() {
    assert_eq!(["20%", "20", "0,5 %", "0"].map(|it| Unit::Share.read(it)), [0.2, 0.2, 0.005, 0.0].map(Ok));
    let times = ["20 min", "20m", "1,5 h", "30 Days", "90s", "half an hour", "A day"].map(|it| Unit::Time.read(it));
    assert_eq!(times, [1_200.0, 1_200.0, 5_400.0, 2_592_000.0, 90.0, 1_800.0, 86_400.0].map(Ok));
}

#[test]
fn a_figure_that_is_ambiguous_negative_or_absurd_says_so() {
    let refused = [
        (Unit::Dollars, "1.200", "Do you mean 1,200 or 1.2?"),
        (Unit::Share, "0,5", "Do you mean 0.5% or 50%?"),
        (Unit::Time, "20", "Add a unit: s, min, hours or days."),
        (Unit::Dollars, "-5", "This can’t be negative."),
        (Unit::Dollars, "$−5", "This can’t be negative."),
        (Unit::Dollars, "(1,200)", "This can’t be negative."),
        (Unit::Dollars, "€50", "All amounts are in dollars."),
        (Unit::Share, "120%", "That’s too large. The maximum is 100%."),
        (Unit::Dollars, "1e99", "That’s too large. The maximum is $1,000T."),
    ];
    for (unit, text, message) in refused {
        assert_eq!(unit.read(text).map_err(|it| it.to_string()), Err(message.to_owned()), "{text}");
    }
    for text in ["", "$", "lots", "1,2,3", "12 34", "1.2.3", "5 apples", "NaN", "inf", "<b>1</b>", "1e", "5%", "1,5 0"]
    {
        assert!(matches!(Unit::Dollars.read(text), Err(FigureError::Unreadable { .. })), "{text}");
    }
}

#[test]
fn partitions_must_fit_into_a_year() {
    let typed = [(Assumption::Partitions, "400"), (Assumption::PartitionLength, "2 days")];
    let refused = Business::Cart.assumptions().with_typed(typed);
    assert_eq!(refused, Err((Assumption::PartitionLength, FigureError::LongerThanAYear)));
}

#[test]
fn what_is_written_reads_back_the_same() {
    for unit in [Unit::Dollars, Unit::Count, Unit::Time] {
        for value in [0.0001, 0.1, 1.125, 8.0, 90.0, 1_234.0, 5_400.0, 1_234_567.0, 2_592_000.0, 50e6] {
            let read = unit.read(&unit.write(value)).expect("it is readable");
            assert!((read / value - 1.0).abs() < 1e-9, "{value} as {}", unit.write(value));
        }
    }
    let checkout = Business::Checkout.assumptions();
    let texts: Vec<String> = Assumption::all().map(|it| checkout.text(it)).collect();
    assert_eq!(texts, ["$50M", "5", "20%", "1 hour", "6", "20 min", "50%", "$100", "$1", "0.1%"]);
}

#[test]
fn results_have_two_digits() {
    let costs = [0.0, 0.25, 8.01, 8.5, 376.0, 14_960.0, 999_999.0, 1_760_000.0].map(dollars);
    assert_eq!(costs, ["$0", "$0.25", "$8", "$8.50", "$380", "$15,000", "$1M", "$1.8M"]);
    assert_eq!([528.0, 315e6].map(amount), ["530", "320 million"]);
    assert_eq!([0.405_1, 0.000_123].map(percent), ["41%", "0.012%"]);
    assert_eq!([298.6, 1.04].map(milliseconds), ["299 ms", "1 ms"]);
}
