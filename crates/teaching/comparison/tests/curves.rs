//! The grammar of curves, their links, and their tables and files.

use expect_test::{expect, expect_file};
use quorate_comparison::{Coverage, CurvePicture, Export, Figure};
use quorate_core::Language;
use quorate_diagram::Shape;
use quorate_scenario::{CurveScript, Position, decode, is_curve, scenario_text};

use crate::common::{count, measure, try_curve};

const SIZES: &str = "vary n 3 5\nraft nodes=$n clients=1 delay=1ms\n1s probe rate 20\n3s end\n";

fn source(text: &str) -> CurveScript {
    quorate_catalog::install();
    CurveScript::decode(text, &[]).unwrap_or_else(|error| panic!("{text}: {error:?}"))
}

#[test]
fn each_point_is_the_script_with_its_values() {
    let curve = source(
        "quorate 1\ntitle Costs in $usd\nvary n 3 5 # sizes\nwith east AX ADX\n\
         with lag 0.5ms 1.5s\n\
         plot read_p50\nraft nodes=$n clients=1 delay=$lag # $comment\n0 site east $east\n9s end",
    );
    let typed = [
        "title Costs in $usd\nraft nodes=3 clients=1 delay=0.5ms\n0 site east AX\n9s end",
        "title Costs in $usd\nraft nodes=5 clients=1 delay=1.5s\n0 site east ADX\n9s end",
    ];
    assert_eq!(curve.points, typed.map(crate::common::scenario));
    assert_eq!(curve.plot, ["read_p50"]);
}

#[test]
fn a_curve_has_one_link_however_it_was_saved() {
    let clean = source(SIZES);
    let link = clean.link().expect("the script is short");
    assert!(link.starts_with("z1.") && link.ends_with(".end"), "{link}");
    let forms = [
        link.clone(),
        format!("https://example.org/#/compare?s={link}&point=2"),
        format!("\u{feff}{}", SIZES.replace('\n', "\r\n")),
        SIZES.replace('\n', "\r"),
        SIZES.replace('$', "＄").replace("3 5", "３ ５"),
        SIZES.trim().replace('\n', " ~ "),
        format!("{SIZES}\n\n"),
    ];
    for form in forms {
        assert!(is_curve(&form), "{form:?}");
        assert_eq!(source(&form), clean, "{form:?}");
        assert!(decode(&form, &[]).is_err(), "{form:?}");
    }
    assert_eq!(scenario_text(&link).as_deref(), Some(SIZES));
}

#[test]
fn an_invalid_curve_is_refused_with_its_reason() {
    let rest = "raft nodes=$n clients=1\n9s end";
    let heads = [
        "vary n 3 5\nvary m 1 2",
        "vary n 3 5\nwith m 1 2 3",
        "vary n 3 5\nwith n 1 2",
        "vary n 3 5\nwith m 1 2",
        "vary m 3 5",
        "vary N 3 5",
        "vary n 3",
        "vary n 1 2 3 4 5 6 7 8 9 10 11 12 13",
        "vary n 3, 5",
        "vary n 3 3",
        "vary n =3 5",
        "vary",
        "with n 3 5",
        "vary n 3 5\nplot",
        "vary n 3 5\nplot write_p50 write_p99 read_p50 read_p99",
        "vary n 3 5\nplot write_p5",
        "vary n 3 5\nplot load",
        "vary n 3 99",
    ];
    let others = [
        "plot write_p50\nraft\n9s end",
        "vary n 3 5\nraft\n9s end",
        "raft clients=1\nvary n 3 5\n9s end",
        "vary n 3 5\nraft nodes=$n clients=1\n1s heading One\n9s end",
        "vary c 1 0\nraft clients=$c\n9s end",
        "vary w vs x2\nwith p zab x3\nraft clients=1 $w $p\n9s end",
    ];
    let scripts =
        heads.map(|head| format!("{head}\n{rest}")).into_iter().chain(others.map(String::from));
    let errors = scripts.map(|script| {
        let error = try_curve(&script).expect_err(&script);
        format!("{}\n    {error}\n", script.replace('\n', " ~ "))
    });
    expect_file!["curve-errors.txt"].assert_eq(&String::from_iter(errors));
}

#[test]
fn an_error_points_at_the_typed_word_and_not_at_the_replaced_one() {
    quorate_catalog::install();
    let position = |text: &str| CurveScript::decode(text, &[]).expect_err(text).position;
    let head = "vary d 1 1000000us\nwith c 1 99\n";
    let expected = Position::Line { line: 3, column: 15 };
    assert_eq!(position(&format!("{head}raft delay=$d clients=$c\n9s end")), expected);
    let expected = Position::Line { line: 4, column: 10 };
    assert_eq!(position(&format!("{head}raft delay=$d\n1s crash $c\n9s end")), expected);
}

#[test]
fn a_curve_has_only_the_rows_that_it_lists() {
    let names = |script: &str| {
        let curve = try_curve(script).expect(script);
        Vec::from_iter((0..curve.width()).map(|row| curve.row_name(row, Language::English)))
    };
    assert_eq!(names(SIZES), ["Raft"]);
    assert_eq!(names("vary p raft zab\n$p nodes=3 clients=1\n9s end"), ["Raft / ZAB"]);
    let script = "vary b 2 4\nraft nodes=3 clients=1 batch=1\nvs raft batch=$b\n9s end";
    assert_eq!(names(script), ["Raft batch=1", "Raft batch=…"]);
}

#[test]
fn a_heading_names_only_what_the_values_are() {
    let heading = |script: &str| {
        let curve = try_curve(&format!("{script}\n9s end")).expect(script);
        format!("{}: {}", curve.variable_heading(Language::English), curve.value_label(1))
    };
    assert_eq!(heading("vary n 3 5\nraft nodes=$n clients=1"), "Number of nodes: 5");
    assert_eq!(heading("vary n 1 2\nraft nodes=0$n clients=1"), "n: 2");
    assert_eq!(heading("vary size 1 2\nwith n 3 5\nraft nodes=$n clients=1"), "size: 2");
    assert_eq!(heading("vary l 0 5\nraft clients=1 loss=$l"), "Message loss: 5‰");
    let timeout = "vary t 150 200\nraft clients=1 electionmin=$t";
    assert_eq!(heading(timeout), "Minimum election timeout: 200 ms");
}

#[test]
fn a_point_has_the_medians_of_its_own_seeds() {
    let script = "vary d 5-9 20-40\nraft nodes=3 clients=1 delay=$d\n2s probe rate 20\n5s end";
    let measured = measure(script, 4);
    for (point, delay) in ["5-9", "20-40"].into_iter().enumerate() {
        let single =
            format!("raft nodes=3 clients=1 delay={delay}\nvs raft\n2s probe rate 20\n5s end");
        let mut values = Vec::from_iter((1..=4).map(|seed| {
            crate::common::compare_with_seed(&single, seed)
                .value(0, Figure::WriteP50)
                .expect("known")
        }));
        values.sort();
        let range = measured.table().point(point).spread(0, None, Figure::WriteP50).expect("known");
        assert_eq!([range.min, range.median, range.max], [values[0], values[1], values[3]]);
    }
}

#[test]
fn unequal_timeouts_between_points_get_a_warning() {
    let warnings = |settings: &str| {
        let script = format!("vary d 1 300\nraft nodes=3 clients=1 delay=$d {settings}\n12s end");
        measure(&script, 1).table().warnings().len()
    };
    assert_eq!(warnings(""), 1);
    assert_eq!(warnings("electionmin=5000 electionmax=9000"), 0);
}

const PLACED: &str = "vary lead east far_west\nwith site east west\n\
    raft nodes=3 clients=2 delay=1ms reads=local\n0 site east ABX\n0 site west CY\n\
    0 delay east-west 20ms\n0 leader $site\n1s probe rate 20 reads 50%\n4s probe off\n5s end";

#[test]
fn markdown_has_the_tables_with_their_anomalies() {
    let plain = "raft n3 c1 d1\nvs anti-entropy\n1s probe rate 20\n3s probe off\n5s end";
    let tables = [PLACED, plain].map(|script| measure(script, 3).table().markdown(Coverage::Main));
    expect_file!["curve-tables.txt"].assert_eq(&tables.join("\n"));
}

#[test]
fn csv_has_a_line_for_every_figure_and_leaves_unknown_values_empty() {
    let csv = measure(PLACED, 3).table().csv(str::to_owned);
    assert_eq!(csv.lines().count(), 1 + 2 * (Figure::ALL.len() + 2 * Figure::BY_REGION.len()));
    assert!(csv.lines().all(|line| line.split(',').count() == 8));
    let shown = ["figure", "write_p50", "write_p99", "messages_per_request"];
    let lines =
        csv.lines().filter(|line| line.split(',').nth(3).is_some_and(|id| shown.contains(&id)));
    expect![[r#"
        point,row,site,figure,value,min,median,max
        east,Raft,,write_p50,43704,7532,43704,43832
        east,Raft,,write_p99,,,,
        east,Raft,,messages_per_request,6.1,6.1,6.5,7.1
        east,Raft,east,write_p50,7371,6066,7184,7371
        east,Raft,east,write_p99,,,,
        east,Raft,west,write_p50,44875,44233,44875,44897
        east,Raft,west,write_p99,,,,"#]]
    .assert_eq(&Vec::from_iter(lines.take(8)).join("\n"));

    let dead = measure("raft n3 c1\nvs zab\n1s probe 100\n2s crash all\n5s end", 1);
    let csv = dead.table().csv(|name| format!("'{name}, \"x\""));
    assert!(
        csv.contains("\n,\"'Raft, \"\"x\"\"\",,write_stall,never,never,never,never\n"),
        "{csv}"
    );
}

#[test]
fn only_quantities_get_a_chart_and_never_leaves_a_gap() {
    let picture = |script: &str| {
        let measured = measure(script, 2);
        CurvePicture { table: measured.table(), width: 800.0, url: None, selected: None }.shape()
    };
    let with_class = |shape: &Shape, class: &str| count(shape, &|part| part.class() == class);
    assert_eq!(with_class(&picture(PLACED), "curve-line"), 0);

    // A crash of B and C leaves a majority among five and six nodes, but not among three.
    let shape = picture(
        "vary n 5 3 6\nwith seed 1 2 3\nplot write_stall\nraft nodes=$n clients=1 seed=$seed\n\
         1s probe rate 20 reads 0%\n2s crash BC\n5s probe off\n8s end",
    );
    assert_eq!(with_class(&shape, "curve-dot"), 2);
    assert_eq!(with_class(&shape, "curve-bar is-endless"), 1);
}

#[test]
fn an_export_has_the_question_the_answer_and_the_footnote() {
    let measured = measure(PLACED, 2);
    for point in [None, Some(1)] {
        let shape =
            Export { table: measured.table(), point, title: "Where?", lead: "There." }.shape();
        for text in ["Where?", "There.", "west", "client timeout", "do not rank"] {
            assert!(count(&shape, &|part| part.content().contains(text)) > 0, "{text}");
        }
        assert_eq!(count(&shape, &|part| part.tag() == "a"), 0);
    }
}

#[test]
fn the_summary_includes_a_distant_region_only_if_it_has_a_bar() {
    let summary = |cost: &str| {
        let script = format!(
            "vary rate 30 60\nplot write_p50\nraft nodes=3 clients=3 delay=1ms disk=1ms\n\
             0 site near ABCXY\n0 site far Z\n0 delay near-far 100ms\n{cost}\n\
             1s probe rate $rate reads 0%\n3s probe off\n4s end"
        );
        measure(&script, 1).table().summary()
    };
    expect!["Median write ranged from 5 ms to 203 ms."].assert_eq(&summary(""));
    expect!["Median write ranged from 5 ms to 7 ms."].assert_eq(&summary("0 cost message 1us"));
}
