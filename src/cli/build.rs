//! `include_dir!` doesn't notice a file that was added to its folder, so this script tells Cargo to watch the folders that the
//! command line embeds. The page embeds none of them, and must not be recompiled when they change.

fn main() {
    if cfg!(feature = "split") {
        // The splitter follows relocations to see which code only the second module needs.
        println!("cargo::rustc-link-arg-bin=netsplit-page=--emit-relocs");
    }
    println!("cargo::rerun-if-changed=src/cli/build.rs");
    if cfg!(feature = "cli") {
        for folder in ["scenarios", "earlier-scenarios", "load", "lessons", "interviews"] {
            println!("cargo::rerun-if-changed=assets/{folder}");
        }
    }
}
