//! Networks with matching timeouts: the rows of `assets/networks.tsv`. Its columns are settings, by their keys in scenario
//! files. The values are written as users enter them on the page; a hyphen joins the ends of a span.

use netsplit_session::lesson::Scenario;

use super::{SettingField, on_map};

/// The table of network presets: one row of delay and timeout settings for each kind of network.
const PRESETS_TSV: &str = include_str!("../../../../assets/networks.tsv");

/// A kind of network that the user can select, with message delays and the timeouts that suit them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NetworkPreset {
    pub name: &'static str,
    /// The preset's setting values, separated by tabs.
    values: &'static str,
    /// Whether the nodes are placed in regions, which then determine the delays.
    is_map: bool,
}

/// The rows of the network preset table, each split into its first cell and the rest.
fn rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    PRESETS_TSV.lines().filter_map(|row| row.split_once('\t'))
}

/// The keys of the settings in the columns of the network preset table.
pub(super) fn column_keys() -> impl Iterator<Item = &'static str> {
    rows().next().into_iter().flat_map(|(_, keys)| keys.split('\t'))
}

/// All network presets: one for each row of the table, plus one that places the nodes on the world map.
pub fn presets() -> impl Iterator<Item = NetworkPreset> {
    let networks = || rows().skip(1).map(|(name, values)| NetworkPreset { name, values, is_map: false });
    // Across oceans, the timeouts of the slowest network fit.
    let map = networks().last().map(|slowest| NetworkPreset { name: "On a map", is_map: true, ..slowest });
    networks().chain(map)
}

impl NetworkPreset {
    /// Applies it to a scenario: to the links between nodes and to clients, and to those of the settings that its system has.
    pub fn apply(self, scenario: &mut Scenario) {
        let all: Vec<SettingField> = SettingField::all(&scenario.system).collect();
        for (key, value) in column_keys().zip(self.values.split('\t')) {
            let ends = all.iter().filter(|setting| setting.setting.key() == key);
            for (setting, text) in ends.zip(value.split('-')) {
                setting.set(scenario, text).expect("a test puts every row into every system");
            }
        }
        scenario.world.network.to_clients.delay = scenario.world.network.between_nodes.delay;
        if self.is_map {
            on_map::place_in_regions(scenario, &[]);
        } else {
            on_map::clear_regions(scenario);
        }
    }

    /// Whether the scenario already matches this preset.
    #[must_use]
    pub fn is_applied(self, scenario: &Scenario) -> bool {
        let mut set = scenario.clone();
        self.apply(&mut set);
        set == *scenario
    }
}
