//! The reference model. It knows students, attempts, questions and the teacher's last word on each,
//! and nothing of keys, rows or files.

use std::collections::{BTreeMap, BTreeSet};

/// The last two students are namesakes who never submit.
pub(super) const NAMES: [&str; 6] =
    ["Mei Lund", "Omar Reed", "Tess Vale", "Ivo Holt", "Wei Zhang", "Wei Zhang"];
pub(super) const CHOICES: usize = 3;

#[derive(Clone, Debug)]
pub(super) struct Question {
    /// The permanent identity, which the assignment's file does not show.
    pub(super) id: usize,
    pub(super) is_essay: bool,
    pub(super) wording: usize,
    /// The choice that is listed first.
    pub(super) first_choice: usize,
    pub(super) correct: usize,
    pub(super) points: usize,
}

/// The wording that the student saw, and the answer, by question.
pub(super) type Answers = BTreeMap<usize, (usize, Option<usize>)>;

#[derive(Clone, Debug)]
pub(super) struct Attempt {
    pub(super) author: usize,
    /// The ID in the link.
    pub(super) typed_id: String,
    /// True if the ID is wrong, and the teacher has not assigned the attempt.
    pub(super) is_stray: bool,
    pub(super) answers: Answers,
    pub(super) is_ignored: bool,
    pub(super) accepted_at: Option<usize>,
}

/// What the teacher decides about a student's attempt, or about the student if there is none.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum Act {
    Assign,
    Accept,
    Ignore,
    Score { question: usize, points: usize },
    Override(Option<usize>),
    Comment(String),
    AcceptVersion,
}

#[derive(Clone, Debug)]
pub(super) struct Decision {
    pub(super) student: usize,
    pub(super) attempt: Option<usize>,
    pub(super) act: Act,
}

/// The teacher's last word. It has several values if two graders disagree.
#[derive(Clone, Debug)]
struct Word<T> {
    values: BTreeSet<T>,
    time: usize,
    /// The questions at that time.
    seen: Vec<Question>,
}

impl<T: Ord + Clone> Word<T> {
    fn agreed(&self) -> Option<T> {
        self.values.first().filter(|_| self.values.len() == 1).cloned()
    }
}

/// The only situations in which the gradebook may ask for a review, although the model has a grade.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Review {
    /// No link has been read, so the files may be the wrong ones.
    NoSubmissions,
    /// An attempt with a wrong ID is the student's, or has the student's ID.
    StrayAttempt,
    AllAttemptsIgnored,
    /// The student has no attempt, but the LMS has had a grade.
    GradedInLms,
    /// The rosters no longer tell the student from another.
    ConfusedStudent,
    /// The student did not see the current wording of a question.
    UnseenQuestion,
    /// The assignment was edited after a score for a question that the student saw differently.
    ScoreBeforeEdit,
    /// The attempt lacks a question or has another wording, and the score was given for another
    /// attempt.
    ScoreForOtherAttempt,
    /// An answer has no score for the current points, and only an override settles the grade.
    UnscoredAnswer,
    /// There is an override about other work.
    OtherOverride,
}

/// What the gradebook may show for a student.
#[derive(Debug)]
pub(super) struct Expected {
    /// `None` if the grade must be withheld.
    pub(super) result: Option<(usize, String)>,
    /// The reasons for which the gradebook may withhold it.
    pub(super) reviews: Vec<Review>,
}

#[derive(Clone, Default, Debug)]
pub(super) struct Course {
    pub(super) questions: Vec<Question>,
    /// In the order of their creation.
    pub(super) attempts: Vec<Attempt>,
    /// Decisions at the same time are those of two graders.
    pub(super) time: usize,
    /// The last time at which anything but the points or the key changed.
    pub(super) edited_at: usize,
    /// The students whom the rosters no longer tell apart.
    pub(super) confused: BTreeSet<usize>,
    /// The students for whom the LMS has had a grade, which suggests work even without an attempt.
    pub(super) graded_in_lms: BTreeSet<usize>,
    /// By student, question and answer.
    scores: BTreeMap<(usize, usize, Option<usize>), Word<usize>>,
    /// The attempt in which each score was entered.
    scored_attempts: BTreeMap<(usize, usize, Option<usize>), usize>,
    overrides: BTreeMap<(usize, Option<usize>), Word<usize>>,
    comments: BTreeMap<usize, Word<String>>,
    /// When the teacher accepted the version of an attempt.
    accepted_versions: BTreeMap<usize, usize>,
    /// When the teacher first scored a student's answer to a question that had changed.
    doubtful_scores: BTreeMap<usize, usize>,
}

impl Course {
    pub(super) fn attempts_of(&self, student: usize) -> impl Iterator<Item = usize> {
        (0..self.attempts.len()).filter(move |index| self.attempts[*index].author == student)
    }

    pub(super) fn counted(&self, student: usize) -> Option<usize> {
        self.attempts_of(student).filter(|index| !self.attempts[*index].is_ignored).last()
    }

    pub(super) fn stray(&self, student: usize) -> Option<usize> {
        self.attempts_of(student).find(|index| self.attempts[*index].is_stray)
    }

    fn answer(&self, attempt: usize, question: usize) -> Option<usize> {
        self.attempts[attempt].answers.get(&question)?.1
    }

    fn has_seen(&self, attempt: usize, question: &Question) -> bool {
        let seen = self.attempts[attempt].answers.get(&question.id);
        seen.is_some_and(|(wording, _)| *wording == question.wording)
    }

    fn word<T: Ord + Clone>(&self, earlier: Option<&Word<T>>, value: T) -> Word<T> {
        let concurrent = earlier.filter(|word| word.time == self.time);
        let mut values = concurrent.map_or_default(|word| word.values.clone());
        values.insert(value);
        Word { values, time: self.time, seen: self.questions.clone() }
    }

    pub(super) fn decide(&mut self, &Decision { student, attempt, ref act }: &Decision) {
        match (act, attempt) {
            (Act::Assign, Some(attempt)) => self.attempts[attempt].is_stray = false,
            (Act::Accept, Some(attempt)) => {
                for other in Vec::from_iter(self.attempts_of(student)) {
                    self.attempts[other].is_ignored = other != attempt;
                    self.attempts[other].accepted_at = (other == attempt).then_some(self.time);
                }
            }
            (Act::Ignore, Some(attempt)) => self.attempts[attempt].is_ignored = true,
            (Act::AcceptVersion, Some(attempt)) => {
                self.accepted_versions.insert(attempt, self.time);
            }
            (&Act::Score { question, points }, Some(attempt)) => {
                if self.questions.iter().any(|it| it.id == question && !self.has_seen(attempt, it))
                {
                    self.doubtful_scores.entry(student).or_insert(self.time);
                }
                let key = (student, question, self.answer(attempt, question));
                self.scores.insert(key, self.word(self.scores.get(&key), points));
                self.scored_attempts.insert(key, attempt);
            }
            (&Act::Override(Some(points)), _) => {
                let key = (student, attempt);
                self.overrides.insert(key, self.word(self.overrides.get(&key), points));
            }
            (Act::Override(None), _) => _ = self.overrides.remove(&(student, attempt)),
            (Act::Comment(text), _) => {
                self.comments.insert(student, self.word(self.comments.get(&student), text.clone()));
            }
            (_, None) => unreachable!("{act:?} needs an attempt"),
        }
    }

    pub(super) fn has_override(&self, student: usize) -> bool {
        self.overrides.keys().any(|(owner, _)| *owner == student)
    }

    pub(super) fn expected(&self, student: usize) -> Expected {
        let counted = self.counted(student);
        let mut reviews = self.doubts(student);
        let comment = self.comments.get(&student).map_or(Some(String::new()), Word::agreed);
        let sum = counted.map_or(Some(0), |attempt| self.sum(attempt, &mut reviews));
        let grade = self.overridden(student, sum, &mut reviews);
        Expected { result: grade.zip(comment), reviews }
    }

    /// Until the teacher assigns a stray attempt, an override of the student's other work stands.
    pub(super) fn standing_override(&self, student: usize) -> Option<(usize, String)> {
        let mut course = self.clone();
        course.attempts[self.stray(student)?].is_ignored = true;
        course.overrides.get(&(student, course.counted(student)))?;
        course.expected(student).result
    }

    /// If a question was both reworded and moved, no file shows that it is the same. The scores of
    /// earlier attempts at the old wording then need not carry over.
    pub(super) fn without_reworded_scores(&self, student: usize) -> Expected {
        let mut course = self.clone();
        course.scores.retain(|key @ (_, question, _), _| {
            let attempt = self.scored_attempts[key];
            let is_reworded = |it: &Question| it.id == *question && !self.has_seen(attempt, it);
            Some(attempt) == self.counted(student) || !self.questions.iter().any(is_reworded)
        });
        course.expected(student)
    }

    /// Returns the reasons for a review that do not depend on one answer.
    fn doubts(&self, student: usize) -> Vec<Review> {
        let is_claimed = |attempt: &Attempt| {
            attempt.is_stray && (attempt.author == student || attempt.typed_id == id(student))
        };
        let has_none = self.counted(student).is_none();
        let scored_at = self.doubtful_scores.get(&student);
        let situations = [
            (Review::NoSubmissions, self.attempts.is_empty()),
            (Review::StrayAttempt, self.attempts.iter().any(is_claimed)),
            (Review::AllAttemptsIgnored, has_none && self.attempts_of(student).next().is_some()),
            (Review::GradedInLms, has_none && self.graded_in_lms.contains(&student)),
            (Review::ConfusedStudent, self.confused.contains(&student)),
            (Review::ScoreBeforeEdit, scored_at.is_some_and(|time| *time < self.edited_at)),
        ];
        situations.into_iter().filter(|(_, applies)| *applies).map(|(review, _)| review).collect()
    }

    fn sum(&self, attempt: usize, reviews: &mut Vec<Review>) -> Option<usize> {
        let is_accepted =
            self.accepted_versions.get(&attempt).is_some_and(|time| *time > self.edited_at);
        let mut sum = Some(0);
        for question in &self.questions {
            let answer = self.answer(attempt, question.id);
            let is_settled = is_accepted || self.has_seen(attempt, question);
            let key = (self.attempts[attempt].author, question.id, answer);
            let points = if let Some(word) = self.scores.get(&key) {
                let seen = word.seen.iter().find(|seen| seen.id == question.id);
                let seen = seen.expect("the question was scored");
                let is_current = word.time > self.edited_at;
                if !(is_current || is_settled && seen.wording == question.wording) {
                    reviews.push(Review::ScoreBeforeEdit);
                }
                if !self.has_seen(attempt, question) && self.scored_attempts[&key] != attempt {
                    reviews.push(Review::ScoreForOtherAttempt);
                }
                word.agreed().filter(|_| seen.points == question.points)
            } else {
                if !is_settled {
                    reviews.push(Review::UnseenQuestion);
                }
                match answer {
                    Some(_) if question.is_essay => None,
                    Some(choice) if choice == question.correct => Some(question.points),
                    _ => Some(0),
                }
            };
            if points.is_none() {
                reviews.push(Review::UnscoredAnswer);
            }
            sum = sum.zip(points).map(|(sum, points)| sum + points);
        }
        sum
    }

    /// An override holds for the work and the maximum points that the teacher saw.
    fn overridden(
        &self,
        student: usize,
        sum: Option<usize>,
        reviews: &mut Vec<Review>,
    ) -> Option<usize> {
        let counted = self.counted(student);
        let own = self.overrides.get(&(student, counted));
        let accepted_at = counted.and_then(|attempt| self.attempts[attempt].accepted_at);
        let settled_at = accepted_at.max(own.map(|word| word.time));
        for (&(owner, attempt), word) in &self.overrides {
            if owner == student && attempt != counted {
                reviews.push(Review::OtherOverride);
                if settled_at < Some(word.time) {
                    return None;
                }
            }
        }
        let Some(own) = own else { return sum };
        let points = |questions: &[Question]| {
            let mut points = Vec::from_iter(questions.iter().map(|question| question.points));
            points.sort_unstable();
            points
        };
        own.agreed().filter(|_| points(&own.seen) == points(&self.questions))
    }
}

pub(super) fn id(student: usize) -> String {
    (1001 + student).to_string()
}
