//! The properties of Scuttlebutt, which the [`History`](super::History) monitor checks. All except
//! convergence are invariants that hold despite crashes and lost, duplicated or delayed messages.

use quorate_core::{Parameters, Tick};

use super::settings::Settings;

quorate_core::properties! {
    NOTHING_MISSING = always "NothingMissing" from "van Renesse et al. 2008, invariant C(p, q)":
        "A replica at version v contains every value that the data's owner wrote up to version v \
         in the current generation, unless the value was later overwritten or deleted.",
        "副本同步到版本 v 时，必须包含所有者在当前 generation 中截至版本 v 写入的全部值，\
        后来覆盖或删除的除外。";
    NO_RESURRECTION = always "NoResurrection" from "chitchat, last_gc_version":
        "A replica at version v contains no value for a key that the data's owner deleted at or \
         below version v, unless the owner has since written the key again.",
        "副本同步到版本 v 时，如果所有者在版本 v 或更早删除了某个键，且之后没有再写入，\
         副本中就不能还有这个键的值。";
    ONLY_OWNER_WRITES = always "OnlyOwnerWrites" from "van Renesse et al. 2008, participants":
        "Every entry in a replica was written by the participant that owns the data, with the same \
         generation and version.",
        "副本中的每个条目都必须出自数据的所有者，且 generation 和版本号与写入时一致。";
    FRESH_AFTER_RESTART = always "FreshAfterRestart"
        from "Apache Cassandra, EndpointState: generation":
        "Each write has a higher (generation, version) than all of the participant's earlier \
         writes that may have reached a peer. This holds even across restarts.",
        "只要某次写入可能已传给对端，该参与者之后的写入就必须使用更大的（generation，版本号），\
         即使中途重启过也是如此。";
    NEVER_GOES_BACK = always "NeverGoesBack"
        from "van Renesse et al. 2008, versions; chitchat, last_gc_version":
        "While a node is running, its replicas never regress to an older version. Replicas are \
         compared by generation, then by the highest purged tombstone version, then by the highest \
         write version.",
        "节点运行期间，其副本不会回退到旧版本。判断副本新旧时，依次比较 generation、\
         已回收墓碑的最高版本号和写入的最高版本号。";
    RATES_ARE_CONSERVED = always "RatesAreConserved" from "van Renesse et al. 2008, flow control":
        "Exchanges never create write quota. In total, nodes receive no more quota than their \
         peers give up.",
        "节点间的交换不会凭空产生速率配额：所有节点收到的配额总量不超过转让出的配额总量。";
    CONVERGENCE = eventually "Convergence" from "van Renesse et al. 2008, anti-entropy"
        pending Explicit within convergence_deadline:
        "While all participants are connected and at least one is a seed, every write (or a newer \
         write to the same key) reaches all participants within a bounded time. This assumes at \
         most eight keys per participant and, on average, at most eight concurrent writes per \
         participant.",
        "只要所有参与者互通且其中有种子节点，\
         每次写入（或同一个键上更晚的写入）都会在有限时间内到达所有参与者。\
         前提是每个参与者最多有八个键，且平均每个参与者的并发写入不超过八次。";
}

fn convergence_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    Settings::of(parameters).convergence_deadline(nodes)
}
