#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"
#include "checkers/transactions/levels.hpp"

namespace ordeal::checkers {

/// Describes a registered checker.
struct CheckerSpec {
  std::string_view name;
  std::string_view about;
  /// Returns the supported models in order of preference. Empty if the checker has no choice of
  /// model.
  std::vector<std::string_view> (*models)();
  /// Returns true if the checker supports the functions in `history`.
  bool (*fits)(const History& history);
  /// Checks a history. Never throws on a well-formed history, and returns a refusal if it cannot
  /// check it. Equal histories and options produce equal reports.
  Report (*check)(const History& history, const CheckOptions& options);
  /// The options that can change its verdict, named as the flags of `sim check` and separated and
  /// surrounded by spaces: " fail nil-read ". "model" is implied if there are models.
  std::string_view options = {};
  /// The isolation level that the checker decides, if any.
  std::optional<Level> level = {};
};

/// Returns all checkers, from the table in registry.cpp.
std::span<const CheckerSpec> checkers();

/// Returns the checker with this name or alias, or null if there is none.
const CheckerSpec* find_checker(std::string_view name);

/// Returns true if the option can change the verdict of the checker with this model. An empty
/// `model` stands for any of the checker's models.
bool reads_option(const CheckerSpec& checker, std::string_view model, std::string_view option);

/// Returns a clause for an error message that says where an option has an effect: "it applies to
/// the checkers set-full, set, total-queue". If `checker` reads the option with some of its models,
/// the clause names those models instead.
std::string where_option_applies(const CheckerSpec& checker, std::string_view option);

/// Returns the first checker that fits the history, or null. Used when the user names no checker.
const CheckerSpec* first_matching_checker(const History& history);

/// Returns the name of the object model that `checker` would choose for the history. Returns an
/// empty string if none fits, or if the checker does not choose among object models.
std::string_view matching_object_model(const CheckerSpec& checker, const History& history);

}  // namespace ordeal::checkers
