//! Tells the linker to keep the wasm relocations that code splitting requires.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo::rustc-link-arg-bin=web=--emit-relocs");
    }
}
