//! Converts mouse or touch drags and node selections into actions that cut links or partition the
//! network.

use quorate_core::NodeId;
use quorate_diagram::Point;
use quorate_simulator::{Action, Group};

/// A line counts as longer by this fraction at each end, because people tend to stop short.
const LINE_EXTENSION: f64 = 0.25;

/// Returns the action that partitions all nodes by their side of `line`. A stroke across a single
/// link cuts only that link, and a line that crosses no link yields `None`.
pub(super) fn cut_along(nodes: &[(NodeId, Point)], [from, to]: [Point; 2]) -> Option<Action> {
    let line = [from.lerp(to, -LINE_EXTENSION), to.lerp(from, -LINE_EXTENSION)];
    // The first node's side comes first, whichever way the line was drawn.
    let first_side = side(line, nodes.first()?.1) > 0.0;
    let (left, right): (Vec<_>, Vec<_>) =
        nodes.iter().copied().partition(|(_, at)| (side(line, *at) > 0.0) == first_side);
    let mut crossed = Vec::new();
    for &(one, one_at) in &left {
        for &(other, other_at) in &right {
            if crosses([one_at, other_at], line) {
                crossed.push([one, other]);
            }
        }
    }
    let [left, right] = match crossed[..] {
        [] => return None,
        [link] => link.map(Group::one),
        _ => [left, right].map(|nodes| Group::new(nodes.into_iter().map(|(node, _)| node))),
    };
    Some(Action::Cut { left, right, one_way: false })
}

/// Returns the action that partitions `side` from the other nodes, or `None` if either side is
/// empty.
pub(crate) fn partition(side: &Group, node_count: usize) -> Option<Action> {
    let nodes = (0..node_count).map(|index| NodeId::new(index as u16));
    let (left, right): (Vec<_>, Vec<_>) = nodes.partition(|node| side.contains(*node));
    let has_both = !left.is_empty() && !right.is_empty();
    has_both.then(|| Action::Cut {
        left: Group::new(left),
        right: Group::new(right),
        one_way: false,
    })
}

/// Returns a cross product. Its sign indicates which side of the line the point is on.
fn side([from, to]: [Point; 2], point: Point) -> f64 {
    (to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x)
}

fn crosses(link: [Point; 2], line: [Point; 2]) -> bool {
    side(line, link[0]) * side(line, link[1]) < 0.0
        && side(link, line[0]) * side(link, line[1]) < 0.0
}

#[cfg(test)]
mod tests {
    use super::*;

    fn square() -> Vec<(NodeId, Point)> {
        let positions = [(0.0, 0.0), (10.0, 0.0), (10.0, 10.0), (0.0, 10.0)];
        let positions = positions.map(|(x, y)| Point::new(x, y)).into_iter().enumerate();
        positions.map(|(index, point)| (NodeId::new(index as u16), point)).collect()
    }

    fn groups(action: &Action) -> Option<(String, String)> {
        let Action::Cut { left, right, one_way: false } = action else { return None };
        let mut sides = [left.to_string(), right.to_string()];
        sides.sort();
        let [one, other] = sides;
        Some((one, other))
    }

    /// Draws a vertical line in both directions.
    fn cut(nodes: &[(NodeId, Point)], x: f64, span: [f64; 2]) -> Option<String> {
        let [from, to] = span.map(|y| Point::new(x, y));
        let action = cut_along(nodes, [from, to]);
        assert_eq!(action, cut_along(nodes, [to, from]));
        groups(&action?).map(|(one, other)| format!("{one}-{other}"))
    }

    #[test]
    fn line_across_several_links_partitions_all_nodes() {
        for end in [15.0, 9.0, 6.5, 4.2] {
            assert_eq!(cut(&square(), 6.0, [-1.0, end]).as_deref(), Some("AD-BC"), "{end}");
        }
    }

    #[test]
    fn line_that_stops_just_before_its_second_link_partitions() {
        assert_eq!(cut(&square()[..3], 6.0, [-1.0, 5.0]).as_deref(), Some("A-BC"));
    }

    #[test]
    fn stroke_across_one_link_cuts_only_that_link() {
        assert_eq!(cut(&square(), 5.0, [-1.0, 1.0]).as_deref(), Some("A-B"));
    }

    #[test]
    fn line_outside_the_cluster_cuts_nothing() {
        assert_eq!(cut(&square(), 5.0, [20.0, 30.0]), None);
        assert_eq!(cut(&square(), 20.0, [-5.0, 15.0]), None);
    }

    #[test]
    fn partition_requires_nodes_on_both_sides() {
        let one = Group::one(NodeId::new(1));
        let sides = partition(&one, 3).as_ref().and_then(groups);
        assert_eq!(sides, Some(("AC".to_owned(), "B".to_owned())));
        assert_eq!(partition(&Group::default(), 3), None);
        assert_eq!(partition(&Group::one(NodeId::new(0)), 1), None);
    }
}
