//! Renders the pages with their templates, and writes them with their assets.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use eyre::{Result, WrapErr};
use minijinja::{Environment, UndefinedBehavior, Value, context, path_loader};
use quorate_core::Language;
use quorate_reference_html::html::{escape, rewrite_links};

use crate::links::{self, DIRECTORY};
use crate::navigation;
use crate::pages::Page;

const TEMPLATES: &str = "crates/tools/page-builder/templates";
/// The files in `web/styles` that the pages use, in cascade order.
const STYLE_SHEETS: &[&str] = &[
    "tokens",
    "base",
    "patterns",
    "font",
    "font-fallback",
    "picture",
    "buttons",
    "space-time",
    "listing",
    "grid-view",
    "figures",
    "reference",
    "protocol-table",
    "section-tabs",
    "miniatures",
    "plain-pages",
    "forced-colors",
];

/// All pages in all languages.
pub(crate) struct Site {
    pages: Vec<Page>,
    files: BTreeSet<String>,
    public_url: Option<String>,
}

impl Site {
    pub(crate) fn new(pages: Vec<Page>, public_url: Option<String>) -> Self {
        Self { files: pages.iter().map(Page::file).collect(), pages, public_url }
    }

    /// Replaces the pages of the site in `root`, and leaves the web app as it is.
    pub(crate) fn write(&self, root: &Path) -> Result<()> {
        let directory = root.join(DIRECTORY);
        if directory.exists() {
            fs::remove_dir_all(&directory)?;
        }
        let templates = Language::ALL.map(|language| templates(TEMPLATES, language));
        for page in &self.pages {
            let html = self.render(page, &templates[page.language]);
            let file = root.join(page.file());
            fs::create_dir_all(file.parent().unwrap_or(root))?;
            fs::write(file, html.wrap_err_with(|| page.file())?)?;
        }
        let mut styles = String::new();
        for name in STYLE_SHEETS {
            let file = format!("web/styles/{name}.css");
            styles += &fs::read_to_string(&file).wrap_err(file)?;
        }
        fs::write(directory.join("styles.css"), styles)?;
        fs::copy("crates/engine/diagram/font/inter.woff2", directory.join("inter.woff2"))?;
        fs::copy("web/static/icon.svg", directory.join("icon.svg"))?;
        if self.public_url.is_some() {
            fs::copy(".github/picture.png", directory.join("preview.png"))?;
            fs::write(root.join("sitemap.xml"), self.sitemap(&templates[0])?)?;
        }
        println!("wrote {} pages to {}", self.pages.len(), directory.display());
        Ok(())
    }

    fn render(&self, page: &Page, templates: &Environment<'_>) -> Result<String> {
        let root = links::root(&page.file());
        let versions = Language::ALL.into_iter().filter_map(|language| {
            let file = self.files.get(&links::file(language, &page.path))?;
            Some(context! { language => language.tag(), name => language.name(), file })
        });
        let html = templates.get_template(page.template)?.render(context! {
            root => &root,
            file => page.file(),
            title => &page.title,
            description => &page.description,
            versions => Value::from_iter(versions),
            public_url => self.public_url.as_deref(),
            navigation => navigation::links(&page.path, page.language),
            ..page.content.clone()
        })?;
        Ok(rewrite_links(&html, |it| Some(links::resolve(it, &root, page.language, &self.files))))
    }

    fn sitemap(&self, templates: &Environment<'_>) -> Result<String> {
        let files = Value::from_iter(&self.files);
        let public_url = self.public_url.as_deref();
        Ok(templates.get_template("sitemap.xml")?.render(context! { files, public_url })?)
    }
}

fn templates(directory: &'static str, language: Language) -> Environment<'static> {
    let mut templates = Environment::new();
    templates.set_loader(path_loader(directory));
    templates.set_undefined_behavior(UndefinedBehavior::SemiStrict);
    // The default formatter also escapes slashes, which would hide links from `rewrite_links`.
    templates.set_formatter(|output, _, value| {
        let text = value.to_string();
        Ok(output.write_str(&if value.is_safe() { text } else { escape(&text) })?)
    });
    templates.add_global("language", language.tag());
    templates.add_global("pages", format!("/{DIRECTORY}/{}", language.tag()));
    // `cargo xtask translations` collects these functions' strings, under the context `page`.
    let translate =
        move |english: &str, count| language.translate(&format!("page\u{4}{english}"), count);
    templates.add_function("tr", move |english: String| {
        translate(&english, None).map_or(english, str::to_owned)
    });
    templates.add_function("plural", move |one: String, other: String, count: u64| {
        let english = if count == 1 { &one } else { &other };
        translate(&one, Some(count)).unwrap_or(english).replace("{count}", &count.to_string())
    });
    templates
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site(public_url: Option<String>) -> Site {
        let page = |language, path: &str| Page {
            language,
            path: path.to_owned(),
            template: "layout.html",
            title: "a < b".to_owned(),
            description: "\"c\"".to_owned(),
            content: context! {},
        };
        let mut pages = Vec::from(Language::ALL.map(|language| page(language, "both")));
        pages.push(page(Language::English, "untranslated"));
        Site::new(pages, public_url)
    }

    #[test]
    fn a_public_url_adds_tags_for_search_engines() -> Result<()> {
        let templates = templates("templates", Language::English);
        let public = site(Some(links::public_url("https://example.org/q")?));
        let html = public.render(&public.pages[0], &templates)?;
        let private_html = site(None).render(&public.pages[0], &templates)?;
        for tag in [
            r#"rel="canonical" href="https://example.org/q/read/en/both.html""#,
            r#"hreflang="zh-CN" href="https://example.org/q/read/zh-CN/both.html""#,
            r#""og:title" content="a &lt; b""#,
            r#""og:description" content="&quot;c&quot;""#,
        ] {
            assert!(html.contains(tag) && !private_html.contains(tag), "{tag}");
        }
        assert!(!public.render(&public.pages[2], &templates)?.contains("zh-CN"));
        let sitemap = public.sitemap(&templates)?;
        assert_eq!(sitemap.matches("<loc>https://example.org/q/read/").count(), 3);
        Ok(())
    }
}
