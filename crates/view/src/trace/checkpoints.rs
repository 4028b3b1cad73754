//! Bounds a list of checkpoints from which a derived state, such as an index, can be rebuilt.

/// Drops checkpoints until at most `most` are left, but never the first or the last. The gaps grow with age, so going
/// back costs in proportion to how far back it is. `position` must not decrease along the list.
pub(crate) fn thin_out<T>(list: &mut Vec<T>, most: usize, position: impl Fn(&T) -> u64) {
    while list.len() > most.max(2) {
        let end = position(&list[list.len() - 1]);
        let gap_by_age = |at: &usize| {
            let (before, after) = (position(&list[at - 1]), position(&list[at + 1]));
            (after - before) * 1_024 / (end - before).max(1)
        };
        let least_missed = (1..list.len() - 1).min_by_key(gap_by_age).unwrap_or(1);
        list.remove(least_missed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gaps_grow_with_age() {
        let mut list = Vec::new();
        for position in 0..=10_000_u64 {
            list.push(position);
            thin_out(&mut list, 32, |it| *it);
        }
        assert_eq!((list.len(), list[0], list[31]), (32, 0, 10_000));
        assert!(list.windows(2).all(|pair| pair[1] - pair[0] <= 2 + 2 * (10_000 - pair[1])), "{list:?}");
    }
}
