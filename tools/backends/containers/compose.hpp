#pragma once
// Reads the services of a compose file. Source: the Compose Specification (compose-spec.io).

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/core/scenario/diagnostic.hpp"

namespace ordeal::tools {

/// One entry of `volumes` or `tmpfs`.
struct ComposeVolume {
  /// An absolute path of the host, the name of a volume, or empty for an anonymous volume.
  std::string source;
  std::string target;  ///< An absolute, normalized path.
  bool is_read_only = false;
};

/// A TCP port that a service publishes.
struct ComposePort {
  std::uint16_t published = 0;  ///< 0 if the file leaves the choice to Docker, or only exposes it.
  std::uint16_t target = 0;
};

/// One source of a COPY or ADD instruction that reads the context.
struct ComposeCopy {
  std::string source;  ///< Relative to the context.
  std::string target;  ///< Relative if no WORKDIR precedes it. A final slash marks a folder.
};

/// The declarations of the last stage of a service's Dockerfile. No instruction is executed.
struct ComposeBuild {
  std::string context;  ///< An absolute path of the host.
  std::vector<std::string> entrypoint;
  std::vector<std::string> command;
  std::vector<std::pair<std::string, std::string>> environment;
  std::vector<ComposeCopy> copies;
  std::string working_folder;        ///< Empty if the stage has no WORKDIR.
  std::vector<std::uint16_t> ports;  ///< The TCP ports of EXPOSE.
};

/// A service, with all variables substituted.
struct ComposeService {
  std::string name;
  SourceLocation location;
  std::string image;  ///< As in the file. Empty if there is only `build`.
  std::optional<ComposeBuild> build;
  std::optional<std::vector<std::string>> entrypoint;
  std::optional<std::vector<std::string>> command;
  /// From `env_file` and `environment`, in the order of the file and without repetitions.
  std::vector<std::pair<std::string, std::string>> environment;
  std::string working_folder;  ///< Empty if not stated, as are the next two.
  std::string user;
  std::string stop_signal;           ///< E.g. "SIGINT".
  std::vector<std::string> aliases;  ///< From `hostname`, `container_name`, `links` and `networks`.
  std::vector<std::string> depends_on;
  std::vector<std::string> health_check;  ///< A command; empty if there is none.
  std::vector<ComposeVolume> volumes;     ///< Includes `secrets` and `configs` from files.
  std::vector<ComposePort> ports;
  std::size_t replicas = 1;
  bool restarts = false;               ///< Its restart policy is other than "no".
  bool restarts_after_success = true;  ///< False for the policy "on-failure".
  bool completes = false;  ///< Another service waits for `service_completed_successfully`.
};

struct ComposeProject {
  /// Each service follows those that it depends on. Services of inactive profiles, and those
  /// with zero replicas, are left out.
  std::vector<ComposeService> services;
  /// Errors and warnings, with their locations in the compose file.
  std::vector<Diagnostic> diagnostics;
};

/// Reads the compose file at `path`. Variables come from the environment of this process, and
/// otherwise from the file .env beside it. Keys that mean nothing in a simulation, such as
/// `logging`, are named in one warning. Any other key that is not supported is an error. Returns no
/// services after an error.
ComposeProject read_compose_file(const std::string& path);

/// Returns the name of the compose file in `folder`, by Docker's order of precedence, or "".
std::string find_compose_file(const std::string& folder);

}  // namespace ordeal::tools
