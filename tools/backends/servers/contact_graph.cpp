#include "tools/backends/servers/contact_graph.hpp"

#include <algorithm>

#include "sim/net/network.hpp"
#include "sim/net/segment.hpp"

namespace ordeal::tools {

ContactGraph::ContactGraph(sim::World& world, const Deployment& deployment) {
  std::map<std::string, std::vector<sim::NodeId>> users;  // By volume.
  for (sim::NodeId id{0}; id.value < deployment.server_count(); ++id.value) {
    for (const VolumeSpec& volume : deployment.group_of(id.value).volumes) {
      if (volume.is_of_host() || volume.source.empty()) continue;
      for (const sim::NodeId other : users[volume.source])
        contacts_[{id, other}] = contacts_[{other, id}] = {sim::kEndOfTime, true};
      users[volume.source].push_back(id);
    }
  }
  world.network().watch_messages([this, &world, names = sim::segment_type_names()](
                                     sim::MessagePhase phase, std::string_view type,
                                     sim::NodeId from, sim::NodeId to) {
    using enum sim::SegmentKind;
    const auto kind = static_cast<sim::SegmentKind>(std::ranges::find(names, type) - names.begin());
    if (from == to || kind == ack || kind == fin || kind == reset) return;
    Contact &sender = contacts_[{from, to}], &receiver = contacts_[{to, from}];
    sender.last_use = receiver.last_use = std::max(sender.last_use, world.now());
    if (phase != sim::MessagePhase::delivered) return;
    receiver.is_established |= kind == bytes || kind == datagram;
    sender.is_established |= kind == bytes;
  });
}

std::set<ContactGraph::Link> ContactGraph::links_from(sim::NodeId origin, sim::Time since,
                                                      bool counts_attempts) const {
  std::set<Link> links;
  std::vector<sim::NodeId> nodes = {origin};
  for (std::size_t next = 0; next < nodes.size(); ++next) {
    for (const auto& [link, contact] : contacts_) {
      if (link.first != nodes[next] || link.second == origin) continue;
      const bool is_established =
          contact.is_established ||
          (next > 0 && contacts_.at({link.second, link.first}).is_established);
      if ((next == 0 && contact.last_use < since) || !(is_established || counts_attempts)) continue;
      links.insert(link);
      if (std::ranges::count(nodes, link.second) == 0) nodes.push_back(link.second);
    }
  }
  return links;
}

// A fault without victims affects the whole network.
bool ContactGraph::reaches(sim::NodeId origin, const sim::FaultRecord& fault) const {
  const sim::Victims& victims = fault.victims;
  if (std::ranges::count(victims.nodes, origin) != 0) return true;
  return std::ranges::any_of(links_from(origin, fault.began, false), [&](const Link& link) {
    const auto has_link = [&](const sim::LinkSet& set) {
      return set.contains(link.first, link.second) || set.contains(link.second, link.first);
    };
    return (victims.nodes.empty() && victims.links.empty()) ||
           std::ranges::count(victims.nodes, link.second) != 0 ||
           std::ranges::any_of(victims.links, has_link);
  });
}

bool ContactGraph::depends_on(sim::NodeId origin, sim::NodeId server, sim::Time since) const {
  return origin == server ||
         std::ranges::count(links_from(origin, since, true), server, &Link::second) != 0;
}

}  // namespace ordeal::tools
