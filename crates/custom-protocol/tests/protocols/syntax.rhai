// Uses each kind of syntax that instrumentation must preserve. A failed assertion halts the node.
const PROTOCOL = #{ name: #{ en: "Syntax", zh: "语法" }, settings: #{ size: 3, fast: true } };
const BASE = 10;
const LIMITS = #{ low: BASE + 1, names: ["a", "b"] };

fn on_start() {
    let total = 0;
    for (value, index) in [5, 6] { total += value * index } total += 1;
    do { total += 1; } while total < 10;
    do { total -= 1 } until total < 9;
    while false {}
    let found = loop { break total; };
    assert(found == 8);
    assert(if total > 9 { 1 } else if total > 7 { 2 } else { 3 } == 2);
    switch total {}
    assert(switch total { 8 if BASE > 0 => { "eight" } 0..5 => "low", _ => "high" } == "eight");
    assert(`值 ${total} ${ if true { let x = 1; x } else { 0 } }; {}` == "值 8 1; {}");
    let text = `two
lines ${total}`; let after = 1;
    /* a /* nested */ comment; { */ let map = #{ "a;{": [1, [2]], b: #{} }; // }
    map["a;{"][1][0] += after;
    map[LIMITS.names[1]] = 'x';
    assert(map == #{ "a;{": [1, [3]], b: 'x' } && (total == #{} || (6 | 1) == 7));
    assert([1, 20, 3].filter(|x| { let low = LIMITS.low; x < low && x < total }) == [1, 3]);
    assert([1, 2].reduce(|sum, x| sum + x, this.missing?.field ?? BASE) == 13);
    let sorted = [3, 1, 2];
    sorted.sort(|a, b| b - a);
    assert(sorted == [3, 2, 1] && ["a", "b"].index_of("b") == 1 && 2 in sorted && 9 !in sorted);
    assert(setting("size") == 3 && setting("fast") && twice(2) == 4);
    print(map);
    broadcast(#{ type: "Hello", from: me(), choice: pick(sorted) });
}

fn twice(x) { x * 2; }
