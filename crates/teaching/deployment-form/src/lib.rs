//! # The form that edits a deployment
//!
//! The script is the only description of a comparison. [`Form::read`] takes from it the lines that
//! the fields can express, and keeps all others as they are. [`Form::apply`] makes one [`Edit`],
//! writes the script again, and reads the result. So a form always shows a script that runs.

mod cost;
mod design;
mod edit;
mod fault;
mod fields;
mod kept;
mod lines;
mod name;
mod placement;
mod read;
mod requests;
mod rows;
mod values;
mod vary;
mod write;

use std::rc::Rc;

use quorate_comparison::Curve;
use quorate_core::{AnyProtocol, Language, tr};
use quorate_scenario::{CurveScript, Position, ScenarioError};

pub use cost::CostOption;
use design::Design;
pub use edit::Edit;
pub use fault::{Fault, FaultKind};
pub use fields::RowFields;
pub use values::seconds;
pub use vary::Vary;

/// A script, and what the form shows of it.
#[derive(Clone)]
pub struct Form {
    curve: Rc<Curve>,
    design: Design,
    /// The design before the latest series of choices in *Vary*. Each choice starts from it, so
    /// that passing an option with the arrow keys does not move the replicas or remove the fault.
    before_vary: Option<Rc<Design>>,
    protocols: Vec<&'static dyn AnyProtocol>,
    language: Language,
}

/// The content of a field.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Field<T> {
    /// The form can change it.
    Value(T),
    /// It differs between the points.
    Varies,
    /// The script says more than the field can.
    InScript,
}

/// The reason why an edit changed nothing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Refusal {
    /// A sentence for the user.
    pub message: String,
    /// A similar edit that is valid.
    pub offer: Option<Edit>,
}

impl<S: Into<String>> From<S> for Refusal {
    fn from(message: S) -> Self {
        Self { message: message.into(), offer: None }
    }
}

impl<T> Field<T> {
    /// The value, if the form can change it.
    pub fn value(&self) -> Option<&T> {
        match self {
            Self::Value(value) => Some(value),
            Self::Varies | Self::InScript => None,
        }
    }

    fn edit(&mut self, language: Language) -> Result<&mut T, Refusal> {
        match self {
            Self::Value(value) => Ok(value),
            Self::Varies | Self::InScript => Err(set_in_script(language)),
        }
    }
}

fn set_in_script(language: Language) -> Refusal {
    tr!(language, "This is set in the script. Edit the script to change it.").into()
}

impl Form {
    /// Reads a script. `protocols` are the rows of a comparison without `vs`. Returns `None` if the
    /// script is invalid, or the form could not write it back with the same meaning.
    #[must_use]
    pub fn read(
        script: &str,
        protocols: &[&'static dyn AnyProtocol],
        language: Language,
    ) -> Option<Self> {
        Self::of_curve(curve(script, protocols, language).ok()?, protocols, language)
    }

    fn of_curve(
        curve: Curve,
        protocols: &[&'static dyn AnyProtocol],
        language: Language,
    ) -> Option<Self> {
        let design = read::design(&curve, protocols)?;
        let protocols = protocols.to_vec();
        Some(Self { curve: Rc::new(curve), design, before_vary: None, protocols, language })
    }

    /// Returns the form after an edit.
    ///
    /// # Errors
    /// Refuses an edit that gives no valid comparison, or changes the target of a kept line.
    pub fn apply(&self, edit: &Edit) -> Result<Self, Refusal> {
        let language = self.language;
        if !self.offers(edit) {
            return Err(set_in_script(language));
        }
        let is_choice = matches!(edit, Edit::Vary(_));
        let before = self.before_vary.as_deref().filter(|_| is_choice).unwrap_or(&self.design);
        let mut after = before.clone();
        after.apply(edit, &self.protocols, language)?;
        kept::check_targets(before, &after, language)?;

        let curve = curve(&after.script(), &self.protocols, language)
            .map_err(|reason| tr!(language, "Nothing was changed: {reason}."))?;
        let form = Self::of_curve(curve, &self.protocols, language)
            .ok_or_else(|| set_in_script(language))?;
        Ok(Self { before_vary: is_choice.then(|| Rc::new(before.clone())), ..form })
    }

    /// The script.
    #[must_use]
    pub fn script(&self) -> &str {
        &self.curve.source.script
    }

    /// What the script runs.
    #[must_use]
    pub fn curve(&self) -> &Curve {
        &self.curve
    }
}

fn curve(
    script: &str,
    protocols: &[&'static dyn AnyProtocol],
    language: Language,
) -> Result<Curve, String> {
    // A position would refer to a script that the user has not seen.
    let source = CurveScript::decode(script, protocols).map_err(|error| {
        ScenarioError { position: Position::EntireInput, ..error }.render(language)
    })?;
    Curve::new(source, protocols, language)
}
