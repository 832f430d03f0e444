#include "tools/analysis/html/violation_summary.hpp"

#include <algorithm>
#include <vector>

#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Appends a period if needed. Some reasons end with a value and have no final punctuation.
std::string sentence(const std::string& text) { return text.ends_with('.') ? text : text + '.'; }

// Returns the check that explains the violation, or null if there is none.
const RunRecord::CheckSummary* explaining_check(const RunRecord& record) {
  const auto check = std::ranges::find_if(record.checks, [&](const RunRecord::CheckSummary& line) {
    return line.code == record.key.code && !line.reasons.empty();
  });
  return check == record.checks.end() ? nullptr : &*check;
}

// Returns the checker's reasoning, or an empty string if it gave none. A step may refer to the
// previous one, so long reasoning is cut at its end.
std::string why_text(const RunRecord& record) {
  const RunRecord::CheckSummary* check = explaining_check(record);
  if (check == nullptr) return "";
  constexpr std::size_t kBytesMax = 300;
  std::string text = sentence(check->reasons.front());
  for (std::size_t i = 1; i < check->reasons.size(); ++i) {
    const std::size_t left = check->reasons.size() - i;
    if (left > 1 && text.size() + check->reasons[i].size() > kBytesMax)
      return text + " (" + counted(left, "more step") + " in the text report.)";
    text += ' ' + sentence(check->reasons[i]);
  }
  return text;
}

std::string needed_text(const RunRecord& record) {
  std::vector<std::string> needed;
  std::size_t tried = 0;
  for (const RunRecord::FaultSummary& fault : record.faults) {
    tried += fault.needed || fault.is_alternative ? 1 : 0;
    if (fault.needed.value_or(false)) needed.push_back(fault.text);
  }
  if (tried == 0) return "";
  if (needed.empty()) return "The same kind of violation occurs if any single fault is removed.";
  return "Faults required for the violation: " + joined(needed, "; ") + '.';
}

}  // namespace

std::string violation_summary(const RunRecord& record) {
  if (record.verdict != RunVerdict::violation) return "";
  const std::string why = why_text(record);
  const std::string takes = needed_text(record);
  return why + (why.empty() || takes.empty() ? "" : " ") + takes;
}

std::string violation_details(const RunRecord& record) {
  constexpr std::size_t kOperationsMax = 8;
  const RunRecord::CheckSummary* check = explaining_check(record);
  if (record.verdict != RunVerdict::violation || check == nullptr) return "";
  std::string text;
  for (std::size_t i = 0; i < std::min(check->witness.size(), kOperationsMax); ++i) {
    const RunRecord::OperationSummary& each = check->witness[i];
    text += "  " + sim::seconds_text(sim::Duration(each.invoked_ns)) + "  " + each.client + "  " +
            each.operation + "  " + each.result +
            (each.node.empty() ? "" : "  answered by " + each.node) + '\n';
  }
  if (check->witness.size() > kOperationsMax) {
    text += "  and " + counted(check->witness.size() - kOperationsMax, "more operation") + '\n';
  }
  return text + joined(check->reasons, " ", sentence);
}

}  // namespace ordeal::tools
