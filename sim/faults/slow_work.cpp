#include <algorithm>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

constexpr std::int64_t kWorkFactorMax = 1000;

ActiveFault slow_down_work(Kernel& kernel, const std::vector<NodeId>& victims,
                           std::int64_t hundredths) {
  for (const NodeId node : victims) kernel.machine(node).work = {hundredths};
  const auto heal = [=, &kernel] {
    for (const NodeId node : victims) kernel.machine(node).work = {};
  };
  const auto has_acted = [=, &kernel] {
    return std::ranges::any_of(victims,
                               [&](NodeId node) { return kernel.machine(node).work.was_applied; });
  };
  return {heal, has_acted};
}

FaultPointer slow_work_fault(const Target& target, std::int64_t hundredths) {
  const std::string factor = factor_text(hundredths);
  const auto prepare = [=](const FaultContext& context, const std::string& name) -> PreparedFault {
    const std::string attempt = "slow down the work of " + target_phrase(target);
    std::vector<NodeId> victims = context.resolve(target, name);
    if (victims.empty()) return {attempt + ": no matching node"};
    std::erase_if(victims, [&](NodeId node) {
      return context.world().kernel().machine(node).work.hundredths != 100;
    });
    if (victims.empty()) return {attempt + ": slow already"};
    return {"make the work of " + context.text(victims) + " take " + factor + " times as long",
            {victims, {}},
            [=](World& world) { return slow_down_work(world.kernel(), victims, hundredths); }};
  };
  return make_fault({{"slow_work", target_text(target)}, {"factor", factor}}, prepare,
                    retarget_with(&slow_work_fault, target, hundredths));
}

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
        return slow_work_fault(arguments.value<Target>(),
                               arguments.option<std::int64_t>("factor").value());
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        constexpr std::int64_t kHundredths[] = {200, 500, 2000};
        const Target target = draw.choose_target();
        return slow_work_fault(target, kHundredths[draw.choose_index("factor", {"2", "5", "20"})]);
      },
      .is_drawn_by_default = false,
      .idle_reason = IdleReason::no_work,
      .gray_failure = GrayFailure::degradation,
  };
}

}  // namespace ordeal::sim
