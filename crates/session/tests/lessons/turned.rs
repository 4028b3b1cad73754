//! Negating a lesson's claims must refute every one of them, which shows that none holds vacuously. The same goes for
//! flipping which answers are marked correct.

use std::sync::Arc;

use netsplit_session::lesson::{Claim, Lesson, Literal, MultipleChoice, Predicate, Quantifier, StepKind};
use netsplit_session::session::proof::prove;

fn negate(claim: &mut Claim) {
    claim.quantifier = match claim.quantifier {
        Quantifier::Always | Quantifier::Sometimes => Quantifier::Never,
        Quantifier::Never => Quantifier::Sometimes,
        Quantifier::Eventually => {
            claim.predicate = opposite(&claim.predicate);
            Quantifier::Eventually
        }
    };
}

fn opposite(predicate: &Predicate) -> Predicate {
    let turned = |literals: &[Literal]| {
        literals.iter().map(|literal| Literal { holds: !literal.holds, fact: literal.fact.clone() }).collect()
    };
    match predicate {
        Predicate::All(literals) => Predicate::Any(turned(literals)),
        Predicate::Any(literals) => Predicate::All(turned(literals)),
    }
}

fn claims(lesson: &mut Lesson) -> Vec<&mut Claim> {
    let mut all = Vec::new();
    for step in &mut lesson.steps {
        all.extend(&mut step.claims);
        match &mut step.kind {
            StepKind::Vary { options, .. } => all.extend(options.iter_mut().flat_map(|option| &mut option.claims)),
            StepKind::Twin { first, second, .. } => {
                all.extend(&mut first.claims);
                all.extend(&mut second.claims);
            }
            _ => {}
        }
    }
    all
}

fn questions(lesson: &mut Lesson) -> Vec<&mut MultipleChoice> {
    fn question(kind: &mut StepKind) -> Option<&mut MultipleChoice> {
        match kind {
            StepKind::Predict(question) => Some(question),
            StepKind::Observe { question, .. } => question.as_mut(),
            _ => None,
        }
    }
    // The crate `cost` proves the answers about costs, and tests that.
    lesson.steps.iter_mut().filter(|step| step.cost.is_none()).filter_map(|step| question(&mut step.kind)).collect()
}

#[test]
fn every_negated_claim_is_refuted() {
    for lesson in netsplit_test_assets::lessons() {
        let mut lesson = Lesson::clone(&lesson);
        let mut count = 0;
        for claim in claims(&mut lesson) {
            negate(claim);
            count += 1;
        }
        assert!(count >= 5, "{}: only {count} claims", lesson.id);
        let refuted = prove(&Arc::new(lesson.clone())).refuted;
        let claimed = refuted.iter().filter(|finding| finding.what.contains("the claim does not hold")).count();
        assert_eq!(claimed, count, "{}: {refuted:#?}", lesson.id);
    }
}

#[test]
fn every_flipped_answer_is_refuted() {
    for lesson in netsplit_test_assets::lessons() {
        let mut lesson = Lesson::clone(&lesson);
        let mut count = 0;
        for question in questions(&mut lesson) {
            count += question.choices.len();
            for choice in &mut question.choices {
                choice.is_right = !choice.is_right;
            }
        }
        let refuted = prove(&Arc::new(lesson.clone())).refuted;
        assert_eq!(refuted.len(), count, "{}: {refuted:#?}", lesson.id);
    }
}
