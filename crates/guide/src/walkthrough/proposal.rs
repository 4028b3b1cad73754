//! Proposes the steps of a run, with their captions.

use netsplit_session::lesson::{NodePosition, StageHighlight, Stop};
use netsplit_sim::sim::{Action, Command};

use super::milestones::{Cause, Milestone};
use super::replayed::Run;
use super::text::{clean, leading_sentences};
use super::{Caption, HEADLINE_MAX, Part, ReplayedRun, STEPS_MAX, Step, TITLE_MAX, Walkthrough};
use crate::story::{StoryPanel, is_playground};

/// Beyond this many steps, the least important events are left out.
const COMFORTABLE_STEPS: usize = 12;

impl Walkthrough {
    /// A walkthrough of one run, with the proposed steps.
    pub fn propose(run: &mut ReplayedRun, positions: Vec<NodePosition>) -> Self {
        let scenario = run.session().scenario();
        let title = match &run.run {
            Run::UnderLoad(run) => run.scenario().title.clone(),
            Run::Cluster(_) if is_playground(scenario) => format!("A run of {}", scenario.system.title()),
            Run::Cluster(_) => scenario.title.clone(),
        };
        let part = Part { steps: run.proposed_steps(STEPS_MAX), ..run.part() };
        Self { title: clean(&title, TITLE_MAX), parts: vec![part], positions, set_aside: Vec::new() }
    }
}

impl ReplayedRun {
    /// The proposed steps: at most `most`, but at least the start.
    pub(super) fn proposed_steps(&mut self, most: usize) -> Vec<Step> {
        let chosen = chosen(&self.milestones, most.max(1));
        let mut steps: Vec<Step> = Vec::new();
        for at in chosen {
            let step = self.step_for(at);
            let headline = &step.caption.headline;
            let adds_nothing = steps.last().is_some_and(|before| match self.milestones[at].cause {
                Cause::End => before.caption.headline == *headline || before.caption.text.starts_with(headline),
                Cause::Event(kind) => kind.is_minor() && before.caption == step.caption,
                _ => false,
            });
            if !adds_nothing {
                steps.push(step);
            }
        }
        steps
    }

    /// A new step at a stop, with the suggested caption.
    pub(super) fn step_at(&mut self, stop: Stop) -> Step {
        let stop = self.possible_stop(stop);
        match self.milestone_at(stop, &[]) {
            Some(at) => self.step_for(at),
            None => Step { stop, caption: self.narration_at(stop, &[]), ..Step::default() },
        }
    }

    /// The caption that is suggested for a step.
    pub(super) fn suggested_caption(&mut self, step: &Step) -> Caption {
        match self.milestone_at(step.stop, &step.highlights) {
            Some(at) => self.step_for(at).caption,
            None => self.narration_at(step.stop, &step.highlights),
        }
    }

    /// The index of the milestone at a stop. Of a diagram's simultaneous events, it is the highlighted one.
    pub(super) fn milestone_at(&self, stop: Stop, highlights: &[StageHighlight]) -> Option<usize> {
        let here = (0..self.milestones.len()).filter(|at| self.milestones[*at].stop == stop);
        here.max_by_key(|at| self.own_highlights(*at).iter().any(|own| highlights.contains(own)))
    }

    /// What a milestone highlights: in a diagram, its event. The start comes before the first of those.
    pub(super) fn own_highlights(&self, at: usize) -> Vec<StageHighlight> {
        let is_drawn = matches!(self.milestones[at].cause, Cause::Drawn(_));
        is_drawn.then(|| StageHighlight::Event(at as u16 - 1)).into_iter().collect()
    }

    /// The step for the milestone with this index.
    pub(super) fn step_for(&mut self, at: usize) -> Step {
        let (Milestone { stop, cause, news }, highlights) = (self.milestones[at].clone(), self.own_highlights(at));
        let before = at.checked_sub(1).map(|at| (self.milestones[at].stop, self.own_highlights(at)));
        let before = before.map(|(stop, highlights)| self.narration_at(stop, &highlights));
        let narration = self.narration_at(stop, &highlights);
        // The narration describes a state, which an event may leave as it was, or how a selected event relates to others.
        let is_repeated = before.is_some_and(|before| before.headline == narration.headline);
        let frame = self.cluster().map(|run| run.frame_at(stop));
        let news = frame.as_ref().map_or(news.clone(), |frame| frame.terms.reword(&news));
        let diagram = self.cluster().and_then(|run| run.diagram(&highlights));
        // The selected event has a name, which its description introduces.
        let selected = diagram.and_then(|diagram| Some(diagram.events[diagram.selected?].description.clone()));
        let is_about_selection = selected.is_some();
        let news = selected.filter(|_| !highlights.is_empty()).unwrap_or(news);
        let healed = frame.filter(|frame| is_repeated && cause == Cause::End && frame.has_counter && !frame.has_cuts());
        // Elsewhere, as in Paxos, the narration calls nodes by their roles.
        let is_store = self.session().scenario().system.capabilities().states_writes();
        let leads_with_news = is_repeated || is_about_selection || is_store && omits_node(&narration, &cause);
        let caption = if leads_with_news && !news.is_empty() && news != narration.headline {
            news_first(&news, narration)
        } else if let Some(frame) = healed {
            Caption { headline: StoryPanel::of_state(&frame).headline, text: String::new() }
        } else {
            narration
        };
        Step { stop, caption, highlights, ..Step::default() }
    }
}

/// Whether a milestone stops or starts a node that the narration doesn't mention.
fn omits_node(narration: &Caption, cause: &Cause) -> bool {
    let Cause::Action(Action::Command(
        Command::Crash { node, .. }
        | Command::Restart(node)
        | Command::Wipe(node)
        | Command::Pause(node)
        | Command::Resume(node),
    )) = cause
    else {
        return false;
    };
    ![&narration.headline, &narration.text].iter().any(|text| text.contains(&node.to_string()))
}

/// A caption that leads with what has just happened, or with its first sentence or clause if that is too long for a headline.
fn news_first(news: &str, narration: Caption) -> Caption {
    let fits = |text: &str| text.chars().count() <= HEADLINE_MAX;
    let sentence = news.split_once(". ").map(|(first, rest)| (format!("{first}."), rest.to_owned()));
    let clause = || news.split_once(", with ").map(|(first, rest)| (format!("{first}."), format!("With {rest}")));
    match sentence.filter(|(first, _)| fits(first)).or_else(clause) {
        _ if fits(news) => Caption { headline: news.to_owned(), text: narration.headline },
        Some((headline, rest)) if fits(&headline) => {
            Caption { headline, text: leading_sentences(&format!("{rest} {}", narration.headline)) }
        }
        _ => Caption { text: leading_sentences(news), ..narration },
    }
}

/// The indexes of the milestones that become steps.
fn chosen(all: &[Milestone], most: usize) -> Vec<usize> {
    let mut kept: Vec<usize> = (0..all.len()).collect();
    let mut events: Vec<_> = (0..all.len())
        .filter_map(
            |at| if let Cause::Event(kind) = all[at].cause { Some((kind, std::cmp::Reverse(at))) } else { None },
        )
        .collect();
    netsplit_sim::base::sort(&mut events);
    let excess = all.len().saturating_sub(COMFORTABLE_STEPS.min(most));
    let minor = events.iter().take(excess).filter(|(kind, _)| kind.is_minor() || all.len() > most);
    let dropped: Vec<usize> = minor.map(|(_, at)| at.0).collect();
    kept.retain(|at| !dropped.contains(at));
    while kept.len() > most {
        // A step that is left out keeps its actions, so this joins the two that are closest in time.
        let gap = |place: &usize| all[kept[place + 1]].stop.time.since(all[kept[*place]].stop.time);
        let closest = (1..kept.len() - 1).min_by_key(gap).unwrap_or(kept.len() - 1);
        kept.remove(closest);
    }
    kept
}
