//! Tests the view model against whole runs: the trace index matches the simulated worlds, pacing keeps its timing
//! guarantees, and the captions match reviewed golden files.

mod beside_runs;
mod cable;
mod captions;
mod classes;
mod clock_board;
mod costs;
mod crosses;
mod eyes;
mod first;
mod gallery;
mod goal;
mod grades;
mod headline;
mod inspector;
mod lessons;
mod moving;
mod overlap;
mod pace;
mod pictures;
mod playback;
mod readings;
mod replicas;
mod runs;
mod scripts;
mod story;
mod teaching;
mod trace_index;
