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

Outcome not_ok(OutcomeType type, std::string&& reason, bool is_refusal = false) {
  Outcome outcome;
  outcome.type = type;
  outcome.error = std::move(reason);
  outcome.is_refusal = is_refusal;
  return outcome;
}

}  // namespace

Outcome Outcome::ok(std::optional<std::int64_t> value) {
  Outcome outcome;
  outcome.type = OutcomeType::ok;
  outcome.value = value;
  return outcome;
}
Outcome Outcome::failed(std::string reason) { return not_ok(OutcomeType::fail, std::move(reason)); }
Outcome Outcome::refused(std::string reason) {
  return not_ok(OutcomeType::fail, std::move(reason), true);
}
Outcome Outcome::in_doubt(std::string reason) {
  return not_ok(OutcomeType::info, std::move(reason));
}

std::span<const FunctionSpec> function_table() { return kFunctions; }

FunctionSpec function_spec(const Operation& operation) {
  if (operation.function == Function::other) {
    const OperationSyntax syntax =
        operation.value == 0 ? OperationSyntax::key : OperationSyntax::amount;
    return {Function::other, operation.name, syntax, true};
  }
  return *std::ranges::find(kFunctions, operation.function, &FunctionSpec::function);
}

std::string operation_text(const Operation& operation) {
  const FunctionSpec spec = function_spec(operation);
  const std::string value = std::to_string(operation.value);
  const std::string text = std::string(spec.name) + " " + operation.key;
  switch (spec.syntax) {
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
