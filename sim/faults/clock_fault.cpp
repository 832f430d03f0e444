#include <algorithm>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

// Adds `ppm` to the node's drift and returns the amount actually added after clamping.
std::int64_t add_drift(World& world, NodeId node, std::int64_t ppm) {
  const std::int64_t before = world.node(node).clock().drift_ppm();
  const std::int64_t after = std::clamp(before + ppm, -Clock::kDriftMaxPpm, Clock::kDriftMaxPpm);
  world.set_drift(node, after);
  return after - before;
}

ActiveFault adjust_clocks(World& world, const std::vector<NodeId>& victims, std::int64_t drift_ppm,
                          Duration step) {
  std::vector<std::int64_t> added;
  for (const NodeId victim : victims) {
    added.push_back(add_drift(world, victim, drift_ppm));
    if (step != Duration::zero()) world.step_wall(victim, step);
  }
  // A drift changes every timer. A step is visible only to code that reads the wall clock.
  if (drift_ppm != 0) {
    return {.heal = [=, &world] {
      for (std::size_t i = 0; i < victims.size(); ++i) add_drift(world, victims[i], -added[i]);
    }};
  }
  const auto wall_reads = [=, &world] {
    std::uint64_t reads = 0;
    for (const NodeId victim : victims) reads += world.node(victim).clock().wall_reads();
    return reads;
  };
  return {.has_acted = [=, before = wall_reads()] { return wall_reads() > before; }};
}

std::optional<FaultDiagnostic> validate_clock_fault(const FaultArguments& arguments) {
  if (arguments.option<std::int64_t>("drift").value_or(0) != 0) return std::nullopt;
  if (arguments.option<Duration>("step").value_or(Duration{}) == Duration::zero()) {
    return FaultDiagnostic{FaultDiagnostic::Kind::no_effect,
                           "a clock fault needs a drift or a step",
                           "for example {at: 5s, clock: n1, drift: 200ppm, for: 5s}"};
  }
  if (!arguments.has_duration) return std::nullopt;
  return FaultDiagnostic{FaultDiagnostic::Kind::unused_duration,
                         "a clock step is permanent: \"for\" applies only to a drift"};
}

FaultPointer draw_clock_fault(FaultDraw& draw) {
  const Target target = draw.choose_target();
  const bool back = draw.choose("direction", {"forward", "back"}) == "back";
  if (draw.choose("clock", {"drift", "step"}) == "step") {
    const Duration step =
        draw.duration("step", std::chrono::milliseconds(1), std::chrono::seconds(10));
    draw.mark_permanent();
    return clock_fault(target, 0, back ? -step : step);
  }
  // Drift rates range from a poor quartz crystal to a badly broken clock.
  constexpr std::int64_t kPpm[] = {100, 1'000, 10'000, 100'000};
  const std::int64_t drift = kPpm[draw.choose_index("drift", {"100", "1000", "10000", "100000"})];
  return clock_fault(target, back ? -drift : drift, Duration{});
}

}  // namespace

FaultPointer clock_fault(Target target, std::int64_t drift_ppm, Duration step) {
  FaultFields fields = {{"clock", target_text(target)}};
  if (drift_ppm != 0) fields.push_back({"drift", std::to_string(drift_ppm) + "ppm"});
  if (step != Duration::zero()) fields.push_back({"step", duration_text(step)});
  const auto prepare = [=](const FaultContext& context, const std::string& name) -> PreparedFault {
    const std::vector<NodeId> victims = context.resolve(target, name);
    if (victims.empty()) return {"clock of " + target_phrase(target) + ": no matching node"};
    std::string text = "clock of " + context.text(victims);
    if (drift_ppm != 0) text += " drifts by " + std::to_string(drift_ppm) + " ppm";
    const auto with_step = [&](Duration shown) {
      return step == Duration::zero() ? text : text + " jumps by " + duration_text(shown);
    };
    return {.text = with_step(step),
            .victims = {victims, {}},
            .inject = [=](World& world) { return adjust_clocks(world, victims, drift_ppm, step); },
            .rounded_text = with_step(rounded_for_reports(step))};
  };
  return make_fault(fields, prepare, retarget_with(&clock_fault, target, drift_ppm, step));
}

FaultSpec clock_spec() {
  return {
      .kind = "clock",
      .about = "makes a clock drift or jump",
      .example = "clock: n1, drift: 200ppm, step: -5s, for: 5s",
      .options = {{.key = "drift", .type = ParameterType::drift},
                  {.key = "step", .type = ParameterType::offset}},
      .validate = validate_clock_fault,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return clock_fault(arguments.value<Target>(),
                           arguments.option<std::int64_t>("drift").value_or(0),
                           arguments.option<Duration>("step").value_or(Duration{}));
      },
      .draw = draw_clock_fault,
      .facility = Facility::clock,
      .idle_reason = IdleReason::clock_not_read,
      .substitute = Substitute::clock_step,
  };
}

}  // namespace ordeal::sim
