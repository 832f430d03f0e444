#pragma once
// Declares the parts of OTLP's JSON encoding that both writers of `otlp-json` use.

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>

#include "sim/clock/clock.hpp"
#include "tools/analysis/export/formats.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools::otlp {

enum class SpanKind { internal = 1, server = 2, client = 3 };  // Values defined by OTLP.
inline constexpr int kStatusError = 2;

inline std::string unix_nanoseconds(sim::Time time) {
  return std::to_string((sim::Clock::kWallStart + time.time_since_epoch()).count());
}

inline Json attribute(const char* key, std::string_view text) {
  return {{"key", key}, {"value", {{"stringValue", text}}}};
}

/// Returns an item of `resourceSpans` that holds the `spans` of `service`.
inline Json resource_spans(const ExportedRun& run, std::string_view service, Json spans) {
  const Json attributes = Json::array(
      {attribute("service.name", service), attribute("service.namespace", run.scenario.name)});
  const Json scope = {{"scope", {{"name", "sim"}, {"version", sim_version()}}},
                      {"spans", std::move(spans)}};
  return {{"resource", {{"attributes", attributes}}}, {"scopeSpans", Json::array({scope})}};
}

}  // namespace ordeal::tools::otlp
