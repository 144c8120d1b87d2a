//! The description of a protocol: the data from which controls, legends and lists grow.

use std::ops::RangeInclusive;

use crate::effect::RuleFired;
use crate::preset::Preset;
use crate::text::{Argument, Phrase, Template, Text};
use crate::time::{MILLISECOND, Tick};

/// A protocol's description. Everything a page or a command shows of it comes from here.
#[derive(Debug)]
pub struct Meta {
    /// Identifier in links and commands: lower-case letters and hyphens, never changed.
    pub id: &'static str,
    /// Name.
    pub title: &'static Phrase<0>,
    /// The family, and so the crate, that the protocol belongs to.
    pub family: &'static str,
    /// One or two sentences on what it is for.
    pub summary: &'static Phrase<0>,
    /// Cluster sizes that make sense.
    pub nodes: RangeInclusive<u16>,
    /// The cluster size a new run starts with.
    pub nodes_default: u16,
    /// The transport that the protocol assumes.
    pub transport: Transport,
    /// The service that it offers to clients.
    pub service: Service,
    /// Whom a client sends each request to.
    pub addressees: Addressees,
    /// The conditions that a new run starts with.
    pub environment: Environment,
    /// Settings, in the order of [`Parameters`].
    pub parameters: &'static [Parameter],
    /// Kinds of message; [`Message::kind`](crate::Message::kind) indexes them. Append only.
    pub kinds: &'static [Kind],
    /// Which of them are heartbeats that are answered.
    pub heartbeats: &'static [Heartbeat],
    /// Kinds of timer; [`TimerCode::kind`] indexes them. Append only.
    pub timers: &'static [TimerInfo],
    /// The notices that it delivers beside commands;
    /// [`Delivered::Notice`](crate::Delivered::Notice) indexes them. Append only.
    pub notices: &'static [NoticeInfo],
    /// The orders that an operator may give; [`Order`](crate::Order) indexes them. Append only.
    pub orders: &'static [OrderInfo],
    /// Roles that a node can be in.
    pub roles: &'static [&'static Role],
    /// The rules that handlers may cite.
    pub rules: &'static [&'static RuleInfo],
    /// Ways to break the protocol, one rule each. Append only.
    pub bugs: &'static [Bug],
    /// Ready scenarios.
    pub presets: &'static [Preset],
    /// Figures that the protocol measures while it runs.
    pub figures: &'static [Figure],
    /// Common misconceptions, with their corrections.
    pub corrections: &'static [Correction],
    /// Where to read on.
    pub sources: &'static [&'static str],
}

/// The transport between nodes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Transport {
    /// Messages may be lost, duplicated and reordered.
    Datagram,
    /// First in, first out and reliable, until the connection breaks: then what was under way is
    /// gone, and both ends are told. Sending opens a new one, or is told to have failed.
    Stream,
    /// One send reaches everyone on the wire at the same moment; each receiver may miss it.
    Broadcast,
}

/// The service that a client may expect.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Service {
    /// Each request is answered; the client retries until it is.
    Answers,
    /// Each request is answered once for the whole run: all clients learn one decision.
    Decides,
    /// Requests are taken and never answered.
    Silent,
}

/// Whom a client sends each request to.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Addressees {
    /// One node, and another one if it sends the client there or does not answer. A client stays
    /// with a node that answers.
    One,
    /// All nodes at once.
    All,
}

/// A kind of news that a protocol delivers.
#[derive(Debug)]
pub struct NoticeInfo {
    /// Identifier in traces.
    pub id: &'static str,
    /// Name.
    pub label: &'static Phrase<0>,
}

/// Something that an operator may tell a node to do.
#[derive(Debug)]
pub struct OrderInfo {
    /// Identifier in links and traces.
    pub id: &'static str,
    /// Name.
    pub label: &'static Phrase<0>,
    /// True if it is about another node.
    pub names_node: bool,
}

/// Network, disk and workload of a new run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Environment {
    /// Least and most time a message travels.
    pub delay: (Tick, Tick),
    /// Least and most time until a disk write is durable.
    pub disk: (Tick, Tick),
    /// The number of clients.
    pub clients: u16,
    /// The pause between a client's requests; 0 for no requests of its own.
    pub workload: Tick,
}

/// A setting of a protocol: a number within a range, or one of several named choices.
#[derive(Debug)]
pub struct Parameter {
    /// Identifier in links and commands: lower-case letters and digits, never changed.
    pub id: &'static str,
    /// Name.
    pub label: &'static Phrase<0>,
    /// The unit.
    pub unit: Unit,
    /// Least and most value.
    pub range: RangeInclusive<u32>,
    /// Value in a new run.
    pub default: u32,
    /// Names of the values, from the least on; empty for a plain number.
    pub choices: &'static [Choice],
    /// True if a cluster keeps the value that it was started with: who is what in it, for example.
    pub is_fixed: bool,
}

impl Parameter {
    /// The same parameter, which cannot be changed while the cluster runs.
    #[must_use]
    pub const fn fixed(mut self) -> Self {
        self.is_fixed = true;
        self
    }

    /// A plain number.
    #[must_use]
    pub const fn count(
        id: &'static str,
        label: &'static Phrase<0>,
        range: RangeInclusive<u32>,
        default: u32,
    ) -> Self {
        Self { id, label, unit: Unit::Count, range, default, choices: &[], is_fixed: false }
    }

    /// A span of time in milliseconds.
    #[must_use]
    pub const fn milliseconds(
        id: &'static str,
        label: &'static Phrase<0>,
        range: RangeInclusive<u32>,
        default: u32,
    ) -> Self {
        Self { id, label, unit: Unit::Milliseconds, range, default, choices: &[], is_fixed: false }
    }

    /// One of several named values, counted from 0.
    #[must_use]
    pub const fn choice(
        id: &'static str,
        label: &'static Phrase<0>,
        choices: &'static [Choice],
        default: u32,
    ) -> Self {
        let last = (choices.len() as u32).saturating_sub(1);
        Self { id, label, unit: Unit::Choice, range: 0..=last, default, choices, is_fixed: false }
    }

    /// Yes (1) or no (0).
    #[must_use]
    pub const fn switch(id: &'static str, label: &'static Phrase<0>, on: bool) -> Self {
        let default = on as u32;
        Self { id, label, unit: Unit::Switch, range: 0..=1, default, choices: &[], is_fixed: false }
    }
}

/// Declares all parameters of a protocol, each under the name of its position. `PARAMETERS` lists
/// them all, once in a module.
///
/// ```
/// use quorate_proto::{Parameter, parameters, phrases};
///
/// phrases! { SIZE_LABEL = "Batch size", "批量"; PAUSE_LABEL = "Pause", "间隔"; }
/// parameters! {
///     SIZE = Parameter::count("size", &SIZE_LABEL, 1..=64, 8);
///     PAUSE = Parameter::milliseconds("pause", &PAUSE_LABEL, 0..=1_000, 50);
/// }
/// assert_eq!(PARAMETERS[PAUSE].id, "pause");
/// ```
#[macro_export]
macro_rules! parameters {
    ($($(#[$about:meta])* $name:ident = $parameter:expr;)*) => {
        #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason = "named as constants")]
        enum ParameterPosition { $($name),* }
        $(
            #[doc = concat!("Position in [`PARAMETERS`]: `", stringify!($name), "`.")]
            $(#[$about])*
            #[allow(unreachable_pub, reason = "the module around the macro decides who sees it")]
            pub const $name: usize = ParameterPosition::$name as usize;
        )*

        /// All parameters, in order.
        #[allow(unreachable_pub, reason = "the module around the macro decides who sees it")]
        pub static PARAMETERS: &[$crate::Parameter] = &[$($parameter),*];
    };
}

/// A named value of a [`Parameter`].
#[derive(Debug)]
pub struct Choice {
    /// Identifier in links and commands.
    pub id: &'static str,
    /// Name.
    pub label: &'static Phrase<0>,
}

/// The unit of a number.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Unit {
    /// Plain count.
    Count,
    /// Milliseconds.
    Milliseconds,
    /// Yes (1) or no (0).
    Switch,
    /// One of the choices.
    Choice,
}

/// Most parameters that a protocol may have.
pub const PARAMETERS_MAX: usize = 24;

/// The values of a protocol's parameters, in the order of [`Meta::parameters`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Parameters([u32; PARAMETERS_MAX]);

impl AsRef<Self> for Parameters {
    #[inline]
    fn as_ref(&self) -> &Self {
        self
    }
}

impl Parameters {
    /// The values that a new run starts with.
    #[must_use]
    pub fn defaults(meta: &Meta) -> Self {
        let mut values = [0; PARAMETERS_MAX];
        for (value, parameter) in values.iter_mut().zip(meta.parameters) {
            *value = parameter.default;
        }
        Self(values)
    }

    /// The value at this position; 0 for a position that no parameter has.
    #[must_use]
    #[inline]
    pub fn get(&self, index: usize) -> u32 {
        self.0.get(index).copied().unwrap_or(0)
    }

    /// The value of a parameter in milliseconds, as ticks.
    #[must_use]
    #[inline]
    pub fn span(&self, index: usize) -> Tick {
        Tick::from(self.get(index)) * MILLISECOND
    }

    /// Sets a value, moved into the parameter's range. Unknown positions are left alone.
    pub fn set(&mut self, meta: &Meta, index: usize, value: u32) {
        if let (Some(place), Some(parameter)) = (self.0.get_mut(index), meta.parameters.get(index))
        {
            *place = value.clamp(*parameter.range.start(), *parameter.range.end());
        }
    }
}

/// A kind of message.
#[derive(Debug)]
pub struct Kind {
    /// Identifier in links and traces.
    pub id: &'static str,
    /// Name.
    pub label: &'static Phrase<0>,
    /// The tone, which decides how it is drawn.
    pub tone: Tone,
}

/// A kind of message. Only [`kinds!`](crate::kinds!) makes one, together with its [`Kind`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct KindCode(usize);

impl KindCode {
    #[doc(hidden)]
    #[must_use]
    pub const fn declared_at(position: usize) -> Self {
        Self(position)
    }

    /// The position in [`Meta::kinds`].
    #[must_use]
    pub const fn position(self) -> usize {
        self.0
    }
}

/// Declares the kinds of a protocol's messages, for [`Message::kind`](crate::Message::kind): for
/// each the name of its code, its identifier, what it means, and its name. `KINDS` lists them
/// all, once in a module.
///
/// ```
/// use quorate_proto::{Tone, kinds, phrases};
///
/// phrases! { VOTE = "vote", "投票"; NEWS = "news", "新消息"; }
/// kinds! {
///     VOTE = "vote" Agree &VOTE;
///     NEWS = "news" Lead &NEWS;
/// }
/// let news = &KINDS[kind::NEWS.position()];
/// assert_eq!((news.id, news.tone), ("news", Tone::Lead));
/// ```
#[macro_export]
macro_rules! kinds {
    ($($name:ident = $id:literal $tone:ident $label:expr;)*) => {
        /// The codes of [`KINDS`].
        #[allow(dead_code, unreachable_pub, reason = "the module around the macro decides")]
        pub mod kind {
            #[allow(
                non_camel_case_types,
                clippy::upper_case_acronyms,
                clippy::enum_variant_names,
                reason = "named as constants"
            )]
            enum Position { $($name),* }
            $(
                #[doc = concat!("Messages of kind `", $id, "`.")]
                pub const $name: $crate::KindCode =
                    $crate::KindCode::declared_at(Position::$name as usize);
            )*
        }

        /// All kinds of messages, in order.
        #[allow(unreachable_pub, reason = "the module around the macro decides who sees it")]
        pub static KINDS: &[$crate::Kind] =
            &[$($crate::Kind { id: $id, label: $label, tone: $crate::Tone::$tone }),*];
    };
}

/// A kind of message that only says that its sender is there, and is answered. Readers see both or
/// neither.
#[derive(Debug)]
pub struct Heartbeat {
    /// Identifier of the kind.
    pub kind: &'static str,
    /// Identifier of the kind that answers it if there is no news. Other messages may be answered
    /// by the same kind.
    pub answer: &'static str,
}

/// A kind of timer.
#[derive(Debug)]
pub struct TimerInfo {
    /// Identifier in links and traces.
    pub id: &'static str,
    /// Name.
    pub label: &'static Phrase<0>,
    /// True if there is one for each other node, named by its index.
    pub per_node: bool,
}

/// Declares the timers of a protocol: for each its identifier and its name. One that names a node
/// is there for each other node. `TIMERS` lists them all, once in a module.
///
/// ```
/// use quorate_proto::{NodeId, TimerKind, phrases, timers};
///
/// phrases! { NEXT = "next round", "下一轮"; SUSPECT = "suspicion", "怀疑期限"; }
/// timers! {
///     /// What a member waits for.
///     pub enum Timer {
///         /// The next round.
///         Round = "round" &NEXT;
///         /// A suspect has had its time to contradict.
///         Suspicion(member) = "suspicion" &SUSPECT;
///     }
/// }
/// let timer = Timer::Suspicion(NodeId::new(2));
/// assert_eq!(Timer::from_code(timer.code()), Some(timer));
/// assert_eq!(TIMERS.iter().map(|timer| timer.per_node).collect::<Vec<_>>(), [false, true]);
/// ```
#[macro_export]
macro_rules! timers {
    (
        $(#[$about:meta])*
        $visible:vis enum $timer:ident {
            $($(#[$each:meta])* $name:ident $(($node:ident))? = $id:literal $label:expr;)*
        }
    ) => {
        $(#[$about])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        $visible enum $timer {
            $($(#[$each])* $name $(($crate::timers!(@node $node)))?),*
        }

        impl $crate::TimerKind for $timer {
            fn code(self) -> $crate::TimerCode {
                enum Position { $($name),* }
                let (kind, node) = match self {
                    $(Self::$name $(($node))? => {
                        (Position::$name, $crate::timers!(@code $($node)?))
                    })*
                };
                $crate::TimerCode { kind: kind as u8, subject: node }
            }

            fn from_code(code: $crate::TimerCode) -> Option<Self> {
                let node = $crate::NodeId::new(code.subject);
                let all = [$(Self::$name $(($crate::timers!(@same node $node)))?),*];
                all.into_iter().find(|timer| timer.code() == code)
            }
        }

        /// All timers, in order.
        #[allow(unreachable_pub, reason = "the module around the macro decides who sees it")]
        pub static TIMERS: &[$crate::TimerInfo] = &[$($crate::TimerInfo {
            id: $id,
            label: $label,
            per_node: $crate::timers!(@per_node $($node)?),
        }),*];
    };
    (@node $node:ident) => { $crate::NodeId };
    (@same $value:ident $node:ident) => { $value };
    (@code) => { 0 };
    (@code $node:ident) => { $node.code() };
    (@per_node) => { false };
    (@per_node $node:ident) => { true };
}

/// Names one timer of a node: its kind and, where there is one per peer or slot, which.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct TimerCode {
    /// Index into [`Meta::timers`].
    pub kind: u8,
    /// Which of that kind; 0 where there is only one.
    pub subject: u16,
}

/// Meaning, from which the page derives colour, glyph and line style.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Tone {
    /// Nothing special.
    Neutral,
    /// Leads, or carries what the leader says.
    Lead,
    /// Asks, campaigns, is in doubt.
    Ask,
    /// Agrees, acknowledges, is settled.
    Agree,
    /// Refuses.
    Refuse,
    /// Keeps alive.
    Beat,
    /// Repairs.
    Repair,
    /// Is broken or down.
    Down,
}

/// The outline of a node: a role is told by shape and word, never by colour alone.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Shape {
    /// One plain ring.
    Ring,
    /// A double ring.
    DoubleRing,
    /// A dashed ring.
    DashedRing,
    /// A filled disc.
    Disc,
    /// A dotted ring.
    DottedRing,
}

/// A role that a node can be in.
#[derive(PartialEq, Eq, Debug)]
pub struct Role {
    /// Identifier in traces.
    pub id: &'static str,
    /// Name.
    pub label: &'static Phrase<0>,
    /// Outline.
    pub shape: Shape,
    /// Meaning.
    pub tone: Tone,
}

impl Role {
    /// A role with all that is shown of it.
    #[must_use]
    pub const fn new(
        id: &'static str,
        label: &'static Phrase<0>,
        shape: Shape,
        tone: Tone,
    ) -> Self {
        Self { id, label, shape, tone }
    }
}

/// A numbered rule of a protocol and where it is written.
#[derive(PartialEq, Eq, Debug)]
pub struct RuleInfo {
    /// The name it was declared under: its identifier in traces.
    pub id: &'static str,
    /// Paper and section.
    pub source: &'static str,
    /// The sentence that says what happened by this rule.
    pub template: Template,
    /// The mark that it leaves on the time line, if any.
    pub mark: Option<Mark>,
}

/// A rule that takes exactly `N` arguments; declared by [`rules!`](crate::rules).
#[derive(PartialEq, Eq, Debug)]
pub struct Rule<const N: usize>(RuleInfo);

impl<const N: usize> Rule<N> {
    /// Declares a rule. Meant for the macro.
    #[must_use]
    pub const fn new(
        id: &'static str,
        source: &'static str,
        phrase: Phrase<N>,
        mark: Option<Mark>,
    ) -> Self {
        Self(RuleInfo { id, source, template: phrase.into_template(), mark })
    }

    /// The rule without the count of its arguments.
    #[must_use]
    pub const fn info(&'static self) -> &'static RuleInfo {
        &self.0
    }

    /// The sentence with its holes filled.
    #[must_use]
    pub fn say(&'static self, arguments: [Argument; N]) -> Text {
        Text::new(&self.0.template, &arguments)
    }

    /// The rule as it fired.
    #[must_use]
    pub fn fired(&'static self, arguments: [Argument; N]) -> RuleFired {
        RuleFired { rule: &self.0, text: self.say(arguments) }
    }
}

/// A kind of event that stands out on the time line.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Mark {
    /// Somebody begins to lead.
    Election,
    /// Somebody begins to lead while another one still takes itself for the leader.
    TwoLeaders,
    /// Something became final.
    Commit,
    /// Something that looked done is refused or taken back.
    Setback,
    /// A fault or another act of the visitor.
    Fault,
    /// A loop begins, or comes round.
    Turn,
    /// A property was violated.
    Broken,
}

/// Declares rules: a name, its holes, its source, an optional mark, then the words in English and
/// in Chinese. `RULES` lists them all, once in a module. Rules that are shared with another
/// protocol, and declared elsewhere, are listed first, in brackets.
///
/// ```
/// quorate_proto::rules! {
///     WINS(node, term) from "Raft §5.2" marks Election =
///         "{node} leads term {term}", "{node} 在任期 {term} 中当选";
/// }
/// assert_eq!(WINS.info().source, "Raft §5.2");
/// ```
#[macro_export]
macro_rules! rules {
    ($([$($shared:path),+])? $(
        $(#[$about:meta])*
        $name:ident $(($($parameter:ident),+))? from $source:literal $(marks $mark:ident)?
            = $english:literal, $chinese:literal;
    )*) => {
        $(
            $(#[$about])*
            #[doc = $english]
            #[doc = concat!("(", $source, ")")]
            #[allow(unreachable_pub, reason = "the module around the macro decides who sees it")]
            pub static $name: $crate::Rule<{ $crate::count!($($($parameter)+)?) }> = {
                const PHRASE: $crate::Phrase<{ $crate::count!($($($parameter)+)?) }> =
                    $crate::Phrase::new($crate::parts!(($($($parameter)+)?) $english, $chinese));
                #[allow(unused_mut, unused_assignments)]
                let mut mark = None;
                $(mark = Some($crate::Mark::$mark);)?
                $crate::Rule::new(stringify!($name), $source, PHRASE, mark)
            };
        )*

        /// All of these rules, in order.
        #[allow(dead_code, unreachable_pub, reason = "the module around the macro decides")]
        pub static RULES: &[&$crate::RuleInfo] = &[$($($shared.info(),)+)? $($name.info()),*];
    };
}

/// A way to break a protocol: one rule, taken out at one place.
#[derive(Debug)]
pub struct Bug {
    /// Identifier in links and commands, such as `r1`.
    pub id: &'static str,
    /// The behaviour of the broken implementation.
    pub description: &'static Phrase<0>,
    /// Identifiers of the properties that it breaks.
    pub breaks: &'static [&'static str],
    /// A scenario in script form that shows it; with the bug off, the same script is safe.
    pub script: &'static str,
    /// Where the bug was found or described.
    pub source: &'static str,
}

/// Declares all bugs of a protocol: for each the name of its position, its identifier, the
/// properties that it breaks and where it was found, then what the broken implementation does, in
/// English and in Chinese. The script that shows it is `scripts/ID.script` beside the module.
/// `BUGS` lists them all, once in a module.
///
/// ```text
/// quorate_proto::bugs! {
///     FORGETS_VOTE = "r2" breaks ["ElectionSafety"] from "Raft Figure 2":
///         "A server forgets whom it voted for.", "服务器忘记自己投过谁。";
/// }
/// ```
#[macro_export]
macro_rules! bugs {
    (
        $($name:ident = $id:literal breaks [$($property:literal),+] from $source:literal:
            $english:literal, $chinese:literal;)*
    ) => {
        #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason = "named as constants")]
        enum BugPosition { $($name),* }
        $(
            #[doc = concat!("Position of bug ", $id, " in [`Meta::bugs`]. ", $english)]
            #[allow(unreachable_pub, reason = "the module around the macro decides who sees it")]
            pub const $name: usize = BugPosition::$name as usize;
        )*

        /// All of these bugs, in order.
        static BUGS: &[$crate::Bug] = &[$($crate::Bug {
            id: $id,
            description: $crate::phrase!($english, $chinese),
            breaks: &[$($property),+],
            script: $crate::script!(concat!("scripts/", $id, ".script")),
            source: $source,
        }),*];
    };
}

/// Which bugs are switched on: bit `k` stands for [`Meta::bugs`]`[k]`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Bugs(pub u64);

impl Bugs {
    /// True if bug `index` is on.
    #[must_use]
    pub const fn contains(self, index: usize) -> bool {
        index < 64 && self.0 >> index & 1 == 1
    }

    /// The same with bug `index` switched.
    #[must_use]
    pub const fn with(self, index: usize, on: bool) -> Self {
        if index >= 64 {
            return self;
        }
        let bit = 1 << index;
        Self(if on { self.0 | bit } else { self.0 & !bit })
    }

    /// True if the protocol runs as its authors meant it.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }
}

/// Something that lecture notes and articles often get wrong.
#[derive(Debug)]
pub struct Correction {
    /// The misconception.
    pub claim: &'static Phrase<0>,
    /// The correction.
    pub fact: &'static Phrase<0>,
}

/// Declares what is often told of a protocol and is not so: for each the claim, then what is true,
/// in English and in Chinese. `CORRECTIONS` lists them all, once in a module.
#[macro_export]
macro_rules! corrections {
    ($($english:literal, $chinese:literal => $english_fact:literal, $chinese_fact:literal;)*) => {
        /// All of them, in order.
        static CORRECTIONS: &[$crate::Correction] = &[$($crate::Correction {
            claim: $crate::phrase!($english, $chinese),
            fact: $crate::phrase!($english_fact, $chinese_fact),
        }),*];
    };
}

/// A figure that a protocol measures while it runs.
#[derive(Debug)]
pub struct Figure {
    /// Identifier in traces.
    pub id: &'static str,
    /// Name.
    pub label: &'static Phrase<0>,
    /// The unit.
    pub unit: FigureUnit,
}

/// The unit of a [`Figure`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum FigureUnit {
    /// A share of the whole, shown in percent.
    Share,
    /// A plain or fractional number.
    Number,
}
