//! Stage 3: matches each entry to a student. Conflicting evidence leaves an entry unmatched.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::{Phrase, phrase};

use crate::gradebook::model::decisions::{Ruling, Rulings};
use crate::gradebook::model::entry::{Entry, Listing, PLACE, Source};
use crate::gradebook::model::identity::{
    Identity, are_names_compatible, fill, name_keys, single_line, unquote,
};
use crate::submission::normalize_id;

/// Shorter words in a file name are not treated as IDs, because they are often homework numbers.
const FILE_NAME_ID_BYTES_MIN: usize = 3;
/// The maximum number of students with one name that are considered as owners of a submission.
const NAMESAKES_MAX: usize = 32;

pub(crate) static OTHER_NAME: &Phrase<0> =
    phrase!("The student ID belongs to a student with a different name.");

#[derive(Clone)]
pub(crate) struct Student {
    /// The student's first row in a table, with the identity merged from all tables.
    pub(crate) source: Source,
    pub(crate) cells: Vec<String>,
    /// The index of the first entry that names the student.
    pub(crate) entry: usize,
    /// True if only exports list the student, so that a roster may correct the ID and the name.
    is_restored: bool,
    /// True if the ID is from a table that does not define the class.
    has_supplement_id: bool,
}

#[derive(Clone)]
pub(crate) enum Match {
    /// The entry is a row of a table that defines the class.
    Listed(usize),
    /// The entry was joined to the student.
    Joined(usize),
    Unmatched(&'static Phrase<0>),
}

impl Match {
    pub(crate) const fn student(&self) -> Option<usize> {
        match self {
            Self::Listed(student) | Self::Joined(student) => Some(*student),
            Self::Unmatched(_) => None,
        }
    }
}

/// The students, and the match for each entry.
#[derive(Clone, Default)]
pub(crate) struct Class {
    pub(crate) students: Vec<Student>,
    pub(crate) matches: Vec<Match>,
    /// The student whom each entry lists, even if its work was assigned to another.
    pub(crate) listed: Vec<Option<usize>>,
    /// The most complete kind of table among the inputs.
    listing: Listing,
    by_key: BTreeMap<String, usize>,
    by_name: BTreeMap<String, BTreeSet<usize>>,
}

impl Student {
    pub(crate) fn is_listed(&self) -> bool {
        self.source.listing != Listing::None
    }

    /// Returns what to show in place of the name and ID that the student typed, as long as Moodle
    /// hides who the student is.
    pub(crate) fn pseudonym(&self) -> Option<&str> {
        let Source { pseudonym, moodle_name, sender, .. } = &self.source;
        let is_hidden = moodle_name.is_empty() && sender.student_id.is_empty();
        (is_hidden && !pseudonym.is_empty()).then_some(pseudonym)
    }

    /// Returns the ID or, if there is none, an account, the place or the name.
    pub(crate) fn key(&self) -> String {
        self.source.person().keys().next().unwrap_or_else(|| self.source.sender.name.clone())
    }
}

impl Class {
    pub(crate) fn new(entries: &[Entry], rulings: &[Rulings]) -> Self {
        // Names alone define the class only if no roster has IDs or accounts.
        let has_keys = |entry: &Entry| entry.source.sender.keys().next().is_some();
        let requires_keys =
            entries.iter().any(|entry| entry.source.listing == Listing::Roster && has_keys(entry));
        let names_student = |entry: &Entry| {
            has_keys(entry)
                || (!requires_keys
                    && !entry.has_work()
                    && entry.source.sender != Identity::default())
        };

        let naming = entries.iter().filter(|entry| names_student(entry));
        let listing = naming.map(|entry| entry.source.listing).max().unwrap_or_default();
        let unmatched = Match::Unmatched(phrase!("The student could not be identified."));
        let (matches, listed) = (vec![unmatched; entries.len()], vec![None; entries.len()]);
        let mut class = Self { matches, listed, listing, ..Self::default() };

        let remaining = class.enroll_listed(entries, rulings, names_student);
        class.join_remaining(remaining, entries, rulings);
        class
    }

    /// Creates the students from the rows of a roster or, if there is none, of any table. Returns
    /// the indexes of the entries that still need a student.
    fn enroll_listed(
        &mut self,
        entries: &[Entry],
        rulings: &[Rulings],
        names_student: impl Fn(&Entry) -> bool,
    ) -> Vec<usize> {
        let required =
            if self.listing == Listing::Roster { Listing::Roster } else { Listing::Responses };
        let mut ordered: Vec<_> = entries.iter().enumerate().collect();
        // An exported submission may have been reassigned, and show another student's cells.
        ordered.sort_by_key(|(_, it)| (it.source.is_supplement, it.is_restored && it.has_work()));
        let outdated = outdated_rows(entries);

        let mut remaining = Vec::new();
        for (index, entry) in ordered {
            let is_reassigned = !rulings[index].student.is_empty();
            // A reassigned form response had a wrong ID, which must not become a student.
            let has_wrong_id = is_reassigned && entry.source.listing == Listing::Responses;
            let is_listing = entry.source.listing >= required && names_student(entry);
            if !is_listing || has_wrong_id || outdated.contains(&index) {
                remaining.push(index);
                continue;
            }
            // Any other reassigned row still lists a student, but belongs to a different one.
            self.listed[index] = self.enroll(index, entry);
            match self.listed[index] {
                Some(student) if !is_reassigned => self.matches[index] = Match::Listed(student),
                _ => remaining.push(index),
            }
        }
        remaining
    }

    /// Joins each of the `remaining` entries to a student, or records why it is unmatched.
    fn join_remaining(
        &mut self,
        mut remaining: Vec<usize>,
        entries: &[Entry],
        rulings: &[Rulings],
    ) {
        // Without a roster, the valid submissions define the students that the others refer to.
        remaining.sort_by_key(|&index| {
            let Rulings { student, ruling } = &rulings[index];
            (*ruling == Some(Ruling::Ignore), entries[index].submission().is_none(), student.len())
        });
        for index in remaining {
            self.matches[index] = match self.join(index, &entries[index], &rulings[index]) {
                Ok(student) => Match::Joined(student),
                Err(reason) => Match::Unmatched(reason),
            };
        }
    }

    /// Adds a row of a table to the class. Returns `None` if its ID belongs to a different name,
    /// or if the student is unknown and the table cannot add students.
    fn enroll(&mut self, index: usize, entry: &Entry) -> Option<usize> {
        let mut source = entry.source.clone();
        // A form may ask only for an ID. The name in the link then reveals a mistyped one.
        source.sender.name = entry.claimed_identity().name;
        let sender = &source.sender;
        let lacks_id = |student: &usize| {
            sender.student_id.is_empty() || self.identity(*student).student_id.is_empty()
        };
        // Two rows of one table are two students, but each export repeats the same rows.
        let in_other_table = |student: &usize| {
            let known = &self.students[*student];
            let has_place = !known.source.place.is_empty() || !source.place.is_empty();
            (known.source.file != source.file || entry.is_restored || known.is_restored)
                && !has_place
        };
        let namesake = || {
            let student = only(self.named(&sender.name)).filter(lacks_id).filter(in_other_table);
            student.filter(|it| !self.identity(*it).has_other_account(sender))
        };
        let known = source.person().keys().find_map(|key| self.with_key(&key)).or_else(namesake);
        let Some(student) = known else {
            return (!source.is_supplement).then(|| self.add(index, source, entry));
        };
        if !self.fits_name(student, &sender.name) {
            return None;
        }
        if entry.source.listing == Listing::Roster && !entry.is_restored {
            let cells = self.students[student].cells.iter_mut().zip(&entry.cells);
            cells.filter(|(_, new)| !new.is_empty()).for_each(|(old, new)| old.clone_from(new));
        }
        if entry.source.listing == Listing::Roster {
            self.correct_id(student, &sender.student_id, entry);
        }
        let known = &mut self.students[student].source;
        known.add_signs(&entry.source);
        if !entry.source.moodle_name.is_empty() {
            known.moodle_name.clone_from(&entry.source.moodle_name);
        }
        self.merge(student, sender);
        Some(student)
    }

    /// A roster outranks an export. Of two rosters or two exports, either may be the right one.
    fn correct_id(&mut self, student: usize, id: &str, entry: &Entry) {
        let has_same_id = self.with_key(id) == Some(student);
        let known = &mut self.students[student];
        if id.is_empty() || (entry.is_restored && (entry.has_work() || !known.is_restored)) {
            return;
        }
        let own = &mut known.source.sender.student_id;
        if own.is_empty() || (known.is_restored && !entry.is_restored) {
            id.clone_into(own);
            known.is_restored = entry.is_restored;
            known.has_supplement_id = entry.source.is_supplement;
            known.source.other_id = None;
        } else if !has_same_id && known.has_supplement_id == entry.source.is_supplement {
            // Another kind of table may well have another kind of ID.
            known.source.other_id = Some(id.to_owned());
        } else if entry.source.other_id.is_some() {
            known.source.other_id.clone_from(&entry.source.other_id);
        }
    }

    /// Finds the student for an entry that does not itself define one.
    fn join(
        &mut self,
        index: usize,
        entry: &Entry,
        rulings: &Rulings,
    ) -> Result<usize, &'static Phrase<0>> {
        let mut sender = entry.claimed_identity();
        let is_accepted = rulings.ruling == Some(Ruling::Accept);
        let known = if !rulings.student.is_empty() {
            let known = self.assignee(&rulings.student);
            let is_own_id = normalize_id(&sender.student_id) == normalize_id(&rulings.student);
            if known.is_none() && !is_own_id && self.lists_ids() {
                return Err(phrase!("The roster lacks the student to whom this was assigned."));
            }
            sender.student_id.clone_from(&rulings.student);
            known
        } else if is_accepted {
            self.identify(entry, &sender).unwrap_or_else(|_| self.with_key(&sender.student_id))
        } else {
            self.identify(entry, &sender)?
        };
        if let Some(student) = known {
            self.students[student].source.add_signs(&entry.source);
            return Ok(student);
        }
        let is_open = match self.listing {
            Listing::None | Listing::Responses => true,
            Listing::ClassList => {
                entry.source.listing != Listing::None && !entry.source.is_supplement
            }
            Listing::Roster => false,
        };
        if sender == Identity::default() || rulings.ruling == Some(Ruling::Ignore) {
            Err(phrase!("The student could not be identified."))
        } else if is_open || is_accepted {
            // Canvas removes the spaces from the name in a path, so prefer the name as entered.
            let entered = entry.submission().map_or_default(|it| single_line(&it.name));
            if entry.source.is_upload && name_keys(&entered).contains(&sender.name) {
                sender.name = entered;
            }
            let mut source = Source { sender, ..Source::default() };
            source.add_signs(&entry.source);
            Ok(self.add(index, source, entry))
        } else {
            Err(phrase!("The ID and name do not identify a student in the roster."))
        }
    }

    /// Returns the known student that all the evidence points to, or the reason for doubt.
    fn identify(
        &self,
        entry: &Entry,
        sender: &Identity,
    ) -> Result<Option<usize>, &'static Phrase<0>> {
        let by_account = sender.accounts.iter().find_map(|account| self.with_key(account));
        if let Some(student) =
            by_account.filter(|it| entry.source.is_upload || self.fits_name(*it, &sender.name))
        {
            // Moodle names a group's folder like a participant's, but numbers groups separately.
            let listed = name_keys(&self.students[student].source.moodle_name);
            let is_same =
                listed.is_empty() || name_keys(&sender.name).iter().any(|it| listed.contains(it));
            if entry.source.is_upload && sender.account("moodle").is_some() && !is_same {
                return Err(phrase!(
                    "The participant with this folder's number has another name. It may be a \
                     group's folder."
                ));
            }
            return Ok(Some(student));
        }
        if entry.source.is_mixed {
            return Err(phrase!(
                "The file contains submissions with different student IDs. If it is your own list, \
                 add it separately, not in a folder."
            ));
        }
        let in_file_name = self.in_file_name(entry);
        let Some(student) = self.with_key(&sender.student_id) else {
            let namesake = only(self.named(&sender.name)).filter(|it| {
                (sender.student_id.is_empty() || self.identity(*it).student_id.is_empty())
                    && !self.identity(*it).has_other_account(sender)
            });
            return Ok(namesake.or(only(in_file_name).filter(|_| *sender == Identity::default())));
        };
        if !self.fits_name(student, &sender.name) && sender.name != sender.student_id {
            Err(OTHER_NAME)
        } else if self.identity(student).has_other_account(sender)
            || !(in_file_name.is_empty() || in_file_name.contains(&student))
        {
            Err(phrase!("The file name and the student ID refer to different students."))
        } else {
            Ok(Some(student))
        }
    }

    fn add(&mut self, index: usize, source: Source, entry: &Entry) -> usize {
        let student = self.students.len();
        let sender = source.sender.clone();
        for key in source.person().keys() {
            self.by_key.entry(key).or_insert(student);
        }
        let (cells, is_restored) = (entry.cells.clone(), entry.is_restored);
        self.students.push(Student {
            source,
            cells,
            entry: index,
            is_restored,
            has_supplement_id: false,
        });
        self.merge(student, &sender);
        student
    }

    fn merge(&mut self, student: usize, other: &Identity) {
        let identity = &mut self.students[student].source.sender;
        fill(&mut identity.student_id, &other.student_id);
        fill(&mut identity.name, &other.name);
        for account in &other.accounts {
            if !identity.accounts.contains(account) {
                identity.accounts.push(account.clone());
            }
        }
        for key in identity.keys() {
            self.by_key.entry(key).or_insert(student);
        }
        for key in name_keys(&identity.name) {
            self.by_name.entry(key).or_default().insert(student);
        }
    }

    pub(crate) fn identity(&self, student: usize) -> &Identity {
        &self.students[student].source.sender
    }

    /// Finds a student by ID or account.
    pub(crate) fn with_key(&self, key: &str) -> Option<usize> {
        self.by_key.get(&normalize_id(unquote(key))).copied()
    }

    /// Finds the student whom the teacher means by an ID, an account or a name.
    pub(crate) fn assignee(&self, text: &str) -> Option<usize> {
        self.with_key(text).or_else(|| only(self.named(text)))
    }

    fn lists_ids(&self) -> bool {
        let has_id = |it: &Student| it.is_listed() && !it.source.sender.student_id.is_empty();
        self.listing >= Listing::ClassList && self.students.iter().any(has_id)
    }

    /// Finds the student whom a stored decision describes, or else those who may be meant.
    pub(crate) fn find(&self, person: &Identity) -> Result<usize, BTreeSet<usize>> {
        let mut students = BTreeSet::from_iter(person.keys().filter_map(|key| self.with_key(&key)));
        if let Some(student) = only(students.clone())
            && self.fits_name(student, &person.name)
        {
            return Ok(student);
        }
        let has_known_key = !students.is_empty();
        let name = if person.name.is_empty() { &person.student_id } else { &person.name };
        students.extend(self.named(name));
        let Some(student) = only(students.clone()).filter(|_| !has_known_key) else {
            return Err(students);
        };

        // A name is enough unless an ID, an account or a place says otherwise.
        let known = self.identity(student);
        let has_other_id = !person.student_id.is_empty() && !known.student_id.is_empty();
        if has_other_id || known.has_other_account(person) || person.account(PLACE).is_some() {
            return Err(students);
        }
        Ok(student)
    }

    pub(crate) fn named(&self, name: &str) -> BTreeSet<usize> {
        let students = name_keys(name).into_iter().filter_map(|key| self.by_name.get(&key));
        students.flat_map(|it| it.iter().take(NAMESAKES_MAX)).copied().collect()
    }

    /// Returns the students whose IDs occur in the name of an uploaded file.
    pub(crate) fn in_file_name(&self, entry: &Entry) -> BTreeSet<usize> {
        let words = entry.source.file.split(|it: char| !it.is_alphanumeric());
        // The numbers that an LMS adds to a file name are not student IDs.
        let is_own_name = entry.source.is_upload && entry.source.sender.accounts.is_empty();
        let words = words.filter(|word| is_own_name && word.len() >= FILE_NAME_ID_BYTES_MIN);
        words.filter_map(|word| self.with_key(word)).collect()
    }

    /// True if the name can be this student's, and is not exactly the name of a classmate.
    fn fits_name(&self, student: usize, name: &str) -> bool {
        let own_name = &self.identity(student).name;
        let namesakes = self.named(name);
        own_name == name
            || namesakes.contains(&student)
            || (namesakes.is_empty() && are_names_compatible(name, own_name))
    }
}

/// Returns the exported rows that another roster has under the same name, but with another ID or
/// place. They must not become a second student.
fn outdated_rows(entries: &[Entry]) -> BTreeSet<usize> {
    if !entries.iter().any(|entry| entry.is_restored) {
        return BTreeSet::new();
    }
    let listed =
        || entries.iter().enumerate().filter(|(_, it)| it.source.listing == Listing::Roster);
    let name = |entry: &Entry| name_keys(&entry.source.sender.name).into_iter().min();
    let roster = |entry: &Entry| entry.source.place.split('-').next().map(str::to_owned);

    // Among exports alone, any one numbering of the namesakes will do.
    let mut current_keys = BTreeSet::new();
    let mut latest = BTreeMap::<_, &Entry>::new();
    for (_, entry) in listed().filter(|(_, it)| !it.is_restored || !it.source.place.is_empty()) {
        current_keys.extend(entry.source.person().keys().filter(|_| !entry.is_restored));
        let known = latest.entry(name(entry)).or_insert(entry);
        if (!entry.is_restored, roster(entry)) > (!known.is_restored, roster(known)) {
            *known = entry;
        }
    }
    let outdated = listed().filter(|(_, old)| {
        old.is_restored
            && !latest.is_empty()
            && !old.source.person().keys().any(|key| current_keys.contains(&key))
            && name(old).and_then(|name| latest.get(&Some(name))).is_some_and(|new| {
                roster(old) != roster(new)
                    || [old, new].iter().all(|it| !it.source.sender.student_id.is_empty())
            })
    });
    outdated.map(|(index, _)| index).collect()
}

fn only(students: BTreeSet<usize>) -> Option<usize> {
    students.first().copied().filter(|_| students.len() == 1)
}
