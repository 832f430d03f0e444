// Parses the items of `faults` that generate many faults, either at random (`random`) or
// exhaustively (`each`).
#include <algorithm>
#include <tuple>

#include "sim/faults/registry.hpp"
#include "tools/scenario/codes.hpp"
#include "tools/scenario/reading.hpp"
#include "tools/scenario/settings.hpp"
#include "tools/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using Words = std::vector<std::string>;

// Returns the fault kinds that a generator can choose. If `all` is true, returns only those that
// the keyword "all" includes.
Words drawn_kinds(bool all) {
  Words kinds;
  for (const sim::FaultSpec& row : sim::fault_table()) {
    const bool is_meant =
        row.drawn == sim::Drawn::yes || (row.drawn == sim::Drawn::by_name && !all);
    if (is_meant) kinds.emplace_back(row.kind);
  }
  // "partition" draws cuts of every shape; "split" draws only partitions into two groups.
  if (!all) kinds.emplace_back("split");
  return kinds;
}

// The values allowed in a list of fault kinds, and the wording for error messages.
struct KindWords {
  std::string key;   // "random"
  std::string each;  // "a random fault"
  Words known;
  Words all;  // the expansion of "all"
};

std::optional<Words> read_kinds(ParseContext& reading, const Value& value, const KindWords& words) {
  Document& document = reading.document;
  if (value.is_reported) return std::nullopt;
  if (value.is_scalar() && value.text == "all") return words.all;
  if (!value.is_list() || value.items.empty()) {
    document.error(value.is_scalar() || value.is_map() ? codes::kWrongShape : codes::kNoValue,
                   value.place, '"' + words.key + "\" is a list of kinds of faults, or all",
                   "kinds: " + listed(words.known));
    return std::nullopt;
  }
  Words kinds;
  bool is_good = true;
  for (const Value& item : value.items) {
    const auto kind = read_choice(document, item, words.each, words.known);
    if (!kind) {
      is_good = false;
    } else if (std::find(kinds.begin(), kinds.end(), *kind) != kinds.end()) {
      document.error(codes::kTwice, item.place, *kind + " appears twice in this list");
      is_good = false;
    } else {
      kinds.push_back(*kind);
    }
  }
  if (!is_good) return std::nullopt;
  return kinds;
}

// Parses `among`: a list of machines, or "clients". Returns an empty list after reporting an error.
Words read_among(ParseContext& reading, const Value& value) {
  if (value.is_scalar() && value.text == "clients") {
    const Words clients = reading.client_names();
    if (clients.empty()) {
      reading.document.error(codes::kNoSuchNode, value.place, "this scenario has no clients",
                             "clients: {count: 1}");
    }
    return clients;
  }
  if (value.is_reported) return {};
  if (!value.is_list() || value.items.empty()) {
    reading.document.error(codes::kWrongShape, value.place,
                           "\"among\" selects the targets of random faults",
                           "among: clients, or a list: among: [n1, c2]");
    return {};
  }
  Words names;
  for (const Value& item : value.items) {
    const auto name = read_machine(reading, item, true);
    if (!name) return {};
    names.push_back(*name);
  }
  return names;
}

}  // namespace

void add_generator(ParseContext& reading, const Value& every, sim::RandomFaults random) {
  if (random.first.value_or(random.every_least) >= reading.scenario.run_time) {
    reading.document.warning(codes::kAfterTheEnd, every.place,
                             "the first of these faults would start after the run ends (" +
                                 sim::duration_text(reading.scenario.run_time) + ")");
  }
  reading.scenario.random_faults.push_back(std::move(random));
}

void read_random(ParseContext& reading, const Value& item, std::size_t position) {
  Document& document = reading.document;
  const Fields fields(document, item, "a generator of random faults",
                      {"id", "first", "every", "random", "among", "lasts", "max_down", "aim"});
  sim::RandomFaults random;
  random.id = read_fault_id(reading, fields, std::to_string(position));
  bool is_good = !random.id.empty();
  const std::string example = "{every: 5s..15s, random: [crash, partition], lasts: 1s..5s}";
  const Value* every = fields.need("every", example);
  const Value* lasts = fields.find("lasts");
  const auto take = [&](const Value* value, sim::Duration least, sim::Duration& from,
                        sim::Duration& to) {
    if (value == nullptr) return;
    const auto range = read_duration_range(document, *value, least);
    if (range) std::tie(from, to) = std::pair{range->least, range->greatest};
    is_good = is_good && range.has_value();
  };
  random.lasts_least = std::chrono::seconds(1);
  random.lasts_greatest = std::chrono::seconds(5);
  take(every, std::chrono::milliseconds(1), random.every_least, random.every_greatest);
  take(lasts, sim::Duration{1}, random.lasts_least, random.lasts_greatest);
  if (const Value* first = fields.find("first")) {
    random.first = read_duration(document, *first);
    is_good = is_good && random.first.has_value();
  }
  const auto kinds =
      read_kinds(reading, *fields.find("random"),
                 {"random", "a random fault", drawn_kinds(false), drawn_kinds(true)});
  if (const Value* among = fields.find("among")) {
    random.among = read_among(reading, *among);
    is_good = is_good && !random.among.empty();
  }
  if (const Value* down = fields.find("max_down")) {
    const auto word = read_choice(document, *down, "\"max_down\"", {"minority", "all"});
    random.minority_down = word != "all";
    is_good = is_good && word.has_value();
  }
  if (const Value* aim = fields.find("aim")) {
    const auto word = read_choice(document, *aim, "\"aim\"", {"moments", "none"});
    random.aims = word == "moments";
    is_good = is_good && word.has_value();
  }
  if (random.aims && reading.spec != nullptr) {
    random.moments = moments_of(*reading.spec, fullest_settings(reading.scenario, *reading.spec));
  }
  if (every == nullptr || !kinds || !is_good || !is_new_fault(reading, fields, random.id)) return;
  // "all" stands for the kinds that can act; a kind that is named and cannot is an error.
  const Value& given = *fields.find("random");
  for (std::size_t i = 0; i < kinds->size(); ++i) {
    const Place* place = given.is_list() ? &given.items[i].place : nullptr;
    if (accept_fault_kind(reading, (*kinds)[i], random.among, place))
      random.kinds.push_back((*kinds)[i]);
  }
  add_generator(reading, *every, std::move(random));
}

// Example: {each: [crash, pause], times: 10, pairs: true, lasts: 300ms}
void read_each(ParseContext& reading, const Value& item, std::size_t position) {
  Document& document = reading.document;
  const Fields fields(document, item, "each fault", {"id", "each", "times", "pairs", "lasts"});
  const std::string id = read_fault_id(reading, fields, std::to_string(position));
  const auto kinds =
      read_kinds(reading, *fields.find("each"),
                 {"each", "one of each fault", sim::each_fault_kinds(), sim::each_fault_kinds()});
  std::optional<std::uint64_t> times = 5;
  std::optional<bool> pairs = false;
  std::optional<sim::Duration> lasts = std::chrono::milliseconds(300);
  if (const Value* value = fields.find("times")) {
    times = read_count(document, *value, "\"times\"", 1, 1'000);
  }
  if (const Value* value = fields.find("pairs")) pairs = read_flag(document, *value, "\"pairs\"");
  if (const Value* value = fields.find("lasts")) {
    lasts = read_duration(document, *value, sim::Duration{1});
  }
  if (id.empty() || !is_new_fault(reading, fields, id)) return;
  if (!kinds || !times || !pairs || !lasts || reading.spec == nullptr) return;
  const Words failpoints = names_enabled_by(
      *reading.spec, fullest_settings(reading.scenario, *reading.spec), reading.spec->failpoints);
  if (failpoints.empty()) {
    document.error(codes::kNoSuchFailpoint, item.place, reading.spec->name + " has no failpoints",
                   "write {every: 1s..2s, random: [crash]}");
  } else if (reading.scenario.each_fault) {
    document.error(codes::kTwice, item.place, "\"each\" appears twice", "write one list of kinds");
  } else {
    reading.scenario.each_fault = {id,     *kinds, reading.scenario.nodes, failpoints, *times,
                                   *pairs, *lasts};
  }
}

}  // namespace ordeal::tools
