#pragma once
// Checks the invariants of single-decree Paxos on the messages of external programs, with one
// instance per key. The messages are defined in tools/course/exercises/20_paxos/README.md.
// Source: L. Lamport, "Paxos Made Simple", 2001, section 2.2.

#include <memory>

#include "tools/course/checks/message_properties.hpp"

namespace ordeal::tools {

/// REQUIRES: as for the constructor of MessageProperties.
std::unique_ptr<protocols::Properties> make_paxos_message_properties(
    const protocols::Cluster& cluster, ExecState& state);

}  // namespace ordeal::tools
