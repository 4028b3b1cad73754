//! Following one request under load.

use netsplit_guide::setup::{Change, LOADS};
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::{Rate, Speed};
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::motion::Motion;
use netsplit_view::trace::index::{MessageKind, OperationSpan};

use super::actions::Action;
use super::expect_no_contradiction;
use super::motion::FRAME_US;

/// The playground under load and at real time, with a recent add that has been acknowledged.
fn under_load() -> (Playback, OperationSpan) {
    let actions = [Action::Change(Change::Load(Some(LOADS[2]))), Action::Watch(10)];
    let mut playback = expect_no_contradiction(&actions).0.playback;
    playback.set_speed(Speed::Fixed(Rate::REAL));
    let has_ended =
        |it: &OperationSpan| it.ended.as_ref().is_some_and(|end| end.0.record.0 < playback.records_at_cursor());
    let mut adds = playback.trace_index().operations().iter().filter(|it| !it.operation.update.is_read());
    let add = adds.rfind(|it| it.is_acknowledged() && has_ended(it)).expect("adds are acknowledged").clone();
    (playback, add)
}

#[test]
fn a_followed_request_is_the_only_one_that_stands_out_from_its_call_to_its_response() {
    let (mut playback, add) = under_load();
    playback.follow(add.op);
    playback.play();
    let (mut kinds, mut frames) = (Vec::new(), 0);
    while playback.is_playing() {
        let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
        assert!(frame.counts.iter().all(|it| it.tally.op == Some(add.op)));
        for token in Motion::at_cursor(&playback, &frame, SeenBy::Observer).in_flight().filter(|it| it.opacity > 0.3) {
            let span = playback.trace_index().message(token.message).expect("it was sent");
            assert_eq!(span.subject(), Some(add.op));
            kinds.push(token.kind);
        }
        playback.tick(FRAME_US);
        frames += 1;
    }
    for kind in [MessageKind::Request, MessageKind::Append, MessageKind::AppendAck, MessageKind::Reply] {
        assert!(kinds.iter().filter(|it| **it == kind).count() >= 15, "{kind:?}");
    }
    assert!((120..720).contains(&frames), "{frames}");
    assert_eq!(Some(playback.session().now().time), add.ended.map(|(end, _)| end.at));
    playback.play();
    assert!(playback.is_blurred(), "it goes on at its own speed");
}

#[test]
fn a_seek_ends_the_following() {
    let (mut playback, add) = under_load();
    playback.follow(add.op);
    assert!(!playback.is_blurred());
    playback.seek(add.invoked_at);
    assert!(playback.is_blurred());
}
