//! An address as a QR code, drawn as an SVG path.

use std::fmt::Write;

use qrcodegen::{QrCode, QrCodeEcc};

/// The empty modules that scanners need on each side.
const QUIET: i32 = 4;

/// The length of a side, and a path with a square for each dark module. `None` if the address is too long.
#[must_use]
pub fn qr_code(address: &str) -> Option<(i32, String)> {
    // The least correction gives the largest modules, and nothing scratches a projection.
    let code = QrCode::encode_text(address, QrCodeEcc::Low).ok()?;
    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
            write!(path, "M{} {}h1v1h-1z", x + QUIET, y + QUIET).expect("a string takes any text");
        }
    }
    Some((code.size() + 2 * QUIET, path))
}
