#include "tools/backends/maelstrom/operator_request.hpp"

#include <algorithm>

#include "sim/inbox.hpp"
#include "tools/backends/maelstrom/wire.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kOperatorResendInterval = std::chrono::milliseconds(100);

std::string argument_or(const protocols::Command& command, const std::string& name,
                        const std::string& absent) {
  const auto found = command.args.find(name);
  return found == command.args.end() ? absent : found->second;
}

// A malformed argument is a mistake in the scenario, even if the step accepts any result.
protocols::CommandStatus reject_argument(sim::Node& admin, const std::string& message) {
  admin.kernel().fail(sim::FailureKind::script, "operator: request: " + message);
  return message;
}

}  // namespace

protocols::CommandSpec operator_request_spec() {
  return {"request",
          "sends a JSON request to a node, and repeats it until the node responds",
          R"({operator: request, to: n1, body: '{"type": "compact"}', timeout: 2s})",
          {{"to", "node"}, {"body"}, {"response", "text", false}, {"timeout", "text", false}}};
}

protocols::CommandStatus run_operator_request(sim::Node& admin, const protocols::Command& command,
                                              std::int64_t msg_id) {
  const std::string& text = command.args.at("body");
  Json request = Json::parse(text, nullptr, false);
  if (!request.is_object() || !request.value("type", Json()).is_string()) {
    return reject_argument(admin, "`body` must be a JSON object with a \"type\", but is " + text);
  }
  const std::string limit = argument_or(command, "timeout", "2s");
  sim::Duration timeout{};
  if (!sim::parse_duration(limit, timeout) || timeout <= sim::Duration::zero()) {
    return reject_argument(admin, "`timeout` must be a duration such as 2s, but is " + limit);
  }
  const std::string expected =
      argument_or(command, "response", request["type"].get<std::string>() + "_ok");
  const sim::Node& node = *admin.world().find(command.args.at("to"));
  request["msg_id"] = msg_id;

  const auto now = [&] { return admin.clock().monotonic(); };
  sim::Inbox<WireMessage> responses(admin);
  const sim::Duration end = now() + timeout;
  for (sim::Duration resend_at = now(); now() < end;) {
    if (now() >= resend_at) {
      admin.send(node.id(), to_payload(admin.name(), request));
      resend_at = now() + kOperatorResendInterval;
    }
    const auto received = responses.receive(std::min(resend_at, end) - now());
    if (!received) continue;
    const Json response = Json::parse(received->message.body);
    const std::optional<std::int64_t> answered = integer_field(response, "in_reply_to");
    if (response.at("type") == expected && answered.value_or(msg_id) == msg_id) return {};
    if (answered == msg_id) {
      return node.name() + " answered " + text + " with " + received->message.body +
             ", but the expected type is \"" + expected + '"';
    }
  }
  return node.name() + " did not answer " + text + " with \"" + expected + "\" within " + limit;
}

}  // namespace ordeal::tools
