//! Lists the families that `lib.rs` declares as modules. A macro could declare and list them in one line, but rustfmt wouldn't
//! find their files.
#![expect(clippy::disallowed_methods, reason = "a build script reads and writes files, where Cargo's environment says")]

use std::path::Path;
use std::{env, fs};

fn main() {
    println!("cargo::rerun-if-changed=src/lib.rs");
    let source = fs::read_to_string("src/lib.rs").expect("the crate has a `lib.rs`");
    let modules = source.lines().filter_map(|line| line.strip_prefix("pub mod ")?.strip_suffix(';'));
    let list: String = modules.map(|module| format!("&{module}::FAMILY, ")).collect();
    let folder = env::var("OUT_DIR").expect("Cargo sets it");
    fs::write(Path::new(&folder).join("all.rs"), format!("&[{list}]")).expect("the list can be written");
}
