//! `include_dir!` doesn't notice a file that was added to its folder, so this script tells Cargo to watch the folder.

fn main() {
    println!("cargo::rerun-if-changed=../../assets/systems");
}
