//! Merges and shortens the style sheets: visitors wait for each byte and each request.
//!
//! Those of the first picture also stand in the document, behind its requests: they come while the
//! line would idle for a round trip.

use std::fs;
use std::io;
use std::path::Path;

use base64::prelude::{BASE64_STANDARD, Engine};
use sha2::{Digest, Sha256};

use crate::shell::{Failure, Repository};

const STYLE_POLICY: &str = "style-src";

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
    let (mut tags, mut policy) = (String::new(), STYLE_POLICY.to_owned());
    // Only neighbours are merged: the order of rules decides between them.
    for group in links.chunk_by(|one, next| tier(one) == tier(next)) {
        let mut rules = String::new();
        for file in group.iter().map(|link| dist.join(address(link))) {
            rules.push_str(&shortened(&fs::read_to_string(&file)?));
            fs::remove_file(file)?;
        }
        let hash = Sha256::digest(&rules);
        let name = format!("styles-{}.css", &format!("{hash:x}")[..16]);
        fs::write(dist.join(&name), &rules)?;
        if tier(group[0]).is_none() {
            tags += &format!("<style>{rules}</style>");
            policy += &format!(" 'sha256-{}'", BASE64_STANDARD.encode(hash));
        }
        // `parts.js` loads the sheets of a tier, `boot.js` the others where a host forbids them.
        tags += &group[0].replace(address(group[0]), &name).replace("href=", "data-href=");
    }
    let page = links.iter().fold(index.clone(), |page, link| page.replace(link, ""));
    let page = page.replacen(STYLE_POLICY, &policy, 1).replacen("</head>", &(tags + "</head>"), 1);
    fs::write(dist.join("index.html"), page)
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
