//! Why a chat's messages were late, repeated or out of order, and why they weren't.

use netsplit_load::application::{Delivery, Fault, Harm, MessageOrder, ReadFrom, Workload};

use super::Side;
use super::causes::length;
use crate::design::words::counted;

impl Side {
    fn has_lost_gateway(&self) -> bool {
        self.has_fault(|it| matches!(it, Fault::KillGateway(_)))
    }

    /// Explains why messages were slow to send, or failed. `None` for another workload or harm, and if nothing that is
    /// particular to a chat accounts for it.
    pub(super) fn why_chat_fails(&self) -> Option<String> {
        let settings = self.run.settings();
        if settings.workload != Workload::Chat || !matches!(self.harm, Harm::Slow | Harm::Errors) {
            return None;
        }
        let Some(overload) = self.explain_overload(settings.target) else {
            let has_given_up =
                self.run.app().load.retries == 0 && self.has_fault(|it| matches!(it, Fault::LoseReplies(_)));
            let text = "These messages were stored, but their acknowledgements were lost. Nothing retried, so their senders were told that they had failed.";
            return (self.harm == Harm::Errors && has_given_up).then(|| text.to_owned());
        };
        let offline = self.run.report.frames.iter().map(|it| it.offline).max().unwrap_or(0);
        Some(match settings.delivery {
            Delivery::Poll => {
                format!("{} keep polling. {overload}", counted(settings.records * settings.members, "phone"))
            }
            Delivery::CatchUp if offline > 0 && settings.reconnect_jitter.is_zero() => format!(
                "A thundering herd: {} reconnected at the same moment, and new messages queued behind their reads.",
                counted(offline, "phone")
            ),
            _ => overload,
        })
    }

    /// Explains why messages were shown above earlier ones.
    pub(super) fn reordering(&self) -> String {
        let whose = match self.run.settings().message_order {
            MessageOrder::Phone => "Some phones’ clocks were behind, so their replies",
            MessageOrder::Gateway => "One gateway’s clock was behind, so the replies that it handled",
            MessageOrder::Sequence => {
                return "The store put these messages before ones that it had acknowledged.".to_owned();
            }
        };
        format!("{whose} got earlier timestamps than the messages that they answered.")
    }

    /// Explains why acknowledged messages reached some members late, or never.
    pub(super) fn missed_deliveries(&self) -> String {
        let (app, settings) = (self.run.app(), self.run.settings());
        let gap = "It lacked the latest messages, whose pushes the phone had already missed.";
        match settings.delivery {
            Delivery::Poll if let Some(overload) = self.explain_overload(app.load.timeout) => {
                format!("The phones’ polls overloaded the store. {overload}")
            }
            Delivery::Poll => format!("A message waits for each phone’s next poll, and the target is {}.", length(settings.freshness)),
            Delivery::Push => {
                "They were pushed while some phones had no connection. The store has them, but those phones never asked.".to_owned()
            }
            Delivery::CatchUp if self.total(|it| it.cache_hits) > 0 => format!("A phone that reconnected caught up from a cached copy. {gap}"),
            Delivery::CatchUp if settings.read_from != ReadFrom::Leader => format!(
                "A phone that reconnected caught up from a replica that was {} behind. {gap}",
                length(settings.replica_lag)
            ),
            Delivery::CatchUp => format!("Some phones took more than {} to reconnect and catch up.", length(settings.freshness)),
        }
    }

    /// Explains the mechanism that kept a chat from the featured harm. `None` if that is the store's.
    pub(super) fn why_chat_works(&self) -> Option<String> {
        let settings = self.run.settings();
        let has_retried = self.total(|it| it.retries) > 0;
        let text = match (self.harm, settings.delivery) {
            (Harm::Reordered, _) if settings.message_order == MessageOrder::Sequence => {
                "A channel’s leader numbers its messages as it stores them, so no clock affects their order."
            }
            (Harm::Reordered, _) => "The clocks agreed in this run.",
            (Harm::Duplicated | Harm::Errors, _) if has_retried && settings.request_ids => {
                "Each retry carried the ID that the phone had given the message, so it was acknowledged, and shown once."
            }
            (Harm::Duplicated, _) => "No message was stored twice.",
            (Harm::Undelivered, Delivery::Poll) => "Each phone’s next poll found what it had missed.",
            (Harm::Undelivered, Delivery::CatchUp) if self.has_lost_gateway() => {
                "Each phone that reconnected read its channel from the leader, which had every message that it had missed."
            }
            (Harm::Undelivered, _) => {
                "Each message was pushed to the members as soon as the store had acknowledged it."
            }
            (Harm::Slow | Harm::Errors, Delivery::CatchUp)
                if self.has_lost_gateway() && !settings.reconnect_jitter.is_zero() =>
            {
                return Some(format!(
                    "Jitter spread the phones’ reads over {}, so the store kept up. The longest wait was {}.",
                    length(settings.reconnect_jitter),
                    self.longest_wait()
                ));
            }
            _ => return None,
        };
        Some(text.to_owned())
    }
}
