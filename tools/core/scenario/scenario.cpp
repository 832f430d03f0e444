// Implements the queries of scenario.hpp that concern files, time, checks and commands.

#include "tools/core/scenario/scenario.hpp"

#include <algorithm>

namespace ordeal::tools {
namespace {

// Returns true if a client may use `key`. Transactional workloads keep moving on to new keys.
bool may_be_client_key(const Scenario& scenario, const std::string& key) {
  const auto uses_key = [&](const Step& step) {
    return step.operation.key == key ||
           std::ranges::contains(step.operation.parts, key, &protocols::MicroOperation::key);
  };
  if (std::ranges::any_of(scenario.steps, uses_key)) return true;
  const auto keys = scenario.workload.numbers.find("keys");
  const bool has_transactions = !find_workload(scenario.workload.kind)->parts.empty();
  if (keys == scenario.workload.numbers.end() || has_transactions) return true;
  for (std::size_t i = 0; i < static_cast<std::size_t>(keys->second); ++i) {
    if (key_name(i) == key) return true;
  }
  return false;
}

}  // namespace

Check::Check() = default;
Check::Check(std::string check_name, const Kind& options, SourceLocation source)
    : name(std::move(check_name)), kind(options), location(std::move(source)) {}
Check::Check(const Check& other) = default;
Check& Check::operator=(const Check& other) = default;
Check::~Check() = default;

const LoadCheck* Check::load() const {
  if (is<GoodputCheck>()) return get_if<GoodputCheck>();
  if (is<LatencyCheck>()) return get_if<LatencyCheck>();
  if (is<AmplificationCheck>()) return get_if<AmplificationCheck>();
  return get_if<RecoveryTimeCheck>();
}

std::string Check::model() const { return is<HistoryCheck>() ? get_if<HistoryCheck>()->model : ""; }

void relocate(Scenario& scenario, const std::filesystem::path& folder) {
  if (auto backend = scenario.backend->relocated(folder)) scenario.backend = std::move(backend);
  if (!scenario.guards || !scenario.guards->original) return;
  const auto original = std::make_shared<Scenario>(*scenario.guards->original);
  relocate(*original, folder);
  scenario.guards->original = original;
}

bool is_performance_limit(const Check& check) {
  if (const auto* available = check.get_if<AvailabilityCheck>())
    return available->outage_at_most || available->at_least_percent > 0;
  return check.is<CostCheck>() || check.load() != nullptr;
}

bool has_performance_limit(const Scenario& scenario) {
  return std::ranges::any_of(scenario.checks, is_performance_limit);
}

std::string changed_binaries_text(const BinaryHashes& recorded, const Scenario& scenario) {
  return recorded.empty() ? "" : changed_binaries_text(recorded, scenario.backend->binary_hashes());
}

std::string changed_binaries_text(const BinaryHashes& recorded, const BinaryHashes& current) {
  std::string text;
  for (const auto& [name, hash] : recorded) {
    const std::string now = current.contains(name) ? current.at(name) : "missing";
    if (now != hash) text += (text.empty() ? "" : ", ") + name + " (now " + now + ')';
  }
  return text;
}

bool has_trunk(const Scenario& scenario) {
  return scenario.branch.is_enabled &&
         (scenario.branch.at || scenario.server_traits().has_start_up);
}

std::uint64_t trunk_seed(const Scenario& scenario, std::uint64_t seed) {
  if (!has_trunk(scenario)) return seed;
  return scenario.branch.from.value_or(first_seed_of_block(seed, kSeedsPerTrunk));
}

sim::Duration longest_recovery(const Scenario& scenario) {
  if (scenario.recovery_time == sim::Duration::zero()) return {};
  return std::max(scenario.recovery_time, scenario.recovery_time_max);
}

bool changes_client_data(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                         const protocols::Command& command) {
  const auto declared =
      std::ranges::find(spec.admin.commands, command.name, &protocols::CommandSpec::name);
  if (declared == spec.admin.commands.end() || !declared->changes_data) return false;
  const auto key = command.args.find("key");
  return key == command.args.end() || may_be_client_key(scenario, key->second);
}

}  // namespace ordeal::tools
