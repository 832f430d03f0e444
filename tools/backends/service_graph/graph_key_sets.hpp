#pragma once
// Derives the keys of `services` and `requests` from protocols/patterns/services/keys.hpp.

#include <vector>

#include "protocols/patterns/services/keys.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {

/// Returns the keys of one map of a graph. Parsing one only validates it, apart from maps.
KeySet graph_key_set(const std::vector<protocols::services::GraphKey>& keys);
/// Likewise for a service, which also has the keys of its node group.
KeySet service_key_set(const std::vector<protocols::services::GraphKey>& keys, Strings& ids,
                       std::uint64_t& replicas);

/// Returns true if `name` is in `section`, which is "services" or "requests". Otherwise reports an
/// error.
bool is_declared_in(Document& document, const Value& name, const std::string& section);

}  // namespace ordeal::tools
