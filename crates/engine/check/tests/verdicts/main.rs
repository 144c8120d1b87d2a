//! The verdicts of the checkers. One program, since each would compile the generic search anew.

mod common;
mod formats;
mod linearizable;
mod long;
mod published;
mod sequential;
mod weak;
