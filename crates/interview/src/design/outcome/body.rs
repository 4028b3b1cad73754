//! The drawing on an outcome card. It shows one real case of the harm, in the form in which a user would meet it.

mod chat;
mod page;
mod partition;
mod statement;
mod stored;
mod ticket;

use netsplit_load::application::{Harm, Outcome, Pick, UserRequest, Workload};
use netsplit_session::lesson::region;
use netsplit_sim::base::SimTime;

use super::Side;
use super::case::Role;
use super::subject::NAMES;
use crate::design::words::{capital, plural};
pub use chat::{Bubble, Chat};
pub use page::{LoadingPage, ResultPage, Stretch};
pub use partition::{Note, Region, TornRegions};
pub use statement::{Line, Statement};
pub use stored::{SeenAndStored, Version};
pub use ticket::{Bar, BigTicket, Claimant, Holders};

/// The drawing of a harm, or of the same case without it.
#[derive(Clone, Debug, PartialEq)]
pub enum Body {
    /// Messages that are out of order, missing or repeated.
    Chat(Chat),
    /// A slow request, and where its time went.
    Loading(LoadingPage),
    /// Any harm during a partition.
    Partition(TornRegions),
    /// A stale read or a lost write.
    Stored(SeenAndStored),
    /// An error.
    Result(ResultPage),
    /// A duplicate, or a payment for nothing.
    Statement(Statement),
    /// A record that is oversold, stuck or unsold.
    Ticket(BigTicket),
}

/// One of the users who have a name in an outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Person(pub usize);

impl Person {
    #[must_use]
    pub fn name(self) -> &'static str {
        NAMES[self.0]
    }
}

impl Side {
    /// The card's drawing. The story of a record or a user unfolds up to `time`, and any other case is shown whole.
    /// `width` is the room for it, in pixels.
    pub(super) fn body(&self, time: SimTime, width: f64) -> Body {
        if let Some(regions) = self.torn_regions(time) {
            return Body::Partition(regions);
        }
        let (main, workload) = (self.main_request(), self.run.settings().workload);
        let has_crashed = main.is_some_and(|(_, it)| self.has_crashed_payment(it.user));
        let body = match (self.harm, main) {
            (Harm::Oversold | Harm::Stuck | Harm::Unsold, _) => None,
            (Harm::Reordered | Harm::Undelivered | Harm::Duplicated, Some((_, it))) if workload == Workload::Chat => {
                Some(Body::Chat(self.chat(it.user)))
            }
            (Harm::Duplicated | Harm::RejectedLate | Harm::PaidForNothing, _) => {
                self.statement(time).map(Body::Statement)
            }
            (Harm::Lost, _) if has_crashed => self.statement(time).map(Body::Statement),
            (Harm::Lost | Harm::Stale, _) => self.seen_and_stored(time).map(Body::Stored),
            (Harm::Slow | Harm::Waiting, Some((role, it))) if it.wait.is_some() || it.outcome != Outcome::Error => {
                Some(Body::Loading(self.loading_page(role)))
            }
            _ => None,
        };
        match (body, main) {
            (Some(body), _) => body,
            (None, Some((role, _))) if !matches!(self.harm, Harm::Oversold | Harm::Stuck | Harm::Unsold) => {
                Body::Result(self.result_page(role, width))
            }
            (None, _) => Body::Ticket(self.ticket(time)),
        }
    }

    /// Whether a request comes from a server, which has neither a first name nor a browser.
    fn is_machine(&self, request: &UserRequest) -> bool {
        if request.is_reader { &self.run.words().reader } else { &self.run.words().user }.ends_with("server")
    }

    /// The name of the user who has a role.
    fn name(&self, role: Role) -> String {
        let (it, words) = (&self.requests()[role.request], self.run.words());
        match self.is_machine(it) {
            true => format!("{} {}", capital(if it.is_reader { &words.reader } else { &words.user }), it.user + 1),
            false => NAMES[role.name].to_owned(),
        }
    }

    /// Where the users of a site are: in their own region if they are remote, and otherwise at the site.
    fn place(&self, site: u8) -> &str {
        let site = &self.run.app().sites[usize::from(site)];
        site.users_in.as_deref().and_then(region).map_or(&site.name, |it| it.name)
    }

    /// The heading of a user's screen: "Alice’s browser, in Tokyo".
    fn screen_of(&self, role: Role) -> String {
        let it = &self.requests()[role.request];
        let device = match (self.run.settings().workload, &self.run.words().device) {
            _ if self.is_machine(it) => String::new(),
            (_, device) if !device.is_empty() => format!("’s {device}"),
            (Workload::Chat, _) => "’s phone".to_owned(),
            _ => "’s browser".to_owned(),
        };
        let place =
            if self.run.app().sites.len() > 1 { format!(", in {}", self.place(it.site)) } else { String::new() };
        format!("{}{device}{place}", self.name(role))
    }

    /// "Room 4".
    fn record_name(&self, record: u32) -> String {
        format!("{} {}", capital(&self.run.words().record), record + 1)
    }

    /// What a request is for: "Room 4", "New message".
    fn topic(&self, request: &UserRequest) -> String {
        let (words, settings) = (self.run.words(), self.run.settings());
        let has_record = self.run.report.events.iter().any(|it| {
            it.is_claim()
                && (it.user, it.record) == (request.user, request.record)
                && request.outcome == Outcome::Served
        });
        match (settings.workload, request.is_reader) {
            (Workload::Claim, true) => self.record_name(request.record),
            (Workload::Claim, false) if self.run.app().is_fungible() => format!("New {}", words.claim),
            (Workload::Claim, false) if has_record || settings.pick != Pick::Lowest => self.record_name(request.record),
            (Workload::Claim, false) => format!("Any {}", words.record),
            (Workload::Count, true) => format!("{} so far", capital(&plural(&words.record, 2))),
            (Workload::Count, false) => format!("New {}", words.record),
            (Workload::Transfer, true) => capital(&words.reader),
            (Workload::Transfer, false) => "New transfer".to_owned(),
            (Workload::Feed, true) => "Feed".to_owned(),
            (Workload::Feed | Workload::Chat, _) => format!("New {}", words.user),
        }
    }

    /// The answer on a user's screen, in a word or two.
    fn answer(&self, request: &UserRequest) -> &'static str {
        match (request.outcome, self.run.settings().workload) {
            (Outcome::Served, _) if request.is_reader => "Loaded",
            (Outcome::Served, Workload::Chat) => "Sent",
            (Outcome::Served, Workload::Feed) => "Published",
            (Outcome::Served, _) => "Confirmed",
            (Outcome::Rejected, Workload::Transfer) => "Declined",
            (Outcome::Rejected, _) => "Not available",
            (Outcome::Abandoned, _) => "Left without paying",
            (Outcome::Error, _) => "Something went wrong",
            (Outcome::Waiting | Outcome::Dropped, _) if request.has_response => "You’re in line",
            (Outcome::Waiting | Outcome::Dropped, _) => "Still loading",
        }
    }
}
