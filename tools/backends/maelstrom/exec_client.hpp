#pragma once
// Implements the client for programs that use the Maelstrom protocol. Like Maelstrom's clients,
// each client is bound to one node.

#include <functional>
#include <memory>

#include "protocols/api/protocol_spec.hpp"
#include "sim/inbox.hpp"
#include "tools/backends/maelstrom/requests.hpp"
#include "tools/backends/maelstrom/response_field.hpp"

namespace ordeal::tools {

class ExecClient final : public protocols::Client {
 public:
  ExecClient(const protocols::Cluster& cluster, sim::Node& machine,
             const protocols::ClientOptions& client);

  protocols::Outcome perform(const protocols::Operation& operation) override;

 private:
  /// Sends `request` with a new `msg_id` and returns the response, or nullopt after the timeout.
  /// Fails the run if the only response lacked `in_reply_to`.
  std::optional<Json> call(sim::NodeId node, Json& request);
  /// Returns false if `response` is an error response. Otherwise calls `read` to decode it and
  /// returns true. Fails the run if the response has the wrong type or `read` throws.
  bool decode_response(sim::NodeId node, const Json& request, const Json& response,
                       const std::function<void()>& read);
  [[noreturn]] void fail(sim::NodeId node, const Json& request, const Json& response,
                         const UnexpectedResponse& error);

  sim::Node& machine_;
  const ExecWorkload& workload_;
  std::vector<std::string> command_;  // the nodes' command, for error messages
  sim::Duration timeout_;
  bool has_text_values_;
  sim::NodeId server_;
  std::shared_ptr<std::int64_t> last_message_id_;  // shared by the processes of this client node
  ExecWorkload::Offsets next_;
  sim::Inbox<WireMessage> responses_;
};

}  // namespace ordeal::tools
