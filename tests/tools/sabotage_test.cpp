// Tests that `sim fuzz` cannot pass a system that lies to its clients or stops serving them. Each
// registered protocol runs unchanged, so its own properties hold; the sabotage lies between its
// client and the history.

#include <doctest/doctest.h>

#include <array>
#include <memory>

#include "protocols/registry.hpp"
#include "tests/tools/fuzz_fixtures.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {
namespace sabotage {

using protocols::Function;
using protocols::MicroFunction;
using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

enum class Kind : std::uint8_t { empty_reads, dropped_writes, unwritten_values, service_stops };
constexpr std::array kNames = {"reads return nothing", "writes are acknowledged and dropped",
                               "reads return unwritten values", "service stops halfway"};
constexpr std::int64_t kUnwritten = 987'654'321;

bool has_part(const Operation& operation, bool reads) {
  return std::ranges::any_of(operation.parts, [&](const protocols::MicroOperation& part) {
    return (part.function == MicroFunction::read) == reads;
  });
}
bool returns_data(const Operation& operation) {
  using enum Function;
  return std::ranges::count(std::array{read, poll, dequeue, generate, acquire},
                            operation.function) != 0 ||
         has_part(operation, true);
}
bool stores_data(const Operation& operation) {
  using enum Function;
  return std::ranges::count(std::array{write, cas, add, enqueue, send}, operation.function) != 0 ||
         has_part(operation, false);
}

struct Plan {
  Kind kind;
  sim::Time halfway{};
  bool has_applied = false;  // Some client had an operation that the sabotage affects.
};

class Saboteur final : public protocols::Client {
 public:
  Saboteur(std::unique_ptr<Client> client, sim::Node& machine, sim::Duration timeout, Plan& plan)
      : client_(std::move(client)), machine_(machine), timeout_(timeout), plan_(plan) {}

  void await_service() override { client_->await_service(); }

  Outcome perform(const Operation& operation) override {
    if (plan_.kind == Kind::service_stops && machine_.world().now() >= plan_.halfway) {
      plan_.has_applied = true;
      machine_.sleep(timeout_);
      return Outcome::in_doubt("timeout");
    }
    if (plan_.kind == Kind::dropped_writes && stores_data(operation)) return drop(operation);
    Outcome outcome = client_->perform(operation);
    if (outcome.type != OutcomeType::ok || !returns_data(operation)) return outcome;
    if (plan_.kind == Kind::empty_reads) replace_results(operation, {}, outcome);
    if (plan_.kind == Kind::unwritten_values) replace_results(operation, kUnwritten, outcome);
    return outcome;
  }

 private:
  Outcome drop(const Operation& operation) {
    plan_.has_applied = true;
    machine_.sleep(std::chrono::milliseconds(1));
    Outcome outcome = Outcome::ok();
    outcome.parts.resize(operation.parts.size());
    if (operation.function == Function::send) outcome.value = next_offset_++;
    return outcome;
  }

  void replace_results(const Operation& operation, std::optional<std::int64_t> value,
                       Outcome& outcome) {
    // A lock's token is data only if there is one, and only a wrong one can be recognized.
    if (operation.function == Function::acquire && !(outcome.value && value)) return;
    plan_.has_applied = true;
    const auto list = value ? std::vector{*value} : std::vector<std::int64_t>();
    outcome.result = {};
    if (operation.function == Function::poll) {
      if (!value) outcome.parts.clear();
      for (std::vector<std::int64_t>& message : outcome.parts) message.back() = *value;
    } else if (operation.function == Function::transaction) {
      outcome.parts.resize(operation.parts.size());
      for (std::size_t i = 0; i < operation.parts.size(); ++i) {
        if (operation.parts[i].function == MicroFunction::read) outcome.parts[i] = list;
      }
    } else {
      outcome.value = value;
      outcome.values = list;
    }
  }

  std::unique_ptr<Client> client_;
  sim::Node& machine_;
  const sim::Duration timeout_;
  Plan& plan_;
  std::int64_t next_offset_ = 0;
};

// Returns true if the sabotage applies to no draw, or one of the first few ends in a violation.
bool is_caught(const protocols::ProtocolSpec& correct, Kind kind) {
  constexpr std::uint64_t kSeeds = 12;
  Plan plan{kind};
  protocols::ProtocolSpec spec = correct;
  spec.client = [&](const protocols::Cluster& cluster, sim::Node& machine,
                    protocols::ProcessNumber process, const protocols::ClientOptions& options) {
    return std::make_unique<Saboteur>(correct.client(cluster, machine, process, options), machine,
                                      options.timeout, plan);
  };
  const Fuzzer fuzzer(fuzz_template_for(spec));
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    const Scenario scenario = fuzzer.draw(seed).scenario;
    plan.halfway = sim::Time{} + scenario.run_time / 2;
    RunOptions options;
    options.seed = seed;
    const RunResult result = run_scenario(scenario, spec, options);
    if (result.verdict == RunVerdict::violation) return true;
    // Even a draw that promises no progress must not pass.
    CHECK((kind != Kind::service_stops || result.verdict != RunVerdict::pass));
  }
  return !plan.has_applied;
}

TEST_CASE("fuzzing fails for every protocol and each sabotage that applies to it") {
  for (const protocols::ProtocolSpec& spec : protocols::registry()) {
    for (std::size_t kind = 0; kind < kNames.size() && spec.client; ++kind) {
      INFO(spec.name, ": ", std::string(kNames[kind]));
      CHECK(is_caught(spec, static_cast<Kind>(kind)));
    }
  }
}

}  // namespace sabotage
}  // namespace ordeal::tools
