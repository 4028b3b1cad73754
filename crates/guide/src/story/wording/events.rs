//! The words for what a heal has led to, and for lost writes and stale reads.

use netsplit_sim::base::{NodeId, OpId};
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Outcome;
use netsplit_view::text::describe::{capitalize, format_values, unquoted};
use netsplit_view::trace::index::{LossKind, OperationSpan};

use super::{Wording, Words, number_word};
use crate::story::panel::headline_or;
use crate::story::statement::{DeposedLog, LossCause, Recovery};

pub(super) fn writes_lost(total: usize) -> Words {
    Words::new(
        &format!("{} acknowledged writes have been lost.", number_word(total)),
        "Once a write is lost, later reads aren’t stale for lacking it.",
    )
}

impl<'a> Wording<'a> {
    pub(super) fn stepped_down(&self, node: NodeId, leader: NodeId, term: u64, log: &DeposedLog) -> Words {
        let detail = match log {
            DeposedLog::Agrees => {
                format!("{leader} leads term {term}. Their logs don’t conflict, so {node} only has to catch up.")
            }
            DeposedLog::Conflicts => format!("{leader} leads term {term}, and its log lacks {node}’s latest entries."),
            DeposedLog::Replaced { requests, may_have_losses } => match (requests.len(), self.whose_adds(requests)) {
                (0, _) => format!("{leader}’s entries replace its own, none of which is an add."),
                (_, adds) if *may_have_losses => format!("{leader}’s entries replace {adds}."),
                (1, add) => {
                    format!(
                        "{leader}’s entries replace {add}. It wasn’t acknowledged, so no acknowledged write is lost."
                    )
                }
                (_, adds) => {
                    format!(
                        "{leader}’s entries replace {adds}. None was acknowledged, so no acknowledged write is lost."
                    )
                }
            },
        };
        Words::new(&format!("{node} saw a higher term and stepped down."), &detail)
    }

    pub(super) fn nothing_lost(&self, has_earlier_losses: bool, recovery: Recovery) -> Words {
        let headline = match has_earlier_losses {
            true => "Healed, and no further write is lost.",
            false => "Healed, and no acknowledged write is lost.",
        };
        match recovery {
            Recovery::Deposed(node, term) => {
                let detail = format!(
                    "{node} saw {} {term} and stepped down. The end of its log was overwritten, but that was never acknowledged.",
                    self.0.trace_index().term_name()
                );
                Words::new(headline, &detail)
                    .with_gist(&format!("{node} stepped down. Only unacknowledged writes are gone."))
            }
            Recovery::Overwritten => Words::new(
                headline,
                "The minority’s uncommitted entries were overwritten, but no client had been told that they succeeded.",
            ),
            Recovery::Nothing => Words::new(headline, "No link between nodes is cut any more."),
        }
    }

    pub(super) fn lost_after_heal(
        &self,
        write: OpId,
        has_later_write: bool,
        cause: Option<LossCause>,
        (count, earlier): (usize, usize),
    ) -> Words {
        let named = match earlier {
            0 => format!("{}’s acknowledged write is lost.", self.name(self.request(write).client)),
            _ => "One more acknowledged write is lost.".to_owned(),
        };
        let why = match cause {
            Some(LossCause::Overwritten) => " because the winning side never had it",
            Some(LossCause::LaterTimestamp) => ": a version without it had a later timestamp",
            None => "",
        };
        if count > 1 {
            let more = if earlier > 0 { " more" } else { "" };
            return Words::new(
                &format!("{}{more} acknowledged writes are lost.", number_word(count)),
                &format!("The last of them, {}, is gone{why}.", self.acknowledged(write)),
            );
        }
        // The client's card shows its latest write, which is a different one.
        let when = if has_later_write { " from before the heal" } else { "" };
        Words::new(
            &headline_or(named, "An acknowledged write is lost."),
            &format!("The partition has healed, and {}{when} is gone{why}.", self.acknowledged(write)),
        )
    }

    pub(super) fn committed_after_timeout(&self, adds: &[OpId]) -> Words {
        let (whose, has) = (capitalize(&self.whose_adds(adds)), if adds.len() == 1 { "has" } else { "have" });
        if adds.iter().any(|add| self.request(*add).is_interrupted) {
            return Words::detail(&format!("{whose} got no result, but {has} since been committed."));
        }
        Words::detail(&format!(
            "{whose} timed out, but {has} since been committed. A timeout leaves the outcome unknown."
        ))
        .with_gist(&format!("{whose} timed out, yet committed."))
    }

    pub(super) fn lost(&self, write: OpId, how: LossKind, is_still_served: bool, total: usize) -> Words {
        let write = self.request(write);
        let (who, thing) = (self.name(write.client), self.thing(write));
        let headline = match &write.operation.update {
            Update::Write(value) if is_still_served => format!("{who}’s {thing} {value} lost to a later timestamp."),
            Update::Write(value) => format!("{who}’s acknowledged {thing} {value} is gone."),
            Update::Add(amount) if is_still_served => format!("{who}’s acknowledged {amount:+} is at risk."),
            // One client's adds all look alike, and its card may show a newer one.
            Update::Add(amount) if total > 0 => format!("An acknowledged {amount:+} from {who} is gone."),
            Update::Add(amount) => format!("{who}’s acknowledged {amount:+} is gone."),
            Update::Exclude(what) if how == LossKind::Undone => {
                format!("{who} removed the {}, but it is back.", unquoted(what))
            }
            Update::Include(what) => format!("{who}’s acknowledged {} is gone.", unquoted(what)),
            _ => format!("{who}’s acknowledged write is lost."),
        };
        const READS: &str = "Once a write is lost, later reads aren’t stale for lacking it.";
        match total {
            1 if !is_still_served => Words::new(&headline, READS),
            2.. if !is_still_served => {
                Words::new(&headline, &format!("In all, {total} acknowledged writes are lost. {READS}"))
            }
            _ => Words::headline(&headline),
        }
    }

    pub(super) fn stale_read(&self, read: OpId, count: usize) -> Words {
        let read = self.request(read);
        let (who, thing) = (self.name(read.client), self.thing(read));
        Words::headline(&match &read.ended {
            Some((_, Outcome::Ok { values, .. })) if count == 1 => {
                format!("{who} read {}, a stale {thing}.", format_values(values))
            }
            _ => format!("{who} has read a stale {thing} {count} times."),
        })
    }

    /// The story's everyday name for a request's key, such as "price".
    fn thing(&self, request: &OperationSpan) -> &'a str {
        let things = &self.scenario().story.things;
        things.iter().find(|(key, _)| *key == request.operation.key).map_or("value", |(_, thing)| thing)
    }
}
