//! The commands that a script declares. The toolbar, the menus and the inspector share one form.

use std::cell::RefCell;
use std::ops::RangeInclusive;
use std::rc::Rc;

use quorate_core::meta::{COMMAND_ARGUMENTS_MAX, CommandForm, InputInfo, Receiver};
use quorate_core::{
    AdminCommand, AdminCommandInfo, Language, NodeId, PooledString, Status, Text, text, tr,
};
use quorate_lesson::Limits;
use quorate_player::{Mode, Session};
use quorate_simulator::{Action, Setup};
use web_sys::{Element, HtmlInputElement};
use yew::{
    Callback, Html, InputEvent, KeyboardEvent, Properties, TargetCast, classes, component, hook,
    html, use_force_update, use_mut_ref,
};

use super::{ActionItem, endpoint_options, parse_endpoint};
use crate::session::SessionHandle;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, MenuTarget, Notice};
use crate::widgets::{Icon, Select, SubmitButton, icon};

/// A declared command, and its node unless the user selects one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DeclaredCommand {
    kind: u8,
    node: Option<NodeId>,
    /// The node that is selected at first: the one that received the run's first such command.
    usual_node: Option<NodeId>,
    pub(crate) info: &'static AdminCommandInfo,
    form: &'static CommandForm,
}

impl PartialEq for DeclaredCommand {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.info, other.info)
            && (self.node, self.usual_node) == (other.node, other.usual_node)
    }
}

impl DeclaredCommand {
    /// Returns `None` if there is no such command, or if `node` does not handle it.
    pub(crate) fn new(session: &Session, kind: u8, node: Option<NodeId>) -> Option<Self> {
        let info = session.meta().admin_commands.get(usize::from(kind))?;
        let form = info.form?;
        let usual_node =
            session.timeline().branch().actions().iter().find_map(|it| match it.action {
                Action::AdminCommand { node, command } if command.kind == kind => Some(node),
                _ => None,
            });
        let command = Self { kind, node, usual_node, info, form };
        let Receiver::Only(only) = form.receiver else { return Some(command) };
        node.is_none_or(|it| it == only).then_some(Self { node: Some(only), ..command })
    }

    /// The commands that the limits allow, either of one running node or of the whole cluster.
    pub(crate) fn all(
        session: &Session,
        node: Option<NodeId>,
        limits: Option<&Limits>,
    ) -> Vec<Self> {
        let is_running = node.is_none_or(|it| session.status(it) == Status::Up);
        let kinds = (0..session.meta().admin_commands.len() as u8).filter(|_| is_running);
        let commands = kinds.filter_map(|kind| Self::new(session, kind, node));
        commands.filter(|it| it.is_allowed(limits)).collect()
    }

    pub(super) fn is_allowed(self, limits: Option<&Limits>) -> bool {
        let command = AdminCommand::new(self.kind, None);
        let action = Action::AdminCommand { node: NodeId::new(0), command };
        let item = ActionItem::new(self.icon(), self.info.label, action);
        ActionItem { is_unsafe: self.info.is_unsafe, ..item }.is_allowed(limits)
    }

    /// The title of the command's dialog.
    pub(crate) fn title(self) -> Text {
        let command = PooledString::nested(self.info.description());
        self.node.map_or(self.info.description(), |node| text!("{node}: {command}"))
    }

    /// Common verbs have their own icons.
    pub(crate) fn icon(self) -> Icon {
        match self.info.id {
            _ if self.info.is_unsafe => Icon::Warning,
            "lookup" | "read" | "get" => Icon::Search,
            "join" | "add" | "increment" => Icon::Plus,
            "leave" | "remove" | "decrement" => Icon::Minus,
            _ if self.form.peer.is_some() => Icon::Request,
            _ => Icon::Terminal,
        }
    }

    /// True if there is anything to enter.
    pub(crate) const fn has_fields(self) -> bool {
        self.node.is_none() || self.form.peer.is_some() || !self.form.arguments.is_empty()
    }

    /// Opens the command's form at a position, or issues the command if it has no fields.
    pub(crate) fn open(self, sim: &SimulatorContext, at: [i32; 2]) {
        if self.has_fields() {
            sim.app.dispatch(AppAction::OpenMenu(MenuTarget::Command(self.kind, self.node), at));
        } else {
            let error = self.issue(&Draft::default(), &sim.session);
            sim.app.dispatch(AppAction::SetNotice(error.map(Notice::Text)));
        }
    }

    /// Applies the command, or returns the reason why the run stays unchanged.
    fn issue(self, draft: &Draft, session: &SessionHandle) -> Option<Text> {
        let setup = session.read(|session| *session.world().setup());
        let (node, peer) = draft.nodes(self, &setup);
        let mut command = AdminCommand::new(self.kind, self.form.peer.map(|_| peer));
        for (index, input) in self.form.arguments.iter().enumerate() {
            let range = setup.input_range(input);
            match input.parse(draft.text(self, index, &setup).trim()) {
                Some(value) if range.contains(&value) => command.values[index] = value,
                _ => return Some(range_error(&range)),
            }
        }
        // The user may have stepped back to before the nodes started.
        if session.now().clock == 0 && session.mode() != Mode::Lesson {
            session.seek(0);
        }
        let action = Action::AdminCommand { node, command };
        let reason = session.player(|it| it.no_effect_reason(session.side(), &action));
        if reason.is_none() {
            session.act(action);
        }
        reason
    }
}

/// The error for a number outside its range.
pub(crate) fn range_error(range: &RangeInclusive<i32>) -> Text {
    let (least, most) = (i64::from(*range.start()), i64::from(*range.end()));
    text!("Enter an integer from {least} to {most}.")
}

/// The options of a drop-down list for a choice.
pub(crate) fn choice_options(input: &InputInfo, language: Language) -> Vec<(String, String)> {
    let choices = input.choices().iter();
    choices.map(|it| (it.id.to_owned(), it.label.as_str(language).to_owned())).collect()
}

/// The user's input, which outlives a restart. `None` stands for the default.
#[derive(Clone, Default)]
struct Draft {
    node: Option<NodeId>,
    peer: Option<NodeId>,
    texts: [Option<String>; COMMAND_ARGUMENTS_MAX],
    /// Why the last attempt was rejected.
    error: Option<Text>,
}

impl Draft {
    /// The receiver and its peer, within the current cluster.
    fn nodes(&self, command: DeclaredCommand, setup: &Setup) -> (NodeId, NodeId) {
        let exists = |it: &NodeId| it.index() < setup.nodes.into();
        let node = command
            .node
            .or(self.node.or(command.usual_node).filter(exists))
            .unwrap_or(NodeId::new(0));
        let first_other = NodeId::new(u16::from(node.index() == 0 && setup.nodes > 1));
        (node, self.peer.filter(|it| exists(it) && *it != node).unwrap_or(first_other))
    }

    fn text(&self, command: DeclaredCommand, index: usize, setup: &Setup) -> String {
        let input = &command.form.arguments[index];
        let default = || input.format(setup.input_default(input, self.nodes(command, setup).0));
        self.texts[index].clone().unwrap_or_else(default)
    }
}

/// Changes the latest draft, because a busy page may not render between two inputs.
type Edit = Callback<Box<dyn FnOnce(&mut Draft)>>;

#[derive(Properties, PartialEq)]
pub(crate) struct CommandEntryProps {
    pub(crate) command: DeclaredCommand,
    /// Called after the command is issued. A form that has it is a dialog, and ends in its button.
    #[prop_or_default]
    pub(crate) onsent: Option<Callback<()>>,
}

/// A command's button and fields. Enter in any field issues the command.
#[component]
pub(crate) fn CommandEntry(props: &CommandEntryProps) -> Html {
    let (sim, command) = (use_simulator(), props.command);
    let (stored, edit) = use_command_draft();
    let draft = stored.borrow().clone();
    let is_dialog = props.onsent.is_some();

    let onsubmit = {
        let (session, edit, onsent) = (sim.session.clone(), edit.clone(), props.onsent.clone());
        Callback::from(move |()| {
            let draft = stored.borrow().clone();
            let error = command.issue(&draft, &session);
            edit.emit(Box::new(move |draft| draft.error = error));
            if let (Some(onsent), None) = (&onsent, error) {
                onsent.emit(());
            }
        })
    };
    let onkeydown = submit_from_select(onsubmit.clone());
    // Outside a dialog, the error covers the picture. An empty edit clears it when the user leaves.
    let onfocusout = if draft.error.is_some() && !is_dialog {
        Some(edit.reform(|_| -> Box<dyn FnOnce(&mut Draft)> { Box::new(|_| ()) }))
    } else {
        None
    };

    let label = command.info.description().render(sim.language());
    let button = html! {
        <SubmitButton {onsubmit}
            class={if is_dialog { "button is-primary" } else { "button tool command-name" }}>
            { icon(command.icon()) }<span>{ &label }</span>
        </SubmitButton>
    };
    let (before, after) = if is_dialog { (None, Some(button)) } else { (Some(button), None) };
    html! {
        <form class={classes!("command", (!is_dialog).then_some("is-inline"))}
            aria-label={label} {onkeydown} {onfocusout}>
            { before }
            if command.has_fields() {
                <span class="command-fields">
                    { argument_fields(&sim, command, &draft, &edit) }
                    { node_fields(&sim, command, &draft, &edit) }
                </span>
            }
            if let Some(error) = draft.error {
                <p class="note is-error" role="alert">{ error.render(sim.language()) }</p>
            }
            { after }
        </form>
    }
}

/// Returns the latest draft, and a callback that changes it. Every change first clears the error.
#[hook]
fn use_command_draft() -> (Rc<RefCell<Draft>>, Edit) {
    let stored = use_mut_ref(Draft::default);
    let rerender = use_force_update();
    let edit = {
        let stored = stored.clone();
        Callback::from(move |change: Box<dyn FnOnce(&mut Draft)>| {
            stored.borrow_mut().error = None;
            change(&mut stored.borrow_mut());
            rerender.force_update();
        })
    };
    (stored, edit)
}

/// Makes Enter in a drop-down list submit its form, which not every browser does.
fn submit_from_select(submit: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let target = event.target_dyn_into::<Element>();
        if event.key() == "Enter" && target.is_some_and(|target| target.tag_name() == "SELECT") {
            event.prevent_default();
            submit.emit(());
        }
    })
}

fn argument_fields(
    sim: &SimulatorContext,
    command: DeclaredCommand,
    draft: &Draft,
    edit: &Edit,
) -> Html {
    let setup = sim.session.read(|session| *session.world().setup());
    let fields = command.form.arguments.iter().enumerate().map(|(index, input)| {
        let (label, value) = (sim.tr(input.label), draft.text(command, index, &setup));
        let edit = edit.clone();
        let onchange = Callback::from(move |text: String| {
            edit.emit(Box::new(move |draft| draft.texts[index] = Some(text)));
        });
        if !input.choices().is_empty() {
            let options = choice_options(input, sim.language());
            return html! {
                <label>{ label }<Select {label} {options} {value} {onchange} /></label>
            };
        }
        let range = setup.input_range(input);
        let is_invalid = !input.parse(value.trim()).is_some_and(|it| range.contains(&it));
        let digits = input.format(*range.start()).len().max(input.format(*range.end()).len());
        let oninput = onchange.reform(|event: InputEvent| {
            event.target_dyn_into::<HtmlInputElement>().map_or_default(|it| it.value())
        });
        html! {
            <label>
                { label }
                <input type="text" inputmode={(*range.start() >= 0).then_some("numeric")} {value}
                    {oninput} data-digits={digits.clamp(2, 5).to_string()} maxlength="12"
                    autocomplete="off" aria-invalid={is_invalid.to_string()}
                    title={range_error(&range).render(sim.language())} />
            </label>
        }
    });
    fields.collect()
}

fn node_fields(
    sim: &SimulatorContext,
    command: DeclaredCommand,
    draft: &Draft,
    edit: &Edit,
) -> Html {
    let (node, peer) = sim.session.read(|session| draft.nodes(command, session.world().setup()));
    let field = |label: &'static str, is_peer: bool| {
        let mut options = endpoint_options(sim, None);
        options.retain(|(id, _)| !is_peer || parse_endpoint(id) != Some(node));
        let edit = edit.clone();
        let onchange = Callback::from(move |id: String| {
            edit.emit(Box::new(move |draft| match parse_endpoint(&id) {
                chosen if is_peer => draft.peer = chosen,
                // Selecting the peer reverses the direction, which is how a reply is entered.
                chosen if chosen == Some(peer) => (draft.node, draft.peer) = (chosen, Some(node)),
                chosen => (draft.node, draft.peer) = (chosen, Some(peer)),
            }));
        });
        // A list of nodes needs no visible label that just says so.
        let text = (label != tr!(sim, "node")).then_some(label);
        let value = if is_peer { peer } else { node }.to_string();
        html! { <label>{ text }<Select {label} {options} {value} {onchange} /></label> }
    };
    html! {
        <>
            if let (Receiver::Any(label), None) = (command.form.receiver, command.node) {
                { field(sim.tr(label), false) }
            }
            { command.form.peer.map(|label| field(sim.tr(label), true)) }
        </>
    }
}

/// Opens a run of a script with ring IDs and commands. `scenario` follows the protocol's name.
#[cfg(test)]
pub(crate) fn ring_session(scenario: &str) -> Session {
    const CODE: &str = r#"
        fn on_start() { this.found = 0; }
        fn on_command(command) {
            if command.key == 13 { refuse("unlucky"); }
            this.found += 1;
        }
        fn last() { setting("size") - 1 }
        fn first_id(node) { node }
        const PROTOCOL = #{
            settings: #{ size: #{ value: 64, min: 4, max: 64, fixed: true } },
            initial: [#{ id: "ids", text: "ID", max: "last", value: "first_id", distinct: true }],
            commands: [
                #{ id: "find", text: "Find", node: "from", peer: "via",
                   arguments: [#{ id: "key", text: "key", max: "last", value: 54 }] },
                #{ id: "reset", text: "Reset", node: 1, "unsafe": true },
            ],
        };"#;
    quorate_custom_protocol::install();
    let text = format!("custom {scenario}\n{}\n{CODE}", quorate_scenario::custom::CODE_MARKER);
    Session::open(quorate_scenario::decode(&text, &[]).expect("the script is valid").scenario)
}

#[cfg(test)]
mod tests {
    use quorate_lesson::ActionKind;
    use quorate_simulator::Group;

    use quorate_player::{Command, Player, Target};

    use super::*;

    /// Issues the first command, and returns the error or else the run's script.
    fn find(session: &SessionHandle, key: &str) -> Result<String, String> {
        let command = session.read(|it| DeclaredCommand::all(it, None, None))[0];
        let draft = Draft { texts: [Some(key.to_owned()), None, None, None], ..Draft::default() };
        match command.issue(&draft, session) {
            Some(error) => Err(error.render(Language::English)),
            None => Ok(quorate_scenario::link(&session.player(Player::scenario))),
        }
    }

    #[test]
    fn a_rejected_command_gives_its_reason_and_is_not_recorded() {
        let session = SessionHandle::new(Player::new(ring_session(""), None));
        for key in ["64", "-1", "", "x", "99999999999"] {
            assert_eq!(find(&session, key), Err("Enter an integer from 0 to 63.".to_owned()));
        }
        assert_eq!(find(&session, "13"), Err("unlucky".to_owned()));
        assert!(!session.read(Session::is_changed) && !session.player(Player::can_undo));
        session.act(Action::Crash(Group::one(NodeId::new(0))));
        assert_eq!(find(&session, "5"), Err("Not running: A".to_owned()));
    }

    #[test]
    fn a_command_works_before_the_nodes_start_and_with_manual_delivery() {
        for is_manual in [false, true] {
            let mut scenario = ring_session("").scenario();
            scenario.setup.is_manual = is_manual;
            let session = SessionHandle::new(Player::new(Session::open(scenario), None));
            (0..10).for_each(|_| session.send(Command::Seek(Target::PreviousEvent)));
            assert!(find(&session, " 5 ").is_ok_and(|link| link.contains("order.A.find.B.5")));
            let link = find(&session, "5").expect("the same command can be repeated");
            assert_eq!(link.matches("order.A.find.B.5").count(), 2, "{link}");
        }
    }

    #[test]
    fn commands_depend_on_the_node_and_the_limits() {
        let (session, mut limits) = (ring_session("\n0 crash C\n5 end"), Limits::default());
        let ids = |node: Option<u16>, limits: Option<&Limits>| -> Vec<_> {
            let commands = DeclaredCommand::all(&session, node.map(NodeId::new), limits);
            commands.iter().map(|it| it.info.id).collect()
        };
        assert_eq!(ids(Some(0), None), ["find"]);
        assert_eq!(ids(Some(1), None), ["find", "reset"]);
        assert!(ids(Some(2), None).is_empty(), "C has crashed");
        assert_eq!(ids(None, Some(&limits)), ["find"], "the other command is unsafe");
        limits.allow(ActionKind::AdminCommand, false);
        assert!(ids(None, Some(&limits)).is_empty());
    }
}
