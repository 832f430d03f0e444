#pragma once
// Turns the command lines of a scenario into commands for a traced host, such that a run depends on
// the programs but not on the user's environment or on the location of the scenario:
// - Programs get a fixed environment, plus the scenario's variables.
// - Commands and their children look programs up in one PATH; see host/search_path.hpp.
// - An argument that names a file is replaced by its path below /run/files, where its folder is
//   mounted.

#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/property.hpp"
#include "sim/process/host.hpp"

namespace ordeal::tools {

struct Scenario;

/// BackendTraits::simulation_only_reason of the backends that launch programs.
inline constexpr std::string_view kExternalProgramsReason =
    "its nodes are external programs; start them yourself, and check them with `sim record`";

class Launcher {
 public:
  /// Selects where programs see the files that their arguments name.
  enum class Files {
    relocated,  ///< Below /run/files.
    in_place,   ///< Absolute paths are kept if possible, so that a script can import "../library".
  };

  /// Prepares all command lines that any node may run. The files below `source_root`, unless that
  /// is empty, share one mount of that folder, so that they can refer to each other.
  explicit Launcher(const std::vector<std::vector<std::string>>& command_lines,
                    Files files = Files::relocated, const std::string& source_root = "");

  /// Applies the scenario's `thread_pauses` to the commands that are marked as pausable.
  /// REQUIRES: no host has been created.
  void pause_threads(const Scenario& scenario);

  /// Returns the node's host, creating it first if needed. Fails the run if tracing is unavailable.
  /// `configure`, unless it is null, adapts the options of a new host.
  /// REQUIRES: the host exists, or this is called from a fiber.
  sim::process::Host& host(
      sim::Node& node, const std::function<void(sim::process::HostOptions&)>& configure = {}) const;
  /// Builds a Command from `arguments` and the environment `variables`. The caller sets its
  /// callbacks.
  sim::process::Command command(std::vector<std::string> arguments,
                                const std::map<std::string, std::string>& variables) const;
  /// Appends a list of the files that the traced programs of each node have executed, if any.
  void add_executables(sim::World& world, std::vector<protocols::Diagnostic>& diagnostics) const;

 private:
  void add_file(const std::string& argument, Files files);
  void add_program(const std::string& name);
  std::string host_path(const std::string& path) const;
  std::string text_of(const sim::process::Executable& executable) const;

  sim::process::HostOptions options_;
  std::filesystem::path source_root_;
  std::map<std::string, std::string> files_;     // The paths in the sandbox, by argument.
  std::map<std::string, std::string> programs_;  // Likewise, for programs found in PATH.
};

/// Returns true if `path` is a regular file of the host, which can be read without blocking. Paths
/// such as /dev/stderr and /proc/self/fd/1 are not, because they mean something else on a node.
bool is_host_file(const std::string& path);

/// Returns the path of `file` relative to `folder`. Both may be relative to the working directory.
/// Symbolic links are resolved in folders, but not in the file's own name.
std::string relative_file(const std::filesystem::path& file, const std::filesystem::path& folder);

/// Like relative_file(), but also for a folder. The result begins with a dot.
std::string relative_path(const std::filesystem::path& path, const std::filesystem::path& folder);

/// Returns a warning for each feature of Linux that a traced program used and that is not
/// simulated.
std::vector<protocols::Warning> unsupported_feature_warnings(sim::World& world);

}  // namespace ordeal::tools
