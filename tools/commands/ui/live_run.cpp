#include "tools/commands/ui/live_run.hpp"

#include <nlohmann/json.hpp>

#include "protocols/api/combined_properties.hpp"
#include "tools/core/run/check_run.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/recovery.hpp"
#include "tools/core/run/workload.hpp"
#include "tools/core/scenario/load_checks.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kRememberedTime = std::chrono::seconds(1);
constexpr sim::Duration kDigestInterval = std::chrono::milliseconds(50);
// A property records when it was violated, but not when it was first checked, so that is sampled.
constexpr sim::Duration kPropertySampleInterval = std::chrono::milliseconds(10);

sim::Time measure_setup_end(Scenario scenario) {
  if (!scenario.server_traits().has_setup_phase) return {};
  scenario.run_time = std::chrono::milliseconds(1);
  RunOptions options;
  options.seed = scenario.seeds.first;
  options.part = RunPart::beginning;
  return sim::Time(run_scenario(scenario, scenario.backend->spec(), options).setup_time);
}

std::string end_reason_of(const RunResult& result) {
  if (result.failure) return result.failure->full_message();
  if (result.ended_by.empty()) return "The run has ended.";
  return "The run ended 30 s after " + result.ended_by + " was violated.";
}

// Reports the `through` of each operation, which the trace omits.
class ObservedClient final : public protocols::Client {
 public:
  ObservedClient(std::unique_ptr<Client> client, sim::Node& machine, FrameRecorder& recorder)
      : client_(std::move(client)), machine_(machine), recorder_(recorder) {}

  void await_service() override { client_->await_service(); }
  protocols::Outcome perform(const protocols::Operation& operation) override {
    if (!operation.through.empty())
      recorder_.choose_server(machine_.id(), machine_.world().now(), operation.through);
    return client_->perform(operation);
  }

 private:
  std::unique_ptr<Client> client_;
  sim::Node& machine_;
  FrameRecorder& recorder_;
};

}  // namespace

LiveRun::LiveRun(Scenario scenario)
    : scenario_(std::move(scenario)),
      origin_(measure_setup_end(scenario_)),
      spec_(scenario_.backend->spec()),
      recorder_(spec_, origin_) {
  if (spec_.properties) {
    spec_.properties = [this](const protocols::Cluster& cluster) {
      auto properties = scenario_.backend->spec().properties(cluster);
      if (properties) add_properties(*properties, "");
      return properties;
    };
  }
  if (spec_.client) {
    spec_.client = [this, make = spec_.client](const auto& cluster, sim::Node& machine,
                                               auto process, const auto& options) {
      return std::make_unique<ObservedClient>(make(cluster, machine, process, options), machine,
                                              recorder_);
    };
  }
  options_.seed = scenario_.seeds.first;
  options_.part = RunPart::trace;
  options_.has_timed_phases = false;
  options_.on_event = [this](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames) {
    recorder_.add(index, event);
    add_to_digest(event);
  };
  options_.on_world = [this](sim::World* world) {
    if (world != nullptr) recorder_.observe(*world);
  };
  run_.emplace(scenario_, spec_, options_);
  run_->world().watch<sim::process::BusyLoopFound>(
      [this](const auto& loop, sim::Node&) { busy_loops_[loop.decision] = loop.value; });
  if (!spec_.client) return;
  run_->world().watch<Invoked>([this](const Invoked&, sim::Node&) { ++unrecorded_operations_; });
  empty_history_ = run_->workload().history();
  run_->workload().history().set_listener([this](const checkers::Operation& operation) {
    history_events_.push_back(operation);
    if (operation.is_pending()) --unrecorded_operations_;
  });
}

void LiveRun::add_properties(const protocols::Properties& properties, const std::string& group) {
  const auto* combined = dynamic_cast<const protocols::CombinedProperties*>(&properties);
  if (combined == nullptr) return property_sets_.push_back({&properties, group});
  for (const auto& part : combined->parts())
    add_properties(*part.properties, part.group.empty() ? group : part.group);
}

std::optional<Scenario> LiveRun::advance(sim::Duration begin, sim::Duration until) {
  sim::World& world = run_->world();
  recorder_.forget_before(origin_ + begin - begin % kPropertySampleInterval - kRememberedTime);
  while (!end_reason_ && world.now() <= origin_ + until) {
    const sim::Time next = std::max(world.now() + kPropertySampleInterval, recorder_.begin());
    run_->advance_to(next);
    if (world.failure() || world.now() < next) end_reason_ = end_reason_of(run_->finish());
    recorder_.sample_states(world, world.now());
    for (PropertySet& set : property_sets_) {
      for (const protocols::Property& property : set.properties->all()) {
        if (property.checks > 0) set.first_checked.try_emplace(property.name, world.now());
      }
    }
  }
  if (busy_loops_.empty()) return std::nullopt;
  Scenario next = scenario_;
  for (const auto& [decision, value] : busy_loops_) next.overrides[decision] = value;
  return next;
}

Json LiveRun::frame(sim::Duration begin, sim::Duration now, sim::Duration until) {
  sim::World& world = run_->world();
  FrameRecorder stretch = recorder_;
  stretch.forget_before(origin_ + begin);
  Json frame = stretch.to_json(world.kernel().names());
  for (std::uint32_t id = 0; id < world.node_count(); ++id) {
    const std::string& name = world.node({id}).name();
    const std::string& group = world.kernel().machine({id}).group;
    const bool is_server = id < scenario_.nodes.size() || !group.empty();
    if (is_server || (name.size() > 1 && name[0] == 'c' && name[1] >= '1' && name[1] <= '9'))
      frame["nodes"].push_back({{"name", name}, {"group", group}, {"is_client", !is_server}});
  }
  frame["digests"] = digests(std::max(begin - kRememberedTime, sim::Duration{}), until);
  frame["checks"] = checks_at(origin_ + now);
  if (end_reason_ && world.now() <= origin_ + now) frame["ended"] = *end_reason_;
  return frame;
}

// The digest of the trace would not do: dropping a message in flight changes it retroactively.
void LiveRun::add_to_digest(const sim::TraceEvent& event) {
  if (event.kind != sim::EventKind::send && event.kind != sim::EventKind::emit) return;
  while (origin_ + (std::ssize(digests_) - 1) * kDigestInterval <= event.time)
    digests_.push_back(digests_.back());
  std::uint64_t& digest = digests_.back();
  digest = sim::fold(digest, static_cast<std::uint64_t>(event.time.time_since_epoch().count()));
  digest = sim::fold(sim::fold(digest, event.node.value), event.payload.content_hash());
}

Json LiveRun::digests(sim::Duration begin, sim::Duration until) const {
  Json list = Json::array();
  for (auto i = begin / kDigestInterval; i <= until / kDigestInterval; ++i) {
    const std::size_t index = std::min(static_cast<std::size_t>(i), digests_.size() - 1);
    list.push_back(
        {i * kDigestInterval / std::chrono::microseconds(1), sim::digest_text(digests_[index])});
  }
  return list;
}

// A selection from the whole history would be partial, and checkers excuse some anomalies in those.
checkers::History LiveRun::history_at(sim::Time now) const {
  checkers::HistoryBuilder builder = empty_history_;
  builder.reserve(history_events_.size());
  const checkers::History names = builder.names();
  for (const checkers::Operation& event : history_events_) {
    if (std::max(event.invoked_ns, event.completed_ns) > now.time_since_epoch().count()) break;
    const checkers::Value process = names.process_value(event.process);
    if (event.is_pending()) {
      builder.invoke({event.invoked_ns, process, event.function, names.key_value(event.key),
                      event.input, event.expected});
    } else {
      builder.complete({event.completed_ns, process, event.completion, event.output,
                        names.text(event.error), names.text(event.served_by)});
    }
  }
  return builder.finish();
}

Json LiveRun::checks_at(sim::Time now) const {
  Scenario checked = scenario_;
  checked.known_failures.clear();
  checked.expect.violation = true;  // The first anomaly suffices.
  std::erase_if(checked.checks, [](const Check& check) { return !check.is<HistoryCheck>(); });
  RunResult result;
  result.history = history_at(now);
  check_run(checked, result);
  Json checks = Json::array();
  const auto add = [&](const std::string& name, const std::string& group, const char* kind,
                       bool is_checked, const std::string& violation) {
    checks.push_back({{"name", name},
                      {"group", group},
                      {"kind", kind},
                      {"is_checked", is_checked},
                      {"violation", violation}});
  };
  for (const CheckResult& check : result.checks) {
    if (check.is_about_run || (!checks.empty() && checks.back()["name"] == check.name)) continue;
    add(check.name, "", check.code == kNoFinalStateCode ? "final" : "history",
        check.report && check.report->verdict != checkers::Verdict::unknown,
        check.verdict == RunVerdict::violation ? check.title : "");
  }
  for (const PropertySet& set : property_sets_) {
    for (const protocols::Property& property : set.properties->all()) {
      if (property.kind == protocols::PropertyKind::eventually) {
        const auto selects = [&](const Check& check) { return selects_property(check, property); };
        if (std::ranges::any_of(scenario_.checks, selects))
          add(property.name, set.group, "final", false, "");
        continue;
      }
      const auto first = set.first_checked.find(property.name);
      add(property.name, set.group,
          property.kind == protocols::PropertyKind::always ? "always" : "sometimes",
          first != set.first_checked.end() && first->second <= now,
          property.is_violated() && property.first_violation().at <= now
              ? property.first_violation().description
              : "");
    }
  }
  for (const Check& check : scenario_.checks) {
    if (check.is<AllPropertiesCheck>() || check.is<CostReport>()) continue;
    const std::string name = check.name + (check.load() ? load_scope_text(*check.load()) : "");
    if (std::ranges::none_of(checks, [&](const Json& listed) { return listed["name"] == name; }))
      add(name, "", "final", false, "");
  }
  return checks;
}

}  // namespace ordeal::tools
