//! Tests the diagnostics for the settings of real protocols.

use quorate_catalog::PROTOCOLS;
use quorate_core::Language::English;
use quorate_scenario::decode;
use quorate_scenario::limits::supported_nodes;

/// Returns the error or the warnings for a header.
fn diagnostics(header: &str) -> String {
    match decode(header, PROTOCOLS) {
        Ok(decoded) => {
            let warnings =
                decoded.warnings.into_iter().chain(decoded.scenario.warning_for_cluster_size());
            warnings.map(|warning| warning.render(English)).collect()
        }
        Err(error) => error.render(English),
    }
}

#[test]
fn unknown_name_is_reported_whatever_its_first_letter() {
    for letter in ('a'..='z').chain('A'..='Z') {
        let text = diagnostics(&format!("raft {letter}zzzzzz=4"));
        assert!(text.contains("unknown option") && text.contains("prevote, "), "{text}");
    }
}

#[test]
fn suggestions_are_valid_input() {
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        for parameter in meta.parameters {
            let setting = format!("{}={}", parameter.id, parameter.default);
            assert_eq!(diagnostics(&format!("{} {setting}", meta.id)), "");
            let text = diagnostics(&format!("{} {}", meta.id, setting.to_uppercase()));
            assert!(text.contains(&format!("did you mean {setting}?")), "{text}");
        }
    }
    assert!(diagnostics("raft dealy=5ms-9ms").ends_with("did you mean delay=5ms-9ms?"));
    assert!(diagnostics("raft nodez=99").ends_with("did you mean the setting “nodes”?"));
}

#[test]
fn decimal_is_one_value() {
    for header in ["detectors phi=8.0", "detectors\nphi=8.0", "1.detectors.phi=8.0~1.end"] {
        assert!(diagnostics(header).contains("“phi=8.0”; use an integer"), "{header}");
    }
    assert_eq!(diagnostics("raft loss=0.5% ~ 1s end"), "");
}

#[test]
fn only_unsupported_cluster_sizes_are_reported() {
    for protocol in PROTOCOLS {
        let sizes = supported_nodes(*protocol);
        for nodes in [sizes.start() - 1, *sizes.start(), *sizes.end(), sizes.end() + 1] {
            let header = format!("{} n{nodes}", protocol.meta().id);
            assert_eq!(diagnostics(&header).is_empty(), sizes.contains(&nodes), "{header}");
        }
    }
}
