//! The formulas, against two examples that were worked out separately.

use netsplit_cost::{Assumption, Assumptions, Business, ByKind, Cost, Kind, Measured, cheapest, price};

const PC_EL: usize = 1;
const PA_EL: usize = 3;

/// PC/EC, PC/EL, PA/EC and PA/EL on five continents.
pub(crate) fn designs() -> [ByKind<Measured>; 4] {
    let measured = |[failing, outage_s, conflicting, window_s, latency_ms]: [f64; 5]| Measured {
        failing,
        outage_s,
        discarded_s: 0.0,
        conflicting,
        unwritten: 0.0,
        window_s,
        latency_ms,
    };
    [
        ([0.40, 1.0, 0.0, 0.0, 297.0], [0.40, 1.0, 0.0, 0.0, 299.0]),
        ([0.49, 0.0, 0.0, 0.0, 117.0], [0.0, 0.0, 0.39, 0.032, 1.0]),
        ([0.22, 0.7, 0.25, 0.06, 387.0], [0.0, 1.4, 0.44, 0.0, 230.0]),
        ([0.0, 0.0, 0.49, 0.08, 1.0], [0.0, 0.0, 0.50, 0.085, 1.0]),
    ]
    .map(|(writes, reads)| ByKind { writes: measured(writes), reads: measured(reads) })
}

/// The checkout that was worked out, in which a lost write costs $50.
pub(crate) fn checkout() -> Assumptions {
    Business::Checkout.assumptions().with(Assumption::LostWrite, 50.0)
}

fn costs(assumed: &Assumptions) -> Vec<Cost> {
    price(&designs().map(|it| it.scaled(assumed)), assumed)
}

fn parts(cost: &Cost) -> [f64; 3] {
    [cost.failed, cost.wrong, cost.slow].map(f64::round)
}

#[test]
fn a_checkout_is_cheapest_with_consistent_writes() {
    let assumed = checkout();
    let costs = costs(&assumed);
    assert_eq!(cheapest(&costs), Some(PC_EL));
    assert_eq!(parts(&costs[PC_EL]), [560.0, 2_800.0, 11_600.0]);
    let ByKind { writes, reads } = costs[PA_EL].wrong_requests;
    assert_eq!([writes.in_partitions, writes.normally, reads.total()].map(f64::round), [528.0, 700.0, 5_129.0]);
    assert_eq!(
        costs.iter().map(|it| it.total().round()).collect::<Vec<_>>(),
        [151_090.0, 14_960.0, 172_066.0, 66_517.0]
    );
    let even = costs[PC_EL].break_even(&costs[PA_EL], Kind::Write, &assumed).expect("there is one");
    assert!((even - 8.01).abs() < 0.005, "{even}");
}

#[test]
fn a_cart_is_cheapest_with_ap() {
    let assumed = Business::Cart.assumptions();
    let costs = costs(&assumed);
    assert_eq!(cheapest(&costs), Some(PA_EL));
    assert_eq!(parts(&costs[PC_EL]), [1_400.0, 10.0, 29_000.0]);
    let ByKind { writes, reads } = costs[PA_EL].wrong_requests;
    assert_eq!([writes.total(), reads.total(), costs[PA_EL].total()].map(f64::round), [179.0, 187.0, 376.0]);
    let even = costs[PA_EL].break_even(&costs[PC_EL], Kind::Write, &assumed).expect("there is one");
    assert!((even - 169.9).abs() < 0.05, "{even}");
}

#[test]
fn a_harm_that_is_never_acceptable_rules_out_the_designs_that_have_it() {
    let never = |writes, reads| costs(&Assumptions { never: ByKind { writes, reads }, ..Business::Cart.assumptions() });
    assert_eq!(cheapest(&never(true, false)), Some(PC_EL));
    assert_eq!(cheapest(&never(false, true)), Some(0));
    assert_eq!(cheapest(&never(true, true)[1..]), None);
}
