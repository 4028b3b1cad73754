//! The parts of an application, as interview questions write them.

use netsplit_load::LoadScenario;
use netsplit_load::application::{AppSetting, AppSettings, Fault, Site};
use netsplit_session::lesson::System;
use netsplit_sim::base::{SimDuration, SimTime};

use super::setting::ValueOf;
use crate::keys::{FieldKind, TableDef, TomlItem};
use crate::kinds::{DurationKind, Integer, Percent, RegionName, Text, TrueOnly};
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};
use crate::system::SYSTEM;

const LENGTH: DurationKind = DurationKind { min: SimDuration::ZERO, max: LoadScenario::FAULT_MAX };

/// Some settings of an application, with new values.
pub const APP_CHANGES: TableDef<Vec<(AppSetting, u64)>> = TableDef {
    name: "app",
    heading: "`app`",
    doc: "What users do, and how the application serves them.",
    form: |form| {
        let (defaults, mut changes) = (AppSettings::default(), Vec::new());
        for &setting in AppSetting::ALL {
            let about = setting.describe();
            let value = form.with_default(about.key, ValueOf(about.kind), about.sentence, defaults.get(setting));
            changes.extend(form.table().and_then(|table| table.get(about.key)).map(|_| (setting, value)));
        }
        Some(changes)
    },
};

/// What a shard runs. A known database has its settings for three nodes.
pub struct ShardSystem;

impl FieldKind for ShardSystem {
    type Value = System;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<System> {
        reader.names.nodes = 3;
        SYSTEM.read(item, reader)
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        SYSTEM.describe(schema)
    }
}

pub const SITE: TableDef<Site> = TableDef {
    name: "site",
    heading: "a site",
    doc: "A place with application servers.",
    form: |form| {
        let name = form.required("name", Text { min: 1, max: 12 }, "Its name on the stage.");
        let doc = "Its region. Without one, its links have the `network_delay` of `load`.";
        let region = form.optional("region", RegionName, doc);
        let users_in = form.optional("users_in", RegionName, "The region of its users, if they are somewhere else.");
        Some(Site { name: name?, region, users_in })
    },
};

pub const FAULT: TableDef<(SimTime, Fault)> = TableDef {
    name: "fault of a trial",
    heading: "a fault",
    doc: "One fault, or one step of a migration.",
    form: |form| {
        let time = form.required("time", LENGTH, "When it happens.");
        let mut choice = form.choice("a fault");
        let doc = "This many writes commit, but their replies are lost.";
        choice.case("lose_replies", Integer { min: 1, max: 1_000 }, doc, Fault::LoseReplies);
        choice.case(
            "lag",
            LENGTH,
            "Delays everything that the leaders send to other nodes, except read replicas.",
            Fault::Lag,
        );
        let doc = "Cuts off the site with this number, counted from 1.";
        choice.case("partition", Integer { min: 1, max: 3 }, doc, |site: u8| Fault::Partition(site - 1));
        let doc = "The links between nodes lose this share of their messages.";
        choice.case("lose_messages", Percent::CHANCE, doc, Fault::LoseMessages);
        let doc = "A job with this much work makes the read replicas fall behind by a second each second.";
        choice.case("batch_job", LENGTH, doc, Fault::BatchJob);
        let doc = "Reads the old database, and writes that snapshot to the new one this much later.";
        choice.case("backfill", LENGTH, doc, Fault::Backfill);
        let doc = "The clocks of a chat's second gateway and of every third phone fall behind by this much.";
        choice.case("skew_clocks", LENGTH, doc, Fault::SkewClocks);
        let doc = "One of a chat's two gateways dies. Its phones notice this much later.";
        choice.case("kill_gateway", LENGTH, doc, Fault::KillGateway);
        for (key, fault, doc) in [
            ("kill_leader", Fault::KillLeader, "The first shard's leader, or its first node, is gone for good."),
            (
                "kill_leader_after_claim",
                Fault::KillLeaderAfterClaim,
                "The same, right after it has acknowledged its next claim, post or message.",
            ),
            (
                "split_shard",
                Fault::SplitShard,
                "Cuts every link between the nodes of the first shard, so that it has no quorum.",
            ),
            ("heal", Fault::Heal, "Restores all links that are cut."),
            ("kill_queue", Fault::KillQueue, "The queue loses a web server, or for 500 ms its log's leader."),
            ("kill_sweeper", Fault::KillSweeper, "The job that frees expired holds stops."),
            ("crash_coordinator", Fault::CrashCoordinator, "Crashes the coordinator of transfers."),
            ("restart_coordinator", Fault::RestartCoordinator, "Restarts it."),
            ("outage", Fault::Outage, "Cuts the application off from the new database."),
            ("cutover", Fault::Cutover, "Switches requests to the new database."),
            (
                "crash_worker",
                Fault::CrashWorker,
                "The worker or web server that next completes a payment crashes before it writes the claim.",
            ),
            ("celebrity_posts", Fault::CelebrityPosts, "The next post of a feed is the celebrity's."),
        ] {
            choice.case(key, TrueOnly, doc, |()| fault);
        }
        let fault = choice.end();
        Some((SimTime(time?.0), fault?))
    },
};
