//! A question's own words for its users and records, and the sentences that are made from them.

use netsplit_load::application::Harm;
use netsplit_view::text::numbers::format_number;
use serde::{Deserialize, Serialize};

/// The vocabulary in which a question's runs are described, such as "buyer" and "ticket". Nouns are singular, and take
/// "s" or "es" in the plural.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Words {
    /// The noun for a user who writes, such as "buyer".
    pub user: String,
    /// The noun for a user who only reads, such as "visitor".
    pub reader: String,
    /// The noun for what is claimed or counted, or for an account, such as "ticket".
    pub record: String,
    /// The noun for giving a record to a user, such as "sale".
    pub claim: String,
    /// The participle for a record that has been given to a user, such as "sold".
    pub claimed: String,
    /// The adjective for a record that is still available, such as "free".
    pub free: String,
    /// The note under the name of a user who was given a record, such as "paid".
    pub receipt: String,
    /// The noun for what a surplus sale leads to, such as "refund".
    pub refund: String,
    /// The noun for a shard, such as "cell".
    pub shard: String,
    /// The names of the first shards, if they aren't just numbered.
    pub shard_names: Vec<String>,
    /// Templates that replace the default sentence for a kind of bad outcome. The last one for a kind wins.
    pub sentences: Vec<(Harm, String)>,
    /// Texts that replace the default for predicting a harm. The last one for a harm wins.
    #[serde(default)]
    pub predictions: Vec<(Harm, String)>,
    /// What makes a user's request and waits for it, such as "ad auction". Empty for a browser or a phone.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub device: String,
}

impl Default for Words {
    fn default() -> Self {
        Self {
            user: "buyer".to_owned(),
            reader: "visitor".to_owned(),
            record: "ticket".to_owned(),
            claim: "sale".to_owned(),
            claimed: "sold".to_owned(),
            free: "free".to_owned(),
            receipt: "paid".to_owned(),
            refund: "refund".to_owned(),
            shard: "shard".to_owned(),
            shard_names: Vec::new(),
            sentences: Vec::new(),
            predictions: Vec::new(),
            device: String::new(),
        }
    }
}

/// The default template for the sentence that counts a kind of bad outcome, in the syntax of `Words::fill`.
fn usual_sentence(harm: Harm) -> &'static str {
    match harm {
        Harm::Oversold => "{records} {record} {is|are} oversold",
        Harm::Duplicated => "{n} {charge is a duplicate|charges are duplicates}",
        Harm::Lost => "{n} acknowledged {request was|requests were} lost",
        Harm::Stuck => "{n} {record} {is|are} stuck",
        Harm::Stale => "{n} {read was|reads were} stale",
        Harm::Errors => "{n} {user} got an error",
        Harm::Unavailable => "{n} {reader} got an error",
        Harm::Slow => "{n} {request was|requests were} too slow",
        Harm::Waiting => "{n} {user} {was|were} left waiting",
        Harm::Unsold => "{n} possible {sale was|sales were} missed",
        Harm::RejectedLate => "{n} {user} {was|were} rejected after paying",
        Harm::Reordered => "{n} {message is|messages are} out of order",
        Harm::Undelivered => "{n} {message|messages} didn’t reach everyone in time",
        Harm::PaidForNothing => "{n} {user} paid for nothing",
    }
}

impl Words {
    /// The sentence, without a full stop, that reports `count` cases of a bad outcome affecting `records` records. It
    /// uses the question's own template if there is one, and is empty if that is invalid.
    pub(super) fn sentence(&self, harm: Harm, count: u32, records: u32) -> String {
        let own = self.sentences.iter().rev().find(|(it, _)| *it == harm).map(|(_, template)| template.as_str());
        self.fill(own.unwrap_or(usual_sentence(harm)), count, records).unwrap_or_default()
    }

    /// A harm as a candidate predicts it, without a full stop: "A ticket is sold twice". Where records are the units
    /// of a count (`is_fungible`), only their total can be oversold.
    pub(super) fn prediction(&self, harm: Harm, is_fungible: bool) -> String {
        if let Some((_, text)) = self.predictions.iter().rev().find(|(it, _)| *it == harm) {
            return text.clone();
        }
        let one = |noun: &str| capital(&with_article(noun));
        let (users, records) = (capital(&plural(&self.user, 2)), plural(&self.record, 2));
        match harm {
            Harm::Oversold if is_fungible => format!("More {records} are {} than exist", self.claimed),
            Harm::Oversold => format!("{} is {} twice", one(&self.record), self.claimed),
            Harm::Duplicated => format!("{} is charged twice", one(&self.user)),
            Harm::Lost => format!("{} is lost", one(&self.claim)),
            Harm::Stuck => format!("{} is taken, but nobody gets it", one(&self.record)),
            Harm::Stale => "A read is stale".to_owned(),
            Harm::Errors => format!("{users} get errors"),
            Harm::Unavailable => format!("{} get errors", capital(&plural(&self.reader, 2))),
            Harm::Slow => "Responses are too slow".to_owned(),
            Harm::Waiting => format!("{users} are left waiting"),
            Harm::Unsold => format!("{users} are turned away with {records} left"),
            Harm::RejectedLate => format!("{} is rejected after paying", one(&self.user)),
            Harm::Reordered => "Messages are shown out of order".to_owned(),
            Harm::Undelivered => "Messages arrive late, or never".to_owned(),
            Harm::PaidForNothing => format!("{users} pay for nothing"),
        }
    }

    /// Fills in a sentence template, with `count` for `{n}` and `records` for `{records}`. A noun such as `{user}`, or
    /// a pair such as `{is|are}`, agrees with the number before it.
    ///
    /// # Errors
    /// When the template has an unknown placeholder, or doesn't begin with its number.
    pub fn fill(&self, template: &str, count: u32, records: u32) -> Result<String, String> {
        if !["{n} ", "${n} ", "{records} "].iter().any(|start| template.starts_with(start)) {
            return Err("the sentence must begin with `{n}`, `${n}` or `{records}`".to_owned());
        }
        let mut pieces = template.split('{');
        let (mut text, mut number) = (pieces.next().unwrap_or_default().to_owned(), count);
        for piece in pieces {
            let (name, rest) = piece.split_once('}').ok_or("a `{` is never closed")?;
            text += &match (name, name.split_once('|')) {
                (_, Some((one, many))) => if number == 1 { one } else { many }.to_owned(),
                ("n" | "records", _) => {
                    number = if name == "n" { count } else { records };
                    whole(number)
                }
                ("user", _) => plural(&self.user, number),
                ("reader", _) => plural(&self.reader, number),
                ("record", _) => plural(&self.record, number),
                _ => return Err(format!("there is no placeholder `{{{name}}}`")),
            };
            text += rest;
        }
        Ok(text)
    }

    /// The display name of the shard with this index: the question's name for it, or else a numbered one, such as
    /// "Shard 1" for index 0.
    pub(super) fn shard_name(&self, shard: usize) -> String {
        self.shard_names.get(shard).cloned().unwrap_or_else(|| format!("{} {}", capital(&self.shard), shard + 1))
    }
}

/// Formats an integer with thousands separators: "2,000".
pub(super) fn whole(number: u32) -> String {
    format_number(number.into())
}

/// The form of a noun that goes with `count`, without the number: unchanged for 1, and otherwise with "s" or "es".
pub(super) fn plural(noun: &str, count: u32) -> String {
    format!(
        "{noun}{}",
        match count {
            1 => "",
            _ if ["s", "x", "ch", "sh"].iter().any(|end| noun.ends_with(end)) => "es",
            _ => "s",
        }
    )
}

/// "a sale", "an order". A noun with "u" usually begins like "user".
pub(super) fn with_article(noun: &str) -> String {
    format!("{} {noun}", if noun.starts_with(['a', 'e', 'i', 'o']) { "an" } else { "a" })
}

/// A count followed by the noun in the matching form: "1 buyer", "2,000 buyers".
pub(super) fn counted(count: u32, noun: &str) -> String {
    format!("{} {}", whole(count), plural(noun, count))
}

/// A number of occurrences in words: "once", "twice", "4 times".
pub(super) fn times(count: u32) -> String {
    match count {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        _ => format!("{} times", whole(count)),
    }
}

/// Upper-cases the first letter, if it is ASCII.
pub(super) fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}

/// Lower-cases the first letter, unless the first word is an abbreviation.
pub(super) fn lower(text: &str) -> String {
    let mut letters = text.chars();
    let is_abbreviation = text.chars().nth(1).is_some_and(|second| second.is_uppercase());
    let first = letters.next().map(|first| if is_abbreviation { first } else { first.to_ascii_lowercase() });
    first.into_iter().chain(letters).collect()
}

/// Formats an amount in cents as whole dollars, rounded away from zero: "$1,200", "−$5".
pub(super) fn dollars(cents: i64) -> String {
    format!("{}${}", if cents < 0 { "−" } else { "" }, format_number(cents.unsigned_abs().div_ceil(100) as f64))
}
