//! The view's model against whole runs: what the chronicle lists is what the worlds hold, the pace keeps its promises,
//! and the captions tell the stories as they were read by a person.

mod beside_runs;
mod cable;
mod captions;
mod chronicle;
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
