//! Splits the release page's program with `wasm_split`, so that the first screen loads only its own code.
//!
//! The splitter must run between Cargo and wasm-bindgen, where Trunk has no hook. So this repeats Trunk's last steps, and replaces
//! the program and its script in the built page.

use crate::digest::fnv1a;
use crate::report::{Failure, Outcome, cannot};
use crate::tools::Toolbox;
use crate::{paths, process, styles};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::thread;

/// How the splitter names the function that loads a module, before the module's name.
const ENTRY: &str = "__wasm_split_load_";

/// How the names of the later modules' files start in the built page.
pub(crate) const LAZY_PREFIX: &str = "netsplit-later-";

/// Stands for the hash in the script while that is being hashed.
const NO_HASH_YET: &str = "HASH-OF-THE-PROGRAM";

/// Defines `loadModule`, which replaces the splitter's own loader. That one needs a script of its own and a host that knows the
/// media type of WebAssembly, and the one-file page has neither.
const LOADER: &str = include_str!("split_loader.js");

/// The first two are the features that Rust's target uses. The last three make the result compress better.
const WASM_OPT: [&str; 8] = [
    "--enable-bulk-memory",
    "--enable-nontrapping-float-to-int",
    "-Oz",
    "--strip-producers",
    "--strip-target-features",
    "--one-caller-inline-max-function-size=40",
    "--reorder-functions-by-name",
    "--skip-pass=merge-similar-functions",
];

/// Replaces the program in the page at `dist` with the optimised modules of `program`, which is Cargo's output.
pub(crate) fn replace_program(tools: &Toolbox, program: &Path, dist: &Path) -> Outcome {
    let work = paths::target().join("split");
    let _ = fs::remove_dir_all(&work);
    fs::create_dir_all(&work).map_err(cannot("make", &work))?;
    process::run(tools.command("wasm-split-cli").arg(program).arg(&work), "wasm-split-cli")?;
    let mut bindgen = tools.command("wasm-bindgen");
    // A later module imports the table, the memory and the stack pointer of the first.
    bindgen.args(["--target=web", "--no-typescript", "--keep-lld-exports", "--out-dir"]).arg(&work);
    process::run(bindgen.arg(work.join("main.wasm")), "wasm-bindgen")?;

    let optimise = |from: String, to: &str| {
        let (from, to) = (work.join(from), work.join(to));
        process::run(tools.command("wasm-opt").args(WASM_OPT).arg(from).arg("-o").arg(&to), "wasm-opt")?;
        fs::read(&to).map_err(cannot("read", &to))
    };
    let loader = work.join("__wasm_split.js");
    let modules = modules_of(&fs::read_to_string(&loader).map_err(cannot("read", &loader))?);
    let files: BTreeSet<&str> = modules.values().flatten().map(String::as_str).collect();
    let (first, later) = thread::scope(|scope| {
        let later = scope.spawn(|| {
            let optimised =
                files.iter().map(|name| Ok((*name, optimise(format!("{name}.wasm"), &format!("small_{name}.wasm"))?)));
            optimised.collect::<Outcome<Vec<_>>>()
        });
        let first = optimise("main_bg.wasm".to_owned(), "first.wasm");
        (first, later.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
    });
    let (mut script, mut first) = (minified_script(tools, &work, &modules)?.into_bytes(), first?);
    number_imports([&mut script, &mut first]);
    let mut later = later?;
    for (names, sheet) in styles::split_off_later(dist)? {
        let file = carrier(&modules, &names)?;
        for (_, bytes) in later.iter_mut().filter(|(name, _)| *name == file) {
            bytes.extend(custom_section("styles", sheet.as_bytes()));
        }
    }
    install(dist, &String::from_utf8_lossy(&script), &first, &later)
}

/// A section that can be appended to a module. Styles that travel in one need no request, and no place in the one-file page or in
/// the service worker's cache.
fn custom_section(name: &str, data: &[u8]) -> Vec<u8> {
    // Lengths are in LEB128: seven bits to a byte, with the high bit set in all but the last.
    let with_length = |bytes: &[u8]| {
        let (mut rest, mut out) = (bytes.len(), Vec::new());
        while rest >= 0x80 {
            out.push((rest & 0x7f) as u8 | 0x80);
            rest >>= 7;
        }
        [&out[..], &[rest as u8], bytes].concat()
    };
    [vec![0], with_length(&[&with_length(name.as_bytes())[..], data].concat())].concat()
}

/// The files of each later module.
pub(crate) type Modules = BTreeMap<String, Vec<String>>;

/// Reads the modules from the splitter's own loader, with its names of their files and without their ending. Code that several need is in a chunk for just those.
fn modules_of(loader: &str) -> Modules {
    let entry = |text: &str| {
        let (name, definition) = text.split_once(' ')?;
        let words = definition.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
        let own = format!("split_{name}");
        let mut files: Vec<String> = words
            .filter_map(|word| word.strip_prefix("__"))
            .filter(|word| word.starts_with("chunk_"))
            .map(str::to_owned)
            .collect();
        files.extend(definition.contains(&own).then_some(own));
        Some((name.to_owned(), files))
    };
    loader.split(&format!("export const {ENTRY}")).skip(1).filter_map(entry).collect()
}

/// The file that carries a group of styles: of those that all these modules load, the one that the fewest modules need.
fn carrier<'m>(modules: &'m Modules, names: &[String]) -> Outcome<&'m str> {
    let is_loaded_by_all =
        |file: &&String| names.iter().all(|name| modules.get(name).is_some_and(|it| it.contains(file)));
    let shared = modules.values().flatten().filter(is_loaded_by_all);
    let users = |file: &&String| modules.values().filter(|files| files.contains(file)).count();
    shared.min_by_key(users).map(String::as_str).ok_or_else(|| {
        Failure::Step(format!("style/page.css has sheets for {}, which share no file", names.join(", ")))
    })
}

/// The later modules of a built page with the names of their files, from its script.
pub(crate) fn modules_in(script: &str) -> Modules {
    let entry = |text: &str| {
        let (name, list) = text.split_once(']')?.0.split_once(':')?;
        Some((name.to_owned(), list.split('"').skip(1).step_by(2).map(str::to_owned).collect()))
    };
    script.split(ENTRY).skip(1).filter_map(entry).collect()
}

/// wasm-bindgen ends the name of each import with a hash of 16 digits, in the script and in the program. Hashes don't
/// compress, so this replaces them with counters of the same length, which keeps the program's sections intact.
fn number_imports(files: [&mut [u8]; 2]) {
    const DIGITS: usize = 16;
    let mut hashes_of: BTreeMap<Vec<u8>, Vec<Vec<u8>>> = BTreeMap::new();
    for word in files.into_iter().flat_map(|file| file.split_mut(|byte| !byte.is_ascii_alphanumeric() && *byte != b'_'))
    {
        // In the program, a name follows its module's and its length, which can look like a letter.
        let Some(start) = word.windows(6).position(|it| it == b"__wbg_") else { continue };
        let Some((name, hash)) = word[start..].split_last_chunk_mut::<DIGITS>() else { continue };
        if name.ends_with(b"_") && hash.iter().all(u8::is_ascii_hexdigit) {
            let known = hashes_of.entry(name.to_vec()).or_default();
            let number = known.iter().position(|it| it == hash).unwrap_or_else(|| {
                known.push(hash.to_vec());
                known.len() - 1
            });
            hash.copy_from_slice(format!("{number:0DIGITS$}").as_bytes());
        }
    }
}

/// wasm-bindgen's script in the folder `work`, with our loader, and minified.
fn minified_script(tools: &Toolbox, work: &Path, modules: &Modules) -> Outcome<String> {
    let file = work.join("main.js");
    let script = with_loader(&fs::read_to_string(&file).map_err(cannot("read", &file))?, modules)?;
    fs::write(&file, script).map_err(cannot("write", &file))?;
    process::output(tools.command("esbuild").args(["--minify", "--format=esm"]).arg(file), "esbuild")
}

/// Replaces Trunk's script and program. Browsers cache these files for ever, and Trunk's hash only covers Cargo's
/// output, so they get a hash of their final contents.
fn install(dist: &Path, script: &str, first: &[u8], later: &[(&str, Vec<u8>)]) -> Outcome {
    let contents: Vec<&[u8]> = [script.as_bytes(), first].into_iter().chain(later.iter().map(|it| &it.1[..])).collect();
    let (old, hash) = (program_hash(dist)?, format!("{:016x}", fnv1a(&contents.concat())));
    let names = |hash: &str| [".js", "_bg.wasm"].map(|ending| dist.join(format!("netsplit-page-{hash}{ending}")));
    names(&old).iter().try_for_each(|file| fs::remove_file(file).map_err(cannot("remove", file)))?;
    let index = dist.join("index.html");
    let html = fs::read_to_string(&index).map_err(cannot("read", &index))?.replace(&old, &hash);
    let ([script_file, first_file], script) = (names(&hash), script.replace(NO_HASH_YET, &hash));
    let files = [(index, html.as_bytes()), (script_file, script.as_bytes()), (first_file, first)];
    let later = later.iter().map(|(name, bytes)| (dist.join(lazy_name(name, &hash)), &bytes[..]));
    files.into_iter().chain(later).try_for_each(|(file, bytes)| fs::write(&file, bytes).map_err(cannot("write", &file)))
}

/// The name in the built page of one of the splitter's files.
fn lazy_name(file: &str, hash: &str) -> String {
    format!("{LAZY_PREFIX}{}-{hash}.wasm", file.trim_start_matches("split_").replace('_', "-"))
}

/// The hash in the program's name.
fn program_hash(dist: &Path) -> Outcome<String> {
    let hash = |name: &str| Some(name.strip_prefix("netsplit-page-")?.strip_suffix("_bg.wasm")?.to_owned());
    let mut files = fs::read_dir(dist).map_err(cannot("list", dist))?.flatten();
    let found = files.find_map(|file| hash(file.file_name().to_str()?));
    found.ok_or_else(|| Failure::Step(format!("{} has no program", dist.display())))
}

/// wasm-bindgen's script, with its import of the splitter's loader replaced by ours.
fn with_loader(script: &str, modules: &Modules) -> Outcome<String> {
    let import = script.lines().find(|line| line.starts_with("import * as ") && line.contains("__wasm_split.js"));
    let (import, name) = import
        .and_then(|line| Some((line, line.split_whitespace().nth(3)?)))
        .ok_or_else(|| Failure::Step("the program has no split point: it needs the feature `split`".to_owned()))?;
    let entry = |(module, files): (&String, &Vec<String>)| {
        let files: Vec<String> = files.iter().map(|file| lazy_name(file, NO_HASH_YET)).collect();
        format!("{ENTRY}{module}: loadModule({files:?}, () => wasm)")
    };
    let own = format!("const {name} = {{ {} }};", modules.iter().map(entry).collect::<Vec<_>>().join(", "));
    // wasm-bindgen imports the loader once for each split point, and passes each to the program under the same key.
    let is_repeated =
        |line: &&str| line.contains("\"./__wasm_split.js\"") && !line.trim_end().ends_with(&format!(" {name},"));
    let script = script.replacen(import, &format!("{LOADER}{own}"), 1);
    Ok(script.split_inclusive('\n').filter(|line| !is_repeated(line)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    const SPLITTERS_LOADER: &str = "const __chunk_3 = makeLoad(fetch(\"./chunk_3.wasm\"), []);\n\
        export const __wasm_split_load_runs = wrapAsyncCb(makeLoad(() => async (_imp) => ({}), [__chunk_3]));\n\
        export const __wasm_split_load_other_pages = wrapAsyncCb(makeLoad(fetch(\"./split_other_pages.wasm\"), [__chunk_3]));";

    #[test]
    fn a_custom_section_has_its_length_and_its_name_first() {
        assert_eq!(custom_section("ab", b"c"), [0, 4, 2, b'a', b'b', b'c']);
        assert_eq!(custom_section("a", &[7; 298])[..5], [0, 0xac, 0x02, 1, b'a']);
    }

    #[test]
    fn a_change_to_any_of_the_files_changes_their_names() {
        let dist = paths::target().join("tmp/split-names");
        let installed = |script: &str, first: &[u8], second: &[u8]| {
            let _ = fs::remove_dir_all(&dist);
            fs::create_dir_all(&dist).expect("a folder can be made");
            for name in ["index.html", "netsplit-page-0123abcd.js", "netsplit-page-0123abcd_bg.wasm"] {
                fs::write(dist.join(name), "netsplit-page-0123abcd.js").expect("a file can be written");
            }
            install(&dist, &format!("{script}{}", lazy_name("runs", NO_HASH_YET)), first, &[("runs", second.to_vec())])
                .expect("they are replaced");
            let read = |name: &str| fs::read_to_string(dist.join(name)).expect("the page names a file that exists");
            let lazy = read(&read("index.html"));
            assert_eq!(read(lazy.trim_start_matches(script)).as_bytes(), second);
            program_hash(&dist).expect("there is a program")
        };
        let hashes = [("A", b"b", b"c"), ("X", b"b", b"c"), ("A", b"x", b"c"), ("A", b"b", b"x")]
            .map(|(script, first, second)| installed(script, first, second));
        assert!(!hashes[1..].contains(&hashes[0]), "{hashes:?}");
    }

    #[test]
    fn an_import_gets_the_same_number_in_both_files() {
        let mut script =
            *b"{__wbg_new_0123456789abcdef:f,__wbg_new_fedcba9876543210:g,__wbg_init:h,x_0123456789abcdef}";
        let mut program = *b".js0__wbg_new_fedcba9876543210\0\x1a__wbg_new_0123456789abcdef\0";
        number_imports([&mut script, &mut program]);
        assert_eq!(
            &script,
            b"{__wbg_new_0000000000000000:f,__wbg_new_0000000000000001:g,__wbg_init:h,x_0123456789abcdef}"
        );
        assert_eq!(&program, b".js0__wbg_new_0000000000000001\0\x1a__wbg_new_0000000000000000\0");
    }

    #[test]
    fn the_script_loads_the_later_modules_itself() {
        let generated = "import * as import1 from \"./__wasm_split.js\"\nimport * as import2 from \"./__wasm_split.js\"\n\
                         \"./__wasm_split.js\": import1,\n\"./__wasm_split.js\": import2,\nlet wasm;\n";
        let script = with_loader(generated, &modules_of(SPLITTERS_LOADER)).expect("it is split");
        assert!(script.contains(": import1,") && !script.contains("import2"), "{script}");
        let files = ["chunk-3", "other-pages"].map(|name| format!("netsplit-later-{name}-{NO_HASH_YET}.wasm"));
        let expected = [("other_pages".to_owned(), files.to_vec()), ("runs".to_owned(), files[..1].to_vec())];
        assert_eq!(modules_in(&script), Modules::from(expected));
        assert!(script.ends_with("let wasm;\n") && !script.contains("import *"), "{script}");
    }

    #[test]
    fn styles_travel_in_the_least_shared_chunk_that_all_their_modules_load() {
        let list = |names: &[&str]| -> Vec<String> { names.iter().map(|it| (*it).to_owned()).collect() };
        let modules = Modules::from([
            ("runs".to_owned(), list(&["chunk_1", "chunk_3", "split_runs"])),
            ("lessons".to_owned(), list(&["chunk_1", "chunk_2", "split_lessons"])),
            ("load".to_owned(), list(&["chunk_1", "chunk_2", "split_load"])),
        ]);
        let carrier_for = |names: &[&str]| carrier(&modules, &list(names)).ok();
        assert_eq!(carrier_for(&["runs"]), Some("chunk_3"));
        assert_eq!(carrier_for(&["load"]), Some("split_load"));
        assert_eq!(carrier_for(&["runs", "lessons"]), Some("chunk_1"));
        assert_eq!(carrier_for(&["lessons", "load"]), Some("chunk_2"));
        assert_eq!(carrier_for(&["lessons", "misspelt"]), None);
    }

    #[test]
    fn a_program_without_a_split_point_is_an_error() {
        assert!(
            with_loader("let wasm;\n", &Modules::new())
                .expect_err("nothing is imported")
                .to_string()
                .contains("`split`")
        );
    }
}
