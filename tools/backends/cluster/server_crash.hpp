#pragma once
// Collects a real server's report of its crash; see protocols/runtime/supervision.hpp. The crash
// then has the same key as in a simulation.

#include <string>

#include "tools/core/crash/fatal_error.hpp"

namespace ordeal::tools {

class ServerCrash {
 public:
  /// Takes a control line. Ignores those about other topics.
  void add_line(const std::string& line);

  /// Sets the kind, message, stack and location of `failure`. `log` is the output of this
  /// incarnation, and `status` its wait status. Returns false, and changes nothing, unless the code
  /// under test has crashed.
  bool describe(const std::string& log, int status, sim::Failure& failure) const;

 private:
  sim::LoadedObjects objects_;
  FatalError error_;
  std::string message_;
  bool is_reported_ = false;
};

}  // namespace ordeal::tools
