#include "tools/report/violation_summary.hpp"

#include <algorithm>
#include <vector>

namespace ordeal::tools {
namespace {

// Appends a period if needed. Some reasons end with a value and have no final punctuation.
std::string sentence(const std::string& text) { return text.ends_with('.') ? text : text + '.'; }

std::string with_semicolons(const std::vector<std::string>& words) {
  std::string out;
  for (const std::string& word : words) out += (out.empty() ? "" : "; ") + word;
  return out;
}

// Returns the first and last steps of the checker's reasoning, or an empty string if it gave none.
std::string why_text(const RunRecord& record) {
  const auto check = std::ranges::find_if(record.checks, [&](const RunRecord::CheckSummary& line) {
    return line.code == record.code && !line.reasons.empty();
  });
  if (check == record.checks.end()) return "";
  const std::string last = sentence(check->reasons.back());
  return check->reasons.size() == 1 ? last : sentence(check->reasons.front()) + ' ' + last;
}

std::string needed_text(const RunRecord& record) {
  std::vector<std::string> needed;
  std::size_t tried = 0;
  for (const RunRecord::FaultSummary& fault : record.faults) {
    tried += fault.needed ? 1 : 0;
    if (fault.needed.value_or(false)) needed.push_back(fault.text);
  }
  if (tried == 0) return "";
  if (needed.empty()) return "The violation persists if any single fault is removed.";
  return "Faults required for the violation: " + with_semicolons(needed) + '.';
}

}  // namespace

std::string violation_summary(const RunRecord& record) {
  if (record.verdict != RunVerdict::violation) return "";
  const std::string why = why_text(record);
  const std::string takes = needed_text(record);
  return why + (why.empty() || takes.empty() ? "" : " ") + takes;
}

}  // namespace ordeal::tools
