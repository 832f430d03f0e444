#include "checkers/formats/function_renaming.hpp"

#include <utility>

namespace ordeal::checkers {
namespace {

thread_local FunctionRenaming* active_renaming = nullptr;

}  // namespace

FunctionRenaming::FunctionRenaming(const FunctionNames& names)
    : names_(names), outer_(std::exchange(active_renaming, this)) {}

FunctionRenaming::~FunctionRenaming() { active_renaming = outer_; }

std::string_view renamed_function(std::string_view name) {
  if (active_renaming == nullptr) return name;
  const auto entry = active_renaming->names_.find(name.substr(name.starts_with(':') ? 1 : 0));
  if (entry == active_renaming->names_.end()) return name;
  active_renaming->used_.insert(entry->first);
  return entry->second;
}

}  // namespace ordeal::checkers
