//! A comparison keeps a setting that was typed with its default value. An assignment must not,
//! because its link and its submissions depend on the canonical form of its scenarios.

use quorate_assignment::StudentCopy;

use super::common::{grade, grades, new_submission, publish_file, solve};

const DEFINITION: &str = r#"version = 1
id = "typed-defaults"
title = "Typed defaults"
variants = false

[[item]]
question = "Which row waits?"
type = "text"
points = 4
run = """
raft nodes=3 clients=3 electionmin=150 transport=datagram
vs zab tick=100
2s probe 300ms
4s isolate A
8s end
"""

[[item]]
points = 3
exercise = """
raft n5 c0 heartbeat=50 transport=datagram
100 fire A election
300 say A is the leader. Get a second leader elected.
300 goal 2 leader
300 limit only cut
"""
solution = "350 cut A-BCDE"
"#;

/// The student link of release 1.11.0.
const LINK: &str = "\
    quorate-a1.eNptUbtuwzAM_BVCsxs4jwKFl6JTf6BAhziDIjExEVlyJTqJG_jfS9lpkaGTfXck70jdFFlVKR46tE8WD\
    7p3nFShmNihCB9ZgAehDTbzx6gtWsHE2CZVbW_zoKVQXSAvtdWmUF89Jqbg54pfpKqbOpGfjPHK2S5_KvXZkGkghgtcN\
    HF6FSX2Ui6dIWpGWNY-6gODX4NZw1XgOcG33td-VZYldDHsEdZlWftNxpSCy21vtX_JGL2tvRrH3Vjc864e8q4LpQ3Tm\
    XjICU2fOLT5L5lIHf8X4xlMOcVYyvQDRbECdGjylrWXIJD0IBwl4AbBoVwtLuAdGTQkNMHbOzm3oV3MbcegHazu2kw5a\
    kksA0ScDgkm6tRAp_uE8kJOjGwMHZjQDXMW44I5QYh_I-b9C3XWkfS083Y35nP8AA94rKY.end";

#[test]
fn an_assignment_with_typed_defaults_keeps_its_link_and_its_scores() {
    let published = publish_file(DEFINITION);
    let released = StudentCopy::read(LINK).expect("the link should open");
    assert_eq!(*published.student_copy(), released);

    let mut submission = new_submission(&published, "s1", "Ada");
    solve(&published, &mut submission, 1, "350 cut A-BCDE");
    assert_eq!(grades(&grade(&published, &submission.encode())), ["3"]);
}
