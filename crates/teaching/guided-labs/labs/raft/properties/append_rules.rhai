/// A follower accepts AppendEntries exactly if it has the previous entry, and match_index covers only entries that it has stored.
/// zh: Follower 当且仅当拥有前一个条目时才接受 AppendEntries，且 match_index 只涵盖它已保存的条目。
fn invariant_append_rules(nodes, event) {
    if event.type != "receive" { return; }
    let i = event.node;
    let term = nodes[i].disk.term;
    let previous = if event.msg.type == "AppendEntries" { event.msg.prev_log_index };
    // The first leader's log is empty. Other formats and index bases are left to the other properties.
    if event.msg.type == "AppendEntries" { this.base = this.base ?? previous; }
    if previous == 0 && event.msg.prev_log_term != 0 { this.base = -1; }
    if this.base != 0 { return; }
    if nodes[i].role == "leader" && type_of(nodes[i].match_index) == "array" && nodes[i].match_index.len() == node_count() {
        for peer in 0..node_count() {
            let index = nodes[i].match_index[peer];
            if peer == i || !(index > 0) || nodes[peer].disk.term > term { continue; }
            let stored = nodes[peer].disk.log.get(index - 1)?.term;
            if stored != () && stored == nodes[i].disk.log.get(index - 1)?.term { continue; }
            return #{
                en: `The leader ${name(i)} has match_index ${index} for ${name(peer)}, but their logs do not match up to that index.`,
                zh: `Leader ${name(i)} 记录的 ${name(peer)} 的 match_index 为 ${index}，但两者的日志到该索引为止并不一致。`,
                node: i, index: index, field: "match_index",
            };
        }
    }
    if type_of(previous) != "i64" || type_of(event.msg.prev_log_term) != "i64" || event.msg.term != term { return; }
    if previous < 0 {
        return #{
            en: `Node ${name(event.from)} sent AppendEntries with prev_log_index ${previous}. next_index must not fall below 1.`,
            zh: `${name(event.from)} 发送的 AppendEntries 中 prev_log_index 为 ${previous}。next_index 不能小于 1。`,
            node: event.from,
        };
    }
    let has_previous = previous == 0 || nodes[i].disk.log.get(previous - 1)?.term == event.msg.prev_log_term;
    let success = event.messages_sent.get(-1)?.msg?.success;
    if success == true && !has_previous {
        return #{
            en: `Node ${name(i)} accepted AppendEntries, but does not have the previous entry (index ${previous}, term ${event.msg.prev_log_term}).`,
            zh: `${name(i)} 接受了 AppendEntries，但它没有前一个条目（索引 ${previous}，任期 ${event.msg.prev_log_term}）。`,
            node: i, index: previous,
        };
    }
    if success == false && has_previous {
        return #{
            en: `Node ${name(i)} rejected AppendEntries from the current leader, although its log matches at prev_log_index ${previous}.`,
            zh: `${name(i)} 的日志在 prev_log_index ${previous} 处是匹配的，却拒绝了当前 Leader 的 AppendEntries。`,
            node: i,
        };
    }
}
