//! Random testing of Redlock: its servers and settings. Holders, faults and the verdict are those of all locks.

use netsplit_protocols::redlock::node::RedlockConfig;
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::base::SimDuration;

use crate::draws::{Draws, Topic};
use crate::{Class, Like, Swarmed, Trial, locks};

impl Swarmed for RedlockConfig {
    const PLAINER: &'static [fn(&mut Self)] = &[];

    fn draw(class: Class, seed: u32, like: Like<'_, Self>) -> Scenario {
        let mut draws = Draws::new(class, seed, Topic::Settings);
        let (lock_lease, storage) = (locks::lease(&mut draws), draws.percent(50));
        let config = like.settings(Self { lock_lease, storage, break_it: like.rules().break_it });
        let nodes = draws.pick(&[1, 3, 3, 4, 5]) + u8::from(config.storage);
        locks::draw(class, seed, System::Redlock(config), nodes, &mut draws)
    }

    fn pace(&self) -> SimDuration {
        self.lock_lease
    }

    fn judge(scenario: &Scenario) -> Trial {
        locks::judge(scenario)
    }

    fn granted(scenario: &Scenario) -> u32 {
        locks::granted(scenario)
    }
}
