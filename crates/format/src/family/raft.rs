//! Raft's settings that scenario files write in their own way: `sets` and `text`.

use netsplit_protocols::raft::node::{AppFeatures, RaftConfig};
use netsplit_sim::protocol::Key;
use netsplit_sim::protocol::settings::Setting;

use crate::keys::Form;
use crate::kinds::Flag;
use crate::operation::KEY;
use crate::system::FileConfigurable;

impl FileConfigurable for RaftConfig {
    /// What the state machine supports besides registers. A text implies sets.
    fn table(setting: &Setting<Self>, form: &mut Form<'_, '_>, config: &mut Self) {
        let before = config.apps.take();
        config.apps = if setting.key == "sets" {
            let has_sets = form.with_default(setting.key, Flag, setting.sentence, before.is_some());
            has_sets.then(|| before.unwrap_or_default())
        } else {
            let text = form.optional(setting.key, KEY, setting.sentence).map(|key| Key::from(key.as_str()));
            text.map(|key| AppFeatures { text: Some(key) }).or(before)
        };
    }
}
