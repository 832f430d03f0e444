#pragma once
// Implements the stateless service that clients call. If it cannot complete a request, it does not
// respond, and the client retries with the same idempotency key.

#include "protocols/patterns/data_sync/messages.hpp"
#include "protocols/patterns/data_sync/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::data_sync {

class Application {
 public:
  using Handles = sim::Handles<Write, Read>;

  Application(sim::Node& node, const Options& options) : node_(node), options_(options) {}
  std::optional<Written> on(const Write& write, sim::NodeId from);
  std::optional<Found> on(const Read& read, sim::NodeId from);

 private:
  template <class Request>
  std::optional<typename Request::Reply> call(sim::NodeId to, const Request& request);
  std::optional<Written> append_event(const Write& write);
  bool write_again(const Row& row);
  std::optional<Found> read_database(const Read& read);
  std::optional<Found> load_hit(const Read& read, const Row& hit);

  sim::Node& node_;
  const Options& options_;
};

}  // namespace ordeal::protocols::data_sync
