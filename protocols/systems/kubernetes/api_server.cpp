#include "protocols/systems/kubernetes/api_server.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::kubernetes {
namespace {

template <class Reply>
sim::Payload respond(rsm::Result<Reply> result) {
  rsm::Response response{result.status, 0, {}, {}};
  if (result) response.body = sim::Payload::of(std::move(result.reply));
  return sim::Payload::of(std::move(response), rsm::envelope_type<rsm::Response, Reply>);
}

template <class Reply>
sim::Payload respond(std::optional<Reply> reply) {
  return respond(reply ? rsm::Result(std::move(*reply)) : rsm::Result<Reply>(rsm::Status::unknown));
}

etcd::Compare has_version(const Object& object) {
  return {object.key(), etcd::Target::mod_revision, etcd::Relation::equal, object.version};
}

etcd::Compare exists(const std::string& key) {
  return {key, etcd::Target::create_revision, etcd::Relation::greater, 0};
}

}  // namespace

ApiServer::ApiServer(sim::Node& node, const Options& options)
    : node_(node),
      options_(options),
      etcd_(node, options.etcd, {.timeout = options.server_timeout()}) {
  const std::vector<sim::NodeId>& members = options.etcd.group.servers;
  etcd_.service().prefer(members[node.id().value % members.size()]);
}

sim::Payload ApiServer::on(const rsm::Request& request, sim::NodeId) {
  const sim::Payload& body = request.body;
  if (body.holds<rsm::RegisterClient>())
    return respond(etcd_.service().call(body.get<rsm::RegisterClient>()));
  if (body.holds<List>()) return respond(list(body.get<List>()));
  if (body.holds<WatchObjects>()) return respond(watch(body.get<WatchObjects>()));
  if (body.holds<Create>()) return respond(store(body.get<Create>().object, request.id));
  if (body.holds<Update>()) return respond(store(body.get<Update>().object, request.id));
  const Delete& deletion = body.get<Delete>();
  return respond(deletion.is_graceful ? remove_gracefully(deletion) : remove(deletion, request.id));
}

// The watch cache

void ApiServer::start() {
  const etcd::KeyRange all = etcd::KeyRange::with_prefix("");
  while (true) {
    const auto snapshot = etcd_.get({all});
    if (!snapshot) continue;
    fill_cache(*snapshot);
    etcd::Watcher watcher(etcd_, all, version_ + 1);
    while (true) {
      const auto response = watcher.next();
      if (response && response->error != etcd::Error::none) break;
      if (response && response->revision > version_) apply_to_cache(*response);
    }
  }
}

void ApiServer::fill_cache(const etcd::RangeResponse& snapshot) {
  cache_.clear();
  history_.clear();
  for (const etcd::KeyValue& stored : snapshot.kvs) cache_[stored.key] = decode_object(stored);
  version_ = history_start_ = snapshot.revision;
  node_.emit(CacheUpdated{version_});
  cache_changed_.notify_all();
}

void ApiServer::apply_to_cache(const etcd::WatchResponse& response) {
  bool has_pod = false;
  for (const etcd::KeyValue& event : response.events) {
    Object& cached = cache_[event.key];
    if (!event.is_deletion()) cached = decode_object(event);
    cached.version = event.mod_revision;
    has_pod |= cached.kind == Kind::pod;
    history_.push_back({cached, event.is_deletion()});
    if (event.is_deletion()) cache_.erase(event.key);
  }
  for (; history_.size() > options_.watch_history; history_.pop_front())
    history_start_ = history_.front().object.version;
  version_ = response.revision;
  if (has_pod) node_.emit(CacheUpdated{version_});
  cache_changed_.notify_all();
}

bool ApiServer::await_cache() {
  return cache_changed_.wait(options_.server_timeout(), [&] { return version_ != 0; });
}

// Reads

std::optional<ObjectList> ApiServer::list(const List& request) {
  const Selector& selector = request.selector;
  ObjectList result;
  if (request.from_cache) {
    if (!await_cache()) return std::nullopt;
    result.version = version_;
    for (const auto& [key, object] : cache_) result.objects.push_back(object);
  } else {
    const auto response = etcd_.get(
        {selector.name.empty() ? etcd::KeyRange::with_prefix("")
                               : etcd::KeyRange{Object{selector.kinds[0], selector.name}.key()}});
    if (!response) return std::nullopt;
    result.version = response->revision;
    for (const etcd::KeyValue& stored : response->kvs)
      result.objects.push_back(decode_object(stored));
  }
  std::erase_if(result.objects, [&](const Object& object) { return !selector.matches(object); });
  return result;
}

// A watcher that is ahead of this server waits until the cache has passed its version.
std::optional<WatchEvents> ApiServer::watch(const WatchObjects& request) {
  if (!await_cache()) return std::nullopt;
  WatchEvents events{request.after};
  cache_changed_.wait(options_.server_timeout(), [&] {
    events.is_expired = events.version < history_start_ && options_.rules.expired_watch_fails;
    if (events.is_expired) return true;
    const auto version_of = [](const Change& change) { return change.object.version; };
    for (auto next = std::ranges::upper_bound(history_, events.version, {}, version_of);
         next != history_.end(); ++next) {
      if (request.selector.matches(next->object)) events.changes.push_back(*next);
    }
    events.version = std::max(events.version, version_);
    return !events.changes.empty();
  });
  return events;
}

// Writes

// etcd gives a missing key the revision 0, so one comparison serves both creations and updates.
rsm::Result<WriteResult> ApiServer::store(const Object& object, rsm::RequestId id) {
  const bool compares = object.version == 0 || options_.rules.update_checks_version;
  return commit(compares ? has_version(object) : exists(object.key()),
                {.put = etcd::Put{object.key(), encode_object(object)}}, id);
}

rsm::Result<WriteResult> ApiServer::remove(const Delete& request, rsm::RequestId id) {
  const etcd::Compare has_uid{request.key, etcd::Target::create_revision, etcd::Relation::equal,
                              request.uid};
  return commit(request.uid != 0 ? has_uid : exists(request.key),
                {.delete_range = etcd::DeleteRange{{request.key}}}, id);
}

// An unbound pod has no kubelet to confirm its deletion, and is removed at once. That must fail if
// the scheduler binds the pod in the meantime.
rsm::Result<WriteResult> ApiServer::remove_gracefully(const Delete& request) {
  const auto stored = etcd_.get({{request.key}});
  if (!stored) return rsm::Status::unknown;
  rsm::Result<WriteResult> result = WriteResult{false, stored->revision};
  if (!stored->kvs.empty()) result.reply.object = decode_object(stored->kvs.front());
  while (result && !result->succeeded && result->object) {
    Object pod = *result->object;
    if (request.uid != 0 && request.uid != pod.uid) break;
    if (std::exchange(pod.is_terminating, true)) return WriteResult{true, result->version, pod};
    result = pod.node.empty()
                 ? commit(has_version(pod), {.delete_range = etcd::DeleteRange{{request.key}}})
                 : store(pod);
  }
  return result;
}

// Makes one attempt, in the caller's session if it has one, so that etcd recognizes a retry through
// another API server. etcd::Client::txn() would use this server's session, one write at a time.
rsm::Result<WriteResult> ApiServer::commit(const etcd::Compare& condition, etcd::RequestOp write,
                                           rsm::RequestId id) {
  const etcd::RequestOp read{.range = etcd::Range{{condition.key}}};
  const sim::NodeId member = etcd_.service().server();
  const sim::Payload reply = etcd_.node().call_payload(
      member, rsm::make_request(etcd::Txn{{condition}, {std::move(write), read}, {read}}, id),
      options_.server_timeout());
  const rsm::Status status = reply && reply.holds<rsm::Response>()
                                 ? reply.get<rsm::Response>().status
                                 : rsm::Status::unknown;
  if (status == rsm::Status::session_expired) return status;
  if (status != rsm::Status::ok) {
    const std::vector<sim::NodeId>& members = options_.etcd.group.servers;
    const auto next = std::ranges::find(members, member) + 1;
    if (etcd_.service().server() == member)
      etcd_.service().prefer(next == members.end() ? members.front() : *next);
    return rsm::Status::unknown;
  }
  const auto& response = reply.get<rsm::Response>().body.get<etcd::TxnResponse>();
  WriteResult result{response.succeeded, response.revision};
  for (const etcd::KeyValue& stored : response.ranges.front().kvs)
    result.object = decode_object(stored);
  return result;
}

}  // namespace ordeal::protocols::kubernetes
