#pragma once
// Models the external storage that the locks protect. It is unaware of locks and only remembers the
// highest fencing token used to write each file. A write with a lower token is rejected: it comes
// from a former lock holder that has not noticed losing the lock.

#include <algorithm>
#include <map>
#include <string>

#include "protocols/coordination/server.hpp"

namespace ordeal::protocols::coordination {

class Files {
 public:
  using Handles = sim::Handles<WriteFile>;

  Files(sim::Node&, const Options& options) : is_fenced_(options.rules.writes_are_fenced) {}

  Written on(const WriteFile& asked, sim::NodeId) {
    std::int64_t& greatest = greatest_[asked.file];
    if (is_fenced_ && asked.token < greatest) return {false};
    greatest = std::max(greatest, asked.token);
    return {true};
  }

 private:
  const bool is_fenced_;
  std::map<std::string, std::int64_t> greatest_;
};

}  // namespace ordeal::protocols::coordination
