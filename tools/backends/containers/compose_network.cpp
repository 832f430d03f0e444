// Reads the keys of a service that concern the network: ports, expose, networks and links.

#include <algorithm>

#include "tools/backends/containers/compose_reader.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// An entry of `ports` or `expose`. Both ports may be ranges.
struct PortMapping {
  std::string published;
  std::string target;
  std::string protocol;
};

// Splits [[ADDRESS:]PUBLISHED:]TARGET[/PROTOCOL].
PortMapping split_port_mapping(const std::string& text) {
  const std::size_t slash = text.find('/');
  std::vector<std::string> parts = split_at("::" + text.substr(0, slash), ':');
  return {parts[parts.size() - 2], parts.back(),
          slash == std::string::npos ? "tcp" : text.substr(slash + 1)};
}

// Adds `port` unless it is a repetition. A published port replaces one that is only exposed.
void add_port(ComposePort port, std::vector<ComposePort>& ports) {
  for (ComposePort& other : ports) {
    if (other.target != port.target) continue;
    if (other.published == 0) other.published = port.published;
    if (port.published == 0 || port.published == other.published) return;
  }
  ports.push_back(port);
}

void add_port_mapping(ComposeReader& reader, const YamlLocation& at, const PortMapping& mapping,
                      ServiceDraft& service) {
  const std::string protocol = lower_case(mapping.protocol);
  if (protocol == "udp") return;
  if (protocol != "tcp") return reader.unsupported(at, "the protocol \"" + protocol + '"');
  const std::vector<std::uint16_t> targets = parse_port_range(mapping.target);
  std::vector<std::uint16_t> published = parse_port_range(mapping.published);
  if (mapping.published.empty() || mapping.published == "0") published.resize(targets.size());
  if (targets.empty() || published.empty() ||
      (targets.size() > 1 && targets.size() != published.size())) {
    return reader.invalid(at, "this port is invalid",
                          "write 80, 8080:80, or ranges of equal length such as 8000-8001:80-81");
  }
  for (std::size_t i = 0; i < targets.size(); ++i)
    add_port({published[i], targets[i]}, service.ports);
}

}  // namespace

std::vector<std::uint16_t> parse_port_range(const std::string& text) {
  const std::vector<std::string> bounds = split_at(text, '-');
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  std::vector<std::uint16_t> ports;
  if (bounds.empty() || bounds.size() > 2 || !parse_unsigned(bounds.front(), first) ||
      !parse_unsigned(bounds.back(), last) || first == 0 || last > UINT16_MAX) {
    return ports;
  }
  for (; first <= last; ++first) ports.push_back(static_cast<std::uint16_t>(first));
  return ports;
}

void read_compose_ports(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  for (const Value& item : reader.items(value)) {
    if (!item.is_map()) {
      add_port_mapping(reader, item.location, split_port_mapping(reader.text(item)), service);
      continue;
    }
    reader.check_keys(
        item, "ports.",
        {"target", "published", "protocol", "host_ip", "mode", "name", "app_protocol"});
    const PortMapping mapping{reader.text(item, "published"), reader.text(item, "target"),
                              reader.text(item, "protocol", "tcp")};
    add_port_mapping(reader, item.location, mapping, service);
  }
}

void read_compose_expose(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  for (const Value& item : reader.items(value)) {
    PortMapping mapping = split_port_mapping(reader.text(item));
    mapping.published.clear();
    add_port_mapping(reader, item.location, mapping, service);
  }
}

void read_compose_networks(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  if (!value.is_map()) return;
  for (const Value& network : value.items) {
    reader.check_keys(network, "networks.", {"aliases"}, {"priority", "gw_priority"});
    for (const Value& alias : reader.items(member_or_null(network, "aliases"))) {
      service.aliases.push_back(reader.text(alias));
    }
  }
}

void read_compose_links(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  for (const Value& item : reader.items(value)) {
    std::vector<std::string> parts = split_at(reader.text(item), ':');
    parts.resize(2);
    service.dependencies.push_back({parts[0], item.location, parts[1]});
  }
}

}  // namespace ordeal::tools
