#include "protocols/consumer_group/broker.hpp"

#include <algorithm>

#include "protocols/consumer_group/events.hpp"

namespace ordeal::protocols::consumer_group {

void Broker::start() {
  if (options_.rules.expel_on_session_timeout) group_.watch_sessions();
}

Produced Broker::on(const Produce& request, sim::NodeId) {
  std::uint64_t& last = produced_[request.producer];
  if (request.sequence <= last) return {};
  last = request.sequence;
  const auto hash = static_cast<std::uint64_t>(request.record.value);
  input_[hash % input_.size()].records.push_back(request.record);
  return {};
}

std::optional<Assignment> Broker::on(const JoinGroup& request, sim::NodeId) {
  if (!group_.join(request.member, request.generation)) return std::nullopt;
  Assignment assignment{group_.generation(), {}};
  for (const std::uint64_t number : group_.partitions_of(request.member)) {
    const Partition& partition = input_[number];
    assignment.positions[number] =
        options_.rules.resumes_at_commit ? partition.committed : partition.records.size();
  }
  return assignment;
}

Fetched Broker::on(const Fetch& request, sim::NodeId) {
  if (!group_.record_heartbeat(request.member, request.generation)) return {.must_join = true};
  if (request.positions.empty()) return {};  // more members than partitions
  const auto lag = [&](const auto& at) { return input_.at(at.first).records.size() - at.second; };
  const auto slowest = *std::ranges::max_element(request.positions, {}, lag);
  Batch batch{slowest.first, slowest.second, {}};
  while (batch.records.size() < std::min(lag(slowest), options_.batch_max)) {
    batch.records.push_back(input_[batch.partition].records.at(batch.end()));
  }
  return {.batch = batch};
}

// Zombie fencing (KIP-447). Suppose n1 fetches a record and is paused. It is expelled from the
// group, and n2 processes the record. When n1 resumes, it stores the record again in an otherwise
// valid transaction, so the broker must reject it by its generation. A request that only writes
// output is never fenced: it models an external sink that is unaware of consumer groups.
Stored Broker::on(const Store& request, sim::NodeId from) {
  std::uint64_t& last = stored_[request.member];
  if (options_.rules.deduplicate_retries && request.sequence <= last) return {};
  const bool is_zombie = !group_.is_member(request.member, request.generation);
  if (options_.rules.commit_is_fenced && is_zombie && !request.offsets.empty()) {
    node_.emit(Fenced{request.member, request.generation});
    return {.is_fenced = true};
  }
  last = request.sequence;
  for (const auto& [partition, offset] : request.offsets) input_.at(partition).committed = offset;
  for (const Record& record : request.output.records) output_[record.key].push_back(record.value);
  if (!request.output.records.empty()) node_.emit(Processed{from, request.output});
  return {};
}

}  // namespace ordeal::protocols::consumer_group
