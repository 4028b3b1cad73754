//! Integration tests of the parsers and their error messages, as one program so that they are linked once.

mod lessons;
mod load;
mod scenarios;
