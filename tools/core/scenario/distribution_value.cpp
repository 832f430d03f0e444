// Parses a distribution of durations.
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

Strings distribution_kinds() { return {"constant", "uniform", "exponential", "lognormal"}; }

Codec sigma_codec(std::uint64_t& milli) {
  return as::decimal(0, 4).with([&milli](const Input& in) {
    if (!require_scalar(in.document, in.value, "sigma")) return;
    milli = parse_thousandths(in.value.text);
    if (milli > 0 && milli <= 4'000) return;
    in.error(codes::kOutOfBounds, "sigma cannot be " + in.value.text,
             "from 0.001 to 4, with at most three decimals");
  });
}

sim::Distribution distribution_between(sim::Duration from, sim::Duration to) {
  return from == to ? sim::Distribution::constant(from) : sim::Distribution::uniform(from, to);
}

}  // namespace

KeySet distribution_keys(const std::string& kind, DistributionDraft& draft) {
  KeySet keys = {key("kind", as::choice({}, distribution_kinds()), "the kind of distribution")
                     .required("{kind: exponential, mean: 5ms}")};
  const auto add = [&](const char* name, Codec codec, const char* about, const char* example) {
    keys.add(key(name, std::move(codec), about).required("{kind: " + kind + ", " + example + '}'));
  };
  const Codec min = as::duration(draft.min), value = as::duration(draft.value);
  if (kind.empty()) {
    for (const std::string& each : distribution_kinds())
      keys.add_all(distribution_keys(each, draft));
  } else if (kind == "constant") {
    add("value", value, "the value of every sample", "value: 5ms");
    return keys;
  } else if (kind == "uniform") {
    add("min", min, "the lower bound", "min: 1ms, max: 5ms");
    add("max", value, "the upper bound", "min: 1ms, max: 5ms");
  } else if (kind == "exponential") {
    add("mean", value, "the mean", "mean: 5ms");
  } else {
    add("median", value, "the median", "median: 5ms, sigma: 0.5");
    add("sigma", sigma_codec(draft.sigma_milli), "the standard deviation of the logarithm",
        "median: 5ms, sigma: 0.5");
  }
  keys.add(key("min", min, "a duration that is added to each sample"));
  return keys;
}

std::optional<sim::Distribution> read_distribution(const Input& in) {
  if (!in.value.is_map()) {
    const auto range = read_duration_range(in.document, in.value);
    return range ? std::optional(distribution_between(range->min, range->max)) : std::nullopt;
  }
  DistributionDraft draft;
  const Value* given = in.value.find("kind");
  if (given == nullptr) {
    Fields(in.document, in.value, "a distribution", distribution_keys("", draft))
        .read(in.context, "kind");
    return std::nullopt;
  }
  const auto kind =
      read_choice(in.document, *given, "the kind of a distribution", distribution_kinds());
  if (!kind) return std::nullopt;
  const Fields fields(in.document, in.value, "the " + *kind + " distribution",
                      distribution_keys(*kind, draft));
  if (!fields.read(in.context)) return std::nullopt;
  if (kind == "constant") return sim::Distribution::constant(draft.value);
  if (kind == "exponential") return sim::Distribution::exponential(draft.value, draft.min);
  if (kind == "lognormal") {
    auto lognormal =
        sim::Distribution::lognormal(draft.value, static_cast<std::uint32_t>(draft.sigma_milli));
    lognormal.low = draft.min;
    return lognormal;
  }
  if (draft.min <= draft.value) return distribution_between(draft.min, draft.value);
  in.of_part(*fields.find("max"))
      .error(codes::kBadRange, "the maximum is smaller than the minimum");
  return std::nullopt;
}

}  // namespace ordeal::tools
