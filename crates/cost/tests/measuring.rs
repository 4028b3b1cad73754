//! Measuring a cluster, and predicting long partitions from short ones.

use std::sync::LazyLock;

use netsplit_cost::measure::{Cluster, ClusterError, Column, Counts, Experiment, Partition, Survey, Traffic};
use netsplit_cost::{Assumptions, Business, Estimate, Inputs, Kind, cell};
use netsplit_guide::story::HOME_SCENARIO;
use netsplit_session::lesson::{Priced, Scenario, current_sites, move_command, region, region_links};
use netsplit_session::session::{RunRecord, ScenarioRef, Session, link};
use netsplit_sim::base::{Distribution, Moment, NodeId, SimDuration};
use netsplit_sim::protocol::Class;
use netsplit_test_assets::scenario;

/// The playground's cluster under all four classes.
pub(crate) static HOME: LazyLock<Survey> = LazyLock::new(|| measured(&scenario(HOME_SCENARIO)));

fn measured(scenario: &Scenario) -> Survey {
    let cluster = Cluster::of(scenario, None).expect("it can run");
    Survey::new(cluster, &Class::ALL).completed().expect("it can be measured")
}

fn in_regions(regions: &[&str]) -> Scenario {
    let mut it = scenario(HOME_SCENARIO);
    (it.world.nodes, it.world.clients, it.claims, it.counter) = (regions.len() as u8, Vec::new(), Vec::new(), None);
    it.world.regions = (1..).zip(regions).map(|(node, id)| (NodeId(node).into(), (*id).to_owned())).collect();
    it.world.network.rules = region_links(&it.world.regions);
    it
}

fn with_delay(nodes: u8, delay: SimDuration) -> Scenario {
    let mut it = in_regions(&[]);
    (it.world.nodes, it.world.network.between_nodes.delay) = (nodes, Distribution::Constant(delay));
    it
}

#[test]
fn each_class_has_the_harms_of_its_trade_off() {
    assert_eq!(HOME.cluster.description(), "5 nodes in Virginia, Frankfurt, Tokyo, Sydney and São Paulo");
    let row =
        |design: usize| Column::ALL.map(|column| cell(&HOME.measured(design).expect("it is complete"), column).text());
    assert_eq!(
        [0, 1, 2, 3].map(row),
        [
            ["40% of requests", "None", "246 ms"],
            ["40% of writes, 7% of reads", "up to 35% of reads", "258 ms to write, 25 ms to read"],
            ["43% of requests", "190 ms of writes lost, at a failover", "119 ms"],
            ["None", "up to 51% of requests", "3 ms to write, 1 ms to read"],
        ]
    );
}

#[test]
fn the_first_runs_give_a_provisional_price_but_no_verdict() {
    let mut survey = Survey::new(HOME.cluster.clone(), &Class::ALL);
    let mut order: Vec<usize> = survey.order().collect();
    for run in &order[..3] {
        survey.record(*run, survey.experiment(*run).run().expect("it runs"));
    }
    let [early, last] = [&survey, &*HOME].map(|it| Estimate::new(it, Inputs::default(), Priced::Everything));
    assert_eq!((&early.classes[..], early.verdict(), survey.measured(3)), (&Class::ALL[3..], None, None));
    assert!((early.costs[0].total() / last.costs[3].total() - 1.0).abs() < 0.1, "{early:?}");
    order.sort_unstable();
    assert!(order.into_iter().eq(0..survey.run_count()));
}

#[test]
fn a_measurement_opens_the_run_that_was_measured() {
    for (design, column) in [(0, Column::Failed), (1, Column::Latency), (2, Column::Wrong), (3, Column::Wrong)] {
        let fragment = HOME.example(design, column).and_then(|run| HOME.link(run)).expect("the run has finished");
        assert!(fragment.len() < link::LINK_MAX, "{} characters", fragment.len());
        let record = link::decode(&fragment).expect("it is a link");
        let ScenarioRef::Inline(scenario) = &record.scenario else { panic!("it has its scenario") };
        assert_eq!(scenario.system.class(5), Some(Class::ALL[design]));
        assert_eq!(Session::replay(scenario, &record).expect("it replays").trace_hash(), record.hash);
    }
}

#[test]
fn a_node_is_measured_where_the_user_has_moved_it() {
    let before = in_regions(&["virginia", "frankfurt", "tokyo"]);
    let london = region("london").expect("it is a region").site();
    let moved = move_command(NodeId(3).into(), london, &current_sites(&before.world, &[]));
    let run = RunRecord { commands: vec![(Moment::default(), moved.into())], applied: 1, ..RunRecord::default() };
    let after = in_regions(&["virginia", "frankfurt", "london"]);
    assert_eq!(Cluster::of(&before, Some(&run)), Cluster::of(&after, None));
    assert_ne!(Cluster::of(&before, None), Cluster::of(&after, None));
}

#[test]
fn small_and_broken_clusters_say_what_they_lack() {
    assert_eq!(Cluster::of(&in_regions(&["tokyo"]), None), Err(ClusterError::OneNode));
    let pair = Cluster::of(&in_regions(&["tokyo", "london"]), None).expect("it can run");
    assert_eq!(
        Survey::new(pair, &Class::ALL).classes.iter().map(|it| it.name()).collect::<Vec<_>>(),
        ["PC/EC", "PC/EL", "PA/EL"]
    );
    let slow = Cluster::of(&with_delay(3, SimDuration::from_secs(4)), None).expect("it can run");
    assert_eq!(Survey::new(slow, &Class::ALL).completed(), Err(ClusterError::Unhealthy(Class::ALL[0])));
}

/// Compares what the formulas predict for one partition with the mean of partitions of that length, one for each minority.
fn assert_predicts(scenario: &Scenario, length_s: u64, traffic: Traffic) {
    let (survey, rate) = (measured(scenario), f64::from(traffic.requests_per_s));
    let assumed = Assumptions {
        requests_per_s: rate,
        write_share: 0.5,
        write_interval_s: traffic.write_interval_s(),
        partitions: 1.0,
        partition_s: length_s as f64,
        ..Business::Checkout.assumptions()
    };
    let estimate = Estimate::new(&survey, Inputs { assumed, ..Inputs::default() }, Priced::Everything);
    let nodes = survey.cluster.nodes();
    let mut misses = Vec::new();
    for (class, cost) in estimate.classes.iter().zip(&estimate.costs) {
        let run = |first| {
            let partition = Partition { first: NodeId(first), length: SimDuration::from_secs(length_s) };
            Experiment::partitioned(&survey.cluster, *class, traffic, partition, 100 + u32::from(first))
                .run()
                .expect("it runs")
                .counts
        };
        let runs: Vec<_> = (1..=nodes).map(run).collect();
        let total = |kind: Kind| runs.iter().fold(Counts::default(), |sum, it| sum + it[kind]);
        let figures = [
            (
                "failed requests",
                cost.failed_share * rate * assumed.partition_s,
                (total(Kind::Write) + total(Kind::Read)).failed,
            ),
            ("lost writes", cost.wrong_requests.writes.in_partitions, total(Kind::Write).wrong),
            ("stale reads", cost.wrong_requests.reads.in_partitions, total(Kind::Read).wrong),
        ];
        for (name, predicted, counted) in figures {
            let mean = f64::from(counted) / f64::from(nodes);
            let line = format!(
                "{}, {class}, {name}: predicted {predicted:.1}, simulated {mean:.1}",
                survey.cluster.description()
            );
            println!("{line}");
            // A failover discards only a write or two at this rate, so their count is mostly noise. The memo says so.
            let tolerance = mean * if name == "lost writes" && class.name() == "PA/EC" { 0.5 } else { 0.15 };
            misses.extend(((predicted - mean).abs() > tolerance).then_some(line));
        }
    }
    assert_eq!(misses, [""; 0]);
}

/// Twenty minutes, in which each record is written once an hour.
fn assert_predicts_a_checkout(scenario: &Scenario) {
    assert_predicts(scenario, 1_200, Traffic { requests_per_s: 20, records: 36_000 });
}

#[test]
#[ignore = "slow: partitions of twenty minutes"]
fn short_runs_predict_long_partitions_on_three_continents() {
    assert_predicts_a_checkout(&in_regions(&["virginia", "london", "tokyo"]));
}

#[test]
#[ignore = "slow: partitions of twenty minutes"]
fn short_runs_predict_long_partitions_in_one_data_centre() {
    assert_predicts_a_checkout(&with_delay(4, SimDuration(500)));
}

#[test]
#[ignore = "slow: partitions of twenty minutes"]
fn short_runs_predict_long_partitions_of_seven_nodes() {
    assert_predicts_a_checkout(&in_regions(&[
        "frankfurt",
        "london",
        "virginia",
        "washington",
        "pune",
        "dubai",
        "tokyo",
    ]));
}
