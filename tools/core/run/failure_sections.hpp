#pragma once
// Ties the sections of a report to the failures that they explain.

#include <string>
#include <vector>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Returns the Diagnostic::subject for a violation. It covers the whole key, because one group or
/// test can fail in several ways.
inline std::string section_subject(const protocols::ViolationKey& key) {
  return key.subject + '\n' + key.cause + '\n' + key.site;
}

/// Returns the diagnostics of a run, without those that explain another failure than the leading
/// one.
inline std::vector<protocols::Diagnostic> reported_sections(const RunResult& result) {
  std::vector<protocols::Diagnostic> sections = result.protocol.diagnostics;
  std::erase_if(sections, [&](const protocols::Diagnostic& each) {
    if (each.check.empty()) return false;
    if (result.verdict != RunVerdict::violation) return true;
    const FailureKey key = result.leading_check()->key();
    return each.check != key.check ||
           each.subject != section_subject({key.subject, key.cause, key.site});
  });
  return sections;
}

}  // namespace ordeal::tools
