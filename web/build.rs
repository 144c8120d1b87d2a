//! Tells the linker to keep the wasm relocations that code splitting requires. Without code
//! splitting, embeds the translations in the single module.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo::rustc-link-arg-bin=web=--emit-relocs");
    } else if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|it| it == "wasm32") {
        // The development build is stripped, but wasm-bindgen reads this section.
        println!("cargo::rustc-link-arg-bin=web=--keep-section=target_features");
        quorate_i18n::po::write_embedded();
    }
}
