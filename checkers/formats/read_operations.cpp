// Reads operations from arbitrary recorders, in one file or one file per client. Operations are
// table rows or JSON objects. Objects appear at top level or in one list, with any line breaks:
//   {"client":1,"call":12.5,"return":13.1,"op":"write","key":"x","input":3,"outcome":"ok"}

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "checkers/formats/log_files.hpp"
#include "checkers/formats/operation_records.hpp"

namespace ordeal::checkers {
namespace {

// Returns true if a member with this name holds the operations, as in {"operations":[...]},
// possibly next to other run metadata.
bool holds_operations(std::string_view name) {
  return is_one_of(" operations history ops ", normalized_name(name));
}

bool holds_data(OperationField field) {
  return field == OperationField::key || field == OperationField::input ||
         field == OperationField::arguments || field == OperationField::expected ||
         field == OperationField::output || field == OperationField::value;
}

class OperationFiles : public LogFiles {
 public:
  void read(ByteSource& bytes, std::string_view client) override {
    if (!client.empty()) operations_.set_client(accessor_.pool.string(client));
    while (std::ranges::all_of(bytes.window(), is_space) && bytes.refill()) continue;
    TextCursor beginning(bytes.window());
    beginning.take_while(is_space);
    if (!contains("{[;", beginning.rest().substr(0, 1))) {
      last_token_ = read_operation_table(bytes, operations_);
      return;
    }
    EdnScanner json(&bytes, accessor_.pool, Notation::json);
    read_objects(json);
    json.expect_end();
  }

  HistoryFile make_history() override {
    HistoryFile file = operations_.finish();
    reject_if_truncated(*file.history, last_token_);
    return file;
  }

 private:
  void read_objects(EdnScanner& json) {
    for (const char close = json.open_records(); json.has_record(close);) read_object(json);
  }

  void read_object(EdnScanner& json) {
    ParsedOperation& operation = operations_.begin(json.position());
    Value request, response;  // etcd only
    bool is_wrapper = false;  // this object wraps the list of operations
    names_.clear();
    for (json.expect('{', "an operation"); json.has_next('}');) {
      if (json.peek() != '"') json.expect('"', "the name of a member");
      const Field name = json.field();
      if (std::ranges::find(names_, name.value) != names_.end())
        name.position.refuse(accessor_.pool.text(name.value), " is given twice");
      names_.push_back(name.value);
      const char first = json.peek();
      if ((first == '[' || first == '(') && holds_operations(accessor_.text(name.value))) {
        read_objects(json);
        is_wrapper = true;
        continue;
      }
      const auto [known, is_new] = meanings_.try_emplace(name.value);
      if (is_new) known->second = field_named(accessor_.text(name.value));
      const bool is_output = known->second.field_id == OperationField::output;
      const Field member = holds_data(known->second.field_id)
                               ? json.data_field(is_output ? outputs_ : inputs_)
                               : json.field();
      if (known->second.field_id == OperationField::input &&
          is_etcd_request(accessor_, member.value))
        request = member.value;
      if (is_output) response = member.value;
      operation.set_field(known->second, member.value, member.position, first == '{');
    }
    if (is_wrapper) return;
    request.is_nil() ? operations_.end()
                     : add_etcd_request(operations_, operation, request, response);
    record_spellings(operation);
  }

  // A boolean in the output of an update reports its success, and is not compared with data.
  void record_spellings(const ParsedOperation& operation) {
    const std::string_view function = operation.function;
    const auto is_flag = [&](const ValueSpellings::Occurrence& output) {
      return is_one_of(" true false ", accessor_.text(output.value));
    };
    // Other functions may return data. Without an input, `remove` takes the head of a queue.
    constexpr std::string_view kUpdates = " write cas append add enqueue push acquire release ";
    if (is_one_of(kUpdates, function) || (function == "remove" && !operation.input.is_nil()))
      std::erase_if(outputs_, is_flag);
    spellings_.record(inputs_, accessor_.pool);
    spellings_.record(outputs_, accessor_.pool);
  }

  OperationRecordBuilder operations_;
  ValueAccessor accessor_{operations_.values()};
  std::vector<Value> names_;             // member names seen in this object
  std::map<Value, FieldName> meanings_;  // cache of field_named()
  std::optional<TrailingToken> last_token_;
  ValueSpellings spellings_;
  ValueSpellings::Occurrences inputs_, outputs_;  // of the current operation
};

// Returns the members of the object at the start of the text, each as its name and a cursor at its
// value.
std::vector<std::pair<std::string_view, TextCursor>> members_in(std::string_view object) {
  std::vector<std::pair<std::string_view, TextCursor>> members;
  std::string_view latest;  // most recent string
  int depth = 0;
  for (std::size_t at = 0; at < object.size() && (at == 0 || depth > 0); ++at) {
    const char c = object[at];
    depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
    if (c == ':' && depth == 1) members.emplace_back(latest, object.substr(at + 1));
    if (c != '"') continue;
    const std::size_t start = ++at;
    while (at < object.size() && object[at] != '"') at += object[at] == '\\' ? 2 : 1;
    latest = object.substr(start, at - start);
  }
  return members;
}

// Returns false for Jepsen-style events, which the Jepsen reader handles.
bool looks_like_operation_objects(std::string_view beginning) {
  const std::size_t start = beginning.find_first_not_of(" \t\r\n,[");
  if (start == std::string_view::npos || beginning[start] != '{') return false;
  std::vector<OperationField> all;
  bool has_event_type = false;
  bool has_other_names = false;
  bool has_value = false;
  for (auto [name, value] : members_in(beginning.substr(start))) {
    value.take_while(is_space);
    if (value.peek() == '[' && holds_operations(name))
      return looks_like_operation_objects(value.rest());
    const OperationField field_id = all.emplace_back(field_named(name).field_id);
    value.take_while([](char c) { return c == '"' || c == ':' || is_blank(c); });
    has_event_type |= name == "type" && event_type_of(value.take_until("\""));
    has_other_names |= (field_id == OperationField::client && name != "process") ||
                       (field_id == OperationField::function && name != "f");
    has_value |= name == "value";
  }
  const auto has_field = [&](OperationField field_id) {
    return std::ranges::find(all, field_id) != all.end();
  };
  if (has_field(OperationField::call) || has_field(OperationField::return_))
    return has_field(OperationField::function) || has_field(OperationField::input);
  const bool has_other_value =
      (has_field(OperationField::input) || has_field(OperationField::output)) && !has_value;
  return has_field(OperationField::function) &&
         (!has_event_type || has_other_names || has_other_value);
}

}  // namespace

bool looks_like_operations(std::string_view beginning) {
  return looks_like_operation_objects(beginning) || looks_like_operation_table(beginning);
}

std::unique_ptr<LogFiles> operation_files() { return std::make_unique<OperationFiles>(); }

}  // namespace ordeal::checkers
