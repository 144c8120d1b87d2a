//! Token dictionaries for the mutator.

use std::sync::LazyLock;

use quorate_catalog::PROTOCOLS;
use quorate_scenario::Keyword;

/// Action templates with uppercase placeholders. `|` concatenates parts into one token.
pub(crate) const ACTIONS: &[&str] = &[
    "X L S|INTEGER",
    "X NODE G",
    "X L A|INTEGER",
    "X L C|INTEGER|_|INTEGER",
    "retry X",
    "retry X NODE",
    "turn",
    "crash SIDE",
    "start SIDE",
    "pause SIDE",
    "resume SIDE",
    "crash NODE",
    "start NODE",
    "cut SIDE|-|SIDE",
    "block SIDE|-|SIDE",
    "heal",
    "heal SIDE|-|SIDE",
    "fire NODE TIMER",
    "fire NODE TIMER",
    "skew NODE RATE",
    "choose NODE COUNT",
    "jump NODE SPAN",
    "jump NODE -|SPAN",
    "disk NODE DISK",
    "disk NODE DISK",
    "now LINK|COUNT",
    "drop LINK|COUNT",
    "copy LINK|COUNT",
    "hold LINK|COUNT SPAN",
    "set PARAMETER",
    "set PARAMETER",
    "bug BUG SWITCH",
    "net delay 0|-|SPAN",
    "net delay SPAN",
    "net loss SHARE",
    "net duplicate SHARE",
    "net fifo 1",
    "net transport TRANSPORT",
    "init NODE LOG",
    "manual SWITCH",
    "manual on",
    "deliver any-any",
    "deliver all any-any",
    "deliver 2nd SIDE|-|SIDE",
    "drop newest LINK KIND",
    "drop all any-|SIDE",
    "copy any-any",
    "hold oldest LINK SPAN",
    "drop next COUNT any-any KIND",
    "copy every SIDE|-any",
    "hold next any-any SPAN",
    "clear LINK",
    "clear",
    "fire X timeout",
    "crash L",
    "pause follower",
    "start all",
    "resume majority",
    "isolate minority",
    "isolate SIDE",
    "site east SIDE",
    "isolate east",
    "delay east-|SIDE SPAN",
    "probe SPAN",
    "probe SPAN timeout SPAN",
    "probe rate 200 reads 50% keys 3",
    "probe off",
    "leader all",
    "cut A-B-C",
    "loss LINK SHARE oneway",
    "disk NODE slow SPAN",
    "set NODE PARAMETER",
    "bug NODE BUG SWITCH",
    "end",
];

pub(crate) const OPTIONS: &[&str] = &[
    "n|COUNT",
    "n|64",
    "n|1",
    "n|2",
    "c|0",
    "c|16",
    "x|COUNT",
    "d|SPAN",
    "G|SPAN",
    "J|SPAN",
    "d|0|-|SPAN",
    "k|SPAN",
    "k|0",
    "w|SPAN",
    "w|1u",
    "l|SHARE",
    "u|SHARE",
    "f|0",
    "f|1",
    "t|TRANSPORT",
    "P|SETTING",
    "P|SETTING",
    "B|BUG",
    "M|1",
    "nodes=|COUNT",
    "delay=1-2s",
    "loss=5%",
    "bug=|BUG",
    "q",
];

pub(crate) const TIMES: &[&str] = &[
    "0", "1u", "100", "100", "200", "300", "400", "400_1", "500", "1000", "2000", "3599999",
    "3600000", "0_1",
];
pub(crate) const NODES: &[&str] = &["A", "B", "C", "A", "B", "C", "D", "E"];
pub(crate) const GROUPS: &[&str] = &["A", "B", "C", "AB", "BC", "ABC", "A", "B", "AX", "DE", "X"];
pub(crate) const DURATIONS: &[&str] =
    &["0", "1u", "5", "100", "1000", "3600000", "3600000000u", "3599999999u", "50", "0u"];
pub(crate) const PROBABILITIES: &[&str] = &["0", "1", "500", "999", "1000", "1000", "100"];
pub(crate) const RATES: &[&str] = &["0", "-500000", "1000000", "1", "-1", "200000", "999999"];
pub(crate) const INTEGERS: &[&str] =
    &["0", "5", "-5", "9223372036854775807", "-9223372036854775808", "1", "9"];
pub(crate) const LINKS: &[&str] = &["A-B", "B-A", "A-C", "C-A", "X-A", "A-X", "B-C", "A-A"];
pub(crate) const LOGS: &[&str] =
    &["1", "1-1-2", "9", "1-2.3", "5_5", "18446744073709551615", "1-1-1-1-4.2"];

/// Tokens from the scenario grammar and the protocol catalog.
pub(crate) static WORDS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let mut words: Vec<String> = GRAMMAR.split_whitespace().map(str::to_owned).collect();
    words.extend(Keyword::ALL.iter().map(|keyword| keyword.id().to_owned()));
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        words.push(meta.id.to_owned());
        words.extend(meta.timers.iter().map(|timer| timer.id.to_owned()));
        for bug in meta.bugs {
            words.extend([bug.id.to_owned(), format!("B{}", bug.id)]);
        }
        for parameter in meta.parameters {
            let (min, max) = parameter.range.clone().into_inner();
            let values = parameter.choices.iter().map(|choice| choice.id.to_owned());
            let values: Vec<_> = values.chain([min.to_string(), max.to_string()]).collect();
            words.extend(values.iter().map(|value| format!("P{}-{value}", parameter.id)));
            words.push(parameter.id.to_owned());
            words.extend(values);
        }
    }
    words
});

pub(crate) const GRAMMAR: &str = "
    1 z1 quorate title # n1 n3 n64 n65 c0 c16 x0 x18446744073709551615 d0 d0-3600000 d5-1 k0
    k3600000 w0 w1u w3600000 l0 l1000 u1000 f0 f1 tdatagram tstream tbroadcast e0 h0
    hffffffffffffffff P B q Q 0 1 1u 400 3600000 3600000000u 0_1 400_4294967295 3600000_1
    X Y Z X1 X5 A B C D E L A1 W2 A2 AB AB-CDE X-A A-A ABCDE-ABCDE
    S5 S-9223372036854775808 A9223372036854775807 A1 G C5_7 C-1_-1 counter
    crash start pause resume cut block heal fire skew jump disk now drop hold copy set bug net init
    choose retry turn vs first second manual deliver clear next every all oldest newest 2nd any-any
    leader slow oneway timeout request reply 400ms 2s 1.5s 5% 0.5% nodes=5 seed=7 = M1
    end ok lie stall torn wipe on off delay loss duplicate fifo transport datagram stream broadcast
    1000000 -500000 -3600000 3600000 A-B1 B-A2 A-B1_1 X-A1 A-X1 A-B4294967295 A-B1_65535 election-1
    1-1-2 1-1-2.3 0-0 9.9.9 18446744073709551615";

/// Boundary values.
pub(crate) const NUMBERS: &[&str] = &[
    "0",
    "1",
    "2",
    "3",
    "5",
    "7",
    "16",
    "17",
    "63",
    "64",
    "65",
    "00",
    "007",
    "255",
    "256",
    "999",
    "1000",
    "1001",
    "65535",
    "65536",
    "3599999",
    "3600000",
    "3600001",
    "3600000000u",
    "3600000001u",
    "1u",
    "2147483648",
    "4294967295",
    "4294967296",
    "9223372036854775807",
    "9223372036854775808",
    "18446744073709551615",
    "18446744073709551616",
    "99999999999999999999999999999999",
    "-1",
    "-0",
    "",
    "1_1",
    "0_0",
    "1-2",
];

/// Characters that commonly break parsers.
pub(crate) const SPECIAL_CHARACTERS: &[char] = &[
    '\0',
    '\t',
    '\r',
    '\n',
    ' ',
    '#',
    '%',
    '&',
    '+',
    '-',
    '.',
    '=',
    '?',
    '_',
    '~',
    '0',
    '9',
    'L',
    'X',
    'u',
    'é',
    'ß',
    '٣',
    '²',
    '任',
    '\u{feff}',
    '\u{202e}',
    '\u{2028}',
    '\u{1f600}',
    '\u{fffd}',
];
