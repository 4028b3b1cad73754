//! A setting that is said to have no effect changes no random run.

use std::collections::BTreeSet;

use netsplit_protocols::families;
use netsplit_session::lesson::needs::unmet_need;
use netsplit_session::lesson::{Configures, Scenario};
use netsplit_sim::base::{SimDuration, TimeSpan};
use netsplit_sim::protocol::settings::{Setting, SettingType};
use netsplit_swarm::{FaultClass, draw_for, try_scenario};

/// The configuration with another value for a setting. `turn` chooses among the values.
fn changed<C: Clone>(config: &C, setting: &Setting<C>, turn: u32) -> C {
    let mut it = config.clone();
    match &setting.value {
        SettingType::Switch(field) => (field.set)(&mut it, !(field.get)(config)),
        SettingType::Number(limits, field) => {
            let value = (field.get)(config)
                .map_or([1, 100_000][turn as usize % 2], |it| [it / 2, it * 2 + 1][turn as usize % 2]);
            (field.set)(&mut it, Some(value.clamp(limits.min, limits.max)));
        }
        SettingType::Span(_, field) => {
            let TimeSpan { min, max } = (field.get)(config);
            (field.set)(&mut it, TimeSpan { min, max: SimDuration(max.0 * 2) });
        }
        SettingType::Choice(options, field) => {
            (field.set)(&mut it, ((field.get)(config) + 1 + turn as usize % (options.len() - 1)) % options.len())
        }
        SettingType::Table => {}
    }
    it
}

fn check<C: Configures>(seeds: u32) {
    let (mut checked, mut wrong) = (BTreeSet::new(), BTreeSet::new());
    let all = || C::SECTIONS.iter().flat_map(|section| section.settings);
    let needy = || all().filter(|setting| C::NEEDS.iter().any(|need| need.keys.contains(&setting.key)));
    for seed in 0..seeds {
        let mut scenario = draw_for(&C::default().into(), FaultClass::Safe, seed);
        let drawn = C::of(&scenario.system).expect("it runs this protocol");
        // The swarm favours settings that work, so some seeds start from the defaults, or change one at random.
        let other = all().nth(seed as usize / 4 % all().count()).expect("there are settings");
        let start = if seed.is_multiple_of(2) { drawn } else { C::default() };
        let base = if seed % 4 < 2 { start } else { changed(&start, other, seed / 7) };
        scenario.system = base.clone().into();
        let mut hash = None;
        for setting in needy().filter(|_| scenario.problems().is_empty()) {
            let variant = Scenario { system: changed(&base, setting, seed).into(), ..scenario.clone() };
            if variant.problems().is_empty() && unmet_need(std::slice::from_ref(&variant.system), setting.key).is_some()
            {
                checked.insert(setting.key);
                let hash = *hash.get_or_insert_with(|| try_scenario(&scenario).fingerprint);
                wrong.extend((try_scenario(&variant).fingerprint != hash).then_some((setting.key, seed)));
            }
        }
    }
    assert_eq!(wrong, BTreeSet::new(), "{}: these have an effect", C::NAME);
    let declared: BTreeSet<&str> = C::NEEDS.iter().flat_map(|need| need.keys).copied().collect();
    assert_eq!(checked, declared, "{}: some were never tried", C::NAME);
}

#[test]
#[ignore = "slow: runs many seeds"]
fn a_setting_that_is_warned_about_changes_nothing() {
    macro_rules! check_all {
        ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
            $(check::<netsplit_protocols::$module::node::$Config>(400);)+
        };
    }
    families!(check_all);
}
