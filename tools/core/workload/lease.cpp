// In the lease workload, all clients share a few leases, which are named by unique integers:
// - `grant 103 1000` asks for a time to live in milliseconds, and returns the one that it got;
// - `renew 103` returns the time to live;
// - `revoke 103`, `alive 103` and `attach 103`, which creates the lease's key, return 1;
// - `lookup 103` returns 1 if that key exists.
// The result is 0 if the lease or the key does not exist. docs/reference/leases.md has the details.

#include <algorithm>
#include <memory>

#include "sim/world.hpp"
#include "tools/core/workload/key_chooser.hpp"
#include "tools/core/workload/recording.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

class Leases final : public Generator {
 public:
  Leases(const Workload& workload, std::size_t clients)
      : key_chooser_(workload),
        mix_(workload.mix),
        ttl_ms_(workload.number("ttl_ms")),
        clients_(clients),
        slots_(static_cast<std::size_t>(workload.number("keys"))) {}

  // A grant abandons the slot's lease, which may then expire.
  protocols::Operation next(const RequestContext& context) override {
    const std::string function = draw_function(context.machine);
    Slot& slot = slots_[key_chooser_.draw(context.machine)];
    const bool is_used_up = slot.lease.empty() || slot.ends_seen >= kEndsSeenMax;
    if (!is_used_up && function != "grant")
      return request(function, draw_lease(context.machine, slot, function));
    if (!is_used_up && slot.ends_seen == 0) abandoned_.push_back(slot.lease);
    slot = {std::to_string(unique_value(context.issued + 1, context.index, clients_))};
    leases_.push_back(slot.lease);
    return request("grant", slot.lease);
  }

  protocols::Operation with_client_state(const RequestContext& context,
                                         protocols::Operation operation) const override {
    if (!has_clock_fault_) watch_clocks(context.machine.world());
    if (operation.name == "grant" && operation.value == 0) operation.value = ttl_ms_;
    return operation;
  }

  void on_completion(const RequestContext&, const protocols::Operation& operation,
                     const protocols::Outcome& outcome) override {
    if (outcome.type != protocols::OutcomeType::ok) return;
    if (operation.name == "grant") last_granted_ = operation.key;
    const auto slot = std::ranges::find(slots_, operation.key, &Slot::lease);
    if (slot == slots_.end()) return;
    const bool is_absent =
        outcome.value == 0 && (operation.name != "lookup" || slot->ends_seen > 0);
    slot->ends_seen += is_absent || operation.name == "revoke";
  }

  // Takes one lease through the rest of its life, so that even a short run has evidence.
  std::vector<protocols::Operation> final_reads() const override {
    std::vector<protocols::Operation> reads;
    if (last_granted_.empty()) return reads;
    for (const char* function : {"attach", "revoke", "renew", "lookup"})
      reads.push_back(request(function, last_granted_));
    return reads;
  }

  // After a clock fault, an absent lease is recorded as -1, so that the checker skips its TTL.
  checkers::Value output(checkers::HistoryBuilder& history, const protocols::Operation& operation,
                         const protocols::Outcome& outcome) const override {
    const checkers::Value result = recorded_output(history, operation, outcome);
    const bool is_excused = result == checkers::Value::integer(0) && *has_clock_fault_;
    return is_excused ? checkers::Value::integer(-1) : result;
  }

  std::vector<protocols::Warning> warnings() const override {
    if (!has_clock_fault_ || !*has_clock_fault_) return {};
    return {{"EVD048", "early expiry (LSE004) was not checked after the first clock fault"}};
  }

 private:
  // The clients keep using a lease until this many responses have shown that it has ended.
  static constexpr int kEndsSeenMax = 3;
  // Few enough that each is asked for around the time of its expiry.
  static constexpr std::size_t kAbandonedInUse = 4;

  struct Slot {
    std::string lease;
    int ends_seen = 0;
  };

  static protocols::Operation request(const std::string& function, const std::string& lease) {
    return {.function = protocols::Function::other, .key = lease, .name = function};
  }

  std::string draw_function(sim::Node& machine) const {
    auto left = static_cast<int>(machine.draw_below("function", 100));
    return std::ranges::find_if(mix_, [&](const auto& part) { return (left -= part.second) < 0; })
        ->first;
  }

  // Some requests go to abandoned leases, and some to any earlier lease, which a recovery may have
  // brought back. Those are not revoked, because that would excuse an early expiry.
  std::string draw_lease(sim::Node& machine, const Slot& slot, const std::string& function) const {
    const std::uint64_t percent = machine.draw_below("age", 100);
    if (function == "revoke" || percent >= 30) return slot.lease;
    if (percent >= 20 || abandoned_.empty())
      return leases_[machine.draw_below("lease", leases_.size())];
    const std::size_t count = std::min(abandoned_.size(), kAbandonedInUse);
    return abandoned_[abandoned_.size() - 1 - machine.draw_below("lease", count)];
  }

  void watch_clocks(sim::World& world) const {
    has_clock_fault_ = std::make_shared<bool>(false);
    for (std::uint32_t id = 0; id < world.node_count(); ++id) {
      const sim::Clock clock =
          world.node(sim::NodeId{id}).clock();  // A copy, whose reads do not count.
      *has_clock_fault_ |=
          clock.drift_ppm() != 0 ||
          clock.wall() != sim::WallTime{sim::Clock::kWallStart + world.now().time_since_epoch()};
    }
    world.watch_clocks([flag = has_clock_fault_](const sim::Node&) { *flag = true; });
  }

  KeyChooser key_chooser_;
  std::map<std::string, int> mix_;
  std::int64_t ttl_ms_;
  std::size_t clients_;
  std::vector<Slot> slots_;
  std::vector<std::string> leases_, abandoned_;
  std::string last_granted_;
  mutable std::shared_ptr<bool> has_clock_fault_;  // Null before the first operation.
};

}  // namespace

WorkloadSpec lease_workload() {
  return {.name = "lease",
          .about = "grants, renews and revokes shared leases, and attaches keys to them",
          .records = "grant, renew, revoke, alive, attach, lookup",
          .functions = {protocols::Function::other},
          .checkers = {"lease"},
          .numbers = {{"keys", 2, 1, 10'000, "the number of leases in use at a time"},
                      {"ttl_ms", 1000, 1, 86'400'000, "the time to live, in milliseconds"}},
          .mix = {{"renew", 30},
                  {"attach", 20},
                  {"lookup", 25},
                  {"alive", 10},
                  {"revoke", 10},
                  {"grant", 5}},
          .make = &make_generator<Leases>,
          .runs_in_rounds = true};
}

}  // namespace ordeal::tools
