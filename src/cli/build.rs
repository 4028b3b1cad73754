//! Decides whether the command line embeds the sources in `assets`. `include_dir!` doesn't notice a file that was added to its
//! folder, so this script tells Cargo to watch them. The page embeds none of them, and must not be recompiled when they change.
#![expect(clippy::disallowed_methods, reason = "Cargo describes the build through the environment")]

/// The build script: makes a release build of the command line embed `assets`, and has the linker keep relocations when
/// the page is to be split into modules.
fn main() {
    if cfg!(feature = "split") {
        // The splitter follows relocations to see which code only the later modules need.
        println!("cargo::rustc-link-arg-bin=netsplit-page=--emit-relocs");
    }
    println!("cargo::rerun-if-changed=src/cli/build.rs");
    println!("cargo::rustc-check-cfg=cfg(embeds_assets)");
    if cfg!(feature = "cli") && std::env::var("PROFILE").is_ok_and(|profile| profile == "release") {
        println!("cargo::rustc-cfg=embeds_assets");
        for folder in
            ["scenarios", "earlier-scenarios", "load", "lessons", "earlier-lessons", "interviews", "challenges"]
        {
            println!("cargo::rerun-if-changed=assets/{folder}");
        }
        println!("cargo::rerun-if-changed=crates/families/src");
    }
}
