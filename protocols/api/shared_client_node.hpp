#pragma once
// Lets a client find out whether other clients run on its node at the same time.

#include "sim/node.hpp"

namespace ordeal::protocols {

/// Marks a client node that runs several processes concurrently, as under open-loop load. Without
/// the mark, a new process on a node replaces the previous one. The harness creates this object.
class SharedClientNode {
 public:
  using Handles = sim::Handles<>;
  explicit SharedClientNode(sim::Node& machine) : attachment_(machine, *this) {}

 private:
  sim::Attachment attachment_;
};

/// Returns true if several processes may have operations in progress on the machine of `node`.
inline bool is_shared_client_node(sim::Node& node) {
  return node.machine().program<SharedClientNode>() != nullptr;
}

}  // namespace ordeal::protocols
