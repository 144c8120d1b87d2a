//! Merges and shortens the style sheets: visitors wait for each byte and each request.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io;
use std::path::Path;

use crate::shell::{Failure, Repository};

/// Replaces the style sheets in `dist/` by fewer and shorter ones.
pub(crate) fn merge(repository: &Repository) -> Result<(), Failure> {
    let dist = repository.path("dist");
    merge_in(&dist).map_err(|error| Failure::new(format!("{}: {error}", dist.display())))
}

fn merge_in(dist: &Path) -> io::Result<()> {
    let index = fs::read_to_string(dist.join("index.html"))?;
    let links: Vec<&str> = index
        .match_indices(r#"<link rel="stylesheet""#)
        .filter_map(|(start, _)| index[start..].split_inclusive('>').next())
        .collect();
    let mut merged = index.clone();
    // Only neighbours are merged: the order of rules decides between them.
    for group in links.chunk_by(|one, next| tier(one) == tier(next)) {
        let mut rules = String::new();
        for file in group.iter().map(|link| dist.join(address(link))) {
            rules.push_str(&shortened(&fs::read_to_string(&file)?));
            fs::remove_file(file)?;
        }
        let mut hasher = DefaultHasher::new();
        rules.hash(&mut hasher);
        let name = format!("styles-{:016x}.css", hasher.finish());
        fs::write(dist.join(&name), rules)?;
        // `parts.js` loads the sheets of a tier.
        let key = if tier(group[0]).is_some() { "data-href=" } else { "href=" };
        let link = group[0].replace(address(group[0]), &name).replace("href=", key);
        merged = merged.replace(group[0], &link);
        merged = group[1..].iter().fold(merged, |page, link| page.replace(link, ""));
    }
    fs::write(dist.join("index.html"), merged)
}

fn tier(link: &str) -> Option<&str> {
    link.split_once("data-tier=\"")?.1.split('"').next()
}

fn address(link: &str) -> &str {
    link.split('"').find(|value| value.ends_with(".css")).unwrap_or_default()
}

/// The same rules without comments and indentation.
fn shortened(sheet: &str) -> String {
    let (mut kept, mut rest) = (String::new(), sheet);
    while let Some((before, comment)) = rest.split_once("/*") {
        kept.push_str(before);
        rest = comment.split_once("*/").map_or("", |(_, after)| after);
    }
    kept.push_str(rest);
    let lines = kept.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sheet_keeps_its_rules() {
        let sheet =
            "/* What\n   it is. */\n\na {\n  --empty: ;\n\n  /* why */\n  b: c; /* d */\n}\n";
        assert_eq!(shortened(sheet), "a {\n--empty: ;\nb: c;\n}");
    }
}
