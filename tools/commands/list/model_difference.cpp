#include "tools/commands/list/model_difference.hpp"

#include <nlohmann/json.hpp>

#include "checkers/atlas/atlas.hpp"
#include "checkers/transactions/lattice.hpp"
#include "tools/commands/list/lanes_text.hpp"

namespace ordeal::tools {
namespace {

bool is_level(std::string_view model) {
  return checkers::find_in_lattice(model)->subject == checkers::Subject::transactions;
}

std::string reads_and_writes(std::size_t count) {
  return std::to_string(count) + " reads and writes";
}

// Returns the history size up to which histories that separate the two models were searched
// exhaustively.
std::size_t enumerated(std::string_view first, std::string_view second) {
  if (is_level(first) != is_level(second)) return checkers::kEnumeratedOfBoth;
  return is_level(first) ? checkers::kEnumeratedTransactions : checkers::kEnumeratedOperations;
}

std::string nothing_lost(std::string_view from, std::string_view to) {
  const std::string old_model(from);
  const std::string new_model(to);
  if (checkers::model_implies(to, from, false)) {
    return " nothing: " + new_model + " implies " + old_model + ".";
  }
  const std::string size = "up to " + reads_and_writes(enumerated(from, to));
  if (is_level(from) && !is_level(to)) {
    return " only the grouping of operations into transactions: for single operations, " +
           old_model + " allows every history of " + size + " that " + new_model + " allows.";
  }
  return " nothing in the histories searched: " + old_model + " allows every history of " + size +
         " that " + new_model +
         " allows. The definitions differ in features that these histories lack, such as "
         "predicates and cursors.";
}

std::string way_text(const Style& style, std::string_view from, std::string_view to) {
  const std::string old_model(from);
  const std::string new_model(to);
  const std::string lead = "From " + old_model + " to " + new_model + " you lose";
  const checkers::AtlasHistory* history = checkers::smallest_between(to, from);
  if (history == nullptr) return hanging("", lead + nothing_lost(from, to));
  const std::string lanes = checkers::lanes_for_model(from, history->lanes);
  std::string text = hanging("", lead + ": " + std::string(history->shows)) + '\n' +
                     lanes_text(style, "    ", *checkers::history_of(lanes).history) + '\n' +
                     hanging("  ", new_model + " allows it. " + old_model + " forbids it:");
  const checkers::Report report = checkers::checked_by(from, lanes);
  for (std::size_t i = 0; i < report.reasons.size(); ++i) {
    text += hanging("    " + std::to_string(i + 1) + ". ", report.reasons[i]);
  }
  text += hanging("  ", "No history of fewer than " +
                            reads_and_writes(checkers::size_of(history->lanes)) +
                            " separates them (exhaustive search).");
  return text +
         command_lines("  Check it yourself: ",
                       "echo '" + lanes + "' | " + sim_command("check - --checker ") + old_model);
}

// Returns a caveat if only one of the models is transactional, and otherwise an empty string.
std::string common_ground(std::string_view first, std::string_view second) {
  if (is_level(first) == is_level(second)) return "";
  const std::string level(is_level(first) ? first : second);
  const std::string alone(is_level(first) ? second : first);
  return hanging("", level + " applies to transactions, " + alone +
                         " to single operations. They are compared on histories with one operation "
                         "per transaction.") +
         '\n';
}

Json way_json(std::string_view from, std::string_view to) {
  const checkers::AtlasHistory* history = checkers::smallest_between(to, from);
  if (history == nullptr) return nullptr;
  return {{"history", checkers::lanes_for_model(from, history->lanes)},
          {"shows", history->shows},
          {"size", checkers::size_of(history->lanes)},
          {"allowed_by", to},
          {"forbidden_by", from},
          {"reasons", checkers::checked_by(from, history->lanes).reasons}};
}

}  // namespace

std::string difference_text(const Style& style, std::string_view from, std::string_view to) {
  if (from == to) return std::string(from) + " is the same model: nothing is lost.\n";
  return common_ground(from, to) + way_text(style, from, to) + '\n' + way_text(style, to, from);
}

Json difference_json(std::string_view from, std::string_view to) {
  return {{"from", from}, {"to", to}, {"lost", way_json(from, to)}, {"gained", way_json(to, from)}};
}

}  // namespace ordeal::tools
