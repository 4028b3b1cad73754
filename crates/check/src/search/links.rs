//! Linked rings whose members are removed and put back in reverse order (Knuth's dancing links).

/// Circular doubly linked lists (rings) of numbered members, with constant-time removal and undo, as in Knuth's dancing
/// links. Each ring has a head, which is not a member.
#[derive(Clone, Debug)]
pub(super) struct DancingLinks {
    next: Vec<u32>,
    previous: Vec<u32>,
    /// The number of members. The rings' heads are numbered from here on.
    members: u32,
}

impl DancingLinks {
    /// Builds one ring for each list in `orders`, in that list's order. The members' numbers are below `members`.
    pub(super) fn new(members: usize, orders: &[Vec<u32>]) -> Self {
        let total = members + orders.len();
        let mut rings = Self { next: vec![0; total], previous: vec![0; total], members: members as u32 };
        for (ring, order) in orders.iter().enumerate() {
            let head = rings.head(ring);
            let mut last = head;
            for &member in order {
                rings.link(last, member);
                last = member;
            }
            rings.link(last, head);
        }
        rings
    }

    /// Makes `second` the successor of `first` in a ring.
    fn link(&mut self, first: u32, second: u32) {
        self.next[first as usize] = second;
        self.previous[second as usize] = first;
    }

    /// The index of a ring's sentinel head.
    fn head(&self, ring: usize) -> u32 {
        self.members + ring as u32
    }

    /// The first member of a ring.
    pub(super) fn first(&self, ring: usize) -> Option<u32> {
        self.after(self.head(ring))
    }

    /// The next member in the same ring; `None` at the ring's end.
    pub(super) fn after(&self, member: u32) -> Option<u32> {
        let next = self.next[member as usize];
        (next < self.members).then_some(next)
    }

    /// Removes a member, which keeps the links to its neighbours.
    pub(super) fn remove(&mut self, member: u32) {
        let (before, next) = (self.previous[member as usize], self.next[member as usize]);
        self.link(before, next);
    }

    /// Puts back the member that was removed last.
    pub(super) fn restore(&mut self, member: u32) {
        let (before, next) = (self.previous[member as usize], self.next[member as usize]);
        self.next[before as usize] = member;
        self.previous[next as usize] = member;
    }
}
