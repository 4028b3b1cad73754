//! Reads the opening balances and the list of channels from a file.

use netsplit_format::keys::Form;
use netsplit_format::kinds::{Integer, LinkName, List};
use netsplit_format::system::FileConfigurable;
use netsplit_session::lesson::Scenario;
use netsplit_sim::protocol::settings::Setting;
use netsplit_view::space_time::Bank;

use super::{Channels, SnapshotConfig};

const NODES_MAX: usize = Scenario::NODES_MAX as usize;

impl FileConfigurable for SnapshotConfig {
    fn table(setting: &Setting<Self>, form: &mut Form<'_, '_>, config: &mut Self) {
        let Setting { key, sentence, .. } = *setting;
        if key == "balances" {
            let list = List { of: Integer { min: 0, max: Bank::BALANCE_MAX }, min: 1, max: NODES_MAX };
            config.balances = form.optional(key, list, sentence).unwrap_or_else(|| config.balances.clone());
            return;
        }
        let list = List { of: LinkName, min: 1, max: NODES_MAX * (NODES_MAX - 1) };
        let Some(links) = form.optional(key, list, sentence) else { return };
        let ends = links.iter().flat_map(|link| link.directed()).map(|(from, to)| from.node().zip(to.node()));
        config.channel_list = ends.flatten().collect();
        netsplit_sim::base::sort(&mut config.channel_list);
        config.channel_list.dedup();
        if config.channels != Channels::Listed && form.table().is_some_and(|table| table.get("channels").is_some()) {
            form.problem("channels", "`channel_list` already says which channels there are: remove one of the two");
        }
        config.channels = Channels::Listed;
    }
}
