//! The run record: `(engine, scenario, seed, commands)` and the trace hash to which they lead. Share links, saved runs and bug
//! reports hold it; nothing else in `session` has a serialised form. Old formats always decode.

use netsplit_sim::base::Moment;
use netsplit_sim::base::packing::{self, UnpackError};
use netsplit_sim::sim::Action;
use serde::{Deserialize, Serialize};

use crate::lesson::{Scenario, Stores};

/// The format version in which runs are saved for links and files.
pub const RECORD_FORMAT: u8 = 2;

/// The maximum size of an encoded run, in bytes: as much as a link or a small file holds.
const BYTES_MAX: usize = 1 << 20;

/// The maximum number of commands in a saved run.
const COMMANDS_MAX: usize = 50_000;

/// The data needed to repeat a run, and no more.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunRecord {
    /// The version of the program that wrote it.
    pub engine: String,
    pub scenario: ScenarioRef,
    pub seed: u32,
    /// The commands in order, each with its moment.
    pub commands: Vec<(Moment, Action)>,
    /// The moment that the run had reached.
    pub at: Moment,
    /// How many of the commands had been carried out by then.
    pub applied: u32,
    /// The trace hash there.
    pub hash: u64,
    /// The runs of the other stores, if the scenario has several. The fields above describe the first store.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub stores: Vec<StoreRun>,
}

/// The saved commands and position of an additional database (store), in a scenario that runs several.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoreRun {
    /// The commands that this store took part in, in order, each with its moment in this run.
    pub commands: Vec<(Moment, Action)>,
    /// The moment that the run had reached.
    pub at: Moment,
    /// How many of the commands had been carried out by then.
    pub applied: u32,
    /// The trace hash there.
    pub hash: u64,
}

/// How a saved run identifies its scenario: by a built-in id, or by including it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ScenarioRef {
    /// A scenario that comes with the program, by its id.
    Named(String),
    /// A scenario of the user's own, complete.
    Inline(Box<Scenario>),
}

impl Default for ScenarioRef {
    fn default() -> Self {
        Self::Named(String::new())
    }
}

/// Why bytes are not a valid run record.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecordError {
    /// It is longer than any record.
    #[error("the record has {0} bytes, but the limit is {BYTES_MAX}")]
    TooLong(usize),
    /// It has no bytes.
    #[error("the record is empty")]
    Empty,
    /// A newer program wrote it, in a newer format.
    #[error(
        "the record uses format {0}, but this version only supports formats up to {RECORD_FORMAT}: reload the page to update it"
    )]
    Newer(u8),
    /// A newer program wrote it, with data that this one does not know.
    #[error("the run was made by Netsplit {0}, which has features that this version ({own}) lacks: reload the page to update it", own = crate::VERSION)]
    NewerProgram(String),
    /// Format 0 was never written.
    #[error("the record has format 0, which does not exist: it is damaged")]
    NoFormat,
    /// The bytes are invalid.
    #[error("the record is damaged or truncated")]
    Damaged,
    /// More bytes follow the record.
    #[error("the record is damaged: it has {0} trailing bytes")]
    Trailing(usize),
    /// It has too many commands.
    #[error("the record has {0} commands, but the limit is {COMMANDS_MAX}")]
    TooManyCommands(usize),
    /// It is inconsistent: for example, its commands are out of order.
    #[error("the record is inconsistent: {0}")]
    Contradiction(&'static str),
}

impl RunRecord {
    /// Encodes the record: the format version, then its fields as [`packing`] writes them.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        packing::pack(self, vec![RECORD_FORMAT])
    }

    /// Reads a record of any format that was ever written.
    ///
    /// # Errors
    /// When the bytes are not a record, or one of a newer program. Only a replay shows whether the scenario exists and can run,
    /// and whether the commands can be carried out.
    pub fn decode(bytes: &[u8]) -> Result<Self, RecordError> {
        let (record, rest) = Self::decode_start(bytes)?;
        if rest.is_empty() { Ok(record) } else { Err(RecordError::Trailing(rest.len())) }
    }

    /// Decodes the record at the start of some bytes. Returns the rest too.
    pub(super) fn decode_start(bytes: &[u8]) -> Result<(Self, &[u8]), RecordError> {
        if bytes.len() > BYTES_MAX {
            return Err(RecordError::TooLong(bytes.len()));
        }
        let (&format, body) = bytes.split_first().ok_or(RecordError::Empty)?;
        let unpacked = match format {
            0 => return Err(RecordError::NoFormat),
            1 => packing::unpack_v1::<Self>(body),
            RECORD_FORMAT => packing::unpack::<Self>(body),
            newer => return Err(RecordError::Newer(newer)),
        };
        match unpacked {
            Ok((record, rest)) => Ok((record.validated()?, rest)),
            Err(UnpackError::Newer) => {
                Err(RecordError::NewerProgram(engine_version(body).ok_or(RecordError::Damaged)?))
            }
            Err(UnpackError::Damaged) => Err(RecordError::Damaged),
        }
    }

    /// The standalone record of an additional database (store) in this run. `at` is zero-based and doesn't count the
    /// first store.
    #[must_use]
    pub fn of_store(&self, at: usize) -> Option<Self> {
        let StoreRun { commands, at, applied, hash } = self.stores.get(at)?.clone();
        let (engine, scenario, seed) = (self.engine.clone(), self.scenario.clone(), self.seed);
        Some(Self { engine, scenario, seed, commands, at, applied, hash, stores: Vec::new() })
    }

    /// The standalone record of the database (store) with this zero-based index. A store that the record lacks is
    /// treated as not started.
    #[must_use]
    pub fn of_store_at(&self, at: usize) -> Self {
        let first = Self { stores: Vec::new(), ..self.clone() };
        match at.checked_sub(1) {
            None => first,
            Some(other) => self.of_store(other).unwrap_or(Self { commands: Vec::new(), applied: 0, ..first }),
        }
    }

    /// Returns the decoded record if it is within the limits and consistent, with its commands in order.
    fn validated(self) -> Result<Self, RecordError> {
        if self.stores.len() >= Stores::MAX {
            return Err(RecordError::Contradiction("it has more stores than a run can have"));
        }
        for at in 0..self.stores.len() {
            self.of_store(at).map_or(Ok(()), |other| other.validated().map(drop))?;
        }
        if self.commands.len() > COMMANDS_MAX {
            return Err(RecordError::TooManyCommands(self.commands.len()));
        }
        let in_order = |pair: &[(Moment, Action)]| {
            let ((before, _), (after, _)) = (&pair[0], &pair[1]);
            before.time <= after.time && before.events <= after.events
        };
        if !self.commands.windows(2).all(in_order) {
            return Err(RecordError::Contradiction("its commands are out of order"));
        }
        if self.applied as usize > self.commands.len() {
            return Err(RecordError::Contradiction("it claims to have executed more commands than it contains"));
        }
        if self.latest_time_us() > Scenario::UNTIL_MAX.0 {
            return Err(RecordError::Contradiction("it exceeds the maximum length of a run"));
        }
        Ok(self)
    }

    /// The latest moment that it names, in microseconds.
    pub(super) fn latest_time_us(&self) -> u64 {
        let last = self.commands.last().map_or(0, |(moment, _)| moment.time.0);
        last.max(self.at.time.0)
    }
}

/// The version of the program that wrote a record: the first field, after the number of fields.
fn engine_version(body: &[u8]) -> Option<String> {
    let (_, fields) = body.split_first()?;
    Some(packing::unpack(fields).ok()?.0)
}

#[cfg(test)]
mod tests {
    use netsplit_sim::sim::Command;

    use super::*;
    use netsplit_sim::base::{NodeId, SimTime};
    use netsplit_sim::sim::LinkSpec;

    fn record() -> RunRecord {
        let moment = |ms, events| Moment { time: SimTime::from_millis(ms), events };
        RunRecord {
            engine: "0.1.0".to_owned(),
            scenario: ScenarioRef::Named("minority-cut".to_owned()),
            seed: 7,
            commands: vec![
                (moment(5, 2), Command::Cut(LinkSpec::both(NodeId(1), NodeId(2))).into()),
                (moment(5, 2), Command::HealAll.into()),
            ],
            at: moment(9, 4),
            applied: 1,
            hash: 0xFEED,
            stores: Vec::new(),
        }
    }

    #[test]
    fn a_record_round_trips() {
        assert_eq!(RunRecord::decode(&record().encode()), Ok(record()));
    }

    #[test]
    fn damage_is_named() {
        let bytes = record().encode();
        assert_eq!(RunRecord::decode(&[]), Err(RecordError::Empty));
        assert_eq!(RunRecord::decode(&bytes[..bytes.len() - 1]), Err(RecordError::Damaged));
        assert_eq!(RunRecord::decode(&[bytes.clone(), vec![0, 0]].concat()), Err(RecordError::Trailing(2)));
        let newer = [vec![9], bytes[1..].to_vec()].concat();
        assert_eq!(RunRecord::decode(&newer), Err(RecordError::Newer(9)));
        assert_eq!(RunRecord::decode(&vec![1; BYTES_MAX + 1]), Err(RecordError::TooLong(BYTES_MAX + 1)));
    }

    #[test]
    fn a_record_of_a_newer_program_names_it() {
        let mut bytes = RunRecord { engine: "9.1.0".to_owned(), ..record() }.encode();
        bytes[1] += 9;
        let error = RunRecord::decode(&bytes).expect_err("it has more fields");
        assert_eq!(error, RecordError::NewerProgram("9.1.0".to_owned()));
        assert!(error.to_string().contains("made by Netsplit 9.1.0"));
    }

    #[test]
    fn contradictions_are_named() {
        let reversed = RunRecord {
            commands: record()
                .commands
                .into_iter()
                .rev()
                .enumerate()
                .map(|(at, (mut moment, command))| {
                    moment.time = SimTime(100 - at as u64);
                    (moment, command)
                })
                .collect(),
            ..record()
        };
        assert!(matches!(RunRecord::decode(&reversed.encode()), Err(RecordError::Contradiction(_))));
        let boastful = RunRecord { applied: 3, ..record() };
        assert!(matches!(RunRecord::decode(&boastful.encode()), Err(RecordError::Contradiction(_))));
    }
}
