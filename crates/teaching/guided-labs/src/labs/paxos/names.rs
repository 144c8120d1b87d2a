//! Identifies the messages of Paxos, and the field in which a promise reports a ballot.

use quorate_core::NodeId;

use super::LAB;
use crate::names::{Name, Names};
use crate::probe::Probe;

const ACCEPTED_BALLOT: &str = "accepted_ballot";

/// Identifies the message types by their order in one ballot.
pub(super) fn find(probe: &mut Probe, step: usize) -> Names {
    probe.request(NodeId::new(0));
    probe.run_for(1000);
    let mut used = Vec::new();
    for message in probe.messages() {
        if !used.contains(&message.name) {
            used.push(message.name);
        }
    }
    let mut names = Names::default();
    if let Some(alias) = accepted_ballot_field(Probe::new(probe.world().setup().protocol)) {
        names.alias(Name::Field(ACCEPTED_BALLOT), &alias);
    }
    // Step 1 ends with `Accept`.
    let expected = if step == 1 { &LAB.messages[..3] } else { LAB.messages };
    for (name, alias) in expected.iter().zip(&used) {
        if used.iter().any(|it| it == name) || LAB.messages.contains(&alias.as_str()) {
            continue;
        }
        match *name {
            "Prepare" | "Decided" => names.alias(Name::Message(name), alias),
            // These define when a value is chosen, which must not depend on a guess.
            _ => names.require(Name::Message(name)),
        }
    }
    names
}

/// Starts a second ballot before the first is decided, and looks for the first in a promise.
fn accepted_ballot_field(mut probe: Probe) -> Option<String> {
    probe.request(NodeId::new(0));
    probe.run_until(100, |probe| probe.messages().iter().any(|it| it.name == "Accept"));
    probe.request(NodeId::new(1));
    probe.run_for(100);
    let messages = probe.messages();
    let mut sent = messages.iter().filter(|message| message.id.from == NodeId::new(0));
    let ballot = sent.find(|it| it.name == "Accepted")?.value.field("ballot").as_int()?;
    let promise = sent.find(|it| it.name == "Promise")?;
    let field = promise.field(ACCEPTED_BALLOT, |value| value.as_int() == Some(ballot))?;
    (field != "ballot").then(|| field.to_owned())
}
