#pragma once
// The state and the helpers that the parts of read_compose_file() share. A function that meets an
// invalid value reports it and continues with an empty one, so that one pass finds all errors.

#include <filesystem>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/containers/compose.hpp"
#include "tools/backends/containers/variables.hpp"
#include "tools/core/scenario/document.hpp"

namespace ordeal::tools {

/// An entry of `depends_on` or `links`.
struct ComposeDependency {
  std::string service;
  YamlLocation location;
  std::string alias = {};  ///< A further name of `service`, or empty.
  bool is_required = true;
  bool awaits_completion = false;
};

/// A service whose dependencies have not been resolved yet.
struct ServiceDraft : ComposeService {
  std::vector<ComposeDependency> dependencies;
};

class ComposeReader {
 public:
  /// Parses the compose file, and the file .env beside it.
  explicit ComposeReader(const std::string& path);

  Document& document() { return document_; }
  /// Returns all diagnostics, including the one warning about ignored keys.
  std::vector<Diagnostic> take_diagnostics();
  /// Names the part of the file that is being read in later messages, e.g. `the service "db"`.
  void set_subject(std::string subject) { subject_ = std::move(subject); }

  /// Reports an invalid value, or a feature that cannot be simulated.
  void invalid(const YamlLocation& at, const std::string& problem, const std::string& help = "");
  void unsupported(const YamlLocation& at, const std::string& feature,
                   const std::string& help = "");
  /// Adds `key` to the warning about keys without meaning in a simulation.
  void ignore(const std::string& key, const YamlLocation& at);
  /// Checks that `map` is a map or null. Reports its keys, except for `known` keys and extensions,
  /// as `ignored` or else as unsupported. `prefix` precedes their names, e.g. "deploy.".
  void check_keys(const Value& map, const std::string& prefix,
                  const std::vector<std::string>& known,
                  const std::vector<std::string>& ignored = {});

  /// Returns a scalar with its variables substituted, or "" for null.
  std::string text(const Value& value);
  /// Likewise for the value of `key` in `map`. Returns `absent` if that is missing or null.
  std::string text(const Value& map, std::string_view key, const std::string& absent = "");
  bool boolean(const Value& map, std::string_view key, bool absent);
  /// Returns the items of a list, nothing for null, and a scalar as a list of one item.
  std::span<const Value> items(const Value& value);
  /// Applies a map, or a list of NAME=value, to `variables`. A name without a value takes that of
  /// variable(), or is removed.
  void read_assignments(const Value& value, VariableList& variables);
  /// Applies the environment file `path` to `variables`.
  void read_env_file(const std::filesystem::path& path, VariableList& variables);

  /// Returns the value of `name` in our environment, or else in .env.
  std::optional<std::string> variable(const std::string& name) const;
  /// Resolves `path`, which may start with "~", against the compose file's folder.
  std::string host_path(const std::string& path) const;
  /// Returns the entry `name` of a top-level map such as `volumes`, or reports it as missing.
  const Value* definition(const std::string& section, const std::string& name,
                          const YamlLocation& use);

 private:
  std::string expand(const std::string& raw, const VariableLookup& lookup, Diagnostic diagnostic);
  void warn_of_ignored_keys();

  Document document_;
  std::filesystem::path folder_;
  VariableList dot_env_;
  std::string subject_ = "the compose file";
  std::vector<Key> ignored_keys_;
  std::set<std::string> unset_names_;
  std::vector<Diagnostic> variable_diagnostics_;  // These may concern other files.
};

/// Returns the value of `key` in `map`, or a null value if it is missing.
const Value& member_or_null(const Value& map, std::string_view key);
/// Returns `path` without ".", ".." and a trailing slash.
std::string normalized_path(const std::filesystem::path& path);
/// Parses "80" or "8000-8010". Returns no ports if `text` is invalid.
std::vector<std::uint16_t> parse_port_range(const std::string& text);

/// Reads the service `name`, whose keys are in `map`.
ServiceDraft read_compose_service(ComposeReader& reader, const Key& name, const Value& map);

// Each of these reads the value of the service's key of the same name.
void read_compose_volumes(ComposeReader& reader, const Value& value, ServiceDraft& service);
void read_compose_tmpfs(ComposeReader& reader, const Value& value, ServiceDraft& service);
void read_compose_secrets(ComposeReader& reader, const Value& value, ServiceDraft& service);
void read_compose_configs(ComposeReader& reader, const Value& value, ServiceDraft& service);
void read_compose_ports(ComposeReader& reader, const Value& value, ServiceDraft& service);
void read_compose_expose(ComposeReader& reader, const Value& value, ServiceDraft& service);
void read_compose_networks(ComposeReader& reader, const Value& value, ServiceDraft& service);
void read_compose_links(ComposeReader& reader, const Value& value, ServiceDraft& service);

}  // namespace ordeal::tools
