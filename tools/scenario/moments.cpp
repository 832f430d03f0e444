#include <algorithm>
#include <array>

#include "tools/scenario/reading.hpp"
#include "tools/scenario/values.hpp"

namespace ordeal::tools {
namespace {

// Parses a fault trigger: {mark: voted, node: n1}, {sent: Vote, from: n1}, {delivered: Vote, to:
// n1} or {role: leader}.
std::optional<sim::Moment> read_moment(ParseContext& reading, const Fields& fields) {
  using Kind = sim::Moment::Kind;
  struct Row {
    std::string_view what;
    std::string_view who;
    Kind kind;
    std::optional<std::string> (*read)(ParseContext&, const Value&);
  };
  constexpr std::array<Row, 4> kRows = {{{"mark", "node", Kind::failpoint, read_failpoint},
                                         {"role", "node", Kind::role, read_role},
                                         {"sent", "from", Kind::sent, read_message_type},
                                         {"delivered", "to", Kind::delivered, read_message_type}}};
  const auto row =
      std::ranges::find_if(kRows, [&](const Row& one) { return fields.find(one.what) != nullptr; });
  if (row == kRows.end()) {
    static_cast<void>(fields.need("mark", "at: {mark: became_leader, count: 2}"));
    return std::nullopt;
  }
  for (const Row& other : kRows) {
    if (other.kind != row->kind && fields.exclude(row->what, other.what)) return std::nullopt;
    if (other.who != row->who && fields.exclude(row->what, other.who)) return std::nullopt;
  }
  const auto name = row->read(reading, *fields.find(row->what));
  if (!name) return std::nullopt;
  sim::Moment moment{row->kind, *name, "", 1};
  if (const Value* who = fields.find(row->who)) {
    const auto node = read_machine(reading, *who, true);
    if (!node) return std::nullopt;
    moment.node = *node;
  }
  return moment;
}

}  // namespace

bool read_at_moment(ParseContext& reading, const Value& at, sim::PlannedFault& planned) {
  Document& document = reading.document;
  const Fields fields(
      document, at, "\"at\"",
      {"mark", "role", "sent", "delivered", "node", "from", "to", "count", "after", "within"});
  planned.moment = read_moment(reading, fields);
  bool is_good = planned.moment.has_value();
  if (const Value* count = fields.find("count")) {
    const auto number = read_count(document, *count, "the count of a failpoint", 1, 1'000'000'000);
    if (number && planned.moment) planned.moment->count = *number;
    is_good = is_good && number.has_value();
  }
  if (const Value* after = fields.find("after")) {
    const auto time = read_duration(document, *after);
    if (time) planned.at = sim::Time{*time};
    is_good = is_good && time.has_value();
  }
  if (const Value* within = fields.find("within")) {
    planned.trigger_timeout = read_duration(document, *within, sim::Duration{1});
    if (!planned.at) planned.at = sim::Time{};
    is_good = is_good && planned.trigger_timeout.has_value();
  }
  return is_good;
}

std::vector<sim::Moment> moments_of(const protocols::ProtocolSpec& spec,
                                    const protocols::Settings& settings) {
  using Kind = sim::Moment::Kind;
  std::vector<sim::Moment> moments;
  const auto add = [&](Kind kind, const std::vector<std::string>& names) {
    for (const std::string& name : names) moments.push_back({kind, name, "", 1});
  };
  const std::vector<std::string> messages = names_enabled_by(spec, settings, spec.messages);
  add(Kind::failpoint, names_enabled_by(spec, settings, spec.failpoints));
  if (spec.roles) add(Kind::role, *spec.roles);
  add(Kind::sent, messages);
  add(Kind::delivered, messages);
  return moments;
}

}  // namespace ordeal::tools
