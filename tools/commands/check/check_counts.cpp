#include "tools/commands/check/check_counts.hpp"

#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {

void CheckCounts::add(const CheckedFile& file) {
  using Outcome = CheckedFile::Outcome;
  if (file.outcome == Outcome::skipped) {
    ++skipped_;
  } else if (file.outcome == Outcome::absent) {
    ++absent_;
  } else if (file.outcome == Outcome::unreadable) {
    ++unreadable_;
  } else if (file.has_rejected_certificate()) {
    ++rejected_;
  } else if (file.verdict() == checkers::Verdict::valid) {
    ++valid_;
    known_ += file.has_known_failure;
  } else {
    ++(file.verdict() == checkers::Verdict::invalid ? invalid_ : unknown_);
  }
}

std::string CheckCounts::line() const {
  std::string text = grouped(valid_ - known_) + " valid, " + grouped(invalid_) + " invalid, " +
                     grouped(unknown_) + " unknown";
  if (known_ > 0) text += ", " + grouped(known_) + " with known failures";
  if (rejected_ > 0) text += ", " + counted(rejected_, "certificate") + " refused";
  if (has_unread()) text += ", " + grouped(unreadable_ + absent_) + " unreadable";
  if (skipped_ > 0) {
    text += "; skipped " + counted(skipped_, "file") + " of other kinds";
  }
  return text;
}

std::uint64_t CheckCounts::total_files() const {
  return valid_ + invalid_ + unknown_ + rejected_ + unreadable_ + absent_;
}

ExitCode CheckCounts::exit() const {
  if (invalid_ > 0) return ExitCode::violation;
  if (rejected_ > 0) return ExitCode::broken;
  if (absent_ > 0) return ExitCode::not_found;
  if (unreadable_ > 0) return ExitCode::invalid_file;
  if (unknown_ > 0) return ExitCode::inconclusive;
  return valid_ > 0 ? ExitCode::ok : ExitCode::not_found;
}

}  // namespace ordeal::tools
