//! The narration of a run about which nothing can be forecast: its links hold their messages, or its family explains itself.

use netsplit_view::family::headline;
use netsplit_view::playback::Playback;
use netsplit_view::stage::StageFrame;

use super::narration::Audience;
use super::panel::{StoryAction, StoryChoice, StoryPanel};

/// How the line that explains held messages begins.
pub(super) const YOU_ARE_THE_NETWORK: &str = "You are the network. Pick a message to deliver, or hold it to drop";

/// The narration, if this is such a run and no author's story is being told. `news` is what has just happened.
pub(super) fn narrate(
    playback: &Playback,
    frame: &StageFrame,
    audience: Audience<'_>,
    news: impl FnOnce() -> StoryPanel,
) -> Option<StoryPanel> {
    let (cluster, scenario) = (playback.session().cluster(), playback.session().scenario());
    let is_holding = !frame.held_links.is_empty();
    let is_scripted = matches!(audience, Audience::Reader(reader, _) if reader.is_on_script(playback));
    let own = headline(cluster);
    if is_scripted || !is_holding && own.is_none() && scenario.system.capabilities().states_writes() {
        return None;
    }
    let waiting = cluster.held_messages().len();
    let state = match waiting {
        0 if is_holding => "No message is waiting.".to_owned(),
        0 if frame.has_cuts() => "Some links are cut.".to_owned(),
        0 => "No link is cut.".to_owned(),
        1 => "One message is waiting.".to_owned(),
        count => format!("{count} messages are waiting."),
    };
    let mut panel = match own {
        Some(own) => StoryPanel { shows_violation: own.is_violation, ..StoryPanel::new(&own.text, &own.detail) },
        None if matches!(audience, Audience::Predictor) => StoryPanel::default(),
        None => StoryPanel { detail: String::new(), ..news() },
    }
    .fitted(&state);
    let diagram_end = playback.diagram_end();
    if matches!(audience, Audience::Predictor) && diagram_end.is_some() {
        // A finished diagram has nothing left to give away.
        if diagram_end > Some(playback.session().now().time) {
            "The run is paused for your prediction.".clone_into(&mut panel.detail);
        }
    } else if matches!(audience, Audience::Predictor) {
        // The line under the headline explains the rules, and so may answer the question.
        panel.detail.clear();
    } else if waiting > 0 && !panel.shows_violation && (panel.detail.is_empty() || matches!(audience, Audience::Driver))
    {
        let may_duplicate = cluster.held_messages().iter().any(|message| message.may_duplicate);
        panel.detail = format!("{YOU_ARE_THE_NETWORK} {}it.", if may_duplicate { "or duplicate " } else { "" });
    }
    if panel.detail.is_empty() {
        let is_said = panel.headline == state;
        panel.detail = if is_holding && !is_said { state } else { StoryPanel::protocol_line(scenario) };
    }
    panel.choices = match waiting {
        0 if is_holding && matches!(audience, Audience::Learner | Audience::Predictor) => Vec::new(),
        0 if is_holding => vec![StoryChoice::Optional(StoryAction::StopHolding)],
        0 if frame.has_cuts() => vec![StoryChoice::Optional(StoryAction::HealAll)],
        0 => Vec::new(),
        _ if matches!(audience, Audience::Learner | Audience::Predictor) => {
            vec![StoryChoice::Optional(StoryAction::DeliverAll)]
        }
        _ => [StoryAction::DeliverAll, StoryAction::StopHolding].map(StoryChoice::Optional).into(),
    };
    Some(panel)
}
