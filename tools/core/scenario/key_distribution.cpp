// Declares and validates `workload.distribution`, the popularity of keys.
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/key_chooser.hpp"

namespace ordeal::tools {
namespace {

// The exponent is stored in thousandths.
Codec zipf_codec(std::int64_t& milli) {
  const auto read = [&milli](const Input& in) {
    if (!require_scalar(in.document, in.value, "the exponent")) return;
    milli = static_cast<std::int64_t>(parse_thousandths(in.value.text));
    if (milli >= 1 && milli <= 10'000) return;
    in.error(codes::kBadNumber,
             "the exponent is a number from 0.001 to 10, with at most three decimals",
             "for example {zipf: 1.2}");
    milli = 1;
  };
  return as::decimal(0, 10).with(read, [&milli] {
    return std::to_string(milli / 1000) + '.' + std::to_string(1000 + milli % 1000).substr(1);
  });
}

KeySet hotspot_keys(KeyDistribution& distribution) {
  return {key("keys", as::count(distribution.hot_keys, 1, 10'000), "the number of hot keys")
              .called("the number of hot keys"),
          key("share", as::percent(distribution.hot_percent),
              "the fraction of operations that use the hot keys")};
}

KeySet key_distribution_keys(KeyDistribution& distribution) {
  const bool is_hotspot = distribution.kind == KeyDistribution::Kind::hotspot;
  return {key("zipf", zipf_codec(distribution.exponent_milli),
              "the exponent s: the k-th key has the weight 1 / k^s")
              .printed_if(!is_hotspot),
          key("hotspot", as::map(distribution, hotspot_keys), "a few keys receive most operations")
              .printed_if(is_hotspot)};
}

void read_key_distribution(ParseContext& context, const Fields& fields) {
  using enum KeyDistribution::Kind;
  if (fields.reject_both("zipf", "hotspot")) return;
  const bool is_hotspot = fields.find("hotspot") != nullptr;
  context.scenario.workload.key_distribution.kind = is_hotspot ? hotspot : zipf;
  if (!is_hotspot) fields.require("zipf", "{zipf: 1.2} or {hotspot: {keys: 1, share: 90%}}");
  fields.read(context);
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

Codec key_distribution_codec(KeyDistribution& distribution) {
  return as::scalar_or_map(as::enumerator(distribution.kind, {"uniform", "zipf", "hotspot"}),
                           as::map(distribution, key_distribution_keys, read_key_distribution))
      .named("key_distribution");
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
