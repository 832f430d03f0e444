#include "protocols/systems/flink/client.hpp"

namespace ordeal::protocols::flink {

Outcome JobClient::perform(const Operation& operation) {
  if (!operation.through.empty())
    return Outcome::failed("the partition determines the broker, not `through`");
  return operation.function == Function::add ? produce(operation.key, operation.value)
                                             : consume(operation.key);
}

Outcome JobClient::produce(const std::string& key, std::int64_t value) {
  const kafka::Partition partition = static_cast<std::uint64_t>(value) % options_.sources;
  const kafka::Record record{key, value, kafka::to_content(wall_ms(machine_))};
  if (producer_.send(partition, {record}, kafka_.after(client_.timeout))) return Outcome::ok();
  return Outcome::in_doubt("timeout");
}

Outcome JobClient::consume(const std::string& key) {
  const auto batch =
      kafka::fetch(kafka_, options_.output(), position_, {}, kafka_.after(client_.timeout));
  if (!batch) return Outcome::failed("timeout");
  position_ = batch->end;
  for (const auto& [offset, record] : batch->records) {
    const auto result = kafka::from_content<WindowResult>(record.content);
    for (const Event& event : result.new_events()) output_[event.key].push_back(event.value);
  }
  Outcome outcome = Outcome::ok();
  outcome.values = output_[key];
  machine_.emit(OutputRead{key, outcome.values.size()});
  return outcome;
}

}  // namespace ordeal::protocols::flink
