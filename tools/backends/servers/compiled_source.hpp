#pragma once
// Finds the source of a test program in C, C++, Go, Rust or Java among the files of its node.

#include <functional>
#include <string>
#include <vector>

#include "sim/process/command.hpp"
#include "tools/backends/supervisor/file_reader.hpp"

namespace ordeal::tools {

/// Like sim::process::Host::list_folder().
using FolderLister = std::function<std::vector<sim::process::ListedFile>(const std::string& path)>;

struct CompiledSource {
  /// The text of each program that has the message, and whose name fits the executable best: its
  /// main file after the files that it uses. Macros have become functions, and there are no
  /// comments.
  std::vector<std::string> programs = {};
  bool is_missing = false;  ///< The executable has the message, but no source does.
};

/// `program` has printed the `FAIL:` line `line`. The result is empty if it is an interpreter of
/// scripts, or has only passed the line on. Searches a limited number of folders below the node's
/// working folder.
CompiledSource find_compiled_source(const sim::process::ExecutedProgram& program,
                                    const std::string& line, const FileReader& read_file,
                                    const FolderLister& list_folder);

}  // namespace ordeal::tools
