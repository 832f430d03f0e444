#pragma once
// The client of the `requests` workload. An operation's name is its request class, whose
// policy replaces the ClientOptions.

#include <deque>

#include "protocols/api/client.hpp"
#include "protocols/patterns/services/channel.hpp"

namespace ordeal::protocols::services {

/// The state that all processes of a client machine share, such as retry budgets. A crash loses it.
struct ClientMachine {
  std::uint32_t incarnation = 0;
  std::deque<Channel> channels;  ///< By request class.
};

class RequestClient final : public Client {
 public:
  RequestClient(sim::Node& node, Model& model, ClientMachine& machine)
      : node_(node), model_(model), machine_(machine) {}

  /// Returns `ok`, with the result "degraded" after a fallback; `info` after a timeout; and `fail`
  /// with the status otherwise. Requests change no data, so a failed one has no effect.
  Outcome perform(const Operation& operation) override;

 private:
  sim::Node& node_;
  Model& model_;
  ClientMachine& machine_;
};

}  // namespace ordeal::protocols::services
