// An invented history in Jepsen's form, for tests and benchmarks of the Histories page.

const CLIENTS = 5;
const KEYS = 20;
const MILLISECOND = 1_000_000;

/**
 * About `count` reads and writes as JSON lines, with three partitions. During the second, a write times out and takes effect,
 * and a later read returns the value before it. Everything else is linearizable.
 */
export function longHistory(count) {
  const [events, values] = [[], new Map()];
  let [seed, written] = [1, 0];
  const below = (end) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % end;
  };
  const add = (process, f, key, value, start, end, type = "ok") => {
    events.push({ process, type: "invoke", f, key, value: f === "read" ? null : value, time: start * MILLISECOND });
    events.push({ process, type, f, key, value, time: end * MILLISECOND });
  };
  const nemesis = (f, at) => events.push({ process: "nemesis", type: "info", f, value: null, time: at * MILLISECOND });
  const rounds = Math.ceil(count / CLIENTS);
  const partitions = [0.2, 0.6, 0.85].map((share) => [share, share + 0.09].map((it) => Math.round(it * rounds)));
  let now = 0;
  for (let round = 0; round < rounds; round += 1) {
    const isCut = partitions.some(([from, to]) => round >= from && round < to);
    if (partitions.some(([from]) => round === from)) nemesis("start-partition", now);
    if (partitions.some(([, to]) => round === to)) nemesis("stop-partition", now);
    if (round === partitions[1][0] + 10) {
      add(0, "write", "k7", -310, now + 1, now + 5);
      add(1, "write", "k7", -927, now + 6, now + 20, "info");
      add(2, "read", "k7", -927, now + 10, now + 13);
      add(3, "read", "k7", -310, now + 15, now + 19);
      values.set("k7", -927);
      now += 22;
    }
    // All operations of a round overlap, and take effect in the order of their clients.
    for (let process = 0; process < CLIENTS; process += 1) {
      const key = `k${below(KEYS)}`;
      const isWrite = !values.has(key) || below(2) === 0;
      if (isWrite) {
        written += 1;
        values.set(key, written);
      }
      add(process, isWrite ? "write" : "read", key, values.get(key), now + 1 + below(4), now + 7 + below(5));
    }
    now += isCut ? 28 : 12;
  }
  return events
    .toSorted((one, other) => one.time - other.time)
    .map((event, index) => `${JSON.stringify({ index, ...event })}\n`)
    .join("");
}
