#include "tools/backends/maelstrom/requests.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <span>

#include "tools/backends/maelstrom/response_field.hpp"

namespace ordeal::tools {
namespace {

using Offsets = ExecWorkload::Offsets;

using protocols::Function;
using protocols::MicroFunction;
using protocols::MicroOperation;
using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

// Maps the keys x, y, z, k4, ... to 0, 1, 2, 3, ..., because Maelstrom programs expect integer
// keys.
std::int64_t key_number(const std::string& key) {
  if (key.size() == 1 && key[0] >= 'x' && key[0] <= 'z') return key[0] - 'x';
  std::int64_t number = 1;
  std::from_chars(key.data() + 1, key.data() + key.size(), number);
  return number - 1;
}

Json value_to_json(const protocols::Value& value) {
  if (const auto* integer = value.get_if<std::int64_t>()) return *integer;
  if (const auto* text = value.get_if<std::string>()) return *text;
  if (const auto* truth = value.get_if<bool>()) return *truth;
  if (value.is_nil()) return nullptr;
  Json list = Json::array();
  for (const auto& each : *value.get_if<protocols::Value::List>())
    list.push_back(value_to_json(each));
  return list;
}

protocols::Value value_in(const ResponseField& field) {
  const Json& json = field.json();
  if (json.is_null()) return {};
  if (json.is_boolean()) return protocols::Value::boolean(json.get<bool>());
  if (json.is_number()) return field.integer();
  if (json.is_string()) return json.get<std::string>();
  protocols::Value::List list;
  for (const ResponseField& element : field.list()) list.push_back(value_in(element));
  return list;
}

Json register_request(const Operation& operation, const Offsets& /*next*/) {
  const std::int64_t key = key_number(operation.key);
  switch (operation.function) {
    case Function::write:
      return {{"type", "write"}, {"key", key}, {"value", value_to_json(operation.any_value())}};
    case Function::cas:
      return {{"type", "cas"},
              {"key", key},
              {"from", value_to_json(operation.any_expected())},
              {"to", value_to_json(operation.any_value())}};
    default:
      return {{"type", "read"}, {"key", key}};
  }
}

void read_register(const Operation& operation, const Json& response, Outcome& outcome,
                   Offsets& /*next*/) {
  if (operation.function != Function::read) return;
  const ResponseField value(response, "value", "an integer, or null if the key has no value");
  if (!value.json().is_null()) outcome.value = value.integer();
}

Json set_request(const Operation& operation, const Offsets& /*next*/) {
  if (operation.function == Function::read) return {{"type", "read"}};
  return {{"type", "add"}, {"element", operation.value}};
}

void read_set(const Operation& operation, const Json& response, Outcome& outcome,
              Offsets& /*next*/) {
  if (operation.function != Function::read) return;
  outcome.values = ResponseField(response, "value", "a list of integers").integers();
}

Json broadcast_request(const Operation& operation, const Offsets& /*next*/) {
  if (operation.function == Function::read) return {{"type", "read"}};
  return {{"type", "broadcast"}, {"message", operation.value}};
}

void read_broadcast(const Operation& operation, const Json& response, Outcome& outcome,
                    Offsets& /*next*/) {
  if (operation.function != Function::read) return;
  outcome.values = ResponseField(response, "messages", "a list of integers").integers();
}

Json counter_request(const Operation& operation, const Offsets& /*next*/) {
  if (operation.function == Function::read) return {{"type", "read"}};
  return {{"type", "add"}, {"delta", operation.value}};
}

void read_counter(const Operation& operation, const Json& response, Outcome& outcome,
                  Offsets& /*next*/) {
  if (operation.function != Function::read) return;
  outcome.value = ResponseField(response, "value", "an integer").integer();
}

Json transaction_request(const Operation& operation, const Offsets& /*next*/) {
  Json parts = Json::array();
  for (const MicroOperation& part : operation.parts) {
    const std::int64_t key = key_number(part.key);
    if (part.function == MicroFunction::read) {
      parts.push_back({"r", key, nullptr});
    } else {
      parts.push_back({part.function == MicroFunction::append ? "append" : "w", key, part.value});
    }
  }
  return {{"type", "txn"}, {"txn", parts}};
}

void read_transaction(const Operation& operation, const Json& response, Outcome& outcome,
                      Offsets& /*next*/) {
  const ResponseField txn(response, "txn",
                          "the request's list of [function, key, value], with the value of each "
                          "read filled in: an integer, a list of integers or null");
  const std::vector<ResponseField> parts = txn.list(operation.parts.size());
  outcome.parts.resize(parts.size());
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const ResponseField seen = parts[i].list(3).back();
    if (operation.parts[i].function != MicroFunction::read || seen.json().is_null()) continue;
    if (seen.json().is_array()) {
      outcome.parts[i] = seen.integers();
    } else if (seen.integer() !=
               0) {  // 0 is never written; Go returns it for an unwritten register
      outcome.parts[i].push_back(seen.integer());
    }
  }
}

Json id_request(const Operation& /*operation*/, const Offsets& /*next*/) {
  return {{"type", "generate"}};
}

// An ID may be any JSON value. The workload takes one that is no integer from `error`.
void read_id(const Operation& /*operation*/, const Json& response, Outcome& outcome,
             Offsets& /*next*/) {
  const Json id = ResponseField(response, "id", "a unique value of any type").json();
  if (id.is_number_integer()) {
    outcome.value = id.get<std::int64_t>();
  } else {
    const bool is_plain = id.is_string() && id != "" && !Json::accept(id.get<std::string>());
    outcome.error = is_plain ? id.get<std::string>() : compact_json(id);
  }
}

Json echo_request(const Operation& operation, const Offsets& /*next*/) {
  return {{"type", "echo"}, {"echo", "Please echo " + std::to_string(operation.value)}};
}

void read_echo(const Operation& operation, const Json& response, Outcome& /*outcome*/,
               Offsets& next) {
  const Json sent_payload = echo_request(operation, next).at("echo");
  const ResponseField echo(response, "echo", "the request's string, " + compact_json(sent_payload));
  if (!echo.json().is_string()) echo.reject_type();
  if (echo.json() != sent_payload) echo.reject("a different string");
}

std::string log_name(const Operation& operation) {
  return std::to_string(key_number(operation.key));
}

Json log_request(const Operation& operation, const Offsets& next) {
  const std::string key = log_name(operation);
  if (operation.function == Function::send) {
    return {{"type", "send"}, {"key", key}, {"msg", operation.value}};
  }
  const auto found = next.find(key);
  return {{"type", "poll"}, {"offsets", {{key, found == next.end() ? 0 : found->second}}}};
}

void read_log(const Operation& operation, const Json& response, Outcome& outcome, Offsets& next) {
  if (operation.function == Function::send) {
    outcome.value = ResponseField(response, "offset", "an integer").integer();
    return;
  }
  const std::string key = log_name(operation);
  const ResponseField logs(response, "msgs",
                           "an object that maps each key to a list of [offset, message] integers");
  if (const auto messages = logs.member(key)) {
    for (const ResponseField& message : messages->list()) {
      const std::vector<ResponseField> pair = message.list(2);
      outcome.parts.push_back({pair[0].integer(), pair[1].integer()});
    }
  }
  if (!outcome.parts.empty()) next[key] = outcome.parts.back().at(0) + 1;
}

// The lock workload is not part of Maelstrom. Each lock guards a file of the same name.
Json lock_request(const Operation& operation, const Offsets& /*next*/) {
  Json request = {{"type", protocols::function_spec(operation).name}, {"lock", operation.key}};
  if (operation.function != Function::write) return request;
  request["token"] = operation.expected;
  request["value"] = operation.value;
  return request;
}

void read_lock(const Operation& operation, const Json& response, Outcome& outcome,
               Offsets& /*next*/) {
  if (operation.function != Function::acquire || !response.contains("token")) return;
  outcome.value = ResponseField(response, "token", "an integer, or no such field").integer();
}

constexpr std::array kExecWorkloads = {
    ExecWorkload{"register", "lin-kv", true, &register_request, &read_register},
    ExecWorkload{"set", "g-set", false, &set_request, &read_set},
    ExecWorkload{"broadcast", "broadcast", false, &broadcast_request, &read_broadcast},
    ExecWorkload{"counter", "g-counter", false, &counter_request, &read_counter},
    ExecWorkload{"counter", "pn-counter", false, &counter_request, &read_counter},
    ExecWorkload{"list-append", "txn-list-append", true, &transaction_request, &read_transaction},
    ExecWorkload{"rw-register", "txn-rw-register", true, &transaction_request, &read_transaction},
    ExecWorkload{"log", "kafka", true, &log_request, &read_log},
    ExecWorkload{"unique-ids", "unique-ids", true, &id_request, &read_id},
    ExecWorkload{"echo", "echo", true, &echo_request, &read_echo},
    ExecWorkload{"write-once", "write-once", true, &register_request, &read_register},
    ExecWorkload{"lock", "lock", true, &lock_request, &read_lock},
};

// One of Maelstrom's error codes. A definite error guarantees that the operation had no effect.
struct MaelstromError {
  std::int64_t code;
  std::string_view name;
  bool is_definite;
};

constexpr std::array kMaelstromErrors = {
    MaelstromError{0, "timeout", false},
    MaelstromError{1, "node-not-found", true},
    MaelstromError{10, "not-supported", true},
    MaelstromError{11, "temporarily-unavailable", true},
    MaelstromError{12, "malformed-request", true},
    MaelstromError{13, "crash", false},
    MaelstromError{14, "abort", true},
    MaelstromError{20, "key-does-not-exist", true},
    MaelstromError{21, "key-already-exists", true},
    MaelstromError{22, "precondition-failed", true},
    MaelstromError{30, "txn-conflict", true},
};

// Returns null for a code that the program defines itself.
const MaelstromError* find_maelstrom_error(std::int64_t code) {
  const auto found = std::ranges::find(kMaelstromErrors, code, &MaelstromError::code);
  return found == kMaelstromErrors.end() ? nullptr : &*found;
}

}  // namespace

std::span<const ExecWorkload> exec_workloads() { return kExecWorkloads; }

const ExecWorkload* find_exec_workload(std::string_view name) {
  for (const ExecWorkload& workload : kExecWorkloads) {
    if (workload.name == name || workload.maelstrom == name) return &workload;
  }
  return nullptr;
}

protocols::Value any_value_of(const Json& response) {
  return value_in({response, "value", "an integer, a string, a boolean, a list or null"});
}

Json committed_offsets_request(const Operation& operation, const Offsets& next) {
  if (operation.function != Function::poll || next.contains(log_name(operation))) return nullptr;
  return {{"type", "list_committed_offsets"}, {"keys", {log_name(operation)}}};
}

void read_committed(const Operation& operation, const Json& response, Offsets& next) {
  const std::string key = log_name(operation);
  const ResponseField offsets(response, "offsets", "an object that maps each key to an integer");
  const auto committed = offsets.member(key);
  next[key] = committed ? committed->integer() : 0;
}

Json commit_after(const Operation& operation, const Outcome& outcome) {
  if (operation.function != Function::poll || outcome.parts.empty()) return nullptr;
  const std::int64_t last = outcome.parts.back().at(0);
  return {{"type", "commit_offsets"}, {"offsets", {{log_name(operation), last}}}};
}

Outcome outcome_of_error(const Operation& operation, const Json& error) {
  constexpr std::int64_t kNoSuchKey = 20;
  constexpr std::int64_t kOtherValue = 22;
  const std::int64_t code = integer_field(error, "code").value_or(13);
  const bool is_read = operation.function == Function::read;
  Outcome outcome;
  if (is_read && code == kNoSuchKey) {
    outcome.type = OutcomeType::ok;
    return outcome;
  }
  const MaelstromError* known = find_maelstrom_error(code);
  const bool is_definite = known != nullptr && known->is_definite;
  outcome.type = is_read || is_definite ? OutcomeType::fail : OutcomeType::info;
  outcome.is_refusal = code == kNoSuchKey || code == kOtherValue;
  const auto text = error.find("text");
  outcome.error = text != error.end() && text->is_string() ? text->get<std::string>()
                                                           : "error " + std::to_string(code);
  return outcome;
}

std::string error_code_text(const Json& error) {
  const std::optional<std::int64_t> code = integer_field(error, "code");
  if (!code) return "an error without a code";
  const MaelstromError* known = find_maelstrom_error(*code);
  return "error " + std::to_string(*code) + (known ? " (" + std::string(known->name) + ')' : "");
}

}  // namespace ordeal::tools
