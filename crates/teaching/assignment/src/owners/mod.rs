//! Keeps apart the work of the students who share a browser.
//!
//! Each student has a [`Space`] of documents, and a tab works in one of them. Switching students
//! therefore moves nothing, and a tab that was left open still writes to its own student's space.
//! A space has no owner until an ID is entered in it.
//!
//! Documents never overwrite those of another space. They travel as a [`Parcel`], which the
//! owner's page [merges](crate::backup::merge) like a file.

mod parcel;
mod settle;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::Progress;
use crate::backup::keys::{self, Key, Kind, Owner, Space};
use crate::backup::{Change, Documents, changes};
use crate::submission::normalize_id;
pub use parcel::{Contents, Parcel};

/// A student who has used the browser.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Student {
    /// The student ID, as it was entered.
    pub id: String,
    /// The name that the student entered last, if any.
    pub name: String,
    space: Space,
}

/// The document under [`keys::STUDENTS`].
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Students {
    students: Vec<Student>,
    /// No space is given out twice, because a tab may still be open in it.
    highest_space: Space,
}

/// The documents of all students. The methods edit this copy, and [`Self::changes`] saves it.
pub struct Owners {
    /// The documents as they were read.
    stored: Documents,
    here: Space,
    latest: Space,
    students: Students,
    /// The documents of each space, under plain keys.
    spaces: BTreeMap<Space, Documents>,
    /// The documents that are in no space.
    shared: Documents,
}

impl Student {
    /// True if this is the student's ID, however it is formatted.
    pub fn has_id(&self, id: &str) -> bool {
        normalize_id(&self.id) == normalize_id(id)
    }

    /// True if this is the student's name, apart from case and surrounding spaces.
    pub fn has_name(&self, name: &str) -> bool {
        self.name.trim().to_lowercase() == name.trim().to_lowercase()
    }

    /// The name and the ID, or only the ID if there is no name.
    pub fn label(&self) -> String {
        match self.name.trim() {
            "" => self.id.clone(),
            name => format!("{name} ({})", self.id),
        }
    }
}

/// True if the text can serve as a student ID.
pub fn is_id(text: &str) -> bool {
    !normalize_id(text).is_empty()
}

impl Students {
    /// Parses the stored document. If it is damaged, [`Owners::settle`] finds the students again.
    pub fn read(text: Option<&str>) -> Self {
        text.and_then(|text| serde_json::from_str(text).ok()).unwrap_or_default()
    }

    /// True if nobody has entered an ID.
    pub const fn is_empty(&self) -> bool {
        self.students.is_empty()
    }

    /// The student whose space this is.
    pub fn owner(&self, space: Space) -> Option<&Student> {
        self.students.iter().find(|student| student.space == space)
    }

    /// The student with this ID.
    pub fn find(&self, id: &str) -> Option<&Student> {
        self.students.iter().find(|student| student.has_id(id))
    }
}

/// The readable assignments among a space's documents, with their keys.
fn assignments(documents: &Documents) -> Vec<(String, Progress)> {
    let is_work = |key: &str| {
        Key::parse(key.trim_start_matches(keys::RESTORED)).is(Kind::Work, Owner::Student)
    };
    let work = documents.iter().filter(|(key, _)| is_work(key));
    work.filter_map(|(key, text)| Some((key.clone(), Progress::read(text).ok()?))).collect()
}

/// Writes a student's ID and name into a space's assignments, including those in its parcels.
fn relabel(documents: &mut Documents, student: &Student) {
    for mut waiting in parcel::take_all(documents) {
        relabel(&mut waiting, student);
        parcel::add(documents, keys::PARCEL, &waiting);
    }
    for (key, mut work) in assignments(documents) {
        work.submission.set_student_id(&work.copy, &student.id);
        work.submission.name.clone_from(&student.name);
        documents.insert(key, work.write());
    }
}

/// Returns the students whose assignments are among the documents, the latest to submit last.
pub fn students_in(documents: &Documents) -> Vec<Student> {
    let work = assignments(documents).into_iter().map(|(_, work)| work.submission);
    let mut submissions = Vec::from_iter(work.filter(|work| is_id(&work.student_id)));
    submissions.sort_by_key(|submission| submission.created);

    let mut students = Vec::<Student>::new();
    for submission in submissions {
        let mut student = Student { id: submission.student_id, name: submission.name, space: 0 };
        if let Some(index) = students.iter().position(|other| other.has_id(&student.id)) {
            let earlier = students.remove(index);
            if student.name.trim().is_empty() {
                student.name = earlier.name;
            }
        }
        students.push(student);
    }
    students
}

impl Owners {
    /// True if [`Self::read`] needs the document with this key.
    pub fn needs(key: Key) -> bool {
        key.owner != Owner::Teacher || key.is(Kind::Parcel, Owner::Teacher)
    }

    /// Reads documents under their keys in storage, for a tab that works in the space `here`.
    pub fn read(mut stored: Documents, here: Space) -> Self {
        stored.retain(|key, _| Self::needs(Key::parse(key)));
        let mut spaces = BTreeMap::<Space, Documents>::new();
        let mut shared = Documents::new();
        for (key, text) in &stored {
            let Key { owner, space, plain, .. } = Key::parse(key);
            let documents = match owner {
                Owner::Student => spaces.entry(space.unwrap_or(0)).or_default(),
                Owner::Teacher | Owner::Browser => &mut shared,
            };
            documents.insert(plain.to_owned(), text.clone());
        }
        let latest = shared.remove(keys::LATEST_SPACE).and_then(|text| text.parse().ok());
        let students = Students::read(shared.get(keys::STUDENTS).map(String::as_str));
        Self { stored, here, latest: latest.unwrap_or(0), students, spaces, shared }
    }

    /// The space in which the tab must continue once it has applied the changes.
    pub const fn here(&self) -> Space {
        self.here
    }

    /// The student who works in this tab.
    pub fn student(&self) -> Option<&Student> {
        self.students.owner(self.here)
    }

    /// Returns the changes, under their keys in storage. It is safe to stop when the storage is
    /// full, because a document is deleted only after its copy has been written.
    pub fn changes(&self) -> Vec<Change> {
        let mut documents = self.shared.clone();
        for (space, own) in &self.spaces {
            let rename = |key| keys::translate(key, *space, 0);
            documents.extend(own.iter().map(|(key, text)| (rename(key), text.clone())));
        }
        if self.latest != 0 {
            documents.insert(keys::LATEST_SPACE.into(), self.latest.to_string());
        }
        self.write_students(&mut documents);

        let mut changes = changes(&self.stored, documents);
        changes.sort_by_key(|(key, text)| match Key::parse(key) {
            _ if text.is_none() => 3,
            // A teacher's parcel changes only by losing the students' documents.
            Key { owner: Owner::Teacher, .. } => 3,
            // A parcel may hold the only other copy of code that an assignment is about to lose.
            Key { kind: Kind::Parcel | Kind::Unreadable, .. } => 0,
            Key { owner: Owner::Student, .. } => 1,
            Key { owner: Owner::Browser, .. } => 2,
        });
        changes
    }

    fn write_students(&self, documents: &mut Documents) {
        let old = self.stored.get(keys::STUDENTS).map(String::as_str);
        if Students::read(old) == self.students {
            return;
        }
        if let Some(old) = old.filter(|text| serde_json::from_str::<Students>(text).is_err()) {
            let key = keys::unreadable(keys::STUDENTS, old, |key| documents.get(key).cloned());
            documents.insert(key, old.to_owned());
        }
        let text = serde_json::to_string(&self.students).unwrap_or_default();
        documents.insert(keys::STUDENTS.into(), text);
    }

    /// Continues as the student with this ID. Only a new student gets the name, and any work that
    /// was done here without an ID.
    pub fn enter(&mut self, id: &str, name: &str) {
        if let Some(known) = self.students.find(id) {
            self.here = known.space;
        } else {
            if self.student().is_some() {
                self.here = self.new_space();
            }
            let student = Student { id: id.trim().into(), name: name.into(), space: self.here };
            relabel(self.spaces.entry(self.here).or_default(), &student);
            self.students.students.push(student);
        }
        self.latest = self.here;
    }

    /// Gives this tab's student another ID or name. If that ID is another student's, the work joins
    /// theirs, and their name stays.
    pub fn move_work(&mut self, id: &str, name: &str) {
        let source = self.here;
        self.students.students.retain(|student| student.space != source);
        self.enter(id, name);
        if self.here != source {
            let documents = self.spaces.remove(&source).unwrap_or_default();
            self.receive(documents);
        }
    }

    /// Like [`Self::move_work`], but the previous ID keeps its work and its name.
    pub fn copy_work(&mut self, id: &str, name: &str) {
        let source = self.here;
        self.enter(id, name);
        if self.here != source {
            self.receive(self.spaces.get(&source).cloned().unwrap_or_default());
        }
    }

    fn receive(&mut self, mut documents: Documents) {
        if let Some(student) = self.student() {
            relabel(&mut documents, student);
        }
        self.deliver(self.here, documents);
    }

    /// True if a change of the ID would discard the solution of an exercise that has variants.
    pub fn would_discard_solutions(&self, id: &str) -> bool {
        let mut work = self.spaces.get(&self.here).into_iter().flat_map(assignments);
        work.any(|(_, work)| work.submission.would_discard_solutions(&work.copy, id))
    }

    /// Forgets this tab's student if they have no work left. Their blank assignments stay listed.
    pub fn forget_if_empty(&mut self) {
        let here = self.here;
        let mut own = self.spaces.get(&here).cloned().unwrap_or_default();
        let (work, pieces) = parcel::separate(&mut own);
        let has_work = !own.is_empty()
            || !pieces.is_empty()
            || work.iter().any(|(_, work)| work.has_answers());
        if has_work || self.student().is_none() {
            return;
        }
        for (key, mut work) in work {
            work.start_over();
            own.insert(key, work.write());
        }
        self.students.students.retain(|student| student.space != here);
        self.here = self.new_space();
        self.latest = self.here;
        self.spaces.remove(&here);
        self.spaces.insert(self.here, own);
    }

    /// Gives an unclaimed parcel to this tab's student. No other parcel can be claimed.
    pub fn claim(&mut self, claimed: &Parcel) {
        if Key::parse(&claimed.key).owner == Owner::Browser
            && self.shared.remove(&claimed.key).is_some()
        {
            parcel::add(
                self.spaces.entry(self.here).or_default(),
                keys::PARCEL,
                &claimed.documents,
            );
        }
    }

    /// Adds documents to a space. Unless it is empty, they wait there as a parcel.
    fn deliver(&mut self, space: Space, mut documents: Documents) {
        let own = self.spaces.entry(space).or_default();
        if own.is_empty() {
            *own = documents;
            return;
        }
        for waiting in parcel::take_all(&mut documents) {
            parcel::add(own, keys::PARCEL, &waiting);
        }
        parcel::add(own, keys::PARCEL, &documents);
    }

    fn new_space(&mut self) -> Space {
        let used = self.spaces.keys().copied().chain([self.here, self.latest]);
        let highest = used.fold(self.students.highest_space, Space::max);
        self.students.highest_space = highest.saturating_add(1);
        self.students.highest_space
    }
}
