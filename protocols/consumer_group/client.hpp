#pragma once
// The workload client produces records to the group's input and reads the group's output, so a read
// returns the records that have been processed.

#include "protocols/api/protocol_spec.hpp"
#include "protocols/consumer_group/messages.hpp"
#include "protocols/consumer_group/options.hpp"
#include "protocols/lib/call_with_retries.hpp"

namespace ordeal::protocols::consumer_group {

class Producer final : public Client {
 public:
  /// `process` is the producer id and must be unique within the run.
  Producer(sim::Node& machine, int process, const Options& options, const ClientOptions& client)
      : machine_(machine),
        broker_(options.broker),
        timeout_(client.timeout),
        response_timeout_(client.retries ? options.request_timeout : client.timeout),
        process_(static_cast<std::uint64_t>(process)) {}

  /// Produces a record for `add`, and otherwise reads the output. On timeout, an `add` returns
  /// `info` and a read returns `fail`.
  Outcome perform(const Operation& operation) override {
    const sim::Duration deadline = machine_.clock().monotonic() + timeout_;
    if (operation.function == Function::add) {
      const Produce request{process_, ++sequence_, {operation.key, operation.value}};
      const auto produced =
          call_with_retries(machine_, broker_, request, deadline, response_timeout_);
      return produced ? Outcome::ok() : Outcome::in_doubt("timeout");
    }
    const auto output =
        call_with_retries(machine_, broker_, Read{operation.key}, deadline, response_timeout_);
    if (!output) return Outcome::failed("timeout");
    Outcome outcome = Outcome::ok();
    outcome.values = output->values;
    return outcome;
  }

 private:
  sim::Node& machine_;
  const sim::NodeId broker_;
  const sim::Duration timeout_;
  const sim::Duration response_timeout_;
  const std::uint64_t process_;
  std::uint64_t sequence_ = 0;
};

}  // namespace ordeal::protocols::consumer_group
