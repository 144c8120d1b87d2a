/// A node remembers a delete, so that it delivers neither the delete nor an older write again.
/// zh: 节点记住删除操作，因此不会再次交付该删除或更旧的写入。
fn invariant_death_certificates(nodes, event) {
    // A duplicated or retried request may get a second stamp.
    if event.type == "arrive" { this[event.request.id] = event.request.id in this; }
    if event.type != "deliver" || type_of(event.value) != "request" { return; }
    let i = event.node;
    let write = event.value;
    let earlier = nodes[i].delivered;
    earlier.pop();
    if write !in earlier || this[write.id] != false { return; }
    let current = latest(earlier, write.key);
    if current.op != "delete" { return; }
    if current == write {
        return #{
            en: `Node ${name(i)} delivered ${describe(write)} twice. Keep the delete as a death certificate, which only a strictly higher stamp replaces.`,
            zh: `${name(i)} 把 ${describe(write)} 交付了两次。请把删除保留为死亡证明，只有严格更大的时间戳才能取代它。`,
            node: i,
        };
    }
    return #{
        en: `Node ${name(i)} resurrected ${describe(write)} after ${describe(current)}. Keep the delete as a death certificate, so that older writes lose to it.`,
        zh: `${name(i)} 交付 ${describe(current)} 之后，又交付了更旧的 ${describe(write)}。请把删除保留为死亡证明，使较旧的写入无法胜出。`,
        node: i,
    };
}
