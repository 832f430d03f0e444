#pragma once
// Labels the messages, emitted events and log lines of a failure's sequence diagram. A label has
// one line, so it keeps the parts that the failure mentions and the fields that vary in the run.

#include <map>
#include <set>
#include <string>

#include "tools/analysis/html/explanation.hpp"

namespace ordeal::tools {

/// Returns the runs of letters, digits, underscores and hyphens in `text`.
std::vector<std::string> words_in(std::string text);

class EventLabels {
 public:
  /// The width of a label in the wide diagram.
  static constexpr std::size_t kColumns = 81;

  /// `report` has the witness, and may be null. REQUIRES: `run` outlives this object.
  EventLabels(const FailedRun& run, const checkers::Report* report);

  /// Returns the label in at most `columns` columns.
  std::string of(const sim::TraceEvent& event, std::size_t columns = kColumns) const;
  /// Returns the label before it is abbreviated.
  std::string full_text(const sim::TraceEvent& event) const;
  /// Returns the longest value of the witness that occurs in the event, or an empty string. These
  /// are the arguments of its operations, or the numbers and identifiers in a program's failure
  /// message, if they are too long to occur by chance.
  std::string witness_value_in(const sim::TraceEvent& event) const;
  /// Returns true if `word`, such as the name of a node, occurs in the title of the failure.
  bool is_in_title(const std::string& word) const { return title_words_.contains(word); }
  /// Returns true for a packet without any text, such as a handshake.
  bool is_opaque(const sim::TraceEvent& event) const;

 private:
  void follow_values(const std::string& text, std::size_t length_min);
  const std::set<std::string>& constant_fields(const sim::TraceEvent& event) const;

  const FailedRun& run_;
  std::set<std::string> title_words_, witness_words_, witness_values_;
  mutable std::map<std::string_view, std::set<std::string>> constant_fields_;  // By type.
};

}  // namespace ordeal::tools
