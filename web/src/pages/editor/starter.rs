//! Chooses the code with which a lab step starts. A step's own starter code solves the steps before
//! it, so it is withheld while one of those is an unsolved item of a graded assignment.

use quorate_assignment::backup::keys::Kind;
use quorate_core::Language;
use quorate_guided_labs::Step;

use super::document::Document;
use super::lab_list::is_completed;
use crate::platform::browser::work_storage;
use crate::platform::deferred::UiChunk;

/// True if the student has opened an assignment. The editor must then load the homework's chunk,
/// which knows their format.
pub(super) fn has_assignments() -> bool {
    !work_storage::read_all(|key| key.space.is_none() && key.kind == Kind::Work).is_empty()
}

/// Returns the graded step that the starter code of `step` would give away, if any.
pub(super) fn unsolved_step_before(step: Step) -> Option<Step> {
    let assignments = UiChunk::Homework.get().map(|chunk| (chunk.graded_steps)())?;
    first_unsolved(step, &assignments, is_completed)
}

/// Returns the code that *Reset step* restores.
pub(super) fn starter(step: Step, language: Language) -> String {
    unsolved_step_before(step).unwrap_or(step).starter(language)
}

/// Returns the student's code from an earlier step, with which `step` opens. It is normally that of
/// the previous step, because the starter code already contains the solutions of the others.
pub(super) fn earlier_code(step: Step) -> Option<String> {
    let first = unsolved_step_before(step).or(step.previous())?;
    let earlier = std::iter::successors(step.previous(), |step| step.previous());
    let mut earlier = earlier.take_while(|step| step.number() >= first.number());
    earlier.find_map(|step| Document::Step(step).saved_code())
}

/// `assignments` has the names of each graded assignment's steps.
fn first_unsolved(
    step: Step,
    assignments: &[Vec<String>],
    has_passed: impl Fn(Step) -> bool,
) -> Option<Step> {
    let has = |names: &[String], step: Step| names.contains(&step.to_string());
    let mut unsolved = None;
    for current in std::iter::successors(Some(step), |step| step.previous()) {
        let including = Vec::from_iter(assignments.iter().filter(|names| has(names, current)));
        if including.is_empty() {
            continue;
        }
        if current != step && !has_passed(current) {
            unsolved = Some(current);
        }
        // A teacher who starts an assignment here gives the class this step's starter code.
        let mut earlier = current.lab().steps().take(current.number() - 1);
        if !earlier.any(|earlier| including.iter().any(|names| has(names, earlier))) {
            break;
        }
    }
    unsolved
}

#[cfg(test)]
mod tests {
    use quorate_guided_labs::LABS;

    use super::*;

    #[test]
    fn starter_code_is_withheld_only_for_unsolved_graded_steps() {
        let lab = LABS.iter().find(|lab| lab.steps().len() >= 5).expect("a long lab");
        let step = |number| lab.step(number).expect("a step");
        let check = |opened,
                     assignments: &[&[usize]],
                     passed: &[usize],
                     expected: Option<usize>| {
            let names = |steps: &&[usize]| steps.iter().map(|it| step(*it).to_string()).collect();
            let names: Vec<Vec<String>> = assignments.iter().map(names).collect();
            let found = first_unsolved(step(opened), &names, |it| passed.contains(&it.number()));
            assert_eq!(found.map(Step::number), expected, "{opened} {assignments:?} {passed:?}");
        };
        check(3, &[], &[], None);
        check(1, &[&[1, 2]], &[], None);
        check(2, &[&[1]], &[], Some(1));
        check(5, &[&[1, 2]], &[], Some(1));
        check(5, &[&[1, 2]], &[1], Some(2));
        check(3, &[&[1, 2]], &[1, 2], None);
        check(3, &[&[1, 3]], &[2], Some(1));
        // The next assignment does not depend on an unfinished one, unless they overlap.
        check(4, &[&[1, 2, 3], &[4, 5]], &[], None);
        check(5, &[&[1, 2, 3], &[4, 5]], &[], Some(4));
        check(5, &[&[1, 2, 3], &[4, 5]], &[4], None);
        check(2, &[&[1, 2], &[2]], &[], Some(1));
    }
}
