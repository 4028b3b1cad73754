//! A crowd behind one client, as people are behind a front end: each runs the client's errand, and waits in a line if the front end
//! serves only so many at once. An errand that cannot go on takes back its earlier steps, the latest first, as a saga does
//! (H. Garcia-Molina and K. Salem, "Sagas", 1987).

use super::{Event, World};
use crate::base::{ClientId, OpId, RecordId, SimDuration};
use crate::protocol::Protocol;
use crate::sim::client::Outcome;
use crate::sim::workload::{Crowd, Step, Workload};

impl<P: Protocol> World<P> {
    fn errand_of(&self, client: ClientId) -> Option<(&Workload, Crowd)> {
        let workload = &self.clients[client.slot()].generator.as_ref()?.workload;
        Some((workload, workload.as_crowd()?))
    }

    /// The next person comes.
    pub(super) fn on_arrival(&mut self, client: ClientId) {
        let Some((workload, crowd)) = self.errand_of(client) else { return };
        let (start, state) = (workload.start, &mut self.clients[client.slot()]);
        state.line.came = (state.line.came + 1).min(crowd.people);
        if state.line.came < crowd.people {
            let due = (start + crowd.comes_after(state.line.came)).max(self.now.time);
            self.queue.push(due, Event::Invoke { client, run: state.run });
        } else {
            state.is_running = false;
        }
        self.let_in(client, crowd);
    }

    fn let_in(&mut self, client: ClientId, crowd: Crowd) {
        let line = &mut self.clients[client.slot()].line;
        if line.let_in < line.came && crowd.at_once.is_none_or(|most| line.let_in - line.left < most) {
            let person = line.let_in;
            line.let_in += 1;
            self.take_step(client, Step { person, deed: 0, is_undo: false }, None);
        }
    }

    /// A person's first operation has no cause. Each later one names the end of the one before it, so that a trace tells people apart.
    pub(super) fn take_step(&mut self, client: ClientId, step: Step, cause: Option<RecordId>) {
        let Some(operation) = self.errand_of(client).and_then(|(workload, _)| workload.operation_of(step)) else {
            return;
        };
        let op = OpId(self.next_op);
        self.invoke(client, operation, None, false, cause);
        if let Some(open) = self.open.get_mut(&op) {
            open.step = Some(step);
        }
    }

    pub(super) fn on_step_ended(&mut self, client: ClientId, step: Step, outcome: &Outcome, ended: RecordId) {
        let Some((workload, crowd)) = self.errand_of(client) else { return };
        let Some(next) = workload.step_after(step, outcome) else {
            self.clients[client.slot()].line.left += 1;
            return self.let_in(client, crowd);
        };
        let pause = if next.is_undo { SimDuration::ZERO } else { workload.errand[usize::from(next.deed)].after };
        self.queue.push(self.now.time + pause, Event::Step { client, step: next, cause: ended });
    }
}
