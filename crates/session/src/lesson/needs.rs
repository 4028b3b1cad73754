//! Finds the protocol settings that have been changed, but can't have any effect.

use netsplit_protocols::families;
use netsplit_sim::protocol::settings::{Need, Setting, SettingType, Settings};

use super::{Configures, System};

/// What the setting `key` needs, if it has no effect in any of these systems. They are those of one scenario, and only
/// the first one's protocol counts.
#[must_use]
pub fn unmet_need(systems: &[System], key: &str) -> Option<&'static str> {
    macro_rules! of_its_family {
        ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
            match systems.first()? {
                $(System::$Family(_) => {
                    unmet(systems.iter().filter_map(netsplit_protocols::$module::node::$Config::of).collect(), key)
                })+
                System::Other(first) => {
                    let others = systems.iter().filter_map(|it| if let System::Other(it) = it { Some(it) } else { None });
                    first.table().unmet_need(&others.filter(|it| it.name == first.name).collect::<Vec<_>>(), key)
                }
            }
        };
    }
    families!(of_its_family)
}

pub(super) fn unmet<C: Settings>(configs: Vec<C>, key: &str) -> Option<&'static str> {
    let setting = C::SECTIONS.iter().flat_map(|section| section.settings).find(|setting| setting.key == key)?;
    Need::unmet(C::NEEDS, key, configs.iter().filter(|config| is_changed(setting, config)))
}

/// Whether a setting differs from the protocol's default. A table can't be compared, and counts as changed.
fn is_changed<C: Settings>(setting: &Setting<C>, config: &C) -> bool {
    let default = C::default();
    match &setting.value {
        SettingType::Switch(field) => (field.get)(config) != (field.get)(&default),
        SettingType::Number(_, field) => (field.get)(config) != (field.get)(&default),
        SettingType::Span(_, field) => (field.get)(config) != (field.get)(&default),
        SettingType::Choice(_, field) => (field.get)(config) != (field.get)(&default),
        SettingType::Table => true,
    }
}
