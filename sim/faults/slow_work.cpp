#include "sim/faults/slow_work.hpp"

#include <algorithm>

#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {
namespace {

constexpr std::int64_t kWorkFactorMax = 1000;

class ActiveSlowWork final : public ActiveFault {
 public:
  ActiveSlowWork(std::vector<NodeId> victims, std::int64_t hundredths)
      : victims_(std::move(victims)), hundredths_(hundredths) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& context) override {
    for (const NodeId node : victims_) context.world().kernel().machine(node).work = {hundredths_};
  }
  bool has_acted(const FaultContext& context) const override {
    return std::ranges::any_of(victims_, [&](NodeId node) {
      return context.world().kernel().machine(node).work.was_applied;
    });
  }
  void end(FaultContext& context) override {
    for (const NodeId node : victims_) context.world().kernel().machine(node).work = {};
  }

 private:
  std::vector<NodeId> victims_;
  std::int64_t hundredths_;
};

class SlowWork final : public Fault {
 public:
  SlowWork(Target target, std::int64_t hundredths)
      : target_(std::move(target)), hundredths_(hundredths) {}
  std::string kind() const override { return "slow_work"; }
  FaultFields fields() const override {
    return {{"slow_work", target_text(target_)}, {"factor", factor_text(hundredths_)}};
  }

  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override {
    std::vector<NodeId> victims = context.resolve(target_, name);
    text = "slow down the work of " + target_phrase(target_) +
           (victims.empty() ? ": no matching node" : ": slow already");
    std::erase_if(victims, [&](NodeId node) {
      return context.world().kernel().machine(node).work.hundredths != 100;
    });
    if (victims.empty()) return nullptr;
    text = "make the work of " + context.text(victims) + " take " + factor_text(hundredths_) +
           " times as long";
    return std::make_unique<ActiveSlowWork>(std::move(victims), hundredths_);
  }

 private:
  Target target_;
  std::int64_t hundredths_;
};

}  // namespace

FaultSpec slow_work_spec() {
  return {
      .kind = "slow_work",
      .about = "multiplies the service time of a node's requests and tasks",
      .example = "slow_work: n1, factor: 5, for: 10s",
      .options = {{.key = "factor",
                   .type = ParameterType::factor,
                   .required_as_in = "{slow_work: n1, factor: 5}"}},
      .validate = [](const FaultArguments& arguments) -> std::optional<FaultDiagnostic> {
        const std::int64_t hundredths = arguments.option<std::int64_t>("factor").value_or(200);
        if (hundredths > 100 && hundredths <= 100 * kWorkFactorMax) return std::nullopt;
        return FaultDiagnostic{FaultDiagnostic::Kind::no_effect,
                               "`factor` must be above 1 and at most 1000",
                               "for example, `factor: 2.5` turns 10ms of work into 25ms"};
      },
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<SlowWork>(arguments.value<Target>(),
                                          arguments.option<std::int64_t>("factor").value());
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        constexpr std::int64_t kHundredths[] = {200, 500, 2000};
        const Target target = draw.choose_target();
        return std::make_shared<SlowWork>(
            target, kHundredths[draw.choose_index("factor", {"2", "5", "20"})]);
      },
      .is_drawn_by_default = false,
      .idle_reason = IdleReason::no_work,
      .gray_failure = GrayFailure::degradation,
  };
}

}  // namespace ordeal::sim
