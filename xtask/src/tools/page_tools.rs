//! The Rust programs that build the page. Their versions are among the page's inputs.

use super::cargo_tool::CargoTool;
use crate::locked;
use crate::report::Outcome;

/// The latest version that conda-forge has prebuilt. Compiling Trunk would lengthen every fresh set-up.
pub(super) fn trunk() -> CargoTool {
    CargoTool {
        package: "trunk",
        programs: &["trunk"],
        version: "0.21.14".to_owned(),
        is_on_conda_forge: true,
        optimised: &[],
        features: "",
        reports_version: true,
    }
}

/// The program must have exactly the library's version.
pub(super) fn wasm_bindgen() -> Outcome<CargoTool> {
    Ok(CargoTool {
        package: "wasm-bindgen-cli",
        programs: &["wasm-bindgen", "wasm-bindgen-test-runner"],
        version: locked::version_of("wasm-bindgen")?,
        is_on_conda_forge: false,
        // It runs after every edit, and takes half a minute each time unless these are optimised.
        optimised: &["walrus", "wasmparser", "wasm-encoder", "wasm-bindgen-cli-support", "leb128", "leb128fmt"],
        features: "",
        reports_version: true,
    })
}

/// `split.rs` depends on the names of this version's files and imports.
pub(super) fn wasm_split() -> CargoTool {
    CargoTool {
        package: "wasm_split_cli_support",
        programs: &["wasm-split-cli"],
        version: "0.2.4".to_owned(),
        is_on_conda_forge: false,
        optimised: &[],
        features: "build-binary",
        reports_version: false,
    }
}
