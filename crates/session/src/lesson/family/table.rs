//! A family's [`Settings`], without the type of its configuration.

use std::marker::PhantomData;

use netsplit_sim::protocol::settings::{Consequence, Section, Setting, Settings};
use netsplit_sim::protocol::{Class, Key, LockPolicy, Role};

use super::FamilyConfig;
use crate::lesson::{needs, system};

/// The constants of [`Settings`].
#[derive(Clone, Copy)]
pub(in crate::lesson) struct Constants {
    pub(in crate::lesson) title: &'static str,
    pub(in crate::lesson) roles: &'static [Role],
    pub(in crate::lesson) has_sessions: bool,
    pub(in crate::lesson) has_levels: bool,
    pub(in crate::lesson) changes_members: bool,
}

/// What [`System`](crate::lesson::System) asks of the family. Each method answers the one of the same name there.
pub(in crate::lesson) trait SettingsTable: Sync {
    fn constants(&self) -> Constants;
    fn rules(&self) -> Vec<&'static str>;
    fn rule_label(&self, rule: &str) -> Option<&'static str>;
    fn cost(&self, rule: &str) -> Consequence;
    fn switch_off(&self, config: &mut FamilyConfig, rule: &str) -> bool;
    fn switched_off(&self, config: &FamilyConfig) -> Vec<&'static str>;
    fn has_text_at(&self, config: &FamilyConfig, key: &Key) -> bool;
    fn locks(&self, config: &FamilyConfig) -> Option<LockPolicy>;
    fn has_elections(&self, config: &FamilyConfig) -> bool;
    fn class(&self, config: &FamilyConfig, nodes: u8) -> Option<Class>;
    fn problems(&self, config: &FamilyConfig, nodes: u8) -> Vec<(&'static str, &'static str)>;
    fn invalid_entry<'c>(&self, config: &'c FamilyConfig) -> Option<&'c str>;
    fn unmet_need(&self, configs: &[&FamilyConfig], key: &str) -> Option<&'static str>;
}

/// The table of the configuration `C`.
pub(super) struct TableOf<C>(PhantomData<fn() -> C>);

impl<C> TableOf<C> {
    pub(super) const NEW: Self = Self(PhantomData);
}

impl<C: Settings> SettingsTable for TableOf<C> {
    fn constants(&self) -> Constants {
        Constants {
            title: C::NAME,
            roles: C::ROLES,
            has_sessions: C::HAS_SESSIONS,
            has_levels: C::HAS_LEVELS,
            changes_members: C::CHANGES_MEMBERS,
        }
    }

    fn rules(&self) -> Vec<&'static str> {
        C::RULES.iter().map(|rule| rule.key).collect()
    }

    fn rule_label(&self, rule: &str) -> Option<&'static str> {
        C::RULES.iter().find(|it| it.key == rule).map(|it| it.name)
    }

    fn cost(&self, rule: &str) -> Consequence {
        C::cost(rule)
    }

    fn switch_off(&self, config: &mut FamilyConfig, rule: &str) -> bool {
        let mut typed = config.typed::<C>();
        let is_rule = system::switch_off(&mut typed, rule);
        *config = FamilyConfig::new(&config.name, &typed);
        is_rule
    }

    fn switched_off(&self, config: &FamilyConfig) -> Vec<&'static str> {
        system::switched_off(&config.typed::<C>())
    }

    fn has_text_at(&self, config: &FamilyConfig, key: &Key) -> bool {
        config.typed::<C>().has_text_at(key)
    }

    fn locks(&self, config: &FamilyConfig) -> Option<LockPolicy> {
        config.typed::<C>().locks()
    }

    fn has_elections(&self, config: &FamilyConfig) -> bool {
        config.typed::<C>().has_elections()
    }

    fn class(&self, config: &FamilyConfig, nodes: u8) -> Option<Class> {
        config.typed::<C>().class(nodes)
    }

    fn problems(&self, config: &FamilyConfig, nodes: u8) -> Vec<(&'static str, &'static str)> {
        config.typed::<C>().problems(nodes)
    }

    fn invalid_entry<'c>(&self, config: &'c FamilyConfig) -> Option<&'c str> {
        config.invalid_entry::<C>()
    }

    fn unmet_need(&self, configs: &[&FamilyConfig], key: &str) -> Option<&'static str> {
        needs::unmet(configs.iter().map(|config| config.typed::<C>()).collect(), key)
    }
}

/// Stands in for a family that this program doesn't have. A scenario with it can be described, but not run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct NotInstalled;

impl Settings for NotInstalled {
    const NAME: &'static str = "an unknown protocol";
    const ABOUT: &'static str = "";
    const SECTIONS: &'static [Section<Self>] = &[];
    const RULES: &'static [Setting<Self>] = &[];
    const ROLES: &'static [Role] = &[];

    fn problems(&self, _: u8) -> Vec<(&'static str, &'static str)> {
        Vec::new()
    }

    fn cost(_: &str) -> Consequence {
        Consequence::Writes
    }

    fn class(&self, _: u8) -> Option<Class> {
        None
    }
}
