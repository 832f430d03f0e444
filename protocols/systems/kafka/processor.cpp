#include "protocols/systems/kafka/processor.hpp"

#include <numeric>

namespace ordeal::protocols::kafka {
namespace {

std::vector<Partition> first_partitions(std::uint64_t count) {
  std::vector<Partition> partitions(count);
  std::iota(partitions.begin(), partitions.end(), Partition{0});
  return partitions;
}

}  // namespace

StreamTask::StreamTask(sim::Node& node, const ProcessorOptions& options)
    : node_(node),
      options_(options),
      connection_(node, options.kafka),
      consumer_(connection_, "processors", first_partitions(options.inputs),
                {.records_max = options.batch_max}),
      producer_(connection_, consumer_.producer_id(1)) {
  if (options.commit == CommitPoint::with_output) transactional_.emplace(connection_, node.name());
}

void StreamTask::start() {
  while (true) {
    node_.take_role("joining", consumer_.membership().generation);
    while (transactional_ && !transactional_->is_ready()) transactional_->init(deadline());
    consumer_.join();
    node_.take_role("consumer", consumer_.membership().generation);
    consume();
  }
}

// Returns when the consumer must rejoin the group. After a failure, that also moves it back to the
// committed offsets.
void StreamTask::consume() {
  while (!consumer_.must_join()) {
    const std::optional<Batch> batch = consumer_.poll();
    if (batch && !batch->records.empty() && !process(*batch)) return;
    if (!batch && !consumer_.must_join()) node_.sleep(options_.poll);
  }
}

// Writes the batch's output and commits its offset, in the order that the options select. Unless
// both happen in one transaction, a crash can occur between them. Returns false on failure.
bool StreamTask::process(const Batch& batch) {
  const Positions offsets = {
      {batch.partition, batch.end - (options_.rules.commit_next_offset ? 0 : 1)}};
  if (options_.commit == CommitPoint::before && !consumer_.commit(offsets, deadline()))
    return false;
  std::vector<Record> output;
  for (const auto& [offset, record] : batch.records)
    output.push_back(
        {record.key, record.value, to_content(Origin{batch.partition, offset, node_.id()})});
  node_.work(options_.work * std::ssize(output));
  node_.reached("output_unwritten");
  if (transactional_) return write_in_transaction(output, offsets);
  if (!producer_.send(options_.output(), output, deadline())) return false;
  node_.reached("output_written");
  return options_.commit == CommitPoint::before || consumer_.commit(offsets, deadline());
}

// After a failed call, the later ones do nothing, and end() aborts.
bool StreamTask::write_in_transaction(const std::vector<Record>& output, const Positions& offsets) {
  TransactionalProducer& producer = *transactional_;
  producer.add_partitions({options_.output(), options_.kafka.offsets_partition()}, deadline());
  if (producer.send(options_.output(), output, deadline())) node_.reached("output_written");
  if (producer.send_offsets(consumer_.membership(), offsets, deadline()))
    node_.reached("before_end");
  return producer.end(true, deadline()) == TransactionOutcome::committed;
}

}  // namespace ordeal::protocols::kafka
