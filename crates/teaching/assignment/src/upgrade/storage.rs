//! Up to release 1.10: the decisions in browser storage and in backups.
//!
//! They stay under their old storage key until the gradebook has the inputs to convert them.

use std::collections::{BTreeMap, BTreeSet};

use super::keys::{Conversion, OldRow, TOPICS, absent, answers, entry_hash};
use crate::ancestry::{History, Salt};
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::grade::matching::Class;
use crate::gradebook::model::decided::Decided;
use crate::gradebook::model::decisions::{Decisions, Ruling, Rulings};
use crate::gradebook::model::subject::{ASSUMED_POINTS, Item, Subject, Topic};
use crate::gradebook::store::conflicts::{
    BackupDifferences, DecisionChange, ImportedDecisions, Origin, merge_backup, merge_versions,
    without_group_conflict,
};
use crate::gradebook::store::stored::SavedDecisions;
use crate::student_copy::digest;
use crate::token::Document;

/// Release 1.8 stored each history under this prefix and the decision's key.
const HISTORY: &str = "backup history ";
/// Release 1.7 noted what the spreadsheets said when it last applied them.
const IMPORTED: &str = "imported ";
/// It also noted the hash of the last differing value in a backup.
const REJECTED: &str = "backup ";

struct OldDecisions {
    saved: SavedDecisions,
    /// The pairs under [`IMPORTED`] and [`REJECTED`].
    markers: Decisions,
}

impl OldDecisions {
    fn parse(pairs: &Decisions) -> Self {
        let mut saved = SavedDecisions::parse(pairs);
        let mut markers = Decisions::new();
        let is_marker = |key: &String| key.starts_with(IMPORTED) || key.starts_with(REJECTED);
        for (key, value) in saved.values.extract_if(.., |key, _| is_marker(key)) {
            let Some(key) = key.strip_prefix(HISTORY) else {
                markers.insert(key, value.text());
                continue;
            };
            saved.in_spreadsheets.insert(key.to_owned());
            // Without a readable history, a differing value counts as a concurrent edit.
            let history = serde_json::from_str(&value.text());
            saved.histories.extend(history.map(|history| (key.to_owned(), history)));
        }
        Self { saved, markers }
    }

    fn into_pairs(self) -> Decisions {
        self.saved.into_pairs().into_iter().chain(self.markers).collect()
    }

    /// True if the teacher has overruled this value from a backup with these markers.
    fn has_rejected(&self, key: &str, value: &Decided, markers: &Decisions) -> bool {
        let key = format!("{REJECTED}{key}");
        let marker = format!("{:x}", digest(&(value.text(), markers.get(&key))));
        self.markers.get(&key) == Some(&marker)
    }
}

/// Like [`record_decisions`](crate::record_decisions).
pub(crate) fn record(pairs: &mut Decisions, salt: Salt) {
    let mut old = OldDecisions::parse(pairs);
    old.saved.record(salt);
    *pairs = old.into_pairs();
}

/// Like [`merge_backup`].
pub(crate) fn merge(
    pairs: &mut Decisions,
    backup: &Decisions,
    restores: bool,
    salt: Salt,
) -> BackupDifferences {
    let [mut own, backup] = [&*pairs, backup].map(OldDecisions::parse);
    for (key, value) in &backup.saved.values {
        let marker = format!("{IMPORTED}{key}");
        let Some(mut version) = own.saved.version(key, salt) else {
            own.markers.extend(backup.markers.get(&marker).map(|text| (marker, text.clone())));
            continue;
        };
        if !backup.saved.histories.contains_key(key)
            && own.has_rejected(key, value, &backup.markers)
        {
            version.history.inherit(&History::in_file(None, &value.meaning()));
            own.saved.insert(key, version);
        }
    }
    *pairs = own.saved.into_pairs();
    let differences = merge_backup(pairs, &backup.saved.into_pairs(), restores, salt);
    pairs.extend(own.markers);
    differences
}

impl Gradebook {
    /// Moves the decisions of release 1.10 and earlier from `old` to `pairs`. Those about work that
    /// the inputs lack stay. Store `pairs` first, and `old` only if that succeeds.
    pub(super) fn upgrade_decisions(&self, old: &mut Decisions, pairs: &mut Decisions, salt: Salt) {
        let mut remaining = OldDecisions::parse(old);
        if remaining.saved.values.is_empty() {
            return;
        }
        let rows = self.old_rows(&remaining.saved);
        let Conversion { converted, used, .. } = Conversion::new(&remaining.saved, &rows);
        if used.is_empty() {
            return;
        }

        let aliases = self.edited_keys();
        let mut new = SavedDecisions::default();
        for (key, converted) in converted {
            let (source, mut version) = (&converted.source, converted.version);
            let is_rejected = remaining.has_rejected(source, &version.value, &Decisions::new());
            if is_rejected && pairs.contains_key(&key) {
                continue;
            }
            let aliases = aliases.get(&key).into_iter().flatten().copied();
            for key in aliases.filter(|alias| !pairs.contains_key(*alias)).chain([&key]) {
                // The teacher has had the chance to overrule what these spreadsheets say. Merging
                // an equal value again would start a new version, to which no undo applies.
                let versions = self.imports.decisions.versions.get(key).into_iter().flatten();
                let applied = remaining.markers.get(&format!("{IMPORTED}{source}"));
                if let Some(imported) = merge_versions(&Vec::from_iter(versions))
                    && (self.imports.unrecorded.contains(key)
                        || version.history.has_seen(&imported.history)
                        || imported.value.meaning() == version.value.meaning()
                        || applied.is_some_and(|it| {
                            Decided::parse(it).meaning() == imported.value.meaning()
                        }))
                {
                    version.history.inherit(&imported.history);
                }
                new.insert(key, version.clone());
                new.in_spreadsheets.insert(key.clone());
                new.undo.extend(converted.undo.clone().map(|undo| (key.clone(), undo.into())));
            }
        }
        self.apply_new_edits(&mut new, pairs, salt);
        merge_backup(pairs, &new.into_pairs(), false, salt);

        for key in used {
            remaining.saved.values.remove(&key);
            remaining.saved.histories.remove(&key);
            remaining.markers.remove(&format!("{IMPORTED}{key}"));
        }
        *old = remaining.into_pairs();
    }

    /// The edits beside a pasted link were not stored with it. Removing their file must undo them.
    fn apply_new_edits(&self, new: &mut SavedDecisions, pairs: &Decisions, salt: Salt) {
        let mut edits = ImportedDecisions::default();
        for key in self.edited_keys().into_values().flatten() {
            if !new.values.contains_key(key) && !pairs.contains_key(key) {
                edits.versions.insert(key.clone(), self.imports.decisions.versions[key].clone());
            }
        }
        let mut applied = SavedDecisions::default();
        applied.change_imports(&edits, &edits, salt);
        new.values.extend(applied.values);
        new.histories.extend(applied.histories);
        new.undo.extend(applied.undo);
    }

    /// An edit in an old spreadsheet now gets a key that names what it overrules, whereas storage
    /// has its result under the plain key. Maps each plain key to those of such edits.
    fn edited_keys(&self) -> BTreeMap<String, Vec<&String>> {
        let mut aliases = BTreeMap::<_, Vec<_>>::new();
        for (key, versions) in &self.imports.decisions.versions {
            if let Some(Subject { topic, target, item, .. }) = Subject::parse(key)
                && versions.iter().all(|version| matches!(version.origin, Origin::Edited(_)))
            {
                aliases.entry(Subject::new(topic, target, item).key()).or_default().push(key);
            }
        }
        aliases
    }

    /// Recreates the rows that release 1.10 made from the inputs.
    fn old_rows(&self, old: &SavedDecisions) -> Vec<OldRow> {
        let ids = self.items.iter().map(|task| &task.id);
        let mut rows = Vec::from_iter(self.entries.iter().map(|entry| {
            let mut answers = entry.submission().map_or_default(|it| answers(it, ids.clone()));
            if Document::detect(&entry.link).is_none() {
                // A spreadsheet is converted without the catalog, which a link to a run needs.
                answers.values_mut().for_each(|item| item.answer = 0);
            }
            let hash = entry_hash(&entry.source, &entry.link, entry.submission().is_some());
            OldRow { entry: hash, student: None, target: entry.target(), answers }
        }));

        let text = |key| old.values.get(&key).map_or_default(Decided::text);
        let rulings = rows.iter().map(|row| Rulings {
            student: text(row.key("owner")).trim().to_owned(),
            ruling: Ruling::parse(&text(row.key("ruling"))),
        });
        let class = Class::new(&self.entries, &Vec::from_iter(rulings));
        for ((row, entry), matched) in rows.iter_mut().zip(&self.entries).zip(&class.matches) {
            let Some(student) = matched.student().filter(|_| entry.has_work()) else { continue };
            let student = &class.students[student];
            // The first ID counted, even if a roster had corrected it.
            let first = &self.entries[student.entry].source.sender;
            let is_first = student.is_listed() && !first.student_id.is_empty();
            let sender = if is_first { first } else { &student.source.sender };
            row.student = Some(sender.keys().next().unwrap_or_else(|| sender.name.clone()));
        }
        rows
    }

    /// Decisions without recorded points are taken to have the points of the day of their upgrade.
    pub(crate) fn assume_points(&self, pairs: &mut Decisions) {
        let lacks_points = |subject: Subject| {
            matches!(subject.topic, Topic::Score | Topic::Override) && subject.item.seen.is_none()
        };
        if pairs.get(ASSUMED_POINTS).is_none_or(String::is_empty)
            && pairs.keys().filter_map(|key| Subject::parse(key)).any(lacks_points)
        {
            let mut list = Vec::from_iter(self.scorer.seen.iter().map(ToString::to_string));
            list.sort();
            list.push(self.scorer.total.to_string());
            pairs.insert(ASSUMED_POINTS.to_owned(), list.join(" "));
        }
    }
}

/// Gives the changes that an old backup makes their new keys, as far as a gradebook has their rows.
pub(crate) fn renamed(changes: &[DecisionChange], book: Option<&Gradebook>) -> Vec<DecisionChange> {
    let (old, mut renamed): (Vec<_>, Vec<_>) = changes.iter().cloned().partition(|change| {
        let is_old = |it| change.key.contains(it);
        Subject::parse(&change.key).is_none() && [" entry ", " student "].into_iter().any(is_old)
    });
    if old.is_empty() {
        return renamed;
    }
    let old = BTreeMap::from_iter(old.into_iter().map(|change| (change.key, change.values)));
    let values = old.iter().map(|(key, [_, new])| (key.clone(), Decided::parse(new)));
    let saved = SavedDecisions { values: values.collect(), ..SavedDecisions::default() };
    let rows = book.map_or_default(|book| book.old_rows(&saved));
    let Conversion { converted, used, .. } = Conversion::new(&saved, &rows);
    for (key, converted) in converted {
        renamed.push(DecisionChange { key, values: old[&converted.source].clone() });
    }

    // Of the two copies of a score or a comment, the student's is listed.
    let twins =
        old.iter().filter_map(|(key, values)| Some((key.split_once(" student ")?.0, values)));
    let twins = BTreeSet::from_iter(twins);
    for (key, values) in old.iter().filter(|(key, _)| !used.contains(*key)) {
        let (name, student) = key.split_once(" student ").unwrap_or_default();
        let name = key.split_once(" entry ").map_or(name, |(name, _)| name);
        let topic = TOPICS.iter().find(|(it, _)| *it == name).map_or(Topic::Score, |(_, it)| *it);
        let is_shared = matches!(topic, Topic::Score | Topic::Comment);
        if !(is_shared && student.is_empty() && twins.contains(&(name, values))) {
            let key = Subject::new(topic, absent(student), Item::default()).key();
            renamed.push(DecisionChange { key, values: values.clone() });
        }
    }
    renamed
}

/// Release 1.8 applied the edits in misaligned rows. Their file withholds these grades, so when it
/// is removed, each such edit becomes a conflict with the value that it overwrote.
pub(crate) fn dispute(saved: &mut SavedDecisions, misaligned: &ImportedDecisions, salt: Salt) {
    for (key, edits) in &misaligned.versions {
        for edit in edits {
            if let Origin::Edited(overwritten) = &edit.origin
                && let Some(mut own) = saved.version(key, salt)
                && own.value.meaning() == edit.value.meaning()
            {
                own.value = own.value.with_alternatives_of(overwritten);
                own.history.record(&own.value.meaning(), salt);
                saved.insert(key, without_group_conflict(key, own, salt));
            }
        }
    }
}
