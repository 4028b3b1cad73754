//! SHA-256, gzip and brotli, from Node's standard library.
//!
//! The release page needs Node anyway (`wasm-opt` is an npm package), and this crate stays without dependencies.

use crate::process;
use crate::report::Outcome;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Writes `FILE.gz` and `FILE.br` beside each of the page's files, where they are smaller than the file.
const COMPRESS: &str = "
const { readdirSync, readFileSync, writeFileSync } = require('node:fs'), { join } = require('node:path');
const { gzip, brotliCompress, constants } = require('node:zlib');
const [folder, quality] = process.argv.slice(1);
const params = { [constants.BROTLI_PARAM_QUALITY]: Number(quality) };
for (const name of readdirSync(folder, { recursive: true })) {
  if (!/\\.(html|js|css|wasm|svg|json|bin)$/.test(name)) continue;
  const file = join(folder, name), data = readFileSync(file);
  const write = (ending) => (error, packed) => {
    if (error) throw error;
    if (packed.length < data.length) writeFileSync(file + ending, packed);
  };
  gzip(data, { level: 9 }, write('.gz'));
  brotliCompress(data, { params }, write('.br'));
}";

const SHA256: &str = "
const { createHash } = require('node:crypto');
for (const text of process.argv.slice(1)) console.log(createHash('sha256').update(text).digest('base64'));";

const CHECKSUMS: &str = "
const { createHash } = require('node:crypto'), { readdirSync, readFileSync, writeFileSync } = require('node:fs');
process.chdir(process.argv[1]);
const line = (name) => createHash('sha256').update(readFileSync(name)).digest('hex') + '  ' + name + '\\n';
const lines = readdirSync('.').sort().map(line).join('');
writeFileSync('SHA256SUMS', lines);
process.stdout.write(lines);";

/// Writes `SHA256SUMS` for the files of a folder, as `sha256sum --check` reads it. Returns its lines.
pub(crate) fn checksums(folder: &Path) -> Outcome<String> {
    node(CHECKSUMS, [folder.as_os_str().to_owned()].into_iter())
}

/// How hard brotli tries. The value is its quality setting.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Effort {
    Quick = 4,
    Smallest = 11,
}

/// Compresses the files of a built page with gzip and brotli, for hosts that send precompressed files.
pub(crate) fn compress(dist: &Path, effort: Effort) -> Outcome {
    node(COMPRESS, [dist.as_os_str().to_owned(), (effort as u8).to_string().into()].into_iter()).map(|_| ())
}

/// The path of a file's compressed version.
pub(crate) fn compressed(file: &Path, ending: &str) -> PathBuf {
    file.with_added_extension(ending)
}

/// The SHA-256 of each text, in base64.
pub(crate) fn sha256(texts: &[&str]) -> Outcome<Vec<String>> {
    let lines = node(SHA256, texts.iter().map(|text| (*text).into()))?;
    Ok(lines.lines().map(str::to_owned).collect())
}

/// FNV-1a in 64 bits (Fowler, Noll, Vo), which is enough to detect an edit.
pub(crate) fn fnv1a(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3))
}

fn node(script: &str, words: impl Iterator<Item = std::ffi::OsString>) -> Outcome<String> {
    process::output(Command::new("node").args(["-e", script, "--"]).args(words), "node")
}
