//! A small program written against the first release, which must keep compiling and running.

use netsplit::base::SimTime;
use netsplit::check::{Completion, Model, Observed, OpRequest, OpResponse, Setup, linearizable};
use netsplit::lesson::format;
use netsplit::session::{Session, run_scenario};

#[test]
fn a_program_runs_a_scenario_steers_it_and_judges_a_history() {
    let source = include_bytes!("../../assets/scenarios/minority-cut.toml");
    let scenario = format::parse(source, "minority-cut.toml", None).expect("the scenario is valid");
    let report = run_scenario(&scenario, scenario.seed, scenario.until, |_| true);
    assert!(report.is_good(), "{:?}", report.claims);

    let mut session = Session::new(&scenario, scenario.seed).expect("the scenario is sound");
    session.seek(scenario.until);
    session.seek(SimTime::ZERO);
    session.seek(scenario.until);
    assert_eq!(session.cluster().trace_hash(), report.trace_hash);

    let mut seen = Observed::new();
    let write = seen.invoke(1, None, OpRequest::Write(1.into()));
    seen.complete(write, Completion::Ok(OpResponse::Done));
    let read = seen.invoke(2, None, OpRequest::Read);
    seen.complete(read, Completion::Ok(OpResponse::Value(2.into())));
    assert!(linearizable(&seen, &Setup::new(Model::Any)).is_violated(), "nobody has written 2");
}
