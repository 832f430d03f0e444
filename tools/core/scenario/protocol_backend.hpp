#pragma once
// Defines the backend of nodes that run a C++ protocol from the catalog. Other backends derive from
// it if their `nodes` also has a size, settings and versions.

#include <string>

#include "tools/core/scenario/node_backend.hpp"

namespace ordeal::tools {

struct Value;

class ProtocolBackend : public NodeBackend {
 public:
  KeySet node_keys() const override;
  KeySet version_program_keys(NodeVersion& version) override;
  KeySet client_keys(Scenario& scenario) override;
  void read_nodes(ParseContext& context, const Fields& fields) override;
  void read_clients(ParseContext& context, const Fields& fields) override;
  std::string nodes_text(const Scenario& scenario) const override;

 protected:
  /// Parses the key of the map `nodes` that names the program, and selects the protocol.
  virtual void read_program(ParseContext& context, const Fields& nodes);
  /// Formats what read_program() parses, as "key: value".
  virtual std::string program_text(const Scenario& scenario) const;

 private:
  void read_node_map(ParseContext& context, const Value& value);
  void read_options(ParseContext& context, const Fields& fields);
  void read_versions(ParseContext& context, const Value& value);
  std::string option_lines(const Scenario& scenario, const std::string& indent) const;
};

}  // namespace ordeal::tools
