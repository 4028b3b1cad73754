//! Key popularity and placement against their closed forms.

use netsplit_load::keys::{shard_shares, share_moved};
use netsplit_load::settings::Placement;
use netsplit_load::{Action, Measure, Settings};

use crate::{assert_near, run, server, total};

fn many_keys(placement: Placement) -> Settings {
    Settings { placement, keys: 100_000, virtual_nodes: 1_024, ..Settings::default() }
}

#[test]
fn a_new_shard_moves_most_keys_under_mod_n_and_only_its_own_on_a_ring() {
    for shards in [3, 4, 10] {
        let fair = 1.0 / f64::from(shards + 1);
        assert_near(share_moved(&many_keys(Placement::Modulo), shards, shards + 1), 1.0 - fair, 1.0);
        let ring = many_keys(Placement::Ring);
        // One ring's share has a deviation of 3 % with this many virtual nodes.
        assert_near(share_moved(&ring, shards, shards + 1), fair, 9.0);
        assert_near(share_moved(&ring, shards, shards + 1), shard_shares(&ring, shards + 1)[shards as usize], 0.001);
    }
    assert_near(share_moved(&many_keys(Placement::Modulo), 4, 8), 0.5, 1.0);
}

#[test]
fn a_run_moves_exactly_those_keys_and_loses_nothing() {
    for placement in [Placement::Modulo, Placement::Ring] {
        let settings = Settings { placement, shards: 4, rate: 200, ..Settings::default() };
        let run = run(settings, 40, &[(10, Action::AddShard)]);
        assert_near(total(&run, Measure::KeysMoved), 1e3 * share_moved(&settings, 4, 5), 0.001);
        assert_eq!((total(&run, Measure::Failed), run.audit()), (0.0, Some(Default::default())));
    }
}

#[test]
fn the_hottest_key_gets_its_zipf_share() {
    for zipf in [700, 1_200] {
        let run =
            run(Settings { zipf, keys: 50, shards: 50, placement: Placement::RoundRobin, ..server(2_000) }, 50, &[]);
        let hottest: u32 = run.samples().iter().map(|sample| sample.shards[0].counts.requests).sum();
        let weights: f64 = (1..=50).map(|rank| libm::pow(rank.into(), -f64::from(zipf) / 1e3)).sum();
        assert_near(f64::from(hottest) / 50.0 / total(&run, Measure::Calls), 1.0 / weights, 2.5);
    }
}
