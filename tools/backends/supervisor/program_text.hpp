#pragma once
// Collects the text of a program, which has the constant words of its messages.

#include <set>
#include <string>

#include "sim/process/host.hpp"

namespace ordeal::tools {

class ProgramText {
 public:
  /// Adds the arguments and the environment of `command`.
  void add_command(const sim::process::Command& command);
  /// Notes that the program has read the file at `path`.
  void add_file(const std::string& path) { paths_.insert(path); }

  /// Returns the commands, the executables of `host` and the files, in lower case. Omits
  /// interpreters, the files of the system and of installed packages, and `data_files`.
  const std::string& read(const sim::process::Host& host,
                          const std::set<std::string>& data_files) const;

 private:
  std::set<std::string> words_, paths_;
  mutable std::string text_;
  mutable std::size_t source_count_ = 0;  // The number of words and files behind `text_`.
};

}  // namespace ordeal::tools
