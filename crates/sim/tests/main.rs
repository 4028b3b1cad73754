//! Integration tests of the simulator and the data types, as one program so that they are linked once.

mod data;
mod world;
