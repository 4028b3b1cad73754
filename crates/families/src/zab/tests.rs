//! Known answers, a schedule for each rule that shows why it is needed, and the board.

mod board;
mod known_answers;
mod schedules;
