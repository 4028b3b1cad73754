//! The settings of leaderless replication that scenario files write in their own way: `rules`, `anti_entropy` and `detector`.

use netsplit_protocols::leaderless::node::settings::{COMPARE_INTERVAL, COMPARE_RATE, CONFLICTS};
use netsplit_protocols::leaderless::node::{AntiEntropy, Conflicts, Detector, KeyRule, LeaderlessConfig};
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::Key;
use netsplit_sim::protocol::settings::Setting;

use crate::keys::{Form, Table};
use crate::kinds::{Flag, Length, List, Text, Whole, Yes};
use crate::system::{InFiles, Pick};

impl InFiles for LeaderlessConfig {
    fn table(setting: &Setting<Self>, form: &mut Form<'_, '_>, config: &mut Self) {
        let Setting { key, sentence, .. } = *setting;
        match key {
            "rules" => {
                let rules = List { of: RULE, min: 1, max: 100 };
                config.rules = form.optional(key, rules, sentence).unwrap_or_else(|| config.rules.clone());
            }
            "anti_entropy" => {
                let comparing = form.optional(key, ANTI_ENTROPY, sentence);
                config.anti_entropy = comparing.unwrap_or_else(|| config.anti_entropy.take());
            }
            _ => config.detector = form.optional(key, DETECTOR, sentence).unwrap_or(config.detector),
        }
    }
}

const TIMER: Length = Length { min: SimDuration::from_millis(1), ..Length::ANY };

const RULE: Table<KeyRule> = Table {
    name: "rule of a key",
    heading: "`rules`",
    doc: "A key with a rule of its own.",
    form: |form| {
        let key = form.required("key", Text { min: 1, max: 64 }, "The key.");
        let conflicts = form.required("conflicts", Pick::of(&CONFLICTS), "What becomes of its versions that conflict.");
        Some(KeyRule { key: Key::from(key?.as_str()), conflicts: Conflicts::ALL[conflicts?] })
    },
};

const ANTI_ENTROPY: Table<Option<AntiEntropy>> = Table {
    name: "anti-entropy",
    heading: "`anti_entropy`",
    doc: "How replicas compare what they hold.",
    form: |form| {
        let plain = AntiEntropy::default();
        let is_on = form.or("on", Flag, "Whether they compare at all.", true);
        let interval = form.or("interval", TIMER, COMPARE_INTERVAL, plain.interval);
        let rate = Whole { min: 1, max: 1_000_000_000 };
        let bytes_per_second = form.or("bytes_per_second", rate, COMPARE_RATE, plain.bytes_per_second);
        let doc = "How deep the trees are: 2 to the power of this many leaves.";
        let depths = Whole { min: 0, max: AntiEntropy::DEPTH_MAX };
        let depth = form.or("depth", depths, doc, plain.depth);
        Some(is_on.then_some(AntiEntropy { interval, bytes_per_second, depth }))
    },
};

const DETECTOR: Table<Detector> = Table {
    name: "detector",
    heading: "`detector`",
    doc: "When a silent node is taken for dead: exactly one of these.",
    form: |form| {
        let mut choice = form.choice("a way to suspect");
        let doc = "After so long without news.";
        choice.case("timeout", TIMER, doc, Detector::Timeout);
        let doc = "When a living one would be silent for so long with a chance below ten to the power of minus phi; a thousand times phi.";
        choice.case("phi_milli", Whole { min: 1, max: 100_000 }, doc, Detector::PhiMilli);
        choice.case("off", Yes, "Never: everybody counts as alive.", |()| Detector::Off);
        choice.end()
    },
};
