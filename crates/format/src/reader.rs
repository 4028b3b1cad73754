//! The state of the parser: the problems so far, and the names that later parts of the file may use.

use std::ops::Range;

use netsplit_session::lesson::editions::renamed_client;
use netsplit_session::lesson::{Scenario, System, region};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimTime};
use netsplit_sim::sim::{NetworkConfig, Site};
use toml::de::DeValue;

use super::keys::TomlItem;
use super::nearest::help;
use super::problem::Problem;

/// The state of the parser for one file.
#[derive(Debug)]
#[doc(hidden)]
pub struct FileReader {
    #[doc(hidden)]
    pub problems: Vec<Problem>,
    #[doc(hidden)]
    pub names: Scope,
    /// What the id must be: the file name without its extension, if it is known.
    pub(crate) stem: Option<String>,
    /// The figures of an interview question, by their names.
    #[doc(hidden)]
    pub figures: Vec<(String, f64)>,
    depth: u32,
}

/// What the file has defined so far, which later parts may refer to: nodes, clients, the protocol, lesson steps.
#[derive(Debug)]
#[doc(hidden)]
pub struct Scope {
    /// The number of nodes, including those that timed commands add.
    pub(crate) nodes: u8,
    /// The number of nodes before any step of a lesson changed it.
    pub(crate) nodes_at_start: u8,
    /// The clients, in their order.
    pub(crate) clients: Vec<String>,
    /// Whether a lesson took the clients from a scenario that it names, where they may since have been renamed.
    pub(crate) has_borrowed_clients: bool,
    /// Whether a lesson replays a recorded run.
    pub(crate) is_recorded: bool,
    /// The regions that nodes and clients are in.
    pub(crate) regions: Vec<(Endpoint, String)>,
    /// The protocol; `None` until the file names one.
    pub(crate) system: Option<System>,
    /// The protocol that a lesson's step has changed its run to.
    pub(crate) changed_system: Option<System>,
    /// The settings of the database that `known` names, in the `system` table that is being read.
    pub(crate) known: Option<System>,
    /// The stores with their protocols, if the scenario has several.
    pub(crate) stores: Vec<(String, Option<System>)>,
    /// The links of a lesson's scenario, to which its steps make changes.
    pub(crate) network: Option<NetworkConfig>,
    /// When the run ends.
    pub(crate) until: SimTime,
    pub(crate) lessons: Vec<String>,
    /// The ids of a lesson's sources, in order.
    pub(crate) sources: Vec<String>,
    /// The ids of a lesson's steps so far, in order.
    pub(crate) steps: Vec<String>,
    /// The index of the first step that belongs to the current run of the lesson.
    pub(crate) run_first_step: usize,
    /// The scenarios of a lesson under load, with their ends.
    pub(crate) load_scenarios: Vec<(String, SimTime)>,
    /// Where its previous step left the run.
    pub(crate) load_scene: Option<netsplit_load::lesson::Scene>,
}

impl Scope {
    /// The index of the client with this name. A borrowed client also answers to the name that it used to have.
    pub(crate) fn client_slot(&self, name: &str) -> Option<usize> {
        let slot = |name: &str| self.clients.iter().position(|client| client == name);
        slot(name).or_else(|| slot(renamed_client(name).filter(|_| self.has_borrowed_clients)?))
    }

    /// The geographic location of each node and client at the start of the run.
    pub(crate) fn sites(&self) -> Vec<(Endpoint, Site)> {
        self.regions.iter().filter_map(|(end, id)| Some((*end, region(id)?.site()))).collect()
    }
}

/// The deepest nesting of tables and lists. No real file comes close.
const DEPTH_MAX: u32 = 24;
/// The most characters of the user's text that an error message quotes.
const SHOWN_CHARS: usize = 40;

impl FileReader {
    /// Lets later keys refer to these clients, in place of any that the file has declared.
    #[doc(hidden)]
    pub fn name_clients(&mut self, names: &[&str]) {
        self.names.clients = names.iter().map(|name| (*name).to_owned()).collect();
    }

    /// A reader that accepts any node and any time until the file sets limits. `stem` is the file name without its
    /// extension, which the file's id must match.
    #[doc(hidden)]
    pub fn new(stem: Option<&str>) -> Self {
        let names = Scope {
            nodes: NodeId::MAX,
            nodes_at_start: NodeId::MAX,
            clients: Vec::new(),
            has_borrowed_clients: false,
            is_recorded: false,
            regions: Vec::new(),
            system: None,
            changed_system: None,
            known: None,
            stores: Vec::new(),
            network: None,
            until: Scenario::UNTIL_MAX,
            lessons: Vec::new(),
            sources: Vec::new(),
            steps: Vec::new(),
            run_first_step: 0,
            load_scenarios: Vec::new(),
            load_scene: None,
        };
        Self { problems: Vec::new(), names, stem: stem.map(str::to_owned), figures: Vec::new(), depth: 0 }
    }

    /// Reports a problem.
    #[doc(hidden)]
    pub fn problem(&mut self, span: Range<usize>, message: impl Into<String>) {
        self.problems.push(Problem { span, message: message.into(), help: None });
    }

    /// Reports a problem with a hint.
    pub(crate) fn problem_with_help(&mut self, span: Range<usize>, message: String, help: impl Into<String>) {
        self.problems.push(Problem { span, message, help: Some(help.into()) });
    }

    /// Reports that a value has the wrong type.
    #[doc(hidden)]
    pub fn expect(&mut self, item: &TomlItem<'_>, expected: &str) {
        let found = match item.get_ref() {
            DeValue::String(_) => "a string",
            DeValue::Integer(_) => "an integer",
            DeValue::Float(_) => "a float",
            DeValue::Boolean(_) => "`true` or `false`",
            DeValue::Datetime(_) => "a date",
            DeValue::Array(_) => "a list",
            DeValue::Table(_) => "a table",
        };
        self.problem(item.span(), format!("{expected}, found {found}"));
    }

    /// The text of a value, if it is one. Otherwise reports the wrong type.
    pub(crate) fn text<'i>(&mut self, item: &'i TomlItem<'_>, expected: &str) -> Option<&'i str> {
        let text = item.get_ref().as_str();
        if text.is_none() {
            self.expect(item, expected);
        }
        text
    }

    /// Enters a nested table or list, or reports that it is nested too deep.
    pub(crate) fn enter(&mut self, item: &TomlItem<'_>) -> Option<()> {
        if self.depth == DEPTH_MAX {
            self.problem(
                item.span(),
                format!("tables and lists are nested too deeply: the limit is {DEPTH_MAX} levels"),
            );
            return None;
        }
        self.depth += 1;
        Some(())
    }

    /// Leaves a nested table or list, undoing `enter`.
    pub(crate) fn leave(&mut self) {
        self.depth -= 1;
    }

    /// Shortens and escapes a text for a message.
    pub(crate) fn shorten(text: &str) -> String {
        let mut short: String = text.chars().take(SHOWN_CHARS).flat_map(char::escape_debug).collect();
        if text.chars().nth(SHOWN_CHARS).is_some() {
            short.push_str("...");
        }
        short
    }

    /// Resolves a node's name, such as `n3`, or reports at `span` that there is no such node.
    pub(crate) fn node(&mut self, name: &str, span: Range<usize>) -> Option<NodeId> {
        let number = node_number(name);
        let is_there = number.is_some_and(|number| (1..=self.names.nodes).contains(&number));
        if !is_there {
            let message = format!("there is no node `{}`", Self::shorten(name));
            let help = match self.names.nodes {
                1 => "the only node is `n1`".to_owned(),
                nodes => format!("the nodes are `n1` to `n{nodes}`"),
            };
            self.problem_with_help(span, message, help);
            return None;
        }
        number.map(NodeId)
    }

    /// Resolves a client's name, or reports at `span` that there is no such client.
    pub(crate) fn client(&mut self, name: &str, span: Range<usize>) -> Option<ClientId> {
        let slot = self.names.client_slot(name);
        if slot.is_none() {
            let message = format!("there is no client `{}`", Self::shorten(name));
            let help = help(name, self.names.clients.iter().map(String::as_str));
            self.problem_with_help(span, message, help.unwrap_or_else(|| "the scenario has no [[client]]".to_owned()));
        }
        slot.and_then(|slot| u8::try_from(slot).ok()).map(ClientId)
    }
}

/// The number in the name of a node: 7 for `n7`. Leading zeros are invalid.
pub(crate) fn node_number(name: &str) -> Option<u8> {
    let digits = name.strip_prefix('n')?;
    let is_plain = digits.bytes().all(|byte| byte.is_ascii_digit()) && !digits.starts_with('0');
    digits.parse().ok().filter(|_| is_plain)
}
