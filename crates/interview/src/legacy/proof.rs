//! Proves a question by running every design with every follow-up, and checking that the page's text for each run is
//! true.

use netsplit_view::panels::readings::ReadingsTracker;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;

use crate::{BusinessMetric, CountedRun, Interview, Proof, RunId};

impl Interview {
    /// Simulates every design that a candidate can choose, and checks the question's outcome texts and model answer
    /// against the results. Calls `each` with every run.
    pub fn prove(&self, mut each: impl FnMut(RunId, &CountedRun)) -> Proof {
        let mut proof = Proof::default();
        let mut said = Vec::new();
        for id in self.runs() {
            let (task, place) = (&self.tasks[id.task], self.name_of(id));
            let played = self.play(id);
            each(id, &played);
            proof.runs += 1;
            let counts = played.counts;
            match task.ending(id.run, &counts) {
                Some(end) => {
                    said.push((id.task, end));
                    for what in self.contradictions(id.task, end, &played) {
                        proof.refute(place.clone(), format!("`end` {}: {what}", end + 1));
                    }
                }
                None => proof.refute(place, format!("no `end` fits what happens: {counts}")),
            }
            let claims = self.answer.iter().enumerate().filter(|(_, it)| it.run == Some(id));
            for (at, _) in claims.filter(|(_, it)| !counts.satisfy(&it.counts)) {
                proof.refute(format!("answer {}", at + 1), format!("the run shows something else: {counts}"));
            }
        }
        for (at, task) in self.tasks.iter().enumerate() {
            for end in (0..task.ends.len()).filter(|end| !said.contains(&(at, *end))) {
                proof.refute(task.id.clone(), format!("no choice leads to `end` {}", end + 1));
            }
        }
        proof
    }

    /// The ways in which a run contradicts its outcome text. A headline need not mention everything that went wrong,
    /// but its conditions must expect at least one of the worst failures.
    fn contradictions(&self, task: usize, end: usize, played: &CountedRun) -> Vec<String> {
        let (task, counts) = (&self.tasks[task], played.counts);
        let has_word = |count: &BusinessMetric| task.words.iter().any(|(it, _)| it == count);
        let expects =
            |count: &BusinessMetric| task.ends[end].counts.iter().any(|(it, bound)| it == count && !bound.holds(0));
        let happened = || BusinessMetric::ALL.into_iter().filter(|count| counts.of(*count) > 0);
        let unworded = happened().filter(|count| !has_word(count));
        let mut found: Vec<String> = unworded
            .map(|count| format!("{} = {}, but `words` has no entry for it", count.word(), counts.of(count)))
            .collect();
        let wrong: Vec<BusinessMetric> = happened().filter(|count| count.is_wrong()).collect();
        let bad: Vec<BusinessMetric> =
            happened().filter(|count| matches!(count, BusinessMetric::Unclear | BusinessMetric::Slow)).collect();
        let worst = if wrong.is_empty() { &bad } else { &wrong };
        if let Some(count) = worst.first().filter(|_| !worst.iter().any(expects)) {
            found.push(format!("it would also fit a run without `{}`, but this run has {counts}", count.word()));
        }
        let is_free =
            |count: &&BusinessMetric| !task.prices.is_empty() && !task.prices.iter().any(|price| price.of == **count);
        found.extend(
            worst
                .iter()
                .filter(is_free)
                .map(|count| format!("`prices` has no entry for `{}`, so it would cost nothing", count.word())),
        );
        if wrong.is_empty() && loses_a_write(played) {
            found.push("the stage shows an acknowledged write as lost, but nothing is counted as wrong".to_owned());
        }
        found
    }
}

/// Replays a run, and returns whether the page would show an acknowledged write as lost at its end.
fn loses_a_write(played: &CountedRun) -> bool {
    played.start_session().is_ok_and(|session| {
        let mut playback = Playback::without_invariants(session, Speed::Story { skip_quiet: true });
        playback.seek(played.playback_range().1);
        ReadingsTracker::default().at_cursor(&playback).has_lost_writes()
    })
}
