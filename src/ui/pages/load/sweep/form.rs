//! The fields that define a sweep. A valid change starts it again. An invalid one stays in the fields, so that the user can
//! correct it or change another field to suit it.

use leptos::prelude::*;
use netsplit_load::Setting;
use netsplit_load::sweep::Sweep;
use netsplit_load_view::load::SweepResults;

use super::Sweeper;

/// The state of the form that defines a sweep. `draft` has what the fields show, which may be invalid.
#[derive(Clone, Copy)]
struct Form {
    sweeper: Sweeper,
    draft: RwSignal<Sweep>,
}

impl Form {
    /// Changes the draft, and restarts the sweep with it if it is valid.
    fn edit(self, change: impl FnOnce(&mut Sweep)) {
        self.draft.update(change);
        self.sweeper.change(self.draft.get_untracked());
    }

    /// A field for a setting's value: a number in the setting's unit, or a menu.
    fn value_field(
        self,
        label: &'static str,
        setting: Setting,
        get: impl Fn(&Sweep) -> u64 + Copy + Send + Sync + 'static,
        set: impl Fn(&mut Sweep, u64) + Copy + 'static,
    ) -> AnyView {
        let kind = setting.describe().kind;
        let value = move || get(&self.draft.read());
        if !kind.is_number() {
            let option =
                move |it: u64| view! { <option value=it prop:selected=move || value() == it>{kind.label(it)}</option> };
            let choose = move |event| self.edit(|sweep| set(sweep, event_target_value(&event).parse().unwrap_or(0)));
            return view! { <select aria-label=label on:change=choose>{(0..=kind.bounds().1).map(option).collect_view()}</select> }.into_any();
        }
        let enter = move |event| match event_target_value(&event).parse::<f64>() {
            Ok(number @ 0.0..) => self.edit(|sweep| set(sweep, (number * kind.unit().1 as f64).round() as u64)),
            _ => self.sweeper.error.set(Some(format!("“{label}” needs a number that isn’t negative"))),
        };
        view! { <input type="number" min="0" step="any" aria-label=label prop:value=move || kind.plain(value()) on:change=enter /> }.into_any()
    }
}

/// A menu of settings. `None` is offered if it has a name.
fn setting_menu(
    label: &'static str,
    none: Option<&'static str>,
    current: Memo<Option<Setting>>,
    is_offered: fn(Setting) -> bool,
    choose: impl Fn(Option<Setting>) + 'static,
) -> impl IntoView {
    let option = move |setting: Option<Setting>, name: &'static str| {
        view! { <option value=setting.map_or("", |it| it.describe().key) prop:selected=move || current.get() == setting>{name}</option> }
    };
    let settings = Setting::ALL.iter().filter(|it| is_offered(**it)).map(|it| option(Some(*it), it.describe().label));
    view! {
        <label class="sweep-row">
            <b>{label}</b>
            <select on:change=move |event| choose(Setting::named(&event_target_value(&event)))>
                {none.map(|name| option(None, name))} {settings.collect_view()}
            </select>
        </label>
    }
}

/// The form that defines a sweep: the setting to vary, its range, the seeds per point and a setting to compare.
pub(super) fn form(sweeper: Sweeper) -> impl IntoView {
    let form = Form { sweeper, draft: RwSignal::new(sweeper.results.read_untracked().sweep) };
    let scenario = move || sweeper.results.with_untracked(|it| it.scenario.clone());
    let varied = Memo::new(move |_| Some(form.draft.read().vary));
    let compared = Memo::new(move |_| form.draft.read().compare.map(|(setting, _)| setting));
    let vary = move |setting: Option<Setting>| {
        let suggested = SweepResults::suggestion(&scenario(), setting.unwrap_or(Setting::Rate));
        form.edit(|it| {
            *it = Sweep {
                seeds: it.seeds,
                compare: it.compare.filter(|(other, _)| *other != suggested.vary),
                ..suggested
            }
        });
    };
    let compare = move |setting: Option<Setting>| {
        form.edit(|it| {
            it.compare = setting.map(|setting| (setting, SweepResults::values_to_compare(&scenario(), setting)))
        });
    };
    let range = move || {
        let setting = varied.get()?;
        let unit = (setting != Setting::Rate).then(|| setting.describe().kind.unit().0);
        Some(view! {
            <div class="sweep-row sweep-range">
                <span>"From" {unit.filter(|it| !it.is_empty()).map(|unit| format!(" ({unit})"))}</span>
                {form.value_field("From", setting, |it| it.from, |it, value| it.from = value)} "to"
                {form.value_field("To", setting, |it| it.to, |it, value| it.to = value)} "by"
                {form.value_field("By", setting, |it| it.by, |it, value| it.by = value)}
            </div>
        })
    };
    let values = move || {
        let setting = compared.get()?;
        let row = |(at, class, label): (usize, &'static str, &'static str)| {
            let get = move |it: &Sweep| it.compare.filter(|it| it.0 == setting).map_or(0, |(_, values)| values[at]);
            let set =
                move |it: &mut Sweep, value: u64| it.compare.iter_mut().for_each(|(_, values)| values[at] = value);
            view! { <div class="sweep-series"><i class=class></i> {form.value_field(label, setting, get, set)} {setting.describe().kind.unit().0}</div> }
        };
        Some([(0, "first", "First value"), (1, "second", "Second value")].into_iter().map(row).collect_view())
    };
    let seeds = move |label: &'static str, next: fn(u32) -> u32| {
        view! { <button type="button" on:click=move |_| form.edit(|it| it.seeds = next(it.seeds))><b>{label}</b></button> }
    };
    view! {
        <section>
            {setting_menu("Vary", None, varied, |it| it.describe().kind.is_number(), vary)}
            {range}
            <div class="load-choice">
                <span class="quiet">"Seeds per point"</span>
                <div class="setup-stepper">
                    {seeds("Fewer seeds", |seeds| seeds.saturating_sub(5).max(1))}
                    <output>{move || form.draft.read().seeds}</output>
                    {seeds("More seeds", |seeds| seeds / 5 * 5 + 5)}
                </div>
            </div>
        </section>
        <section>{setting_menu("Compare", Some("Nothing"), compared, |_| true, compare)} {values}</section>
    }
}
