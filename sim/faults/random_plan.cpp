#include "sim/faults/random_plan.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "sim/faults/bit_flip.hpp"
#include "sim/faults/clock_fault.hpp"
#include "sim/faults/crash.hpp"
#include "sim/faults/disk_fault.hpp"
#include "sim/faults/duplicate.hpp"
#include "sim/faults/isolate.hpp"
#include "sim/faults/loss.hpp"
#include "sim/faults/one_way.hpp"
#include "sim/faults/partition.hpp"
#include "sim/faults/pause.hpp"
#include "sim/faults/registry.hpp"
#include "sim/faults/reorder.hpp"
#include "sim/faults/ring.hpp"
#include "sim/faults/slow.hpp"
#include "sim/faults/swarm.hpp"

namespace ordeal::sim {
namespace {

using Names = std::vector<std::string>;

// An interval during which a fault makes a node unavailable.
struct Outage {
  std::string node;  // Empty if it is the node that fires the trigger.
  Time begin{};
  Time end{};
  bool is_stopped = false;  // Crashed or paused, rather than only disconnected.
};

// Generates the k-th fault of one generator.
class Draw {
 public:
  Draw(Decisions& decisions, const Names& nodes, std::vector<Outage>& outages,
       const RandomFaults& generator, std::uint64_t k)
      : decisions_(decisions),
        nodes_(generator.among.empty() ? nodes : generator.among),
        outages_(outages),
        generator_(generator),
        id_(generator.id + "/" + std::to_string(k)),
        name_("faults/" + id_),
        is_first_(k == 1),
        out_max_(generator.minority_down ? (nodes_.size() - 1) / 2 : nodes_.size()) {}

  Duration gap() {
    if (has_fixed_gap()) return *generator_.first;
    return duration("gap", generator_.every_least, generator_.every_greatest);
  }
  bool has_fixed_gap() const { return is_first_ && generator_.first.has_value(); }
  // Returns a gap conditioned on being longer than `passed`.
  Duration gap_beyond(Duration passed) {
    return duration("gap/beyond", passed + Duration{1}, generator_.every_greatest);
  }

  // Returns the fault. If it has no allowed target, appends it to `skipped` and returns nothing.
  std::optional<PlannedFault> fault_at(Time at, std::vector<SkippedFault>& skipped) {
    begin_ = at;
    const std::string kind = choose("kind", generator_.kinds);
    lasts_ = duration("lasts", generator_.lasts_least, generator_.lasts_greatest);
    PlannedFault planned;
    if (!generator_.moments.empty()) {
      planned.moment = choose_moment();
      planned.trigger_timeout = trigger_timeout_ = generator_.every_greatest;
      targets_trigger_node_ = generator_.among.empty();
    }
    planned.id = id_;
    planned.at = at;
    planned.is_drawn = true;
    planned.drawn_as = kind;
    if (lasts_ > Duration::zero()) planned.lasts = lasts_;
    planned.fault = generator_.repeated ? generator_.repeated : make(kind);
    if (!planned.fault) {
      using enum SkippedFault::Reason;
      const auto limit = out_max_ == 0 ? no_minority : too_many_down;
      skipped.push_back({generator_.id, kind, has_too_few_nodes_ ? too_few_nodes : limit});
      return std::nullopt;
    }
    if (planned.moment) planned.moment->node = victim_;
    return planned;
  }

 private:
  // Decisions
  std::string choose(const std::string& purpose, const Names& choices) {
    const std::string name = name_ + "/" + purpose;
    return choices[decisions_.choice(Name::parse(name), choices, name)];
  }
  std::size_t choose_node(const std::string& purpose) {
    const std::string name = name_ + "/" + purpose;
    return decisions_.choice(Name::parse(name), nodes_, name);
  }
  Duration duration(const std::string& purpose, Duration least, Duration greatest) {
    const std::string name = name_ + "/" + purpose;
    return decisions_.duration(Name::parse(name), Distribution::uniform(least, greatest),
                               [&] { return name; });
  }

  Moment choose_moment() {
    Names texts;
    for (const Moment& moment : generator_.moments) {
      const auto [what, which] = moment_words(moment).front();
      texts.push_back(what + " " + which);
    }
    const std::string name = name_ + "/moment";
    return generator_.moments[decisions_.choice(Name::parse(name), texts, name)];
  }

  // Choosing the nodes to make unavailable
  Time latest_end() const { return begin_ + trigger_timeout_ + lasts_; }
  bool is_allowed(std::size_t node, const std::vector<std::size_t>& chosen, bool stops) const {
    std::vector<std::size_t> out = chosen;
    std::size_t unknown = 0;
    for (const Outage& outage : outages_) {
      if (outage.end <= begin_ || outage.begin >= latest_end()) continue;
      if (outage.node.empty()) ++unknown;
      const auto other = std::find(nodes_.begin(), nodes_.end(), outage.node);
      if (other == nodes_.end()) continue;
      if (stops && outage.is_stopped && outage.node == nodes_[node]) return false;
      out.push_back(static_cast<std::size_t>(other - nodes_.begin()));
    }
    if (std::find(chosen.begin(), chosen.end(), node) != chosen.end()) return false;
    out.push_back(node);
    std::sort(out.begin(), out.end());
    out.erase(std::unique(out.begin(), out.end()), out.end());
    return out.size() + unknown <= out_max_;
  }
  // Chooses up to `count` distinct nodes and records their outages. Returns their indices in
  // ascending order.
  std::vector<std::size_t> take_out(std::size_t count, bool stops) {
    std::vector<std::size_t> chosen;
    for (std::size_t i = 0; i < count; ++i) {
      const std::string purpose = count == 1 ? "target" : "target/" + std::to_string(i + 1);
      const std::size_t drawn = choose_node(purpose);
      for (std::size_t step = 0; step < nodes_.size(); ++step) {
        const std::size_t node = (drawn + step) % nodes_.size();
        if (!is_allowed(node, chosen, stops)) continue;
        chosen.push_back(node);
        break;
      }
    }
    for (const std::size_t node : chosen) {
      outages_.push_back({nodes_[node], begin_, latest_end(), stops});
      victim_ = nodes_[node];
    }
    std::sort(chosen.begin(), chosen.end());
    return chosen;
  }
  std::optional<Target> take_out_one(bool stops) {
    if (targets_trigger_node_) return take_out_trigger_node(stops);
    const std::vector<std::size_t> chosen = take_out(1, stops);
    if (chosen.empty()) return std::nullopt;
    return Target::of_node(victim_);
  }
  // The triggering node is not known in advance, so count it as one more unavailable node.
  std::optional<Target> take_out_trigger_node(bool stops) {
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
      if (!is_allowed(node, {}, stops)) continue;
      outages_.push_back({"", begin_, latest_end(), stops});
      return Target{Target::Kind::trigger_node, ""};
    }
    return std::nullopt;
  }
  // Chooses the target of a fault that leaves the node available.
  Target choose_target() {
    if (targets_trigger_node_) return {Target::Kind::trigger_node, ""};
    victim_ = nodes_[choose_node("target")];
    return Target::of_node(victim_);
  }
  // Returns the names of the chosen nodes and the names of the rest.
  std::pair<Names, Names> split(const std::vector<std::size_t>& chosen) const {
    std::pair<Names, Names> sides;
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      const bool is_chosen = std::find(chosen.begin(), chosen.end(), i) != chosen.end();
      (is_chosen ? sides.first : sides.second).push_back(nodes_[i]);
    }
    return sides;
  }

  // Fault kinds
  std::shared_ptr<const Fault> make(const std::string& kind) {
    if (kind == "partition") {
      return make_cut(choose("shape", {"partition", "isolate", "one_way", "ring"}));
    }
    if (kind == "split") return make_cut("partition");
    if (kind == "isolate" || kind == "one_way" || kind == "ring") return make_cut(kind);
    if (kind == "crash") {
      const std::optional<Target> target = take_out_one(true);
      if (!target) return nullptr;
      return std::make_shared<Crash>(*target);
    }
    if (kind == "pause") return make_pause();
    if (kind == "clock") return make_clock();
    if (kind == "bit_flip") return std::make_shared<BitFlip>(choose_target());
    if (kind == "stall" || kind == "write_error") return make_disk_fault(kind);
    return make_disturbance(kind);
  }

  // The wake-up order is chosen only if the clocks keep running, because timers of a frozen clock
  // are not overdue. It is also chosen only if `aims` is set, so that other generators keep
  // producing the same plans for existing seeds.
  std::shared_ptr<const Fault> make_pause() {
    const bool run = choose("clocks", {"run", "freeze"}) == "run";
    const std::optional<Target> target = take_out_one(true);
    if (!target) return nullptr;
    if (!run) return std::make_shared<Pause>(*target, ClocksInPause::freeze);
    const std::string name = name_ + "/wakes";
    const std::size_t waking =
        generator_.aims ? decisions_.choice(Name::parse(name), waking_words(), name) : 0;
    return std::make_shared<Pause>(*target, ClocksInPause::run, static_cast<ResumeOrder>(waking));
  }

  std::shared_ptr<const Fault> make_disk_fault(const std::string& kind) {
    const std::optional<Target> target = take_out_one(true);
    if (!target) return nullptr;
    using enum SyncFaults::Kind;
    return std::make_shared<DiskFault>(*target, SyncFaults{kind == "stall" ? stalls : fails, ""});
  }

  std::shared_ptr<const Fault> make_cut(const std::string& shape) {
    has_too_few_nodes_ = nodes_.size() < (shape == "ring" ? 3U : 2U);
    if (has_too_few_nodes_) return nullptr;
    if (shape == "ring") return make_ring();
    if (shape == "isolate") {
      const std::optional<Target> target = take_out_one(false);
      if (!target) return nullptr;
      return std::make_shared<Isolate>(*target);
    }
    if (shape == "one_way") {
      const bool mute = choose("direction", {"out", "in"}) == "out";
      const std::vector<std::size_t> chosen = take_out(1, false);
      if (chosen.empty()) return nullptr;
      auto [one, rest] = split(chosen);
      return std::make_shared<OneWay>(mute ? one : rest, mute ? rest : one);
    }
    const std::size_t most = std::max<std::size_t>(1, (nodes_.size() - 1) / 2);
    const std::string size = name_ + "/size";
    const std::size_t count = 1 + decisions_.index(Name::parse(size), most, [&] { return size; });
    const std::vector<std::size_t> chosen = take_out(count, false);
    if (chosen.empty() || chosen.size() == nodes_.size()) return nullptr;
    auto [smaller, greater] = split(chosen);
    return std::make_shared<Partition>(std::vector<Names>{smaller, greater});
  }

  std::shared_ptr<const Fault> make_ring() {
    Names left = nodes_;
    Names order;
    while (!left.empty()) {
      order.push_back(choose("ring/" + std::to_string(order.size() + 1), left));
      std::erase(left, order.back());
    }
    return std::make_shared<Ring>(std::move(order));
  }

  std::shared_ptr<const Fault> make_clock() {
    const Target target = choose_target();
    const bool back = choose("direction", {"forward", "back"}) == "back";
    if (choose("clock", {"drift", "step"}) == "step") {
      const Duration step =
          duration("step", std::chrono::milliseconds(1), std::chrono::seconds(10));
      return std::make_shared<ClockFault>(target, 0, back ? -step : step);
    }
    // Drift rates range from a poor quartz crystal to a badly broken clock.
    const std::string ppm = choose("drift", {"100", "1000", "10000", "100000"});
    std::int64_t drift = 1;
    for (std::size_t zeros = 1; zeros < ppm.size(); ++zeros) drift *= 10;
    return std::make_shared<ClockFault>(target, back ? -drift : drift, Duration{});
  }

  std::shared_ptr<const Fault> make_disturbance(const std::string& kind) {
    Links links = Links::all();
    if (choose("links", {"all", "touching"}) == "touching") {
      links = Links::touching(choose_target());
    }
    if (kind == "slow") {
      const Duration most =
          duration("by", std::chrono::milliseconds(1), std::chrono::milliseconds(500));
      return std::make_shared<Slow>(Distribution::uniform({}, most), links);
    }
    const std::string percent = choose("share", {"5%", "20%", "50%"});
    const Probability share = Probability::per_million(percent == "5%"    ? 50'000
                                                       : percent == "20%" ? 200'000
                                                                          : 500'000);
    if (kind == "loss") return std::make_shared<Loss>(share, links);
    if (kind == "duplicate") return std::make_shared<Duplicate>(share, links);
    require(kind == "reorder", "a generator may draw only registered fault kinds");
    const Duration most =
        duration("by", std::chrono::milliseconds(1), std::chrono::milliseconds(100));
    return std::make_shared<Reorder>(share, Distribution::uniform({}, most), links);
  }

  Decisions& decisions_;
  const Names& nodes_;
  std::vector<Outage>& outages_;
  const RandomFaults& generator_;
  std::string id_;
  std::string name_;
  bool is_first_;
  std::size_t out_max_;
  bool has_too_few_nodes_ = false;
  Time begin_{};
  Duration lasts_{};
  Duration trigger_timeout_{};  // Maximum wait for the trigger.
  bool targets_trigger_node_ = false;
  std::string victim_;  // One of the targets, or empty if none is named.
};

// Runs all fault generators of one run.
class Generators {
 public:
  Generators(Decisions& decisions, const Names& nodes, const std::vector<RandomFaults>& generators,
             Duration run_time)
      : decisions_(decisions), nodes_(nodes), end_(Time{} + run_time), drawn_(generators.size()) {
    require(!nodes.empty(), "faults need nodes");
    for (const RandomFaults& generator : generators) {
      require(!generator.kinds.empty() && generator.every_least > Duration::zero() &&
                  generator.every_greatest >= generator.every_least &&
                  generator.lasts_greatest >= generator.lasts_least,
              "a generator needs fault kinds, a positive interval, and ranges with min <= max");
      generators_.push_back(with_character(decisions, generator));
    }
  }

  // Returns the faults that have not been generated yet.
  // REQUIRES: they begin after `now`.
  std::vector<PlannedFault> draw(Time now) {
    std::vector<PlannedFault> plan;
    for (std::size_t i = 0; i < generators_.size(); ++i) {
      auto [count, at] = drawn_[i];
      while (true) {
        Draw fault(decisions_, nodes_, outages_, generators_[i], ++count);
        const Duration gap = fault.gap();
        at += at + gap > now || fault.has_fixed_gap() ? gap : fault.gap_beyond(now - at);
        if (at >= end_) break;
        std::optional<PlannedFault> planned = fault.fault_at(at, skipped_);
        if (planned) plan.push_back(std::move(*planned));
      }
    }
    return plan;
  }

  std::vector<SkippedFault> take_skipped() { return std::move(skipped_); }

  // Discards the faults that begin after `now`, so that draw() generates them again.
  void forget_after(Time now) {
    std::erase_if(outages_, [now](const Outage& outage) { return outage.begin > now; });
    for (std::size_t i = 0; i < generators_.size(); ++i) {
      auto& [count, at] = drawn_[i];
      while (true) {
        const Time next = at + Draw(decisions_, nodes_, outages_, generators_[i], count + 1).gap();
        if (next > now || next >= end_) break;
        ++count;
        at = next;
      }
    }
  }

 private:
  struct Drawn {
    std::uint64_t count = 0;
    Time last{};
  };

  Decisions& decisions_;
  const Names& nodes_;
  std::vector<RandomFaults> generators_;
  const Time end_;
  std::vector<Drawn> drawn_;  // Per generator, the point from which draw() continues.
  std::vector<Outage> outages_;
  std::vector<SkippedFault> skipped_;
};

}  // namespace

std::vector<PlannedFault> draw_faults(Decisions& decisions, const std::vector<std::string>& nodes,
                                      const std::vector<RandomFaults>& generators,
                                      Duration run_time, std::vector<SkippedFault>* skipped) {
  Generators all(decisions, nodes, generators, run_time);
  std::vector<PlannedFault> plan = all.draw(Time{});
  if (skipped != nullptr) *skipped = all.take_skipped();
  return plan;
}

std::vector<PlannedFault> redraw_faults(Decisions& decisions, const std::vector<std::string>& nodes,
                                        const std::vector<RandomFaults>& generators,
                                        Duration run_time, Time now, std::uint64_t seed) {
  Generators plan(decisions, nodes, generators, run_time);
  plan.draw(Time{});  // Reconstructs the current outages.
  plan.forget_after(now);
  decisions.reseed(seed);
  if (now >= Time{} + run_time) return {};
  return plan.draw(now);
}

}  // namespace ordeal::sim
