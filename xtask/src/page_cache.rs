//! Keeps built pages in the per-user cache, under the digests of their sources, so that another clone or a later run needn't
//! compile the same program again.

use crate::digest::fnv1a;
use crate::pack::{self, Sources};
use crate::passes::COMPILER;
use crate::report::{self, Outcome, cannot};
use crate::{environment, paths, process};
use std::cmp::Reverse;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

/// How the names of the folders with pages start in the cache.
pub(crate) const PREFIX: &str = "built-pages";

/// The profile in `Cargo.toml` of the page that ships.
pub(crate) const RELEASE_PROFILE: &str = "page";

/// How many pages are kept for each profile. Each takes a few megabytes.
const KEPT: usize = 10;

/// A built page in an archive: the packed page, or one from the cache.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StoredPage {
    pub(crate) archive: PathBuf,
    pub(crate) sources: Sources,
}

impl StoredPage {
    /// The committed page.
    pub(crate) fn packed() -> StoredPage {
        StoredPage { archive: pack::file(), sources: Sources::of_pack().unwrap_or_default() }
    }
}

/// The pages of one profile in the cache.
pub(crate) struct PageCache {
    folder: PathBuf,
}

/// The stored pages of a profile whose program is the one that `wanted` would give. The best match comes first.
pub(crate) fn with_program(profile: &str, wanted: Sources) -> Vec<StoredPage> {
    let packed = (profile == RELEASE_PROFILE).then(StoredPage::packed);
    best_first(packed.into_iter().chain(PageCache::of(profile).pages()).collect(), wanted)
}

fn best_first(mut pages: Vec<StoredPage>, wanted: Sources) -> Vec<StoredPage> {
    pages.retain(|page| page.sources.program == wanted.program);
    pages.sort_by_key(|page| (page.sources.styles != wanted.styles, page.sources.content != wanted.content));
    pages
}

impl PageCache {
    /// Another compiler, or other flags, make another program from the same sources.
    pub(crate) fn of(profile: &str) -> PageCache {
        let flags = environment::starting_with(&["RUSTFLAGS", "CARGO_ENCODED_RUSTFLAGS", "CARGO_PROFILE_"]);
        let compiler = fnv1a(format!("{} {flags:?}", *COMPILER).as_bytes());
        PageCache { folder: paths::cache().join(format!("{PREFIX}-{compiler:016x}")).join(profile) }
    }

    /// Its pages, newest first.
    fn pages(&self) -> Vec<StoredPage> {
        let archives = fs::read_dir(&self.folder).into_iter().flatten().flatten().map(|entry| entry.path());
        let mut pages: Vec<StoredPage> =
            archives.filter_map(|archive| Some(StoredPage { sources: sources_in_name(&archive)?, archive })).collect();
        pages.sort_by_cached_key(|page| Reverse(fs::metadata(&page.archive).and_then(|data| data.modified()).ok()));
        pages
    }

    /// Adds a page that has just been compiled, and drops the oldest ones. The cache only saves time, so trouble with it is
    /// reported but stops nothing.
    pub(crate) fn add(&self, page: &Path, sources: Sources) {
        if let Err(failure) = self.write(page, sources) {
            report::note(format!("the page isn't cached: {failure}"));
        }
        for old in self.pages().iter().skip(KEPT) {
            let _ = fs::remove_file(&old.archive);
        }
    }

    /// The archive gets its name last, so that another clone never finds half of it.
    fn write(&self, page: &Path, sources: Sources) -> Outcome {
        let Sources { program, styles, content } = sources;
        let archive = self.folder.join(format!("{program:016x}-{styles:016x}-{content:016x}.tgz"));
        let unfinished = archive.with_extension(format!("new-{}", std::process::id()));
        fs::create_dir_all(&self.folder).map_err(cannot("make", &self.folder))?;
        let file = File::create(&unfinished).map_err(cannot("write", &unfinished))?;
        let written = process::run(Command::new("tar").args(["-czf", "-", "."]).current_dir(page).stdout(file), "tar")
            .and_then(|()| fs::rename(&unfinished, &archive).map_err(cannot("write", &archive)));
        written.inspect_err(|_| drop(fs::remove_file(&unfinished)))
    }
}

fn sources_in_name(archive: &Path) -> Option<Sources> {
    let name = archive.file_name()?.to_str()?.strip_suffix(".tgz")?;
    let mut digests = name.split('-').map(|digest| u64::from_str_radix(digest, 16).ok());
    Some(Sources { program: digests.next()??, styles: digests.next()??, content: digests.next()?? })
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCES: Sources = Sources { program: 1, styles: 2, content: u64::MAX };

    /// An empty cache, and a page to put into it.
    fn cache_and_page(name: &str) -> (PageCache, PathBuf) {
        let folder = paths::target().join("tmp/page-cache").join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(folder.join("page/lessons")).expect("a folder can be made");
        fs::write(folder.join("page/lessons/index.bin"), "lessons").expect("a file can be written");
        (PageCache { folder: folder.join("cache") }, folder.join("page"))
    }

    #[test]
    fn a_cached_page_is_found_by_its_sources_and_unpacks_whole() {
        let (cache, page) = cache_and_page("round-trip");
        cache.add(&page, SOURCES);
        let [stored] = &cache.pages()[..] else { panic!("the cache has {:?}", cache.pages()) };
        assert_eq!(stored.sources, SOURCES);
        let copy = page.with_file_name("copy");
        pack::unpack(&stored.archive, &copy).expect("it unpacks");
        assert_eq!(fs::read_to_string(copy.join("lessons/index.bin")).expect("it is there"), "lessons");
    }

    #[test]
    fn the_cache_does_not_grow_without_bound() {
        let (cache, page) = cache_and_page("bounded");
        (0..KEPT as u64 + 3).for_each(|program| cache.add(&page, Sources { program, ..SOURCES }));
        assert_eq!(cache.pages().len(), KEPT);
    }

    #[test]
    fn only_the_same_program_is_reused_and_the_same_styles_are_preferred() {
        let [other_program, other_styles, other_content] =
            [Sources { program: 9, ..SOURCES }, Sources { styles: 9, ..SOURCES }, Sources { content: 9, ..SOURCES }];
        let pages = [other_program, other_styles, other_content, SOURCES]
            .map(|sources| StoredPage { archive: PathBuf::new(), sources });
        let found: Vec<Sources> = best_first(pages.into(), SOURCES).iter().map(|page| page.sources).collect();
        assert_eq!(found, [SOURCES, other_content, other_styles]);
    }
}
