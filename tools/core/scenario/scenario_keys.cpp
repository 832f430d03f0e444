// Declares the top-level keys of a scenario, and prints them.
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

void read_format(const Input& in) {
  if (!require_scalar(in.document, in.value, "the format") || in.value.text == "1") return;
  in.error(codes::kUnsupportedFormat, "this version reads format 1, not \"" + in.value.text + '"',
           "write sim: 1");
}

KeySet limit_keys(Scenario& scenario) {
  const auto events = [](const char* name, std::uint64_t& limit, const char* about) -> KeySpec {
    return key(name, as::count(limit, 1, INT64_MAX), about).called("the number of events");
  };
  return {events("events", scenario.limits.events_max, "the number of events in a run"),
          events("events_per_instant", scenario.limits.events_per_instant_max,
                 "the number of events at one instant of simulated time"),
          key("stack", as::size(scenario.stack_size, 16 * 1024, 64 * 1024 * 1024),
              "the stack size of a fiber")};
}

Codec seeds_codec(SeedRange& seeds) {
  const auto read = [&seeds](const Input& in) {
    const auto range = read_count_range(in.document, in.value, in.subject);
    if (!range) return;
    const bool is_number = !in.value.text.contains('.');  // "20" means 1..20
    seeds = {is_number ? 1 : range->min, range->max};
    if (!is_number || range->max != 0) return;
    in.error(codes::kOutOfBounds, "the number of seeds is at least 1",
             "to run seed 0 alone, write 0..0");
  };
  return {Form::count_range, read,
          [&seeds] { return std::to_string(seeds.first) + ".." + std::to_string(seeds.last); }};
}

void read_overrides(const Input& in) {
  for (const auto& [name, value] :
       map_entries(in.document, in.value, "\"override\" is a map from decisions to their values",
                   "for example {faults/2/happens: false}")) {
    if (!require_scalar(in.document, *value, "the value of a decision")) continue;
    in.context.scenario.overrides[name.text] = value->text;
    if (is_decision_name(name.text)) continue;
    in.document.error(codes::kBadName, name.location, '"' + name.text + "\" is not a decision name",
                      "`sim run --decisions` lists them: faults/2/happens, n1/random/...");
  }
}

KeySet evidence_keys(RequiredEvidence& evidence) {
  return {
      key("faults", as::enumerator(evidence.faults, {"noticed", "applied", "optional"}),
          "whether some requested fault must be noticed by the system, or only be applied to it"),
      key("operations", as::flag(evidence.needs_operations, "required", "optional"),
          "whether each checker needs a successful update and read, and each of the workload's "
          "`commands` a success"),
      key("clients", as::enumerator(evidence.clients, {"auto", "any", "all"}),
          "whether any client or all clients must be served at the end")
          .printed_if(evidence.clients != RequiredEvidence::Clients::automatic)};
}

KeySet header_keys(Scenario& scenario) {
  return {key("sim", as::choice({}, {"1"}).with(read_format, [] { return "1"; }),
              "the version of the format")
              .required("sim: 1"),
          key("scenario", as::name(scenario.name), "the name of the scenario")
              .by_default("the file name")
              .called("the name of a scenario"),
          key("about", as::quoted(as::text(scenario.about)), "a free-text description")};
}

// Returns the keys that follow the nodes.
KeySet section_keys(Scenario& scenario) {
  const auto print_workload = [&scenario] { return workload_keys(scenario.workload).block(); };
  return {
      key("clients", clients_codec(scenario),
          "the clients, each of which runs one operation at a time"),
      key("network", as::block(as::map(scenario, network_keys)).named("network"),
          "the behavior of the network in the absence of faults"),
      key("disk", as::map(scenario, disk_keys),
          "the behavior of the disks in the absence of faults"),
      key("clocks", clocks_codec(scenario), "the clocks that are wrong from the start"),
      key("workload", {Form::workload, read_workload, print_workload},
          "the operations that clients issue")
          .printed_if(scenario.clients.count != 0),
      key("time", as::map(scenario, time_keys), "the duration of the run, in simulated time"),
      key("faults", faults_codec(scenario), "faults and generators of faults"),
      key("thread_pauses", thread_pauses_codec(scenario),
          "where the threads of unmodified servers are held back, which exposes their races"),
      key("steps", steps_codec(scenario), "a script, whose steps run in order"),
      key("check", checks_codec(scenario), "the checks")
          .by_default("the workload's checker and the protocol's invariants"),
      key("expect", expect_codec(scenario.expect), "the expected verdict"),
      key("known_failures", known_failures_codec(scenario),
          "open bugs, which are counted but do not fail a run; or a file that lists them"),
      key("focus", as::optional(scenario.focus, failure_pattern_codec),
          "the failure that is reported, shrunk and kept if a run has several"),
      key("guards", guards_codec(scenario), "for a regression: the failure that it guards against"),
      key("seeds", seeds_codec(scenario.seeds), "the seeds to run: a range, or N for 1..N"),
      key("branch", branch_codec(scenario.branch),
          "for unmodified servers: the run that this one repeats up to a point, or none"),
      key("fuzz", fuzz_codec(scenario.fuzz),
          "for unmodified servers: what `sim fuzz` may draw besides faults and settings"),
      key("drawn", as::optional(scenario.drawn, drawn_codec),
          "written by `sim fuzz`: the constraints under which a regression draws new scenarios"),
      key("randomness", as::enumerator(scenario.randomness, {"seeded", "none"}),
          "with none, every decision that is not overridden takes its default value")
          .printed_if(scenario.randomness == sim::Randomness::none),
      key("override", as::texts_by_name(scenario.overrides, read_overrides),
          "fixed values of decisions, such as {faults/2/happens: false}"),
      key("limits", as::map(scenario, limit_keys), "the limits at which a run is stopped"),
      key("evidence", as::map(scenario.evidence, evidence_keys),
          "the evidence without which a run is inconclusive")
          .printed_if(scenario.evidence != RequiredEvidence{})};
}

}  // namespace

KeySet time_keys(Scenario& scenario) {
  const auto validate = [&scenario](const Input& in) {
    const sim::Duration none{};
    if (scenario.recovery_time != none || scenario.recovery_time_max == none) return;
    in.error(codes::kBadRange, "a range of recovery times cannot start at 0s",
             "0s means that the faults are never healed; write for example 1s..60s");
  };
  Codec recovery = as::duration_range(scenario.recovery_time, scenario.recovery_time_max, {});
  recovery.print = [&scenario] {
    const sim::Duration longest = longest_recovery(scenario);
    return sim::duration_text(scenario.recovery_time) +
           (longest == scenario.recovery_time ? "" : ".." + sim::duration_text(longest));
  };
  return {key("run", as::duration(scenario.run_time, std::chrono::milliseconds(1)),
              "the phase in which clients work and faults are injected"),
          key("recover", recovery,
              "the following phase, in which all faults are healed; within a range, it lasts until "
              "liveness is decided")
              .then(validate)};
}

bool is_decision_name(const std::string& name) {
  return !name.empty() && name.front() != '/' && name.back() != '/' && !name.contains("//") &&
         name.contains('/');
}

KeySpec shrunk_key(Shrunk& shrunk) {
  return key("shrunk", as::enumerator(shrunk, {"partly", "minimal", "zeroed"}),
             "in a counterexample: how far `sim shrink` came; only reports use it");
}

KeySet scenario_keys(Scenario& scenario) {
  KeySet keys = header_keys(scenario);
  keys.add(key("nodes", Form::nodes, "the nodes and the protocol or program that they run"));
  keys.add(key("services", Codec(Form::section).named("services"),
               "a call graph of services, by name; it replaces `nodes`"));
  keys.add(key("requests", Codec(Form::section).named("requests"),
               "the classes of requests that clients send to `services`, by name"));
  keys.add(key("project", Form::text,
               "an application's folder; its programs start in a writable copy at /project"));
  keys.add(key("source_root", Form::text,
               "without `project`: the folder that is visible whole, and read-only, to the "
               "programs that it holds")
               .by_default("the scenario's"));
  keys.add(key("settings", as::dictionary(as::any_of({Form::scalar, as::list(Form::scalar)})),
               "for unmodified servers: the values of placeholders {settings.NAME}; each trunk "
               "draws from a list or a range"));
  keys.add(key("compose", Form::text, "a compose file, whose services become node groups"));
  keys.add(key("tests", Codec(Form::section).named("tests"), "an application's own tests"));
  keys.add_all(section_keys(scenario));
  keys.add(shrunk_key(scenario.shrunk));
  return keys;
}

std::string original_text(const Scenario& regression) {
  const Scenario& original = *regression.guards->original;
  std::string system = original.backend->nodes_text(original);
  if (system == regression.backend->nodes_text(regression)) system.clear();
  const std::string text = "scenario: " + original.name + '\n' + system +
                           section_keys(for_printing(original)).text("\n");
  return "\n  " + joined(split_at(text, '\n'), "\n  ");
}

std::string resolved_text(const Scenario& scenario) {
  return header_keys(for_printing(scenario)).text("\n") + '\n' +
         scenario.backend->nodes_text(scenario) + section_keys(for_printing(scenario)).text("\n") +
         '\n';
}

}  // namespace ordeal::tools
