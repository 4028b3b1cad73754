//! An allocator that counts the bytes in use, so that retained memory is measured rather than estimated.

use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::atomic::{AtomicBool, AtomicIsize, Ordering::Relaxed};

/// The system allocator with a byte counter.
pub(crate) struct Counting;

/// Counting is on only while memory is measured, so that it doesn't affect the throughput results.
static IS_COUNTING: AtomicBool = AtomicBool::new(false);
static TAKEN: AtomicIsize = AtomicIsize::new(0);

/// Adds with a plain load and store. An atomic add would cost more than many allocations do, and the measured code is
/// single-threaded.
fn add(bytes: isize) {
    if IS_COUNTING.load(Relaxed) {
        TAKEN.store(TAKEN.load(Relaxed).wrapping_add(bytes), Relaxed);
    }
}

/// Runs `work` and returns its result and the net number of bytes that it allocated.
pub(crate) fn kept_by<T>(work: impl FnOnce() -> T) -> (T, isize) {
    TAKEN.store(0, Relaxed);
    IS_COUNTING.store(true, Relaxed);
    let made = work();
    IS_COUNTING.store(false, Relaxed);
    (made, TAKEN.load(Relaxed))
}

// SAFETY: every call is forwarded unchanged to the system allocator; this type only keeps a count.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        add(layout.size() as isize);
        // SAFETY: the caller keeps `alloc`'s contract.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        add(-(layout.size() as isize));
        // SAFETY: the caller keeps `dealloc`'s contract.
        unsafe { System.dealloc(pointer, layout) }
    }

    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        add(size as isize - layout.size() as isize);
        // SAFETY: the caller keeps `realloc`'s contract.
        unsafe { System.realloc(pointer, layout, size) }
    }
}
