//! Two stores on the same servers: each is a run of its own in a laboratory of its own, and both share one clock. Owns how they
//! are set up, how they are put into one record, and which of them is in front.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::{RunRecord, ScenarioRef, Session, StoreRun};

use super::{Lab, Twin};

/// The scenario with both stores, as it was when the run was opened.
#[derive(Clone)]
pub(crate) struct Stores {
    scenario: Scenario,
    reference: ScenarioRef,
    /// Whether the second store is in front.
    is_turned: bool,
}

impl Stores {
    pub(crate) fn scenario(&self) -> &Scenario {
        &self.scenario
    }
}

impl Lab {
    /// The other store of the run, if it has two.
    pub(crate) fn other_store(self) -> Option<Lab> {
        let main = self.main();
        let twin = main.twin.get_untracked().filter(Twin::is_store)?;
        Some(if self.prefix.is_empty() { twin.lab } else { main })
    }

    /// The first or the second store of the run's scenario, whichever of them is in front.
    pub(crate) fn store(self, place: usize) -> Option<Lab> {
        let main = self.main();
        let is_turned = |twin: &Twin| twin.stores.as_ref().is_some_and(|stores| stores.is_turned);
        let is_turned = main.twin.read().as_ref().is_some_and(is_turned);
        if (place == 1) == is_turned { Some(main) } else { main.other_store() }
    }

    /// Shows the second store of a scenario beside the first, which is loaded already.
    pub(crate) fn show_store(self, session: Session, scenario: &Scenario, reference: ScenarioRef) {
        let label = |lab: Lab| {
            let names = scenario.stores.iter().flat_map(|stores| stores.names());
            let name = names.zip([self, lab]).find(|(_, of)| of.prefix == lab.prefix).map(|(name, _)| name);
            Some(format!("{}: {}", name?, lab.scenario()?.system.title()))
        };
        let store = self.beside();
        let own_reference = ScenarioRef::Inline(Box::new(session.scenario().clone()));
        store.load(session, own_reference);
        let stores = Stores { scenario: scenario.clone(), reference, is_turned: false };
        let (own, difference) = (label(self), label(store));
        self.set_twin(Some(Twin {
            lab: store,
            own,
            difference,
            lesson: None,
            stores: Some(Arc::new(stores)),
            remedy: None,
        }));
    }

    /// The run record for links and reports. It covers both stores, if there are two.
    pub(crate) fn record(self) -> Option<RunRecord> {
        let main = self.main();
        let Some(Twin { lab: twin, stores: Some(stores), .. }) = main.twin.get_untracked() else {
            return self.own_record();
        };
        let (first, second) = if stores.is_turned { (twin, main) } else { (main, twin) };
        let (mut record, beside) = (first.own_record()?, second.own_record()?);
        let whole = stores.scenario.with_stores(&*first.scenario()?, &*second.scenario()?);
        record.scenario =
            if whole == stores.scenario { stores.reference.clone() } else { ScenarioRef::Inline(Box::new(whole)) };
        let RunRecord { commands, at, applied, hash, .. } = beside;
        record.stores = vec![StoreRun { commands, at, applied, hash }];
        Some(record)
    }

    fn own_record(self) -> Option<RunRecord> {
        let scenario = self.scenario_ref.get_value()?;
        self.read(|playback| playback.session().record(scenario))
    }

    /// Swaps this run with the one beside it. The timeline, the panels and the settings belong to the run in front.
    pub(crate) fn change_places(self) {
        let Some(mut twin) = self.twin.get_untracked() else { return };
        let plays = self.clock.with_untracked(|clock| clock.is_playing);
        let other = twin.lab;
        exchange(self.playback, other.playback);
        exchange(self.scenario_ref, other.scenario_ref);
        exchange(self.former, other.former);
        exchange(self.later, other.later);
        exchange(self.former_classes, other.former_classes);
        let (own, beside) = (self.scenario.get_untracked(), other.scenario.get_untracked());
        self.scenario.set(beside);
        other.scenario.set(own);
        for lab in [self, other] {
            lab.selected.set(None);
            lab.hovered.set(None);
            lab.owe(true);
        }
        std::mem::swap(&mut twin.own, &mut twin.difference);
        if let Some(stores) = &mut twin.stores {
            let stores = Arc::make_mut(stores);
            stores.is_turned = !stores.is_turned;
        }
        self.set_twin(Some(twin));
        if plays {
            self.play();
        }
    }
}

fn exchange<T: 'static, S: Storage<ArcStoredValue<T>>>(one: StoredValue<T, S>, other: StoredValue<T, S>) {
    one.update_value(|one| {
        other.update_value(|other| std::mem::swap(one, other));
    });
}
