//! Measures a configuration's PACELC class by running it.

use netsplit_session as engine;

use crate::frozen::Frozen;
use crate::lesson::Scenario;

#[doc(hidden)]
pub use crate::renamed::session_pacelc::*;
pub use netsplit_session::session::pacelc::{Anomaly, PacelcError, PacelcMeasurement};

/// Measures a configuration's PACELC class. Calls `goes_on` every few hundred events, so that a page can stay
/// responsive, and stops if it returns `false`.
///
/// # Errors
/// When the configuration has no class, or the measurement is cancelled or reaches a limit.
pub async fn measure_pacelc(
    scenario: &Scenario,
    goes_on: impl AsyncFnMut() -> bool,
) -> Result<PacelcMeasurement, PacelcError> {
    engine::session::pacelc::measure_pacelc(&scenario.up(), goes_on).await
}
