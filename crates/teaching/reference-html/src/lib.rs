//! # The reference and the manual
//!
//! This crate renders each text to HTML once. The web app displays that HTML, and `page-builder`
//! publishes it as plain pages. All of it comes from the repository, so it is safe to insert
//! without escaping. Links are routes of the web app, such as `#/gallery/table`.

pub mod algorithm;
pub mod appendix;
mod content;
pub mod faq;
pub mod html;
pub mod incident;
pub mod manual;
mod normal_case;
pub mod table;

pub use content::{
    CONCEPT_TITLES, CONCEPTS, Concept, FAQ, FaqEntry, LocalizedText, REFERENCES, Reference,
    Section, TERMS, VOCABULARY, Vocabulary, concepts_file, faq_file, text_files,
};
pub use normal_case::Recording;
