#pragma once
// Implements the outbox's polling publisher and the CDC connector. It has no state: the database
// records its progress. Delivery is at least once, because a change that was published but not
// confirmed is published again.

#include "protocols/patterns/data_sync/messages.hpp"
#include "protocols/patterns/data_sync/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::data_sync {

class Relay {
 public:
  Relay(sim::Node& node, const Options& options) : node_(node), options_(options) {}

  void start() {
    while (options_.has_relay()) {
      const auto changes = node_.call(options_.database, Poll{}, 2 * options_.request_timeout);
      if (!changes) {
        node_.sleep(options_.request_timeout);
        continue;
      }
      if (!changes->ids.empty()) forward(*changes);
      if (options_.sync == Sync::outbox && changes->ids.size() < options_.batch_max)
        node_.sleep(options_.poll_interval);
    }
  }

 private:
  void forward(const Changes& changes) {
    const sim::Duration timeout = options_.request_timeout;
    const auto confirm = [&] { node_.call(options_.database, Confirm{changes.ids}, timeout); };
    if (!options_.rules.confirm_awaits_publish) confirm();
    while (!node_.call(options_.broker, Publish{changes.rows}, timeout)) node_.sleep(timeout);
    node_.reached("published");
    if (options_.rules.confirm_awaits_publish) confirm();
  }

  sim::Node& node_;
  const Options& options_;
};

}  // namespace ordeal::protocols::data_sync
