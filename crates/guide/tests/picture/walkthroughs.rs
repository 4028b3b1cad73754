//! Visitors present their runs. The proposed walkthrough, with every step asking a question, must survive its link, replay to
//! the same hash, have true captions, and export a lesson file that is proven.

use std::ops::Range;

use netsplit_guide::story::{Audience, StoryPanel};
use netsplit_guide::walkthrough::{ReplayedRun, Step, Walkthrough};
use netsplit_session::session::ScenarioRef;
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Role;
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::Playback;
use netsplit_view::playback::caption;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::values_on_discs::displayed_key;
use netsplit_view::text::describe::{Names, capitalize, describe_action, describe_intervention};

use super::page::{Checks, Contradiction, Observer, Verdict};
use super::visitor::Visitor;
use super::{ACTIONS, actions, chosen_seeds};
use crate::walkthrough::{ask_everywhere, check_exports};

/// Checks that each sentence of a caption is the narration at its stop, which the other rules check, or tells an event
/// or action that has happened since the time `from`.
fn check_caption(step: &Step, from: SimTime, playback: &Playback, checks: &mut Checks) -> Verdict {
    let frame = StageFrame::at_cursor(playback, SeenBy::Observer);
    let (told, whole) =
        (StoryPanel::as_caption(playback, &frame), StoryPanel::at_cursor(playback, &frame, Audience::Driver));
    let is_checked = told.statements.iter().all(|statement| whole.statements.contains(statement));
    checks.expect("a caption states only what the narration does", is_checked, || format!("{told:?}"))?;
    let (index, cluster) = (playback.trace_index(), playback.session().cluster());
    let (names, mut sources) = (Names::new(cluster.config()), format!("{} {}", told.headline, told.detail));
    for at in index.first_event_at(from)..playback.events_before_cursor() {
        sources.extend(caption::for_event(index, &names, at).map(|it| format!(" {}", frame.terms.reword(&it.text))));
    }
    let given = &playback.session().active_branch().commands()[..playback.session().applied()];
    for (_, action) in given.iter().filter(|(moment, _)| moment.time >= from) {
        sources += &format!(" {}.", frame.terms.reword(&capitalize(&describe_intervention(action, &names))));
    }
    let sent =
        index.operations().iter().filter(|it| it.invoked_at >= from && it.record.0 < playback.records_at_cursor());
    for request in sent.filter(|it| it.is_scheduled) {
        let action = describe_action(&request.operation, &playback.session().scenario().story.things);
        sources += &format!(" {} {}.", names.client(request.client), frame.terms.reword(&action));
    }
    sources += &StoryPanel::of_state(&frame).headline;
    let values = |node| cluster.values(node, &displayed_key(playback)?);
    let held: Vec<_> = cluster.nodes().into_iter().filter_map(values).collect();
    if held.iter().any(|values| *values != held[0]) {
        sources += " The replicas now differ.";
    }
    let text = format!("{} {}", step.caption.headline, step.caption.text);
    let is_told = text.split_inclusive(['.', '?']).all(|sentence| sources.contains(sentence.trim()));
    checks.expect("a caption tells the state at its stop or an event before it", is_told, || {
        format!("{text} / {sources}")
    })?;
    let leader = cluster.nodes().into_iter().find(|node| text.contains(&format!("nodes, and {node} is the ")));
    let leads = |node| cluster.observation(node).is_some_and(|seen| seen.role == Role::Leader);
    checks.expect("the leader that a caption names leads", leader.is_none_or(leads), || text.clone())
}

fn check_captions(walkthrough: &Walkthrough, run: &ReplayedRun, checks: &mut Checks) -> Verdict {
    let mut playback = Playback::without_invariants(run.session().clone(), Speed::Requests);
    let (mut observer, mut from) = (Observer::of_visitor(), SimTime::ZERO);
    for step in &walkthrough.parts[0].steps {
        playback.seek_stop(step.stop);
        observer.check(&playback, checks)?;
        check_caption(step, from, &playback, checks)?;
        from = step.stop.time;
    }
    Ok(())
}

fn present(seeds: Range<u32>) -> Checks {
    let (mut checks, mut failures) = (Checks::default(), Vec::new());
    for seed in seeds {
        let draws = [
            actions::draw,
            actions::draw,
            actions::draw_for_registered_store,
            actions::draw_for_store_without_majority,
        ];
        let visitor = Visitor::unchecked(&draws[seed as usize % draws.len()](seed, ACTIONS));
        let session = visitor.playback.session();
        let mut runs =
            vec![ReplayedRun::of_session(session, ScenarioRef::Inline(Box::new(session.scenario().clone())))];
        let mut walkthrough = Walkthrough::propose(&mut runs[0], Vec::new());
        if let Err(Contradiction { rule, evidence }) = check_captions(&walkthrough, &runs[0], &mut checks) {
            failures.push(format!("seed {seed}: {rule}\n  {evidence}\n  #{}", visitor.link()));
        }
        let variations = runs[0].variations();
        if seed % 3 == 0 && walkthrough.can_add_part() && !variations.is_empty() {
            let variation = variations[seed as usize / 3 % variations.len()].clone();
            runs.push(walkthrough.add_part(variation).expect("an offered variation can run"));
        }
        ask_everywhere(&mut walkthrough, &mut runs, seed as usize);
        failures.extend(check_exports(&walkthrough, &mut runs).err().map(|why| format!("seed {seed}: {why}")));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    checks
}

#[test]
fn a_few_visitors_present_their_runs() {
    assert!(present(0..4).has_seen("a caption tells the state at its stop or an event before it"));
}

#[test]
#[ignore = "slow: runs many seeds"]
fn many_visitors_present_their_runs() {
    let checks = present(chosen_seeds(4..100));
    println!("{checks}");
    assert!(checks.has_seen("the leader that a caption names leads"));
}
