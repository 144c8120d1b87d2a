//! Keeps apart the work of the students who share a browser.
//!
//! Each student has a [`Space`] of documents, and a tab works in one of them. Switching students
//! therefore moves nothing, and a tab that was left open still writes to its own student's space.
//! A space has no owner until an ID is entered in it.
//!
//! Documents never overwrite those of another space. They travel as a [`Parcel`], which the
//! owner's page [merges](crate::backup::merge) like a file.

mod parcel;

use std::collections::BTreeMap;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::Progress;
use crate::backup::keys::{self, Space};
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
    /// The documents as they were read, and the space whose plain keys they have.
    stored: (Documents, Space),
    here: Space,
    latest: Space,
    students: Students,
    spaces: BTreeMap<Space, Documents>,
    parcels: Vec<Parcel>,
}

impl Student {
    /// True if this is the student's ID, however it is formatted.
    pub fn has_id(&self, id: &str) -> bool {
        normalize_id(&self.id) == normalize_id(id)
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

fn read_json<T: DeserializeOwned + Default>(text: Option<&str>) -> T {
    text.and_then(|text| serde_json::from_str(text).ok()).unwrap_or_default()
}

/// Adds a value to `documents`. An unchanged value keeps its stored text, even if that is damaged.
fn write_json<T>(documents: &mut Documents, stored: &Documents, key: &str, value: &T)
where
    T: Serialize + DeserializeOwned + Default + PartialEq,
{
    let old = stored.get(key);
    if read_json::<T>(old.map(String::as_str)) == *value {
        documents.extend(old.map(|text| (key.to_owned(), text.clone())));
    } else if *value != T::default() {
        documents.insert(key.to_owned(), serde_json::to_string(value).unwrap_or_default());
    }
}

impl Students {
    /// Parses the stored document. If it is damaged, [`Owners::settle`] finds the students again.
    pub fn read(text: Option<&str>) -> Self {
        read_json(text)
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
    let is_work = |key: &str| key.trim_start_matches(keys::RESTORED).starts_with(keys::WORK);
    let work = documents.iter().filter(|(key, _)| is_work(key) && keys::is_personal(key));
    work.filter_map(|(key, text)| Some((key.clone(), Progress::read(text).ok()?))).collect()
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
    /// Reads the documents whose keys [concern owners](keys::concerns_owners), as they are
    /// [seen](keys::translate) from the space `here`.
    pub fn read(mut documents: Documents, here: Space) -> Self {
        documents.retain(|key, _| keys::concerns_owners(key));
        let mut spaces = BTreeMap::<Space, Documents>::new();
        for (key, text) in &documents {
            if let Some((space, plain)) = keys::locate(key, here) {
                spaces.entry(space).or_default().insert(plain.to_owned(), text.clone());
            }
        }
        let get = |key| documents.get(key).map(String::as_str);
        Self {
            here,
            latest: read_json(get(keys::LATEST_SPACE)),
            students: Students::read(get(keys::STUDENTS)),
            spaces,
            parcels: Parcel::read_all(get(keys::PARCELS)),
            stored: (documents, here),
        }
    }

    /// The space in which the tab must continue once it has applied the changes.
    pub const fn here(&self) -> Space {
        self.here
    }

    /// The student who works in this tab.
    pub fn student(&self) -> Option<&Student> {
        self.students.owner(self.here)
    }

    /// Returns the changes, with keys like those that were read. It is safe to stop when the
    /// storage is full, because a document is deleted only after its copy has been written.
    pub fn changes(&self) -> Vec<Change> {
        let (stored, viewpoint) = &self.stored;
        let mut documents = Documents::new();
        for (space, own) in &self.spaces {
            let rename = |key| keys::translate(key, *space, *viewpoint);
            documents.extend(own.iter().map(|(key, text)| (rename(key), text.clone())));
        }
        write_json(&mut documents, stored, keys::STUDENTS, &self.students);
        write_json(&mut documents, stored, keys::PARCELS, &self.parcels);
        write_json(&mut documents, stored, keys::LATEST_SPACE, &self.latest);

        let mut changes = changes(stored, documents);
        changes.sort_by_key(|(key, text)| match text {
            // A parcel may hold the only other copy of code that an assignment is about to lose.
            Some(_) if key == keys::PARCELS => 0,
            Some(_) if keys::locate(key, 0).is_some() => 1,
            Some(_) => 2,
            None => 3,
        });
        changes
    }

    /// Gives stored work to its owners. Releases up to 1.10 kept everyone's work in one space.
    pub fn settle(&mut self) {
        for space in Vec::from_iter(self.spaces.keys().copied()) {
            let found = students_in(&self.spaces[&space]);
            if let Some(owner) = self.students.owner(space).cloned() {
                if found.iter().any(|student| !owner.has_id(&student.id)) {
                    self.move_out_others(&owner);
                }
            } else if self.students.is_empty() && found.len() == 1 {
                self.students.students.push(Student { space, ..found[0].clone() });
            } else if !found.is_empty() || ![self.here, self.latest].contains(&space) {
                let documents = self.spaces.remove(&space).unwrap_or_default();
                let rest = self.distribute(documents);
                self.spaces.insert(space, rest);
                if let Some(last) = found.last().filter(|_| space == self.here) {
                    self.switch_to(&last.id);
                }
            }
        }
    }

    fn move_out_others(&mut self, owner: &Student) {
        let own = self.spaces.entry(owner.space).or_default();
        let mut others = Documents::new();
        for (key, work) in assignments(own) {
            let id = &work.submission.student_id;
            if is_id(id) && !owner.has_id(id) {
                others.extend(own.remove_entry(&key));
            }
        }
        self.distribute(others);
    }

    /// Gives each assignment among several students' documents to the student who is named in it.
    /// All code and other work waits to be claimed. Returns the documents that are none of these.
    pub fn distribute(&mut self, mut documents: Documents) -> Documents {
        let found = students_in(&documents);
        let (work, unowned) = parcel::separate(&mut documents);
        for parcel in unowned {
            self.add_parcel(parcel);
        }
        for (index, student) in found.iter().cloned().enumerate() {
            // An assignment that was only opened stays in the latest student's list.
            let is_own = |id: &str| student.has_id(id) || (!is_id(id) && index + 1 == found.len());
            let own = work.iter().filter(|(_, work)| is_own(&work.submission.student_id));
            let own = Documents::from_iter(own.map(|(key, work)| (key.clone(), work.write())));
            if let Some(known) = self.students.find(&student.id) {
                self.add_parcel(Parcel { owner: Some(known.space), documents: own });
            } else {
                let space = self.new_space();
                self.spaces.insert(space, own);
                self.students.students.push(Student { space, ..student });
            }
        }
        documents
    }

    /// Returns to their owners the documents that were set aside from storage, and returns those
    /// that are not personal.
    pub fn recover(&mut self, mut stored: Documents) -> Documents {
        let earlier = Self::read(stored.clone(), 0);
        let parcels = earlier.parcels.into_iter().map(|parcel| parcel.documents);
        for documents in earlier.spaces.into_values().chain(parcels) {
            self.distribute(documents);
        }
        stored.retain(|key, _| !keys::concerns_owners(key));
        stored
    }

    /// Continues as the student with this ID. Work that was done here without an ID goes to them.
    pub fn enter(&mut self, id: &str) {
        if self.student().is_none() {
            self.correct_id(id);
        } else {
            self.switch_to(id);
        }
    }

    fn switch_to(&mut self, id: &str) {
        if let Some(student) = self.students.find(id) {
            self.here = student.space;
        } else {
            self.here = self.new_space();
            self.add_student(id);
        }
        self.latest = self.here;
    }

    /// Puts all work of this tab's student under another ID, where it joins any existing work.
    /// After a blank ID, the work has no owner again.
    pub fn correct_id(&mut self, id: &str) {
        let here = self.here;
        let waiting = self.parcels.iter_mut().filter(|parcel| parcel.owner == Some(here));
        let waiting = waiting.map(|parcel| &mut parcel.documents);
        for documents in self.spaces.get_mut(&here).into_iter().chain(waiting) {
            for (key, mut work) in assignments(documents) {
                work.submission.set_student_id(&work.copy, id);
                documents.insert(key, work.write());
            }
        }

        let other = self.students.find(id).map(|student| student.space).filter(|it| *it != here);
        if let Some(other) = other {
            self.students.students.retain(|student| student.space != here);
            for parcel in self.parcels.iter_mut().filter(|parcel| parcel.owner == Some(here)) {
                parcel.owner = Some(other);
            }
            let documents = self.spaces.remove(&here).unwrap_or_default();
            self.add_parcel(Parcel { owner: Some(other), documents });
            self.here = other;
        } else if !is_id(id) {
            self.students.students.retain(|student| student.space != here);
        } else if let Some(student) = self.student_mut() {
            id.trim().clone_into(&mut student.id);
        } else {
            self.add_student(id);
        }
        self.latest = self.here;
    }

    /// True if [`Self::correct_id`] would discard the solution of an exercise that has variants.
    pub fn would_discard_solutions(&self, id: &str) -> bool {
        let mut work = self.spaces.get(&self.here).into_iter().flat_map(assignments);
        work.any(|(_, work)| work.submission.would_discard_solutions(&work.copy, id))
    }

    /// Sets the name with which this student's next assignments start.
    pub fn set_name(&mut self, name: &str) {
        if let Some(student) = self.student_mut() {
            name.clone_into(&mut student.name);
        }
    }

    /// Forgets this tab's student if they have no work left. Their blank assignments stay listed.
    pub fn forget_if_empty(&mut self) {
        let here = self.here;
        let mut own = self.spaces.get(&here).cloned().unwrap_or_default();
        let (work, parcels) = parcel::separate(&mut own);
        let has_work = !parcels.is_empty()
            || work.iter().any(|(_, work)| parcel::has_answers(work))
            || self.parcels.iter().any(|parcel| parcel.owner == Some(here));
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

    /// Gives a parcel without an owner to this tab's student.
    pub fn claim(&mut self, claimed: &Parcel) {
        for parcel in self.parcels.iter_mut().filter(|parcel| *parcel == claimed) {
            parcel.owner.get_or_insert(self.here);
        }
    }

    /// Deletes a parcel, once its documents have been merged and saved.
    pub fn remove_parcel(&mut self, merged: &Parcel) {
        self.parcels.retain(|parcel| parcel != merged);
    }

    fn add_parcel(&mut self, parcel: Parcel) {
        if !parcel.documents.is_empty() && !self.parcels.contains(&parcel) {
            self.parcels.push(parcel);
        }
    }

    fn add_student(&mut self, id: &str) {
        // The student may have entered the name before the ID.
        let named = self.spaces.get(&self.here).and_then(|own| students_in(own).pop());
        let name = named.map_or_default(|student| student.name);
        let student = Student { id: id.trim().to_owned(), name, space: self.here };
        self.students.students.push(student);
    }

    fn student_mut(&mut self) -> Option<&mut Student> {
        self.students.students.iter_mut().find(|student| student.space == self.here)
    }

    fn new_space(&mut self) -> Space {
        let used = self.spaces.keys().copied().chain([self.here, self.latest]);
        let highest = used.fold(self.students.highest_space, Space::max);
        self.students.highest_space = highest.saturating_add(1);
        self.students.highest_space
    }
}
