#pragma once
// Defines the backend of nodes that run a C++ protocol from the catalog. Other backends derive from
// it if their `nodes` also has a size, settings and versions.

#include <string>

#include "tools/core/scenario/node_backend.hpp"

namespace ordeal::tools {

struct NodeVersion;
struct Value;

class ProtocolBackend : public NodeBackend {
 public:
  KeySet keys(KeyScope scope) const override;
  void read_nodes(ParseContext& context, const Fields& fields) override;
  void read_clients(ParseContext& context, const Fields& fields) override;
  std::string nodes_text(const Scenario& scenario) const override;
  std::string clients_text(const Scenario& scenario) const override;

 protected:
  /// Parses the key of the map `nodes` that names the program, and selects the protocol.
  virtual void read_program(ParseContext& context, const Fields& nodes);
  /// Parses the keys of `version` that keys() adds.
  virtual void read_version_program(ParseContext& context, const Fields& fields,
                                    NodeVersion& version);
  /// Formats what read_program() parses, as "key: value".
  virtual std::string program_text(const Scenario& scenario) const;
  /// Likewise for read_version_program(). Returns an empty string if the version has no such key.
  virtual std::string version_program_text(const NodeVersion& version) const;

 private:
  void read_node_map(ParseContext& context, const Value& value);
  void read_options(ParseContext& context, const Fields& fields);
  void read_versions(ParseContext& context, const Value& value);
  std::string option_lines(const Scenario& scenario, const std::string& indent) const;
  std::string version_text(const NodeVersion& version) const;
};

}  // namespace ordeal::tools
