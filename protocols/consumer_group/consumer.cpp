#include "protocols/consumer_group/consumer.hpp"

#include "protocols/consumer_group/events.hpp"

namespace ordeal::protocols::consumer_group {

template <class Request>
typename Request::Reply Consumer::call_broker(const Request& request) {
  while (true) {
    if (auto reply = node_.call(options_.broker, request, options_.request_timeout)) return *reply;
  }
}

// Each incarnation joins as a new member, because a commit from the previous incarnation may still
// be in flight.
void Consumer::start() {
  self_ = {node_.id(), node_.clock().wall().time_since_epoch().count()};
  while (true) {
    node_.take_role("joining", assignment_.generation);
    assignment_ = call_broker(JoinGroup{self_, assignment_.generation});
    node_.take_role("consumer", assignment_.generation);
    node_.emit(OwnershipChanged{self_, assignment_});
    consume();
    node_.emit(OwnershipChanged{self_, {assignment_.generation, {}}});
  }
}

// Fetches and processes batches. Returns when the consumer must rejoin the group.
void Consumer::consume() {
  while (true) {
    const Fetched fetched =
        call_broker(Fetch{self_, assignment_.generation, assignment_.positions});
    if (fetched.must_join) return;
    if (fetched.batch.records.empty()) {
      node_.sleep(options_.poll);
      continue;
    }
    if (!process(fetched.batch)) return;
    assignment_.positions[fetched.batch.partition] = fetched.batch.end();
  }
}

// Writes the batch's output and commits its offset, in the order selected by `Options::commit`.
// Unless both happen in one transaction, a crash can occur between them. Returns false if the
// consumer was fenced.
bool Consumer::process(const Batch& batch) {
  Positions offsets = {{batch.partition, batch.end()}};
  if (!options_.rules.commit_next_offset) --offsets[batch.partition];
  if (options_.commit == CommitPoint::before && !store({}, offsets)) return false;
  node_.sleep(options_.work * std::ssize(batch.records));
  node_.reached("output_unwritten");
  if (options_.commit == CommitPoint::with_output) return store(batch, offsets);
  store(batch, {});
  node_.reached("output_written");
  return options_.commit == CommitPoint::before || store({}, offsets);
}

bool Consumer::store(const Batch& output, const Positions& offsets) {
  return !call_broker(Store{self_, assignment_.generation, ++sequence_, output, offsets}).is_fenced;
}

}  // namespace ordeal::protocols::consumer_group
