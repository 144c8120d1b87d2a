//! The table of keys at each replica, which direct mail and anti-entropy share.

use quorate_core::diagrams::{DiagramSource, Figure, Header, Look, Panel, Tile};
use quorate_core::text::format_duration;
use quorate_core::{Protocol, SortedMap, Tone, tr};

use crate::store::{Payload, Store};

pub(crate) fn replicas<C: Payload, P: Protocol<Durable = Store<C>>>(
    run: &DiagramSource<'_>,
) -> Panel {
    let cluster = run.cluster::<P>();
    let mut newest = SortedMap::new();
    for item in
        run.nodes().filter_map(|node| cluster.durable(node)).flat_map(|it| it.items.values())
    {
        let version = newest.get_or_insert_with(item.key, || item.version());
        *version = item.version().max(*version);
    }
    let columns = newest.keys().map(|key| Header::new(key, key.to_string()));
    let matrix = run.node_matrix(columns.collect(), &|node, column| {
        let (key, version) = newest.iter().as_slice()[column];
        let Some(item) = cluster.durable(node).and_then(|it| it.items.get(&key)) else {
            return Tile::new(Look::Empty, "");
        };
        let look = if item.version() == version {
            Look::Solid(Tone::Success)
        } else {
            Look::Pending(Tone::Request)
        };
        let tile = match item.value() {
            Some(value) => Tile::new(look, format!("{key} = {value}")).symbol(value),
            None => Tile::new(look, tr!(run, "deleted", "已删除")).symbol("×"),
        };
        tile.note(format_duration(item.timestamp.time))
    });
    Panel::new("replicas", tr!(run, "Replicas", "副本"), Figure::Matrix(matrix))
        .note(tr!(run, "Each key's value and timestamp.", "每个键的值和时间戳。"))
        .key(Look::Solid(Tone::Success), tr!(run, "newest", "最新"))
        .key(Look::Pending(Tone::Request), tr!(run, "stale", "已过期"))
        .key(Look::Empty, tr!(run, "missing", "缺失"))
}
