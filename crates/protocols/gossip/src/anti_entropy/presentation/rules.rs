//! The event log message and literature reference for each anti-entropy rule.

pub(crate) use crate::presentation::rules::{MAILS_AGAIN, OVERFLOWS, READS, TAKES_UPDATE};

quorate_core::rules! {
    [TAKES_UPDATE, READS, MAILS_AGAIN, OVERFLOWS]
    MAILS(site, operation) from "Demers et al. §1.2" =
        "{site} sends {operation} to every other node";
    COMPARES(site, partner) from "Demers et al. §1.3" is minor =
        "{site} starts anti-entropy with a random peer, {partner}";
    SAME(site, partner) from "Demers et al. §1.3, checksums" is minor =
        "The checksums that {site} and {partner} compared match, so the exchange ends";
    DIFFERS(site, partner) from "Demers et al. §1.3, checksums" is minor =
        "The checksums of {site} and {partner} differ, so they exchange items";
    GOES_BACK(site, partner) from "Demers et al. §1.3, recent update lists and peel back" =
        "The replicas of {site} and {partner} still differ, so the nodes exchange older items";
    DESCENDS(site, partner, count, level) from "Merkle 1987; Dynamo §4.7" =
        "{site} and {partner} compare level {level} of their Merkle trees and find {count} \
         mismatched hash"
        | "{site} and {partner} compare level {level} of their Merkle trees and find {count} \
           mismatched hashes";
    LEARNS(site, operation, partner) from "Demers et al. §1.3" =
        "{site} stores {operation} from {partner}: the latest timestamp wins";
    DELETES(site, operation, partner) from "Demers et al. §2" =
        "{site} deletes its value after receiving a newer death certificate ({operation}) from \
         {partner}";
    KEEPS_DORMANT(site, operation) from "Demers et al. §2.1" =
        "{site} is a retention site and keeps a dormant death certificate for {operation}";
    FORGETS(site, operation) from "Demers et al. §2.1" =
        "{site} discards the expired death certificate for {operation}";
    REACTIVATES(site, operation, partner) from "Demers et al. §2.1" marks Fault =
        "{site} reactivates its death certificate because {partner} still has {operation}";
    TELLS(site, partner) from "Demers et al. §1.4" is minor =
        "{site} pushes its hot rumors to a random peer, {partner}";
    LOSES_INTEREST(site, operation) from "Demers et al. §1.4" =
        "{site} stops spreading {operation}";
}
