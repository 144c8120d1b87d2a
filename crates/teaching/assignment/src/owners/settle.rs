//! Finds the owners of work that an earlier release has stored, or that `storage.js` has set aside.

use serde::Deserialize;

use super::{Owners, Parcel, Student, assignments, is_id, parcel, students_in};
use crate::backup::Documents;
use crate::backup::keys::{self, Key, Owner, Space};

/// The space of the documents that have plain keys.
const FIRST_SPACE: Space = 0;

/// An element of [`keys::OLD_PARCELS`].
#[derive(Deserialize)]
struct OldParcel {
    owner: Option<Space>,
    documents: Documents,
}

impl Owners {
    /// Gives stored work to its owners, and leaves the rest to be claimed.
    pub fn settle(&mut self) {
        self.split_old_parcels();
        for space in Vec::from_iter(self.spaces.keys().copied()) {
            self.settle_space(space);
        }
        for parcel in Parcel::read_all(&self.shared) {
            if Key::parse(&parcel.key).owner == Owner::Teacher {
                self.take_students_documents(parcel);
            }
        }
    }

    fn split_old_parcels(&mut self) {
        let Some(text) = self.shared.get(keys::OLD_PARCELS) else { return };
        let Ok(parcels) = serde_json::from_str::<Vec<OldParcel>>(text) else { return };
        self.shared.remove(keys::OLD_PARCELS);
        for OldParcel { owner, documents } in parcels {
            match owner {
                Some(space) => {
                    parcel::add(self.spaces.entry(space).or_default(), keys::PARCEL, &documents);
                }
                None => parcel::add(&mut self.shared, keys::UNCLAIMED_PARCEL, &documents),
            }
        }
    }

    /// Releases up to 1.10 kept everyone's work in one space.
    fn settle_space(&mut self, space: Space) {
        let found = students_in(&self.spaces[&space]);
        if let Some(owner) = self.students.owner(space).cloned() {
            if found.iter().any(|student| !owner.has_id(&student.id)) {
                self.move_out_others(&owner);
            }
        } else if self.students.is_empty() && found.len() == 1 {
            self.students.students.push(Student { space, ..found[0].clone() });
        } else if !found.is_empty() || ![self.here, self.latest].contains(&space) {
            let documents = self.spaces.insert(space, Documents::new()).unwrap_or_default();
            let unreadable = self.divide(documents);
            self.spaces.insert(space, unreadable);
            if let Some(last) = found.last().filter(|_| space == self.here) {
                self.enter(&last.id, &last.name);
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

    /// A parcel from `storage.js` can have anyone's documents, in spaces whose numbers have been
    /// given out again. Only the parcel's own list of students tells whose they are.
    fn take_students_documents(&mut self, parcel: Parcel) {
        let is_teachers = |(key, _): &(String, String)| Key::parse(key).owner == Owner::Teacher;
        let (teachers, others): (Documents, Documents) =
            parcel.documents.into_iter().partition(is_teachers);
        if others.is_empty() {
            return;
        }
        if teachers.is_empty() {
            self.shared.remove(&parcel.key);
        } else {
            self.shared.insert(parcel.key, parcel::write(&teachers));
        }
        self.absorb(Self::read(others, FIRST_SPACE));
    }

    /// Takes over what the storage had before it was cleared.
    fn absorb(&mut self, mut earlier: Self) {
        earlier.split_old_parcels();
        // That list has the earlier numbers of the spaces, so its students are added one by one.
        earlier.shared.remove(keys::STUDENTS);
        for (key, text) in earlier.shared {
            self.shared.entry(key).or_insert(text);
        }

        // The loop adds students, so this must be known before.
        let has_no_ids = self.students.is_empty() && earlier.students.is_empty();
        for (space, documents) in earlier.spaces {
            if let Some(student) = earlier.students.owner(space) {
                self.give(student.clone(), documents);
            } else if has_no_ids && space == FIRST_SPACE && students_in(&documents).is_empty() {
                // No ID has ever been entered, so nothing suggests that the browser has two users.
                self.deliver(self.here, documents);
            } else {
                self.distribute(documents);
            }
        }
    }

    /// Gives each assignment among several students' documents to the student who is named in it.
    /// All code and other work waits to be claimed.
    pub fn distribute(&mut self, mut documents: Documents) {
        documents.retain(|key, _| Key::parse(key).owner == Owner::Student);
        let unreadable = self.divide(documents);
        if !unreadable.is_empty() {
            let space = self.new_space();
            self.spaces.insert(space, unreadable);
        }
    }

    /// Like [`Self::distribute`], but returns the documents that cannot be read.
    fn divide(&mut self, mut documents: Documents) -> Documents {
        let waiting = parcel::take_all(&mut documents);
        let found = students_in(&documents);
        let (work, pieces) = parcel::separate(&mut documents);
        for piece in pieces {
            parcel::add(&mut self.shared, keys::UNCLAIMED_PARCEL, &piece);
        }
        for (index, student) in found.iter().enumerate() {
            // An assignment that was only opened stays in the latest student's list.
            let is_own = |id: &str| student.has_id(id) || (!is_id(id) && index + 1 == found.len());
            let own = work.iter().filter(|(_, work)| is_own(&work.submission.student_id));
            self.give(
                student.clone(),
                own.map(|(key, work)| (key.clone(), work.write())).collect(),
            );
        }
        for parcel in waiting {
            self.distribute(parcel);
        }
        documents
    }

    fn give(&mut self, student: Student, documents: Documents) {
        if let Some(known) = self.students.find(&student.id) {
            return self.deliver(known.space, documents);
        }
        let space = self.new_space();
        self.spaces.insert(space, documents);
        self.students.students.push(Student { space, ..student });
    }
}
