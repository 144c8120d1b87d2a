//! The names of the functions and fields that have a meaning in every script.

/// The field of `this` that survives a crash.
pub(crate) const DISK_FIELD: &str = "disk";
/// The field that contains the message type.
pub(crate) const TYPE_FIELD: &str = "type";
/// The function that describes a script's diagrams.
pub(crate) const DIAGRAMS_FUNCTION: &str = "diagrams";
/// The function that explains a request or a setting that does not do what it says.
pub(crate) const WARNING_FUNCTION: &str = "input_warning";

/// The names of the API's functions and handlers.
pub const API_FUNCTIONS: &[&str] = &[
    "on_start",
    "on_message",
    "on_timer",
    "on_request",
    "on_disconnect",
    "me",
    "node_count",
    "peers",
    "majority",
    "name",
    "now",
    "setting",
    "send",
    "broadcast",
    "set_timer",
    "cancel_timer",
    "reply",
    "redirect",
    "reject",
    "execute",
    "deliver",
    "decide",
    "random",
    "pick",
    "print",
    "assert",
    "filled",
    "common_prefix",
    "requests",
    "replies",
];

/// The names of the optional functions and handlers. `PROTOCOL` must enable most of them.
pub const OPTIONAL_FUNCTIONS: &[&str] = &[
    "bug",
    "rule",
    "ask",
    "on_answer",
    "on_command",
    "refuse",
    "initial",
    "input_warning",
    "diagrams",
    "events",
    "state_at",
    "messages",
    "true_time",
    "local_time",
    "selection",
    "prompt",
    "not_applicable",
];

/// An event handler that a script can define.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Handler {
    Start,
    Message,
    Timer,
    Request,
    Disconnect,
    /// Only a script that enables prompts has this handler, so it is not in [`Self::ALL`].
    Answer,
    /// Likewise for a script that declares commands.
    Command,
}

impl Handler {
    pub(crate) const ALL: [Self; 5] =
        [Self::Start, Self::Message, Self::Timer, Self::Request, Self::Disconnect];

    /// The function's name and parameters.
    pub(crate) const fn signature(self) -> (&'static str, &'static [&'static str]) {
        match self {
            Self::Start => ("on_start", &[]),
            Self::Message => ("on_message", &["from", "msg"]),
            Self::Timer => ("on_timer", &["name"]),
            Self::Request => ("on_request", &["request"]),
            Self::Disconnect => ("on_disconnect", &["peer"]),
            Self::Answer => ("on_answer", &["subject", "index"]),
            Self::Command => ("on_command", &["command"]),
        }
    }
}
