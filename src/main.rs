//! The web page's entry point. It mounts the user interface, which lives in `netsplit::ui`.

fn main() {
    netsplit::ui::mount();
}
