//! Stage 4: merges the copies of a link into one attempt, and chooses the one that counts.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use super::matching::Class;
use crate::ancestry::Hash;
use crate::gradebook::model::decisions::{Ruling, Rulings};
use crate::gradebook::model::entry::{Entry, Listing};
use crate::gradebook::model::identity::Identity;
use crate::gradebook::model::subject::Target;
use crate::gradebook::model::time;

/// The entries with the same work, grouped by sender. No decision changes these groups.
#[derive(Clone, Default)]
pub(crate) struct Attempts {
    /// The class as the inputs alone describe it.
    pub(crate) class: Class,
    /// For the entry that represents an attempt, all of its entries, starting with that one. The
    /// list of any other entry is empty.
    pub(crate) copies: Vec<Vec<usize>>,
    by_work: BTreeMap<Hash, Vec<usize>>,
}

impl Attempts {
    pub(crate) fn new(entries: &[Entry]) -> Self {
        let class = Class::new(entries, &vec![Rulings::default(); entries.len()]);
        // The entry that says most about its sender represents the attempt.
        let mut order = Vec::from_iter(0..entries.len());
        order.sort_by_key(|&index| {
            let source = &entries[index].source;
            let is_anonymous = source.sender == Identity::default();
            (
                class.matches[index].student().is_none(),
                is_anonymous,
                source.listing == Listing::None,
            )
        });

        let copies = vec![Vec::new(); entries.len()];
        let mut attempts = Self { class, copies, by_work: BTreeMap::new() };
        for index in order {
            let attempt = attempts.original(index, entries).unwrap_or(index);
            attempts.copies[attempt].push(index);
            if attempt == index {
                attempts.by_work.entry(entries[index].hash).or_default().push(index);
            }
        }
        attempts
    }

    /// Returns the attempt of which an entry is a copy. A link that two students have sent remains
    /// two attempts.
    fn original(&self, index: usize, entries: &[Entry]) -> Option<usize> {
        let Entry { hash, source, .. } = &entries[index];
        let known = self.by_work.get(hash)?;
        if let student @ Some(_) = self.class.matches[index].student() {
            return known.iter().copied().find(|it| self.class.matches[*it].student() == student);
        }
        let mut same = known.iter().filter(|it| entries[**it].source.person() == source.person());
        match (same.next(), &known[..]) {
            (Some(attempt), _) => Some(*attempt),
            (None, [only]) if source.sender == Identity::default() => Some(*only),
            (None, _) => self.sent_by(known, &source.sender, entries),
        }
    }

    /// Returns the only one of the attempts whose sender or student resembles a person.
    fn sent_by(&self, attempts: &[usize], person: &Identity, entries: &[Entry]) -> Option<usize> {
        let mut similar = attempts.iter().copied().filter(|&attempt| {
            let student = self.class.matches[attempt].student().map(|it| self.class.identity(it));
            let senders = self.copies[attempt].iter().map(|copy| &entries[*copy].source.sender);
            senders.chain(student).any(|sender| sender.resembles(person))
        });
        similar.next().filter(|_| similar.next().is_none())
    }

    /// Finds the attempt that a stored decision is about, or else those that may be meant.
    pub(crate) fn find(&self, target: &Target, entries: &[Entry]) -> Result<usize, Vec<usize>> {
        let mut known = target.work.and_then(|work| self.by_work.get(&work)).ok_or(vec![])?.clone();
        let has_sent = |attempt: &&usize| {
            self.copies[**attempt].iter().any(|copy| entries[*copy].target() == *target)
        };
        if let Some(attempt) = known.iter().find(has_sent) {
            return Ok(*attempt);
        }

        // Another student's copy of the link is not meant, even if it is the only one left.
        let student_of = |attempt: usize| self.class.matches[attempt].student();
        if let Ok(student) = self.class.find(&target.person) {
            if let Some(attempt) = known.iter().find(|it| student_of(**it) == Some(student)) {
                return Ok(*attempt);
            }
            known.retain(|attempt| student_of(*attempt).is_none());
        }
        known.retain(|it| !entries[*it].source.sender.has_other_account(&target.person));
        match known[..] {
            [only] => Ok(only),
            _ => self.sent_by(&known, &target.person, entries).ok_or(known),
        }
    }

    /// Chooses the latest valid attempt of one student. If none is valid, an invalid attempt is
    /// chosen, so that the teacher sees the error.
    pub(crate) fn choose(
        &self,
        attempts: &[usize],
        entries: &[Entry],
        rulings: &[Rulings],
    ) -> Option<ChosenAttempt> {
        let attempts = attempts.iter().filter(|it| rulings[**it].ruling != Some(Ruling::Ignore));
        let attempts = Vec::from_iter(attempts.map(|&it| (it, self.latest_copies(it, entries))));
        let (entry, chosen) = attempts.iter().reduce(|best, next| {
            let [old, new] = [&best.1, &next.1];
            let validity = new[0].submission().is_some().cmp(&old[0].submission().is_some());
            let order = validity.then(compare(new, old).unwrap_or(Ordering::Greater));
            if order.is_gt() { next } else { best }
        })?;
        let rival = attempts.iter().find(|(_, other)| is_rival(other, chosen));
        Some(ChosenAttempt { entry: *entry, rival: rival.map(|(rival, _)| *rival) })
    }

    /// A link that was sent twice through one form counts as sent the second time.
    fn latest_copies<'a>(&self, attempt: usize, entries: &'a [Entry]) -> Vec<&'a Entry> {
        let mut latest: Vec<&Entry> = Vec::new();
        for copy in self.copies[attempt].iter().map(|copy| &entries[*copy]) {
            match latest.iter_mut().find(|known| by_columns(copy, known).next().is_some()) {
                Some(known) if by_columns(copy, known).all(Ordering::is_gt) => *known = copy,
                Some(_) => {}
                None => latest.push(copy),
            }
        }
        latest
    }
}

pub(crate) struct ChosenAttempt {
    pub(crate) entry: usize,
    /// A different attempt that may be the later one.
    pub(crate) rival: Option<usize>,
}

fn pairs<'a>(left: &[&'a Entry], right: &[&'a Entry]) -> impl Iterator<Item = [&'a Entry; 2]> {
    left.iter().flat_map(move |one| right.iter().map(move |other| [*one, *other]))
}

/// True if an attempt differs from the chosen one, and may be later. Each is given by its copies.
fn is_rival(other: &[&Entry], chosen: &[&Entry]) -> bool {
    let differs = match (chosen[0].submission(), other[0].submission()) {
        (Some(one), Some(other)) => {
            (&one.answers, &one.revision) != (&other.answers, &other.revision)
        }
        (Some(_), None) => !pairs(other, chosen).any(|[other, chosen]| accompanies(other, chosen)),
        (None, _) => false,
    };
    let [created, other_created] = [chosen, other].map(|copies| copies[0].submission()?.created);
    let is_disputed = || {
        pairs(chosen, other).any(|[chosen, other]| by_columns(chosen, other).any(Ordering::is_lt))
            || created.zip(other_created).is_some_and(|(chosen, other)| chosen < other)
    };
    differs && (is_disputed() || compare(chosen, other) != Some(Ordering::Greater))
}

/// True if an entry without any link is not an attempt: a file such as a screenshot, or the
/// worksheet's text for the same Moodle submission as an upload.
fn accompanies(entry: &Entry, attempt: &Entry) -> bool {
    let participant = entry.source.sender.account("moodle");
    let is_note = attempt.source.is_upload
        && participant.is_some()
        && participant == attempt.source.sender.account("moodle");
    entry.link.is_empty() && (entry.source.is_upload || is_note)
}

fn in_same_table(left: &Entry, right: &Entry) -> bool {
    left.source.listing != Listing::None && left.source.file == right.source.file
}

/// Returns the orders that the attempt column and the time column establish.
fn by_columns(left: &Entry, right: &Entry) -> impl Iterator<Item = Ordering> {
    let [one, other] = [&left.source, &right.source];
    let mut orders = [None, None];
    if in_same_table(left, right) {
        let by_number = one.attempt.zip(other.attempt).map(|(one, other)| one.cmp(&other));
        orders = [by_number, time::compare(&one.time, &other.time)];
    }
    orders.into_iter().flatten().filter(|order| order.is_ne())
}

/// Orders two attempts by time. Returns `None` if there is no reliable evidence.
fn compare(left: &[&Entry], right: &[&Entry]) -> Option<Ordering> {
    if let Some(order) = pairs(left, right).find_map(|[one, other]| by_columns(one, other).next()) {
        return Some(order);
    }
    let has_same_sender = pairs(left, right).any(|[left, right]| {
        let [one, other] = [&left.source.sender, &right.source.sender];
        (in_same_table(left, right) && !one.student_id.is_empty())
            || (one.accounts.iter().any(|it| other.accounts.contains(it))
                && left.submitted_id() == right.submitted_id())
    });
    let is_imported = |copies: &[&Entry]| copies.iter().any(|copy| copy.is_imported);
    let [one, other] = [left[0].submission()?, right[0].submission()?];
    let order = match (one.created, other.created) {
        // An undated submission that an export lacks arrived after that export.
        (None, None) => is_imported(right).cmp(&is_imported(left)),
        // Anyone can enter a classmate's ID and name. A later submission therefore replaces an
        // earlier one only if it has the same sender or continues the same saved work.
        _ if has_same_sender || one.first_created == other.first_created => {
            one.created.cmp(&other.created)
        }
        _ => Ordering::Equal,
    };
    order.is_ne().then_some(order)
}
