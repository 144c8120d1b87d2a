//! Enables *Report a problem* in the web app.

use eyre::{Result, ensure};

use crate::site::{INDEX, Site, replace};

/// Writes the URL of the form for a new issue into the page, unless the URL is empty.
pub(crate) fn add(site: &mut Site, url: &str) -> Result<()> {
    if url.is_empty() {
        return Ok(());
    }
    let is_valid = url.starts_with("https://") && !url.contains(['"', '&', '?', '#']);
    ensure!(is_valid, "NEW_ISSUE_URL must be an HTTPS URL without a query or fragment: {url}");
    // The build and the service worker must not mistake a repository's name for a file name.
    let tag = format!(r#"<meta name="new-issue-url" content="{}">"#, url.replace('.', "&#46;"));
    site.add(INDEX, replace(site.text(INDEX)?, "</head>", &format!("{tag}</head>"))?);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_valid_url_is_added() -> Result<()> {
        let mut site = Site::default();
        site.add(INDEX, "</head>");
        add(&mut site, "")?;
        assert!(add(&mut site, "a/b").is_err() && add(&mut site, "https://a/\"").is_err());
        add(&mut site, "https://a/web.js")?;
        let page = r#"<meta name="new-issue-url" content="https://a/web&#46;js"></head>"#;
        assert_eq!(site.text(INDEX)?, page);
        Ok(())
    }
}
