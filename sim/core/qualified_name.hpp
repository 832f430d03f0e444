#pragma once
// Defines the names of things that belong to a component of a node (see Node::component()). The
// message type "Vote" of the component "shard2" has the qualified name "shard2.Vote". Files,
// failpoints, roles and trace events are named in the same way.

#include <string_view>

namespace ordeal::sim {

/// Returns `name` without its component, e.g. "Vote" for "shard2.Vote".
constexpr std::string_view unqualified(std::string_view name) {
  return name.substr(name.rfind('.') + 1);
}

/// Returns true if `pattern` selects `name`: "Vote" selects that name in every component, and
/// "shard2.Vote" only in one.
constexpr bool matches_name(std::string_view pattern, std::string_view name) {
  return name.ends_with(pattern) &&
         (name.size() == pattern.size() || name[name.size() - pattern.size() - 1] == '.');
}

}  // namespace ordeal::sim
