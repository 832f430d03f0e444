#include "tools/backends/maelstrom/reported_state.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "tools/core/support/markup.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kReportedCellsMax = 40;
constexpr std::size_t kReportedTextMax = 200;

std::string complete_text(const Json& value) {
  return value.is_string() ? value.get<std::string>() : compact_json(value);
}

std::string reported_text(const Json& value) {
  return shortened(complete_text(value), kReportedTextMax);
}

[[noreturn]] void reject_value(const std::string& subject, const Json& value,
                               const std::string& expected) {
  throw std::invalid_argument(subject + " is " + shortened(compact_json(value), 80) +
                              ", but must be " + expected);
}

std::uint64_t reported_number(const std::string& key, const Json& value) {
  if (!value.is_number_unsigned()) reject_value('"' + key + '"', value, "an integer of at least 0");
  return value.get<std::uint64_t>();
}

std::string reported_role(const Json& value) {
  std::string role = lower_case(value.is_string() ? value.get<std::string>() : "");
  if (role.empty() || !has_only_word_characters(role, "_"))
    reject_value("\"role\"", value, "a name such as \"leader\"");
  return role;
}

ReportedEntry reported_entry(std::uint64_t index, const Json& value) {
  const bool is_list = value.is_array() && !value.empty();
  const Json term = is_list ? value[0] : value.is_object() ? value.value("term", Json()) : Json();
  if (!term.is_number_unsigned()) {
    reject_value("log entry " + std::to_string(index), value,
                 "[term, command] or an object with a \"term\"");
  }
  // The order of an object's keys may differ between nodes.
  const nlohmann::json command = !is_list ? value : value.size() > 1 ? value[1] : Json();
  return {term.get<std::uint64_t>(), command.dump()};
}

void set_snapshot_index(ReportedState& state, std::uint64_t index) {
  const std::uint64_t covered =
      index < state.snapshot_index ? UINT64_MAX : index - state.snapshot_index;
  const auto removed = std::min<std::uint64_t>(covered, state.log.size());
  state.log.erase(state.log.begin(), state.log.begin() + static_cast<std::ptrdiff_t>(removed));
  state.snapshot_index = index;
}

// Replaces the entries from `log_from` on. Returns a description, or "" if nothing has changed.
std::string replace_suffix(ReportedState& state, const Json& body) {
  const Json& entries = body.at("log");
  if (!entries.is_array()) reject_value("\"log\"", entries, "a list of [term, command]");
  const Json first = body.value("log_from", Json(state.snapshot_index + 1));
  std::uint64_t index = reported_number("log_from", first);
  if (index <= state.snapshot_index || index > state.last_index() + 1) {
    reject_value("\"log_from\"", first,
                 "between " + std::to_string(state.snapshot_index + 1) + " and " +
                     std::to_string(state.last_index() + 1));
  }
  std::vector<ReportedEntry> added;
  for (const Json& value : entries) {
    ReportedEntry entry = reported_entry(index + added.size(), value);
    if (added.empty() && index <= state.last_index() && *state.entry(index) == entry) {
      ++index;
    } else {
      added.push_back(std::move(entry));
    }
  }
  state.first_changed = index;
  state.was_truncated = index <= state.last_index();
  if (added.empty() && !state.was_truncated) return "";
  state.log.resize(index - state.snapshot_index - 1);
  std::string terms = added.empty() ? " none" : "";
  for (ReportedEntry& entry : added) {
    terms += ' ' + std::to_string(entry.term);
    state.log.push_back(std::move(entry));
  }
  return "log[" + std::to_string(index) + "..] =" + shortened(terms, kReportedTextMax);
}

}  // namespace

const ReportedEntry* ReportedState::entry(std::uint64_t index) const {
  if (index <= snapshot_index || index > last_index()) return nullptr;
  return &log[index - snapshot_index - 1];
}

std::string ReportedState::apply(const Json& body) {
  ++reports;
  std::string changes;
  const auto describe = [&](const std::string& change) {
    changes += (changes.empty() || change.empty() ? "" : ", ") + change;
  };
  for (const auto& [key, value] : body.items()) {
    if (key == "type" || key == "log_from") continue;
    keys.insert(key);
    if (key == "log") continue;
    if (key == "role") {
      role = reported_role(value);
    } else if (key == "term") {
      term = reported_number(key, value);
    } else if (key == "commit") {
      commit = reported_number(key, value);
    } else if (key == "snapshot_index") {
      set_snapshot_index(*this, reported_number(key, value));
    } else if (key == "vote") {
      vote = value.is_null() ? "" : complete_text(value);
    } else if (key == "group") {
      group = complete_text(value);
    } else {
      others[key] = complete_text(value);
    }
    describe(key + " = " + reported_text(value));
  }
  first_changed = last_index() + 1;
  was_truncated = false;
  if (body.contains("log")) describe(replace_suffix(*this, body));
  return changes;
}

std::vector<protocols::StateRow> ReportedState::rows() const {
  std::vector<protocols::StateRow> rows;
  if (keys.contains("log")) {
    protocols::StateRow& row = rows.emplace_back(protocols::StateRow{"log", {}});
    const std::uint64_t hidden = last_index() - std::min(log.size(), kReportedCellsMax);
    if (hidden > 0) row.name += " from " + std::to_string(hidden + 1);
    for (std::uint64_t index = hidden + 1; index <= last_index(); ++index) {
      row.cells.push_back(std::to_string(entry(index)->term));
      if (index <= commit) row.settled = row.cells.size();
    }
  } else if (keys.contains("commit")) {
    rows.push_back({"commit", {std::to_string(commit)}});
  }
  if (!vote.empty()) {
    rows.push_back(
        {"vote", {shortened(vote, kReportedTextMax) + " in term " + std::to_string(term)}});
  }
  if (!group.empty()) rows.push_back({"group", {shortened(group, kReportedTextMax)}});
  for (const auto& [key, text] : others) rows.push_back({key, {shortened(text, kReportedTextMax)}});
  return rows;
}

}  // namespace ordeal::tools
