//! A pool of virtual users behind one client, like users behind a front end: each runs the client's script, and queues
//! if the front end limits concurrency. A script that can't continue compensates its earlier steps in reverse order, as
//! a saga does (H. Garcia-Molina and K. Salem, "Sagas", 1987).

use super::{Event, World};
use crate::base::{ClientId, OpId, RecordId, SimDuration};
use crate::protocol::Protocol;
use crate::sim::client::Outcome;
use crate::sim::workload::{ClientPool, ScriptStep, Workload};

impl<P: Protocol> World<P> {
    /// A client's workload and its pool of virtual users. `None` if the client has no such pool.
    fn pool_workload(&self, client: ClientId) -> Option<(&Workload, ClientPool)> {
        let workload = &self.clients[client.slot()].generator.as_ref()?.workload;
        Some((workload, workload.as_pool()?))
    }

    /// Handles the arrival of the next virtual user in a client's pool: schedules the following arrival, and starts the
    /// user's script if the concurrency limit allows.
    pub(super) fn on_arrival(&mut self, client: ClientId) {
        let Some((workload, pool)) = self.pool_workload(client) else { return };
        let (start, state) = (workload.start, &mut self.clients[client.slot()]);
        state.pool.arrived = (state.pool.arrived + 1).min(pool.people);
        if state.pool.arrived < pool.people {
            let due = (start + pool.arrival_offset(state.pool.arrived)).max(self.now.time);
            self.queue.push(due, Event::Invoke { client, generation: state.workload_generation });
        } else {
            state.is_running = false;
        }
        self.admit_next(client, pool);
    }

    /// Starts the next queued virtual user, if the concurrency limit allows.
    fn admit_next(&mut self, client: ClientId, pool: ClientPool) {
        let progress = &mut self.clients[client.slot()].pool;
        if progress.admitted < progress.arrived
            && pool.at_once.is_none_or(|most| progress.admitted - progress.finished < most)
        {
            let user = progress.admitted;
            progress.admitted += 1;
            self.take_step(client, ScriptStep { user, action: 0, is_undo: false }, None);
        }
    }

    /// Invokes the operation at one step of a virtual user's script. A user's first operation has no `cause`. Each
    /// later one has the end of the previous one as its cause, so that users can be told apart in the trace.
    pub(super) fn take_step(&mut self, client: ClientId, step: ScriptStep, cause: Option<RecordId>) {
        let Some(operation) = self.pool_workload(client).and_then(|(workload, _)| workload.operation_of(step)) else {
            return;
        };
        let op = OpId(self.next_op);
        self.invoke(client, operation, None, false, cause);
        if let Some(open) = self.open.get_mut(&op) {
            open.step = Some(step);
        }
    }

    /// Schedules a virtual user's next script step, or admits the next user if this one is finished. `ended` is the
    /// trace record of the operation's end.
    pub(super) fn on_step_ended(&mut self, client: ClientId, step: ScriptStep, outcome: &Outcome, ended: RecordId) {
        let Some((workload, pool)) = self.pool_workload(client) else { return };
        let Some(next) = workload.step_after(step, outcome) else {
            self.clients[client.slot()].pool.finished += 1;
            return self.admit_next(client, pool);
        };
        let pause = if next.is_undo { SimDuration::ZERO } else { workload.errand[usize::from(next.action)].after };
        self.queue.push(self.now.time + pause, Event::UserStep { client, step: next, cause: ended });
    }
}
