//! Checks that the cluster view and the inspector describe each protocol in its own terms.

use quorate_catalog::examples;
use quorate_core::{Language, NodeId};
use quorate_diagram::{ClusterOptions, ClusterPicture, Highlights, Shape};

use super::{check_steps, find_by_class, texts, timeline};

fn draw(script: &'static str, milliseconds: u64) -> Shape {
    let run = timeline(script, milliseconds);
    ClusterPicture::new(&run, &ClusterOptions::default(), &Highlights::default(), true).shape
}

fn text_of(shape: &Shape, class: &str) -> String {
    find_by_class(shape, class).into_iter().flat_map(texts).collect::<Vec<_>>().join(" ")
}

#[test]
fn the_legend_explains_the_cells() {
    for (script, words) in [
        ("swim n3", "incarnation"),
        ("detectors n3", "% of the threshold"),
        ("bully n3", "coordinators so far"),
        ("three-phase-commit n3", "votes"),
        ("scuttlebutt n3", "no known lag"),
        ("totem n3 c1 w0~600 X L S8", "every member has it"),
        ("multi-paxos n3 c1 w0~600 X L S8", "chosen"),
    ] {
        let legend = text_of(&draw(script, 1500), "cell-legend");
        assert!(legend.contains(words) && !legend.contains("committed"), "{script}: {legend}");
    }
}

#[test]
fn the_legend_explains_timers_and_arrows() {
    let legend = text_of(&draw("raft n3 c0 d10 k1~20 fire A election", 36), "cell-legend");
    assert!(legend.contains("time until timeout") && legend.contains("voted for …"), "{legend}");
}

#[test]
fn a_legend_swatch_has_the_color_of_its_cells() {
    let shape = draw("raft n3 c0~100 fire A election", 500);
    let legend = find_by_class(&shape, "cell-legend")[0];
    assert_eq!(find_by_class(legend, "epoch-1").len(), 1);
}

#[test]
fn the_lease_bar_shows_a_lease_that_ignores_drift() {
    let script = "multi-paxos n3 c0 d10 k1 Preads-lease Please-300 Pelectionmin-1000 \
                  Pelectionmax-2000~100 fire A election~500 cut A-BC~701 bug m7 on";
    let is_expired =
        [700, 702].map(|it| !find_by_class(&draw(script, it), "is-expired").is_empty());
    assert_eq!(is_expired, [true, false]);
}

#[test]
fn raft_explains_membership_changes_and_copies() {
    let mut text = String::new();
    let lessons =
        examples().filter(|it| it.group == "raft" && ["removed", "replication"].contains(&it.id));
    check_steps(lessons, |context, _| {
        let diagram =
            context.diagram(&context.worlds[0], ClusterOptions::default().size, Language::English);
        let shape = context.shape(&diagram, &context.highlights(0));
        text.extend(["cell-legend", "meter"].map(|it| text_of(&shape, it)));
    });
    for words in ["± membership change", "their logs list voters", "acks for entry"] {
        assert!(text.contains(words), "no {words:?} in {text}");
    }
}

#[test]
fn totem_has_a_ring_and_a_token_on_each_side() {
    for (time, rings) in [(590, 1), (2500, 2)] {
        let shape = draw("totem n5 c1 w0~600 cut AB-CDE", time);
        assert_eq!(find_by_class(&shape, "ring-link").len(), 5);
        assert_eq!(find_by_class(find_by_class(&shape, "messages")[0], "is-token").len(), rings);
        assert!(text_of(&shape, "key-entry").contains("seq 0, aru 0"));
        assert_eq!(text_of(&shape, "node").matches("aru").count(), 0);
        assert!(find_by_class(&shape, "crown").is_empty(), "Totem has no leader");
    }
}

#[test]
fn a_zxid_is_written_with_a_colon() {
    let script = "zab n3 c1 w0~600 X L S8";
    let run = timeline(script, 1500);
    let view = quorate_protocol_harness::view(run.run(), NodeId::new(0));
    let fields: String = view.fields.iter().map(|it| it.value.render(Language::English)).collect();
    for text in [text_of(&draw(script, 1500), "cell"), fields] {
        assert!(text.contains("1:1") && !text.contains("1.1"), "{text}");
    }
}

#[test]
fn a_timer_names_its_member() {
    let timers = timeline("swim n3", 0).world().setup().protocol.meta().timers;
    let timer = timers.iter().find(|it| it.id == "suspicion").expect("SWIM has suspicions");
    assert_eq!(timer.name(0, Language::English), "suspicion timeout (A)");
}

#[test]
fn phi_shows_the_threshold_when_it_is_reached() {
    let mut run = timeline("detectors n2 w0~5000 crash B", 5000);
    for _ in 0..1_000 {
        run.step();
        let view = quorate_protocol_harness::view(run.run(), NodeId::new(0));
        let table = &view.tables[0];
        let columns = table.columns.iter().zip(&table.rows[0].values);
        let columns = columns.filter(|it| it.0.as_str(Language::English).contains('φ'));
        let values: Vec<_> = columns.map(|it| it.1.render(Language::English)).collect();
        let [phi, suspected_after] = &values[..] else { panic!("{:?}", table.columns) };
        if suspected_after != "–" {
            assert_eq!(phi, "8.0");
            return;
        }
    }
    panic!("A never suspects B");
}
