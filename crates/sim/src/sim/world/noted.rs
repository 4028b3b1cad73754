//! A number that an observer has worked out from what clients asked and were told. It stays true until the next operation begins or
//! ends, so whoever asks after every event gets it without a walk through the trace.

use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Mutex, PoisonError};

/// The number in the lower half, and above it how many operations had begun or ended by then, plus one; 0 if there is none yet. Worlds
/// that differ in it alone are the same.
#[derive(Debug, Default)]
pub(super) struct Noted(AtomicU64);

impl Clone for Noted {
    fn clone(&self) -> Self {
        Self(AtomicU64::new(self.0.load(Relaxed)))
    }
}

impl Noted {
    /// The number after so many beginnings and ends.
    pub(super) fn get(&self, steps: u64, work_out: impl FnOnce() -> u32) -> u32 {
        let (noted, steps) = (self.0.load(Relaxed), steps.wrapping_add(1));
        if noted >> 32 == steps & u64::from(u32::MAX) && noted != 0 {
            return noted as u32;
        }
        let number = work_out();
        self.0.store(steps << 32 | u64::from(number), Relaxed);
        number
    }
}

/// A sum over the trace, and how many records it covers.
#[derive(Debug, Default)]
pub(super) struct Summed(Mutex<(u64, u64)>);

impl Clone for Summed {
    fn clone(&self) -> Self {
        Self(Mutex::new(*self.0.lock().unwrap_or_else(PoisonError::into_inner)))
    }
}

impl Summed {
    /// The sum over so many records. A trace only grows.
    pub(super) fn get(&self, records: u64, add_up: impl FnOnce(u64) -> u64) -> u64 {
        let mut noted = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (sum, covered) = *noted;
        *noted = (sum + if covered < records { add_up(covered) } else { 0 }, records);
        noted.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_is_worked_out_once_for_each_count_and_copied_with_its_world() {
        let noted = Noted::default();
        assert_eq!(noted.get(0, || 7), 7);
        assert_eq!(noted.get(0, || unreachable!("nothing has happened since")), 7);
        let copy = noted.clone();
        assert_eq!(noted.get(3, || 9), 9);
        assert_eq!(copy.get(0, || unreachable!("the copy is of before")), 7);
        assert_eq!(copy.get(3, || 8), 8);
    }
}
