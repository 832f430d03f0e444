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

// Parses a one-based operation number.
Result<OperationId> read_number(const Value& value, const checkers::History& history) {
  std::uint64_t number = 0;
  if (parse_unsigned(value.text, number) && number >= 1 && number <= history.operations().size()) {
    return static_cast<OperationId>(number - 1);
  }
  return Error{ExitCode::violation, "the operations are numbered 1 to " +
                                        std::to_string(history.operations().size()) + ", and \"" +
                                        value.text + "\" is not one of them"};
}

// Verifies the student's order as a linearizability certificate.
Status check_order(const QuestionHistory& question, const Value& order) {
  checkers::Certificate certificate;
  certificate.orders.resize(question.history.key_count());
  for (const Value& item : order.items) {
    const OperationId id = ORDEAL_TRY(read_number(item, question.history));
    const checkers::KeyId key = question.history.operation(id).key;
    certificate.orders[static_cast<std::size_t>(key)].push_back(id);
  }
  const std::string model = check_linearizable(question.history, question.options).model;
  const checkers::Verification verification = checkers::verify_linearizability(
      question.history,
      {"linearizable", model, question.options.semantics, checkers::Verdict::valid}, certificate);
  if (verification.outcome == checkers::Verification::Outcome::verified) return {};
  return Error{ExitCode::violation, "that order is not valid: " + verification.why};
}

// Checks that the history is not linearizable, but becomes so without the marked operation.
Status check_impossible(const QuestionHistory& question, const Value& impossible) {
  const OperationId marked = ORDEAL_TRY(read_number(impossible, question.history));
  const auto is_valid = [&](const checkers::History& history) {
    return check_linearizable(history, question.options).verdict == checkers::Verdict::valid;
  };
  if (is_valid(question.history))
    return Error{ExitCode::violation, "the history has a valid order"};
  std::vector<OperationId> others(question.history.operations().size());
  std::iota(others.begin(), others.end(), OperationId{0});
  std::erase(others, marked);
  if (is_valid(question.history.select(others))) return {};
  return Error{ExitCode::violation,
               "without operation " + impossible.text + " the others are still impossible"};
}

Status check_answer(const Answers& answers, const Exercise& exercise, const ExerciseCheck& check) {
  const Value* answer = ORDEAL_TRY(answers.answer_to(check.name));
  const QuestionHistory question = read_question_history(exercise, check);
  if (const Value* order = answer->find("order")) return check_order(question, *order);
  if (const Value* marked = answer->find("impossible")) return check_impossible(question, *marked);
  return Error{ExitCode::violation, "an answer is {impossible: 3} or {order: [2, 1, 3]}"};
}

SubmissionChecker open_operation(const Exercise& exercise, const std::filesystem::path& folder,
                                 const CourseContext&) {
  const auto answers = std::make_shared<const Answers>(folder);
  return [answers, &exercise](const ExerciseCheck& check) {
    const Status status = check_answer(*answers, exercise, check);
    return status.ok() ? ExerciseCheckResult{&check, true}
                       : failed_check(check, status.error().message);
  };
}

}  // namespace

ExerciseKind operation_kind() {
  return {"operation", {kAnswersFile}, &begin_operation, &open_operation};
}

}  // namespace ordeal::tools
