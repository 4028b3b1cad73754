//! The picture's swarm for space-time diagrams. A visitor edits one at random, and what it then shows is checked against the run and
//! against its own lines and arrows.
//!
//! The rules cover shading, timestamps, sums and headlines, and the layout in three sizes.

use netsplit_guide::settings::{Rerun, prepare_blank_diagram, prepare_rerun};
use netsplit_guide::setup::{Change, prepare_change};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::{ScenarioRef, Session, link, run_with};
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::sim::{Extra, Kind};
use netsplit_view::family::space_time;
use netsplit_view::space_time::editing::{Editor, Spot, Target};
use netsplit_view::space_time::layout::{Marks, Picture, Rect, Shape, Sheet};
use netsplit_view::space_time::{ArrowEnd, Form, Relation, Selection, Shading, SpaceTime};

use crate::folders::folders;

struct Visitor {
    session: Session,
    selection: Selection,
    random: u64,
}

impl Visitor {
    fn below(&mut self, limit: usize) -> usize {
        self.random = self.random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.random >> 33) as usize % limit.max(1)
    }

    fn diagram(&self) -> SpaceTime {
        space_time(self.session.cluster(), self.selection).expect("it is drawn")
    }

    fn spot(&mut self) -> Spot {
        let (nodes, end) = (self.session.scenario().world.nodes, self.session.scenario().until);
        Spot { node: NodeId::from_slot(self.below(nodes.into())), at: SimTime(self.below(end.0 as usize) as u64) }
    }

    fn act(&mut self) {
        let (diagram, end, from, to) = (self.diagram(), self.session.scenario().until, self.spot(), self.spot());
        let event = diagram.events.get(self.below(diagram.events.len())).map(|event| (event.id, event.node));
        let (choice, option) = (self.below(14), self.below(diagram.switch.as_ref().map_or(0, |it| it.options.len())));
        let editor = Editor { diagram: &diagram, schedule: self.session.cluster().drawn().expect("it is drawn"), end };
        let edit = match choice {
            0..=2 => editor.drag(Target::Line(from), to),
            3..=5 => event.and_then(|(id, node)| editor.drag(Target::Event(id), Spot { node, ..to })),
            6 => editor.act_at(from).map(|(_, edit)| edit),
            7 => event.and_then(|(id, _)| editor.removal(id)).map(|(_, edit)| edit).or(editor.another_snapshot()),
            _ => None,
        };
        match (choice, edit, &diagram.switch) {
            (_, Some(edit), _) => apply_and_check_undo(&mut self.session, Extra::Draw(edit)),
            (8, ..) => _ = self.session.undo(),
            (9, ..) => self.session.seek(from.at),
            (10, ..) => self.session.seek(end),
            (11, _, Some(switch)) => {
                let scenario = Scenario { system: switch.options[option].1.clone(), ..self.session.scenario().clone() };
                let mut other = Session::new(&scenario, scenario.seed).expect("it can run");
                self.session
                    .active_branch()
                    .commands()
                    .iter()
                    .for_each(|(_, edit)| other.apply(edit).expect("it can be drawn"));
                other.advance(self.session.now().time);
                self.session = other;
            }
            _ => {
                self.selection =
                    Selection { current: event.map(|(id, _)| id), previous: self.selection.current, is_awaited: false }
            }
        }
    }
}

/// What only a diagram outside lessons allows.
impl Visitor {
    fn customize(&mut self) {
        let (diagram, spot, other) = (self.diagram(), self.spot(), self.spot().node);
        let (choice, number, session) = (self.below(12), self.below(200) as u32, &self.session);
        let (scenario, schedule) = (session.scenario(), session.cluster().drawn().expect("it is drawn"));
        let editor = Editor { diagram: &diagram, schedule, end: scenario.until };
        let with = |system| prepare_rerun(session, Scenario { system, ..scenario.clone() });
        let field = self.selection.current.and_then(|id| editor.field(id)).map(|(field, _)| field);
        let rerun = match (choice, &diagram.bank) {
            _ if diagram.tools.between_lines.is_none() => return,
            (0, _) if number < 50 => prepare_blank_diagram(session),
            (0..3, _) => prepare_change(session, &Change::Nodes(2 + number as u8 % 8), &[]),
            (3..5, Some(bank)) => with((bank.with_balance)(scenario, spot.node, number)),
            (5..9, Some(bank)) => with((bank.with_channel)(scenario, (spot.node, other), number % 3 > 0)),
            _ => {
                let edit = match choice {
                    3..8 => Some(editor.cut_at(spot)),
                    8 => editor.name_all().pop(),
                    _ => field.and_then(|field| field.edit(&number.to_string()).ok()),
                };
                self.selection = Selection::default();
                return edit.into_iter().for_each(|edit| apply_and_check_undo(&mut self.session, Extra::Draw(edit)));
            }
        };
        let Rerun { scenario, record, .. } = rerun.expect("the diagram is made to fit");
        self.session = Session::replay(&scenario, &record).expect("it replays");
    }
}

/// Makes an edit. On a copy, Undo must then restore the whole run, and Redo the edited one.
fn apply_and_check_undo(session: &mut Session, edit: Extra) {
    let whole = |it: &Session| {
        let end = (it.furthest().now(), it.furthest().trace_hash());
        (it.active_branch().commands().to_vec(), it.now(), it.trace_hash(), end)
    };
    let before = whole(session);
    // Some edits are refused, such as a transfer without a channel.
    if session.apply(edit).is_ok() {
        let mut copy = session.clone();
        copy.undo().expect("there is an edit");
        assert_eq!(whole(&copy), before, "Undo restores the whole run");
        copy.redo().expect("it was undone");
        assert_eq!(whole(&copy), whole(session), "Redo restores the whole run");
    }
}

/// For each event, those from which a path of lines and arrows leads to it.
fn pasts(diagram: &SpaceTime) -> Vec<Vec<bool>> {
    let mut pasts: Vec<Vec<bool>> = Vec::new();
    for (at, event) in diagram.events.iter().enumerate() {
        let previous = diagram.events[..at].iter().rposition(|other| other.node == event.node);
        let causes: Vec<usize> = previous.into_iter().chain(diagram.arrow_into(at).map(|arrow| arrow.from)).collect();
        pasts.push(
            (0..diagram.events.len())
                .map(|other| causes.iter().any(|cause| *cause == other || pasts[*cause][other]))
                .collect(),
        );
    }
    pasts
}

fn numbers(text: &str) -> Vec<u64> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|number| number.parse().ok()).collect()
}

fn check_causality(diagram: &SpaceTime) {
    let (pasts, timestamp) =
        (pasts(diagram), |at: usize| numbers(diagram.events[at].label.as_deref().unwrap_or_default()));
    let events = || (0..pasts.len()).filter(|at| diagram.events[*at].form != Form::Handle);
    if let Shading::Cut(handles) = &diagram.shading {
        let is_before = |at: usize| Some(at) < handles[diagram.events[at].node.slot()];
        let is_closed = events().all(|a| !is_before(a) || events().all(|b| !pasts[a][b] || is_before(b)));
        assert_eq!(diagram.headline.text == "This cut is consistent.", is_closed);
    }
    for (a, b) in events().flat_map(|a| events().map(move |b| (a, b))) {
        let (x, y) = (timestamp(a), timestamp(b));
        let is_lower = x != y && x.iter().zip(&y).all(|(x, y)| x <= y);
        assert!(if x.len() > 1 { is_lower == pasts[b][a] } else { is_lower || !pasts[b][a] }, "{x:?} and {y:?}");
    }
    let (Shading::Causality(relations), Some(selected)) = (&diagram.shading, diagram.selected) else { return };
    for (at, relation) in relations.iter().enumerate() {
        assert_eq!(
            (*relation == Relation::Past, *relation == Relation::Future),
            (pasts[selected][at], pasts[at][selected])
        );
    }
    let (text, named) = (&diagram.headline.text, |name: &str| {
        diagram.events.iter().position(|it| it.name == name.trim_end_matches('.').parse().ok()).expect("it is shown")
    });
    if text.contains("concurrent with") {
        assert_eq!(
            numbers(text).first().copied().unwrap_or(0),
            relations.iter().filter(|it| **it == Relation::Concurrent).count() as u64
        );
    } else if let Some((a, b)) = text.split_once(" happened before ") {
        assert!(pasts[named(b)][named(a)], "{text}");
    } else if let Some((a, b)) = text.split_once(" didn’t cause ") {
        assert!(!pasts[named(b)][named(a.rsplit(' ').next().unwrap_or(a))], "{text}");
    }
}

fn check_broadcast(diagram: &SpaceTime, session: &Session) {
    let chips = |slot: usize| -> Vec<String> {
        let own = diagram.events.iter().filter(|event| event.node.slot() == slot);
        own.filter_map(|event| if let Form::Chip(name) = &event.form { Some(name.clone()) } else { None }).collect()
    };
    for (slot, line) in diagram.lines.iter().enumerate() {
        assert_eq!(chips(slot), line.results.iter().map(|(name, _)| name.clone()).collect::<Vec<_>>());
        assert_eq!(
            session.cluster().measure("delivered", Some(NodeId::from_slot(slot))),
            Some(line.results.len() as u64)
        );
    }
    let (text, named) = (&diagram.headline.text, numbers(&diagram.headline.text));
    let place = |node: u64, message: u64| {
        chips(node as usize - 1).iter().position(|name| *name == format!("m{message}")).unwrap_or(usize::MAX)
    };
    match named[..] {
        [early, node, late] if text.contains("has to wait") => {
            assert!(place(node, late) <= place(node, early), "{text}")
        }
        [node, early, late] if text.contains(" before ") => assert!(place(node, early) < place(node, late), "{text}"),
        [node, early, late] if text.contains(" without ") => {
            assert!(place(node, early) < usize::MAX && place(node, late) == usize::MAX)
        }
        [a, b] if text.contains("opposite") => {
            let (x, y) = (numbers(&diagram.headline.detail)[0], numbers(&diagram.headline.detail)[1]);
            assert!(
                place(a, x) < place(a, y) && place(b, y) < place(b, x) && place(a, y).max(place(b, x)) < usize::MAX,
                "{text}"
            );
        }
        [node, message] if text.contains("never") || text.contains("hasn’t") => {
            assert_eq!(place(node, message), usize::MAX, "{text}")
        }
        [] if text.contains("same order") => assert!((0..diagram.lines.len()).all(|slot| chips(slot) == chips(0))),
        _ => {}
    }
    if let ([node, .., message], true) = (&named[..], text.contains("never") || text.contains(" without ")) {
        let mut later = session.clone();
        later.advance(SimTime::from_secs(100));
        let lines = space_time(later.cluster(), Selection::default()).expect("it is drawn").lines;
        assert!(lines[*node as usize - 1].results.iter().all(|(name, _)| *name != format!("m{message}")), "{text}");
    }
}

fn check_snapshot(diagram: &SpaceTime) {
    let sum = diagram.sum.as_ref().expect("a snapshot has a sum");
    let markers_left = diagram.arrows.iter().any(|arrow| arrow.id.number == 0 && !matches!(arrow.end, ArrowEnd::At(_)));
    if let Some((_, total, is_right)) = &sum.total {
        let opening: u64 = diagram.lines.iter().flat_map(|line| numbers(line.initial.as_deref().unwrap_or(""))).sum();
        assert_eq!(
            (sum.terms.iter().flat_map(|(_, value, _)| numbers(value)).sum::<u64>(), numbers(total), *is_right),
            (opening, vec![opening], true)
        );
        assert!(!markers_left, "there is a total before the last marker");
    }
    for (at, first) in diagram.arrows.iter().enumerate() {
        let mut later = diagram.arrows[at + 1..]
            .iter()
            .filter(|other| (other.id.from, other.id.to) == (first.id.from, first.id.to));
        let arrival = |end: ArrowEnd| if let ArrowEnd::At(event) = end { event } else { usize::MAX };
        assert!(later.all(|second| arrival(first.end) <= arrival(second.end)), "a channel isn't FIFO");
    }
}

/// Whether a point is inside the polygon with this class.
fn is_inside(picture: &Picture, class: &str, (x, y): (f64, f64)) -> bool {
    let data = picture.shapes.iter().find_map(|shape| match shape {
        Shape::Path { class: own, data } if own == class => Some(data),
        _ => None,
    });
    let values: Vec<f64> =
        data.expect("it is drawn").split(['M', 'L', 'Z', ' ']).filter_map(|it| it.parse().ok()).collect();
    let corners: Vec<&[f64]> = values.chunks(2).collect();
    let crosses =
        |(a, b): &(&&[f64], &&[f64])| (a[1] > y) != (b[1] > y) && x < a[0] + (y - a[1]) / (b[1] - a[1]) * (b[0] - a[0]);
    corners.iter().zip(corners.iter().cycle().skip(1)).filter(crosses).count() % 2 == 1
}

fn check_layout(diagram: &SpaceTime, sheet: Sheet) {
    let picture =
        Picture::of(diagram, sheet, &Marks::default(), &|text, size, _| 0.66 * size * text.chars().count() as f64);
    let centre = |at: usize| {
        (
            picture.events[at].1.left + picture.events[at].1.width / 2.0,
            picture.events[at].1.top + picture.events[at].1.height / 2.0,
        )
    };
    let along = |at: usize| if picture.is_upright() { centre(at).1 } else { centre(at).0 };
    for (at, past) in pasts(diagram).iter().enumerate() {
        assert!(
            (0..past.len()).all(|cause| !past[cause] || along(cause) < along(at)),
            "an effect is drawn before its cause"
        );
        match &diagram.shading {
            Shading::Causality(relations) if relations[at] != Relation::Same => {
                let shaded = ["region first", "region second"].map(|class| is_inside(&picture, class, centre(at)));
                assert_eq!(shaded, [relations[at] == Relation::Past, relations[at] == Relation::Future]);
            }
            Shading::Cut(records) if records.iter().all(Option::is_some) && !records.contains(&Some(at)) => {
                assert_eq!(
                    is_inside(&picture, "region second", centre(at)),
                    Some(at) < records[diagram.events[at].node.slot()]
                );
            }
            _ => {}
        }
    }
    let is_on_sheet = |it: &Rect| {
        it.left >= 0.0 && it.top >= 0.0 && it.left + it.width <= sheet.width && it.top + it.height <= sheet.height
    };
    assert!(picture.events.iter().map(|(_, rect)| rect).chain(&picture.labels).all(is_on_sheet));
    for (at, label) in picture.labels.iter().enumerate() {
        assert!(
            !picture.labels[..at]
                .iter()
                .chain(picture.events.iter().map(|(_, rect)| rect))
                .any(|other| other.overlaps(*label))
        );
    }
}

fn visit(seeds: std::ops::Range<u64>) {
    let mut edits = 0;
    for (folder, seed) in
        folders().iter().filter(|it| it.family.is_drawn).flat_map(|it| seeds.clone().map(move |seed| (it, seed)))
    {
        let scenario = folder.main_scenario();
        let mut visitor = Visitor {
            session: Session::new(&scenario, scenario.seed).expect("it can run"),
            selection: Selection::default(),
            random: seed,
        };
        visitor.session.advance(scenario.until);
        println!("{}, seed {seed}", scenario.id);
        for _ in 0..30 {
            if seed % 2 == 1 && visitor.below(3) == 0 {
                visitor.customize()
            } else {
                visitor.act()
            }
            let (diagram, session) = (visitor.diagram(), &visitor.session);
            assert_eq!(
                diagram.arrows.len(),
                session.cluster().records().filter(|it| matches!(it.kind, Kind::Sent { .. })).count()
            );
            assert!((1..=48).contains(&diagram.headline.text.chars().count()), "{}", diagram.headline.text);
            match folder.family.name {
                "causality" => check_causality(&diagram),
                "broadcast" => check_broadcast(&diagram, session),
                "snapshot" => check_snapshot(&diagram),
                _ => assert_eq!(diagram.headline.is_violation, session.cluster().measure("attackers", None) == Some(1)),
            }
            let text = &diagram.headline.text;
            let is_expected = folder.family.name == "generals" || text.contains("cut is") || text.contains("No marker");
            assert!(!diagram.headline.is_violation || is_expected, "{text}");
            for (width, height) in [(872.0, 500.0), (366.0, 290.0), (600.0, 240.0)] {
                check_layout(&diagram, Sheet { width, height, end: scenario.until });
            }
        }
        let (session, scenario) = (&visitor.session, visitor.session.scenario());
        let record = link::decode(&link::encode_whole(&session.record(ScenarioRef::Inline(scenario.clone().into()))))
            .expect("the link opens");
        assert_eq!(Session::replay(scenario, &record).expect("it replays").trace_hash(), session.trace_hash());
        assert!(run_with(scenario, session.seed(), &record.commands, session.now(), |_| true).broken.is_empty());
        edits += record.commands.len();
    }
    assert!(edits as u64 > 10 * (seeds.end - seeds.start), "the visitors made only {edits} edits");
}

#[test]
fn a_diagram_agrees_with_its_run() {
    visit(0..12);
}

#[test]
#[ignore = "slow: runs many seeds"]
fn many_diagrams_agree_with_their_runs() {
    visit(12..500);
}
