#pragma once
// Nakamoto consensus: miners extend the longest chain of blocks that they know, and a payment
// counts as confirmed once enough blocks follow it. Agreement is only probable, because a longer
// fork can replace any block. Source: S. Nakamoto, "Bitcoin: A Peer-to-Peer Electronic Cash
// System", 2008, sections 5 and 11.
//
// It converges after any crashes and network faults. Proof of work is modelled by exponential
// waiting times. Not implemented: signatures, amounts, rewards, difficulty adjustment, relaying of
// blocks through other peers, and selfish mining.
//
// chain.hpp: the block tree and the ledger. miner.hpp: mining and the exchange of blocks.
// attack.cpp: the double-spending attacker. properties.hpp: the checks, and the attack's
// statistics.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::nakamoto {

/// Returns the protocol descriptor.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::nakamoto
