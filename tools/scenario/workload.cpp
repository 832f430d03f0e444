#include <algorithm>
#include <utility>

#include "tools/scenario/codes.hpp"
#include "tools/scenario/reading.hpp"
#include "tools/scenario/sample.hpp"
#include "tools/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using Words = std::vector<std::string>;

bool is_unserved(const ParseContext& reading, const std::string& part) {
  if (reading.spec == nullptr) return false;
  const Words& unserved = reading.spec->unserved;
  return std::find(unserved.begin(), unserved.end(), part) != unserved.end();
}

// Returns the workload with its defaults. If the protocol does not support an operation, its share
// of the mix goes to the preceding operation.
Workload make_default_workload(const ParseContext& reading, const WorkloadSpec& row) {
  Workload workload = Workload::default_value(row.name);
  std::string before;
  for (const MixSpec& part : row.mix) {
    const std::string name(part.name);
    if (!is_unserved(reading, name)) {
      before = name;
    } else if (!before.empty()) {
      workload.mix[before] += std::exchange(workload.mix[name], 0);
    }
  }
  return workload;
}

void read_mix(ParseContext& reading, const WorkloadSpec& row, const Value& value) {
  Document& document = reading.document;
  Words known;
  for (const MixSpec& part : row.mix) known.emplace_back(part.name);
  const Fields fields(document, value, "\"mix\"", known);
  if (!fields.is_map()) return;
  int sum = 0;
  bool is_good = true;
  for (const std::string& name : known) {
    int& percent = reading.scenario.workload.mix[name];
    percent = 0;
    const Value* given = fields.find(name);
    if (given == nullptr) continue;
    const std::optional<int> read = read_percent(document, *given);
    is_good = is_good && read.has_value();
    percent = read.value_or(0);
    sum += percent;
    if (percent == 0 || !is_unserved(reading, name)) continue;
    document.error(codes::kNotServed, given->place, reading.spec->name + " serves no " + name,
                   "write " + name + ": 0%");
  }
  if (is_good && sum != 100) {
    document.error(
        codes::kMixSumMismatch, value.place,
        "the percentages of a mix must add up to 100%, not " + std::to_string(sum) + "%");
  }
}

void read_final_reads(ParseContext& reading, const Value& value) {
  const auto word = read_choice(reading.document, value, "\"final_reads\"", {"none", "one", "all"});
  if (!word) return;
  reading.scenario.workload.final_reads = *word == "none"  ? FinalReads::none
                                          : *word == "one" ? FinalReads::one
                                                           : FinalReads::all;
}

// Looks up the workload kind without reporting errors. The kind is needed first because it
// determines which other keys are valid.
const WorkloadSpec& row_of(const ParseContext& reading, const Value& value) {
  const Value* kind = value.is_map() ? value.find("kind") : nullptr;
  const WorkloadSpec* named = kind != nullptr ? find_workload(kind->text) : nullptr;
  return named != nullptr ? *named : *find_workload(reading.scenario.workload.kind);
}

// Reports an error if the workload kind is unknown or the protocol does not support it.
void check_kind(ParseContext& reading, const Fields& fields, const WorkloadSpec& row) {
  const Value* kind = fields.find("kind");
  Words known;
  for (const WorkloadSpec& each : workload_table()) known.emplace_back(each.name);
  if (kind != nullptr && !read_choice(reading.document, *kind, "the kind of a workload", known)) {
    return;
  }
  if (reading.spec == nullptr) return;
  const Words& served = reading.spec->workloads;
  if (std::find(served.begin(), served.end(), row.name) != served.end()) return;
  reading.document.error(
      codes::kNotServed, kind != nullptr ? kind->place : fields.place_of("kind"),
      reading.spec->name + " does not serve the workload " + std::string(row.name),
      served.empty() ? "it has no clients: leave \"workload\" out"
                     : "it serves: " + listed(served));
}

}  // namespace

void default_workload(ParseContext& reading) {
  if (reading.spec == nullptr || reading.spec->workloads.empty()) return;
  const WorkloadSpec* row = find_workload(reading.spec->workloads.front());
  sim::require(row != nullptr, "a protocol's workloads must be registered");
  reading.scenario.workload = make_default_workload(reading, *row);
}

void choose_workload_for_steps(ParseContext& reading) {
  const Value* given = reading.document.root().find("workload");
  const bool is_given = given != nullptr && given->is_map() && given->find("kind") != nullptr;
  if (is_given || reading.spec == nullptr || reading.document.error_count() != 0) return;
  const Workload first = reading.scenario.workload;
  for (const std::string& kind : reading.spec->workloads) {
    Workload& workload = reading.scenario.workload;
    const WorkloadSpec& row = *find_workload(kind);
    const bool is_asked = std::ranges::all_of(reading.scenario.steps, [&](const Step& step) {
      const bool asks = step.kind == StepKind::perform || step.kind == StepKind::begin;
      return !asks || asks_for(row, step.operation);
    });
    if (!is_asked) continue;
    workload = make_default_workload(reading, row);
    workload.operations_max = first.operations_max;
    workload.final_reads = first.final_reads;
    Check check;
    check.name = default_checker(reading);
    if (check.name.empty()) return;
    const checkers::History sample = sample_history(reading.scenario);
    if (why_not_checked(sample, reading.scenario, check).empty()) return;
  }
  reading.scenario.workload = first;
}

void read_workload(ParseContext& reading, const Value& value) {
  Document& document = reading.document;
  reading.workload_is_given = true;
  const WorkloadSpec& row = row_of(reading, value);
  Words known = {"kind", "rate"};
  for (const NumberSpec& number : row.numbers) known.emplace_back(number.name);
  known.insert(known.end(), {"mix", "operations", "final_reads"});
  const Fields fields(document, value, "\"workload\"", known);
  if (!fields.is_map()) return;
  check_kind(reading, fields, row);
  Workload& workload = reading.scenario.workload;
  workload = make_default_workload(reading, row);
  if (const Value* rate = fields.find("rate")) {
    workload.operations_per_minute = read_rate(document, *rate).value_or(0);
  }
  for (const NumberSpec& number : row.numbers) {
    const Value* given = fields.find(number.name);
    if (given == nullptr) continue;
    const auto count = read_count(document, *given, std::string(number.about),
                                  static_cast<std::uint64_t>(number.least),
                                  static_cast<std::uint64_t>(number.greatest));
    if (count) workload.numbers[std::string(number.name)] = static_cast<std::int64_t>(*count);
  }
  if (const Value* mix = fields.find("mix")) read_mix(reading, row, *mix);
  if (const Value* reads = fields.find("final_reads")) read_final_reads(reading, *reads);
  if (const Value* operations = fields.find("operations")) {
    const auto most =
        read_count(document, *operations, "the number of operations", 0, 1'000'000'000);
    if (most) workload.operations_max = static_cast<std::int64_t>(*most);
  }
}

}  // namespace ordeal::tools
