//! Protocol families, and the difficulty levels of their lessons.

use std::collections::BTreeMap;

use serde::Deserialize;
use toml::Spanned;

use crate::files::{Content, Result};
use crate::text::Text;
use crate::{rust, sketch};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Families {
    #[serde(rename = "group")]
    groups: Vec<Group>,
    levels: BTreeMap<String, [String; 2]>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Group {
    title: Text,
    #[serde(rename = "family")]
    families: Vec<Family>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Family {
    title: Text,
    summary: Text,
    sketch: Spanned<String>,
    lab: Option<String>,
    anchor: Option<String>,
    protocols: Vec<String>,
}

/// Generates a `&[FamilyGroup]`, and a `&[(&str, [&str; 2])]` with the levels of each protocol.
pub(crate) fn families(content: &Content) -> Result<[String; 2]> {
    let source = content.read("families.toml")?;
    let Families { groups, levels } = source.parse()?;
    let family = |family: &Family| {
        Ok(format!(
            "Family {{ title: {}, summary: {}, sketch: {}, lab: {:?}, anchor: {:?}, \
             protocols: &{:?} }}",
            family.title.phrase(),
            family.summary.phrase(),
            sketch::find(content, &source, &family.sketch)?,
            family.lab,
            family.anchor.as_ref().or(family.protocols.first()).map_or("", String::as_str),
            family.protocols,
        ))
    };
    let groups = rust::try_slice(groups.iter().map(|group| {
        let families = rust::try_slice(group.families.iter().map(family))?;
        Ok(format!("FamilyGroup {{ title: {}, families: {families} }}", group.title.phrase()))
    }))?;
    Ok([groups, rust::slice(levels.iter().map(|entry| format!("{entry:?}")))])
}
