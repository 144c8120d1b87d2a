//! Writes the first frames of all examples into a folder, for `cargo xtask build`.

use std::path::PathBuf;
use std::{env, fs, io};

use quorate_catalog::{FIRST_STORY, examples};
use quorate_proto::Language;
use quorate_web::first_frame;

fn main() -> io::Result<()> {
    let folder = env::args_os().nth(1).ok_or_else(|| io::Error::other("expected a folder"))?;
    for language in Language::ALL {
        let folder = PathBuf::from(&folder).join(language.tag());
        for example in examples() {
            let frame = first_frame(example, language);
            let frame = frame.ok_or_else(|| io::Error::other(example.name() + " does not open"))?;
            fs::create_dir_all(folder.join(example.group))?;
            fs::write(folder.join(example.name() + ".html"), &frame)?;
            if (example.group, example.preset.id) == FIRST_STORY {
                fs::write(folder.join("front.html"), &frame)?;
            }
        }
    }
    Ok(())
}
