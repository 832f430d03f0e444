#include "tools/analysis/fuzz/fault_patterns.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "sim/faults/kinds.hpp"
#include "sim/faults/registry.hpp"
#include "tools/analysis/fuzz/pattern_draw.hpp"

namespace ordeal::tools {
namespace {

using protocols::FuzzFault;
using Names = std::vector<std::string>;

constexpr std::size_t kFaultsPerPatternMax = 40;

// The faults of a run so far, and how many of each form it has.
struct Plan {
  std::vector<sim::PlannedFault> faults;
  std::map<const FuzzFault*, std::size_t> counts;
  bool is_sure_to_act = false;  // Some fault needs no trigger, role or particular message.
};

class Pattern {
 public:
  Pattern(const Chooser& choose, std::string id, const FaultSpace& space, Plan& plan)
      : choose_(choose / id), id_(std::move(id)), space_(space), plan_(plan) {}

  void draw() {
    draw_forms();
    const sim::Duration scale = space_.time_scale;
    std::vector<sim::Duration> gaps = {scale / 4, scale / 8, scale / 8};
    if (!space_.is_gentle)
      gaps.insert(gaps.end(), {scale / 20, scale / 20, scale / 50, scale / 125});
    gap_ = choose_.duration("gap", gaps);
    std::vector<sim::Duration> spans = {scale / 1000, scale / 100, scale / 25,    scale / 10,
                                        scale / 5,    scale / 5,   scale * 3 / 8, scale};
    // A node that restarts before its peers notice has forgotten what they still rely on.
    if (forms_.front()->kind == "crash") spans.insert(spans.end(), 4, scale / 250);
    lasts_max_ = choose_.duration("lasts", spans);
    // A cluster that is down all the time reaches few states.
    gap_ = std::max(gap_, lasts_max_ * choose_.number("gap_percent", {25, 50, 100, 100}) / 100);
    targets_ =
        choose_.text("targets", {"any", "any", "any", "role", "role", "role", "one", "several"});
    const sim::Duration start = choose_.chance("starts_late", 30)
                                    ? choose_.between("start", {}, space_.run_time * 3 / 4)
                                    : sim::Duration{};
    const std::string timing =
        choose_.text("timing", {"times", "times", "triggers", "one_trigger", "chain", "chain"});
    if (timing != "times") trigger_ = draw_trigger(choose_, space_.vocabulary);
    if (trigger_) targets_trigger_node_ = choose_.chance("targets_trigger_node", 75);
    if (trigger_ && timing == "chain") return draw_chain(start);
    draw_series(start, timing == "triggers");
  }

  // Adds one fault of `form` to the second half of the run.
  void draw_single(const FuzzFault& form) {
    lasts_max_ = space_.time_scale / 10;
    sim::PlannedFault planned;
    planned.id = id_ + "/1";
    planned.at = sim::Time{choose_.between("at", space_.run_time / 2, space_.run_time * 4 / 5)};
    add_form(choose_, choose_, form, std::move(planned));
  }

 private:
  void draw_forms() {
    Names names;
    std::vector<const FuzzFault*> forms;
    for (const FuzzFault* form : space_.faults) {
      names.insert(names.end(), static_cast<std::size_t>(form->weight), form->name);
      forms.insert(forms.end(), static_cast<std::size_t>(form->weight), form);
    }
    const std::int64_t count = choose_.number("forms", {1, 1, 2, 2, 3, 8});
    for (std::int64_t i = 1; i <= count; ++i) {
      forms_.push_back(forms[choose_.index("form/" + std::to_string(i), names)]);
      form_names_.push_back(forms_.back()->name);
    }
    are_combined_ = (count == 2 || count == 3) && choose_.chance("combines_forms", 50);
  }

  // Adds faults at random times. A fault with a trigger waits for it, but only for a while.
  void draw_series(sim::Duration at, bool varies_trigger) {
    for (std::size_t k = 1; k <= kFaultsPerPatternMax; ++k) {
      const Chooser own = choose_ / std::to_string(k);
      at += own.between("gap", {}, 2 * gap_);
      if (at >= space_.run_time) return;
      sim::PlannedFault planned;
      planned.at = sim::Time{at};
      planned.trigger = varies_trigger ? draw_trigger(own, space_.vocabulary) : trigger_;
      if (planned.trigger) planned.trigger_timeout = 2 * gap_;
      add(own, k, std::move(planned));
    }
  }

  // Adds faults at successive occurrences of one event, such as each election. Every fault then
  // hits the recovery from the previous one, however long that recovery takes.
  void draw_chain(sim::Duration start) {
    const auto length =
        static_cast<std::size_t>(space_.is_gentle ? choose_.number("length", {1, 3})
                                                  : choose_.number("length", {3, 10, 30}));
    const auto stride = static_cast<std::size_t>(choose_.number("stride", {1, 2, 2, 4, 16}));
    std::uint64_t count = 0;
    for (std::size_t k = 1; k <= length; ++k) {
      const Chooser own = choose_ / std::to_string(k);
      count += 1 + own.below("skips", stride);
      sim::PlannedFault planned;
      planned.at = sim::Time{start};
      planned.trigger = trigger_;
      planned.trigger->count = count;
      add(own, k, std::move(planned));
    }
  }

  sim::Target draw_target(const Chooser& own, const FuzzFault& form) const {
    using Kind = sim::Target::Kind;
    if (form.targets_clients) return sim::Target::of_node(own.text("client", space_.clients));
    if (targets_trigger_node_) return {Kind::trigger_node, ""};
    if (targets_ == "role" && !space_.vocabulary.roles.empty()) {
      Names roles = space_.vocabulary.roles;
      if (std::ranges::contains(roles, "leader")) roles.insert(roles.end(), 3, "leader");
      return sim::Target::of_role(choose_.text("target_role", roles));
    }
    if (!space_.domains.empty() && !form.count_max && choose_.chance("targets_domains", 50)) {
      return space_.domains[own.below("domain", space_.domains.size())];
    }
    if (targets_ == "several" && !form.count_max && space_.may_target_all &&
        own.chance("several", 50)) {
      const bool is_all = space_.nodes.size() < 5 || own.chance("all", 50);
      return {is_all ? Kind::all : Kind::minority, ""};
    }
    return sim::Target::of_node(
        (targets_ == "one" ? choose_ : own).text("node", nodes_for(form, space_)));
  }

  // Adds one of the pattern's forms, or all of them at the same time and on the same node.
  void add(const Chooser& own, std::size_t k, sim::PlannedFault planned) {
    planned.id = id_ + '/' + std::to_string(k);
    if (!are_combined_) {
      const std::size_t form = forms_.size() == 1 ? 0 : own.index("form", form_names_);
      return add_form(own, own, *forms_[form], std::move(planned));
    }
    for (std::size_t i = 0; i < forms_.size(); ++i) {
      const std::string letter(1, static_cast<char>('a' + i));
      sim::PlannedFault part = planned;
      part.id += letter;
      add_form(own, own / letter, *forms_[i], std::move(part));
    }
  }

  void add_form(const Chooser& common, const Chooser& own, const FuzzFault& form,
                sim::PlannedFault planned) {
    if (form.count_max && plan_.counts[&form] >= *form.count_max) return;
    const auto is_damage = [](const auto& each) { return each.fault->kind() == "bit_flip"; };
    if (form.choices.contains("file") && std::ranges::any_of(plan_.faults, is_damage)) return;
    sim::Target target = draw_target(common, form);
    if (sim::find_fault(form.kind)->leaves_damage) {
      target = sim::Target::of_node(own.text("damaged", space_.nodes));
      planned.trigger.reset();
      planned.trigger_timeout = {};
      add_restarts(own, target, planned);
    }
    if (form.targets_clients && planned.trigger) planned.trigger->node = target.name;
    PatternDraw draw(choose_, own, space_, form, target);
    planned.fault = sim::find_fault_draw(form.kind)(draw);
    if (!planned.fault) return;
    if (!draw.is_permanent()) planned.lasts = own.between("lasts", lasts_max_ / 5, lasts_max_);
    ++plan_.counts[&form];
    plan_.is_sure_to_act |= !planned.trigger && target.kind != sim::Target::Kind::role &&
                            std::ranges::contains(kSureKinds, form.kind);
    plan_.faults.push_back(std::move(planned));
  }

  // Damage has an effect only when a restart reads it. Further crashes then hit the repair.
  void add_restarts(const Chooser& own, const sim::Target& target,
                    const sim::PlannedFault& damage) {
    const bool tolerates_crashes = std::ranges::any_of(space_.faults, [](const FuzzFault* form) {
      return form->kind == "crash" && !form->targets_clients && !form->count_max;
    });
    const std::int64_t count = tolerates_crashes ? own.number("restarts", {1, 1, 2, 4}) : 0;
    const sim::Duration pause = space_.time_scale / own.number("restart_pace", {1000, 300, 30});
    sim::Time at = *damage.at + std::chrono::microseconds(100);
    for (std::int64_t k = 1; k <= count && at < sim::Time{space_.run_time}; ++k) {
      const Chooser each = own / ("restart" + std::to_string(k));
      sim::PlannedFault& crash = plan_.faults.emplace_back();
      crash.id = damage.id + "/restart" + std::to_string(k);
      crash.at = at;
      crash.lasts = each.between("lasts", {}, space_.time_scale / 20);
      crash.fault = sim::crash_fault(target, sim::UnsyncedWrites::random);
      at += *crash.lasts + each.between("runs", {}, pause);
    }
  }

  const Chooser choose_;
  const std::string id_;
  const FaultSpace& space_;
  Plan& plan_;
  std::vector<const FuzzFault*> forms_;
  Names form_names_;
  bool are_combined_ = false;
  sim::Duration gap_{};  // the mean time between two faults
  sim::Duration lasts_max_{};
  std::string targets_;
  std::optional<sim::Trigger> trigger_;
  bool targets_trigger_node_ = false;
};

}  // namespace

std::vector<sim::PlannedFault> draw_fault_patterns(const Chooser& choose, FaultSpace space) {
  remove_unfit_faults(space);
  if (space.faults.empty()) return {};
  // Some bugs, such as undetected deadlocks, show only in a run without faults.
  const std::int64_t count =
      space.is_gentle ? choose.number("patterns", {1, 1, 2, 2, 3})
                      : choose.number("patterns", {0, 1, 1, 2, 2, 2, 2, 2, 3, 3, 3, 3, 3, 4, 4, 5});
  Plan plan;
  for (std::int64_t i = 1; i <= count; ++i) {
    Pattern(choose, 'f' + std::to_string(i), space, plan).draw();
  }
  // A run whose triggers never fire would be inconclusive.
  for (const char* kind : kSureKinds) {
    const auto form = std::ranges::find_if(space.faults, [&](const FuzzFault* each) {
      return each->kind == kind && !each->targets_clients && !each->count_max;
    });
    if (plan.faults.empty() || plan.is_sure_to_act || form == space.faults.end()) continue;
    Pattern(choose, "sure", space, plan).draw_single(**form);
    break;
  }
  return std::move(plan.faults);
}

}  // namespace ordeal::tools
