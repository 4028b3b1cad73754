//! The field in which a figure is typed, with its message if that can't be read.

use leptos::html::Input;
use leptos::prelude::*;
use netsplit_cost::FigureError;

/// A labelled field. `on_typed` gets the text after every keystroke, but its error only shows once the user has finished typing.
#[component]
pub(crate) fn FigureField(
    #[prop(into)] id: String,
    /// The figure that is in use. The field shows it, except while the user is typing or has typed something wrong.
    #[prop(into)]
    text: Signal<String>,
    on_typed: Callback<String, Result<(), FigureError>>,
    #[prop(optional)] placeholder: &'static str,
    /// Whether the page goes on using the last good figure, which the message then says.
    #[prop(optional)]
    keeps_figure: bool,
    /// The label.
    children: Children,
) -> impl IntoView {
    let (input, error) = (NodeRef::<Input>::new(), RwSignal::new(None::<FigureError>));
    let (text, is_typing) = (Memo::new(move |_| text.get()), StoredValue::new(false));
    let show_figure = move || {
        error.set(None);
        input.get_untracked().inspect(|input| input.set_value(&text.get_untracked()));
    };
    Effect::new(move |_| {
        let _ = (text.get(), input.get());
        if !is_typing.get_value() {
            show_figure();
        }
    });
    let try_typed = move |event| {
        is_typing.set_value(true);
        if on_typed.run(event_target_value(&event)).is_ok() {
            error.set(None);
        }
    };
    let finish = move || {
        let Some(input) = input.get_untracked().filter(|_| is_typing.get_value()) else { return };
        is_typing.set_value(false);
        match on_typed.run(input.value()) {
            Ok(()) => show_figure(),
            Err(problem) => error.set(Some(problem)),
        }
    };
    let message = move |problem: FigureError| match keeps_figure {
        true => format!("{problem} Still using {}.", text.get()),
        false => problem.to_string(),
    };
    let message_id = format!("{id}-message");
    view! {
        <div class="cost-field">
            <label for=id.clone()>{children()}</label>
            <input
                node_ref=input
                id=id
                type="text"
                autocomplete="off"
                spellcheck="false"
                maxlength="40"
                placeholder=placeholder
                aria-invalid=move || error.read().is_some().to_string()
                aria-describedby=message_id.clone()
                on:input=try_typed
                on:change=move |_| finish()
                on:blur=move |_| finish()
            />
            <p id=message_id role="alert">{move || error.get().map(message)}</p>
        </div>
    }
}
