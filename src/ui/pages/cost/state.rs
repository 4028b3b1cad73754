//! The runs that measure a cluster, and the costs that follow from them and the user's figures.

use leptos::prelude::*;
use netsplit_cost::measure::Survey;
use netsplit_cost::{Estimate, Inputs, Verdict};
use netsplit_session::lesson::Priced;
use netsplit_sim::protocol::Class;

use crate::ui::pages::run_pool::{Job, Report, RunPool, WORKERS_MAX};

/// A survey that web workers are filling in.
#[derive(Clone, Copy)]
pub(super) struct Measuring {
    pub(super) survey: RwSignal<Survey>,
    /// Why it has stopped before its end.
    pub(super) failure: RwSignal<Option<String>>,
}

impl Measuring {
    pub(super) fn start(planned: Survey) -> Self {
        let measuring = Self { survey: RwSignal::new(planned.clone()), failure: RwSignal::new(None) };
        let pool = StoredValue::new_local(None);
        let runs = planned.order().map(|run| run as u32).collect();
        let job_of = move |run: u32| Job::Cost(Box::new(planned.experiment(run as usize)));
        let on_report = move |run: u32, report| match report {
            Report::Cost(tally) => measuring.survey.write().record(run as usize, tally),
            Report::Refused(why) => {
                measuring.failure.set(Some(why));
                pool.set_value(None);
            }
            _ => unreachable!("each job gets its own kind of report"),
        };
        pool.set_value(Some(RunPool::start(WORKERS_MAX, runs, job_of, on_report)));
        measuring
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Dialog {
    /// The sums and the runs of one class, or of all.
    Sums(Option<Class>),
    Share,
    Embed,
}

/// Everything that a table of costs shows. Changing `inputs` only recomputes `estimate`.
#[derive(Clone, Copy)]
pub(super) struct Costs {
    pub(super) measuring: Measuring,
    pub(super) inputs: RwSignal<Inputs>,
    pub(super) priced: Priced,
    pub(super) estimate: Memo<Estimate>,
    pub(super) verdict: Memo<Option<Verdict>>,
    pub(super) dialog: RwSignal<Option<Dialog>>,
}

impl Costs {
    pub(super) fn new(measuring: Measuring, inputs: Inputs, priced: Priced) -> Self {
        let inputs = RwSignal::new(inputs);
        let estimate = Memo::new(move |_| Estimate::new(&measuring.survey.read(), inputs.get(), priced));
        // Part of the costs decides nothing.
        let verdict = Memo::new(move |_| (priced == Priced::Everything).then(|| estimate.read().verdict()).flatten());
        Self { measuring, inputs, priced, estimate, verdict, dialog: RwSignal::new(None) }
    }

    /// The address of one of the measuring runs in the playground.
    pub(super) fn run_address(self, run: usize) -> Option<String> {
        Some(format!("./#{}", self.measuring.survey.read_untracked().link(run)?))
    }
}
