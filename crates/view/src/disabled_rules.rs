//! The warning about protocol rules that are switched off and what can go wrong as a result. It appears wherever such a
//! run is shown.

use netsplit_session::lesson::System;
use netsplit_sim::protocol::settings::Consequence;

use crate::describe::list;

/// The names of the rules that are switched off, and the possible consequences. `None` while every rule holds.
#[must_use]
pub fn disabled_rules_warning(system: &System) -> Option<String> {
    let names = system.switched_off();
    let mut costs: Vec<Consequence> = names.iter().map(|rule| system.cost(rule)).collect();
    netsplit_sim::base::sort(&mut costs);
    costs.dedup();
    let rule = if names.len() == 1 { "a rule" } else { "rules" };
    let named: Vec<String> = names.iter().map(|name| name.replace('_', " ")).collect();
    (!named.is_empty()).then(|| {
        format!(
            "Switched off, {rule} of {}: {}. This cluster may {}.",
            system.title(),
            named.join(", "),
            list(costs.into_iter().map(Consequence::phrase))
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_protocols::raft::node::{Break, Breaks, RaftConfig};

    fn told(rules: &[Break]) -> Option<String> {
        let break_it: Breaks = rules.iter().copied().collect();
        disabled_rules_warning(&System::Raft(RaftConfig { break_it, ..RaftConfig::default() }))
    }

    #[test]
    fn no_warning_while_every_rule_holds() {
        assert_eq!(told(&[]), None);
    }

    #[test]
    fn names_every_rule_and_each_consequence_once() {
        let one = "Switched off, a rule of Raft: no sessions. This cluster may carry out one request twice.";
        assert_eq!(told(&[Break::NoSessions]).as_deref(), Some(one));
        let all = told(&Break::ALL).expect("there is something to say");
        for rule in Break::ALL {
            assert!(all.contains(&rule.name().replace('_', " ")), "{rule} is missing: {all}");
        }
        assert_eq!(all.matches("lose writes that it acknowledged").count(), 1, "{all}");
    }
}
