//! The scripting API.
//!
//! JavaScript on the page, or on a same-origin host page, calls methods on `window.quorate`. A call
//! that fails throws an error.
//!
//! Cross-origin host pages post messages to the iframe, such as
//! `{ ns: "quorate", v: 1, id: 7, type: "seek", t: 350 }`. The response carries the same `id`. The
//! response is `done`, the requested value, or an `error` with a code and a description. Only
//! messages from the parent window are accepted. If the URL has an `origin` parameter, the sender's
//! origin must match it. If that parameter is invalid, every message gets an error response.
//!
//! Loading and seeking can take time. Messages are therefore processed in order, and each response
//! is sent on completion. The `load`, `seek` and `act` methods return promises.

mod command;
mod events;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod fuzz;
mod inbox;
mod state;
mod strings;

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::EventListener;
use js_sys::{Array, Error, Function, JSON, Object, Promise, Reflect};
use quorate_catalog::entries;
use quorate_core::Language;
use quorate_player::Command as PlayerCommand;
use quorate_player::{Mode, Player, Target};
use quorate_scenario::{LinkUse, NoLink, script, usable_link};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Url, Window};
use yew::platform::spawn_local;
use yew::{
    Html, UseForceUpdateHandle, component, use_effect, use_effect_with, use_force_update, use_memo,
    use_mut_ref,
};

use crate::navigation::{link_needs, replace, route_to};
use crate::platform::browser;
use crate::platform::deferred::{Chunk, UiChunk};
use crate::platform::needs::{Needs, use_needs};
use crate::session::SessionHandle;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::idle_pause::leave_to_controller;
use crate::simulator::lesson::{can_go_forward, go_forward};
use crate::state::{AppAction, Dispatcher, Route, settings};
use command::{Command, CommandError, Message, NAMESPACE, VERSION};
use inbox::Inbox;
use state::{ReportedState, State};

/// The name of the global object.
const GLOBAL_NAME: &str = "quorate";
/// The maximum number of characters of a malformed message to quote in the error.
const QUOTED_CHARACTERS_MAX: usize = 200;

type CommandResult = Result<JsValue, JsValue>;
type Method = Closure<dyn Fn(JsValue) -> CommandResult>;

/// Handles API calls and messages while a run is open. Renders nothing.
#[component]
pub(crate) fn ScriptApi() -> Html {
    let sim = use_simulator();
    let inbox = use_memo((), |()| Inbox::default());
    let reported_state = use_memo(sim.session.clone(), |_| RefCell::default());
    let course = use_mut_ref(|| None);
    *course.borrow_mut() = sim.app.route.is_course().then(|| sim.clone());
    let page = ApiContext {
        course,
        session: sim.session.clone(),
        dispatcher: sim.app.dispatcher(),
        inbox,
        reported_state,
        rerender: use_force_update(),
    };
    // The `link` method cannot wait for a download, so fetch the codec as the run grows.
    let action_count = sim.session.read(|session| session.timeline().branch().actions().len());
    let needs = use_memo((sim.session.clone(), action_count), |(session, _)| {
        link_needs(&session.player(Player::scenario))
    });
    use_needs(Some((*needs).clone()));
    events::use_events(&page.session, &page.inbox);
    let (current, inbox) = (page.clone(), Rc::clone(&page.inbox));
    use_effect(move || current.inbox.process(&current));
    use_effect_with((), move |()| move || inbox.reject_all());
    use_effect_with(page, |page| {
        let page = page.clone();
        let methods = methods(&page);
        let object = Object::new();
        for (name, method) in &methods {
            set(&object, name, method.as_ref());
        }
        let window = gloo::utils::window();
        set(&window, GLOBAL_NAME, &object);
        let listener = listen_to_parent(&window, page);
        move || {
            let _ = Reflect::delete_property(&window, &GLOBAL_NAME.into());
            drop((methods, listener));
        }
    });
    Html::default()
}

/// The state that commands operate on.
#[derive(Clone)]
struct ApiContext {
    /// The latest context while the course is open. Its lessons end with a summary and a sequel.
    course: Rc<RefCell<Option<SimulatorContext>>>,
    session: SessionHandle,
    dispatcher: Dispatcher,
    inbox: Rc<Inbox>,
    reported_state: Rc<RefCell<[Option<ReportedState>; 2]>>,
    /// Resumes the queue with the session that is open by then.
    rerender: UseForceUpdateHandle,
}

/// Compares only the session, because the command queue and the dispatcher live as long as the
/// simulator page.
impl PartialEq for ApiContext {
    fn eq(&self, other: &Self) -> bool {
        self.session == other.session
    }
}

impl ApiContext {
    /// Executes a command. Returns the requested value, or `undefined`.
    fn execute(&self, command: Command) -> CommandResult {
        if !matches!(command, Command::Hello | Command::Subscribe) {
            leave_to_controller();
        }
        match command {
            Command::State => {
                let state = State::since(&self.session, &mut [None, None]);
                return Ok(serde_wasm_bindgen::to_value(&state)?);
            }
            Command::Changes => {
                let state = State::since(&self.session, &mut self.reported_state.borrow_mut());
                return Ok(serde_wasm_bindgen::to_value(&state)?);
            }
            Command::Link => return self.link().map(JsValue::from).map_err(js_error),
            Command::Script => {
                return Ok(script(&self.session.player(Player::scenario)).into());
            }
            Command::Next => return Ok(self.next().into()),
            Command::Back => return Ok(self.back().into()),
            Command::Subscribe => self.inbox.has_subscriber.set(true),
            Command::Hello => {}
            Command::Play => self.set_playing(true),
            Command::Act(text) => self.act(&text).map_err(js_error)?,
            Command::Pause => self.set_playing(false),
            Command::Step => self.session.send(PlayerCommand::Seek(Target::NextEvent)),
            Command::Seek(tick) => self.session.seek(tick),
            Command::Load(scenario) => replace(route_to(&scenario), &self.dispatcher),
            Command::LoadText(text) => {
                return self.execute(Command::load_scenario(&text).map_err(js_error)?);
            }
            Command::LoadExample(source) => {
                self.dispatcher.dispatch(AppAction::MarkScripted);
                replace(Route::Simulator(source), &self.dispatcher);
            }
        }
        Ok(JsValue::UNDEFINED)
    }

    fn link(&self) -> Result<String, CommandError> {
        usable_link(&self.session.player(Player::scenario), LinkUse::Replay).map_err(|error| {
            let text = if error == NoLink::NeedsCodec {
                spawn_local(Needs::codec().load());
                "the code that compresses this link is still loading; try again".to_owned()
            } else {
                error.reason().render(Language::English)
            };
            CommandError { code: "failed", text }
        })
    }

    fn set_playing(&self, plays: bool) {
        self.session.send(if plays { PlayerCommand::Play } else { PlayerCommand::Pause });
        // A caller that does not wait for `load` means the run that is being opened.
        self.dispatcher.dispatch(AppAction::PlayWhenOpened(plays));
    }

    /// Applies an action as if the user had chosen it.
    fn act(&self, text: &str) -> Result<(), CommandError> {
        let (session, english) = (&self.session, Language::English);
        let action =
            session.player(|it| it.parse_action(text, english)).map_err(CommandError::bad_value)?;
        let allows = |chunk: Chunk| {
            (chunk.allows_action)(&session.player(Player::unchanged_scenario), &action)
        };
        if session.mode() == Mode::Exercise && !UiChunk::Exercises.get().is_some_and(allows) {
            let text = "the exercise does not allow this action".to_owned();
            return Err(CommandError { code: "forbidden", text });
        }
        if let Some(reason) = session.player(|it| it.no_effect_reason(session.side(), &action)) {
            let text = format!("the action would have no effect: {}", reason.render(english));
            return Err(CommandError { code: "failed", text });
        }
        session.send(PlayerCommand::ActForHost(action));
        Ok(())
    }

    /// Advances the lesson. Returns false at the end, so that a slide deck can move to its next
    /// slide.
    fn next(&self) -> bool {
        if self.session.player(Player::current_step).is_some_and(|step| step.is_last()) {
            let course = self.course.borrow().clone().filter(can_go_forward);
            if let Some(sim) = &course {
                self.dispatcher.dispatch(AppAction::MarkScripted);
                go_forward(sim);
            }
            return course.is_some();
        }
        self.session.send(PlayerCommand::NextStep);
        self.session.mode() == Mode::Lesson
    }

    /// Goes to the previous lesson step. Returns false if there is none.
    fn back(&self) -> bool {
        let command = if self.course.borrow().is_some() && self.session.player(Player::is_revealed)
        {
            PlayerCommand::Back
        } else if self.session.player(Player::can_go_back) {
            PlayerCommand::PreviousStep
        } else {
            return false;
        };
        self.session.send(command);
        true
    }

    /// Queues a command and calls `reply` with its result.
    fn enqueue(&self, command: Command, reply: impl FnOnce(CommandResult) + 'static) {
        self.inbox.push(command, Box::new(reply));
        self.inbox.process(self);
    }

    /// Queues a command and returns a promise for its result.
    fn promise(&self, command: Command) -> JsValue {
        let mut command = Some(command);
        let promise = Promise::new(&mut |resolve, reject| {
            let settle = move |answer: CommandResult| {
                let (function, value): (Function, JsValue) = match answer {
                    Ok(value) => (resolve, value),
                    Err(error) => (reject, error),
                };
                // `resolve` and `reject` never throw.
                let _ = function.call1(&JsValue::UNDEFINED, &value);
            };
            if let Some(command) = command.take() {
                self.enqueue(command, settle);
            }
        });
        promise.into()
    }
}

// ---- Method calls

fn methods(page: &ApiContext) -> Vec<(&'static str, Method)> {
    let method = |name, read: fn(JsValue) -> Result<Command, CommandError>| {
        let page = page.clone();
        let call = move |argument| {
            let command = read(argument).map_err(js_error)?;
            match command {
                _ if command.opens_run() => Ok(page.promise(command)),
                Command::Seek(_) | Command::Act(_) => Ok(page.promise(command)),
                command => page.execute(command),
            }
        };
        (name, Method::new(call))
    };
    vec![
        method("state", |_| Ok(Command::State)),
        method("changes", |_| Ok(Command::Changes)),
        method("link", |_| Ok(Command::Link)),
        method("script", |_| Ok(Command::Script)),
        method("play", |_| Ok(Command::Play)),
        method("pause", |_| Ok(Command::Pause)),
        method("step", |_| Ok(Command::Step)),
        method("next", |_| Ok(Command::Next)),
        method("back", |_| Ok(Command::Back)),
        method("seek", |to| Command::seek(to.as_f64())),
        method("act", |text| Command::act(text.as_string())),
        method("load", |text| Command::load(text.as_string().as_deref())),
    ]
}

// ---- Messages

/// If there is a parent window, listens for its messages and sends it a `ready` message.
fn listen_to_parent(window: &Window, page: ApiContext) -> Option<EventListener> {
    let host = window.parent().ok()??;
    if host == *window {
        return None;
    }
    let query = browser::query();
    let origin = settings(&query).find(|(name, _)| name.eq_ignore_ascii_case("origin"));
    let origin = origin.map(|(_, origin)| parse_origin(&origin));
    if !page.inbox.has_sent_ready.replace(true) {
        send(&host, ready(), &JsValue::UNDEFINED);
        if let Some(Err(error)) = &origin {
            send(&host, error_response(error), &JsValue::UNDEFINED);
        }
    }
    Some(EventListener::new(window, "message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        let is_from_host = event
            .source()
            .is_some_and(|source| JsValue::from(source) == JsValue::from(host.clone()));
        let is_wrong_origin = matches!(&origin, Some(Ok(origin)) if *origin != event.origin());
        let data = event.data();
        let has_namespace = field(&data, "ns").as_string().as_deref() == Some(NAMESPACE);
        if !is_from_host || is_wrong_origin || !has_namespace {
            return;
        }
        let (host, id) = (host.clone(), field(&data, "id"));
        match &origin {
            Some(Err(error)) => send(&host, error_response(error), &id),
            _ => answer(&page, data, move |answer| send(&host, answer, &id)),
        }
    }))
}

/// Normalizes the `origin` parameter to the form that browsers use. Browsers report opaque origins
/// as `null` or `file://`, so these values are accepted unchanged.
fn parse_origin(text: &str) -> Result<String, CommandError> {
    if ["null", "file://"].contains(&text) {
        return Ok(text.to_owned());
    }
    let origin = Url::new(text).map(|url| url.origin()).ok();
    origin.filter(|origin| origin != "null").ok_or_else(|| {
        let excerpt: String = text.chars().take(QUOTED_CHARACTERS_MAX).collect();
        let text = format!("origin: expected a URL such as https://example.org; found {excerpt}");
        CommandError { code: "bad-value", text }
    })
}

/// Handles a message and sends the response, possibly asynchronously.
fn answer(page: &ApiContext, data: JsValue, reply: impl FnOnce(Object) + 'static) {
    let read = serde_wasm_bindgen::from_value::<Message>(data.clone());
    let read = read.map_err(|_| malformed_message_error(&data));
    let command = match read.and_then(|message| message.command()) {
        Ok(Command::Hello) => return reply(ready()),
        Ok(command) => command,
        Err(refusal) => return reply(error_response(&refusal)),
    };
    let kind = match command {
        Command::State => "state",
        Command::Changes => "changes",
        Command::Link => "link",
        Command::Script => "script",
        Command::Next | Command::Back => "moved",
        _ => "done",
    };
    page.enqueue(command, move |answer| {
        reply(match answer {
            Ok(payload) => {
                let answer = message(kind, &[]);
                if !payload.is_undefined() {
                    set(&answer, kind, &payload);
                }
                answer
            }
            Err(error) => {
                let code = field(&error, "code").as_string();
                let code = code.as_deref().unwrap_or("failed");
                message("error", &[("code", code), ("text", &error_message(&error))])
            }
        });
    });
}

/// Builds the error for a malformed message. The error describes the expected format.
fn malformed_message_error(data: &JsValue) -> CommandError {
    let excerpt = JSON::stringify(data).map_or_default(String::from);
    let excerpt: String = excerpt.chars().take(QUOTED_CHARACTERS_MAX).collect();
    let text =
        format!("`v` and `t` must be numbers, and `type`, `s` and `what` strings; found {excerpt}");
    CommandError { code: "malformed", text }
}

/// Converts a command error to a JavaScript error with a `code` property.
fn js_error(error: CommandError) -> JsValue {
    let converted = Error::new(&error.text).into();
    set(&converted, "code", &error.code.into());
    converted
}

/// The message of a JavaScript error.
fn error_message(error: &JsValue) -> String {
    error.dyn_ref::<Error>().map_or_default(|error| error.message().into())
}

/// Builds the `ready` message, which includes the version and the protocol IDs.
fn ready() -> Object {
    let ready = message("ready", &[("version", env!("CARGO_PKG_VERSION"))]);
    let protocols = entries().map(|entry| JsValue::from_str(entry.id));
    set(&ready, "protocols", &protocols.collect::<Array>());
    ready
}

/// Builds the `error` message for a rejected command.
fn error_response(error: &CommandError) -> Object {
    message("error", &[("code", error.code), ("text", &error.text)])
}

/// Builds a message with the given string fields.
fn message(kind: &str, fields: &[(&str, &str)]) -> Object {
    let object = Object::new();
    set(&object, "ns", &NAMESPACE.into());
    set(&object, "v", &VERSION.into());
    set(&object, "type", &kind.into());
    for (name, value) in fields {
        set(&object, name, &JsValue::from_str(value));
    }
    object
}

/// Posts a message to the host. Messages contain no secrets, so any origin may receive them.
fn send(host: &Window, payload: Object, id: &JsValue) {
    if !id.is_undefined() {
        set(&payload, "id", id);
    }
    // This fails only if the host page has been closed.
    let _ = host.post_message(&payload, "*");
}

fn set(object: &JsValue, name: &str, value: &JsValue) {
    // This fails only for frozen objects.
    let _ = Reflect::set(object, &JsValue::from_str(name), value);
}

fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &JsValue::from_str(name)).unwrap_or(JsValue::UNDEFINED)
}
