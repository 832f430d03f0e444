#pragma once
// Checks, from outside the nodes, the invariants that make ABD registers atomic (Attiya, Bar-Noy
// and Dolev 1995; Lynch and Shvartsman 1997). The tag of a completed operation is stored
// on a majority, and no operation that starts later uses a smaller tag.

#include <cstdint>
#include <map>
#include <string>

#include "protocols/algorithms/abd/events.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/world_properties.hpp"

namespace ordeal::protocols::abd {

class AbdProperties final : public WorldProperties {
 public:
  /// Watches the cluster's replicas and client processes. REQUIRES: they have not started yet.
  explicit AbdProperties(const Cluster& cluster);

 private:
  /// The observed state of one register, which no crash can affect.
  struct Register {
    std::map<sim::NodeId, Tag> acknowledged;  // greatest tag per replica
    Tag finished;                             // greatest tag of any completed operation
    std::map<Tag, std::int64_t> chosen;       // every write that reached phase 2
    std::map<sim::NodeId, Tag> floor;         // `finished` when each process's operation began
  };

  void on_query_answered(const QueryAnswered& event, sim::Node& replica);
  void on_tag_chosen(const TagChosen& event, sim::Node& process);
  void on_finished(const OperationFinished& event, sim::Node& process);

  const std::size_t majority_;
  const std::size_t tags_are_monotonic_ = declare("tags-are-monotonic", PropertyKind::always);
  const std::size_t tags_are_unique_ = declare("tags-are-unique", PropertyKind::always);
  const std::size_t finished_is_on_majority_ =
      declare("finished-is-on-majority", PropertyKind::always);
  const std::size_t tags_follow_real_time_ = declare("tags-follow-real-time", PropertyKind::always);
  const std::size_t value_was_written_ = declare("value-was-written", PropertyKind::always);
  const std::size_t replicas_disagreed_ = declare("replicas-disagreed", PropertyKind::sometimes);
  const std::size_t writers_tied_ = declare("writers-tied", PropertyKind::sometimes);
  const std::size_t newer_was_kept_ = declare("newer-was-kept", PropertyKind::sometimes);

  std::map<std::string, Register> registers_;
};

}  // namespace ordeal::protocols::abd
