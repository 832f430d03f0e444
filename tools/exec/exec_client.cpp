#include "tools/exec/exec_client.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "sim/world.hpp"
#include "tools/exec/exec_protocol.hpp"
#include "tools/exec/node_errors.hpp"
#include "tools/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;
using protocols::Outcome;

// Returns the zero-based index of a client node named c1, c2, ...
std::size_t index_of_client(const sim::Node& machine) {
  return static_cast<std::size_t>(std::stoul(machine.name().substr(1))) - 1;
}

}  // namespace

ExecClient::ExecClient(const protocols::Cluster& cluster, sim::Node& machine, int process,
                       const protocols::ClientOptions& client)
    : machine_(machine),
      workload_(*find_exec_workload(cluster.settings.at(kWorkloadSetting))),
      command_(command_of(cluster.settings)),
      timeout_(client.timeout),
      has_text_values_(client.has_text_values),
      server_(cluster.nodes[index_of_client(machine) % cluster.nodes.size()]),
      // Each process has its own range of message IDs, so that a late response to an earlier
      // process on this node is not mistaken for a response to this process.
      last_request_(std::int64_t{process - 1} * 1'000'000),
      responses_(machine) {}

Outcome ExecClient::perform(const Operation& operation) {
  if (!workload_.has_keys && operation.key != "x") {
    return Outcome::failed("this workload has only the key x");
  }
  const auto known = find_workload(workload_.name)->functions;
  if (std::ranges::find(known, operation.function) == known.end()) {
    return Outcome::failed("the workload " + std::string(workload_.name) + " has no " +
                           std::string(protocols::function_spec(operation).name));
  }
  const sim::Node* target =
      operation.through.empty() ? nullptr : machine_.world().find(operation.through);
  const sim::NodeId node = target == nullptr ? server_ : target->id();
  if (const Json offsets_request = committed_offsets_request(operation, next_);
      !offsets_request.is_null()) {
    const std::optional<Json> response = call(node, offsets_request);
    if (!response) return Outcome::failed("timeout");
    decode_response(node, offsets_request, *response,
                    [&] { read_committed(operation, *response, next_); });
  }
  const Json request = workload_.request(operation, next_);
  const std::optional<Json> response = call(node, request);
  if (!response) {
    const bool is_read = operation.function == Function::read;
    return is_read ? Outcome::failed("timeout") : Outcome::in_doubt("timeout");
  }
  Outcome outcome = Outcome::ok();
  const bool is_served = decode_response(node, request, *response, [&] {
    if (has_text_values_ && operation.function == Function::read) {
      outcome = Outcome::ok_with(value_from_json(response->at("value")));
    } else {
      workload_.read(operation, *response, outcome, next_);
    }
  });
  if (!is_served) return outcome_of_error(operation, *response);
  outcome.served_by = machine_.world().node(node).name();
  const Json commit = commit_after(operation, outcome);
  if (!commit.is_null()) call(node, commit);  // the poll succeeded even if the commit fails
  return outcome;
}

bool ExecClient::decode_response(sim::NodeId node, const Json& request, const Json& response,
                                 const std::function<void()>& read) {
  const std::string type = response.at("type");
  if (type == "error") return false;
  const std::string& name = machine_.world().node(node).name();
  const std::string expected = request.at("type").get<std::string>() + "_ok";
  if (type != expected) fail(name, request, response, R"(a "type" of ")" + expected + '"');
  try {
    read();
  } catch (const std::exception& error) {
    fail(name, request, response, error.what());
  }
  return true;
}

std::optional<Json> ExecClient::call(sim::NodeId node, Json request) {
  const std::int64_t number = ++last_request_;
  request["msg_id"] = number;
  const sim::Duration end = machine_.clock().monotonic() + timeout_;
  machine_.send(node, to_payload(machine_.name(), request));
  while (true) {
    const sim::Duration left = end - machine_.clock().monotonic();
    if (left <= sim::Duration::zero()) return std::nullopt;
    const auto letter = responses_.receive(left);
    if (!letter) return std::nullopt;
    Json response = Json::parse(letter->message.body);
    if (integer_field(response, "in_reply_to") == number) return response;
  }
}

void ExecClient::fail(const std::string& node, const Json& request, const Json& response,
                      const std::string& expected) {
  machine_.kernel().fail(
      sim::FailureKind::program,
      node_error_text(NodeError::wrong_response,
                      node + " answered " + request.at("type").get<std::string>() +
                          " with an unexpected response",
                      {"sent      " + compact_json(request), "got       " + compact_json(response),
                       "expected  " + expected},
                      command_));
  throw std::logic_error("a fiber continued after its run was aborted");
}

}  // namespace ordeal::tools
