//! The parsers that are private to the command line and the page. Their source files are compiled into this program as they are,
//! and the modules written out here stand in for the terminal and the browser.
#![allow(dead_code, reason = "only the parsers in the included files are called")]

#[path = "../../src/cli"]
pub(crate) mod cli {
    pub(crate) mod check;
    mod exit_codes;

    pub(crate) mod args {
        mod check;

        pub(crate) use check::*;
    }

    pub(crate) mod grade {
        mod documents;
        mod rtf;
        mod submitter;

        use netsplit_session::session::homework::{FoundHomework, HomeworkFileError};

        pub(crate) fn find_in_file(bytes: &[u8]) -> Result<Vec<Result<FoundHomework, HomeworkFileError>>, String> {
            documents::find_in_file(bytes.to_vec())
        }

        pub(crate) fn names_submitter(path: &str) -> bool {
            submitter::Submitter::of(path).is_some() && !submitter::is_receipt(path)
        }
    }

    pub(crate) mod interrupt {
        pub(crate) fn check() -> Result<(), super::Failure> {
            Ok(())
        }
    }

    pub(crate) mod inputs {
        pub(crate) fn protect(_path: &std::path::Path) {}
    }

    pub(crate) mod output {
        use std::io::Write;
        use std::path::Path;

        use super::Failure;

        pub(crate) enum Kind {
            Report,
        }

        pub(crate) fn check_writable(_path: &Path, _kind: Kind) -> Result<(), Failure> {
            Ok(())
        }

        pub(crate) fn write_to(
            _path: &Path,
            _kind: Kind,
            write: impl FnOnce(&mut dyn Write) -> Result<(), Failure>,
        ) -> Result<(), Failure> {
            write(&mut Vec::new())
        }

        pub(crate) fn print_error(message: &str) {
            assert!(!message.trim().is_empty(), "an error has no message");
        }

        /// Not `io::sink`, which wouldn't even format the report.
        pub(crate) fn stdout() -> Vec<u8> {
            Vec::new()
        }
    }

    pub(crate) mod warnings {
        pub(crate) fn of_recording(_file: &str, warnings: &[String]) {
            warnings.iter().for_each(|warning| super::output::print_error(warning));
        }
    }

    pub(crate) const CHECK_FAILED: u8 = exit_codes::CHECK_FAILED;
    pub(crate) const BAD_INPUT: u8 = exit_codes::BAD_INPUT;
    pub(crate) const UNDECIDED: u8 = exit_codes::UNDECIDED;

    #[derive(Debug)]
    pub(crate) enum Failure {
        Input(String),
        Output(std::io::Error),
        Interrupted,
    }

    impl From<std::io::Error> for Failure {
        fn from(error: std::io::Error) -> Self {
            Self::Output(error)
        }
    }

    /// Runs `netsplit check`, and returns its exit code.
    pub(crate) fn run_check(arguments: &args::CheckArguments) -> Result<u8, Failure> {
        check::check(arguments)
    }
}

#[path = "../../src/ui"]
pub(crate) mod ui {
    pub(crate) mod pages {
        pub(crate) mod embed {
            pub(crate) mod parameters;
        }

        pub(crate) mod batch_runs {
            mod seeds;

            pub(crate) fn parse_seeds(text: &str) -> Result<Vec<u32>, String> {
                seeds::parse(text).map_err(|error| error.to_string())
            }
        }
    }

    pub(crate) mod kit {
        pub(crate) mod prefs {
            #[derive(Clone, Copy, Debug, PartialEq)]
            pub(crate) struct Theme;

            impl Theme {
                pub(crate) const ALL: [(&str, Self); 1] = [("dark", Self)];
            }
        }

        pub(crate) mod url_parameters {
            pub(crate) const SCENE_PARAMETERS: [&str; 3] = ["embed", "mode", "controls"];

            pub(crate) fn parse_flag(text: &str) -> Option<bool> {
                text.parse::<u8>().ok().map(|number| number > 0)
            }
        }
    }
}
