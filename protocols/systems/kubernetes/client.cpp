#include "protocols/systems/kubernetes/client.hpp"

#include <algorithm>
#include <charconv>
#include <optional>

#include "protocols/lib/protocol_client.hpp"
#include "protocols/systems/kubernetes/control_loop.hpp"

namespace ordeal::protocols::kubernetes {
namespace {

// Sends its writes in a session, so that a conflict always means that the write had no effect.
class WorkloadClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  Outcome perform(const Operation& operation) override {
    api_.pin(operation.through);
    start_timeout();
    Outcome outcome = dispatch(operation);
    if (outcome.is_served()) outcome.served_by = machine_.kernel().name_of(api_.server());
    return outcome;
  }

 private:
  Outcome dispatch(const Operation& operation) {
    if (operation.function == Function::remove) {
      const auto result =
          api_.execute(Delete{Object{options_.kind, operation.key}.key()}, time_left());
      return result ? Outcome::ok() : Outcome::in_doubt("timeout");
    }
    const bool reads = operation.function == Function::read;
    const Selector selector{{options_.kind}, operation.key};
    const auto found = api_.call(List{selector, reads && options_.reads_from_cache}, time_left());
    if (!found) return Outcome::failed("timeout");
    std::optional<Object> current;
    if (!found->objects.empty()) current = found->objects.front();
    if (!reads) return apply(operation, current);
    return current ? Outcome::ok(current->image) : Outcome::ok();
  }

  // Changes the image, and retries on conflicts with other clients and with the controllers.
  Outcome apply(const Operation& operation, std::optional<Object> current) {
    const Object created{.kind = options_.kind,
                         .name = operation.key,
                         .replicas = static_cast<std::int64_t>(options_.replicas)};
    while (has_time()) {
      if (operation.function == Function::cas && (!current || current->image != operation.expected))
        return Outcome::refused("not the expected value");
      Object next = current.value_or(created);
      next.image = operation.value;
      const auto result = current ? api_.execute(Update{next}, time_left())
                                  : api_.execute(Create{next}, time_left());
      if (!result) return Outcome::in_doubt("timeout");
      if (result->succeeded) return Outcome::ok();
      client_.on_blocked();
      current = result->object;
    }
    return Outcome::failed("timeout");
  }

  rsm::ServiceClient api_{
      machine_,
      options_.api_servers,
      {.attempt_timeout = client_.retries ? options_.request_timeout : sim::Duration::max(),
       .retries = client_.retries},
      process_};
};

// One admin command in progress.
struct Kubectl {
  static constexpr std::int64_t kReplicasMax = 1000;
  static constexpr sim::Duration kPollInterval = std::chrono::milliseconds(100);
  static constexpr const char* kNoResponse = "no API server responded";

  CommandStatus scale() {
    const std::string& text = command.args.at("replicas");
    std::int64_t replicas = 0;
    std::from_chars(text.data(), text.data() + text.size(), replicas);
    if (std::to_string(replicas) != text || replicas < 0 || replicas > kReplicasMax)
      return "replicas must be an integer from 0 to 1000, not " + text;
    const auto found = api.list({{{options.kind}, name}});
    if (!found) return kNoResponse;
    std::optional<WriteResult> result = WriteResult{};
    if (!found->objects.empty()) result->object = found->objects.front();
    while (result && result->object && result->object->replicas != replicas) {
      result->object->replicas = replicas;
      result = api.save(*result->object);
    }
    return !result ? kNoResponse : result->object ? CommandStatus() : missing(options.kind);
  }

  // Reads the UID first, so that a retry cannot delete the pod's successor.
  CommandStatus delete_pod() {
    const auto found = api.list({{{Kind::pod}, name}});
    if (!found) return kNoResponse;
    if (found->objects.empty()) return missing(Kind::pod);
    const Object& pod = found->objects.front();
    const auto force = command.args.find("force");
    const bool is_graceful = force == command.args.end() || force->second == "false";
    return api.remove({pod.key(), pod.uid, is_graceful}) ? CommandStatus() : kNoResponse;
  }

  CommandStatus rollout_status() {
    const sim::Duration deadline = admin.clock().monotonic() + 2 * options.lease_duration +
                                   options.node_grace + options.job_time;
    std::string problem = kNoResponse;
    for (; admin.clock().monotonic() < deadline; admin.sleep(kPollInterval)) {
      const auto found = api.list({{{options.kind, Kind::pod}}});
      if (!found) continue;
      Objects objects;
      for (const Object& object : found->objects) objects[object.key()] = object;
      const Object* application = find_object(objects, options.kind, name);
      if (application == nullptr) return missing(options.kind);
      const auto discrepancy =
          find_discrepancy(*application, pods_by_owner(objects)[application->uid]);
      if (!discrepancy) return {};
      problem = *discrepancy;
    }
    return problem;
  }

  std::string missing(Kind kind) const { return Object{kind, name}.key() + " does not exist"; }

  sim::Node& admin;
  const Options& options;
  const Command& command;
  const std::string& name = command.args.at("name");
  ApiClient api{admin, options};
};

struct KubectlCommand {
  CommandSpec spec;
  CommandStatus (Kubectl::*run)();
};

const std::vector<KubectlCommand>& kubectl_commands() {
  static const std::vector<KubectlCommand> rows = {
      {{"scale",
        "sets the number of pods of an application, or of completions of a job",
        "{operator: scale, name: x, replicas: 3}",
        {{"name"}, {"replicas"}}},
       &Kubectl::scale},
      {{"delete_pod",
        "deletes a pod; with force, without waiting for its kubelet",
        "{operator: delete_pod, name: x-0, force: true}",
        {{"name"}, {"force", "false|true", false}}},
       &Kubectl::delete_pod},
      {{"rollout_status",
        "waits until an application has exactly its pods, all ready; fails after twice "
        "lease_duration plus node_grace and job_time",
        "{operator: rollout_status, name: x}",
        {{"name"}}},
       &Kubectl::rollout_status},
  };
  return rows;
}

}  // namespace

std::unique_ptr<Client> make_client(sim::Node& machine, ProcessNumber process,
                                    const Options& options, const ClientOptions& client) {
  return std::make_unique<WorkloadClient>(machine, process, options, client);
}

std::vector<CommandSpec> command_specs() {
  std::vector<CommandSpec> specs;
  for (const KubectlCommand& entry : kubectl_commands()) specs.push_back(entry.spec);
  return specs;
}

CommandStatus run_command(sim::Node& admin, const Options& options, const Command& command) {
  const auto found = std::ranges::find(kubectl_commands(), command.name,
                                       [](const KubectlCommand& known) { return known.spec.name; });
  sim::require(found != kubectl_commands().end(), "kubernetes has no such command");
  Kubectl kubectl{admin, options, command};
  return (kubectl.*found->run)();
}

}  // namespace ordeal::protocols::kubernetes
