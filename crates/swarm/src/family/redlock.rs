//! Random testing of Redlock: its nodes and settings. The clients, faults and checks are shared by all lock services.

use netsplit_protocols::redlock::node::RedlockConfig;
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::base::SimDuration;

use crate::draws::{DrawTopic, Draws};
use crate::{ConfigTemplate, FaultClass, Fuzzable, Trial, locks};

impl Fuzzable for RedlockConfig {
    const SIMPLIFICATIONS: &'static [fn(&mut Self)] = &[];

    fn draw(class: FaultClass, seed: u32, template: ConfigTemplate<'_, Self>) -> Scenario {
        let mut draws = Draws::new(class, seed, DrawTopic::Settings);
        let (lock_lease, storage) = (locks::draw_lease(&mut draws), draws.percent(50));
        let config = template.resolve(Self { lock_lease, storage, break_it: template.config().break_it });
        let nodes = draws.pick(&[1, 3, 3, 4, 5]) + u8::from(config.storage);
        locks::draw(class, seed, System::Redlock(config), nodes, &mut draws)
    }

    fn time_scale(&self) -> SimDuration {
        self.lock_lease
    }

    fn judge(scenario: &Scenario) -> Trial {
        locks::judge(scenario)
    }

    fn assumption_bits(scenario: &Scenario) -> u32 {
        locks::assumption_bits(scenario)
    }
}
