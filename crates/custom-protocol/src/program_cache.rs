//! A protocol's compiled scripts, which each thread keeps for itself.

use std::cell::RefCell;
use std::rc::Rc;

use crate::definition::Definition;
use crate::diagnostic::Diagnostic;
use crate::program::Program;
use crate::value::Value;

/// The capacity of each thread's LRU cache of compiled programs.
const PROGRAM_CACHE_CAPACITY: usize = 8;

thread_local! {
    /// The program cache, ordered from least to most recently used.
    static PROGRAMS: RefCell<Vec<(&'static Definition, Rc<Programs>)>> = RefCell::default();
}

/// The executable parts of a protocol.
pub(crate) struct Programs {
    pub(crate) code: Program,
    pub(crate) checker: Program,
    pub(crate) diagrams: ResultCache,
}

/// The latest results of `diagrams`, and the first error in the latest drawing. Most frames
/// show no new event, so they can reuse a result.
#[derive(Default)]
pub(crate) struct ResultCache {
    pub(crate) results: RefCell<Vec<CachedResult>>,
    pub(crate) error: RefCell<Option<Diagnostic>>,
}

pub(crate) struct CachedResult {
    pub(crate) digest: u64,
    /// The times, if the result depends on them.
    pub(crate) times: Option<(i64, Vec<i64>)>,
    pub(crate) result: Result<Value, Diagnostic>,
}

impl Definition {
    /// Returns this thread's programs, compiling them if necessary.
    pub(crate) fn programs(&'static self) -> Rc<Programs> {
        let cached = PROGRAMS.with_borrow_mut(|cache| {
            let index = cache.iter().rposition(|(owner, _)| std::ptr::eq(*owner, self))?;
            Some(cache.remove(index).1)
        });
        let programs = cached.unwrap_or_else(|| {
            let compile = |source| Program::compile(source).expect("the source is valid").0;
            Rc::new(Programs {
                code: compile(self.source.code),
                checker: compile(self.source.checker),
                diagrams: ResultCache::default(),
            })
        });
        cache_programs(self, Rc::clone(&programs));
        programs
    }
}

pub(crate) fn cache_programs(definition: &'static Definition, programs: Rc<Programs>) {
    PROGRAMS.with_borrow_mut(|cache| {
        if cache.len() == PROGRAM_CACHE_CAPACITY {
            cache.remove(0);
        }
        cache.push((definition, programs));
    });
}
