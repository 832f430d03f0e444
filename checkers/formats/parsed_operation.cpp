#include "checkers/formats/parsed_operation.hpp"

#include <algorithm>

#include "checkers/formats/function_renaming.hpp"
#include "checkers/history/normalize_operations.hpp"

namespace ordeal::checkers {
namespace {

// Returns the number of arguments of a known function, excluding the key, or nullopt for an unknown
// function.
std::optional<std::size_t> arguments_of(std::string_view function) {
  if (is_one_of(" read dequeue pop acquire release ", function)) return 0;
  if (function == "cas") return 2;
  constexpr std::string_view kUnaryFunctions =
      " write append add remove enqueue push txn increment decrement fetch-and-add ";
  return is_one_of(kUnaryFunctions, function) ? std::optional<std::size_t>(1) : std::nullopt;
}

// Returns the canonical name for a function spelled, for example, SET, Put, compareAndSwap or
// ReadRequest.
std::string our_name_for(std::string_view written) {
  written = renamed_function(written);
  const std::string plain = normalized_name(written);
  if (plain == "del" || plain == "delete") return "delete";
  const std::string_view usual = plain == "transaction" ? "txn" : canonical_function_name(plain);
  return std::string(arguments_of(usual) ? usual : written);
}

// Maps an HTTP status code to an outcome.
Completion completion_by_status(std::int64_t status) {
  constexpr std::int64_t kTimeout = 408;
  if (status >= 200 && status < 300) return Completion::ok;
  const bool is_refusal = status >= 400 && status < 500 && status != kTimeout;
  return is_refusal ? Completion::fail : Completion::info;
}

// The word lists here and below are normalized as by normalized_name().
std::optional<Completion> completion_named(std::string_view name) {
  constexpr std::string_view kOk =
      " ok okay true success succeeded successful done completed committed ";
  constexpr std::string_view kFail = " fail failed failure false refused rejected aborted ";
  constexpr std::string_view kInfo =
      " info unknown indeterminate indefinite maybe timeout timedout pending error crashed ";
  if (is_one_of(kOk, name)) return Completion::ok;
  if (is_one_of(kFail, name)) return Completion::fail;
  return is_one_of(kInfo, name) ? std::optional(Completion::info) : std::nullopt;
}

std::optional<Phase> phase_named(std::string_view name) {
  constexpr std::string_view kCalls =
      " invoke invoked invocation call called begin start started request sent ";
  constexpr std::string_view kReturns =
      " return returned response reply complete completed completion end ended finish finished "
      "received ";
  if (is_one_of(kCalls, name)) return Phase::call;
  return is_one_of(kReturns, name) ? std::optional(Phase::return_) : std::nullopt;
}

}  // namespace

void ParsedOperation::begin(TextPosition start) {
  position = start;
  fields_.fill({.position = start});
}

std::string ParsedOperation::normalized_text(Value value) const {
  return value.is_string() ? normalized_name(accessor_.text(value)) : accessor_.pool.text(value);
}

void ParsedOperation::set_field(FieldName name, Value value, TextPosition at, bool is_object) {
  if (name.field_id == OperationField::ignored) return;
  const bool is_request =
      name.field_id == OperationField::function || name.field_id == OperationField::input;
  if (is_object && is_request && set_nested_fields(value, FieldScope::input, at)) return;
  if (is_object && name.field_id == OperationField::output &&
      set_nested_fields(value, FieldScope::output, at))
    return;
  if (!has(name.field_id)) mutable_field(name.field_id) = {true, value, at, name.unit};
}

// Adds the fields of a request or response, such as {"op":"put","key":"x","value":3}. Returns
// false if none is recognized, in which case the object is itself a value.
bool ParsedOperation::set_nested_fields(Value object, FieldScope side, TextPosition at) {
  bool is_known = false;
  for (const Value entry : accessor_.parts(object)) {
    const auto pair = accessor_.parts(entry);
    FieldName name = field_named(accessor_.text(pair[0]), side);
    if (name.field_id == OperationField::ignored && side == FieldScope::input &&
        accessor_.parts(object).size() == 1) {
      if (!arguments_of(our_name_for(accessor_.text(pair[0])))) return false;
      set_request_fields(pair[0], pair[1], at);
      return true;
    }
    // Go's `ok` says whether a value was found, whereas Rust's `Ok` wraps the value.
    if (side == FieldScope::output && name.field_id == OperationField::outcome) {
      name.field_id = is_one_of(" true false ", normalized_text(pair[1])) ? OperationField::found
                                                                          : OperationField::output;
    }
    is_known = is_known || name.field_id != OperationField::ignored;
    set_field(name, pair[1], at);
  }
  return is_known;
}

// Adds a request serialized as a Rust enum: {"Write":{"key":"x","value":3}}, {"Write":["x",3]} or
// {"Write":3}.
void ParsedOperation::set_request_fields(Value name, Value arguments, TextPosition at) {
  const auto is_known = [&](Value part) {
    return accessor_.is_pair(part) &&
           field_named(accessor_.text(accessor_.parts(part)[0]), FieldScope::input).field_id !=
               OperationField::ignored;
  };
  const auto parts = accessor_.parts(arguments);
  set_field({OperationField::function}, name, at);
  if (parts.empty() || !std::ranges::all_of(parts, is_known) ||
      !set_nested_fields(arguments, FieldScope::input, at)) {
    set_field({parts.empty() ? OperationField::input : OperationField::arguments}, arguments, at);
  }
}

void ParsedOperation::interpret() {
  interpret_type();
  interpret_function();
  interpret_arguments();
  has_keys_ = has_keys_ || has(OperationField::key);
  if (phase != Phase::return_) interpret_input();
  interpret_completion();
  interpret_output();
}

// The `type` field may give the phase (call or return), the outcome or the function. The phase
// field may also hold the outcome, as in {"event":"ok"}.
void ParsedOperation::interpret_type() {
  phase.reset();
  for (const OperationField field_id : {OperationField::phase, OperationField::type}) {
    const Field& type = field(field_id);
    if (!has(field_id)) continue;
    const std::string name = normalized_text(type.value);
    const bool ends = completion_named(name).has_value();
    if (ends || !phase) phase = ends ? Phase::return_ : phase_named(name);
    if (ends || !phase_named(name))
      set_field({ends ? OperationField::outcome : OperationField::function}, type.value,
                type.position);
  }
  const bool has_end =
      field(OperationField::return_).present || field(OperationField::duration).present;
  if (has(OperationField::call) && has_end) phase.reset();
}

// Porcupine's key-value example, and recorders derived from it, identify functions by number.
void ParsedOperation::interpret_function() {
  constexpr std::string_view kNumbered[] = {"read", "write", "append"};
  const Field& field_id = field(OperationField::function);
  const std::int64_t number = field_id.value.is_integer() ? field_id.value.as_integer() : -1;
  if (const std::string digits = number >= 0 ? std::to_string(number) : "";
      renamed_function(digits) != digits) {
    function = our_name_for(digits);
  } else if (number >= 0 && number < std::ssize(kNumbered)) {
    function = kNumbered[number];
  } else if (field_id.value.is_string() || (phase == Phase::return_ && field_id.value.is_nil())) {
    function = our_name_for(accessor_.text(field_id.value));
  } else {
    field_id.position.refuse(R"(expected the operation's function, such as "op":"write")");
  }
}

// Interprets positional arguments, such as ["x", 3] for a write or ["x"] for a read. The first is
// the key unless another field gives it.
void ParsedOperation::interpret_arguments() {
  const Field& field_id = field(OperationField::arguments);
  if (!field_id.present) return;
  auto arguments =
      field_id.value.is_list() ? accessor_.parts(field_id.value) : std::span(&field_id.value, 1);
  const std::size_t wanted = arguments_of(function).value_or(1);
  if (!has(OperationField::key) && arguments.size() == wanted + 1 && !arguments[0].is_nil()) {
    mutable_field(OperationField::key) = {true, arguments[0], field_id.position};
    arguments = arguments.subspan(1);
  }
  const bool is_from_to = wanted == 2 && arguments.size() == 2;
  if (is_from_to) set_field({OperationField::expected}, arguments[0], field_id.position);
  set_field({OperationField::input},
            is_from_to || arguments.size() == 1 ? arguments.back() : field_id.value,
            field_id.position);
}

void ParsedOperation::interpret_input() {
  const bool takes_no_arguments = arguments_of(function) == 0U;
  const Field& field_id =
      field(field(OperationField::input).present || takes_no_arguments ? OperationField::input
                                                                       : OperationField::value);
  input = field_id.value;
  if (function == "delete" && !has(OperationField::key) && has_keys_)
    mutable_field(OperationField::key) = field_id;
  if (function == "delete" && field_id.present && !has(OperationField::key)) function = "remove";
  if (function == "delete" ||
      (function == "remove" && has(OperationField::key) && !field_id.present)) {
    function = "write";
    input = Value::nil();
  } else if (takes_no_arguments) {
    // The input is the key or, beside a key, the element of a membership test or a number of
    // permits.
    const bool is_key = !has(OperationField::key) && !input.is_list();
    if (is_key) mutable_field(OperationField::key) = field_id;
    const bool is_permits = input.is_integer() && is_one_of(" acquire release ", function);
    if (is_key || (function != "read" && !is_permits)) input = Value::nil();
  } else if (function == "write" && !field_id.present) {
    position.refuse("a write needs its input: the value written");
  } else if (function == "cas" && field(OperationField::expected).present) {
    input = accessor_.pool.list(std::array{field(OperationField::expected).value, input});
  } else if (function == "cas" && !accessor_.is_pair(input)) {
    field_id.position.refuse(R"(a cas needs its input [from, to], or an "expected" and a "new")");
  }
}

void ParsedOperation::interpret_completion() {
  const Field& field_id = field(OperationField::outcome);
  const std::string name = normalized_text(
      has(OperationField::outcome) ? field_id.value : field(OperationField::error).value);
  if (is_one_of(" notfound keynotfound errnokey nosuchkey keyerror missing errversion ", name)) {
    // For a read, this response means that the key is absent. Any other operation was rejected and
    // had no effect.
    completion = function == "read" ? Completion::ok : Completion::fail;
    mutable_field(OperationField::found) = {true, accessor_.pool.string("false"), position};
  } else if (has(OperationField::outcome)) {
    completion = field_id.value.is_integer() ? completion_by_status(field_id.value.as_integer())
                                             : completion_named(name);
    if (!completion)
      field_id.position.refuse("expected an outcome (ok, fail or unknown), found ",
                               accessor_.pool.text(field_id.value));
  } else {
    const bool has_error =
        has(OperationField::error) && !name.empty() && !is_one_of(" false ok none 0 ", name);
    completion = has_error || field_id.present ? std::optional(Completion::info) : std::nullopt;
  }
}

void ParsedOperation::interpret_output() {
  const auto arguments = arguments_of(function);
  const bool is_status_value = arguments ? *arguments == 0 : phase == Phase::return_;
  output = field(is_status_value && !field(OperationField::output).present ? OperationField::value
                                                                           : OperationField::output)
               .value;
  if (function == "txn" && output.is_nil()) output = input;
  const bool is_absent = normalized_text(field(OperationField::found).value) == "false";
  const bool is_zero = function == "cas" && output == Value::integer(0);
  const bool is_denied = (is_absent || is_zero || normalized_text(output) == "false") &&
                         completion != Completion::info;
  is_refused = is_denied && function == "cas";
  if (is_denied && is_one_of(" cas acquire write ", function)) completion = Completion::fail;
  if (function == "write" || function == "cas" || (function == "read" && is_absent))
    output = Value::nil();
  // The result is in a separate field, so it is not an echo of the input.
  const bool counts = function == "increment" || function == "decrement";
  if (!phase && counts && output.is_integer()) function += "-and-get";
}

}  // namespace ordeal::checkers
