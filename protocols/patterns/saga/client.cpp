#include "protocols/patterns/saga/client.hpp"

#include <algorithm>
#include <optional>

#include "protocols/lib/protocol_client.hpp"
#include "protocols/patterns/saga/messages.hpp"

namespace ordeal::protocols::saga {
namespace {

std::optional<sim::NodeId> find_service(sim::Node& machine, const Options& options,
                                        const std::string& name) {
  const sim::Node* node = machine.world().find(name);
  if (node == nullptr || std::ranges::count(options.services, node->id()) == 0) return std::nullopt;
  return node->id();
}

class OrderClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  Outcome perform(const Operation& operation) override {
    return operation.function == Function::read ? read(operation) : run_saga(operation);
  }

 private:
  Outcome read(const Operation& operation) {
    const std::optional<sim::NodeId> service =
        operation.through.empty() ? options_.service_of(1)
                                  : find_service(machine_, options_, operation.through);
    if (!service) return Outcome::failed(operation.through + " is not a service");
    const auto response = call(*service, Read{operation.key});
    if (!response) return Outcome::failed("timeout");
    Outcome outcome = Outcome::ok(response->total);
    outcome.served_by = machine_.kernel().name_of(*service);
    return outcome;
  }

  Outcome run_saga(const Operation& operation) {
    if (!operation.through.empty()) return Outcome::failed("only reads support `through`");
    const Order order{'p' + std::to_string(process_) + '.' + std::to_string(++orders_),
                      operation.key, operation.value};
    const auto response =
        call(options_.is_orchestrated ? options_.orchestrator : options_.service_of(1),
             StartSaga{order});
    if (!response) return Outcome::in_doubt("timeout");
    if (response->result == Result::completed) return Outcome::ok();
    return response->result == Result::rejected ? Outcome::refused("rejected")
                                                : Outcome::failed("a step timed out");
  }

  // Returns the response, or nullopt at the client's timeout.
  template <class Request>
  std::optional<typename Request::Reply> call(sim::NodeId to, const Request& request) {
    if (!client_.retries) return machine_.call(to, request, client_.timeout);
    start_timeout();
    const auto at_most = [&](sim::Duration span) {
      return std::clamp(time_left(), sim::Duration::zero(), span);
    };
    while (has_time()) {
      if (auto response = machine_.call(to, request, at_most(options_.request_timeout))) {
        return response;
      }
      machine_.sleep(at_most(options_.retry_delay));
    }
    return std::nullopt;
  }

  std::uint64_t orders_ = 0;
};

}  // namespace

std::unique_ptr<Client> make_client(sim::Node& machine, ProcessNumber process,
                                    const Options& options, const ClientOptions& client) {
  return std::make_unique<OrderClient>(machine, process, options, client);
}

CommandStatus run_reject_command(sim::Node& admin, const Options& options, const Command& command) {
  const std::string& name = command.args.at("at");
  const std::optional<sim::NodeId> service = find_service(admin, options, name);
  if (!service) return name + " is not a service";
  return admin.call(*service, RejectNext{}, options.request_timeout) ? CommandStatus()
                                                                     : name + " did not respond";
}

}  // namespace ordeal::protocols::saga
