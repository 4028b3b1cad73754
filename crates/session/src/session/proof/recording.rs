//! Proves the parts of a lesson that replay a recorded run.

use super::Prover;
use super::watch::play_checking_claims;
use crate::lesson::{Claim, Counts, Recording, Stop, WaitUntil};
use crate::session::Session;
use crate::session::walk::{LessonCursor, StepProgress};

impl Prover {
    /// Checks that a recording still leads to the trace that was recorded.
    pub(super) fn check_recording(&mut self, recording: Option<&Recording>) {
        let Some(Recording { scenario, record, .. }) = recording else { return };
        match Session::replay(scenario, record) {
            Ok(run) => self.record(
                run.trace_hash() == record.hash,
                "the run replays to its recorded trace hash",
                format!("the run no longer replays as Netsplit {} recorded it: its trace hash differs", record.engine),
            ),
            Err(error) => self.refute(format!("the run can't be replayed: {error}")),
        }
    }

    /// Plays a step to its stop, and checks its claims on the way.
    pub(super) fn replay_and_check(&mut self, state: &mut LessonCursor, stop: Stop, claims: &[Claim]) {
        let (since, run) = (state.since(), &mut state.trunk);
        let lesson = self.lesson.clone();
        let recorded = lesson.recording_at(state.step).map(|recording| &recording.record.commands[..]);
        if recorded != Some(run.active_branch().commands()) {
            self.refute("an earlier step has changed the recorded run: replay it from the start with `start_over`");
        }
        let counts = Counts { events: run.now().events, commands: run.applied() as u32 };
        if (Stop { time: run.now().time, within: Some(counts) }) > stop {
            self.refute(format!("`to` is in the past: the run has already reached {}", run.now().time));
        }
        let (progress, claims) = play_checking_claims(run, &since, &WaitUntil::replayed_to(stop), claims);
        let reached = format!("it reaches its stop at {}", stop.time);
        self.record(progress == StepProgress::Reached, reached, format!("the run halts before {}", stop.time));
        self.record_claims(claims, "");
    }
}
