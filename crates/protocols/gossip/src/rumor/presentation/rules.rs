//! The protocol rules shown in the event log, with their text and sources.

quorate_core::rules! {
    TAKES_UPDATE(site, operation) from "Demers et al. §1.4" marks Commit =
        "{site} accepts {operation} from a client and starts spreading it";
    NOT_A_RUMOR(site, operation) from "Demers et al. §1" =
        "{site} ignores {operation} because only SET operations can be applied in any order";
    PUSHES(site, partner) from "Demers et al. §1.4, Push vs. Pull" is minor =
        "{site} pushes its hot rumors to a random peer, {partner}" as rumor;
    PULLS(site, partner) from "Demers et al. §1.4, Push vs. Pull" is minor =
        "{site} pulls updates from a random peer, {partner}";
    ANSWERS_PULL(site, partner) from "Demers et al. §1.4, Push vs. Pull" is minor =
        "{site} replies to {partner} with its hot rumors";
    LEARNS(site, operation, partner) from "Demers et al. §1.4" =
        "{site} receives {operation} from {partner} and starts spreading it";
    WAS_NEEDED(partner, operation) from "Demers et al. §1.4, Blind vs. Feedback" is minor =
        "{partner} did not have {operation} at the start of the cycle, so the contact was \
         necessary";
    WAS_KNOWN(partner, operation) from "Demers et al. §1.4, Blind vs. Feedback" is minor =
        "{partner} already had {operation}, so the contact was unnecessary";
    COUNTS_MORE(site, partner, operation) from "Demers et al. §1.4, Minimization" =
        "{partner} already had {operation}, but {site} does not increment its counter because \
         {partner}'s counter is lower";
    LOSES_INTEREST(site, operation) from "Demers et al. §1.4, Counter vs. Coin" =
        "{site} loses interest: it assumes that {operation} is widely known and stops spreading it";
    TURNS_AWAY(site, peer) from "Demers et al. §1.4, Connection Limit" =
        "{site} has reached its connection limit for this cycle and rejects {peer}";
    HUNTS(site, partner) from "Demers et al. §1.4, Hunting" =
        "{site} is rejected by {partner} and tries another peer";
}
