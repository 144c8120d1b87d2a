//! What a visitor waits for after each toolbar action, and which messages a late click catches.

use std::collections::BTreeMap;

use quorate_catalog::PROTOCOLS;
use quorate_conformance::common::Failures;
use quorate_core::status::{ProtocolStatus, RingStatus};
use quorate_core::{NodeId, Text};
use quorate_diagram::{ClusterDiagram, ClusterOptions, Frame, MessageTrail};
use quorate_lesson::RunSide;
use quorate_player::{Command, Player, Session};
use quorate_scenario::{find_protocol, link};
use quorate_simulator::{Action, Group, World};
use quorate_test_tiers::seeds;

const FRAME_MS: f64 = 25.0;
/// The limits for the first caption about an action's consequence, and for a write's response.
const CAPTION_MS_MAX: f64 = 3_000.0;
const RESPONSE_MS_MAX: f64 = 15_000.0;
/// Both limits are this much longer after a skip, whose caption must be read too.
const SKIP_MS: f64 = 2_000.0;
const PATIENCE_MS: f64 = 120_000.0;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Button {
    Write,
    Crash,
    Restart,
    Partition,
    Heal,
}

/// A user of a new run.
struct Visitor {
    player: Player,
    crashed: Group,
}

/// The viewing time from an action to its first consequence, and to the response if it is a write.
struct Waits {
    caption_ms: f64,
    response_ms: Option<f64>,
}

impl Visitor {
    fn arrive(protocol: &str, seed: u64) -> Self {
        let protocol = find_protocol(protocol, PROTOCOLS).expect(protocol);
        // The seeds are far apart, so that their searches end at different runs.
        let mut player = Player::new(Session::new_run(protocol, seed * 1_000), None);
        player.send(RunSide::First, Command::Play);
        Self { player, crashed: Group::default() }
    }

    fn session(&self) -> &Session {
        self.player.session(RunSide::First)
    }

    fn world(&self) -> &World {
        self.session().world()
    }

    /// Watches until `is_done`, or for at most `ms_max`. Returns the viewing time.
    fn watch(&mut self, ms_max: f64, is_done: &dyn Fn(&Self) -> bool) -> f64 {
        let mut ms = 0.0;
        while ms < ms_max && !is_done(self) {
            self.player.advance(FRAME_MS, &|| true);
            ms += FRAME_MS;
        }
        ms
    }

    fn watch_to_the_end(&mut self) {
        self.watch(PATIENCE_MS, &|visitor| visitor.player.has_narration_ended());
    }

    /// Sends the commands that the toolbar sends.
    fn press(&mut self, button: Button) {
        if button != Button::Write {
            self.player.send(RunSide::First, Command::SkipStartUp);
        }
        let count = self.world().processes().len() as u16;
        let action = match button {
            Button::Write => return self.player.send(RunSide::First, Command::Write),
            Button::Crash => {
                self.crashed = Group::one(self.world().leader().unwrap_or(NodeId::new(0)));
                Action::Crash(self.crashed.clone())
            }
            Button::Restart => Action::Start(self.crashed.clone()),
            Button::Partition => Action::Cut {
                left: Group::new((0..count / 2).map(NodeId::new)),
                right: Group::new((count / 2..count).map(NodeId::new)),
                one_way: false,
            },
            Button::Heal => Action::HealAll,
        };
        self.player.send(RunSide::First, Command::Act(vec![action]));
    }

    fn responses(&self) -> usize {
        let requests = self.world().clients().iter().flat_map(|it| it.operations().iter());
        requests.filter(|request| request.returned.is_some()).count()
    }

    fn latest_sentence(&self) -> Option<(u64, Text)> {
        self.session().narration(true).pop().map(|line| (line.event, line.text))
    }

    /// Watches until there are more than `earlier` responses. Totem sends none, so its delivery at
    /// every member counts instead. A rumor has neither.
    fn await_response(&mut self, earlier: usize) -> Option<f64> {
        let is_delivered = |visitor: &Self| {
            let status = visitor.world().status(&visitor.world().running_nodes());
            matches!(status, Some(ProtocolStatus::Ring(RingStatus { undelivered: 0, .. })))
        };
        match self.world().status(&self.world().running_nodes())? {
            ProtocolStatus::Dissemination(_) => None,
            ProtocolStatus::Ring(_) => {
                let queued_ms = self.watch(PATIENCE_MS, &|visitor| !is_delivered(visitor));
                Some(queued_ms + self.watch(PATIENCE_MS, &is_delivered))
            }
            _ => Some(self.watch(PATIENCE_MS, &|visitor| visitor.responses() > earlier)),
        }
    }

    /// Presses a button, and watches everything that follows.
    fn measure(&mut self, button: Button) -> Waits {
        self.press(button);
        let echo = self.latest_sentence();
        let responses = self.responses();

        let caption_ms = self.watch(PATIENCE_MS, &|visitor| {
            visitor.latest_sentence() != echo || visitor.player.has_narration_ended()
        });
        let response_ms = match button {
            Button::Write => self.await_response(responses).map(|ms| caption_ms + ms),
            _ => None,
        };
        self.watch_to_the_end();
        Waits { caption_ms, response_ms }
    }
}

/// Prints the longest waits, which `docs/measurements.md` quotes.
#[test]
fn every_toolbar_action_shows_its_consequence_within_seconds() {
    use Button::{Crash, Heal, Partition, Restart, Write};
    let mut failures = Failures::default();
    let skipping = ["raft", "multi-paxos", "zab", "totem"];
    for protocol in skipping.into_iter().chain(["basic-paxos", "fast-paxos", "rumor", "swim"]) {
        let mut visits: Vec<(bool, &[Button])> =
            vec![(false, &[Write]), (false, &[Crash, Write, Restart]), (false, &[Partition, Heal])];
        if skipping.contains(&protocol) {
            visits.extend([(true, &[Write][..]), (true, &[Crash]), (true, &[Partition])]);
        }

        let mut longest: BTreeMap<(bool, &str), f64> = BTreeMap::new();
        for (seed, &(is_early, buttons)) in
            seeds(3, 10).flat_map(|seed| visits.iter().map(move |visit| (seed, visit)))
        {
            let mut visitor = Visitor::arrive(protocol, seed);
            if is_early {
                visitor.watch(2_000.0, &|_| false);
            } else {
                visitor.watch_to_the_end();
            }
            for &button in buttons {
                if button == Write && visitor.world().clients().is_empty() {
                    continue;
                }
                let Waits { caption_ms, response_ms } = visitor.measure(button);
                let response = response_ms.map(|ms| ("response", ms, RESPONSE_MS_MAX));
                for (name, ms, limit) in
                    [("caption", caption_ms, CAPTION_MS_MAX)].into_iter().chain(response)
                {
                    let known = longest.entry((is_early, name)).or_default();
                    *known = known.max(ms);
                    // The end of a wait is seen up to one frame late.
                    let limit = limit + FRAME_MS + if is_early { SKIP_MS } else { 0.0 };
                    failures.check(ms <= limit, || {
                        let link = link(&visitor.player.scenario());
                        format!("{ms} ms from {button:?} to its {name}: {link}")
                    });
                }
            }
        }
        println!("{protocol} (after a skip, wait): {longest:?}");
    }
    failures.report();
}

#[test]
fn a_dropped_token_is_retransmitted_in_the_narration() {
    let mut visitor = Visitor::arrive("totem", 0);
    visitor.watch_to_the_end();
    visitor.watch(PATIENCE_MS, &|visitor| visitor.world().in_flight_count() == 1);
    let token = visitor.world().in_flight().next().expect("the token circulates").id;
    visitor.player.send(RunSide::First, Command::Act(vec![Action::Drop(token)]));

    let explains = |visitor: &Visitor| {
        let caption = visitor.player.headline(RunSide::First).unwrap_or_default();
        caption.contains("retransmits the token")
    };
    assert!(visitor.watch(PATIENCE_MS, &explains) <= CAPTION_MS_MAX + FRAME_MS);
}

#[test]
fn a_click_that_is_200_ms_late_catches_a_token_or_a_ping() {
    const LATE_FRAMES: usize = (200.0 / FRAME_MS) as usize;
    for protocol in ["totem", "swim"] {
        let mut visitor = Visitor::arrive(protocol, 0);
        visitor.watch_to_the_end();
        let mut diagram = ClusterDiagram::new(visitor.world(), &ClusterOptions::default());
        let mut frame = Frame::default();
        let mut trail = MessageTrail::default();
        let mut aims = Vec::new();
        let mut arrived = 0;
        for index in 0..1_000_usize {
            visitor.player.advance(FRAME_MS, &|| true);
            diagram.update(visitor.world());
            diagram.frame(visitor.session().clock(), &mut frame);
            trail.record(&diagram, &frame, index as f64 * FRAME_MS);
            let mut visible = diagram.messages.iter().zip(&frame.messages);
            aims.push(
                visible.find(|(_, it)| it.opacity > 0.0).map(|(it, place)| (it.id, place.at)),
            );

            let Some(earlier) = index.checked_sub(LATE_FRAMES) else { continue };
            let Some((message, at)) = aims[earlier] else { continue };
            let caught = trail.nearest(at, 22.0, true).map(|sighting| sighting.message);
            assert_eq!(caught, Some(message), "{protocol}, frame {index}");
            arrived += usize::from(diagram.messages.iter().all(|it| it.id != message));
        }
        assert!(arrived > 0, "{protocol} has no message that arrives before the click");
    }
}
