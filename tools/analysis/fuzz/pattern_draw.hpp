#pragma once
// Draws single faults and their triggers, for patterns and episodes; see fault_patterns.hpp.

#include <algorithm>
#include <array>
#include <optional>

#include "sim/faults/fault_draw.hpp"
#include "tools/analysis/fuzz/fault_patterns.hpp"

namespace ordeal::tools {

/// The kinds that affect almost any node that they hit, the surest first.
inline constexpr std::array kSureKinds = {"crash", "kill", "isolate", "partition", "pause"};

/// Draws the parameters of one fault. Each parameter is either drawn anew or the same throughout
/// the pattern. Unlike a generator, it lets any number of nodes be unavailable.
class PatternDraw final : public sim::FaultDraw {
 public:
  PatternDraw(const Chooser& pattern, const Chooser& own, const FaultSpace& space,
              const protocols::FuzzFault& form, sim::Target target)
      : shared_(pattern / form.name),
        own_(own),
        space_(space),
        form_(form),
        target_(std::move(target)) {}

  std::size_t choose_index(const std::string& purpose,
                           const std::vector<std::string>& choices) override {
    if (const auto fixed = specified_index(purpose, choices)) return *fixed;
    return chooser(purpose).index(purpose, choices);
  }
  std::optional<std::string> specified(const std::string& purpose) override {
    const auto fixed = form_.choices.find(purpose);
    return fixed != form_.choices.end() ? std::optional(fixed->second) : std::nullopt;
  }
  std::size_t index(const std::string& purpose, std::size_t count) override {
    return chooser(purpose).below(purpose, count);
  }
  sim::Duration duration(const std::string& purpose, sim::Duration least,
                         sim::Duration greatest) override {
    // The scale is drawn first. Delays near a timeout reach more states than those far beyond it.
    const Chooser& choose = chooser(purpose);
    const std::int64_t divisor = choose.number(purpose + "_divisor", {1, 3, 10});
    return choose.between(purpose, least, least + (greatest - least) / divisor);
  }
  const std::vector<std::string>& nodes() const override { return space_.nodes; }
  const std::vector<std::string>& message_types() const override {
    return space_.vocabulary.messages;
  }
  bool require_peer() override { return space_.has_untargeted_peer || require_nodes(2); }
  bool require_nodes(std::size_t count) override {
    return space_.nodes.size() + (form_.targets_clients ? 1 : 0) >= count;
  }
  sim::Target choose_target() override { return target_; }
  std::optional<sim::Target> take_down_one(sim::Unavailability) override { return target_; }
  Split disconnect(std::size_t count) override {
    // Generators cut off only a minority. Halves also test clusters of an even size.
    if (shared_.chance("halves", 50)) count = std::max(count, space_.nodes.size() / 2);
    Split sides{{}, space_.nodes};
    while (sides.chosen.size() < count && !sides.rest.empty()) {
      const std::string purpose = "side/" + std::to_string(sides.chosen.size() + 1);
      sides.chosen.push_back(own_.text(purpose, sides.rest));
      std::erase(sides.rest, sides.chosen.back());
    }
    if (!shared_.chance("divides_clients", 50)) return sides;
    for (const std::string& client : space_.clients) {
      (own_.chance("side/" + client, 40) ? sides.chosen : sides.rest).push_back(client);
    }
    return sides;
  }
  bool uses_triggers() const override { return true; }
  void mark_permanent() override { is_permanent_ = true; }
  bool is_permanent() const { return is_permanent_; }

 private:
  const Chooser& chooser(const std::string& purpose) const {
    return shared_.chance("same/" + purpose, 60) ? shared_ : own_;
  }

  const Chooser shared_;
  const Chooser& own_;
  const FaultSpace& space_;
  const protocols::FuzzFault& form_;
  const sim::Target target_;
  bool is_permanent_ = false;
};

/// Returns an event that a fault may wait for, or nothing if `vocabulary` is empty.
std::optional<sim::Trigger> draw_trigger(const Chooser& choose, const Vocabulary& vocabulary);

/// Removes the faults for which the cluster is too small, as a single node is for a partition.
void remove_unfit_faults(FaultSpace& space);

/// Returns the nodes that `form` may target.
std::vector<std::string> nodes_for(const protocols::FuzzFault& form, const FaultSpace& space);

}  // namespace ordeal::tools
