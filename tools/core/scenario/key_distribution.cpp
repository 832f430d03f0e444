// Parses `workload.distribution`, the popularity of keys.
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/key_chooser.hpp"

namespace ordeal::tools {
namespace {

// Parses a decimal number such as "1.2" and returns it in thousandths.
std::optional<std::int64_t> read_zipf_exponent(Document& document, const Value& value) {
  if (!require_scalar(document, value, "the exponent")) return std::nullopt;
  const std::size_t dot = value.text.find('.');
  const std::string fraction = dot == std::string::npos ? "" : value.text.substr(dot + 1);
  std::uint64_t milli = 0;
  if (fraction.size() <= 3 &&
      parse_unsigned(value.text.substr(0, dot) + (fraction + "000").substr(0, 3), milli) &&
      milli >= 1 && milli <= 10'000) {
    return static_cast<std::int64_t>(milli);
  }
  document.error(codes::kBadNumber, value.location,
                 "the exponent is a number from 0.001 to 10, with at most three decimals",
                 "for example {zipf: 1.2}");
  return std::nullopt;
}

void read_hotspot(Document& document, const Value& value, KeyDistribution& distribution) {
  const Fields fields(document, value, "\"hotspot\"", ScenarioKeys::hotspot());
  if (const auto keys = fields.count("keys", "the number of hot keys")) {
    distribution.hot_keys = static_cast<std::int64_t>(*keys);
  }
  if (const Value* share = fields.find("share")) {
    distribution.hot_percent = read_percent(document, *share).value_or(0);
  }
}

// Returns the first operations that one client would issue.
std::vector<std::string> first_operations(const Workload& workload) {
  constexpr std::uint64_t kOperations = 200;
  sim::World world{sim::WorldOptions{}};
  RequestContext client{world.add_node("c1")};
  const auto generator = find_workload(workload.kind)->make(workload, 1);
  std::vector<std::string> texts;
  for (; client.issued < kOperations; ++client.issued) {
    texts.push_back(generator->text(generator->next(client)));
  }
  return texts;
}

// Compares the generated operations, which works for custom workloads and commands too.
bool depends_on_distribution(const Workload& workload) {
  if (workload.kind == kCommandsWorkload && user_commands(workload).empty()) return false;
  Workload uniform = workload;
  uniform.key_distribution = {};
  return first_operations(workload) != first_operations(uniform);
}

}  // namespace

void read_key_distribution(ParseContext& context, const Value& value) {
  using Kind = KeyDistribution::Kind;
  Document& document = context.document;
  KeyDistribution& distribution = context.scenario.workload.key_distribution;
  if (!value.is_map()) {
    const auto name =
        read_choice(document, value, "\"distribution\"", ScenarioKeys::key_distribution_names());
    if (name && name != "uniform") distribution.kind = name == "zipf" ? Kind::zipf : Kind::hotspot;
    return;
  }
  const Fields fields(document, value, "\"distribution\"", ScenarioKeys::key_distribution());
  if (fields.reject_both("zipf", "hotspot")) return;
  if (const Value* hotspot = fields.find("hotspot")) {
    distribution.kind = Kind::hotspot;
    read_hotspot(document, *hotspot, distribution);
  } else if (const Value* zipf =
                 fields.require("zipf", "{zipf: 1.2} or {hotspot: {keys: 1, share: 90%}}")) {
    distribution.kind = Kind::zipf;
    distribution.exponent_milli = read_zipf_exponent(document, *zipf).value_or(1);
  }
}

void check_key_distribution(ParseContext& context, const Value& workload_value) {
  const Value* given = workload_value.is_map() ? workload_value.find("distribution") : nullptr;
  if (given == nullptr || given->text == "uniform" || context.document.error_count() != 0) return;
  const Workload& workload = context.scenario.workload;
  const auto reject = [&](const std::string& reason, const std::string& help) {
    context.document.error(codes::kUnsupportedOperation, given->location,
                           "\"distribution\" has no effect: " + reason, help);
  };
  const bool has_keys = workload.numbers.contains("keys") || workload.numbers.contains("accounts");
  if (workload.is_script_only() || context.scenario.clients.count == 0) {
    reject("the workload generates no operations", "remove it, or set workload.operations");
  } else if (has_keys && !has_skewed_keys(workload)) {
    reject("there are too few keys for some to be more popular than others",
           "raise the number of keys or accounts");
  } else if (!has_keys || !depends_on_distribution(workload)) {
    reject("these operations of the workload " + workload.kind + " do not choose among keys",
           "remove it");
  }
}

}  // namespace ordeal::tools
