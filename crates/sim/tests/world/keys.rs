//! Keys are compared by a numeric prefix where that decides the order. The result must always match comparing their
//! names.

use netsplit_sim::protocol::Key;
use proptest::prelude::*;

/// Names that share a prefix, end where the numeric prefix ends, or contain its padding byte.
fn name() -> impl Strategy<Value = String> {
    "[\\x00ab]{0,3}(\\x00{5}|aaaaa|é{2})?[\\x00ab]{0,3}"
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(20_000) })]

    #[test]
    fn keys_compare_as_their_names_do(one in name(), other in name()) {
        let (a, b) = (Key::from(one.as_str()), Key::from(other.as_str()));
        prop_assert_eq!(a.cmp(&b), one.cmp(&other));
        prop_assert_eq!(a < b, one < other);
        prop_assert_eq!(a <= b, one <= other);
        prop_assert_eq!(a == b, one == other);
    }
}
