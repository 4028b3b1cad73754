//! `[card]` and `[recorded]`: a database's row in the list, and what the real system did.

use netsplit_recording::Outcome;
use netsplit_session::lesson::{Outcomes, Recorded, SystemCard};

use super::{NAME, SENTENCE};
use crate::keys::TableDef;
use crate::kinds::{DurationKind, DurationRange, Flag, Integer, Keywords, List};
use crate::system::SYSTEM_CHANGE;

pub(super) const CARD: TableDef<SystemCard> = TableDef {
    name: "card",
    heading: "[card]",
    doc: "Its row in the page's list of databases.",
    form: |form| {
        let position = form.required("position", Integer { min: 1, max: 255 }, "Its position in the list.");
        let product = form.required("product", NAME, "The product. Its later rows are variants of its first.");
        let deployment = form.required("deployment", NAME, "A few words on how it is set up.");
        let doc = "One or two short lines for the Failover column, which otherwise shows the recorded time.";
        let failover = form.optional("failover", List { of: NAME, min: 1, max: 2 }, doc).unwrap_or_default();
        let doc =
            "Whether the real system can serve stale reads that the model doesn't show. Explain them in `missing`.";
        let has_stale_reads = form.with_default("stale_reads", Flag, doc, false);
        let exception = form.optional("exception", NAME, "A few words that qualify \"Keeps every write\".");
        let (position, product, deployment) = (position?, product?, deployment?);
        Some(SystemCard {
            position,
            product,
            deployment,
            failover,
            exception,
            has_stale_reads,
            ..SystemCard::default()
        })
    },
};

pub(super) const RECORDED: TableDef<Recorded> = TableDef {
    name: "recorded",
    heading: "[recorded]",
    doc: "What the real system did in `assets/recordings/ID.jsonl`. Tests compare this table with that file and with the \
        simulation.",
    form: |form| {
        let version = form.required("version", NAME, "The product and its version, as the recording names them.");
        let writes = form.required("writes", OUTCOMES, "Alice's writes during the partition.");
        let reads = form.required("reads", OUTCOMES, "Alice's reads during the partition.");
        let failover = form.required("failover", DurationKind::ANY, "The time until the majority side has a leader.");
        let doc = "How long after the heal writes are still acknowledged and lost.";
        let loses_after_heal = form.optional("loses_after_heal", DurationKind::ANY, doc);
        let doc = "How long Bob waits for his next acknowledgement, if that is 5 s or more beyond the failover.";
        let bob_waits = form.optional("bob_waits", DurationKind::ANY, doc);
        let lost =
            form.with_default("lost", Integer { min: 0, max: 10_000 }, "How many acknowledged writes are lost.", 0);
        let doc = "The range of `after` in repeated recordings, if it is wide. The list then shows this range.";
        let varies = form.optional("varies", DurationRange(DurationKind::ANY), doc);
        let differs = form.required("differs", SENTENCE, "Where the simulation differs from the recording, and why.");
        let system = form.optional("system", SYSTEM_CHANGE, "The real timeouts, where the model shortens them.");
        let doc = "One or two short lines on the cluster, for its strip. Without them, the strip shows `deployment`.";
        let cluster = form.optional("cluster", List { of: NAME, min: 1, max: 2 }, doc).unwrap_or_default();
        let doc = "What the strip says about the setting in `[remedy]`, after the other value's count of lost writes. \
            Without it, the strip shows `costs`.";
        let trade_off = form.optional("trade_off", SENTENCE, doc);
        let label =
            form.optional("label", NAME, "What the strip's switch calls this configuration, in place of `here`.");
        Some(Recorded {
            version: version?,
            writes: writes?,
            reads: reads?,
            failover: failover?,
            loses_after_heal,
            varies,
            bob_waits,
            lost,
            differs: differs?,
            system: system.or_else(|| form.reader()?.names.system.clone())?,
            cluster,
            trade_off,
            label,
        })
    },
};

const OUTCOMES: TableDef<Outcomes> = TableDef {
    name: "outcomes",
    heading: "`writes` or `reads`",
    doc: "The outcomes that requests go through during the partition.",
    form: |form| {
        let first = form.required("first", OUTCOME, "The outcome at first.");
        let then = form.optional("then", OUTCOME, "A later outcome.");
        let after = form.optional("after", DurationKind::ANY, "When the later outcome takes over.");
        if then.is_some() != after.is_some() {
            form.problem("then", "set both `then` and `after`, or neither");
        }
        Some(Outcomes { first: first?, then: then.zip(after) })
    },
};

const OUTCOME: Keywords<Outcome> = Keywords {
    what: "an outcome",
    words: &[
        ("acknowledged", Outcome::Acknowledged, "The write survives."),
        ("lost", Outcome::Lost, "The write is acknowledged, and gone at the end."),
        ("answered", Outcome::Answered, "The read sees every acknowledged write."),
        ("stale", Outcome::Stale, "The read misses an acknowledged write."),
        ("rejected", Outcome::Rejected, "The request certainly has no effect."),
        ("timed out", Outcome::TimedOut, "The outcome is unknown."),
    ],
};
