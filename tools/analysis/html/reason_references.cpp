#include "tools/analysis/html/reason_references.hpp"

#include <algorithm>
#include <string_view>

#include "checkers/history/describe.hpp"

namespace ordeal::tools {
namespace {

using checkers::Operation;
using checkers::OperationId;
using At = OperationReference::At;

bool is_word(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

// Returns true if `text` contains `words` other than as part of a longer word or number.
bool says(std::string_view text, std::string_view words) {
  if (words.empty()) return false;
  for (auto at = text.find(words); at != text.npos; at = text.find(words, at + 1)) {
    const std::size_t end = at + words.size();
    const bool begins = at == 0 || !is_word(text[at - 1]) || !is_word(words.front());
    const bool ends = end == text.size() || !is_word(text[end]) || !is_word(words.back());
    if (begins && ends) return true;
  }
  return false;
}

class ReasonReader {
 public:
  explicit ReasonReader(const CheckedHistory& evaluated)
      : history_(evaluated.history), report_(evaluated.report) {}

  ReasonReferences run() {
    for (std::size_t i = 0; i < report_.named.size(); ++i) {
      found_.names.emplace(report_.named[i], "T" + std::to_string(i + 1));
    }
    for (const checkers::ReasonStep& reason_step : report_.steps) {
      found_.precedences.push_back({reason_step.step.from, reason_step.step.to,
                                    reason_step.step.kind, reason_step.key, reason_step.reason + 1,
                                    true});
    }
    if (!found_.names.empty()) return std::move(found_);
    collect_timestamps();
    for (std::size_t i = 0; i < report_.reasons.size(); ++i) point_at(i);
    return std::move(found_);
  }

 private:
  // An invocation or completion in the witness. It is used only if its timestamp is unique (`times`
  // is 1).
  struct Moment {
    OperationId id;
    At at;
    std::uint64_t times = 0;
  };
  void collect_timestamps() {
    for (const OperationId id : report_.witness) {
      const Operation& operation = history_.operation(id);
      const auto add = [&](const std::string& text, At at) {
        Moment& timestamp = timestamps_.try_emplace(text, Moment{id, at}).first->second;
        ++timestamp.times;
      };
      add(checkers::invoked_text(history_, operation), At::begin);
      if (!operation.is_pending()) add(checkers::completed_text(history_, operation), At::end);
      const std::string words = checkers::operation_text(history_, operation);
      ++ambiguous_timestamps_[words];
    }
  }

  void point_at(std::size_t index) {
    const std::string& reason = report_.reasons[index];
    std::vector<OperationReference> operations_referenced;
    for (const auto& [text, timestamp] : timestamps_) {
      if (timestamp.times == 1 && says(reason, text)) {
        operations_referenced.push_back({index + 1, timestamp.id, timestamp.at});
      }
    }
    for (const OperationId id : report_.witness) {
      const auto points_there = [&](const OperationReference& pointer) { return pointer.id == id; };
      if (std::ranges::any_of(operations_referenced, points_there) || !says_operation(reason, id))
        continue;
      operations_referenced.push_back({index + 1, id, At::operation});
    }
    std::ranges::sort(operations_referenced, {},
                      [](const OperationReference& p) { return std::pair(p.id, p.at); });
    find_precedence(index + 1, operations_referenced);
    found_.operations_referenced.insert(found_.operations_referenced.end(),
                                        operations_referenced.begin(), operations_referenced.end());
  }

  bool says_operation(const std::string& reason, OperationId id) const {
    const Operation& operation = history_.operation(id);
    const std::string words = checkers::operation_text(history_, operation);
    if (ambiguous_timestamps_.at(words) == 1 && says(reason, words)) return true;
    if (says(reason, checkers::subject_text(history_, operation))) return true;
    const bool is_only_read =
        reads_of_witness() == 1 && operation.function == checkers::Function::read;
    return is_only_read && (says(reason, "the read") || says(reason, "The read"));
  }

  std::size_t reads_of_witness() const {
    return static_cast<std::size_t>(std::ranges::count_if(report_.witness, [&](OperationId id) {
      return history_.operation(id).function == checkers::Function::read;
    }));
  }

  // Adds a real-time edge if the reason mentions exactly one completion and one later invocation of
  // another operation.
  void find_precedence(std::size_t reason,
                       const std::vector<OperationReference>& operations_referenced) {
    const auto end = std::ranges::find(operations_referenced, At::end, &OperationReference::at);
    const auto begin = std::ranges::find(operations_referenced, At::begin, &OperationReference::at);
    const auto is_sole = [&](At at) {
      return std::ranges::count(operations_referenced, at, &OperationReference::at) == 1;
    };
    if (!is_sole(At::end) || !is_sole(At::begin) || end->id == begin->id) return;
    const Operation& first = history_.operation(end->id);
    const Operation& second = history_.operation(begin->id);
    if (first.complete_event > second.invoke_event) return;
    const auto is_known = [&](const Precedence& known) {
      return known.from == end->id && known.to == begin->id;
    };
    if (std::ranges::any_of(found_.precedences, is_known)) return;
    found_.precedences.push_back(
        {end->id, begin->id, checkers::Dependency::realtime, "", reason, false});
  }

  const checkers::History& history_;
  const checkers::Report& report_;
  ReasonReferences found_;
  std::map<std::string, Moment> timestamps_;
  std::map<std::string, std::uint64_t> ambiguous_timestamps_;
};

}  // namespace

ReasonReferences find_references(const CheckedHistory& evaluated) {
  return ReasonReader(evaluated).run();
}

std::string kind_text(const Precedence& precedence) {
  const std::string name(checkers::dependency_name(precedence.kind));
  return precedence.key.empty() ? name : name + ' ' + precedence.key;
}

}  // namespace ordeal::tools
