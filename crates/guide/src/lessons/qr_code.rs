//! An address as a QR code, drawn as an SVG path.

use std::fmt::Write;

use qrcodegen::{QrCode, QrCodeEcc};

/// The empty modules that scanners need on each side.
const QUIET_ZONE: i32 = 4;

/// The length of a side, and a path with a square for each dark module. `None` if the address is too long.
#[must_use]
pub fn qr_code(address: &str) -> Option<(i32, String)> {
    // The lowest error correction gives the largest modules, and a projected code can't get damaged.
    let code = QrCode::encode_text(address, QrCodeEcc::Low).ok()?;
    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
            write!(path, "M{} {}h1v1h-1z", x + QUIET_ZONE, y + QUIET_ZONE).expect("a string takes any text");
        }
    }
    Some((code.size() + 2 * QUIET_ZONE, path))
}
