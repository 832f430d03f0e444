#include "protocols/systems/kubernetes/controllers.hpp"

#include <algorithm>

namespace ordeal::protocols::kubernetes {
namespace {

// The pods of a ReplicaSet or job get a random suffix of five digits.
constexpr std::uint64_t kFirstSuffix = 10'000;
constexpr std::uint64_t kSuffixes = 90'000;

std::string pod_name(const Object& application, std::uint64_t suffix) {
  return application.name + '-' + std::to_string(suffix);
}

// Returns the key under which the creations and deletions of an application's pods are submitted.
std::string pods_key(const Object& application) { return application.key() + "/pods"; }

}  // namespace

// Scheduler

Scheduler::Scheduler(sim::Node& component, const Options& options)
    : api_(component.machine(), options),
      loop_(component, api_, options, {{Kind::pod, Kind::node}}, [this] { reconcile(); }),
      election_(component, api_, options) {}

// The binding is an update, so it fails if another scheduler has bound the pod first.
void Scheduler::reconcile() {
  const ObjectRefs pods = all_of_kind(loop_.objects(), Kind::pod);
  for (const Object* pod : pods) {
    if (!pod->node.empty() || loop_.is_busy(pod->key())) continue;
    ObjectRefs nodes = all_of_kind(loop_.objects(), Kind::node);
    std::erase_if(nodes, [](const Object* node) { return node->ready == 0; });
    if (nodes.empty()) return;
    std::rotate(nodes.begin(), nodes.begin() + static_cast<int>(bindings_++ % nodes.size()),
                nodes.end());
    const auto load = [&](const Object* node) {
      return std::ranges::count_if(pods, [&](const Object* other) {
        return other->node == node->name && other->phase != Phase::succeeded;
      });
    };
    Object bound = *pod;
    bound.node = (*std::ranges::min_element(nodes, {}, load))->name;
    loop_.save(bound);
  }
}

// Controllers of applications

Controllers::Controllers(sim::Node& component, const Options& options)
    : node_(component),
      options_(options),
      api_(component.machine(), options),
      loop_(component, api_, options,
            {{Kind::stateful_set, Kind::replica_set, Kind::job, Kind::pod, Kind::node}},
            [this] { reconcile(); }),
      election_(component, api_, options) {}

void Controllers::start() {
  election_.start(loop_, [this] { heartbeats_.clear(); });
}

void Controllers::reconcile() {
  std::map<Uid, ObjectRefs> pods = pods_by_owner(loop_.objects());
  for (const auto& [key, application] : loop_.objects()) {
    if (!application.is_application()) continue;
    const ObjectRefs& own = pods[application.uid];
    sync_status(application, own);
    if (!loop_.is_busy(pods_key(application))) {
      application.kind == Kind::stateful_set ? sync_stateful_set(application, own)
                                             : sync_replicas(application, own);
    }
    pods.erase(application.uid);
  }
  // Garbage collection. The cache is a snapshot, so a missing owner has been deleted.
  for (const auto& [owner, orphans] : pods) {
    for (const Object* pod : orphans) {
      if (!pod->is_terminating) loop_.remove({pod->key(), pod->uid, true});
    }
  }
  monitor_nodes();
}

// Changes one pod at a time, and only while all others are running. A pod is created only when its
// name is free, which is the whole basis of the at-most-one guarantee.
void Controllers::sync_stateful_set(const Object& set, const ObjectRefs& pods) {
  ObjectRefs wanted;  // by ordinal
  for (std::uint64_t ordinal = 0; std::ssize(wanted) < set.replicas; ++ordinal) {
    const Object* pod = find_object(loop_.objects(), Kind::pod, pod_name(set, ordinal));
    if (pod == nullptr) return create_pod(set, ordinal);
    if (pod->owner != set.uid || pod->is_terminating || pod->phase != Phase::running) return;
    wanted.push_back(pod);
  }
  // Scaling down and rolling updates begin with the highest ordinal.
  const Object* victim = nullptr;
  for (const Object* pod : wanted) {
    if (pod->image != set.image) victim = pod;
  }
  if (pods.size() > wanted.size()) {
    victim = *std::ranges::max_element(
        pods, {}, [](const Object* pod) { return std::pair(pod->name.size(), pod->name); });
  }
  if (victim != nullptr && !victim->is_terminating) delete_pod(set, *victim);
}

// Serves ReplicaSets and jobs, whose succeeded pods remain as the record of their completions. A
// terminating pod is replaced at once, although it may still be running.
void Controllers::sync_replicas(const Object& application, ObjectRefs pods) {
  std::erase_if(pods, std::mem_fn(&Object::is_terminating));
  for (std::int64_t count = std::ssize(pods); count < application.replicas; ++count)
    create_pod(application, kFirstSuffix + node_.draw_below("pod_name", kSuffixes));
  // Surplus pods are deleted in the order of their phases: pending pods first.
  while (std::ssize(pods) > application.replicas) {
    const auto victim = std::ranges::min_element(pods, {}, &Object::phase);
    delete_pod(application, **victim);
    pods.erase(victim);
  }
}

// The update carries the cached specification too. Only its version keeps it from undoing a
// client's change.
void Controllers::sync_status(const Object& application, const ObjectRefs& pods) {
  const std::int64_t ready =
      std::ranges::count_if(pods, [&](const Object* pod) { return is_ready(*pod, application); });
  if (ready == application.ready || loop_.is_busy(application.key())) return;
  Object updated = application;
  updated.ready = ready;
  loop_.submit(application.key(), [this, updated] {
    node_.reached("status_computed");
    return api_.save(updated);
  });
}

void Controllers::create_pod(const Object& application, std::uint64_t suffix) {
  const Object pod{.kind = Kind::pod,
                   .name = pod_name(application, suffix),
                   .image = application.image,
                   .owner = application.uid,
                   .runs_once = application.kind == Kind::job};
  loop_.submit(pods_key(application), [this, pod, replicas = application.replicas] {
    auto result = api_.save(pod);
    if (result && result->succeeded)
      node_.emit(PodCreated{result->object->uid, pod.owner, replicas});
    return result;
  });
}

void Controllers::delete_pod(const Object& application, const Object& pod) {
  loop_.submit(pods_key(application),
               [this, request = Delete{pod.key(), pod.uid, true}] { return api_.remove(request); });
}

// The node controller

// A node may seem silent only because this cache is stale. The update that marks it as not ready
// then fails, so no pod is evicted. If no node is ready, the fault is more likely in the control
// plane, and evictions are suspended.
void Controllers::monitor_nodes() {
  const sim::Duration now = node_.clock().monotonic();
  const ObjectRefs nodes = all_of_kind(loop_.objects(), Kind::node);
  if (std::ranges::count(nodes, 1, &Object::ready) == 0) all_unready_at_ = now;
  for (const Object* node : nodes) {
    const Heartbeat latest{node->renewed_ms, now};
    Heartbeat& heartbeat = heartbeats_.try_emplace(node->name, latest).first->second;
    if (heartbeat.renewed_ms != latest.renewed_ms) heartbeat = latest;
    const sim::Duration overdue_at = heartbeat.seen_at + options_.node_grace;
    if (node->ready != 0 && now > overdue_at) {
      Object unready = *node;
      unready.ready = 0;
      loop_.save(unready);
    }
    if (node->ready == 0 && now > std::max(overdue_at, all_unready_at_) + options_.toleration)
      evict_pods(node->name);
  }
}

// The node may be alive and cut off, so its pods remain until its kubelet confirms their deletion.
void Controllers::evict_pods(const std::string& node) {
  const bool is_graceful = options_.rules.eviction_is_graceful;
  for (const Object* pod : all_of_kind(loop_.objects(), Kind::pod)) {
    if (pod->node != node || pod->phase == Phase::succeeded) continue;
    if ((pod->is_terminating && is_graceful) || loop_.is_busy(pod->key())) continue;
    node_.emit(PodEvicted{pod->name, node});
    loop_.remove({pod->key(), pod->uid, is_graceful});
  }
}

}  // namespace ordeal::protocols::kubernetes
