#include "protocols/patterns/data_sync/client.hpp"

namespace ordeal::protocols::data_sync {

template <class Request>
std::optional<typename Request::Reply> ApplicationClient::call(const Request& request,
                                                               const std::string& through) {
  start_timeout();
  const sim::Duration attempt = 4 * options_.request_timeout;
  do {
    if (!has_time()) break;
    const sim::NodeId to =
        through.empty() ? options_.applications[server_] : machine_.world().find(through)->id();
    if (auto reply = machine_.call(to, request, std::min(time_left(), attempt))) return reply;
    server_ = (server_ + 1) % options_.applications.size();
  } while (client_.retries);
  return std::nullopt;
}

Outcome ApplicationClient::perform(const Operation& operation) {
  if (!operation.through.empty()) {
    const sim::Node* server = machine_.world().find(operation.through);
    if (server == nullptr || std::ranges::count(options_.applications, server->id()) == 0)
      return Outcome::failed(operation.through + " is not an application server");
  }
  return operation.function == Function::read ? read(operation) : write(operation);
}

Outcome ApplicationClient::read(const Operation& operation) {
  machine_.emit(ReadStarted{});
  const auto found = call(Read{operation.key, tokens_[operation.key]}, operation.through);
  if (!found) return Outcome::failed("timeout");
  observe(*found->row);
  machine_.emit(ReadReturned{*found->row});
  return Outcome::ok(found->row->value);
}

Outcome ApplicationClient::write(const Operation& operation) {
  ++last_id_.serial;
  Write request{last_id_, operation.key, {}, {}};
  if (operation.function != Function::remove) request.value = operation.value;
  if (operation.function == Function::cas) request.expected = operation.expected;
  const auto written = call(request, operation.through);
  if (!written) return Outcome::in_doubt("timeout");
  // A refusal in event sourcing says nothing about the value: it may rest on a lagging view.
  if (!written->row) return Outcome::refused("conflict");
  observe(*written->row);
  machine_.emit(WriteReturned{*written->row});
  return Outcome::ok();
}

void ApplicationClient::observe(const Row& row) {
  if (options_.session_tokens) tokens_[row.key] = std::max(tokens_[row.key], row.version);
}

}  // namespace ordeal::protocols::data_sync
