//! The rules that handlers cite to explain an event.

use crate::StableHash;
use crate::effect::RuleFired;
use crate::text::{Argument, Phrase, Template, Text};

/// A named protocol rule and its source.
#[derive(PartialEq, Eq, Debug)]
pub struct RuleInfo {
    /// The name of the rule's `static` item, which is also its ID in traces.
    pub id: &'static str,
    /// The paper and section that define the rule.
    pub source: &'static str,
    /// The description that is shown when the rule fires.
    pub template: Template,
    /// The timeline marker, if any.
    pub mark: Option<Mark>,
    /// True if the rule is routine or follows from another one, so guided playback omits it.
    pub is_minor: bool,
    /// Why guided playback must keep the rule's sentences apart from others, if it must.
    pub stake: Option<Stake>,
}

impl RuleInfo {
    /// True if no other rule of the same instant may replace this rule's sentence.
    #[must_use]
    pub const fn is_essential(&self) -> bool {
        matches!(self.stake, Some(Stake::Adoption | Stake::Reversal))
            || matches!(self.mark, Some(Mark::Rollback | Mark::Fault))
    }
}

/// What a rule means for a contest between candidates, proposers or values.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stake {
    /// The node enters a contest.
    Candidacy,
    /// The node supports the sender of the message.
    Vote,
    /// The node chooses what to propose from the votes that others report.
    Adoption,
    /// The node discards or replaces what it had accepted, as in a truncation.
    Reversal,
}

/// A rule whose description has exactly `N` placeholders. Declared by [`rules!`](crate::rules).
#[derive(PartialEq, Eq, Debug)]
pub struct Rule<const N: usize>(RuleInfo);

impl<const N: usize> Rule<N> {
    /// Creates a rule. Use [`rules!`](crate::rules) instead of calling this directly.
    #[must_use]
    pub const fn new(
        id: &'static str,
        source: &'static str,
        phrase: &'static Phrase<N>,
        mark: Option<Mark>,
        (is_minor, stake): (bool, Option<Stake>),
    ) -> Self {
        Self(RuleInfo { id, source, template: *phrase.template(), mark, is_minor, stake })
    }

    /// Returns the rule's metadata, whose type does not depend on `N`.
    #[must_use]
    pub const fn info(&'static self) -> &'static RuleInfo {
        &self.0
    }

    /// Returns the description with its placeholders filled in.
    #[must_use]
    pub fn with(&'static self, arguments: [Argument; N]) -> Text {
        Text::new(&self.0.template, &arguments)
    }

    /// Creates a [`RuleFired`] record with the given arguments.
    #[must_use]
    pub fn fired(&'static self, arguments: [Argument; N]) -> RuleFired {
        RuleFired { rule: &self.0, text: self.with(arguments) }
    }
}

/// The kind of a timeline marker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum Mark {
    /// A node became leader.
    Election,
    /// A node became leader while another node still considered itself the leader.
    TwoLeaders,
    /// A value was committed.
    Commit,
    /// An operation that appeared complete was rejected or rolled back.
    Rollback,
    /// A fault was injected, or the user performed another action.
    Fault,
    /// An iteration of the cycle in a liveness counterexample started or finished.
    Iteration,
    /// A property was violated.
    Violation,
}

/// Declares a protocol's rules and lists them in `RULES`. Use it at most once per module.
///
/// Each entry has a name, placeholders, a source, an optional timeline marker, and a description.
/// `is minor` before the description sets [`RuleInfo::is_minor`], and `is candidacy`, `is vote`,
/// `is adoption` or `is reversal` sets [`RuleInfo::stake`].
///
/// To include rules that are declared elsewhere, list them first in brackets.
///
/// ```
/// quorate_core::rules! {
///     WINS(node, term) from "Raft §5.2" marks Election =
///         "{node} becomes leader for term {term}";
/// }
/// assert_eq!(WINS.info().source, "Raft §5.2");
/// ```
#[macro_export]
macro_rules! rules {
    (@is minor) => { (true, None) };
    (@is candidacy) => { (false, Some($crate::Stake::Candidacy)) };
    (@is vote) => { (false, Some($crate::Stake::Vote)) };
    (@is adoption) => { (false, Some($crate::Stake::Adoption)) };
    (@is reversal) => { (false, Some($crate::Stake::Reversal)) };
    (@is) => { (false, None) };
    ($([$($shared:path),+])? $(
        $(#[$attr:meta])*
        $name:ident $(($($parameter:ident),+))? from $source:literal $(marks $mark:ident)?
            $(is $class:ident)? = $english:literal $(| $plural:literal)? $(as $context:ident)?;
    )*) => {
        $(
            $(#[$attr])*
            #[doc = $english]
            #[doc = concat!("(", $source, ")")]
            #[allow(unreachable_pub, reason = "visibility depends on the calling module")]
            pub static $name:
                $crate::Rule<{ <[&str]>::len(&[$($(stringify!($parameter)),+)?]) }> = {
                let phrase =
                    $crate::phrase!($english $(| $plural)? $(as $context)? $($(, $parameter)+)?);
                #[allow(unused_mut, unused_assignments)]
                let mut mark = None;
                $(mark = Some($crate::Mark::$mark);)?
                let class = $crate::rules!(@is $($class)?);
                $crate::Rule::new(stringify!($name), $source, phrase, mark, class)
            };
        )*

        /// All rules, in declaration order.
        #[allow(dead_code, unreachable_pub, reason = "depends on the calling module")]
        pub static RULES: &[&$crate::RuleInfo] = &[$($($shared.info(),)+)? $($name.info()),*];
    };
}
