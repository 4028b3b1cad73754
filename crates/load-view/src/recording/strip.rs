//! The strips at the top of the list of databases: a recording's writes at a glance.

use std::ops::Range;

use netsplit_recording::workload::{MAIN, TICK};
use netsplit_recording::{Client, Kind, Outcome, Recording};
use netsplit_session::lesson::{KnownSystem, SystemCard};
use serde::{Deserialize, Serialize};

/// The writes over a recording's main connection. Times are milliseconds since the start of the partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Strip {
    /// The id of the database's listed model.
    pub id: String,
    /// The database with its version: "Redis 8.8.0".
    pub version: String,
    pub heal: i32,
    /// How many acknowledged writes were lost.
    pub lost: u32,
    /// Alice's writes and Bob's, in the order of time.
    pub lanes: [Vec<Stretch>; 2],
}

/// Consecutive writes of one client that have the same outcome. It lasts until that client's next write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stretch {
    pub from: i32,
    pub until: i32,
    pub outcome: Outcome,
}

impl Strip {
    #[must_use]
    pub fn of(id: &str, recording: &Recording) -> Self {
        let time = |t: f64| ((t - recording.partition) * 1e3).round() as i32;
        let lane = |client| {
            let mut stretches: Vec<Stretch> = Vec::new();
            for write in recording.lane(client, MAIN, Kind::Write) {
                let (from, until) = (time(write.start), time(write.end.max(write.start + TICK)));
                let outcome = recording.outcome(write);
                match stretches.last_mut() {
                    Some(last) if last.outcome == outcome => last.until = until,
                    last => {
                        last.into_iter().for_each(|it| it.until = from);
                        stretches.push(Stretch { from, until, outcome });
                    }
                }
            }
            stretches
        };
        Self {
            id: id.to_owned(),
            version: recording.setup.versions[0].clone(),
            heal: time(recording.heal),
            lost: recording.lost(MAIN).count() as u32,
            lanes: Client::BOTH.map(lane),
        }
    }

    /// From the first write to the end of the last.
    #[must_use]
    pub fn span(&self) -> Range<i32> {
        let all = || self.lanes.iter().flatten();
        all().map(|it| it.from).min().unwrap_or(0)..all().map(|it| it.until).max().unwrap_or(self.heal)
    }

    /// What a client's writes went through, in words: "Alice: acknowledged, lost from 0 s, rejected from 12 s".
    /// Stretches under a second are left out.
    #[must_use]
    pub fn describe(&self, client: Client) -> String {
        let mut long: Vec<&Stretch> =
            self.lanes[client as usize].iter().filter(|it| it.until - it.from >= 1_000).collect();
        long.dedup_by_key(|it| it.outcome);
        let words = long.iter().enumerate().map(|(at, it)| match at {
            0 => it.outcome.word().to_owned(),
            _ => format!("{} from {} s", it.outcome.word(), whole_seconds(it.from)),
        });
        format!("{}: {}", client.name(), words.collect::<Vec<_>>().join(", "))
    }
}

fn whole_seconds(time: i32) -> i32 {
    (time + 500) / 1_000
}

/// A product's two recordings, which differ in the setting that matters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StripPair {
    pub product: String,
    pub setting: String,
    /// The usual configuration comes first.
    pub choices: [StripChoice; 2],
}

/// One position of a strip's switch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StripChoice {
    /// The setting's value.
    pub label: String,
    pub strip: Strip,
    /// One or two lines on the cluster.
    pub cluster: Vec<String>,
    /// What the other position changes: the words before its count of lost writes, that count, and the rest.
    pub effect: [String; 3],
}

impl StripPair {
    /// The pairs among `databases`, in their order.
    #[must_use]
    pub fn all(databases: &[(&KnownSystem, &SystemCard)], strips: &[Strip]) -> Vec<Self> {
        let find = |id: &str| databases.iter().find(|(it, _)| it.id == id).copied();
        let pair = |&(known, card): &(&KnownSystem, &SystemCard)| {
            let remedy = known.remedy.as_ref()?;
            let other = find(&remedy.system).filter(|(_, other)| other.position > card.position)?;
            let choices = [choice((known, card), other, strips)?, choice(other, (known, card), strips)?];
            Some(Self { product: card.product.clone(), setting: remedy.setting.clone(), choices })
        };
        databases.iter().filter_map(pair).collect()
    }
}

/// The switch's position for one database, if it and its alternative both have a strip.
fn choice(
    (known, card): (&KnownSystem, &SystemCard),
    (other, other_card): (&KnownSystem, &SystemCard),
    strips: &[Strip],
) -> Option<StripChoice> {
    let strip_of = |id: &str| strips.iter().find(|it| it.id == id);
    let label_of = |known: &KnownSystem, card: &SystemCard| {
        card.recorded.as_ref()?.label.clone().or(Some(known.remedy.as_ref()?.here.clone()))
    };
    let (strip, there, recorded) = (strip_of(&known.id)?, strip_of(&other.id)?.lost, card.recorded.as_ref()?);
    let lead = match strip.lost == there {
        true => "Either way, ".to_owned(),
        false => format!("With {}, ", label_of(other, other_card)?),
    };
    let exception = other_card.exception.as_ref().map(|it| format!(", {it}")).unwrap_or_default();
    let trade_off = recorded.trade_off.as_ref().unwrap_or(&known.remedy.as_ref()?.costs);
    Some(StripChoice {
        label: label_of(known, card)?,
        strip: strip.clone(),
        cluster: if recorded.cluster.is_empty() { vec![card.deployment.clone()] } else { recorded.cluster.clone() },
        effect: [lead, format!("{there} lost"), format!("{exception}. {trade_off}")],
    })
}

/// The scale of time that all strips share.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StripAxis {
    span: Range<i32>,
    heal: i32,
}

impl StripAxis {
    /// The shortest scale that holds all these strips. `None` without any.
    #[must_use]
    pub fn of(strips: &[Strip]) -> Option<Self> {
        let span =
            strips.iter().map(Strip::span).reduce(|one, other| one.start.min(other.start)..one.end.max(other.end))?;
        Some(Self { span, heal: strips.first()?.heal })
    }

    /// Where a time is, in per cent of the scale.
    #[must_use]
    pub fn percent(&self, time: i32) -> f64 {
        100.0 * f64::from(time - self.span.start) / f64::from(self.span.end - self.span.start)
    }

    /// Its labels with their times: the start of the partition, one in between, and the heal.
    #[must_use]
    pub fn labels(&self) -> [(i32, String); 3] {
        let between = whole_seconds(self.heal) / 20 * 10;
        [
            (0, "Partition starts".to_owned()),
            (between * 1_000, format!("{between} s")),
            (self.heal, format!("Heals after {} s", whole_seconds(self.heal))),
        ]
    }
}
