//! What all runs of a question have in common, its words, and the changes that options and trials make.

use netsplit_format::keys::{Form, TableDef};
use netsplit_format::kinds::{DurationKind, Integer, List, Text};
use netsplit_format::load::application::{APP_CHANGES, SITE, ShardSystem};
use netsplit_load::application::{Harm, Site};
use netsplit_sim::base::SimTime;

use crate::design::{Changes, Setup, Words};
use crate::file::shared::NAME;

/// Reads the optional keys `load`, `app` and `system`, with which the setup, an option or a trial overrides the
/// simulation's settings.
pub(super) fn changes(form: &mut Form<'_, '_>) -> Changes {
    let doc = "Settings of the shards and of what is in front of them. `rate`, `keys` and `placement` have no effect.";
    Changes {
        load: form.optional("load", netsplit_format::load::Changes, doc).unwrap_or_default(),
        app: form.optional("app", APP_CHANGES, "Settings of the application.").unwrap_or_default(),
        system: form.optional("system", ShardSystem, "What every shard runs. It replaces the earlier one."),
    }
}

/// The `[setup]` table: the base configuration of all of a question's simulations.
pub(super) const SETUP: TableDef<Setup> = TableDef {
    name: "setup",
    heading: "[setup]",
    doc: "A run starts from this. The design's options then change it in their order, and the trial changes it last.",
    form: |form| {
        let seed = form.with_default("seed", Integer { min: 0, max: u32::MAX }, "The seed of every run.", 1);
        let until = form.required("until", DurationKind::ANY, "When a run ends: a multiple of 100 ms, up to a minute.");
        let scale = form.with_default(
            "scale",
            Integer { min: 1, max: 1_000_000 },
            "How many real users a simulated one stands for.",
            1,
        );
        let sites = form.optional(
            "sites",
            List { of: SITE, min: 1, max: 3 },
            "Where the users are. Without it, all are at one site.",
        );
        let old_system =
            form.optional("old_system", ShardSystem, "What the old database of a migration runs, if not `system`.");
        let mut changes = changes(form);
        if form.table()?.get("system").is_none() {
            form.report_missing("[setup] needs the key `system`");
        }
        let (sites, system) = (sites.unwrap_or_else(|| vec![Site::default()]), changes.system.take()?);
        Some(Setup { seed, until: SimTime(until?.0), scale, sites, system, old_system, changes })
    },
};

/// An accessor for one word of a question's vocabulary, such as the noun for a user.
type Noun = fn(&mut Words) -> &mut String;

/// A `words` table as parsed: only the words and sentences that it overrides.
#[derive(Clone, Default)]
pub(super) struct WrittenWords {
    /// Each word that the table sets, as the accessor of its field and the new text.
    nouns: Vec<(Noun, String)>,
    /// The names of the first shards. `None` keeps the inherited ones.
    shard_names: Option<Vec<String>>,
    /// The sentence templates that the table sets, by kind of bad outcome.
    sentences: Vec<(Harm, String)>,
    predictions: Vec<(Harm, String)>,
}

impl WrittenWords {
    /// Returns the vocabulary `words` with these overrides applied.
    pub(super) fn apply_to(&self, mut words: Words) -> Words {
        self.nouns.iter().for_each(|(noun, text)| noun(&mut words).clone_from(text));
        words.shard_names = self.shard_names.clone().unwrap_or(words.shard_names);
        words.sentences.extend(self.sentences.iter().cloned());
        words.predictions.extend(self.predictions.iter().cloned());
        words
    }
}

/// Each single word that a `words` table can set: its key, the accessor of its field, and its documentation.
const NOUNS: [(&str, Noun, &str); 10] = [
    ("user", |it| &mut it.user, "Someone who writes."),
    ("reader", |it| &mut it.reader, "Someone who only reads."),
    ("record", |it| &mut it.record, "What is claimed or counted, or an account."),
    ("claim", |it| &mut it.claim, "A claim."),
    ("claimed", |it| &mut it.claimed, "What a record is once it has been claimed."),
    ("free", |it| &mut it.free, "What it is before."),
    ("receipt", |it| &mut it.receipt, "What stands under the name of a user who has claimed it."),
    ("refund", |it| &mut it.refund, "What an extra claim leads to."),
    ("shard", |it| &mut it.shard, "A shard."),
    ("device", |it| &mut it.device, "What waits for a user's request, if it isn't a browser or a phone."),
];

/// The `words` table of a question or a trial: its own nouns, shard names, and sentences for bad outcomes.
pub(super) const WORDS: TableDef<WrittenWords> = TableDef {
    name: "words of a question",
    heading: "`words`",
    doc: "Nouns are singular, and take \"s\" or \"es\" in the plural. A harm's key replaces its sentence, which must begin with \
          `{n}`, `${n}` or `{records}`. `{user}`, `{reader}`, `{record}` and a pair such as `{is|are}` agree with that number.",
    form: |form| {
        let (mut usual, word) = (Words::default(), Text { min: 1, max: 20 });
        let mut nouns = Vec::new();
        for (key, noun, doc) in NOUNS {
            let text = form.with_default(key, word, doc, noun(&mut usual).clone());
            nouns.extend(form.table().and_then(|table| table.get(key)).map(|_| (noun, text)));
        }
        let shard_names =
            form.optional("shard_names", List { of: word, min: 0, max: 4 }, "Names for the first shards.");
        let mut sentences = Vec::new();
        for (key, harm, doc) in Harm::ALL {
            let Some(template) = form.optional(key, NAME, doc) else { continue };
            match usual.fill(&template, 1, 1) {
                Ok(_) => sentences.push((harm, template)),
                Err(problem) => form.problem(key, problem),
            }
        }
        let predictions = form.optional("predict", PREDICTIONS, "How a candidate predicts a harm.").unwrap_or_default();
        Some(WrittenWords { nouns, shard_names, sentences, predictions })
    },
};

const PREDICTIONS: TableDef<Vec<(Harm, String)>> = TableDef {
    name: "predictions",
    heading: "`predict`",
    doc: "The answers to \"What happens?\", in the present tense and without a full stop, such as \"A ticket is sold twice\".",
    form: |form| {
        let text = Text { min: 1, max: 44 };
        Some(
            Harm::ALL.into_iter().filter_map(|(key, harm, doc)| Some((harm, form.optional(key, text, doc)?))).collect(),
        )
    },
};
