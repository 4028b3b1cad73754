//! The arguments of the commands for teachers. The doc comments here are the `--help` text.

use clap::Args;
use std::net::IpAddr;
use std::path::PathBuf;

#[derive(Debug, Args)]
pub(crate) struct ServeArguments {
    /// Your lessons and challenges: files, or folders with them
    #[arg(default_value = ".")]
    pub(crate) lessons: Vec<PathBuf>,
    /// The port; 0 picks a free one
    #[arg(long, value_name = "N", default_value_t = 8000)]
    pub(crate) port: u16,
    /// The address to listen on; with 0.0.0.0, anyone on your network can open the page
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1")]
    pub(crate) listen: IpAddr,
    /// A built page, in place of the one that comes with the program
    #[arg(long, value_name = "DIR")]
    pub(crate) page: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct PageArguments {
    /// Your lessons and challenges: files, or folders with them
    pub(crate) lessons: Vec<PathBuf>,
    /// A name that ends in .html for one file; any other for a folder
    #[arg(long, value_name = "PATH")]
    pub(crate) out: PathBuf,
    /// A built page, in place of the one that comes with the program
    #[arg(long, value_name = "DIR")]
    pub(crate) page: Option<PathBuf>,
}

#[derive(Debug, Args)]
#[command(after_help = "Exit codes: 0 no file is flagged, 1 some are, 2 bad input.")]
pub(crate) struct GradeArguments {
    /// What learners have handed in: files, folders, or the ZIP file from a course system
    #[arg(required = true)]
    pub(crate) files: Vec<PathBuf>,
    /// A lesson or a challenge of your own, unless it's in the current folder under its id; can be repeated
    #[arg(long, value_name = "FILE")]
    pub(crate) lesson: Vec<PathBuf>,
    /// Print the table as CSV
    #[arg(long)]
    pub(crate) csv: bool,
    /// Write each student's points to a CSV file for Excel, Moodle or Canvas
    #[arg(long, value_name = "FILE")]
    pub(crate) out: Option<PathBuf>,
    /// Skip homework for any other lesson than this one
    #[arg(long, value_name = "ID")]
    pub(crate) only: Option<String>,
}
