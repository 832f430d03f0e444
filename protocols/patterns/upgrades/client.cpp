#include "protocols/patterns/upgrades/client.hpp"

#include <algorithm>
#include <utility>

#include "protocols/lib/call_with_retries.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "protocols/patterns/upgrades/messages.hpp"

namespace ordeal::protocols::upgrades {
namespace {

constexpr sim::Duration kBackoff = std::chrono::milliseconds(10);
constexpr int kTimeoutsPerAdminRequest = 20;

// Sends `request` to one of `nodes`, and to the following ones while it fails transiently. Returns
// the last response, and sets `served_by` to its sender.
Response send_request(sim::Node& machine, const std::vector<sim::NodeId>& nodes,
                      const Request& request, const Options& options, const ClientOptions& client,
                      std::string& served_by) {
  const sim::Duration deadline = machine.clock().monotonic() + client.timeout;
  Response last{std::nullopt, Failure{"timeout", true}};
  for (std::uint64_t next = machine.draw_below("node", nodes.size());; ++next) {
    const sim::Duration left = deadline - machine.clock().monotonic();
    if (left <= sim::Duration::zero()) return last;
    const sim::NodeId node = nodes[next % nodes.size()];
    const sim::Duration timeout = client.retries ? std::min(left, options.attempt_timeout()) : left;
    if (const std::optional<Response> response = machine.call(node, request, timeout)) {
      last = *response;
      served_by = machine.kernel().name_of(node);
    }
    if (!last.failure || !last.failure->is_transient || !client.retries) return last;
    machine.sleep(kBackoff);
  }
}

class RecordClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  Outcome perform(const Operation& operation) override {
    const bool reads = operation.function == Function::read;
    Request request{Action::read, operation.key};
    if (!reads) {
      ++last_write_.serial;
      request = {Action::write, operation.key, operation.value, last_write_};
    }
    std::string served_by;
    const Response response =
        send_request(machine_, targets(operation), request, options_, client_, served_by);
    // A copy of a failed write may still succeed elsewhere.
    Outcome outcome = !response.failure ? Outcome::ok(response.value)
                      : reads           ? Outcome::failed(response.failure->reason)
                                        : Outcome::in_doubt(response.failure->reason);
    outcome.served_by = served_by;
    return outcome;
  }

 private:
  std::vector<sim::NodeId> targets(const Operation& operation) const {
    if (!operation.through.empty()) return {machine_.world().find(operation.through)->id()};
    if (operation.function != Function::read && !options_.producers.empty())
      return options_.producers;
    return options_.callers.empty() ? options_.servers : options_.callers;
  }

  WriteId last_write_{process_};
};

template <class Message>
std::optional<typename Message::Reply> call_store(sim::Node& admin, const Options& options,
                                                  const Message& message) {
  const sim::Duration deadline =
      admin.clock().monotonic() + kTimeoutsPerAdminRequest * options.request_timeout;
  return call_with_retries(admin, options.store, message, deadline, options.request_timeout);
}

CommandStatus finalize(sim::Node& admin, const Options& options, const std::string& text) {
  const std::optional<Release> release = Release::parse(text);
  if (!release) return "release must be a version such as 4.1.2, not " + text;
  const std::optional<Ack> ack = call_store(admin, options, Finalize{*release});
  if (!ack) return "the store did not respond";
  return ack->succeeded ? CommandStatus()
                        : "the cluster release is later already, and cannot be lowered";
}

CommandStatus backfill(sim::Node& admin, const Options& options) {
  admin.emit(Backfill{false});
  const std::optional<Keys> listed = call_store(admin, options, ListKeys{});
  if (!listed) return "the store did not respond";
  const ClientOptions client{kTimeoutsPerAdminRequest * options.request_timeout};
  for (const std::string& key : listed->keys) {
    std::string served_by;
    const Response response =
        send_request(admin, options.servers, {Action::rewrite, key}, options, client, served_by);
    if (response.failure) return "cannot rewrite " + key + ": " + response.failure->reason;
  }
  admin.emit(Backfill{true});
  return {};
}

}  // namespace

std::unique_ptr<Client> make_client(sim::Node& machine, ProcessNumber process, Options options,
                                    const ClientOptions& client) {
  return std::make_unique<RecordClient>(machine, process, std::move(options), client);
}

std::vector<CommandSpec> command_specs() {
  return {{"finalize",
           "raises the cluster release: later fields are stored, and earlier releases stop serving",
           "{operator: finalize, release: 2.0.0}",
           {{"release"}}},
          {"backfill", "makes the servers rewrite every stored record in their current schema",
           "{operator: backfill}"}};
}

CommandStatus run_command(sim::Node& admin, const Options& options, const Command& command) {
  if (command.name == "finalize") return finalize(admin, options, command.args.at("release"));
  return command.args.empty() ? backfill(admin, options) : "backfill has no arguments";
}

}  // namespace ordeal::protocols::upgrades
