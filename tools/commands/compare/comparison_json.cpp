#include "tools/commands/compare/comparison_json.hpp"

#include <nlohmann/json.hpp>

namespace ordeal::tools {

Json differences_json(const std::vector<ScenarioDifference>& differences,
                      const std::vector<ComparedMetric>& metrics) {
  Json json = {{"differences", Json::array()}, {"metrics", Json::array()}};
  const auto side = [](const std::string& value) { return value.empty() ? Json() : Json(value); };
  for (const auto& [path, a, b] : differences) {
    json["differences"].push_back({{"key", path}, {"a", side(a)}, {"b", side(b)}});
  }
  for (const ComparedMetric& metric : metrics) {
    const auto median = [&](const std::optional<std::int64_t>& value) {
      if (!value) return Json();
      return metric.unit == Unit::hundredths ? Json(static_cast<double>(*value) / 100)
                                             : Json(*value);
    };
    json["metrics"].push_back(
        {{"name", metric.name},
         {"unit", metric.unit == Unit::nanoseconds ? "nanoseconds" : "number"},
         {"a", median(metric.medians[0])},
         {"b", median(metric.medians[1])}});
  }
  return json;
}

Json divergence_json(const std::optional<Divergence>& divergence) {
  if (!divergence) return nullptr;
  return {{"event", divergence->event},
          {"before", divergence->before},
          {"a", divergence->after[0]},
          {"b", divergence->after[1]},
          {"nodes", divergence->nodes}};
}

}  // namespace ordeal::tools
