//! Builds the production site and its downloadable packages from Trunk's output. `cargo xtask` runs
//! this tool.
//!
//! It is a separate crate so that `cargo xtask serve` does not have to compile this tool's
//! dependencies.

mod archive;
mod assemble;
mod budgets;
mod catalogs;
mod issue_form;
mod licenses;
mod minify;
mod parts;
mod single_file;
mod site;
mod size;
mod split;
mod stills;
mod texts;

use std::fs;
use std::path::Path;

use eyre::{Result, bail};
use quorate_i18n::Language;
use quorate_i18n::po::Translations;
use quorate_reference_html::manual::IMAGE_DIRECTORY;

use site::Site;

const USAGE: &str = "\
site-builder build TRUNK_OUTPUT WASM WORK_DIR SITE   split the wasm file and assemble the site
site-builder pack SITE OUT_DIR                       write quorate-site.zip and quorate.html
site-builder size SITE                               check the download budgets
site-builder licenses PACKAGE TARGET                 print the license notices for a package";

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match arguments[..] {
        ["build", trunk_output, wasm, work_dir, out] => {
            let program = split::split(Path::new(wasm), Path::new(work_dir))?;
            let notices = licenses::notices("quorate-web", "wasm32-unknown-unknown")?;
            let mut languages = Vec::new();
            for language in &Language::ALL[1..] {
                languages.push((
                    language.tag(),
                    Translations::read(*language).map_err(eyre::Report::msg)?,
                ));
            }
            let mut site = Site::read(Path::new(trunk_output))?;
            issue_form::add(&mut site, &std::env::var("NEW_ISSUE_URL").unwrap_or_default())?;
            let stems = texts::add(&mut site);
            let site = assemble::assemble(site, program, &languages, notices, &stems)?;
            site.write(Path::new(out))?;
            // The service worker and the single file both leave out subdirectories.
            let images = Site::read(&Path::new(trunk_output).join(IMAGE_DIRECTORY))?;
            images.write(&Path::new(out).join(IMAGE_DIRECTORY))
        }
        ["pack", directory, out] => {
            let [directory, out] = [directory, out].map(Path::new);
            let site = Site::read(directory)?;
            fs::create_dir_all(out)?;
            fs::write(out.join("quorate-site.zip"), archive::zip(directory)?)?;
            fs::write(out.join("quorate.html"), single_file::document(&site)?)?;
            Ok(())
        }
        ["size", site] => size::check(&Site::read(Path::new(site))?),
        ["licenses", package, target] => {
            print!("{}", licenses::notices(package, target)?);
            Ok(())
        }
        _ => bail!("usage:\n{USAGE}"),
    }
}
