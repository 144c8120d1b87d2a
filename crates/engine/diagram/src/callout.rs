//! Positions a lesson card next to the cluster view. A connector line joins the card to its
//! subject, which is the node or client that the card describes.

use quorate_core::NodeId;

use crate::geometry::{Area, Point, Size};
use crate::layout::{Insets, Layout};

/// The placement of a lesson card.
#[derive(Clone, PartialEq, Debug)]
pub struct Callout {
    /// The card's top-left corner.
    pub at: Point,
    /// The connector from the subject to the card. Empty if there is no subject or the line would
    /// cross another element.
    pub connector: Vec<Point>,
}

/// The margin between a card and the edge of the view.
const EDGE_MARGIN: f64 = 16.0;
/// The gap between a connector and its participant.
const CONNECTOR_GAP: f64 = 4.0;
/// The minimum distance between a connector's endpoint and the corners of the card.
const CORNER_MARGIN: f64 = 18.0;
/// The vertical distance between candidate card positions.
const CANDIDATE_SPACING: f64 = 12.0;
/// The penalty for each element that a connector crosses, expressed as extra connector length.
const CROSSING_COST: f64 = 10_000.0;
/// A card with more subjects than this has no connector, because pointing at just one of them would
/// be misleading.
const SUBJECTS_MAX: usize = 2;

impl Layout {
    /// Places a card in the left or right inset (margin), as close as possible to the participants
    /// in `subjects`. If both insets are zero, the card is placed below the cluster.
    #[must_use]
    pub fn callout(&self, size: Size, insets: &Insets, card: Size, subjects: &[NodeId]) -> Callout {
        let subjects = if subjects.len() > SUBJECTS_MAX { &[] } else { subjects };
        // Use a reserved column however tight it is, because no other space is free of nodes.
        let margin = |inset: f64| (inset > 0.0).then(|| (inset - card.width).max(0.0) / 2.0);
        let right = margin(insets.right).map(|margin| size.width - margin - card.width);
        let left = margin(insets.left);
        let columns: Vec<f64> = right.into_iter().chain(left).collect();
        if columns.is_empty() {
            // Omit the connector, because it would cross the labels of the nodes above the card.
            let at = Point::new((size.width - card.width) / 2.0, size.height - card.height);
            return Callout { at, connector: Vec::new() };
        }
        let (top, bottom) =
            (insets.top + EDGE_MARGIN, size.height - insets.bottom - EDGE_MARGIN - card.height);
        if subjects.is_empty() {
            let at = Point::new(columns[0], top.max((top + bottom) / 2.0));
            return Callout { at, connector: Vec::new() };
        }
        let steps = ((bottom - top) / CANDIDATE_SPACING).max(0.0) as u32;
        let candidate_ys = (0..=steps).map(|step| top + f64::from(step) * CANDIDATE_SPACING);
        let candidates = candidate_ys.flat_map(|y| columns.iter().map(move |x| Point::new(*x, y)));
        let choices = candidates.flat_map(|at| subjects.iter().map(move |one| (at, *one)));
        let choices = choices.filter_map(|(at, one)| {
            let connector = self.side_connector(one, Area::at(at, card))?;
            let crossings = self.crossings(&connector, one);
            let middle = (at.y + card.height / 2.0 - connector[0].y).abs();
            let cost = crossings as f64 * CROSSING_COST
                + connector[0].distance(connector[1])
                + middle / 2.0;
            Some((
                cost,
                Callout { at, connector: if crossings == 0 { connector } else { Vec::new() } },
            ))
        });
        let lowest_cost = choices.min_by(|(one, _), (other, _)| one.total_cmp(other));
        lowest_cost.map_or_else(
            || Callout { at: Point::new(columns[0], top), connector: Vec::new() },
            |(_, callout)| callout,
        )
    }

    /// The connector from a participant to the nearest point on the side of a card.
    fn side_connector(&self, subject_id: NodeId, card: Area) -> Option<Vec<Point>> {
        let middle = self.position(subject_id)?;
        let x = if card.left > middle.x { card.left } else { card.right };
        let corner = CORNER_MARGIN.min(card.height() / 2.0);
        // `clamp` would panic if rounding put the lower bound above the upper bound.
        let y = middle.y.min(card.bottom - corner).max(card.top + corner);
        let end = Point::new(x, y);
        let start = middle
            .translated(middle.direction(end), self.edge_distance(subject_id) + CONNECTOR_GAP);
        Some(vec![start, end])
    }

    /// The number of links, captions and other participants that a connector crosses.
    fn crossings(&self, line: &[Point], subject: NodeId) -> usize {
        let [from, to] = *line else { return 0 };
        let is_other = |at: &&Point| Some(**at) != self.position(subject);
        let nodes = self.nodes.iter().filter(is_other).map(|at| self.node_body(*at));
        let clients = self.clients.iter().filter(is_other).map(|at| Area::around(*at, self.client));
        let captions =
            (0..self.nodes.len() as u16).filter_map(|it| self.caption_area(NodeId::new(it)));
        let areas = nodes.chain(clients).chain(captions);
        let straddles = |a: Point, b: Point, ends: [Point; 2]| {
            let [one, other] = ends.map(|it| a.direction(b).right().dot(it.relative_to(a)));
            one * other < 0.0
        };
        // A connector that passes through the ring of nodes must cross a link between adjacent
        // nodes.
        let links = self.nodes.iter().zip(self.nodes.iter().cycle().skip(1));
        let links = links
            .filter(|(a, b)| straddles(from, to, [**a, **b]) && straddles(**a, **b, [from, to]));
        areas.filter(|area| area.is_crossed_by(from, to)).count() + links.count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CARD: Size = Size::new(304.0, 190.0);

    #[test]
    fn card_is_next_to_its_subject_and_covers_no_node() {
        let size = Size::new(1280.0, 690.0);
        let insets = Insets { left: 324.0, right: 324.0, ..Insets::default() };
        for nodes in [1, 2, 3, 5, 7, 16] {
            let layout = Layout::new(nodes, 2, size, &insets, Default::default());
            let mut connectors = 0;
            for node in 0..nodes {
                let node = NodeId::new(node as u16);
                let callout = layout.callout(size, &insets, CARD, &[node]);
                let area = Area::at(callout.at, CARD);
                let is_free = |place: &Point| !layout.node_body(*place).overlaps(&area);
                assert!(layout.nodes.iter().all(is_free), "{nodes} nodes: {callout:?}");
                if let [from, to] = callout.connector[..] {
                    assert_eq!(layout.crossings(&[from, to], node), 0, "{nodes} nodes: {node}");
                    connectors += 1;
                }
            }
            assert!(
                nodes > 7 || 2 * connectors >= nodes,
                "only {connectors} of {nodes} nodes have a connector"
            );
        }
    }

    /// A large view is scaled up but the card is not, so its column has less room to spare.
    #[test]
    fn card_stays_in_its_column_at_every_scale() {
        let size = Size::new(1280.0, 640.0);
        for scale in [1.0, 1.25, 1.5, 2.5] {
            let insets = Insets { right: f64::floor(324.0 / scale), ..Insets::default() };
            let layout = Layout::new(5, 2, size, &insets, Default::default());
            let card = Size::new(CARD.width / scale, CARD.height / scale);
            let area = Area::at(layout.callout(size, &insets, card, &[]).at, card);
            assert!(area.left >= size.width - insets.right && area.right <= size.width, "{scale}");
        }
    }

    #[test]
    fn card_is_below_the_cluster_on_a_phone() {
        let size = Size::new(360.0, 600.0);
        let insets = Insets { bottom: 200.0, ..Insets::default() };
        let layout = Layout::new(5, 2, size, &insets, Default::default());
        let card = Size::new(360.0, 200.0);
        let callout = layout.callout(size, &insets, card, &[NodeId::new(0)]);
        assert_eq!(callout, Callout { at: Point::new(0.0, 400.0), connector: Vec::new() });
    }
}
