//! Shortens the scripts of the page, and the names by which the program calls its glue.

use walrus::Module;

/// Gives wasm-bindgen's imports numbers instead of names with hashes, which do not compress.
pub(crate) fn number_imports(program: &mut Module, mut glue: String) -> String {
    for (number, import) in program.imports.iter_mut().enumerate() {
        let key = format!(" {}:", import.name);
        if import.name.starts_with("__wbg_") && glue.contains(&key) {
            glue = glue.replace(&key, &format!(" {number}:"));
            import.name = number.to_string();
        }
    }
    glue
}

/// The same script without indentation and lines of comment.
pub(crate) fn shortened(script: &str) -> String {
    let lines = script.lines().map(str::trim);
    lines.filter(|line| !line.is_empty() && !line.starts_with("//")).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn program_and_glue_agree_on_the_new_names() {
        let mut program = Module::default();
        let signature = program.types.add(&[], &[]);
        program.add_import_func("glue", "__wbg_a", signature);
        let glue = number_imports(&mut program, "{ __wbg_a: f, __wbg_ab: g }".to_owned());
        assert_eq!(glue, "{ 0: f, __wbg_ab: g }");
        assert!(program.imports.find("glue", "0").is_some());
    }
}
