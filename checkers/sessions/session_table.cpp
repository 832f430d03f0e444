#include "checkers/sessions/session_table.hpp"

#include <algorithm>

#include "checkers/history/describe.hpp"
#include "checkers/history/occurrence.hpp"

namespace ordeal::checkers {

SessionTable::SessionTable(const History& history, std::span<const SessionMember> members,
                           bool describes_nodes)
    : history_(history),
      members_(members),
      describes_nodes_(describes_nodes),
      observer_(members.size(), kNoNode),
      writes_by_key_(history.key_count()) {
  find_observers();
  build_nodes();
}

void SessionTable::find_observers() {
  std::vector<std::uint32_t> open;
  for (std::uint32_t at = 0; at < members_.size(); ++at) {
    if (history_.operation(members_[at].id).is_ok()) open.push_back(observer_[at] = at);
  }
  for (std::size_t i = 0; i < open.size(); ++i) {
    const SessionMember& reader = members_[open[i]];
    if (reader.source == kMissingSource) unwritten_ = std::min(unwritten_, reader.id);
    if (reader.source >= kMissingSource) continue;
    const std::uint32_t source = position_of(members_, reader.source);
    if (has_happened(source)) continue;
    observer_[source] = open[i];
    open.push_back(source);
  }
}

void SessionTable::add_observers(std::vector<OperationId>& operations) const {
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (!history_.operation(operations[i]).is_info()) continue;
    const std::uint32_t observer = observer_[position_of(members_, operations[i])];
    if (observer != kNoNode) operations.push_back(members_[observer].id);
  }
}

void SessionTable::build_nodes() {
  std::vector<std::vector<std::uint32_t>> sessions(history_.process_count());
  for (std::uint32_t at = 0; at < members_.size(); ++at) {
    const auto process = static_cast<std::size_t>(history_.operation(members_[at].id).process);
    if (has_happened(at)) sessions[process].push_back(at);
  }
  std::vector<NodeId> write_node(members_.size(), kNoNode);
  nodes_.reserve(members_.size());
  for (const std::vector<std::uint32_t>& session : sessions) {
    const auto next = [&] { return static_cast<NodeId>(nodes_.size()); };
    for (const std::uint32_t at : session) {
      const auto [id, source] = members_[at];
      const Operation& operation = history_.operation(id);
      const auto key = static_cast<std::uint32_t>(operation.key);
      // `writer` temporarily holds the source's operation id, until all write nodes exist.
      if (source != kUnknownSource && source != kMissingSource) {
        nodes_.push_back({id, session_count(), next() - size(), key, false, source});
      }
      if (operation.function == Function::read) continue;
      writes_by_key_[key].push_back(write_node[at] = next());
      nodes_.push_back({id, session_count(), next() - size(), key, true, kNoNode});
    }
    if (next() > size()) begins_.push_back(next());
  }
  for (SessionNode& node : nodes_) {
    if (node.writer != kNoNode) node.writer = write_node[position_of(members_, node.writer)];
  }
}

std::vector<Edge> SessionTable::edges(std::uint32_t only_reader) const {
  std::vector<Edge> edges;
  for (NodeId id = 0; id < size(); ++id) {
    if (nodes_[id].position > 0) edges.push_back({id - 1, OutEdge(id, EdgeKind::process)});
  }
  for (NodeId id = 0; id < size(); ++id) {
    const SessionNode& node = nodes_[id];
    const bool counts = only_reader == kNoNode || only_reader == node.session;
    if (counts && node.writer != kNoNode) edges.push_back({node.writer, OutEdge(id, EdgeKind::wr)});
  }
  return edges;
}

std::string SessionTable::result(NodeId id, const char* comma) const {
  const Operation& operation = history_.operation(nodes_[id].id);
  if (operation.function != Function::read) return "";
  return ", which returned " + history_.value_text(operation.output) + comma;
}

Sentence SessionTable::opening(NodeId id) const {
  if (!describes_nodes_) return {};
  return {opening_text(history_, history_.operation(nodes_[id].id)) + result(id, ","),
          nodes_[id].id};
}

Sentence SessionTable::inside(NodeId id) const {
  if (!describes_nodes_) return {};
  return {subject_text(history_, history_.operation(nodes_[id].id)) + result(id, ","),
          nodes_[id].id};
}

Sentence SessionTable::ending(NodeId id) const {
  if (!describes_nodes_) return {};
  return {subject_text(history_, history_.operation(nodes_[id].id)) + result(id, "") + '.',
          nodes_[id].id};
}

}  // namespace ordeal::checkers
