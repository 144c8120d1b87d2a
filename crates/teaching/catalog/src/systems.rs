//! Maps the names of real systems to the protocols that they use.

/// Each protocol's ID, with the systems that its reference page names.
const SYSTEMS: [(&str, &[&str]); 7] = [
    ("raft", &["etcd", "consul", "cockroachdb", "tikv"]),
    ("multi-paxos", &["chubby", "spanner"]),
    ("zab", &["zookeeper"]),
    ("totem", &["corosync", "pacemaker", "proxmox"]),
    ("nwr", &["dynamo", "cassandra", "scylladb", "riak", "voldemort"]),
    ("detectors", &["akka"]),
    ("swim", &["memberlist", "serf"]),
];

/// Returns the ID of the protocol that a real system uses, ignoring case.
#[must_use]
pub fn protocol_of_system(name: &str) -> Option<&'static str> {
    let name = name.to_ascii_lowercase();
    SYSTEMS.iter().find(|(_, systems)| systems.contains(&name.as_str())).map(|(id, _)| *id)
}
