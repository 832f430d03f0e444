#pragma once
// What a verdict rests on that nobody said: what reads of nil mean, and what keys held at first.

#include <string>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/judge.hpp"
#include "checkers/models/semantics.hpp"
#include "checkers/verdict.hpp"

namespace ordeal::tools {

/// Takes the words of --initial: VALUE for all keys, KEY=VALUE for one, `unknown` for what the
/// first reads show. A value is nil, an integer, or a text (in quotes if it looks like one of
/// those).
void set_initial(const std::vector<std::string>& words, checkers::History& history,
                 checkers::Semantics& semantics);

/// Returns the value that a command-line argument stands for, as in set_initial(). A text is added
/// to the history's pool.
checkers::Value parse_history_value(const std::string& word, checkers::History& history);

/// Is --initial of any use to that model? Sets, lists and texts begin empty.
bool may_hold_something(const std::string& model);

/// Adds a warning to a valid report of a history without times of calls and returns: what they
/// would tell of was not looked for.
void tell_missing_times(const checkers::Judge& judge, checkers::Report& report);

/// Adds a warning to a report whose verdict would be the other one if reads of nil were read the
/// other way, if keys held something else at first, or if --initial could explain it.
void tell_readings(checkers::Judge& judge, const checkers::CheckerRow& checker,
                   checkers::Report& report);

/// Changes a valid verdict to unknown if it depends on an initial state that was guessed from the
/// history, and adds a warning that names the flag to pass. Returns whether it changed the verdict.
bool withhold_guessed_verdict(checkers::Judge& judge, const checkers::CheckerRow& checker,
                              checkers::Report& report);

}  // namespace ordeal::tools
