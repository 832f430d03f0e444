#include <algorithm>
#include <fstream>
#include <memory>
#include <numeric>
#include <stdexcept>

#include "checkers/formats/read_history.hpp"
#include "checkers/history/describe.hpp"
#include "checkers/linearizability/linearizable.hpp"
#include "checkers/verify/verify.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/course/learn/answers.hpp"
#include "tools/course/learn/kinds.hpp"

namespace ordeal::tools {
namespace {

using checkers::OperationId;

struct QuestionHistory {
  checkers::History history;
  checkers::CheckOptions options;
};

QuestionHistory read_question_history(const Exercise& exercise, const ExerciseCheck& check) {
  std::ifstream file(exercise.folder / check.file);
  checkers::HistoryFile read = checkers::read_history(file);
  if (!read.history) throw std::logic_error(check.file + ": " + read.error.text());
  QuestionHistory question{std::move(*read.history), {}};
  question.options.semantics = read.semantics;
  return question;
}

// Draws a timeline with one row per operation and one column per history event:
//   2  c1  |----|   write x = 1  ok
std::string drawn(const checkers::History& history) {
  std::string text;
  const std::size_t width = history.event_end();
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const checkers::Operation& operation = history.operation(id);
    const std::size_t end = operation.is_pending() || operation.is_info()
                                ? width
                                : std::size_t{operation.complete_event};
    std::string bar(width, ' ');
    std::fill(bar.begin() + operation.invoke_event, bar.begin() + static_cast<long>(end), '-');
    bar[operation.invoke_event] = '|';
    if (end < width) bar[end] = '|';
    text += padded(std::to_string(id + 1), 4) + padded(history.process_text(operation.process), 4) +
            bar + "  " + padded(operation_text(history, operation), 16) +
            result_text(history, operation) + '\n';
  }
  return text;
}

std::string begin_operation(FolderDraft& draft, const Exercise& exercise, const CourseContext&) {
  std::string text;
  for (const ExerciseCheck& check : exercise.checks) {
    text += check.name + '\n' + drawn(read_question_history(exercise, check).history) + '\n';
  }
  draft.write("histories.txt", text);
  draft.write(kAnswersFile,
              empty_answers(exercise,
                            "# For each history, give a valid order of its operations, as in\n"
                            "#   monday: {order: [2, 1, 3]}\n"
                            "# or the operation that is impossible given the others:\n"
                            "#   monday: {impossible: 3}\n"));
  return kAnswersFile;
}

// Parses a one-based operation number. Returns nullopt and sets `problem` if it is invalid.
std::optional<OperationId> read_number(const Value& value, const checkers::History& history,
                                       std::string& problem) {
  std::uint64_t number = 0;
  if (parse_unsigned(value.text, number) && number >= 1 && number <= history.operations().size()) {
    return static_cast<OperationId>(number - 1);
  }
  problem = "the operations are numbered 1 to " + std::to_string(history.operations().size()) +
            ", and \"" + value.text + "\" is not one of them";
  return std::nullopt;
}

// Verifies the student's order as a linearizability certificate. Returns an error message, or an
// empty string if the order is valid.
std::string problem_with_order(const QuestionHistory& question, const Value& order) {
  checkers::Certificate certificate;
  certificate.orders.resize(question.history.key_count());
  std::string problem;
  for (const Value& item : order.items) {
    const auto id = read_number(item, question.history, problem);
    if (!id) return problem;
    const checkers::KeyId key = question.history.operation(*id).key;
    certificate.orders[static_cast<std::size_t>(key)].push_back(*id);
  }
  const std::string model = check_linearizable(question.history, question.options).model;
  const checkers::Verification verification = checkers::verify_linearizability(
      question.history,
      {"linearizable", model, question.options.semantics, checkers::Verdict::valid}, certificate);
  if (verification.outcome == checkers::Verification::Outcome::verified) return "";
  return "that order is not valid: " + verification.why;
}

// Checks that the history is not linearizable, but becomes so without the marked operation. Returns
// an error message, or an empty string if so.
std::string problem_with_impossible(const QuestionHistory& question, const Value& impossible) {
  std::string problem;
  const auto marked = read_number(impossible, question.history, problem);
  if (!marked) return problem;
  const auto is_valid = [&](const checkers::History& history) {
    return check_linearizable(history, question.options).verdict == checkers::Verdict::valid;
  };
  if (is_valid(question.history)) return "the history has a valid order";
  std::vector<OperationId> others(question.history.operations().size());
  std::iota(others.begin(), others.end(), OperationId{0});
  std::erase(others, *marked);
  return is_valid(question.history.select(others))
             ? ""
             : "without operation " + impossible.text + " the others are still impossible";
}

ExerciseCheckResult check_answer(const Answers& answers, const Exercise& exercise,
                                 const ExerciseCheck& check) {
  ExerciseCheckResult part;
  part.check = &check;
  const Value* answer = answers.answer_to(check.name, part.title);
  if (answer == nullptr) return part;
  const QuestionHistory question = read_question_history(exercise, check);
  if (const Value* order = answer->find("order")) {
    part.title = problem_with_order(question, *order);
  } else if (const Value* impossible = answer->find("impossible")) {
    part.title = problem_with_impossible(question, *impossible);
  } else {
    part.title = "an answer is {impossible: 3} or {order: [2, 1, 3]}";
  }
  part.is_passed = part.title.empty();
  return part;
}

SubmissionChecker open_operation(const Exercise& exercise, const std::filesystem::path& folder,
                                 const CourseContext&) {
  const auto answers = std::make_shared<const Answers>(folder);
  return [answers, &exercise](const ExerciseCheck& check) {
    return check_answer(*answers, exercise, check);
  };
}

}  // namespace

ExerciseKind operation_kind() {
  return {"operation", {kAnswersFile}, &begin_operation, &open_operation};
}

}  // namespace ordeal::tools
