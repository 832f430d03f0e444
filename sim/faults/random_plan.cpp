#include "sim/faults/random_plan.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <utility>

#include "sim/faults/registry.hpp"
#include "sim/faults/swarm.hpp"

namespace ordeal::sim {
namespace {

using Names = std::vector<std::string>;
using Outage = FaultGenerators::Outage;

std::string kind_of(const NodeLayout& layout, const std::string& node) {
  const auto found = layout.kind_of.find(node);
  return found == layout.kind_of.end() ? "" : found->second;
}

// Returns the number of `nodes` that are the same kind of machine as `node`.
std::size_t count_of_kind(const NodeLayout& layout, const Names& nodes, const std::string& node) {
  if (layout.kind_of.empty()) return nodes.size();
  const std::string kind = kind_of(layout, node);
  return static_cast<std::size_t>(std::ranges::count_if(
      nodes, [&](const std::string& other) { return kind_of(layout, other) == kind; }));
}

// Returns the machines that `generator` chooses from.
Names targets_of(const RandomFaults& generator, const Names& all_nodes, const NodeLayout& layout) {
  const Names& candidates = generator.among.empty() ? all_nodes : generator.among;
  if (!generator.minority_down || !generator.among.empty()) return candidates;
  Names targets;
  for (const std::string& node : candidates) {
    if (count_of_kind(layout, candidates, node) >= 3) targets.push_back(node);
  }
  return targets.empty() ? candidates : targets;
}

// Generates the k-th fault of one generator.
class Draw final : public FaultDraw {
 public:
  Draw(Decisions& decisions, const Names& nodes, const Names& cluster, const NodeLayout& layout,
       std::vector<Outage>& outages, const RandomFaults& generator, std::size_t position,
       std::uint64_t k)
      : decisions_(decisions),
        nodes_(nodes),
        cluster_(cluster),
        layout_(layout),
        outages_(outages),
        generator_(generator),
        position_(position),
        id_(generator.id + "/" + std::to_string(k)),
        name_("faults/" + id_),
        is_first_(k == 1) {}

  Duration gap() {
    if (has_fixed_gap()) return *generator_.first;
    return duration("gap", generator_.every_min, generator_.every_max);
  }
  bool has_fixed_gap() const { return is_first_ && generator_.first.has_value(); }
  // Returns a gap conditioned on being longer than `passed`.
  Duration gap_beyond(Duration passed) {
    return duration("gap/beyond", passed + Duration{1}, generator_.every_max);
  }

  // Returns the fault. If it has no allowed target, adds it to `skipped` and returns nothing.
  // Before choosing a target, calls `need_outages` with the time until which the outages must be
  // known.
  std::optional<PlannedFault> fault_at(Time at, std::vector<SkippedFault>& skipped,
                                       const std::function<void(Time)>& need_outages) {
    begin_ = at;
    const std::string kind = choose("kind", generator_.kinds);
    lasts_ = duration("lasts", generator_.lasts_min, generator_.lasts_max);
    PlannedFault planned;
    if (!generator_.triggers.empty()) {
      planned.trigger = choose_trigger();
      planned.trigger_timeout = trigger_timeout_ = generator_.every_max;
      targets_trigger_node_ = generator_.among.empty() && !targets_domains();
    }
    planned.id = id_;
    planned.at = at;
    planned.is_drawn = true;
    planned.drawn_as = kind;
    if (lasts_ > Duration::zero()) planned.lasts = lasts_;
    need_outages(latest_end());
    planned.fault = generator_.repeated ? generator_.repeated : make(kind);
    if (!planned.fault) {
      using enum SkippedFault::Reason;
      const bool is_hopeless = std::ranges::none_of(
          nodes_, [this](const std::string& node) { return out_max(node) != 0; });
      const auto limit = is_hopeless ? no_minority : too_many_down;
      SkippedFault omitted{generator_.id, kind, has_too_few_nodes_ ? too_few_nodes : limit};
      if (!std::ranges::contains(skipped, omitted)) skipped.push_back(std::move(omitted));
      return std::nullopt;
    }
    if (planned.trigger) planned.trigger->node = victim_;
    return planned;
  }

 private:
  // Decisions
  std::size_t choose_index(const std::string& purpose, const Names& choices) override {
    const std::string name = name_ + "/" + purpose;
    return decisions_.choice(Name::parse(name), choices, name);
  }
  std::size_t index(const std::string& purpose, std::size_t count) override {
    const std::string name = name_ + "/" + purpose;
    return decisions_.index(Name::parse(name), count, [&] { return name; });
  }
  Duration duration(const std::string& purpose, Duration least, Duration greatest) override {
    const std::string name = name_ + "/" + purpose;
    return decisions_.duration(Name::parse(name), Distribution::uniform(least, greatest),
                               [&] { return name; });
  }

  Trigger choose_trigger() {
    Names texts;
    for (const Trigger& trigger : generator_.triggers) {
      const auto [key, value] = trigger_fields(trigger).front();
      texts.push_back(key + " " + value);
    }
    const std::string name = name_ + "/moment";
    return generator_.triggers[decisions_.choice(Name::parse(name), texts, name)];
  }

  // Choosing the nodes to make unavailable
  Time latest_end() const { return begin_ + trigger_timeout_ + lasts_; }
  bool overlaps(const Outage& outage) const {
    return outage.end > begin_ && outage.begin < latest_end() && outage.generator <= position_;
  }
  // Returns the nodes of which a majority must stay available. One or two targets have no minority
  // of their own, so the cluster's applies, unless one of them is a client.
  const Names& counted_nodes() const {
    const auto is_member = [&](const auto& node) { return std::ranges::contains(cluster_, node); };
    const bool has_no_minority = generator_.minority_down && nodes_.size() < 3;
    return has_no_minority && std::ranges::all_of(nodes_, is_member) ? cluster_ : nodes_;
  }
  // Returns the number of nodes of the same kind as `node` that may be unavailable at once.
  std::size_t out_max(const std::string& node) const {
    return generator_.minority_down ? (count_of_kind(layout_, counted_nodes(), node) - 1) / 2
                                    : nodes_.size();
  }
  // Returns true if the kind of `node` stays within its limit when `victims` become unavailable. An
  // outage of a node that is not yet known counts against every kind.
  bool is_within_limit(const std::string& node, Names victims) const {
    std::size_t unknown = 0;
    for (const Outage& outage : outages_) {
      if (!overlaps(outage)) continue;
      if (outage.node.empty()) ++unknown;
      victims.push_back(outage.node);
    }
    Names out;
    for (const std::string& other : counted_nodes()) {
      if (std::ranges::contains(victims, other)) out.push_back(other);
    }
    return count_of_kind(layout_, out, node) + unknown <= out_max(node);
  }
  bool is_stopped(const std::string& node) const {
    return std::ranges::any_of(outages_, [&](const Outage& outage) {
      return overlaps(outage) && outage.is_stopped && outage.node == node;
    });
  }
  bool can_take_down(const Names& victims, bool stops) const {
    return std::ranges::all_of(victims, [&](const std::string& node) {
      if (stops && is_stopped(node)) return false;
      return !std::ranges::contains(nodes_, node) || is_within_limit(node, victims);
    });
  }
  bool is_allowed(std::size_t node, const std::vector<std::size_t>& chosen, bool stops) const {
    if (std::ranges::contains(chosen, node) || (stops && is_stopped(nodes_[node]))) return false;
    Names victims = {nodes_[node]};
    for (const std::size_t other : chosen) victims.push_back(nodes_[other]);
    return is_within_limit(nodes_[node], std::move(victims));
  }
  // Returns true if any one node of another kind than `node` may become unavailable.
  bool other_kinds_tolerate_a_failure(const std::string& node) const {
    return std::ranges::all_of(nodes_, [&](const std::string& other) {
      return kind_of(layout_, other) == kind_of(layout_, node) || is_within_limit(other, {other});
    });
  }
  // Chooses up to `count` distinct nodes and records their outages. Returns their indices in
  // ascending order.
  std::vector<std::size_t> take_down(std::size_t count, bool stops) {
    std::vector<std::size_t> chosen;
    for (std::size_t i = 0; i < count; ++i) {
      const std::string purpose = count == 1 ? "target" : "target/" + std::to_string(i + 1);
      const std::size_t drawn = choose_index(purpose, nodes_);
      for (std::size_t step = 0; step < nodes_.size(); ++step) {
        const std::size_t node = (drawn + step) % nodes_.size();
        if (!is_allowed(node, chosen, stops)) continue;
        chosen.push_back(node);
        break;
      }
    }
    for (const std::size_t node : chosen) {
      outages_.push_back({nodes_[node], begin_, latest_end(), stops, position_});
      victim_ = nodes_[node];
    }
    std::sort(chosen.begin(), chosen.end());
    return chosen;
  }
  std::optional<Target> take_down_one(Unavailability how) override {
    const bool stops = how == Unavailability::stopped;
    if (targets_trigger_node_) return take_down_trigger_node(stops);
    if (targets_domains()) {
      const std::optional<std::string> domain = take_down_domain(stops);
      return domain ? std::optional(domain_target(*domain)) : std::nullopt;
    }
    const std::vector<std::size_t> chosen = take_down(1, stops);
    if (chosen.empty()) return std::nullopt;
    return Target::of_node(victim_);
  }
  // The triggering node is not known in advance, so count it as one more unavailable node.
  std::optional<Target> take_down_trigger_node(bool stops) {
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
      if (!is_allowed(node, {}, stops) || !other_kinds_tolerate_a_failure(nodes_[node])) continue;
      outages_.push_back({"", begin_, latest_end(), stops, position_});
      return Target{Target::Kind::trigger_node, ""};
    }
    return std::nullopt;
  }
  Target choose_target() override {
    if (targets_trigger_node_) return {Target::Kind::trigger_node, ""};
    if (targets_domains()) return domain_target(choose("target", domain_names()));
    victim_ = nodes_[choose_index("target", nodes_)];
    return Target::of_node(victim_);
  }
  Split disconnect(std::size_t count) override {
    if (targets_domains()) return disconnect_domain();
    const std::vector<std::size_t> chosen = take_down(count, false);
    Split sides;
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      const bool is_chosen = std::find(chosen.begin(), chosen.end(), i) != chosen.end();
      (is_chosen ? sides.chosen : sides.rest).push_back(nodes_[i]);
    }
    if (nodes_.size() == 1) sides.rest = peers_of_only_target();
    return sides;
  }
  // A cut divides the targets. A single target is cut off from the rest of the cluster instead.
  Names peers_of_only_target() const {
    Names peers = cluster_;
    std::erase(peers, nodes_.front());
    return peers;
  }

  // Zones and racks as targets
  bool targets_domains() const { return generator_.unit != RandomFaults::Unit::node; }
  const std::map<std::string, Names>& domains() const {
    return generator_.unit == RandomFaults::Unit::zone ? layout_.zones : layout_.racks;
  }
  Names domain_names() const {
    Names names;
    for (const auto& entry : domains()) names.push_back(entry.first);
    return names;
  }
  Target domain_target(const std::string& domain) const {
    Target target{Target::Kind::all, ""};
    (generator_.unit == RandomFaults::Unit::zone ? target.zone : target.rack) = domain;
    return target;
  }
  // Chooses a zone or rack and records the outages of its nodes. Returns its name.
  std::optional<std::string> take_down_domain(bool stops) {
    const Names names = domain_names();
    const std::size_t drawn = choose_index("target", names);
    for (std::size_t step = 0; step < names.size(); ++step) {
      const std::string& name = names[(drawn + step) % names.size()];
      if (!can_take_down(domains().at(name), stops)) continue;
      for (const std::string& node : domains().at(name)) {
        outages_.push_back({node, begin_, latest_end(), stops, position_});
      }
      return name;
    }
    return std::nullopt;
  }
  Split disconnect_domain() {
    Split sides{{}, nodes_};
    if (const auto domain = take_down_domain(false)) sides.chosen = domains().at(*domain);
    for (const std::string& node : sides.chosen) std::erase(sides.rest, node);
    return sides;
  }

  const Names& nodes() const override { return nodes_; }
  bool require_peer() override { return generator_.has_untargeted_peer || require_nodes(2); }
  bool require_nodes(std::size_t count) override {
    // The rest of the cluster counts as the second side of a cut.
    const bool has_other_side = nodes_.size() == 1 && !peers_of_only_target().empty();
    has_too_few_nodes_ = nodes_.size() + (has_other_side ? 1 : 0) < count;
    return !has_too_few_nodes_;
  }
  bool uses_triggers() const override { return generator_.uses_triggers; }
  const Names& message_types() const override { return generator_.messages; }

  FaultPointer make(const std::string& kind) {
    const DrawFault draw = find_fault_draw(kind);
    require(draw != nullptr, "a generator may draw only registered fault kinds");
    return draw(*this);
  }

  Decisions& decisions_;
  const Names& nodes_;    // The possible targets.
  const Names& cluster_;  // All nodes, without the clients.
  const NodeLayout& layout_;
  std::vector<Outage>& outages_;
  const RandomFaults& generator_;
  std::size_t position_;  // The generator's index among all generators.
  std::string id_;
  std::string name_;
  bool is_first_;
  bool has_too_few_nodes_ = false;
  Time begin_{};
  Duration lasts_{};
  Duration trigger_timeout_{};  // Maximum wait for the trigger.
  bool targets_trigger_node_ = false;
  std::string victim_;  // One of the targets, or empty if none is named.
};

}  // namespace

FaultGenerators::FaultGenerators(Decisions& decisions, const Names& nodes,
                                 const std::vector<RandomFaults>& generators, Duration run_time,
                                 NodeLayout layout)
    : decisions_(decisions), nodes_(nodes), layout_(std::move(layout)), end_(Time{} + run_time) {
  require(!nodes.empty(), "faults need nodes");
  generators_.reserve(generators.size());
  for (const RandomFaults& generator : generators) {
    require(!generator.kinds.empty() && generator.every_min > Duration::zero() &&
                generator.every_max >= generator.every_min &&
                generator.lasts_max >= generator.lasts_min,
            "a generator needs fault kinds, a positive interval, and ranges with min <= max");
    generators_.push_back(
        {specialize_for_run(decisions, generator), targets_of(generator, nodes_, layout_)});
  }
}

std::vector<std::vector<PlannedFault>> FaultGenerators::draw(Time now, Time until) {
  std::vector<std::vector<PlannedFault>> faults(generators_.size());
  if (now >= end_) return faults;
  discard_past(now);
  for (std::size_t position = 0; position < generators_.size(); ++position) {
    extend(position, until);
    for (auto& [at, fault] : generators_[position].upcoming) {
      if (at > until) break;
      if (fault) faults[position].push_back(*std::exchange(fault, std::nullopt));
    }
  }
  return faults;
}

// Draws the faults of one generator that begin up to and including `until`. A fault must respect
// the outages that earlier generators cause at any time during it, so those are drawn further
// ahead.
void FaultGenerators::extend(std::size_t position, Time until) {
  const auto extend_earlier = [&](Time end) {
    for (std::size_t earlier = 0; earlier < position; ++earlier) extend(earlier, end);
  };
  auto& [options, targets, past_count, past_at, upcoming, next_at] = generators_[position];
  while (!next_at || (*next_at <= until && *next_at < end_)) {
    Draw fault(decisions_, targets, nodes_, layout_, outages_, options, position,
               past_count + upcoming.size() + 1);
    if (!next_at) {
      const Time last = upcoming.empty() ? past_at : upcoming.back().at;
      next_at = last + fault.gap();
      if (*next_at <= forgotten_after_ && !fault.has_fixed_gap()) {
        next_at = last + fault.gap_beyond(forgotten_after_ - last);
      }
      if (*next_at > until || *next_at >= end_) return;
    }
    upcoming.push_back({*next_at, fault.fault_at(*next_at, skipped_, extend_earlier)});
    next_at.reset();
  }
}

void FaultGenerators::discard_past(Time now) {
  std::erase_if(outages_, [now](const Outage& outage) { return outage.end <= now; });
  for (Generator& generator : generators_) {
    while (!generator.upcoming.empty() && generator.upcoming.front().at <= now) {
      ++generator.past_count;
      generator.past_at = generator.upcoming.front().at;
      generator.upcoming.pop_front();
    }
  }
}

void FaultGenerators::forget_after(Time now) {
  discard_past(now);
  forgotten_after_ = now;
  std::erase_if(outages_, [now](const Outage& outage) { return outage.begin > now; });
  for (Outage& outage : outages_) outage.generator = 0;
  for (Generator& generator : generators_) {
    generator.upcoming.clear();
    generator.next_at.reset();
  }
}

std::vector<PlannedFault> draw_faults(Decisions& decisions, const std::vector<std::string>& nodes,
                                      const std::vector<RandomFaults>& generators,
                                      Duration run_time) {
  std::vector<PlannedFault> plan;
  FaultGenerators all(decisions, nodes, generators, run_time);
  for (std::vector<PlannedFault>& faults : all.draw(Time{}, kEndOfTime)) {
    std::ranges::move(faults, std::back_inserter(plan));
  }
  return plan;
}

}  // namespace ordeal::sim
