//! The semantics of the simulation kernel and the protocols, shown in small runs: the effect of a partition, a crash, a
//! paused node, a slow clock or a client timeout. In the kernel tests, a message takes 1 ms and a disk write 2 ms.

mod clocks;
mod crashes;
mod keys;
mod limits;
mod links;
mod second_protocol;
mod waiting;
mod workloads;
