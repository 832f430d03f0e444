#pragma once
// Lists the deliberately broken variants of Raft.

#include <vector>

#include "protocols/algorithms/raft/raft.hpp"
#include "protocols/api/variant.hpp"

namespace ordeal::protocols::raft {

/// Returns all variants. Each disables one rule and describes the failure that results.
std::vector<Variant> variants(Options& options);

}  // namespace ordeal::protocols::raft
