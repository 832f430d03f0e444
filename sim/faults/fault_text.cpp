#include "sim/faults/fault_text.hpp"

#include <array>

#include "sim/faults/random_plan.hpp"
#include "sim/faults/trigger.hpp"

namespace ordeal::sim {
namespace {

// Formats parts / 10^decimals without trailing zeros.
std::string decimal_text(std::uint64_t parts, std::size_t decimals) {
  std::uint64_t scale = 1;
  for (std::size_t i = 0; i < decimals; ++i) scale *= 10;
  std::string text = std::to_string(parts / scale);
  std::string fraction = std::to_string(parts % scale);
  fraction.insert(0, decimals - fraction.size(), '0');
  while (!fraction.empty() && fraction.back() == '0') fraction.pop_back();
  return fraction.empty() ? text : text + "." + fraction;
}

}  // namespace

std::string percent_text(Probability probability) {
  const std::uint64_t half = std::uint64_t{1} << 31;
  const auto parts_per_million = static_cast<std::uint64_t>(
      (static_cast<uint128>(probability.per_2_32) * 1'000'000 + half) >> 32);
  return decimal_text(parts_per_million, 4) + "%";
}

std::string factor_text(std::int64_t hundredths) {
  return decimal_text(static_cast<std::uint64_t>(hundredths), 2);
}

std::string distribution_text(const Distribution& distribution) {
  const bool from_zero = distribution.low == Duration::zero();
  const std::string least = from_zero ? "" : ", min: " + duration_text(distribution.low);
  switch (distribution.kind) {
    case Distribution::Kind::constant:
      return duration_text(distribution.low);
    case Distribution::Kind::uniform:
      return duration_text(distribution.low) + ".." + duration_text(distribution.high);
    case Distribution::Kind::exponential:
      return "{kind: exponential, mean: " + duration_text(distribution.high) + least + "}";
    case Distribution::Kind::lognormal:
      return "{kind: lognormal, median: " + duration_text(distribution.high) +
             ", sigma: " + decimal_text(distribution.sigma_per_mille, 3) + least + "}";
  }
  return "";
}

Duration rounded_for_reports(Duration span) {
  const Duration truncated = std::chrono::duration_cast<std::chrono::milliseconds>(span);
  return truncated == Duration::zero() || span.count() % 1'000 == 0 ? span : truncated;
}

Distribution rounded_for_reports(Distribution distribution) {
  distribution.low = rounded_for_reports(distribution.low);
  distribution.high = rounded_for_reports(distribution.high);
  return distribution;
}

std::vector<std::pair<std::string, std::string>> trigger_fields(const Trigger& trigger) {
  struct TriggerKeys {
    const char* name_key;
    const char* node_key;
  };
  constexpr std::array<TriggerKeys, 4> kKeys = {
      {{"sent", "from"}, {"delivered", "to"}, {"failpoint", "node"}, {"role", "node"}}};
  const TriggerKeys& keys = kKeys[static_cast<std::size_t>(trigger.kind)];
  std::vector<std::pair<std::string, std::string>> fields = {{keys.name_key, trigger.name}};
  if (!trigger.node.empty()) fields.emplace_back(keys.node_key, trigger.node);
  return fields;
}

std::string target_text(const Target& target) {
  if (!target.zone.empty()) return "{zone: " + target.zone + "}";
  if (!target.rack.empty()) return "{rack: " + target.rack + "}";
  if (!target.group.empty()) {
    const bool is_role = target.kind == Target::Kind::role;
    return target.group + '.' + (is_role ? target.name : target_text({target.kind, ""}));
  }
  switch (target.kind) {
    case Target::Kind::node:
      return target.name;
    case Target::Kind::role:
      return "{role: " + target.name + "}";
    case Target::Kind::any:
      return "any";
    case Target::Kind::minority:
      return "minority";
    case Target::Kind::all:
      return "all";
    case Target::Kind::trigger_node:
      return "trigger_node";
  }
  return "";
}

std::string target_phrase(const Target& target) {
  if (!target.zone.empty()) return target.zone == kAnyDomain ? "any zone" : "zone " + target.zone;
  if (!target.rack.empty()) return target.rack == kAnyDomain ? "any rack" : "rack " + target.rack;
  if (!target.group.empty())
    return target_phrase({target.kind, target.name}) + " of " + target.group;
  switch (target.kind) {
    case Target::Kind::node:
      return target.name;
    case Target::Kind::role:
      return "the " + target.name;
    case Target::Kind::any:
      return "any node";
    case Target::Kind::minority:
      return "a minority";
    case Target::Kind::all:
      return "all nodes";
    case Target::Kind::trigger_node:
      return "the triggering node";
  }
  return "";
}

std::string file_text(const std::string& file) {
  if (file.find_first_of("*?[]{},:#&!|>'\"%@`\\ ") == std::string::npos) return file;
  std::string text = "'";
  for (const char c : file) text.append(c == '\'' ? 2 : 1, c);
  return text + '\'';
}

std::string names_text(const std::vector<std::string>& names) {
  std::string text = "[";
  for (const std::string& name : names) text += (text.size() > 1 ? ", " : "") + name;
  return text + "]";
}

}  // namespace ordeal::sim
