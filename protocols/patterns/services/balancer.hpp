#pragma once
// A client-side load balancer with active health checks. Source of `two_choices`: M. Mitzenmacher,
// "The Power of Two Choices in Randomized Load Balancing", 2001.

#include <optional>
#include <string>
#include <vector>

#include "protocols/patterns/services/model.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::services {

/// Chooses among the replicas of one service, which it identifies by their index.
class Balancer {
 public:
  /// Starts the probes, if the service has a health check.
  Balancer(sim::Node& node, const Service& service);
  Balancer(const Balancer&) = delete;

  /// Returns a healthy replica, or any replica if none is healthy. Avoids `failed`, the replica of
  /// the previous attempt, unless the service is balanced by key. The caller must call release().
  std::size_t acquire(const std::string& key, std::optional<std::size_t> failed);
  void release(std::size_t replica) { --replicas_[replica].outstanding; }

 private:
  struct Replica {
    std::int64_t outstanding = 0;
    std::int64_t failed_probes = 0;
    bool is_listed = true;  // Whether it was healthy when the list was last refreshed.
  };

  void probe(std::size_t replica);
  void refresh_list();
  std::size_t choose(const std::string& key);

  sim::Node& node_;
  const Service& service_;
  std::vector<Replica> replicas_;
  std::vector<std::size_t> candidates_;  // The eligible replicas, in round-robin order.
  std::size_t next_;                     // Where the round-robin order starts.
  sim::Duration list_expires_{};
};

}  // namespace ordeal::protocols::services
