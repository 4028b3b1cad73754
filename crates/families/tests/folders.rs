//! Finds each family's folder, and parses the scenarios and lessons in it.

use std::fs;
use std::path::PathBuf;
use std::sync::Arc;

use netsplit_format::lesson::Library;
use netsplit_session::lesson::{Family, Lesson, Scenario};
use netsplit_test_assets::{id_of, load_scenario};
use netsplit_test_support::{files_in, root};

/// A family, and the folder that it lives in.
pub(crate) struct Folder {
    pub(crate) family: &'static Family,
    pub(crate) path: PathBuf,
}

/// All families, installed.
pub(crate) fn folders() -> Vec<Folder> {
    let own = netsplit_families::ALL.iter().map(|family| (*family, format!("src/{}", family.name)));
    let folder = |(family, path): (&'static Family, String)| {
        family.install();
        let path = root().join("crates/families").join(path);
        assert!(path.is_dir(), "the family `{}` must be in a folder of that name", family.name);
        Folder { family, path }
    };
    own.chain([(&crate::example::FAMILY, "example".to_owned())]).map(folder).collect()
}

impl Folder {
    fn files(&self, kind: &str, extension: &str) -> Vec<PathBuf> {
        let folder = self.path.join(kind);
        if folder.is_dir() { files_in(folder, extension) } else { Vec::new() }
    }

    pub(crate) fn scenarios(&self) -> Vec<Scenario> {
        let parse = |path: &PathBuf| {
            let (id, source) = (id_of(path), fs::read(path).expect("a scenario can be read"));
            netsplit_format::parse(&source, &id, Some(&id)).unwrap_or_else(|problems| panic!("{problems}"))
        };
        self.files("scenarios", "toml").iter().map(parse).collect()
    }

    /// The scenario that the protocol menu opens.
    pub(crate) fn main_scenario(&self) -> Scenario {
        let name = self.family.name;
        self.scenarios()
            .into_iter()
            .find(|it| it.id == name)
            .unwrap_or_else(|| panic!("scenarios/{name}.toml is missing"))
    }

    pub(crate) fn lessons(&self) -> Vec<Arc<Lesson>> {
        let (own, files) = (self.scenarios(), self.files("lessons", "md"));
        let bundled = |kind: &str, extension: &str| files_in(format!("assets/{kind}"), extension);
        let scenarios: Vec<String> =
            bundled("scenarios", "toml").iter().map(|it| id_of(it)).chain(own.iter().map(|it| it.id.clone())).collect();
        let all_lessons = folders().into_iter().flat_map(|folder| folder.files("lessons", "md"));
        let lessons: Vec<String> = all_lessons.chain(bundled("lessons", "md")).map(|it| id_of(&it)).collect();
        let load = |id: &str| own.iter().find(|it| it.id == id).cloned().map_or_else(|| load_scenario(id), Ok);
        let library = Library { scenarios: &scenarios, lessons: &lessons, load: &load };
        let parse = |path: &PathBuf| {
            let (id, source) = (id_of(path), fs::read(path).expect("a lesson can be read"));
            let lesson = netsplit_format::lesson::parse(&source, &format!("{id}.md"), Some(&id), &library);
            Arc::new(lesson.unwrap_or_else(|problems| panic!("{problems}")))
        };
        files.iter().map(parse).collect()
    }
}
