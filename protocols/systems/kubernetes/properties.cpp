#include "protocols/systems/kubernetes/properties.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::kubernetes {
namespace {

constexpr sim::Duration kExtensionStep = std::chrono::milliseconds(250);
// An allowance for the messages of one pod's deletion, creation, binding and start.
constexpr int kRequestTimeoutsPerPod = 8;

}  // namespace

ClusterProperties::ClusterProperties(sim::World& world, const Options& options)
    : WorldProperties(world), options_(options) {
  watch(&ClusterProperties::on_revision);
  watch<PodCreated>([this](const auto& event, auto& node) { on_pod_created(event, node); });
  watch<ContainerChanged>([this](const auto& event, auto& node) { on_container(event, node); });
  held_on<PodEvicted>(pod_evicted_);
  watch<Informed>([this](const auto& event, auto& node) { on_informed(event.version, node); });
  watch<Listed>([this](const Listed& event, sim::Node& node) {
    on_informed(event.version, node);
    if (event.after_expiry) held(watch_expired_);
  });
  world.watch_lifecycle([this](sim::NodeId node) {
    if (world_.is_up(node)) return;
    std::erase_if(containers_, [&](const auto& entry) { return entry.second.node == node; });
  });
}

void ClusterProperties::on_revision(const etcd::RevisionApplied& event) {
  if (event.revision <= version_) return;  // Another member has applied it before.
  version_ = event.revision;
  for (const etcd::KeyValue& change : event.changes) {
    Object& object = objects_[change.key];
    if (change.is_deletion()) {
      creators_.erase(object.uid);
      objects_.erase(change.key);
      continue;
    }
    const Object next = decode_object(change);
    if (next.kind == Kind::lease) on_lease(object, next);
    if (next.kind == Kind::pod && next.uid == version_) creators_[next.uid];
    if (next.is_terminating) creators_.erase(next.uid);
    object = next;
  }
}

// The previous holder sent its last renewal before etcd applied it, so its deadline has passed if
// that was long enough ago.
void ClusterProperties::on_lease(const Object& previous, const Object& lease) {
  const sim::Duration age = world_.now() - std::exchange(renewed_at_[lease.name], world_.now());
  if (previous.holder.empty() || previous.holder == lease.holder) return;
  held(leader_replaced_);
  expect(lease_honored_, age >= options_.renew_deadline(), [&] {
    return lease.holder + " took " + lease.key() + ' ' +
           sim::duration_text(std::chrono::round<std::chrono::milliseconds>(age)) + " after " +
           previous.holder + " renewed it for " + sim::duration_text(options_.renew_deadline());
  });
}

void ClusterProperties::on_informed(Version version, const sim::Node& component) {
  const Version previous =
      std::exchange(seen_[{component.id(), component.component_name()}], version);
  expect(never_back_, version >= previous, [&] {
    return "an informer on " + component.name() + " went back from version " +
           std::to_string(previous) + " to " + std::to_string(version);
  });
}

// The names of a StatefulSet's pods already limit their number.
void ClusterProperties::on_pod_created(const PodCreated& event, const sim::Node& controller) {
  const auto created = creators_.find(event.uid);
  if (options_.kind == Kind::stateful_set || created == creators_.end()) return;
  created->second = controller.id();
  const ObjectRefs pods = all_of_kind(objects_, Kind::pod);
  const std::int64_t own = std::ranges::count_if(pods, [&](const Object* pod) {
    const auto creator = creators_.find(pod->uid);
    return pod->owner == event.owner && creator != creators_.end() &&
           creator->second == controller.id();
  });
  expect(no_surplus_, own <= event.replicas, [&] {
    return controller.name() + " has created " + std::to_string(own) +
           " live pods for an application that specifies " + std::to_string(event.replicas);
  });
}

void ClusterProperties::on_container(const ContainerChanged& event, const sim::Node& kubelet) {
  const auto [first, last] = containers_.equal_range(event.pod);
  const auto other = std::find_if(first, last, [&](const auto& entry) {
    if (!event.is_running) return entry.second.node == kubelet.id();
    return options_.kind == Kind::stateful_set || entry.second.uid == event.uid;
  });
  if (!event.is_running) {
    containers_.erase(other);
    return;
  }
  expect(at_most_once_, other == last, [&] {
    return kubelet.name() + " started " + event.pod + " (UID " + std::to_string(event.uid) +
           ") while " + world_.node(other->second.node).name() + " was running " + event.pod +
           " (UID " + std::to_string(other->second.uid) + ')';
  });
  containers_.emplace(event.pod, Container{kubelet.id(), event.uid});
}

// Describes the first difference between the desired and the actual state, if there is one.
std::optional<std::string> ClusterProperties::find_divergence() const {
  std::map<Uid, ObjectRefs> pods = pods_by_owner(objects_);
  for (const Object* application : all_of_kind(objects_, options_.kind)) {
    if (auto discrepancy = find_discrepancy(*application, pods[application->uid]))
      return discrepancy;
    pods.erase(application->uid);
  }
  if (!pods.empty()) return pods.begin()->second.front()->key() + " has no owner";
  for (const Object* pod : all_of_kind(objects_, Kind::pod)) {
    if (pod->is_terminating) return pod->key() + " is still terminating on " + pod->node;
    if (pod->phase == Phase::running && !containers_.contains(pod->name))
      return pod->key() + " is reported as running, but " + pod->node + " does not run it";
  }
  for (const auto& [name, container] : containers_) {
    const Object* pod = find_object(objects_, Kind::pod, name);
    const std::string& node = world_.node(container.node).name();
    if (pod == nullptr || pod->uid != container.uid || pod->node != node)
      return node + " still runs " + name + ", which is deleted or bound to another node";
  }
  return std::nullopt;
}

sim::Duration ClusterProperties::extend_run() {
  is_healed_ = true;
  // A StatefulSet replaces its pods one by one. Applications proceed in parallel.
  std::int64_t replicas = 1;
  for (const auto& [key, object] : objects_) replicas = std::max(replicas, object.replicas);
  const sim::Duration per_pod =
      kRequestTimeoutsPerPod * options_.request_timeout + options_.stop_time;
  const sim::Duration limit =
      2 * (options_.lease_duration + options_.node_grace + options_.job_time) + replicas * per_pod;
  if (extended_ >= limit || !find_divergence()) return {};
  extended_ += kExtensionStep;
  return kExtensionStep;
}

void ClusterProperties::check_liveness() {
  expect_eventually(converges_, find_divergence().value_or(""), is_healed_);
}

}  // namespace ordeal::protocols::kubernetes
