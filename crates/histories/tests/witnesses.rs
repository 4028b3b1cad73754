//! A witness is a proof: none is found in a valid history, and a second search confirms those that are found.

use netsplit_check::{OpRequest, Verdict, linearizable};
use netsplit_histories::witness::{self, SHORT};

use crate::generated::{DataType, Dice};
use crate::naive::has_no_order;

const SELECTIONS_PER_HISTORY: usize = 25;

fn assert_no_false_proofs(selections_per_type: usize) {
    for data_type in DataType::ALL {
        let (setup, mut selections, mut fooled) = (data_type.setup(), 0, 0);
        for seed in 0.. {
            let dice = &mut Dice(seed);
            let observed = data_type.history(dice, false);
            assert!(linearizable(&observed, &setup).is_satisfied(), "{data_type:?}, seed {seed}");
            let completed =
                Vec::from_iter((0..observed.ops().len()).filter(|at| observed.ops()[*at].response().is_some()));
            for _ in (0..SELECTIONS_PER_HISTORY).filter(|_| !completed.is_empty()) {
                let (first, reach) = (dice.below(completed.len()), 2 + dice.below(10));
                let mut core = Vec::from_iter(
                    (0..=dice.below(6)).map(|_| completed[(first + dice.below(reach)) % completed.len()]),
                );
                core.sort_by_key(|op| observed.ops()[*op].returned());
                core.dedup();
                let (aspect, is_from_start) = (data_type.aspect(dice), dice.below(3) == 0);
                assert!(
                    !witness::proves(&observed, &setup, &core, aspect, is_from_start),
                    "{data_type:?}, seed {seed}: {core:?}"
                );
                fooled += usize::from(linearizable(&observed.only(|at| core.contains(&at)), &setup).is_violated());
                selections += 1;
            }
            if selections >= selections_per_type {
                break;
            }
        }
        println!("{data_type:?}: {selections} selections, of which deleting the rest would call {fooled} a violation");
        assert!(fooled > selections / 10, "{data_type:?}: the selections are too tame to test anything");
    }
}

#[test]
fn no_selection_from_a_valid_history_is_called_a_proof() {
    assert_no_false_proofs(4_000);
}

#[test]
#[ignore = "slow: a million selections"]
fn none_of_a_million_selections_from_valid_histories_is_called_a_proof() {
    assert_no_false_proofs(125_000);
}

#[test]
fn a_second_search_confirms_the_witnesses_of_every_data_type() {
    for data_type in DataType::ALL {
        let (setup, mut violations, mut short) = (data_type.setup(), 0, 0);
        for seed in 0..300 {
            let observed = data_type.history(&mut Dice(seed), true);
            let Verdict::Violated(violation) = linearizable(&observed, &setup) else { continue };
            violations += 1;
            let Some(found) = witness::find(&observed, &setup, &violation).filter(|it| it.size() <= SHORT) else {
                continue;
            };
            let starts = if found.is_from_start {
                Vec::from_iter(setup.initial.clone())
            } else {
                data_type.starts(&observed, &found.core)
            };
            // A counter's bounds also rely on every add that was acknowledged before the read.
            let is_summed = |op: &usize| {
                let (add, read) = (&observed.ops()[*op], &observed.ops()[found.core[0]]);
                found.is_from_start && matches!(add.ask, OpRequest::Add(_)) && add.precedes(read)
            };
            let core = Vec::from_iter((0..observed.ops().len()).filter(is_summed).chain(found.core.clone()));
            assert!(
                has_no_order(&observed, &core, found.is_from_start, &starts),
                "{data_type:?}, seed {seed}: {found:?}"
            );
            assert!(witness::proves(&observed, &setup, &found.core, found.aspect, found.is_from_start));
            short += 1;
        }
        println!("{data_type:?}: {short} of {violations} violations have a short witness");
        assert!(violations >= 20 && short * 3 >= violations * 2, "{data_type:?}: {short} of {violations}");
    }
}

#[test]
fn the_second_search_finds_an_order_where_there_is_one() {
    for (data_type, seed) in DataType::ALL.into_iter().flat_map(|it| (0..20).map(move |seed| (it, seed))) {
        let observed = data_type.history(&mut Dice(seed), false);
        let core = Vec::from_iter((0..observed.ops().len()).filter(|at| observed.ops()[*at].response().is_some()));
        let starts = Vec::from_iter(data_type.setup().initial);
        assert!(core.is_empty() || !has_no_order(&observed, &core, true, &starts), "{data_type:?}, seed {seed}");
    }
}
