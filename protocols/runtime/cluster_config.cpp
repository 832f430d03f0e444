#include "protocols/runtime/cluster_config.hpp"

#include <algorithm>
#include <array>
#include <fstream>
#include <sstream>

namespace ordeal::protocols::runtime {
namespace {

using sim::real::kBadFlag;
using sim::real::kBadPeersFile;

constexpr std::array kAttributes = {std::pair{"group=", &Peer::group},
                                    std::pair{"zone=", &Peer::zone},
                                    std::pair{"rack=", &Peer::rack}};

std::string in_quotes(std::string_view text) {
  std::string out;
  sim::add_quoted(out, text, {});
  return out;
}

// Returns the clause that ends an error about an unknown name.
template <class Spec>
std::string known_names(const std::vector<Spec>& specs) {
  std::string names;
  for (const Spec& spec : specs) names += (names.empty() ? "" : ", ") + spec.name;
  return names.empty() ? "; it has none" : "; it has " + names;
}

std::size_t group_index(const ProtocolSpec& spec, const Peer& peer) {
  if (peer.group.empty()) return 0;
  const auto found = std::ranges::find(spec.groups, peer.group, &NodeGroupSpec::name);
  return static_cast<std::size_t>(found - spec.groups.begin());
}

bool is_server_name(const std::string& name) {
  const auto is_allowed = [](char c) { return c > ' ' && c <= '~' && c != '/' && c != '>'; };
  const bool is_client = name.size() > 1 && name[0] == 'c' &&
                         name.find_first_not_of("0123456789", 1) == std::string::npos;
  return !name.empty() && std::ranges::all_of(name, is_allowed) && !is_client;
}

// Parses the rest of the line that begins with `name`. `where` is the prefix of an error.
Peer parse_peer(std::string name, std::istream& rest, const ProtocolSpec& spec,
                const std::string& where) {
  const auto check = [&](bool holds, const std::string& problem) {
    if (!holds) throw SetupError(kBadPeersFile, where + problem);
  };
  if (name.ends_with(':')) name.pop_back();  // as in YAML
  check(is_server_name(name),
        in_quotes(name) + " cannot name a server; c1, c2 and so on are clients");
  std::string token;
  rest >> token;
  const std::optional<Address> address = Address::parse(token);
  check(address.has_value(), "expected a name and an address, such as \"n1 127.0.0.1:7001\"" +
                                 (token.empty() ? "" : ", not the address " + in_quotes(token)));
  Peer peer{name, *address};
  while (rest >> token) {
    const auto attribute = std::ranges::find_if(
        kAttributes, [&](const auto& known) { return token.starts_with(known.first); });
    check(attribute != kAttributes.end(),
          "expected group=NAME, zone=NAME or rack=NAME, not " + in_quotes(token));
    peer.*attribute->second = token.substr(token.find('=') + 1);
  }
  check(peer.group.empty() || group_index(spec, peer) < spec.groups.size(),
        spec.name + " has no group " + in_quotes(peer.group) + known_names(spec.groups));
  return peer;
}

Settings complete_settings(const ProtocolSpec& spec, Settings settings) {
  for (const auto& [name, value] : settings) {
    const auto setting = std::ranges::find(spec.settings, name, &SettingSpec::name);
    if (setting == spec.settings.end()) {
      throw SetupError(
          kBadFlag, spec.name + " has no setting " + in_quotes(name) + known_names(spec.settings));
    }
    if (value != setting->default_value && !setting->accepts(value)) {
      throw SetupError(kBadFlag, in_quotes(value) + " is not a valid value of " + name +
                                     "; its default is " + setting->default_value);
    }
  }
  for (const SettingSpec& setting : spec.settings)
    settings.emplace(setting.name, setting.default_value);
  return settings;
}

void validate(const ProtocolSpec& spec, const Cluster& cluster) {
  if (!cluster.variant.empty() &&
      std::ranges::count(spec.variants, cluster.variant, &VariantSpec::name) == 0) {
    throw SetupError(kBadFlag, spec.name + " has no variant " + in_quotes(cluster.variant) +
                                   known_names(spec.variants));
  }
  for (const NodeGroupSpec& group : spec.groups) {
    const std::size_t count = cluster.groups.at(group.name).size();
    if (count >= std::min<std::size_t>(group.default_count, 1) && count <= group.count_max)
      continue;
    throw SetupError(kBadPeersFile, spec.name + " needs 1 to " + std::to_string(group.count_max) +
                                        " servers with group=" + group.name +
                                        " in the peers file, not " + std::to_string(count));
  }
  const std::string problem =
      spec.validate_settings ? spec.validate_settings(cluster.settings, cluster.nodes.size()) : "";
  if (!problem.empty()) throw SetupError(kBadFlag, problem);
}

}  // namespace

std::vector<Peer> read_peers(const std::string& path, const ProtocolSpec& spec) {
  std::ifstream file(path);
  if (!file) throw SetupError(sim::real::kNoPeersFile, "cannot read the peers file " + path);
  std::vector<Peer> peers;
  int number = 0;
  for (std::string line; std::getline(file, line);) {
    const std::string where = path + ':' + std::to_string(++number) + ": ";
    std::istringstream tokens(line.substr(0, line.find('#')));
    std::string name;
    if (!(tokens >> name)) continue;
    const Peer peer = parse_peer(name, tokens, spec, where);
    for (const Peer& other : peers) {
      if (other.name != peer.name && other.address != peer.address) continue;
      throw SetupError(kBadPeersFile, where + other.name + " at " + other.address.text() +
                                          " is already listed; names and addresses must differ");
    }
    peers.push_back(peer);
  }
  if (peers.empty()) {
    throw SetupError(kBadPeersFile,
                     path + ": expected one line for each server, such as \"n1 127.0.0.1:7001\"");
  }
  std::stable_sort(peers.begin(), peers.end(), [&](const Peer& a, const Peer& b) {
    return group_index(spec, a) < group_index(spec, b);
  });
  return peers;
}

std::string peers_text(const std::vector<Peer>& peers) {
  std::string text;
  for (const Peer& peer : peers) {
    text += peer.name + ' ' + peer.address.text();
    for (const auto& [key, member] : kAttributes) {
      if (!(peer.*member).empty()) text += ' ' + (key + peer.*member);
    }
    text += '\n';
  }
  return text;
}

Settings fixed_settings(const ProtocolSpec& spec, const ClusterConfig& config) {
  Settings fixed = complete_settings(spec, config.settings);
  for (const SettingSpec& setting : spec.settings) {
    if (setting.is_tunable) fixed.erase(setting.name);
  }
  // Groups have quorums of their own, and replicas may be placed by zone and rack.
  for (const Peer& peer : config.peers) {
    const std::size_t group = group_index(spec, peer);
    fixed["peers." + peer.name] =
        (group < spec.groups.size() ? "group=" + spec.groups[group].name + ' ' : "") +
        "zone=" + peer.zone + " rack=" + peer.rack;
  }
  return fixed;
}

Cluster add_cluster(sim::World& world, const ProtocolSpec& spec, const ClusterConfig& config) {
  if (spec.add_auxiliary_nodes) {
    throw SetupError(sim::real::kOnlySimulated,
                     spec.name + " has auxiliary nodes, which exist only in simulation");
  }
  Cluster cluster{world, {}, config.variant, complete_settings(spec, config.settings)};
  for (const NodeGroupSpec& group : spec.groups) cluster.groups[group.name];
  for (const Peer& peer : config.peers) {
    const sim::NodeId id = world.add_node(peer.name).id();
    world.kernel().machine(id).zone = peer.zone;
    world.kernel().machine(id).rack = peer.rack;
    const std::size_t group = group_index(spec, peer);
    if (group == 0) cluster.nodes.push_back(id);
    if (!spec.groups.empty()) cluster.groups[spec.groups.at(group).name].push_back(id);
  }
  for (std::uint32_t client = 1; client <= kClientsMax; ++client)
    world.add_node('c' + std::to_string(client));
  validate(spec, cluster);
  return cluster;
}

}  // namespace ordeal::protocols::runtime
