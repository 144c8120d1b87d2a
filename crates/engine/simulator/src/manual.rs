//! Manual delivery mode, in which only actions determine the order of events.
//!
//! Messages wait in the network until an action delivers or drops them. Timers and client timeouts
//! are suspended until an action fires them, and clients generate no requests. The run must not
//! depend on the seed, so the network injects no random faults and disk writes complete
//! immediately. For the same reason, a client with no known leader tries the first node.
//!
//! Time still advances, because actions have timestamps. Nodes can read their clocks as usual.

use quorate_core::Tick;
use quorate_core::time::MILLISECOND;

use crate::network::flight::InFlightMessage;
use crate::world::World;

/// The simulated time between two interactive steps. This gap keeps the arrows in the space-time
/// diagram from overlapping.
pub const MANUAL_STEP: Tick = 10 * MILLISECOND;

impl World {
    /// Switches between manual and automatic delivery.
    pub(crate) fn set_manual(&mut self, is_manual: bool) {
        let Self { kernel, nodes, network, clients, .. } = self;
        if std::mem::replace(&mut kernel.setup.is_manual, is_manual) == is_manual {
            return;
        }
        if is_manual {
            let is_in_transit = |flight: &&mut InFlightMessage| {
                let is_local = flight.id.from == flight.id.to;
                flight.loss.is_none()
                    && !flight.is_held
                    && !is_local
                    && flight.arrives_at >= kernel.now
            };
            network.in_flight.iter_mut().filter(is_in_transit).for_each(InFlightMessage::suspend);
            kernel.queue.cancel_workload();
        } else {
            network.release_waiting(kernel);
        }
        for node in nodes.ids() {
            nodes.host_mut(node).timers.on_mode_change(node, kernel);
        }
        for client in clients {
            client.on_mode_change(kernel);
        }
        self.restart_arrivals();
    }
}
