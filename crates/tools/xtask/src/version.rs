//! Checks that a release tag, the workspace's version and the changelog agree.

use std::fs;

use crate::shell::{Failure, Repository};

pub(crate) fn check(repository: &Repository, tag: &str) -> Result<(), Failure> {
    let path = repository.path("CHANGELOG.md");
    let changelog = fs::read_to_string(&path).map_err(|error| Failure::io(&path, &error))?;
    compare(tag, env!("CARGO_PKG_VERSION"), &changelog)
}

fn compare(tag: &str, version: &str, changelog: &str) -> Result<(), Failure> {
    if tag.strip_prefix('v') != Some(version) {
        let reason = format!("the tag is {tag}, but the version in Cargo.toml requires v{version}");
        return Err(Failure::new(reason));
    }
    let heading = format!("## {version} (");
    if !changelog.lines().any(|line| line.starts_with(&heading)) {
        return Err(Failure::new(format!("CHANGELOG.md has no heading `{heading}DATE)`")));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::compare;

    const CHANGELOG: &str = "# Changelog\n\n## 1.2.30 (2027-01-05)\n";

    #[test]
    fn the_tag_must_name_the_version() {
        assert!(compare("v1.2.30", "1.2.30", CHANGELOG).is_ok());
        for tag in ["1.2.30", "v1.2.3", "v1.2.30-rc1", ""] {
            assert!(compare(tag, "1.2.30", CHANGELOG).is_err(), "{tag}");
        }
    }

    #[test]
    fn the_changelog_must_list_the_version() {
        let failure = compare("v1.2.3", "1.2.3", CHANGELOG).expect_err("the heading is missing");
        assert!(failure.to_string().contains("## 1.2.3 (DATE)"));
    }
}
