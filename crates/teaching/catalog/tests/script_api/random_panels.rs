//! Draws random panels, whose values are often extreme and sometimes of the wrong type.

use quorate_diagram::{LessonPicture, LessonPictureOptions, ProtocolDiagramOptions, Shape, Size};
use quorate_simulator::{RandomStream, StreamId};

use super::diagrams::drawing;
use super::{draw, play};

/// The keys of each kind. `<…>` is a list, `(…)` a tile, `N` a node, `I` an integer and `T` a text.
const KINDS: [(&str, &str); 9] = [
    ("matrix", "columns: [(group: T), (node: N), T, T, T], rows: <(node: N, cells: <()>)>"),
    (
        "lanes",
        "lanes: <(node: N)>, events: <(node: N, at: I)>, spans: <(node: N, from: I, to: I)>, \
         intervals: <(node: N, at: I, low: I, high: I)>, cut: (at: [I, I]), since: I",
    ),
    (
        "ring",
        "size: 64, members: <(node: N, at: I)>, keys: <(at: I)>, arcs: <(from: I, to: I)>, \
         chords: <(from: I, to: I)>, since: I",
    ),
    ("comparison", "columns: [T, T, T, T, T, T], rows: <(cells: <()>)>, relations: <()>"),
    ("sets", "members: <(node: N)>, sets: [(nodes: <N>, needed: N), (nodes: <N>)]"),
    (
        "plot",
        "x: (min: I, max: I), series: <(points: <[I, I]>)>, bars: <(y: I)>, threshold: (y: I), \
         markers: <(x: I, y: I)>, intervals: <(at: I, low: I, high: I)>",
    ),
    ("tree", "trees: [(node: N, levels: [[T, T], <()>]), (node: N, levels: [<()>])]"),
    ("phases", "phases: <(nodes: <N>)>, current: I"),
    ("steps", "steps: <(nodes: <N>)>"),
];
const INTEGERS: &[&str] = &["0", "1", "-1", "100", "210", "9223372036854775807", "-99999999999"];
const TEXTS: &[&str] =
    &[r#""""#, r#""x = 1""#, r#""向量 时钟\n""#, "filled(90, 123)", r#"#{ en: " " }"#, "7"];
const STYLES: &[&str] =
    &["color: -3", r#"color: "red""#, r#"look: "bare""#, "former: T", "chips: <T>", "symbol: T"];

fn expand(pattern: &str, random: &mut RandomStream) -> String {
    let (mut code, mut rest) = (String::new(), pattern);
    while let Some((symbol, tail)) = rest.split_at_checked(1) {
        rest = tail;
        code += &match symbol {
            "N" | "I" | "T" if random.below(400) == 0 => "[(), #{}]".to_owned(),
            "N" => random.below(3).to_string(),
            "I" => INTEGERS[random.index(INTEGERS.len())].to_owned(),
            "T" => TEXTS[random.index(TEXTS.len())].to_owned(),
            "(" => {
                let style = STYLES[random.index(STYLES.len())];
                expand(&format!("\n#{{ text: T, note: T, {style}, "), random)
            }
            ")" => "}".to_owned(),
            "<" => {
                let mut depth = 1;
                let item;
                let is_end = |it| {
                    depth += i32::from(it == '<') - i32::from(it == '>');
                    depth == 0
                };
                (item, rest) = rest.split_once(is_end).expect("the list ends");
                let items: Vec<_> = (0..random.below(6)).map(|_| expand(item, random)).collect();
                format!("[{}]", items.join(", "))
            }
            _ => symbol.to_owned(),
        };
    }
    code
}

fn is_finite(shape: &Shape) -> bool {
    let mut values = shape.attributes().iter().map(|it| it.1.to_string());
    values.all(|it| !it.contains("NaN")) && shape.children().iter().all(is_finite)
}

#[test]
fn any_panel_is_drawn_or_rejected() {
    for (kind, keys) in KINDS {
        let mut drawn = 0;
        for seed in quorate_test_tiers::seeds(12, 150) {
            let random = &mut RandomStream::new(seed, StreamId::Generation);
            let keys = if seed == 0 { "" } else { keys };
            let keys = expand(&format!("title: T, verdict: (), legend: <()>, {keys}"), random);
            let code = drawing(&format!(r#"[#{{ kind: "{kind}", {keys} }}]"#));
            let timeline = play("n3~150 crash C~305 end", &code);
            let width = random.between(300, 1280) as f64;
            let diagram = draw(&timeline, ProtocolDiagramOptions { width, ..Default::default() });
            let size = Size::new(width, random.between(150, 600) as f64);
            let options = LessonPictureOptions { size, ..Default::default() };
            let picture =
                LessonPicture::new(quorate_catalog::diagrams("custom"), &timeline, options);
            assert!(is_finite(&diagram.shape) && is_finite(&picture.shape), "{code}");
            drawn += usize::from(!diagram.description.concat().contains("Diagram error"));
        }
        assert!(drawn > 3, "too few panels of kind {kind} were valid");
    }
}
