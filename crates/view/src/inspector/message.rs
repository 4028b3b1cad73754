//! A message in the inspector: its content, what became of it, its consequences, and why it was sent.

use netsplit_sim::base::RecordId;
use netsplit_sim::sim::{DropReason, Kind};

use super::scene::{Scene, length};
use super::{Group, Piece, Sheet, Target};
use crate::chronicle::{Crossing, Ending};
use crate::describe::Vocabulary;

/// The most consequences of a message that are listed.
const CAME_OF_IT: usize = 5;
/// How many records after the delivery are searched for them.
const AHEAD: usize = 64;

pub(super) fn sheet<P: Vocabulary>(scene: &Scene<'_, P>, message: RecordId) -> Option<Sheet> {
    let crossing = scene.chronicle.crossing(message).filter(|_| scene.has(message))?;
    let name = |end| scene.names().endpoint(end);
    let mut sheet = Sheet::new(format!("{}, {} → {}", crossing.kind.word(), name(crossing.from), name(crossing.to)));
    let mut group = Group::new("Message");
    group.row("carries", scene.pieces(&scene.carries(message)));
    group.row("route", vec![scene.endpoint(crossing.from), Piece::Text(" → ".to_owned()), scene.endpoint(crossing.to)]);
    group.row("sent", vec![Piece::Moment(crossing.sent_at)]);
    group.row("result", fate(scene, crossing));
    group.text("size", format!("{} bytes", crossing.bytes));
    if let Some(request) = crossing.request {
        let target = Target::Operation(request.op);
        group.row(
            "about",
            vec![Piece::Mention(request.op.to_string(), target), Piece::Text(format!(", attempt {}", request.attempt))],
        );
    }
    sheet.add(group);
    sheet.add(came_of_it(scene, crossing));
    sheet.why = scene.reasons(message);
    Some(sheet)
}

fn fate<P: Vocabulary>(scene: &Scene<'_, P>, crossing: &Crossing) -> Vec<Piece> {
    let Some(end) = scene.end(crossing) else {
        return vec![Piece::Text(format!("on its way for {}", length(scene.now.since(crossing.sent_at))))];
    };
    let after = length(end.at.since(crossing.sent_at));
    let words = match end.how {
        Ending::Delivered => format!("handled after {after}, at "),
        Ending::Held => format!("arrived after {after}, and waits because the receiver is frozen or busy, since "),
        Ending::Dropped(why) => format!("lost after {after}: {}, at ", died(why)),
    };
    vec![Piece::Text(words), Piece::Moment(end.at)]
}

/// Why a message was dropped.
pub(crate) fn died(why: DropReason) -> &'static str {
    match why {
        DropReason::Cut => "the link was cut",
        DropReason::Lost => "the link dropped it",
        DropReason::Down => "the process was down",
        DropReason::Full => "the inbox was full",
    }
}

/// What the receiver did in response: its decisions, and the messages that it sent.
fn came_of_it<P: Vocabulary>(scene: &Scene<'_, P>, crossing: &Crossing) -> Group {
    let mut group = Group::new("What it caused");
    let Some(end) = scene.end(crossing).filter(|end| end.how == Ending::Delivered) else { return group };
    let after = scene.world.trace().iter_from(RecordId(end.record.0 + 1)).take(AHEAD);
    let led_to = after.filter(|record| record.cause == Some(end.record));
    let tells = led_to.filter(|record| {
        matches!(record.kind, Kind::Note { .. } | Kind::Sent { .. } | Kind::AttemptEnded { .. } | Kind::Ended { .. })
    });
    for record in tells.take(CAME_OF_IT) {
        let line = scene.describer.line(&record);
        let value = match record.kind {
            Kind::Sent { .. } => vec![Piece::Mention(line, Target::Message(record.id))],
            _ => scene.pieces(&line),
        };
        group.row("", value);
    }
    group
}
