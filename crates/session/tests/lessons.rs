//! Walking through lessons, and proving what they say.

mod facts;
mod turned;
mod walking;

use netsplit_session::session::proof::prove;
use netsplit_test_assets::lessons;

#[test]
fn every_claim_of_every_lesson_holds() {
    let all = lessons();
    assert!(all.len() >= 5, "only {} lessons", all.len());
    for lesson in all {
        let proof = prove(&lesson);
        assert!(proof.is_good(), "{}: {:#?}", lesson.id, proof.refuted);
        assert!(proof.proven.len() > lesson.steps.len(), "{}: hardly anything is looked at", lesson.id);
    }
}
