#pragma once
// Collects the standard error of a node's external program over all incarnations of the node.

#include <string>
#include <string_view>

#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {

class ProgramLog {
 public:
  ProgramLog();

  /// Returns the descriptor of the log's file, to which a child process may append.
  int descriptor() const { return file_.number(); }
  void append(std::string_view bytes) const;
  /// Returns the last 1 MiB.
  std::string text() const;

 private:
  Descriptor file_;
};

}  // namespace ordeal::tools
