#include "sim/faults/clock_fault.hpp"

#include <algorithm>

#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {
namespace {

class ActiveClockFault final : public ActiveFault {
 public:
  ActiveClockFault(std::vector<NodeId> victims, std::int64_t drift_ppm, Duration step)
      : victims_(std::move(victims)), drift_ppm_(drift_ppm), step_(step) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& context) override {
    for (const NodeId victim : victims_) {
      added_.push_back(add_drift(context, victim, drift_ppm_));
      if (step_ != Duration::zero()) context.world().step_wall(victim, step_);
    }
    reads_before_ = wall_reads(context);
  }
  void end(FaultContext& context) override {
    for (std::size_t i = 0; i < victims_.size(); ++i) add_drift(context, victims_[i], -added_[i]);
  }
  bool lasts() const override { return drift_ppm_ != 0; }
  // A drift changes every timer. A step is visible only to code that reads the wall clock.
  bool has_acted(const FaultContext& context) const override {
    return drift_ppm_ != 0 || wall_reads(context) > reads_before_;
  }

 private:
  std::uint64_t wall_reads(const FaultContext& context) const {
    std::uint64_t reads = 0;
    for (const NodeId victim : victims_) reads += context.world().node(victim).clock().wall_reads();
    return reads;
  }

  // Adds `ppm` to the node's drift and returns the amount actually added after clamping.
  static std::int64_t add_drift(FaultContext& context, NodeId node, std::int64_t ppm) {
    const std::int64_t before = context.world().node(node).clock().drift_ppm();
    const std::int64_t after = std::clamp(before + ppm, -Clock::kDriftMaxPpm, Clock::kDriftMaxPpm);
    context.world().set_drift(node, after);
    return after - before;
  }

  std::vector<NodeId> victims_;
  std::int64_t drift_ppm_;
  Duration step_;
  std::vector<std::int64_t> added_;
  std::uint64_t reads_before_ = 0;
};

}  // namespace

FaultFields ClockFault::fields() const {
  FaultFields fields = {{"clock", target_text(target_)}};
  if (drift_ppm_ != 0) fields.push_back({"drift", std::to_string(drift_ppm_) + "ppm"});
  if (step_ != Duration::zero()) fields.push_back({"step", duration_text(step_)});
  return fields;
}

std::unique_ptr<ActiveFault> ClockFault::prepare(FaultContext& context, const std::string& name,
                                                 std::string& text) const {
  std::vector<NodeId> victims = context.resolve(target_, name);
  if (victims.empty()) {
    text = "clock of " + target_phrase(target_) + ": no matching node";
    return nullptr;
  }
  text = "clock of " + context.text(victims);
  if (drift_ppm_ != 0) text += " drifts by " + std::to_string(drift_ppm_) + " ppm";
  if (step_ != Duration::zero()) text += " jumps by " + duration_text(step_);
  return std::make_unique<ActiveClockFault>(std::move(victims), drift_ppm_, step_);
}

namespace {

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
    return std::make_shared<ClockFault>(target, 0, back ? -step : step);
  }
  // Drift rates range from a poor quartz crystal to a badly broken clock.
  constexpr std::int64_t kPpm[] = {100, 1'000, 10'000, 100'000};
  const std::int64_t drift = kPpm[draw.choose_index("drift", {"100", "1000", "10000", "100000"})];
  return std::make_shared<ClockFault>(target, back ? -drift : drift, Duration{});
}

}  // namespace

FaultSpec clock_spec() {
  return {
      .kind = "clock",
      .about = "makes a clock drift or jump",
      .example = "clock: n1, drift: 200ppm, step: -5s, for: 5s",
      .options = {{.key = "drift", .type = ParameterType::drift},
                  {.key = "step", .type = ParameterType::offset}},
      .validate = validate_clock_fault,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<ClockFault>(
            arguments.value<Target>(), arguments.option<std::int64_t>("drift").value_or(0),
            arguments.option<Duration>("step").value_or(Duration{}));
      },
      .draw = draw_clock_fault,
      .facility = Facility::clock,
      .idle_reason = IdleReason::clock_not_read,
      .substitute = Substitute::clock_step,
  };
}

}  // namespace ordeal::sim
