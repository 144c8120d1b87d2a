//! Converts mouse or touch drags and node selections into actions that cut links or partition the
//! network.

use quorate_core::NodeId;
use quorate_diagram::Point;
use quorate_simulator::{Action, Group};

/// Returns the actions that cut every network link crossed by `line`. A line through the whole
/// cluster yields a single partition action. A shorter line yields one action per link.
pub(super) fn links_crossed(nodes: &[(NodeId, Point)], line: [Point; 2]) -> Vec<Action> {
    let mut crossed = Vec::new();
    for (index, one) in nodes.iter().enumerate() {
        for other in nodes.iter().skip(index + 1) {
            if crosses([one.1, other.1], line) {
                let is_left = side(line, one.1) > 0.0;
                crossed.push(if is_left { (one.0, other.0) } else { (other.0, one.0) });
            }
        }
    }
    if crossed.is_empty() {
        return Vec::new();
    }
    let left = Group::new(crossed.iter().map(|(left, _)| *left));
    let right = Group::new(crossed.iter().map(|(_, right)| *right));
    let is_partition = left.iter().count() * right.iter().count() == crossed.len();
    if is_partition {
        return vec![Action::Cut { left, right, one_way: false }];
    }
    let cut = |(left, right)| Action::Cut {
        left: Group::one(left),
        right: Group::one(right),
        one_way: false,
    };
    crossed.into_iter().map(cut).collect()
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

    #[test]
    fn line_through_cluster_creates_one_partition() {
        let line = [Point::new(5.0, -5.0), Point::new(5.0, 15.0)];
        let cuts = links_crossed(&square(), line);
        let found: Vec<_> = cuts.iter().filter_map(groups).collect();
        assert_eq!(found, [("AD".to_owned(), "BC".to_owned())]);
    }

    #[test]
    fn short_line_cuts_only_crossed_links() {
        let line = [Point::new(5.0, -1.0), Point::new(5.0, 1.0)];
        let found: Vec<_> = links_crossed(&square(), line).iter().filter_map(groups).collect();
        assert_eq!(found, [("A".to_owned(), "B".to_owned())]);
        let outside_line = [Point::new(20.0, 20.0), Point::new(30.0, 30.0)];
        assert!(links_crossed(&square(), outside_line).is_empty());
    }

    #[test]
    fn line_ending_inside_cluster_cuts_individual_links() {
        let line = [Point::new(6.0, -1.0), Point::new(6.0, 9.0)];
        let cuts = links_crossed(&square(), line);
        let found: Vec<_> = cuts.iter().filter_map(groups).map(|(a, b)| a + b.as_str()).collect();
        assert_eq!(found, ["AB", "AC", "BD"]);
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
