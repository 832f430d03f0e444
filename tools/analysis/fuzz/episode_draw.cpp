// Draws the short fault schedules of runs that start from a snapshot. A simulated second of real
// servers costs as much as a thousand runs of a model, so an episode has no idle time.

#include "sim/faults/kinds.hpp"
#include "sim/faults/registry.hpp"
#include "tools/analysis/fuzz/pattern_draw.hpp"

namespace ordeal::tools {
namespace {

using protocols::FuzzFault;
using Names = std::vector<std::string>;

class EpisodeDraw {
 public:
  EpisodeDraw(const Chooser& choose, const std::string& name, const FaultSpace& space,
              sim::Time begin, const std::vector<sim::PlannedFault>& earlier)
      : choose_(choose / name),
        name_(name),
        space_(space),
        earlier_(earlier),
        episode_{{}, begin},
        last_start_(begin) {}

  Episode draw() {
    const std::int64_t count = choose_.number("faults", {1, 1, 1, 2, 2, 3, 5});
    for (std::int64_t k = 1; k <= count; ++k) add_fault(std::to_string(k), forms(false));
    // A run whose faults have no effect would be inconclusive.
    if (!is_sure_to_act_) add_fault("sure", forms(true));
    return std::move(episode_);
  }

 private:
  std::vector<const FuzzFault*> forms(bool only_sure) const {
    std::vector<const FuzzFault*> weighted;
    for (const FuzzFault* form : space_.faults) {
      const auto has_kind = [&](const auto& each) { return each.fault->kind() == form->kind; };
      const auto count = std::ranges::count_if(earlier_, has_kind) +
                         std::ranges::count_if(episode_.faults, has_kind);
      if (form->count_max && static_cast<std::size_t>(count) >= *form->count_max) continue;
      if (only_sure && !std::ranges::contains(kSureKinds, form->kind)) continue;
      weighted.insert(weighted.end(), static_cast<std::size_t>(form->weight), form);
    }
    return weighted;
  }

  sim::Target draw_target(const Chooser& own, const FuzzFault& form, bool has_trigger) const {
    using Kind = sim::Target::Kind;
    const Names nodes = nodes_for(form, space_);
    // Damage happens while its node is down, and has no role.
    if (sim::find_fault(form.kind)->leaves_damage)
      return sim::Target::of_node(own.text("node", nodes));
    if (has_trigger && own.chance("targets_trigger_node", 75)) return {Kind::trigger_node, ""};
    const std::string target = own.text("targets", {"role", "role", "role", "node", "node", "all"});
    const bool stops = form.kind == "crash" || form.kind == "kill";
    if (target == "all" && stops && space_.nodes.size() > 1 && space_.may_target_all)
      return {Kind::all, ""};
    Names roles = space_.vocabulary.roles;
    if (target != "role" || roles.empty() || form.count_max)
      return sim::Target::of_node(own.text("node", nodes));
    if (std::ranges::contains(roles, "leader")) roles.insert(roles.end(), 3, "leader");
    return sim::Target::of_role(own.text("role", roles));
  }

  // A fault begins with the previous one, while that is active, or during the recovery from it.
  sim::Time draw_start(const Chooser& own) const {
    const sim::Duration soon = space_.time_scale / own.number("gap_divisor", {4, 20});
    const std::string start = episode_.faults.empty()
                                  ? "after"
                                  : own.text("starts", {"with", "during", "after", "after"});
    if (start == "with") return last_start_;
    if (start == "during") return last_start_ + own.between("gap", {}, episode_.end - last_start_);
    return episode_.end + std::chrono::milliseconds(1) + own.between("gap", {}, soon);
  }

  void add_fault(const std::string& id, const std::vector<const FuzzFault*>& forms) {
    if (forms.empty()) return;
    const Chooser own = choose_ / id;
    Names names;
    for (const FuzzFault* form : forms) names.push_back(form->name);
    const FuzzFault& form = *forms[own.index("form", names)];
    const bool is_damage = sim::find_fault(form.kind)->leaves_damage;
    sim::PlannedFault planned;
    planned.id = name_ + '/' + id;
    planned.at = draw_start(own);
    if (!is_damage && own.chance("has_trigger", 30)) {
      Vocabulary events = space_.vocabulary;
      events.messages.clear();  // Those of TCP are too frequent to mean anything.
      planned.trigger = draw_trigger(own, events);
    }
    if (planned.trigger) planned.trigger_timeout = space_.time_scale / 4;
    const sim::Target target = draw_target(own, form, planned.trigger.has_value());
    PatternDraw draw(choose_, own, space_, form, target);
    planned.fault = sim::find_fault_draw(form.kind)(draw);
    if (!planned.fault) return;
    if (!draw.is_permanent()) planned.lasts = draw_length(own, form);
    const bool may_miss = target.kind == sim::Target::Kind::role && target.name != "leader";
    is_sure_to_act_ |= !may_miss && std::ranges::contains(kSureKinds, form.kind);
    if (is_damage) add_restart(own, target, planned);
    append(planned);
    if (form.kind == "operate") repeat(own, std::move(planned));
  }

  // The effect of a command, such as a compaction, depends on the state that it meets.
  void repeat(const Chooser& own, sim::PlannedFault command) {
    const std::string id = command.id;
    const std::int64_t times = own.number("times", {1, 1, 5});
    for (std::int64_t k = 2; k <= times; ++k) {
      command.id = id + '/' + std::to_string(k);
      *command.at +=
          own.between("gap" + std::to_string(k), space_.time_scale / 20, space_.time_scale / 3);
      append(command);
    }
  }

  // A node that restarts before its peers notice has forgotten what they still rely on. Other
  // faults matter mostly if they outlast a timeout. After a client's timeout, new requests reach a
  // node that has missed what happened meanwhile.
  sim::Duration draw_length(const Chooser& own, const FuzzFault& form) const {
    const bool stops = form.kind == "crash" || form.kind == "kill";
    if (!stops && own.chance("outlasts_clients", form.kind == "pause" ? 50 : 5)) {
      const sim::Duration least = std::max(space_.client_timeout, space_.time_scale);
      return own.between("lasts", least, least * 5 / 4);
    }
    const sim::Duration longest =
        space_.time_scale /
        own.number("length_divisor", stops ? std::vector<std::int64_t>{1, 4, 50, 50}
                                           : std::vector<std::int64_t>{1, 1, 2, 8});
    return own.between("lasts", longest / 2, longest);
  }

  // Damage has an effect only when a restart reads it, and a running server might overwrite it.
  // Most servers read their data only as the leader, so all may restart and elect a new one.
  void add_restart(const Chooser& own, const sim::Target& target, sim::PlannedFault& damage) {
    const bool may_kill = std::ranges::contains(space_.faults, "kill", &FuzzFault::kind);
    const FuzzFault form{"restart",
                         own.text("restart", {"shutdown", may_kill ? "kill" : "shutdown"})};
    const bool restarts_all = space_.may_target_all && own.chance("restarts_all", 60);
    const sim::Target all{sim::Target::Kind::all, ""};
    PatternDraw draw(choose_, own, space_, form, restarts_all ? all : target);
    sim::PlannedFault restart = damage;
    restart.id += "/restart";
    restart.fault = sim::find_fault_draw(form.kind)(draw);
    restart.lasts = space_.time_scale / 10;
    *damage.at += *restart.lasts / 2;
    is_sure_to_act_ = true;
    append(std::move(restart));
  }

  void append(sim::PlannedFault planned) {
    last_start_ = *planned.at;
    const sim::Duration none{};
    episode_.end = std::max(episode_.end, last_start_ + planned.trigger_timeout.value_or(none) +
                                              planned.lasts.value_or(space_.time_scale / 20));
    episode_.faults.push_back(std::move(planned));
  }

  const Chooser choose_;
  const std::string name_;
  const FaultSpace& space_;
  const std::vector<sim::PlannedFault>& earlier_;
  Episode episode_;
  sim::Time last_start_;
  bool is_sure_to_act_ = false;
};

}  // namespace

Episode draw_episode(const Chooser& choose, const std::string& name, FaultSpace space,
                     sim::Time begin, const std::vector<sim::PlannedFault>& earlier) {
  remove_unfit_faults(space);
  return EpisodeDraw(choose, name, space, begin, earlier).draw();
}

}  // namespace ordeal::tools
