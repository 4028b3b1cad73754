//! The values of `--model`: a consistency model, or a type of object to check for linearizability.

use netsplit_check::{Consistency, Model};

use super::verdict_sentences::verdict_phrases;
use crate::finding::capitalise;
use crate::options::InputDialect;

/// The model to check histories against.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckedModel {
    /// Linearizability, with an object of this type behind every key.
    Object(&'static ObjectType),
    Consistency(Consistency),
    /// The same guarantee as `regular`, plus statistics on how stale the reads were.
    Staleness,
}

/// A type of object that `--model` can check for linearizability, such as a register, a set or a mutex.
#[derive(Debug, PartialEq, Eq)]
pub struct ObjectType {
    /// The name on the command line.
    name: &'static str,
    help: &'static str,
    model: Model,
    /// Its name in verdicts, such as "a register".
    pub(super) display_name: &'static str,
    /// The dialect in which histories of such objects are usually written.
    dialect: InputDialect,
}

static OBJECTS: [ObjectType; 8] = [
    ObjectType {
        name: "register",
        help: "Linearizable: read and write",
        model: Model::Register,
        display_name: "a register",
        dialect: InputDialect::Jepsen,
    },
    ObjectType {
        name: "cas-register",
        help: "Linearizable: read, write and cas (compare-and-set)",
        model: Model::CasRegister,
        display_name: "a cas-register",
        dialect: InputDialect::Jepsen,
    },
    ObjectType {
        name: "etcd-cas-register",
        help: "The same, as in the logs of Jepsen's tests of etcd that Porcupine uses",
        model: Model::CasRegister,
        display_name: "a cas-register",
        dialect: InputDialect::Porcupine,
    },
    ObjectType {
        name: "append",
        help: "Linearizable: get, put and append, of text or of lists",
        model: Model::Append,
        display_name: "an append object",
        dialect: InputDialect::Jepsen,
    },
    ObjectType {
        name: "kv-append",
        help: "The same, as in Porcupine's logs of a key-value store",
        model: Model::Append,
        display_name: "an append object",
        dialect: InputDialect::Porcupine,
    },
    ObjectType {
        name: "set",
        help: "Linearizable: a set with add, remove and read",
        model: Model::Set,
        display_name: "a set",
        dialect: InputDialect::Jepsen,
    },
    ObjectType {
        name: "mutex",
        help: "Linearizable: a lock with acquire and release",
        model: Model::Mutex,
        display_name: "a mutex",
        dialect: InputDialect::Jepsen,
    },
    ObjectType {
        name: "multi-register",
        help: "Linearizable: transactions `txn` on several registers",
        model: Model::MultiRegister,
        display_name: "a multi-register",
        dialect: InputDialect::Jepsen,
    },
];

impl CheckedModel {
    pub fn all() -> impl Iterator<Item = Self> {
        // The mutex is among the objects.
        let promises = Consistency::ALL.into_iter().filter(|it| *it != Consistency::Mutex).map(Self::Consistency);
        OBJECTS.iter().map(Self::Object).chain(promises).chain([Self::Staleness])
    }

    /// The model with this name on the command line.
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|it| it.name() == name)
    }

    /// What it requires, without a full stop.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Object(object) => object.help,
            Self::Consistency(promise) => promise.meaning().trim_end_matches('.'),
            Self::Staleness => "The same as regular, with how many versions and how long each read is behind",
        }
    }

    pub(super) const fn searches_for_linearization(self) -> bool {
        matches!(self, Self::Object(_) | Self::Consistency(Consistency::Linearizable | Consistency::Mutex))
    }

    /// Whether it matters when the operations of different clients happened.
    pub const fn needs_real_time(self) -> bool {
        use Consistency::{Causal, CausalConvergence, CausalMemory, Sequential};
        !matches!(self, Self::Consistency(Sequential | Causal | CausalConvergence | CausalMemory))
    }

    /// Its name in a list of verdicts.
    pub fn title(self) -> String {
        match self {
            _ if self.searches_for_linearization() => "Linearizable".to_owned(),
            Self::Consistency(Consistency::Safe | Consistency::Regular) => {
                format!("{} register", capitalise(self.name()))
            }
            Self::Consistency(Consistency::SetFull) => "No lost elements".to_owned(),
            Self::Consistency(Consistency::AcknowledgedWrites) => "No lost writes".to_owned(),
            Self::Consistency(Consistency::CausalReverse) => "Elements in order".to_owned(),
            Self::Consistency(Consistency::CounterBounds) => "Counter bounds".to_owned(),
            Self::Consistency(Consistency::Fenced) => "Fencing tokens".to_owned(),
            _ => capitalise(&self.name().replace('-', " ")),
        }
    }

    /// Its name on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::Object(object) => object.name,
            Self::Consistency(promise) => verdict_phrases(promise).name,
            Self::Staleness => "staleness",
        }
    }

    /// The dialect (what `fail` and `null` mean) in which histories for this model are usually written.
    pub fn dialect(self) -> InputDialect {
        if let Self::Object(object) = self { object.dialect } else { InputDialect::Jepsen }
    }

    /// The data type, such as a register or a set, that the checker assumes each key holds.
    pub(super) fn object(self) -> Model {
        match self {
            Self::Object(object) => object.model,
            Self::Consistency(Consistency::SetFull | Consistency::CausalReverse) => Model::Set,
            Self::Consistency(Consistency::Mutex | Consistency::Fenced) => Model::Mutex,
            Self::Consistency(_) | Self::Staleness => Model::Any,
        }
    }
}

#[cfg(feature = "arguments")]
impl clap::ValueEnum for CheckedModel {
    fn value_variants<'a>() -> &'a [Self] {
        static ALL: std::sync::LazyLock<Vec<CheckedModel>> = std::sync::LazyLock::new(|| CheckedModel::all().collect());
        &ALL
    }

    fn to_possible_value(&self) -> Option<clap::builder::PossibleValue> {
        let value = clap::builder::PossibleValue::new(self.name()).help(self.meaning());
        Some(if *self == Self::Consistency(Consistency::Linearizable) { value.alias("atomic") } else { value })
    }
}
