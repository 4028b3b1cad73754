//! Benchmarks the consistency checkers on third-party recorded histories, where available, and on generated histories
//! of the same kind.

use std::fs;
use std::path::{Path, PathBuf};

use criterion::{BatchSize, Criterion, criterion_group, criterion_main};
use netsplit_check::{
    Completion, Datum, EventLine, HistoryDialect, LineReader, LiveLinearizability, Model, Observed, OpRequest,
    OpResponse, RegisterLevel, Setup, Verdict, linearizable, register, staleness,
};

/// The recorded histories in one folder whose file names start with `name`.
fn recorded(part: &str, name: &str, model: Model, reading: HistoryDialect) -> Vec<Observed> {
    #[expect(clippy::disallowed_methods, reason = "a benchmark is told by its caller where the histories are")]
    let root = std::env::var("NETSPLIT_ORACLES");
    let Ok(root) = root else {
        println!("skipped: NETSPLIT_ORACLES does not say where the histories of {part} are");
        return Vec::new();
    };
    let folder = Path::new(&root).join(part).join("normalized");
    let entries = fs::read_dir(&folder).expect("the folder can be read");
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.expect("an entry can be read").path()).collect();
    paths.retain(|path| path.file_name().is_some_and(|file| file.to_string_lossy().starts_with(name)));
    paths.sort();
    paths.iter().map(|path| load(path, model, reading)).collect()
}

fn load(path: &Path, model: Model, reading: HistoryDialect) -> Observed {
    let text = fs::read_to_string(path).expect("the history can be read");
    let mut reader = LineReader::new(model, reading);
    for (at, line) in text.lines().enumerate() {
        let line: EventLine = serde_json::from_str(line).expect("each line is an event");
        reader.add_line(at + 1, line).expect("the line fits");
    }
    reader.finish().0
}

/// A deterministic random number generator (Knuth's MMIX linear congruential generator).
struct Draws(u64);

impl Draws {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound
    }
}

/// A history of get, append and occasional put operations on ten text keys, like Porcupine's key-value logs. Each
/// operation takes effect at a random point while it is pending. Unless `good` is set, one get in fifty returns the
/// previous value.
fn key_value(clients: u64, operations: usize, good: bool) -> Observed {
    let mut draws = Draws(clients);
    let mut observed = Observed::new();
    let mut store = vec![(String::new(), String::new()); 10];
    // Each client's pending operation, its key, and its response once it has taken effect.
    let mut open: Vec<Option<(usize, usize, Option<OpResponse>)>> = vec![None; clients as usize];
    let mut begun = 0;
    while begun < operations || open.iter().any(Option::is_some) {
        let client = draws.below(clients) as usize;
        match open[client].take() {
            None if begun < operations => {
                let key = draws.below(10) as usize;
                let text = format!("x {client} {begun} y");
                let ask = match draws.below(20) {
                    0 => OpRequest::Write(text.as_str().into()),
                    1..=10 => OpRequest::Append(text.as_str().into()),
                    _ => OpRequest::Read,
                };
                let op = observed.invoke(client as u64, Some(key.to_string().as_str().into()), ask);
                open[client] = Some((op, key, None));
                begun += 1;
            }
            None => {}
            Some((op, key, None)) => {
                let is_late = !good && draws.below(50) == 0;
                let answer = effect(&observed.ops()[op].ask, &mut store[key], is_late);
                open[client] = Some((op, key, Some(answer)));
            }
            Some((op, _, Some(answer))) => observed.complete(op, Completion::Ok(answer)),
        }
    }
    observed
}

/// Applies an operation to a value and keeps the previous value, which a late read returns.
fn effect(ask: &OpRequest, (now, before): &mut (String, String), is_late: bool) -> OpResponse {
    match ask {
        OpRequest::Write(Datum::Text(text)) => *before = std::mem::replace(now, text.to_string()),
        OpRequest::Append(Datum::Text(text)) => {
            before.clone_from(now);
            now.push_str(text);
        }
        _ => {
            let seen = if is_late { &*before } else { &*now };
            return OpResponse::Value(seen.as_str().into());
        }
    }
    OpResponse::Done
}

fn check_all(histories: &[Observed], setup: &Setup) -> Vec<Verdict<Vec<usize>>> {
    histories.iter().map(|history| linearizable(history, setup)).collect()
}

/// A short summary of the verdicts, printed so that each timing can be interpreted.
fn shown(verdicts: &[Verdict<Vec<usize>>]) -> String {
    let count = |is: fn(&Verdict<Vec<usize>>) -> bool| verdicts.iter().filter(|verdict| is(verdict)).count();
    let (yes, no) = (count(Verdict::is_satisfied), count(Verdict::is_violated));
    format!("{yes} yes, {no} no, {} undecided", verdicts.len() - yes - no)
}

fn batch(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("linearizable");
    group.sample_size(10);
    let append = Setup::new(Model::Append);
    let etcd = Setup::new(Model::CasRegister);
    let zero = Setup::new(Model::CasRegister).with_initial(0.into());
    let kv = |name: &str| recorded("porcupine", name, Model::Append, HistoryDialect::Porcupine);
    let sets = [
        ("Porcupine's etcd logs", recorded("porcupine", "etcd", Model::CasRegister, HistoryDialect::Porcupine), &etcd),
        ("Porcupine's kv c10-ok", kv("kv_c10-ok"), &append),
        ("Porcupine's kv c10-bad", kv("kv_c10-bad"), &append),
        ("Porcupine's kv c50-ok", kv("kv_c50-ok"), &append),
        ("Porcupine's kv c50-bad", kv("kv_c50-bad"), &append),
        (
            "Knossos' memstress",
            recorded("knossos", "cas-register__good__mem", Model::CasRegister, HistoryDialect::Jepsen),
            &zero,
        ),
        (
            "Knossos' mongodb",
            recorded("knossos", "cas-register__good__mongo", Model::CasRegister, HistoryDialect::Jepsen),
            &zero,
        ),
        ("drawn, 10 clients, good", vec![key_value(10, 400, true)], &append),
        ("drawn, 50 clients, good", vec![key_value(50, 1_700, true)], &append),
        ("drawn, 50 clients, bad", vec![key_value(50, 1_700, false)], &append),
    ];
    for (name, histories, setup) in sets {
        if histories.is_empty() {
            continue;
        }
        println!("{name}: {}", shown(&check_all(&histories, setup)));
        group.bench_function(name, |bencher| bencher.iter(|| check_all(&histories, setup)));
    }
    group.finish();
}

fn live(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("live");
    group.sample_size(10);
    let etcd = recorded("porcupine", "etcd", Model::CasRegister, HistoryDialect::Porcupine);
    let sets = [
        ("Porcupine's etcd logs", etcd, Setup::new(Model::CasRegister)),
        ("drawn, 10 clients, good", vec![key_value(10, 10_000, true)], Setup::new(Model::Append)),
    ];
    for (name, histories, setup) in sets {
        let setup = Setup { budget: LiveLinearizability::BUDGET, ..setup };
        group.bench_function(name, |bencher| {
            let follow = |histories: &[Observed]| {
                for history in histories {
                    let mut live = LiveLinearizability::new(setup.clone());
                    live.follow(history).for_each(drop);
                }
            };
            bencher.iter_batched(|| &histories, |histories| follow(histories), BatchSize::PerIteration);
        });
    }
    group.finish();
}

/// A history of a single register that holds one of five values. Each operation takes effect when it completes.
fn few_values(clients: u64, operations: usize) -> Observed {
    let mut draws = Draws(clients);
    let mut observed = Observed::new();
    let mut open: Vec<Option<usize>> = vec![None; clients as usize];
    let mut value = Datum::Nil;
    let mut begun = 0;
    while begun < operations {
        let client = draws.below(clients) as usize;
        open[client] = match open[client] {
            None => {
                let number = i64::try_from(draws.below(5)).expect("it is small");
                let ask = if draws.below(2) == 0 { OpRequest::Write(number.into()) } else { OpRequest::Read };
                begun += 1;
                Some(observed.invoke(client as u64, None, ask))
            }
            Some(op) => {
                let answer = match &observed.ops()[op].ask {
                    OpRequest::Write(written) => {
                        value = written.clone();
                        OpResponse::Done
                    }
                    _ => OpResponse::Value(value.clone()),
                };
                observed.complete(op, Completion::Ok(answer));
                None
            }
        };
    }
    observed
}

/// Shows how checking time grows with history length when values repeat. Compare the three sizes of each check.
fn growth(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("five values");
    group.sample_size(10);
    let setup = Setup::new(Model::Any);
    for operations in [10_000, 100_000, 1_000_000] {
        let history = few_values(20, operations);
        group.bench_function(format!("regular, {operations} operations"), |bencher| {
            bencher.iter(|| register(&history, RegisterLevel::Regular, &setup));
        });
        group.bench_function(format!("staleness, {operations} operations"), |bencher| {
            bencher.iter(|| staleness(&history, &setup).stale.len());
        });
    }
    group.finish();
}

criterion_group!(checkers, batch, live, growth);
criterion_main!(checkers);
