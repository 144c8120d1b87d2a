//! The command queue. Each command starts only after the previous one has completed.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;

use quorate_player::Player;
use quorate_scenario::{LinkUse, NoLink, Scenario, compressed, decode, usable_link};
use wasm_bindgen::JsValue;
use yew::platform::spawn_local;

use super::command::{Command, CommandError};
use super::{ApiContext, CommandResult, js_error};
use crate::platform::needs::Needs;
use crate::session::SessionHandle;

/// A callback that receives a command's result.
type Reply = Box<dyn FnOnce(CommandResult)>;

/// The pending commands.
#[derive(Default)]
pub(super) struct Inbox {
    pending: RefCell<VecDeque<(Command, Reply)>>,
    /// The reply callback for the command in progress.
    in_progress: Cell<Option<Reply>>,
    /// True once the iframe has sent `ready` to the host page.
    pub(super) has_sent_ready: Cell<bool>,
    /// True if the host page has subscribed to events. Events are opt-in because older host pages
    /// treat every message as a response.
    pub(super) has_subscriber: Cell<bool>,
    /// The downloads that the queue last waited for.
    requested: RefCell<Needs>,
    /// The session that a `load` command is replacing. The queue is blocked until the new session
    /// opens.
    replaced_session: RefCell<Option<SessionHandle>>,
}

impl Inbox {
    pub(super) fn push(&self, command: Command, reply: Reply) {
        self.pending.borrow_mut().push_back((command, reply));
    }

    /// Executes queued commands until one has to wait for a load or seek.
    pub(super) fn process(&self, page: &ApiContext) {
        loop {
            let is_opening = self.replaced_session.borrow().as_ref() == Some(&page.session);
            if is_opening || page.session.player(Player::is_seeking) {
                return;
            }
            if let Some(reply) = self.in_progress.take() {
                reply(Ok(JsValue::UNDEFINED));
            }
            let next = self.pending.borrow_mut().pop_front();
            let Some((command, reply)) = next else { return };
            let needs = needs(&command, &page.session);
            if !needs.are_met() {
                self.pending.borrow_mut().push_front((command, reply));
                return self.wait_for(needs, page);
            }
            *self.replaced_session.borrow_mut() = command.opens_run().then(|| page.session.clone());
            match page.execute(command) {
                Ok(value) if value.is_undefined() => self.in_progress.set(Some(reply)),
                result => {
                    // A failed `load` command leaves the current session in place.
                    self.replaced_session.take();
                    reply(result);
                }
            }
        }
    }

    /// Fails every unfinished command, because the user has left the simulator.
    pub(super) fn reject_all(&self) {
        let queued = self.pending.take().into_iter().map(|(_, reply)| reply);
        for reply in self.in_progress.take().into_iter().chain(queued) {
            let text = "the run was closed before the command completed".to_owned();
            reply(Err(js_error(CommandError { code: "failed", text })));
        }
    }

    /// Starts the downloads, and resumes the queue afterward.
    fn wait_for(&self, needs: Needs, page: &ApiContext) {
        if self.requested.replace(needs.clone()) != needs {
            let rerender = page.rerender.clone();
            spawn_local(async move {
                needs.load().await;
                rerender.force_update();
            });
        }
    }
}

/// The downloads that a command waits for. `load` includes the codec, so that a call to `link` can
/// follow at once.
fn needs(command: &Command, session: &SessionHandle) -> Needs {
    let codec_for = |scenario: &Scenario| match usable_link(scenario, LinkUse::Replay) {
        Err(NoLink::NeedsCodec) => Needs::codec(),
        _ => Needs::default(),
    };
    match command {
        Command::Link => codec_for(&session.player(Player::scenario)),
        Command::Load(scenario) => codec_for(scenario),
        Command::LoadText(text) => {
            let protocols = Needs::scenario(text);
            if !protocols.are_met() || compressed::is_installed() {
                return protocols;
            }
            // The command itself reports invalid text.
            decode(text, &[]).map_or_default(|it| codec_for(&it.scenario))
        }
        _ => Needs::default(),
    }
}
