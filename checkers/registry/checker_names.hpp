#pragma once

#include <span>
#include <string_view>

namespace ordeal::checkers {

/// An alternative checker name from the literature. For example, "PL-3" and "serializability" both
/// mean `serializable`. Aliases are case-insensitive, and find_checker() accepts them.
struct CheckerAlias {
  std::string_view name;
  std::string_view checker;
};
std::span<const CheckerAlias> checker_aliases();

/// Returns the registered checker name for a name or alias. Unknown names are returned unchanged.
std::string_view registered_name(std::string_view name);

}  // namespace ordeal::checkers
