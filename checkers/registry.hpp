#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/check_options.hpp"
#include "checkers/history/history.hpp"
#include "checkers/transactions/levels.hpp"
#include "checkers/verdict.hpp"

namespace ordeal::checkers {

// A checker, as tools and users know it.
struct CheckerRow {
  std::string_view name;
  std::string_view about;
  // The models that it accepts, in order of preference; empty if there is no choice.
  std::vector<std::string_view> (*models)();
  // Whether it can judge a history with these functions.
  bool (*fits)(const History& history);
  // Judges a history. Promises: never throws if the history is well formed; returns a refusal if it
  // cannot judge it; equal histories and options give equal reports.
  Report (*check)(const History& history, const CheckOptions& options);
  // The options that can change its verdict, named as the flags of `sim check` and separated and
  // surrounded by spaces: " fail nil-read ". "model" is implied if there are models.
  std::string_view options = {};
  // The level of isolation that it decides, if any.
  std::optional<Level> level = {};
};

// All checkers: the table in registry.cpp.
std::span<const CheckerRow> checkers();

// The checker of that name, or null.
const CheckerRow* find_checker(std::string_view name);

// Returns true if the option can change the verdict of the checker with this model. An empty
// `model` stands for any of the checker's models.
bool reads_option(const CheckerRow& checker, std::string_view model, std::string_view option);

// Returns a clause for an error message that says where an option has an effect: "it applies to the
// checkers set-full, set, total-queue". If `checker` reads the option with some of its models, the
// clause names those models instead.
std::string where_option_applies(const CheckerRow& checker, std::string_view option);

// The first checker that fits the history, used if nobody names one. Null if none fits.
const CheckerRow* checker_that_fits(const History& history);

}  // namespace ordeal::checkers
