//! Resharding and transfers under random faults, with all their rules and without each.

use netsplit_load::random::{Subject, violation};
use netsplit_load::{Measure, Simulation};

use crate::total;

#[test]
fn random_faults_break_nothing() {
    for (name, subject, _) in Subject::ALL {
        let mut progress = 0.0;
        for seed in 1..=300 {
            let scenario = subject.draw(seed, &[]);
            assert_eq!(scenario.validate(), Ok(()));
            let run = Simulation::run(scenario);
            assert_eq!(violation(&run), None, "{name}, seed {seed}");
            progress += total(&run, Measure::Commits) + total(&run, Measure::KeysMoved);
        }
        assert!(progress > 3_000.0, "{name} did too little to be tested: {progress}");
    }
}

#[test]
fn every_rule_that_is_switched_off_is_caught() {
    for (_, subject, _) in Subject::ALL {
        for rule in subject.rules() {
            let caught =
                (1..=1_000).find_map(|seed| Some((seed, violation(&Simulation::run(subject.draw(seed, &[rule])))?)));
            println!("{rule:?}: {caught:?}");
            assert!(caught.is_some(), "{rule:?}");
        }
    }
}
