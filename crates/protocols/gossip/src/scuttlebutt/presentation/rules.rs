//! The protocol rules shown in the event log, with their text and sources.

quorate_core::rules! {
    BEGINS(node, generation) from "Apache Cassandra, EndpointState: generation" is minor =
        "{node} starts in generation {generation}";
    RETURNS(node, generation) from "Apache Cassandra, EndpointState: generation" =
        "{node} restarts with an empty state in generation {generation}";
    WRITES(node, operation, version) from "van Renesse et al. 2008, participants" marks Commit =
        "{node} writes {operation} as version {version}";
    DELAYS(node, count) from "van Renesse et al. 2008, flow control" =
        "{node} has reached its rate limit and delays writes ({count} queued)";
    MEETS(node, participant, generation) from "Apache Cassandra, Gossiper" is minor =
        "{node} discovers {participant} (generation {generation})";
    REPLACES(node, participant, generation)
        from "Apache Cassandra, EndpointState: generation" marks Rollback =
        "{node} learns that {participant} is in generation {generation} and discards the old \
         replica";
    LEARNS(node, participant, version, from) from "van Renesse et al. 2008, reconciliation" =
        "{node} receives {participant}'s data up to version {version} from {from}";
    FINDS(node, partner, count) from "van Renesse et al. 2008, reconciliation" is minor =
        "{node} compares digests and sends {count} entry that {partner} is missing"
        | "{node} compares digests and sends {count} entries that {partner} is missing";
    LEAVES_OUT(node, partner, sent, omitted)
        from "van Renesse et al. 2008, scuttle ordering" =
        "{node} cannot fit all of the entries that {partner} is missing into one message (sent: \
         {sent}, omitted: {omitted})";
    STARTS_OVER(node, participant, from) from "chitchat, last_gc_version" marks Rollback =
        "{node} may have missed a deletion by {participant}, so it discards its replica of \
         {participant}'s data and resyncs from {from}";
    REFUSES(node, participant, version, from) from "chitchat, delta validation" =
        "{node} rejects a delta from {from} ({participant}'s entries after version {version}) \
         because applying it would leave a gap or restore a deleted key";
    COLLECTS(node, operation, participant) from "chitchat, grace period" =
        "{node} purges {participant}'s expired tombstone for {operation}";
    GIVES_RATE(node, share, partner) from "van Renesse et al. 2008, flow control" =
        "{node} transfers {share} of its write quota to {partner}, which needs a higher write rate";
    LEAVES(node) from "Apache Cassandra, Gossiper" =
        "{node} announces to all known peers that it is leaving";
    HEARS_OF_LEAVE(node, participant) from "Apache Cassandra, Gossiper" =
        "{node} learns that {participant} has left";
}
