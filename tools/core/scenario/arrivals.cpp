#include "tools/core/scenario/arrivals.hpp"

#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"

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

void warn_of_late_arrivals(ParseContext& context, const Value& at, sim::Duration effective) {
  if (effective < context.scenario.run_time) return;
  context.document.warning(codes::kAfterTheEnd, at.location,
                           "this has no effect: arrivals stop after time.run (" +
                               sim::duration_text(context.scenario.run_time) + ')');
}

KeySet profile_point_keys(Arrivals::Point& point) {
  const char* example = "{at: 10s, rate: 800/s}";
  const Codec rate(
      Form::rate,
      [&](const Input& in) { point.per_minute = read_arrival_rate(in.document, in.value); },
      [&] { return per_minute_text(point.per_minute); });
  return {
      key("at", as::duration(point.at), "the time from which the rate applies").required(example),
      key("rate", rate, "the mean rate of requests").required(example),
      key("ramp", as::boolean(point.is_ramp),
          "whether the rate changes linearly from the previous point")
          .printed_if(point.is_ramp)};
}

void read_profile(const Input& in) {
  std::vector<Arrivals::Point>& profile = in.context.scenario.workload.arrivals->profile;
  for (const Value& item :
       list_items(in.document, in.value, "\"profile\" is a list that is not empty",
                  "for example [{at: 0s, rate: 200/s}]")) {
    Arrivals::Point point;
    const Fields fields(in.document, item, "a point of a profile", profile_point_keys(point));
    const bool has_time = fields.read(in.context, "at");
    fields.read(in.context);
    if (!has_time || fields.find("rate") == nullptr) continue;
    const Value& at = *fields.find("at");
    if (!profile.empty() && point.at <= profile.back().at) {
      in.document.error(codes::kOutOfBounds, at.location, "the times of a profile must increase",
                        "the previous point is at " + sim::duration_text(profile.back().at));
    } else if (point.is_ramp && profile.empty()) {
      in.document.error(codes::kNoChange, fields.location_of("ramp"),
                        "a ramp leads from the previous point to this one, but this is the first",
                        "begin the profile with {at: 0s, rate: 0/s}");
    } else {
      warn_of_late_arrivals(in.context, at, point.is_ramp ? profile.back().at : point.at);
      profile.push_back(point);
    }
  }
}

KeySet burst_keys(Arrivals::Burst& burst) {
  const char* example = "{at: 5s, count: 500}";
  return {key("at", as::duration(burst.at), "the time of the burst").required(example),
          key("count", as::count(burst.count, 1, 10'000'000), "the number of requests")
              .required(example)};
}

void read_bursts(const Input& in) {
  for (const Value& item :
       list_items(in.document, in.value, "\"bursts\" is a list that is not empty",
                  "for example [{at: 5s, count: 500}]")) {
    Arrivals::Burst burst;
    if (!Fields(in.document, item, "a burst", burst_keys(burst)).read(in.context)) continue;
    warn_of_late_arrivals(in.context, *item.find("at"), burst.at);
    in.context.scenario.workload.arrivals->bursts.push_back(burst);
  }
}

// `rate` is a profile with one point at the start.
KeySet arrival_keys(Arrivals& arrivals) {
  std::vector<Arrivals::Point>& profile = arrivals.profile;
  const bool is_constant = profile.size() == 1 && profile.front().at == sim::Duration::zero();
  const Codec rate(
      Form::rate,
      [&](const Input& in) {
        profile.push_back({{}, read_arrival_rate(in.document, in.value)});
      },
      [&, is_constant] { return is_constant ? per_minute_text(profile.front().per_minute) : ""; });
  KeySet keys = {key("rate", rate, "the mean rate of requests, in total over all clients"),
                 key("profile", as::maps(profile, profile_point_keys, read_profile),
                     "a rate that changes over time")
                     .printed_if(!is_constant),
                 key("bursts", as::maps(arrivals.bursts, burst_keys, read_bursts),
                     "additional requests that arrive at once"),
                 key("process", as::enumerator(arrivals.process, {"poisson", "uniform"}),
                     "random or equal gaps between requests"),
                 key("concurrency", as::count(arrivals.concurrency, 1, kConcurrencyMax),
                     "the limit on outstanding operations; further requests wait")};
  keys.set_print_order({"process", "rate", "profile", "bursts"});
  return keys;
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

void read_arrivals(ParseContext& context, const Fields& fields) {
  context.scenario.workload.arrivals->is_one_per_node =
      context.spec != nullptr && context.spec->clients.needs_node_per_client;
  if (fields.reject_both("rate", "profile")) return;
  if (fields.read(context) && !fields.has_errors()) validate_arrivals(context, fields);
}

}  // namespace

Codec arrivals_codec(Arrivals& arrivals) {
  return as::block(as::map(arrivals, arrival_keys, read_arrivals)).named("arrivals");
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

}  // namespace ordeal::tools
