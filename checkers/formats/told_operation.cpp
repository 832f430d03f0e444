#include "checkers/formats/told_operation.hpp"

#include <algorithm>

#include "checkers/formats/function_renaming.hpp"
#include "checkers/history/usual_words.hpp"

namespace ordeal::checkers {
namespace {

// Returns the number of arguments of a known function, excluding the key, or nullopt for an unknown
// function.
std::optional<std::size_t> arguments_of(std::string_view function) {
  if (is_one_of(" read dequeue pop acquire release ", function)) return 0;
  if (function == "cas") return 2;
  constexpr std::string_view kOfOne =
      " write append add remove enqueue push txn increment decrement fetch-and-add ";
  return is_one_of(kOfOne, function) ? std::optional<std::size_t>(1) : std::nullopt;
}

// Returns the canonical name for a function spelled, for example, SET, Put, compareAndSwap or
// ReadRequest.
std::string our_name_for(std::string_view written) {
  written = renamed_function(written);
  const std::string plain = plain_name(written);
  if (plain == "del" || plain == "delete") return "delete";
  const std::string_view usual = plain == "transaction" ? "txn" : usual_function_name(plain);
  return std::string(arguments_of(usual) ? usual : written);
}

// Maps an HTTP status code to an outcome.
Completion completion_by_status(std::int64_t status) {
  constexpr std::int64_t kTimeout = 408;
  if (status >= 200 && status < 300) return Completion::kOk;
  const bool is_refusal = status >= 400 && status < 500 && status != kTimeout;
  return is_refusal ? Completion::kFail : Completion::kInfo;
}

// The word lists here and below are normalized as by plain_name().
std::optional<Completion> completion_by_word(std::string_view word) {
  constexpr std::string_view kOk =
      " ok okay true success succeeded successful done completed committed ";
  constexpr std::string_view kFail = " fail failed failure false refused rejected aborted ";
  constexpr std::string_view kInfo =
      " info unknown indeterminate indefinite maybe timeout timedout pending error crashed ";
  if (is_one_of(kOk, word)) return Completion::kOk;
  if (is_one_of(kFail, word)) return Completion::kFail;
  return is_one_of(kInfo, word) ? std::optional(Completion::kInfo) : std::nullopt;
}

std::optional<Phase> phase_by_word(std::string_view word) {
  constexpr std::string_view kCalls =
      " invoke invoked invocation call called begin start started request sent ";
  constexpr std::string_view kReturns =
      " return returned response reply complete completed completion end ended finish finished "
      "received ";
  if (is_one_of(kCalls, word)) return Phase::kCall;
  return is_one_of(kReturns, word) ? std::optional(Phase::kReturn) : std::nullopt;
}

}  // namespace

void ToldOperation::begin(Place start) {
  place = start;
  members_.fill({.place = start});
}

std::string ToldOperation::word_of(Value value) const {
  return value.is_string() ? plain_name(forms_.text(value)) : forms_.pool.text(value);
}

void ToldOperation::tell(ToldName name, Value value, Place at, bool is_object) {
  if (name.told == Told::kNothing) return;
  const bool is_request = name.told == Told::kFunction || name.told == Told::kInput;
  if (is_object && is_request && tell_members(value, Side::kInput, at)) return;
  if (is_object && name.told == Told::kOutput && tell_members(value, Side::kOutput, at)) return;
  if (!has(name.told)) set(name.told) = {true, value, at, name.unit};
}

// Adds the members of a request or response, such as {"op":"put","key":"x","value":3}. Returns
// false if none is recognized, in which case the object is itself a value.
bool ToldOperation::tell_members(Value object, Side side, Place at) {
  bool is_known = false;
  for (const Value entry : forms_.parts(object)) {
    const auto pair = forms_.parts(entry);
    ToldName name = told_by(forms_.text(pair[0]), side);
    if (name.told == Told::kNothing && side == Side::kInput && forms_.parts(object).size() == 1) {
      if (!arguments_of(our_name_for(forms_.text(pair[0])))) return false;
      tell_request(pair[0], pair[1], at);
      return true;
    }
    // Go's `ok` says whether a value was found, whereas Rust's `Ok` wraps the value.
    if (side == Side::kOutput && name.told == Told::kOutcome) {
      name.told = is_one_of(" true false ", word_of(pair[1])) ? Told::kFound : Told::kOutput;
    }
    is_known = is_known || name.told != Told::kNothing;
    tell(name, pair[1], at);
  }
  return is_known;
}

// Adds a request serialized as a Rust enum: {"Write":{"key":"x","value":3}}, {"Write":["x",3]} or
// {"Write":3}.
void ToldOperation::tell_request(Value name, Value arguments, Place at) {
  const auto is_known = [&](Value part) {
    return forms_.is_pair(part) &&
           told_by(forms_.text(forms_.parts(part)[0]), Side::kInput).told != Told::kNothing;
  };
  const auto parts = forms_.parts(arguments);
  tell({Told::kFunction}, name, at);
  if (parts.empty() || !std::ranges::all_of(parts, is_known) ||
      !tell_members(arguments, Side::kInput, at)) {
    tell({parts.empty() ? Told::kInput : Told::kArguments}, arguments, at);
  }
}

void ToldOperation::settle() {
  settle_type();
  settle_function();
  settle_arguments();
  has_keys_ = has_keys_ || has(Told::kKey);
  if (phase != Phase::kReturn) settle_input();
  settle_completion();
  settle_output();
}

// The `type` member may give the phase (call or return), the outcome or the function. The phase
// member may also hold the outcome, as in {"event":"ok"}.
void ToldOperation::settle_type() {
  phase.reset();
  for (const Told told : {Told::kPhase, Told::kType}) {
    const Field& type = member(told);
    if (!has(told)) continue;
    const std::string word = word_of(type.value);
    const bool ends = completion_by_word(word).has_value();
    if (ends || !phase) phase = ends ? Phase::kReturn : phase_by_word(word);
    if (ends || !phase_by_word(word))
      tell({ends ? Told::kOutcome : Told::kFunction}, type.value, type.place);
  }
  const bool has_end = member(Told::kReturn).present || member(Told::kDuration).present;
  if (has(Told::kCall) && has_end) phase.reset();
}

// Porcupine's key-value example, and recorders derived from it, identify functions by number.
void ToldOperation::settle_function() {
  constexpr std::string_view kNumbered[] = {"read", "write", "append"};
  const Field& told = member(Told::kFunction);
  const std::int64_t number = told.value.is_integer() ? told.value.as_integer() : -1;
  if (const std::string digits = number >= 0 ? std::to_string(number) : "";
      renamed_function(digits) != digits) {
    function = our_name_for(digits);
  } else if (number >= 0 && number < std::ssize(kNumbered)) {
    function = kNumbered[number];
  } else if (told.value.is_string() || (phase == Phase::kReturn && told.value.is_nil())) {
    function = our_name_for(forms_.text(told.value));
  } else {
    told.place.refuse(R"(expected what the operation does, such as "op":"write")");
  }
}

// Interprets positional arguments, such as ["x", 3] for a write or ["x"] for a read. The first is
// the key unless another member gives it.
void ToldOperation::settle_arguments() {
  const Field& told = member(Told::kArguments);
  if (!told.present) return;
  auto arguments = told.value.is_list() ? forms_.parts(told.value) : std::span(&told.value, 1);
  const std::size_t wanted = arguments_of(function).value_or(1);
  if (!has(Told::kKey) && arguments.size() == wanted + 1 && !arguments[0].is_nil()) {
    set(Told::kKey) = {true, arguments[0], told.place};
    arguments = arguments.subspan(1);
  }
  const bool is_from_to = wanted == 2 && arguments.size() == 2;
  if (is_from_to) tell({Told::kExpected}, arguments[0], told.place);
  tell({Told::kInput}, is_from_to || arguments.size() == 1 ? arguments.back() : told.value,
       told.place);
}

void ToldOperation::settle_input() {
  const bool only_asks = arguments_of(function) == 0U;
  const Field& told =
      member(member(Told::kInput).present || only_asks ? Told::kInput : Told::kValue);
  input = told.value;
  if (function == "delete" && !has(Told::kKey) && has_keys_) set(Told::kKey) = told;
  if (function == "delete" && told.present && !has(Told::kKey)) function = "remove";
  if (function == "delete" || (function == "remove" && has(Told::kKey) && !told.present)) {
    function = "write";
    input = Value::nil();
  } else if (only_asks) {
    // The input of a read is its key or, beside a key, the element of a membership test.
    const bool is_key = !has(Told::kKey) && !input.is_list();
    if (is_key) set(Told::kKey) = told;
    if (is_key || function != "read") input = Value::nil();
  } else if (function == "write" && !told.present) {
    place.refuse("a write needs its input: what it writes");
  } else if (function == "cas" && member(Told::kExpected).present) {
    input = forms_.pool.list(std::array{member(Told::kExpected).value, input});
  } else if (function == "cas" && !forms_.is_pair(input)) {
    told.place.refuse(R"(a cas needs its input [from, to], or an "expected" and a "new")");
  }
}

void ToldOperation::settle_completion() {
  const Field& told = member(Told::kOutcome);
  const std::string word = word_of(has(Told::kOutcome) ? told.value : member(Told::kError).value);
  if (is_one_of(" notfound keynotfound errnokey nosuchkey keyerror missing errversion ", word)) {
    // For a read, this response means that the key is absent. Any other operation was rejected and
    // had no effect.
    completion = function == "read" ? Completion::kOk : Completion::kFail;
    set(Told::kFound) = {true, forms_.pool.string("false"), place};
  } else if (has(Told::kOutcome)) {
    completion = told.value.is_integer() ? completion_by_status(told.value.as_integer())
                                         : completion_by_word(word);
    if (!completion)
      told.place.refuse("expected how it ended, ok, fail or unknown, found ",
                        forms_.pool.text(told.value));
  } else {
    const bool has_error =
        has(Told::kError) && !word.empty() && !is_one_of(" false ok none 0 ", word);
    completion = has_error || told.present ? std::optional(Completion::kInfo) : std::nullopt;
  }
}

void ToldOperation::settle_output() {
  const auto arguments = arguments_of(function);
  const bool is_answer = arguments ? *arguments == 0 : phase == Phase::kReturn;
  output = member(is_answer && !member(Told::kOutput).present ? Told::kValue : Told::kOutput).value;
  if (function == "txn" && output.is_nil()) output = input;
  const bool is_absent = word_of(member(Told::kFound).value) == "false";
  const bool is_zero = function == "cas" && output == Value::integer(0);
  const bool is_denied =
      (is_absent || is_zero || word_of(output) == "false") && completion != Completion::kInfo;
  is_refused = is_denied && function == "cas";
  if (is_denied && is_one_of(" cas acquire write ", function)) completion = Completion::kFail;
  if (function == "write" || function == "cas" || (function == "read" && is_absent))
    output = Value::nil();
  // The result is in a separate member, so it is not an echo of the input.
  const bool counts = function == "increment" || function == "decrement";
  if (!phase && counts && output.is_integer()) function += "-and-get";
}

}  // namespace ordeal::checkers
