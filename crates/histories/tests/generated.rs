//! Random histories of every data type. They come from a single copy, so they are linearizable unless one is made to go back.

use netsplit_check::{Access, Completion, Datum, Model, Observed, OpRequest, Setup};
use netsplit_histories::witness::Aspect;

use crate::naive::{execute, mentioned_values};

const REGISTERS: [&str; 2] = ["x", "y"];

/// SplitMix64.
pub(crate) struct Dice(pub(crate) u64);

impl Dice {
    pub(crate) fn below(&mut self, count: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ mixed >> 31) % count as u64) as usize
    }

    fn value(&mut self) -> Datum {
        Datum::Int(self.below(3) as i128)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DataType {
    Register,
    CompareAndSet,
    Text,
    List,
    Set,
    Counter,
    Lock,
    Transactions,
}

impl DataType {
    pub(crate) const ALL: [Self; 8] = [
        Self::Register,
        Self::CompareAndSet,
        Self::Text,
        Self::List,
        Self::Set,
        Self::Counter,
        Self::Lock,
        Self::Transactions,
    ];

    pub(crate) fn setup(self) -> Setup {
        let (model, initial) = match self {
            Self::Register | Self::CompareAndSet => (Model::Any, Datum::Nil),
            Self::Text | Self::List => (Model::Append, Datum::Nil),
            Self::Set => (Model::Set, Datum::list([])),
            Self::Counter => (Model::Any, Datum::Int(0)),
            Self::Lock => (Model::Mutex, Datum::Bool(false)),
            Self::Transactions => (Model::MultiRegister, registers(0, 0)),
        };
        Setup::new(model).with_initial(initial)
    }

    fn request(self, dice: &mut Dice) -> OpRequest {
        let letters = |dice: &mut Dice| Datum::from(["a", "b", "ab", "aa"][dice.below(4)]);
        let access = |dice: &mut Dice| match (dice.below(2), REGISTERS[dice.below(2)].into()) {
            (0, name) => Access::Read(name, None),
            (_, name) => Access::Write(name, dice.value()),
        };
        match (self, dice.below(10)) {
            (Self::Lock, 0..5) => OpRequest::Acquire,
            (Self::Lock, _) => OpRequest::Release,
            (Self::Transactions, _) => OpRequest::Transact([access(dice), access(dice)].into()),
            (_, 0..4) => OpRequest::Read,
            (Self::Register | Self::CompareAndSet, 4) => OpRequest::Delete,
            (Self::CompareAndSet, 5..8) => OpRequest::CompareAndSet { expect: dice.value(), value: dice.value() },
            (Self::Register | Self::CompareAndSet, _) => OpRequest::Write(dice.value()),
            (Self::Text, 4) => OpRequest::Write(letters(dice)),
            (Self::Text, _) => OpRequest::Append(letters(dice)),
            (Self::List, _) => OpRequest::Append(dice.value()),
            (Self::Set, 4..6) => OpRequest::Exclude(dice.value()),
            (Self::Set, _) => OpRequest::Include(dice.value()),
            (Self::Counter, 4) => OpRequest::Add(dice.below(4) as i128 - 1),
            (Self::Counter, _) => OpRequest::Add(1 + dice.below(3) as i128),
        }
    }

    pub(crate) fn aspect(self, dice: &mut Dice) -> Aspect {
        match (self, dice.below(2)) {
            (Self::Set, 0) => Aspect::Elements(vec![dice.value()]),
            (Self::Set, _) => Aspect::Elements(vec![Datum::Int(0), Datum::Int(1 + dice.below(2) as i128)]),
            (Self::Transactions, at) => Aspect::Register(REGISTERS[at].into()),
            _ => Aspect::Whole,
        }
    }

    /// Every kind of value that a key may hold when `core` begins.
    pub(crate) fn starts(self, observed: &Observed, core: &[usize]) -> Vec<Datum> {
        match self {
            Self::Set => {
                (0..8).map(|bits| Datum::list((0..3).filter(|at| bits >> at & 1 == 1).map(Datum::Int))).collect()
            }
            Self::Counter => (-20..80).map(Datum::Int).collect(),
            Self::Lock => vec![Datum::Bool(false), Datum::Bool(true)],
            Self::Transactions => (0..16).map(|at| registers(at / 4, at % 4)).collect(),
            _ => mentioned_values(observed, core),
        }
    }

    /// A history in which some operations fail, and some time out and take effect later or never. With `goes_back`, the copy
    /// sometimes returns to an earlier value.
    pub(crate) fn history(self, dice: &mut Dice, goes_back: bool) -> Observed {
        let (mut observed, mut states) = (Observed::new(), Vec::from_iter(self.setup().initial));
        // Each operation in progress, with its response once it has taken effect, and whether its client still waits.
        let mut open: Vec<(usize, Option<Completion>, bool)> = Vec::new();
        let count = 6 + dice.below(14);
        while observed.ops().len() < count || open.iter().any(|it| it.2) {
            if observed.ops().len() < count && (open.is_empty() || open.len() < 5 && dice.below(3) == 0) {
                open.push((
                    observed.invoke(observed.ops().len() as u64, Some("k".into()), self.request(dice)),
                    None,
                    true,
                ));
                continue;
            }
            let at = dice.below(open.len());
            match (open[at].clone(), dice.below(16)) {
                ((op, _, true), 0) => {
                    observed.complete(op, Completion::Unknown);
                    open[at].2 = false;
                }
                ((op, Some(end), is_waiting), _) => {
                    if is_waiting {
                        observed.complete(op, end);
                    }
                    open.remove(at);
                }
                ((_, None, _), 1) => open[at].1 = Some(Completion::Failed),
                ((op, None, _), luck) => {
                    let state =
                        &states[if goes_back && luck < 4 { dice.below(states.len()) } else { states.len() - 1 }];
                    let (next, response) = execute(state, &observed.ops()[op].ask).unzip();
                    open[at].1 = Some(response.map_or(Completion::Failed, Completion::Ok));
                    states.extend(next);
                }
            }
        }
        observed
    }
}

fn registers(x: i128, y: i128) -> Datum {
    Datum::Map([(REGISTERS[0].into(), Datum::Int(x)), (REGISTERS[1].into(), Datum::Int(y))].into())
}
