#include "tools/backends/servers/contact_graph.hpp"

#include <algorithm>

#include "sim/net/network.hpp"
#include "sim/net/segment.hpp"
#include "sim/net/transport.hpp"

namespace ordeal::tools {

ContactGraph::ContactGraph(sim::World& world, const Deployment& deployment) : world_(world) {
  std::map<std::string, std::vector<sim::NodeId>> users;  // By volume.
  for (sim::NodeId id{0}; id.value < deployment.server_count(); ++id.value) {
    for (const VolumeSpec& volume : deployment.group_of(id.value).volumes) {
      if (volume.is_of_host() || volume.source.empty()) continue;
      for (const sim::NodeId other : users[volume.source])
        contacts_[{id, other}] = contacts_[{other, id}] = {sim::kEndOfTime, sim::kEndOfTime, true};
      users[volume.source].push_back(id);
    }
  }
  world.network().watch_messages([this, &world, names = sim::segment_type_names()](
                                     sim::MessagePhase phase, std::string_view type,
                                     sim::NodeId from, sim::NodeId to) {
    using enum sim::SegmentKind;
    const auto kind = static_cast<sim::SegmentKind>(std::ranges::find(names, type) - names.begin());
    if (from == to || kind == ack || kind == fin || kind == reset) return;
    if (kind == syn) called_.insert(to);
    Contact &sender = contacts_[{from, to}], &receiver = contacts_[{to, from}];
    sender.last_use = receiver.last_use = std::max(sender.last_use, world.now());
    if (phase == sim::MessagePhase::sent && kind != syn_ack)
      sender.last_sent = std::max(sender.last_sent, std::optional(world.now()));
    if (phase == sim::MessagePhase::delivered)
      receiver.has_received |= kind == bytes || kind == datagram;
  });
}

bool ContactGraph::has_carried_data(const Link& link) const {
  return contacts_.at(link).has_received || contacts_.at({link.second, link.first}).has_received;
}

// Returns true if a program of the first node has sent to the second, or read from it, since
// `since`.
bool ContactGraph::has_acted(const Link& link, sim::Time since) const {
  return contacts_.at(link).last_sent >= since ||
         world_.node(link.first).transport().last_read(link.second) >= since;
}

std::set<ContactGraph::Link> ContactGraph::links_from(sim::NodeId origin,
                                                      const LinkFilter& may_begin,
                                                      const LinkFilter& may_continue) const {
  std::set<Link> links;
  std::vector<sim::NodeId> nodes = {origin};
  for (std::size_t next = 0; next < nodes.size(); ++next) {
    for (const auto& [link, contact] : contacts_) {
      if (link.first != nodes[next] || link.second == origin) continue;
      if (!(next == 0 ? may_begin(link) : may_continue(link))) continue;
      links.insert(link);
      if (!std::ranges::contains(nodes, link.second)) nodes.push_back(link.second);
    }
  }
  return links;
}

// A fault without victims affects the whole network.
bool ContactGraph::reaches(sim::NodeId origin, const sim::FaultRecord& fault) const {
  const sim::Victims& victims = fault.victims;
  if (std::ranges::contains(victims.nodes, origin)) return true;
  const auto is_answered = [&](const Link& link) {
    const sim::Time last_use = contacts_.at(link).last_use;
    const bool is_after_fault = fault.ended && last_use > *fault.ended;
    return last_use >= fault.began && has_carried_data(link) &&
           has_acted({link.second, link.first}, is_after_fault ? fault.began : sim::Time{});
  };
  const auto links =
      links_from(origin, is_answered, std::bind_front(&ContactGraph::has_carried_data, this));
  return std::ranges::any_of(links, [&](const Link& link) {
    const auto has_link = [&](const sim::LinkSet& set) {
      return set.contains(link.first, link.second) || set.contains(link.second, link.first);
    };
    return (victims.nodes.empty() && victims.links.empty()) ||
           std::ranges::contains(victims.nodes, link.second) ||
           std::ranges::any_of(victims.links, has_link);
  });
}

bool ContactGraph::depends_on(sim::NodeId origin, sim::NodeId server, sim::Time since) const {
  const auto is_used = [&](const Link& link) { return contacts_.at(link).last_use >= since; };
  const auto links = links_from(origin, is_used, [](const Link&) { return true; });
  return origin == server || std::ranges::contains(links, server, &Link::second);
}

bool ContactGraph::is_active(sim::NodeId node, sim::Time since) const {
  return std::ranges::any_of(contacts_, [&](const auto& entry) {
    const Link& link = entry.first;
    return link.first == node && has_carried_data(link) && has_acted(link, since);
  });
}

std::set<sim::NodeId> ContactGraph::reachable_from(sim::NodeId origin) const {
  const auto is_answered = [this](const Link& link) {
    return has_carried_data(link) && has_acted({link.second, link.first}, sim::Time{});
  };
  std::set<sim::NodeId> nodes;
  for (const Link& link : links_from(origin, is_answered, is_answered)) nodes.insert(link.second);
  return nodes;
}

bool ContactGraph::has_sent(sim::NodeId node) const {
  return std::ranges::any_of(contacts_, [&](const auto& entry) {
    return entry.first.first == node && entry.second.last_sent &&
           entry.second.last_use != sim::kEndOfTime;
  });
}

bool ContactGraph::shares_volume(sim::NodeId node) const {
  return std::ranges::any_of(contacts_, [&](const auto& entry) {
    return entry.first.first == node && entry.second.last_use == sim::kEndOfTime;
  });
}

}  // namespace ordeal::tools
