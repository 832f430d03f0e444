#pragma once
// Lists the node backends, and selects one by the form of a scenario. Apart from that of C++
// protocols, each is a module, which is loaded by the first call of its entry point.

#include <memory>
#include <span>
#include <string_view>

#include "tools/core/scenario/node_backend.hpp"

namespace ordeal::tools {

class Document;
struct Codec;
struct LoadOptions;

/// The entry points of the modules in tools/backends. Each returns a backend that has not parsed a
/// scenario yet.
std::shared_ptr<NodeBackend> make_maelstrom_backend();
std::shared_ptr<NodeBackend> make_server_backend();
std::shared_ptr<NodeBackend> make_running_backend();
/// `spec` is the protocol that `nodes` has selected, or null if the scenario declares `services`.
std::shared_ptr<NodeBackend> make_service_graph_backend(const protocols::ProtocolSpec* spec);
/// Returns the type of the section `tests`, for the schema. Belongs to the backend of servers.
Codec test_section_type();

/// A backend that starts external programs. It brings its own ProtocolSpec, which is in no catalog.
struct BackendEntry {
  std::string_view name;  ///< The name of its ProtocolSpec.
  std::string_view about;
  std::string_view key;  ///< The key that selects it, such as the command line.
  bool has_groups;       ///< `nodes` is a list of maps with `key`, instead of one such map.
  std::shared_ptr<NodeBackend> (*make)();
  bool is_simulated = true;  ///< If false, it needs LoadOptions::allows_running_systems.
};

/// These functions load no module.
std::span<const BackendEntry> backend_table();
/// Returns the entry of backend_table() called `name`, or null if there is none.
const BackendEntry* find_backend(std::string_view name);
/// Returns `specs` followed by the entries of backend_table(), for listing them together.
protocols::ProtocolCatalog with_backends(const protocols::ProtocolCatalog& specs);

/// Returns a new backend for the scenario in `fields`. If `options` do not allow that backend,
/// reports an error and returns null, without loading its module.
std::shared_ptr<NodeBackend> select_backend(Document& document, const Fields& fields,
                                            const LoadOptions& options);

}  // namespace ordeal::tools
