#pragma once
// Records the running programs of a test command, and the files that they have read.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/servers/script_source.hpp"

namespace ordeal::tools {

/// Returns the arguments of `interpreter` and the scripts among `paths_read`, as edits that change
/// nothing. Returns nothing unless it interprets JavaScript, Perl, Ruby, PHP or awk.
std::vector<ScriptEdit> script_texts(const sim::process::ExecutedProgram& interpreter,
                                     const std::set<std::string>& paths_read,
                                     const FileReader& read_file);

class CommandPrograms {
 public:
  struct Process {
    sim::process::ExecutedProgram first_program;  ///< It differs from `program` after an `exec`.
    sim::process::ExecutedProgram program;
    int parent = 0;                                   ///< The owner_of() its parent.
    std::set<std::string> paths_read = {};            ///< By `program`.
    mutable std::optional<ScriptSource> source = {};  ///< The cache of source_of().
    /// Set at a shell's first read of its script.
    std::optional<ServedScript> script = {};
  };

  /// `find_process` describes a running process of the node, or returns a default value.
  CommandPrograms(std::function<sim::process::RunningProcess(int)> find_process,
                  FileReader read_file)
      : find_process_(std::move(find_process)), read_file_(std::move(read_file)) {}

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process, int parent);
  void on_file_read(const std::string& path, int process);
  bool serves_script(const std::string& path, int descriptor, int process);
  std::string_view read_script(std::size_t offset, std::size_t size, int process);
  void on_child_exit(const sim::process::ChildExit& child) { running_.erase(child.id); }

  /// Returns null unless `process` is running and has begun a program.
  const Process* find(int process) const;
  /// Returns `process` if it has begun a program, or else the nearest ancestor that has: a subshell
  /// belongs to its script. Returns 0 if there is none.
  int owner_of(int process) const;
  /// Returns the id of the command's own process, or 0 if it has not begun.
  int first_process() const { return first_process_; }
  /// The result is valid until the next callback.
  const ScriptSource& source_of(const Process& process) const;
  /// Returns the script_texts() of `process`, or else its executable unless that is installed.
  /// REQUIRES: find() accepts `process`.
  std::vector<std::string> own_texts(int process) const;

 private:
  std::function<sim::process::RunningProcess(int)> find_process_;
  FileReader read_file_;
  std::map<int, Process> running_;
  int first_process_ = 0;
};

}  // namespace ordeal::tools
