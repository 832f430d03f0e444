#include "protocols/systems/zookeeper/tree.hpp"

#include <algorithm>

#include "sim/core/bytes.hpp"

namespace ordeal::protocols::zookeeper {

void Tree::apply(const Request& request) {
  Session& session = sessions_[request.session];
  if (request.xid <= session.xid) return;
  session = {request.xid, execute(request)};
}

Response Tree::get(const std::string& path) const {
  Response response{.status = Status::ok, .changes = changes(path)};
  const auto found = znodes_.find(path);
  if (found != znodes_.end()) {
    response.value = found->second.value;
    response.version = found->second.version;
  }
  const std::string under = path + "/";
  for (auto next = znodes_.lower_bound(under); next != znodes_.end(); ++next) {
    if (!next->first.starts_with(under)) break;
    response.children.push_back(next->second.value);
    if (next->second.is_shared) response.readers.push_back(next->second.value);
  }
  std::ranges::sort(response.children);
  return response;
}

std::uint64_t Tree::changes(const std::string& path) const {
  const auto found = changes_.find(path);
  return found == changes_.end() ? 0 : found->second;
}

void Tree::touch(const std::string& path) {
  ++changes_[path];
  ++changes_[path.substr(0, path.rfind('/'))];
}

Response Tree::response_to(const Request& request) const {
  const auto found = sessions_.find(request.session);
  if (found == sessions_.end()) return {};
  const auto& [xid, response] = found->second;
  return xid == request.xid || xid == kCloseXid ? response : Response{};
}

std::vector<std::uint64_t> Tree::sessions() const {
  std::vector<std::uint64_t> owners;
  for (const auto& [path, znode] : znodes_) {
    if (znode.owner != 0) owners.push_back(znode.owner);
  }
  return owners;
}

void Tree::end_session(std::uint64_t session) {
  std::erase_if(znodes_, [&](const auto& znode) {
    if (znode.second.owner == session) touch(znode.first);
    return znode.second.owner == session;
  });
}

std::uint64_t Tree::fingerprint() const {
  std::uint64_t sum = 0;
  for (const auto& [path, znode] : znodes_) {
    sum = sim::fold(sim::fold(sum, sim::hash_bytes(path)), static_cast<std::uint64_t>(znode.value));
  }
  return sum;
}

Response Tree::execute(const Request& request) {
  switch (request.action) {
    case Action::get:
      return {};
    case Action::create:
      if (znodes_.contains(request.path)) return {.status = Status::bad_version};
      [[fallthrough]];
    case Action::set:
      return {.status = set(request)};
    case Action::remove:
      if (znodes_.erase(request.path) == 0) return {.status = Status::no_node};
      touch(request.path);
      return {.status = Status::ok};
    case Action::create_sequential: {
      const std::int64_t number = ++last_sequence_number_[request.path];
      const std::string path = request.path + "/" + std::to_string(number);
      znodes_[path] = {number, 0, request.session, request.value != 0};
      touch(path);
      return {.status = Status::ok, .value = number};
    }
    case Action::end_session:
      end_session(request.session);
      return {.status = Status::session_ended};
  }
  return {};
}

// As in ZooKeeper, a recreated znode restarts at version 0. This allows an ABA problem: a client
// that read version 0 before the deletion can conditionally update the new znode, which it never
// read.
Status Tree::set(const Request& request) {
  const auto found = znodes_.find(request.path);
  const bool exists = found != znodes_.end();
  if (request.version && (!exists || found->second.version != *request.version)) {
    return Status::bad_version;
  }
  znodes_[request.path] = {request.value, exists ? found->second.version + 1 : 0, 0};
  touch(request.path);
  return Status::ok;
}

}  // namespace ordeal::protocols::zookeeper
