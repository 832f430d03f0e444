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

void store_by_type(Value any, std::int64_t& integer, Value& other) {
  const std::int64_t* number = any.get_if<std::int64_t>();
  integer = number != nullptr ? *number : 0;
  other = number != nullptr ? Value() : std::move(any);
}

std::string argument_text(std::int64_t integer, const Value& other) {
  return other.is_nil() ? std::to_string(integer) : other.to_text();
}

}  // namespace

void Operation::set_value(Value any) { store_by_type(std::move(any), value, argument); }
void Operation::set_expected(Value any) {
  store_by_type(std::move(any), expected, expected_argument);
}

Outcome Outcome::ok_with(Value any) {
  if (const std::int64_t* integer = any.get_if<std::int64_t>()) return ok(*integer);
  Outcome outcome = ok();
  outcome.result = std::move(any);
  return outcome;
}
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
    const bool has_value = operation.value != 0 || !operation.argument.is_nil();
    const OperationSyntax syntax = has_value ? OperationSyntax::amount : OperationSyntax::key;
    return {Function::other, operation.name, syntax, true};
  }
  return *std::ranges::find(kFunctions, operation.function, &FunctionSpec::function);
}

std::string operation_text(const Operation& operation) {
  const FunctionSpec spec = function_spec(operation);
  const std::string value = argument_text(operation.value, operation.argument);
  const std::string text = std::string(spec.name) + " " + operation.key;
  switch (spec.syntax) {
    case OperationSyntax::key:
      break;
    case OperationSyntax::assignment:
      return text + " = " + value;
    case OperationSyntax::swap:
      return text + " " + argument_text(operation.expected, operation.expected_argument) + " -> " +
             value;
    case OperationSyntax::amount:
      return text + " " + value;
  }
  return text;
}

}  // namespace ordeal::protocols
