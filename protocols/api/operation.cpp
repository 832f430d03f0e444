#include "protocols/api/operation.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace ordeal::protocols {
namespace {

constexpr std::array kFunctions = {
    FunctionSpec{Function::read, "read", OperationSyntax::key, true},
    FunctionSpec{Function::write, "write", OperationSyntax::assignment},
    FunctionSpec{Function::cas, "cas", OperationSyntax::swap},
    FunctionSpec{Function::add, "add", OperationSyntax::amount},
    FunctionSpec{Function::remove, "delete", OperationSyntax::key},
    FunctionSpec{Function::enqueue, "enqueue", OperationSyntax::amount},
    FunctionSpec{Function::dequeue, "dequeue", OperationSyntax::key, true},
    FunctionSpec{Function::acquire, "acquire", OperationSyntax::key, true},
    FunctionSpec{Function::release, "release", OperationSyntax::key},
    FunctionSpec{Function::generate, "generate", OperationSyntax::key, true},
    FunctionSpec{Function::send, "send", OperationSyntax::amount, true},
    FunctionSpec{Function::poll, "poll", OperationSyntax::key, true},
};

Outcome not_ok(Ending ending, std::string&& why, bool is_refusal = false) {
  Outcome outcome;
  outcome.ending = ending;
  outcome.error = std::move(why);
  outcome.is_refusal = is_refusal;
  return outcome;
}

}  // namespace

Outcome Outcome::ok(std::optional<std::int64_t> value) {
  Outcome outcome;
  outcome.ending = Ending::ok;
  outcome.value = value;
  return outcome;
}
Outcome Outcome::failed(std::string why) { return not_ok(Ending::fail, std::move(why)); }
Outcome Outcome::refused(std::string why) { return not_ok(Ending::fail, std::move(why), true); }
Outcome Outcome::in_doubt(std::string why) { return not_ok(Ending::info, std::move(why)); }

std::span<const FunctionSpec> function_table() { return kFunctions; }

FunctionSpec row_of(const Operation& operation) {
  if (operation.function == Function::other) {
    const OperationSyntax spelling =
        operation.value == 0 ? OperationSyntax::key : OperationSyntax::amount;
    return {Function::other, operation.word, spelling, true};
  }
  return *std::ranges::find(kFunctions, operation.function, &FunctionSpec::function);
}

std::string operation_text(const Operation& operation) {
  const FunctionSpec row = row_of(operation);
  const std::string value = std::to_string(operation.value);
  const std::string text = std::string(row.word) + " " + operation.key;
  switch (row.spelling) {
    case OperationSyntax::key:
      break;
    case OperationSyntax::assignment:
      return text + " = " + value;
    case OperationSyntax::swap:
      return text + " " + std::to_string(operation.expected) + " -> " + value;
    case OperationSyntax::amount:
      return text + " " + value;
  }
  return text;
}

}  // namespace ordeal::protocols
