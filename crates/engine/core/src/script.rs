//! Embeds scripts in the binary with their comments stripped.

/// Includes a script file at compile time, omitting lines that start with `#`.
///
/// Comments do not affect the scenario, and users never see the source file of a built-in script.
/// Stripping the comments reduces the download size.
#[macro_export]
macro_rules! script {
    ($path:expr) => {{
        const FILE: &str = include_str!($path);
        const BYTES: [u8; $crate::script::length(FILE)] = $crate::script::bytes(FILE);
        const SCRIPT: &str = match std::str::from_utf8(&BYTES) {
            Ok(script) => script,
            Err(_) => panic!("removing whole lines preserves valid UTF-8"),
        };
        SCRIPT
    }};
}

/// Returns the length of a script without its comment lines.
#[doc(hidden)]
#[must_use]
pub const fn length(file: &str) -> usize {
    copy_without_comments(file.as_bytes(), &mut [])
}

/// Returns a script without its comment lines. `LENGTH` must come from [`length`].
#[doc(hidden)]
#[must_use]
pub const fn bytes<const LENGTH: usize>(file: &str) -> [u8; LENGTH] {
    let mut bytes = [0; LENGTH];
    copy_without_comments(file.as_bytes(), &mut bytes);
    bytes
}

/// Copies the non-comment lines of `file` into `bytes`, truncating the output if the buffer is too
/// small. Returns the untruncated length.
const fn copy_without_comments(file: &[u8], bytes: &mut [u8]) -> usize {
    let (mut from, mut to) = (0, 0);
    let (mut at_line_start, mut in_comment) = (true, false);
    while from < file.len() {
        if at_line_start {
            in_comment = file[from] == b'#';
        }
        at_line_start = file[from] == b'\n';
        if !in_comment {
            if to < bytes.len() {
                bytes[to] = file[from];
            }
            to += 1;
        }
        from += 1;
    }
    to
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strips_only_full_line_comments() {
        const FILE: &str = "# above\nname n3 # behind\n# 中\n#\n10 crash A\n\n0 end\n# below";
        const SCRIPT: &str = "name n3 # behind\n10 crash A\n\n0 end\n";
        assert_eq!(length(FILE), SCRIPT.len());
        assert_eq!(str::from_utf8(&bytes::<{ length(FILE) }>(FILE)), Ok(SCRIPT));
    }
}
