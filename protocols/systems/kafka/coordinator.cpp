#include "protocols/systems/kafka/coordinator.hpp"

#include "protocols/systems/kafka/events.hpp"

namespace ordeal::protocols::kafka {

Coordinator::Coordinator(sim::Node& component, const Options& options, Replica& replica,
                         bool loads_to_log_end)
    : node_(component),
      options_(options),
      replica_(replica),
      loads_to_log_end_(loads_to_log_end),
      changed_(component) {
  replica_.on_metadata([this] { follow_leadership(); });
}

void Coordinator::follow_leadership() {
  const Epoch latest = replica_.state().leader_epoch;
  const Epoch epoch = replica_.leads(latest) ? latest : 0;
  if (epoch == epoch_) return;
  epoch_ = epoch;
  changed_.notify_all();
  node_.take_role(epoch == 0 ? "standby" : "coordinator", latest);
  if (epoch == 0) return;
  load();
  node_.spawn("timeouts", [this, epoch] {
    for (; epoch_ == epoch && catch_up(); node_.sleep(2 * options_.heartbeat)) check_timeouts();
  });
}

// A new leader's high watermark lags behind its predecessor's, so the records above it may have
// been acknowledged. They are loaded too; this leader will commit them or lose its leadership.
void Coordinator::load() {
  reset();
  const Offset end = loads_to_log_end_ ? replica_.log().end() : replica_.high_watermark();
  for (Offset offset = 0; offset < end; ++offset) replay(replica_.log().at(offset));
  replayed_ = replica_.log().end();
  node_.emit(CoordinatorLoaded{replica_.partition(), epoch_, end});
  on_loaded();
}

bool Coordinator::catch_up() {
  if (epoch_ == 0) return false;
  if (replayed_ < replica_.log().end()) changed_.notify_all();
  while (replayed_ < replica_.log().end()) replay(replica_.log().at(replayed_++));
  return true;
}

Error Coordinator::write(Record record) {
  const Error error = replica_.append({std::move(record)}).error;
  catch_up();
  return error;
}

}  // namespace ordeal::protocols::kafka
