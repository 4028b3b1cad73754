//! Goes through the files, folders and ZIP archives that a teacher names, and accounts for every file in them. Archives
//! are read in memory and within limits, and nothing is unpacked to the disk.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{BufReader, Cursor, Read, Seek};
use std::path::{Path, PathBuf};

use walkdir::WalkDir;
use zip::ZipArchive;

use super::documents::{self, Findings, UNSUPPORTED};
use crate::{Failure, inputs, interrupt, patterns};

/// The largest file that is read into memory, in bytes.
const FILE_MAX: u64 = 16 << 20;
/// How deep archives may be nested: a student's archive inside a course's, inside one more.
const NESTING_MAX: usize = 3;
/// The limits for an archive on the disk.
const ARCHIVE: Allowance = Allowance { bytes: 1 << 30, files: 20_000 };
/// The limits for an archive inside another, so that one student's upload can't use up those of the whole class.
const INNER_ARCHIVE: Allowance = Allowance { bytes: 32 << 20, files: 200 };

/// The extensions of large files that can't contain readable homework, and aren't opened.
const MEDIA: &str = "png jpg jpeg gif heic webp bmp tif tiff mp4 mov webm mp3 pages pptx xlsx";
/// The files in a ZIP archive that make it a DOCX or ODT document, and hold its text.
const DOCUMENT_PARTS: [&str; 2] = ["word/document.xml", "content.xml"];

/// Why a link isn't followed.
const LINKS_UPWARDS: &str = "it is a link to a folder above it";

/// A file that was found.
pub(super) struct Entry {
    /// Its path, which continues through any archives.
    pub(super) path: String,
    /// Whether it was named on the command line.
    pub(super) is_named: bool,
    pub(super) content: Content,
}

/// What came of examining a submitted file.
pub(super) enum Content {
    /// It was searched for homework.
    Searched(Findings),
    /// It can't be searched, for this reason.
    Unreadable(String),
    /// An operating system or a tool put it there.
    System,
}

/// How much more may be unpacked.
#[derive(Clone, Copy)]
struct Allowance {
    bytes: u64,
    files: usize,
}

/// Reads everything that the arguments name, each file once.
pub(super) fn collect(arguments: &[PathBuf]) -> Result<Vec<Entry>, Failure> {
    let (mut entries, mut seen) = (Vec::new(), BTreeSet::new());
    for root in patterns::expand(arguments) {
        if !root.exists() {
            return Err(Failure::Input(format!("error: there is no file or folder {}", root.display())));
        }
        walk(&root, &mut seen, &mut entries)?;
    }
    Ok(entries)
}

/// Whether a path is a link to one of the folders that it lies in.
fn links_upwards(path: &Path) -> bool {
    let is_above = |parent: &Path| Some(fs::canonicalize(parent).ok()?.starts_with(fs::canonicalize(path).ok()?));
    path.is_symlink() && path.parent().and_then(is_above) == Some(true)
}

/// Reads a file, or all files below a folder.
fn walk(root: &Path, seen: &mut BTreeSet<PathBuf>, entries: &mut Vec<Entry>) -> Result<(), Failure> {
    let mut walk = WalkDir::new(root).follow_links(true).sort_by_file_name().into_iter();
    while let Some(found) = walk.next() {
        interrupt::check()?;
        let found = match found {
            Ok(found) => found,
            Err(error) => {
                let why = error.io_error().map_or(LINKS_UPWARDS.to_owned(), ToString::to_string);
                entries.push(unreadable(error.path().unwrap_or(root).display().to_string(), why));
                continue;
            }
        };
        let (path, name) = (found.path().display().to_string(), found.file_name().to_string_lossy());
        let (is_named, is_folder) = (found.depth() == 0, found.file_type().is_dir());
        let is_new = seen.insert(fs::canonicalize(found.path()).unwrap_or_else(|_| found.path().to_owned()));
        let is_system = if is_folder { !is_named && is_system_folder(&name) } else { is_system_file(&name) };
        if is_folder && (is_system || !is_new) {
            walk.skip_current_dir();
        }
        if is_folder && !is_new && links_upwards(found.path()) {
            entries.push(unreadable(path, LINKS_UPWARDS.to_owned()));
        } else if is_new && is_system {
            entries.push(Entry { path, is_named, content: Content::System });
        } else if is_new && !is_folder {
            let first = entries.len();
            // Opening a pipe that merely lies in a folder would wait for ever.
            let read = if is_named || found.file_type().is_file() {
                read_from_disk(found.path(), &path, entries)
            } else {
                Err("it is not a regular file".to_owned())
            };
            entries.extend(read.err().map(|why| unreadable(path.clone(), why)));
            entries[first..].iter_mut().for_each(|entry| entry.is_named = is_named && entry.path == path);
            // The table of an earlier run may be in the same folder, and can be replaced.
            let is_without_homework =
                matches!(&entries[first..], [Entry { content: Content::Searched(it), .. }] if it.is_empty());
            if !(is_without_homework && super::gradebook::is_one(found.path())) {
                inputs::protect(found.path());
            }
        }
    }
    interrupt::check()
}

/// Whether a folder is hidden or is macOS's `__MACOSX`, and so isn't a student's work.
fn is_system_folder(name: &str) -> bool {
    name.starts_with('.') || name == "__MACOSX"
}

/// Whether a file is operating system metadata or an Office lock file, such as `.DS_Store` or `~$essay.docx`.
fn is_system_file(name: &str) -> bool {
    name.starts_with("._") || name.starts_with("~$") || [".DS_Store", "Thumbs.db", "desktop.ini"].contains(&name)
}

/// Whether a path ends in one of these extensions, which are separated by spaces.
pub(super) fn has_extension(path: &str, extensions: &str) -> bool {
    path.rsplit_once('.').is_some_and(|(_, own)| extensions.split(' ').any(|it| it.eq_ignore_ascii_case(own)))
}

/// The entry for a file that can't be searched for homework, with the reason.
fn unreadable(path: String, why: String) -> Entry {
    Entry { path, is_named: false, content: Content::Unreadable(why) }
}

/// Whether a file's first bytes are the signature of a ZIP archive.
fn is_zip(start: &[u8]) -> bool {
    start.starts_with(b"PK\x03\x04") || start.starts_with(b"PK\x05\x06")
}

/// Reads a file on the disk. An archive there can be of any size, since only one of its files is in memory at a time.
fn read_from_disk(file: &Path, path: &str, entries: &mut Vec<Entry>) -> Result<(), String> {
    if has_extension(path, MEDIA) {
        return Err(UNSUPPORTED.to_owned());
    }
    let mut file = File::open(file).map_err(|error| error.to_string())?;
    let mut start = Vec::new();
    (&mut file).take(4).read_to_end(&mut start).map_err(|error| error.to_string())?;
    let mut allowance = ARCHIVE;
    if is_zip(&start) {
        return read_archive(BufReader::new(file), path, 1, &mut allowance, entries);
    }
    let findings = documents::find_in_file(read_limited(start.as_slice().chain(file), &mut allowance)?)?;
    entries.push(Entry { path: path.to_owned(), is_named: false, content: Content::Searched(findings) });
    Ok(())
}

/// Reads a whole file, without trusting the size that an archive claims for it.
fn read_limited(file: impl Read, allowance: &mut Allowance) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let read = file.take(FILE_MAX + 1).read_to_end(&mut bytes);
    allowance.bytes = allowance.bytes.saturating_sub(bytes.len() as u64);
    match read {
        Ok(length) if length as u64 > FILE_MAX => Err(too_large()),
        Ok(_) => Ok(bytes),
        Err(error) => Err(format!("it can't be read ({error})")),
    }
}

/// The reason given for a file that exceeds `FILE_MAX`.
fn too_large() -> String {
    format!("it is larger than {} MB", FILE_MAX >> 20)
}

/// Reads a ZIP archive that is `depth` archives deep, or the document that it is.
fn read_archive(
    source: impl Read + Seek,
    path: &str,
    depth: usize,
    allowance: &mut Allowance,
    entries: &mut Vec<Entry>,
) -> Result<(), String> {
    let mut archive = ZipArchive::new(source).map_err(|error| format!("it is damaged or incomplete ({error})"))?;
    let is_document = ["[Content_Types].xml", "mimetype"].iter().any(|name| archive.index_for_name(name).is_some());
    if let Some(part) = DOCUMENT_PARTS.iter().find_map(|name| archive.index_for_name(name)).filter(|_| is_document) {
        let xml = unpack(&mut archive, part, allowance)?;
        let content = Content::Searched(documents::find_in_markup(&String::from_utf8_lossy(&xml))?);
        entries.push(Entry { path: path.to_owned(), is_named: false, content });
        return Ok(());
    }
    if depth > NESTING_MAX {
        return Err(format!("archives are read only {NESTING_MAX} deep; unpack it first"));
    }
    let first = entries.len();
    for index in 0..archive.len() {
        // An entry whose name can't be decoded may still hold homework.
        let name = archive.name_for_index(index).and_then(Result::ok);
        let name = name.map_or_else(|| format!("entry {}", index + 1), |name| name.replace('\\', "/"));
        if name.ends_with('/') {
            continue;
        }
        if allowance.files == 0 || allowance.bytes == 0 || interrupt::is_requested() {
            let all = archive.len();
            return Err(format!("it is too large, so only {index} of its {all} entries were read; unpack it first"));
        }
        allowance.files -= 1;
        let inner = format!("{path}/{name}");
        let (folders, file) = name.rsplit_once('/').unwrap_or(("", &name));
        if is_system_file(file) || folders.split('/').any(|it| it == "__MACOSX" || it == ".git") {
            entries.push(Entry { path: inner, is_named: false, content: Content::System });
            continue;
        }
        let bytes = if has_extension(file, MEDIA) {
            Err(UNSUPPORTED.to_owned())
        } else {
            unpack(&mut archive, index, allowance)
        };
        let read = bytes.and_then(|bytes| read_unpacked(bytes, &inner, depth, allowance, entries));
        entries.extend(read.err().map(|why| unreadable(inner, why)));
    }
    if entries.len() == first { Err("the archive is empty".to_owned()) } else { Ok(()) }
}

/// Decompresses one file of the archive into memory, within the file size limit and the remaining allowance.
fn unpack(archive: &mut ZipArchive<impl Read + Seek>, index: usize, left: &mut Allowance) -> Result<Vec<u8>, String> {
    let file = archive.by_index(index).map_err(|error| format!("it can't be unpacked ({error})"))?;
    if file.size() > FILE_MAX { Err(too_large()) } else { read_limited(file, left) }
}

/// Reads a file from an archive that is `depth` archives deep.
fn read_unpacked(
    bytes: Vec<u8>,
    path: &str,
    depth: usize,
    allowance: &mut Allowance,
    entries: &mut Vec<Entry>,
) -> Result<(), String> {
    if !is_zip(&bytes) {
        let content = Content::Searched(documents::find_in_file(bytes)?);
        entries.push(Entry { path: path.to_owned(), is_named: false, content });
        return Ok(());
    }
    let granted =
        Allowance { bytes: allowance.bytes.min(INNER_ARCHIVE.bytes), files: allowance.files.min(INNER_ARCHIVE.files) };
    let mut left = granted;
    let read = read_archive(Cursor::new(bytes), path, depth + 1, &mut left, entries);
    allowance.bytes -= granted.bytes - left.bytes;
    allowance.files -= granted.files - left.files;
    read
}
