#pragma once
// Parses and prints the sections `services` and `requests`, which declare a call graph. Each
// service becomes a node group. All other values are validated against the keys in
// protocols/patterns/services/keys.hpp, and stored in Scenario::settings.

#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

class Document;
class Fields;
struct ParseContext;

/// Parses both sections, and selects the protocol. `fields` is the whole scenario.
void read_service_graph(ParseContext& context, const Fields& fields);
/// If the workload is `requests`, sets its mix to the shares of the request classes, and the
/// clients' timeout to the longest time that a request can take. Rejects the keys of `clients` that
/// the classes replace.
void configure_request_workload(ParseContext& context, const Fields& fields);
/// Warns if a graph's load and checks cannot reveal an overload. REQUIRES: the checks are parsed.
void check_service_levels(ParseContext& context, const Fields& fields);
/// Returns the names in the `requests` section, or else that of the default class.
std::vector<std::string> request_classes(const Document& document);

/// Returns true if the scenario has a `services` section.
bool has_service_graph(const Scenario& scenario);
/// Returns true if the scenario's clients call a graph, which may be the protocol's example graph.
bool sends_graph_requests(const Scenario& scenario);
/// Formats both sections as YAML. REQUIRES: has_service_graph(scenario).
std::string service_graph_text(const Scenario& scenario);

}  // namespace ordeal::tools
