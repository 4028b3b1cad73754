//! Names, lists, counts, durations and percentages in words.

use std::fmt::Display;

use netsplit_sim::base::{ClientId, Distribution, Endpoint, SimDuration, SimTime};
use netsplit_sim::sim::WorldConfig;

/// The names of nodes and clients. Nodes have numbers; clients have the names that the scenario gives them.
#[derive(Clone, Copy, Debug)]
pub struct Names<'a> {
    config: &'a WorldConfig,
}

impl<'a> Names<'a> {
    #[must_use]
    pub fn new(config: &'a WorldConfig) -> Self {
        Self { config }
    }

    /// A client's name, or its number if it was given none.
    #[must_use]
    pub fn client(&self, client: ClientId) -> String {
        match self.config.clients.get(client.slot()).map_or("", |config| &config.name) {
            "" => client.to_string(),
            // Older runs call Alice so, and a run that was shared keeps its names for ever.
            "Ann" if self.config.clients.iter().all(|config| config.name != ALICE) => ALICE.to_owned(),
            name => name.to_owned(),
        }
    }

    /// A node's or client's name.
    #[must_use]
    pub fn endpoint(&self, endpoint: Endpoint) -> String {
        match endpoint {
            Endpoint::Node(node) => node.to_string(),
            Endpoint::Client(client) => self.client(client),
        }
    }

    /// A client's timeout for one attempt.
    #[must_use]
    pub fn patience(&self, client: ClientId) -> SimDuration {
        self.config.clients.get(client.slot()).map_or(SimDuration::ZERO, |config| config.timeout)
    }
}

const ALICE: &str = "Alice";

/// The word for what belongs to one of the people.
#[must_use]
pub fn whose(name: &str) -> &'static str {
    match name {
        "Alice" | "Carol" => "her",
        "Bob" | "Carl" => "his",
        _ => "the",
    }
}

/// Items as a list: "nobody", "n1", "n1 and n2", "n1, n2 and n3".
#[must_use]
pub fn list(things: impl IntoIterator<Item = impl Display>) -> String {
    let mut all: Vec<String> = things.into_iter().map(|thing| thing.to_string()).collect();
    match (all.pop(), all.is_empty()) {
        (None, _) => "nobody".to_owned(),
        (Some(only), true) => only,
        (Some(last), false) => format!("{} and {last}", all.join(", ")),
    }
}

/// Rounds to whole milliseconds. Shorter durations stay as they are.
pub(crate) fn rounded(length: SimDuration) -> SimDuration {
    if length.0 < 1_000 { length } else { SimDuration((length.0 + 500) / 1_000 * 1_000) }
}

/// A moment of a run: "7.412 s".
#[must_use]
pub fn seconds(time: SimTime) -> String {
    format!("{}.{:03} s", time.0 / 1_000_000, time.0 / 1_000 % 1_000)
}

/// A duration in two or three digits: "0.7 ms", "25 ms", "1.4 s".
#[must_use]
pub fn length(length: SimDuration) -> String {
    match length.0 {
        0 => "0 ms".to_owned(),
        us @ 1..1_000 => format!("{us} µs"),
        us @ 1_000..10_000 => format!("{}.{} ms", us / 1_000, us / 100 % 10),
        us @ 10_000..999_500 => format!("{} ms", (us + 500) / 1_000),
        _ => tenths(length),
    }
}

/// A duration that goes on, in tenths of a second: "2.1 s".
#[must_use]
pub fn tenths(length: SimDuration) -> String {
    let tenths = length.0 / 100_000;
    format!("{}.{} s", tenths / 10, tenths % 10)
}

/// A number with its noun, in the singular or the plural.
pub(crate) fn count(number: u64, one: &str, several: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { several })
}

/// A distribution of durations: "always 5 ms", "1 ms to 5 ms".
#[must_use]
pub fn lengths(distribution: &Distribution) -> String {
    match distribution {
        Distribution::Constant(length) => format!("always {length}"),
        Distribution::Uniform { min, max } => format!("{min} to {max}"),
        Distribution::Exponential { min, mean } if min.is_zero() => format!("{mean} on average, exponential"),
        Distribution::Exponential { min, mean } => format!("{min} and {mean} more on average, exponential"),
        Distribution::LogNormal { median, sigma_milli } => {
            format!("{median} in the middle, log-normal, sigma {}.{:03}", sigma_milli / 1_000, sigma_milli % 1_000)
        }
        Distribution::Pareto { min, shape_milli } => {
            format!("at least {min}, Pareto, exponent {}.{:03}", shape_milli / 1_000, shape_milli % 1_000)
        }
    }
}

/// A probability in per cent, with as many decimals as it needs: "5 %", "0.0001 %".
#[must_use]
pub fn per_cent(ppm: u64) -> String {
    let fraction = format!("{:04}", ppm % 10_000);
    match fraction.trim_end_matches('0') {
        "" => format!("{} %", ppm / 10_000),
        digits => format!("{}.{digits} %", ppm / 10_000),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_read_as_people_write_them() {
        assert_eq!(list(Vec::<u8>::new()), "nobody");
        assert_eq!(list([1]), "1");
        assert_eq!(list([1, 2, 3]), "1, 2 and 3");
    }

    #[test]
    fn chances_keep_their_decimals() {
        assert_eq!([per_cent(50_000), per_cent(1), per_cent(1_000_000)], ["5 %", "0.0001 %", "100 %"]);
    }

    #[test]
    fn a_client_without_a_name_has_its_number() {
        let mut config = WorldConfig { clients: vec![Default::default(), Default::default()], ..Default::default() };
        config.clients[1].name.clear();
        let names = Names::new(&config);
        assert_eq!((names.client(ClientId(0)), names.client(ClientId(1))), ("Alice".to_owned(), "c2".to_owned()));
    }

    #[test]
    fn alice_is_alice_in_older_runs_too_unless_there_is_another() {
        let named = |name: &str| netsplit_sim::sim::ClientConfig { name: name.to_owned(), ..Default::default() };
        let of = |config: &WorldConfig| [0, 1].map(|client| Names::new(config).client(ClientId(client)));
        let mut config = WorldConfig { clients: vec![named("Ann"), named("Bob")], ..Default::default() };
        assert_eq!(of(&config), ["Alice", "Bob"]);
        config.clients[1] = named("Alice");
        assert_eq!(of(&config), ["Ann", "Alice"]);
    }

    #[test]
    fn durations_have_as_many_digits_as_they_need() {
        let told = [400, 2_340, 25_300, 999_600, 61_000_000].map(|us| length(SimDuration(us)));
        assert_eq!(told, ["400 µs", "2.3 ms", "25 ms", "0.9 s", "61.0 s"]);
        assert_eq!(seconds(SimTime(7_412_900)), "7.412 s");
    }
}
