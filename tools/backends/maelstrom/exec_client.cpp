#include "tools/backends/maelstrom/exec_client.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "sim/world.hpp"
#include "tools/backends/maelstrom/exec_program.hpp"
#include "tools/core/run/node_errors.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;
using protocols::Outcome;

// Returns the zero-based index of a client node named c1, c2, ...
std::size_t index_of_client(const sim::Node& machine) {
  return static_cast<std::size_t>(std::stoul(machine.name().substr(1))) - 1;
}

// As in Maelstrom, every client numbers its messages from 1, so a `msg_id` is unique only together
// with its sender. The counter outlives the client's processes, so that a late response to an
// earlier process is not mistaken for a response to the current one.
std::shared_ptr<std::int64_t> message_counter_of(const protocols::Cluster& cluster,
                                                 const sim::Node& machine) {
  std::shared_ptr<const void>& slot = cluster.shared_by_versions[machine.id()];
  if (!slot) slot = std::make_shared<std::int64_t>(0);
  return std::static_pointer_cast<std::int64_t>(std::const_pointer_cast<void>(slot));
}

std::string response_type_of(const Json& request) {
  return request.at("type").get<std::string>() + "_ok";
}

std::string abridged_json(const Json& message) {
  constexpr std::size_t kShownMax = 400;
  const std::string text = message.dump(-1, ' ', true, Json::error_handler_t::replace);
  return text.size() <= kShownMax ? text : text.substr(0, kShownMax) + " ...";
}

}  // namespace

ExecClient::ExecClient(const protocols::Cluster& cluster, sim::Node& machine,
                       const protocols::ClientOptions& client)
    : machine_(machine),
      workload_(*find_exec_workload(ExecState::of(cluster)->workload)),
      command_(ExecState::of(cluster)->command_line()),
      timeout_(client.timeout),
      has_text_values_(client.has_text_values),
      server_(cluster.nodes[index_of_client(machine) % cluster.nodes.size()]),
      last_message_id_(message_counter_of(cluster, machine)),
      responses_(machine) {}

Outcome ExecClient::perform(const Operation& operation) {
  if (!workload_.has_keys && operation.key != "x") {
    return Outcome::failed("this workload has only the key x");
  }
  const auto& known = find_workload(workload_.name)->functions;
  if (std::ranges::find(known, operation.function) == known.end()) {
    return Outcome::failed("the workload " + std::string(workload_.name) + " has no " +
                           std::string(protocols::function_spec(operation).name));
  }
  const sim::Node* target =
      operation.through.empty() ? nullptr : machine_.world().find(operation.through);
  const sim::NodeId node = target == nullptr ? server_ : target->id();
  if (Json offsets_request = committed_offsets_request(operation, next_);
      !offsets_request.is_null()) {
    const std::optional<Json> response = call(node, offsets_request);
    if (!response) return Outcome::failed("timeout");
    decode_response(node, offsets_request, *response,
                    [&] { read_committed(operation, *response, next_); });
  }
  Json request = workload_.request(operation, next_);
  const std::optional<Json> response = call(node, request);
  if (!response) {
    const bool is_read = operation.function == Function::read;
    return is_read ? Outcome::failed("timeout") : Outcome::in_doubt("timeout");
  }
  Outcome outcome = Outcome::ok();
  const bool is_served = decode_response(node, request, *response, [&] {
    if (has_text_values_ && operation.function == Function::read) {
      outcome = Outcome::ok_with(any_value_of(*response));
    } else {
      workload_.read(operation, *response, outcome, next_);
    }
  });
  if (!is_served) outcome = outcome_of_error(operation, *response);
  outcome.served_by = machine_.world().node(node).name();
  if (outcome.type != protocols::OutcomeType::ok) {
    outcome.served_by += ", " + error_code_text(*response);
    return outcome;
  }
  Json commit = commit_after(operation, outcome);
  if (!commit.is_null()) call(node, commit);  // the poll succeeded even if the commit fails
  return outcome;
}

bool ExecClient::decode_response(sim::NodeId node, const Json& request, const Json& response,
                                 const std::function<void()>& read) {
  const std::string type = response.at("type");
  if (type == "error") return false;
  if (const std::string expected = response_type_of(request); type != expected) {
    fail(node, request, response,
         {"with the type " + compact_json(type),
          R"(a field "type" with the string ")" + expected + R"(", or "error")"});
  }
  try {
    read();
  } catch (const UnexpectedResponse& error) {
    fail(node, request, response, error);
  }
  return true;
}

std::optional<Json> ExecClient::call(sim::NodeId node, Json& request) {
  const std::int64_t number = ++*last_message_id_;
  request["msg_id"] = number;
  const sim::Duration end = machine_.clock().monotonic() + timeout_;
  machine_.send(node, to_payload(machine_.name(), request));
  Json unaddressed;
  while (true) {
    const sim::Duration left = end - machine_.clock().monotonic();
    if (left <= sim::Duration::zero()) break;
    const auto letter = responses_.receive(left);
    if (!letter) break;
    Json response = Json::parse(letter->message.body);
    const std::optional<std::int64_t> answered = integer_field(response, "in_reply_to");
    if (answered == number) return response;
    if (!answered && response.at("type") == response_type_of(request)) unaddressed = response;
  }
  if (unaddressed.is_null()) return std::nullopt;
  fail(node, request, unaddressed,
       {R"(without an integer in the field "in_reply_to")",
        R"(a field "in_reply_to" with the request's "msg_id", )" + std::to_string(number)});
}

void ExecClient::fail(sim::NodeId node, const Json& request, const Json& response,
                      const UnexpectedResponse& error) {
  machine_.kernel().fail(
      sim::FailureKind::program,
      node_error_text(NodeError::wrong_response,
                      machine_.world().node(node).name() + " answered " +
                          request.at("type").get<std::string>() + ' ' + error.what(),
                      {"sent      " + abridged_json(request),
                       "got       " + abridged_json(response), "expected  " + error.expected},
                      command_));
  throw std::logic_error("a fiber continued after its run was aborted");
}

}  // namespace ordeal::tools
