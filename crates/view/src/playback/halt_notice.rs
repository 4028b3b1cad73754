//! The notice shown when a run stops at a limit.

use netsplit_session::session::AnyWorld;

/// Says when and why a run has stopped; `None` if it hasn't.
#[must_use]
pub fn halt_notice(cluster: &dyn AnyWorld) -> Option<String> {
    let reason = cluster.halt_reason()?;
    let seconds = cluster.now().time.0 / 1_000_000;
    let after = if seconds < 120 { format!("{seconds} s") } else { format!("{} min", seconds / 60) };
    Some(format!("The run stopped after {after} of simulated time: {reason}."))
}
