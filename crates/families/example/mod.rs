//! A store with a single copy of the data. One node, the owner, keeps it, and the others forward requests to it.

mod checks;
mod node;
mod settings;
mod view;

crate::family!("single", node::Single, settings::SingleConfig);
