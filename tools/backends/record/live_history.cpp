#include "tools/backends/record/live_history.hpp"

#include <utility>

#include "checkers/text/json_text.hpp"
#include "checkers/text/write_jsonl.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/workload/line_protocol.hpp"
#include "tools/core/workload/recording.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kTextMax = 1 << 16;
constexpr std::uint64_t kWordsMax = 1 << 16;  // operations between resets of the value pool

void add_text_member(std::string& out, std::string_view name, std::string_view text) {
  if (text.empty()) return;
  out.append(",\"").append(name).append("\":");
  checkers::add_json_text(out, text);
}

}  // namespace

LiveHistory::LiveHistory(const std::string& file, const Generator& generator,
                         std::string key_suffix)
    : file_(file, std::ios::binary), generator_(generator), key_suffix_(std::move(key_suffix)) {
  text_ = "{\"format\":\"sim-history\",\"version\":1}\n";
  flush();
}

void LiveHistory::begin(std::int64_t time_ns, std::int64_t process, std::string_view type) {
  text_.append("{\"index\":").append(std::to_string(events_++));
  text_.append(",\"time\":").append(std::to_string(time_ns));
  text_.append(",\"process\":").append(std::to_string(process));
  text_.append(",\"type\":\"").append(type).append("\",\"f\":");
}

PendingOperation LiveHistory::invoke(std::int64_t time_ns, std::int64_t process,
                                     const protocols::Operation& operation, OperationRole role) {
  if (++ids_ % kWordsMax == 0) values_ = checkers::HistoryBuilder();
  const checkers::Invocation invocation = generator_.invocation(values_, operation);
  PendingOperation pending;
  pending.operation = operation;
  pending.function = invocation.function;
  pending.role = role;
  pending.id = std::to_string(ids_) + key_suffix_;
  pending.request = request_line(values_, invocation, operation, key_suffix_);
  if (role == OperationRole::setup) return pending;
  ++operations_;
  checkers::add_json_text(pending.subject, values_.function_name(invocation.function));
  if (!invocation.key.is_nil()) {
    pending.subject += ",\"key\":";
    checkers::add_json_value(pending.subject, values_.values(), invocation.key);
  }
  const bool is_cas = invocation.function == checkers::Function::cas;
  if (is_cas) {
    pending.value = '[';
    checkers::add_json_value(pending.value, values_.values(), invocation.expected);
    pending.value += ',';
  }
  checkers::add_json_value(pending.value, values_.values(), invocation.input);
  if (is_cas) pending.value += ']';
  begin(time_ns, process, "invoke");
  text_.append(pending.subject).append(",\"value\":").append(pending.value);
  text_ += role == OperationRole::final_read ? ",\"final\":true}\n" : "}\n";
  return pending;
}

void LiveHistory::complete(std::int64_t time_ns, std::int64_t process,
                           const PendingOperation& pending, const protocols::Outcome& outcome) {
  if (pending.role == OperationRole::setup) return;
  begin(time_ns, process, checkers::completion_name(recorded_completion(outcome.type)));
  text_.append(pending.subject).append(",\"value\":");
  const bool echoes =
      pending.function == checkers::Function::write || pending.function == checkers::Function::cas;
  const bool is_text_id = pending.operation.function == protocols::Function::generate &&
                          outcome.type == protocols::OutcomeType::ok && !outcome.value;
  if (echoes) {
    text_ += pending.value;
  } else if (is_text_id) {  // see parse_response()
    checkers::add_json_text(text_, outcome.error);
  } else {
    const checkers::Value output = generator_.output(values_, pending.operation, outcome);
    checkers::add_json_value(text_, values_.values(), output);
  }
  if (!is_text_id) add_text_member(text_, "error", outcome.error);
  add_text_member(text_, "node", outcome.served_by);
  text_ += "}\n";
  if (text_.size() > kTextMax) flush();
}

void LiveHistory::record_fault(std::int64_t time_ns, std::string_view command, bool heals) {
  log_info(heals ? "healed: " : "fault: ", command);
  text_.append("{\"time\":").append(std::to_string(time_ns));
  text_.append(R"(,"process":"nemesis","type":"info","f":)")
      .append(heals ? R"("heal")" : R"("fault")");
  add_text_member(text_, "value", command);
  text_ += "}\n";
  flush();
}

void LiveHistory::flush() {
  file_.write(text_.data(), static_cast<std::streamsize>(text_.size()));
  file_.flush();
  text_.clear();
}

}  // namespace ordeal::tools
