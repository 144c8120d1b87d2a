//! The table of all keyboard shortcuts.

use super::key::{DIGITS, Key, ctrl, key};
use super::{Row, Scope, Shortcut};
use crate::text::shortcuts as texts;

/// Declares an enum for each scope, and [`SCOPES`]. Each row names its help string, then one or
/// more actions with their keys. Only `SCOPES` refers to the strings, so that they are loaded with
/// the help dialog and not with the handlers.
macro_rules! shortcuts {
    ($(
        $title:ident: enum $scope:ident {
            $($help:ident: $($action:ident [$($key:expr),+]),+;)+
        }
    )+) => {
        $(
            #[derive(Clone, Copy, PartialEq, Eq, Debug)]
            pub(crate) enum $scope {
                $($($action,)+)+
            }

            impl Shortcut for $scope {
                const BINDINGS: &[(Key, Self)] = &[$($($(($key, Self::$action),)+)+)+];
            }
        )+

        /// The table as the help dialog and the manual show it.
        pub(crate) static SCOPES: &[Scope] = &[$(Scope {
            title: &texts::$title,
            rows: &[$(Row { keys: &[$($($key,)+)+], help: &texts::$help },)+],
        },)+];
    };
}

shortcuts! {
    GENERAL: enum GeneralKey {
        HELP: Help [key("?").lenient()];
        DISMISS: Dismiss [key("Escape")];
        UNDO: Undo [ctrl("Z").without_shift()];
        REDO: Redo [ctrl("Z").with_shift(), ctrl("Y").without_shift()];
    }

    SIMULATOR: enum SimulatorKey {
        PLAY: PlayOrPause [key(" ").without_shift()];
        STEP: StepBack [key(",")], Step [key(".")];
        SEEK_MARK: PreviousMark [key("[")], NextMark [key("]")];
        SLOWER: Slower [key("-")];
        FASTER: Faster [key("+"), key("=")];
        CUT: CutTool [key("c")];
        PARTITION: TogglePartition [key("m"), key(" ").with_shift()];
    }

    LESSON: enum LessonKey {
        CONTINUE: Continue [key(" ")], Next [key("ArrowRight")], ClickerNext [key("PageDown")];
        BACK: Back [key("ArrowLeft")], ClickerBack [key("PageUp")];
        ANSWER: Answer [key(DIGITS)];
        EXIT_LESSON: Exit [key("Escape")];
    }

    PRESENTATION: enum PresentationKey {
        PLAY: PlayOrPause [key(" ")];
        NEXT_MARK: NextMark [key("ArrowRight"), key("PageDown")];
        PREVIOUS_MARK: PreviousMark [key("ArrowLeft"), key("PageUp")];
    }

    VIEW: enum ViewKey {
        SELECT_ITEM: Left [key("ArrowLeft")], Right [key("ArrowRight")];
        SELECT_KIND: Up [key("ArrowUp")], Down [key("ArrowDown")];
        SELECT_END: First [key("Home")], Last [key("End")];
        OPEN_MENU: Activate [key("Enter")];
        DESELECT: Deselect [key("Escape")];
    }

    SPACE_TIME: enum SpaceTimeKey {
        SELECT_EVENT: Earlier [key("ArrowLeft")], Later [key("ArrowRight")];
        SELECT_LANE: Up [key("ArrowUp")], Down [key("ArrowDown")];
        SEEK_EVENT: Seek [key("Enter")];
        ZOOM_OUT: ZoomOut [key("-")];
        ZOOM_IN: ZoomIn [key("+"), key("=")];
        DESELECT: Deselect [key("Escape")];
    }

    TIMELINE: enum TimelineKey {
        PREVIOUS_MARK: PreviousMark [key("ArrowLeft").with_shift().lenient()];
        NEXT_MARK: NextMark [key("ArrowRight").with_shift().lenient()];
    }

    SCRIPT: enum ScriptKey {
        APPLY: Apply [ctrl("Enter").lenient()];
    }

    EDITOR: enum EditorKey {
        RUN: Run [ctrl("Enter").without_shift().lenient()];
        TEST: Test [ctrl("Enter").with_shift().lenient()];
    }
}
