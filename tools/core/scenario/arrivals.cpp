#include "tools/core/scenario/arrivals.hpp"

#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

std::int64_t read_arrival_rate(Document& document, const Value& value) {
  constexpr std::int64_t kPerMinuteMax = 600'000'000;
  if (value.text == "0/s" || value.text == "0/min") return 0;
  const std::optional<std::int64_t> rate = read_rate(document, value);
  if (rate && (*rate == 0 || *rate > kPerMinuteMax)) {
    document.error(codes::kBadRate, value.location,
                   "an arrival rate is at most " + per_minute_text(kPerMinuteMax),
                   "for example 200/s");
  }
  return rate.value_or(0);
}

// Returns the items of the list `key`. Reports an error if it is present but not a list with items.
const std::vector<Value>& arrival_items(Document& document, const Fields& fields,
                                        const std::string& key, const std::string& example) {
  static const std::vector<Value> kNone;
  const Value* list = fields.find(key);
  if (list == nullptr || list->is_reported) return kNone;
  if (list->is_list() && !list->items.empty()) return list->items;
  document.error(codes::kWrongShape, list->location, '"' + key + "\" is a list that is not empty",
                 "for example [" + example + ']');
  return kNone;
}

void warn_of_late_arrivals(ParseContext& context, const Value& at, sim::Duration effective) {
  if (effective < context.scenario.run_time) return;
  context.document.warning(codes::kAfterTheEnd, at.location,
                           "this has no effect: arrivals stop after time.run (" +
                               sim::duration_text(context.scenario.run_time) + ')');
}

void read_profile_point(ParseContext& context, const Value& item,
                        std::vector<Arrivals::Point>& profile) {
  Document& document = context.document;
  const Fields fields(document, item, "a point of a profile", ScenarioKeys::profile_point());
  const Value* at = fields.require("at", "{at: 10s, rate: 800/s}");
  const Value* rate = fields.require("rate", "{at: 10s, rate: 800/s}");
  const auto time = at == nullptr ? std::nullopt : read_duration(document, *at);
  if (!time || rate == nullptr) return;
  Arrivals::Point point{*time, read_arrival_rate(document, *rate)};
  if (const Value* ramp = fields.find("ramp")) {
    point.is_ramp = read_bool(document, *ramp, "\"ramp\"").value_or(false);
  }
  if (!profile.empty() && point.at <= profile.back().at) {
    document.error(codes::kOutOfBounds, at->location, "the times of a profile must increase",
                   "the previous point is at " + sim::duration_text(profile.back().at));
  } else if (point.is_ramp && profile.empty()) {
    document.error(codes::kNoChange, fields.location_of("ramp"),
                   "a ramp leads from the previous point to this one, but this is the first",
                   "begin the profile with {at: 0s, rate: 0/s}");
  } else {
    warn_of_late_arrivals(context, *at, point.is_ramp ? profile.back().at : point.at);
    profile.push_back(point);
  }
}

void read_burst(ParseContext& context, const Value& item, std::vector<Arrivals::Burst>& bursts) {
  const Fields fields(context.document, item, "a burst", ScenarioKeys::burst());
  const Value* at = fields.require("at", "{at: 5s, count: 500}");
  fields.require("count", "{at: 5s, count: 500}");
  const auto time = at == nullptr ? std::nullopt : read_duration(context.document, *at);
  const auto count = fields.count("count");
  if (!time || !count) return;
  warn_of_late_arrivals(context, *at, *time);
  bursts.push_back({*time, *count});
}

// Reports arrivals that the clients cannot run, or that produce no request.
void validate_arrivals(ParseContext& context, const Fields& fields) {
  const Scenario& scenario = context.scenario;
  const Arrivals& arrivals = *scenario.workload.arrivals;
  const auto clients = static_cast<std::uint64_t>(scenario.clients.count);
  const bool has_rate = std::ranges::any_of(
      arrivals.profile, [](const Arrivals::Point& point) { return point.per_minute != 0; });
  if (clients == 0 || scenario.workload.is_script_only()) {
    context.document.error(codes::kNoChange, fields.location(),
                           "\"arrivals\" has no effect without clients or with `operations: 0`");
  } else if (!has_rate && arrivals.bursts.empty()) {
    context.document.error(codes::kNoValue, fields.location(), "no request ever arrives",
                           "for example arrivals: {rate: 200/s}");
  } else if (arrivals.is_one_per_node && arrivals.concurrency > clients) {
    context.document.error(codes::kOutOfBounds, fields.location_of("concurrency"),
                           "a client node of " + scenario.protocol +
                               " runs one operation at a time, so concurrency is at most " +
                               std::to_string(clients),
                           "raise clients.count instead");
  }
}

}  // namespace

void read_arrivals(ParseContext& context, const Value& workload_value) {
  const Value* value = workload_value.is_map() ? workload_value.find("arrivals") : nullptr;
  if (value == nullptr) return;
  Document& document = context.document;
  const std::size_t errors = document.error_count();
  const Fields fields(document, *value, "\"arrivals\"", ScenarioKeys::arrivals());
  Arrivals& arrivals = context.scenario.workload.arrivals.emplace();
  arrivals.is_one_per_node = context.spec != nullptr && context.spec->clients.needs_node_per_client;
  if (!fields.is_map() || fields.reject_both("rate", "profile")) return;
  if (const Value* rate = fields.find("rate")) {
    arrivals.profile.push_back({{}, read_arrival_rate(document, *rate)});
  }
  for (const Value& item : arrival_items(document, fields, "profile", "{at: 0s, rate: 200/s}")) {
    read_profile_point(context, item, arrivals.profile);
  }
  for (const Value& item : arrival_items(document, fields, "bursts", "{at: 5s, count: 500}")) {
    read_burst(context, item, arrivals.bursts);
  }
  if (fields.choice("process") == "uniform") arrivals.process = Arrivals::Process::uniform;
  arrivals.concurrency = fields.count("concurrency");
  if (document.error_count() == errors) validate_arrivals(context, fields);
}

std::uint64_t concurrency_of(const Scenario& scenario) {
  return scenario.workload.arrivals->concurrency.value_or(
      scenario.workload.arrivals->is_one_per_node
          ? static_cast<std::uint64_t>(scenario.clients.count)
          : kDefaultConcurrency);
}

std::string per_minute_text(std::int64_t per_minute) {
  if (per_minute % 60 == 0) return std::to_string(per_minute / 60) + "/s";
  return std::to_string(per_minute) + "/min";
}

std::string arrivals_text(const Arrivals& arrivals) {
  const std::vector<Arrivals::Point>& profile = arrivals.profile;
  std::string text = "  arrivals:\n    process: ";
  text += arrivals.process == Arrivals::Process::poisson ? "poisson\n" : "uniform\n";
  if (profile.size() == 1 && profile.front().at == sim::Duration::zero()) {
    text += "    rate: " + per_minute_text(profile.front().per_minute) + '\n';
  } else if (!profile.empty()) {
    text += "    profile:\n";
    for (const Arrivals::Point& point : profile) {
      text += "      - {at: " + sim::duration_text(point.at) +
              ", rate: " + per_minute_text(point.per_minute) +
              (point.is_ramp ? ", ramp: true}\n" : "}\n");
    }
  }
  if (!arrivals.bursts.empty()) text += "    bursts:\n";
  for (const Arrivals::Burst& burst : arrivals.bursts) {
    text += "      - {at: " + sim::duration_text(burst.at) +
            ", count: " + std::to_string(burst.count) + "}\n";
  }
  if (!arrivals.concurrency) return text;
  return text + "    concurrency: " + std::to_string(*arrivals.concurrency) + '\n';
}

}  // namespace ordeal::tools
