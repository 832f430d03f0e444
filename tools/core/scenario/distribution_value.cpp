#include <string>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/scenario_keys.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using sim::Distribution;
using sim::Duration;

// Parses the standard deviation of the logarithm, e.g. "0.5", and returns it in thousandths.
std::optional<std::uint32_t> read_sigma(Document& document, const Value& value) {
  if (!require_scalar(document, value, "sigma")) return std::nullopt;
  std::uint32_t thousandths = 0;
  std::uint32_t scale = 1'000;
  bool after_point = false;
  bool is_valid = true;
  for (const char c : value.text) {
    if (c == '.' && !after_point) {
      after_point = true;
    } else if (c >= '0' && c <= '9' && thousandths < 10'000 && (!after_point || scale > 1)) {
      if (after_point) scale /= 10;
      thousandths = thousandths * (after_point ? 1 : 10) +
                    static_cast<std::uint32_t>(c - '0') * (after_point ? scale : 1'000);
    } else {
      is_valid = false;
    }
  }
  if (is_valid && thousandths > 0 && thousandths <= 4'000) return thousandths;
  document.error(codes::kOutOfBounds, value.location, "sigma cannot be " + value.text,
                 "from 0.001 to 4, with at most three decimals");
  return std::nullopt;
}

std::optional<Duration> need_duration(Document& document, const Fields& fields,
                                      const std::string& key, const std::string& example) {
  const Value* value = fields.require(key, example);
  if (value == nullptr) return std::nullopt;
  return read_duration(document, *value);
}

}  // namespace

std::optional<Distribution> read_distribution(Document& document, const Value& value) {
  if (!value.is_map()) {
    const std::optional<DurationRange> range = read_duration_range(document, value);
    if (!range) return std::nullopt;
    if (range->min == range->max) return Distribution::constant(range->min);
    return Distribution::uniform(range->min, range->max);
  }
  const std::vector<std::string> kinds = ScenarioKeys::distribution("").find("kind")->type.choices;
  const Value* kind_value = value.find("kind");
  std::optional<std::string> kind;
  if (kind_value != nullptr) {
    kind = read_choice(document, *kind_value, "the kind of a distribution", kinds);
    if (!kind) return std::nullopt;
  }
  const std::string subject = kind ? "the " + *kind + " distribution" : "a distribution";
  const Fields fields(document, value, subject, ScenarioKeys::distribution(kind.value_or("")));
  if (!kind) {
    fields.require("kind", "{kind: exponential, mean: 5ms}");
    return std::nullopt;
  }
  Duration minimum{};
  if (const Value* given = fields.find("min"); given != nullptr && *kind != "uniform") {
    const std::optional<Duration> read = read_duration(document, *given);
    if (!read) return std::nullopt;
    minimum = *read;
  }
  if (*kind == "constant") {
    const auto constant = need_duration(document, fields, "value", "{kind: constant, value: 5ms}");
    return constant ? std::optional(Distribution::constant(*constant)) : std::nullopt;
  }
  if (*kind == "uniform") {
    const std::string example = "{kind: uniform, min: 1ms, max: 5ms}";
    const auto from = need_duration(document, fields, "min", example);
    const auto to = need_duration(document, fields, "max", example);
    if (!from || !to) return std::nullopt;
    if (*from == *to) return Distribution::constant(*from);
    if (*from <= *to) return Distribution::uniform(*from, *to);
    document.error(codes::kBadRange, fields.find("max")->location,
                   "the maximum is smaller than the minimum");
    return std::nullopt;
  }
  if (*kind == "exponential") {
    const auto mean = need_duration(document, fields, "mean", "{kind: exponential, mean: 5ms}");
    return mean ? std::optional(Distribution::exponential(*mean, minimum)) : std::nullopt;
  }
  const std::string example = "{kind: lognormal, median: 5ms, sigma: 0.5}";
  const auto median = need_duration(document, fields, "median", example);
  const Value* sigma_value = fields.require("sigma", example);
  if (!median || sigma_value == nullptr) return std::nullopt;
  const std::optional<std::uint32_t> sigma = read_sigma(document, *sigma_value);
  if (!sigma) return std::nullopt;
  Distribution lognormal = Distribution::lognormal(*median, *sigma);
  lognormal.low = minimum;
  return lognormal;
}

}  // namespace ordeal::tools
