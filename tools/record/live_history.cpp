#include "tools/record/live_history.hpp"

#include <utility>

#include "checkers/formats/json_text.hpp"
#include "checkers/formats/write_jsonl.hpp"
#include "tools/record/line_protocol.hpp"
#include "tools/support/log.hpp"
#include "tools/workload/recording.hpp"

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

LiveHistory::LiveHistory(const std::string& file, const Generator& generator, std::string mark)
    : file_(file, std::ios::binary), generator_(generator), mark_(std::move(mark)) {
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
  if (++ids_ % kWordsMax == 0) words_ = checkers::HistoryBuilder();
  const checkers::Invocation invocation = generator_.invocation(words_, operation);
  PendingOperation asked;
  asked.operation = operation;
  asked.function = invocation.function;
  asked.role = role;
  asked.id = std::to_string(ids_) + mark_;
  asked.request = request_line(words_, invocation, operation, mark_);
  if (role == OperationRole::setup) return asked;
  ++operations_;
  checkers::add_json_text(asked.subject, words_.function_name(invocation.function));
  if (!invocation.key.is_nil()) {
    asked.subject += ",\"key\":";
    checkers::add_json_value(asked.subject, words_.values(), invocation.key);
  }
  const bool is_cas = invocation.function == checkers::Function::kCas;
  if (is_cas) {
    asked.value = '[';
    checkers::add_json_value(asked.value, words_.values(), invocation.expected);
    asked.value += ',';
  }
  checkers::add_json_value(asked.value, words_.values(), invocation.input);
  if (is_cas) asked.value += ']';
  begin(time_ns, process, "invoke");
  text_.append(asked.subject).append(",\"value\":").append(asked.value);
  text_ += role == OperationRole::final_read ? ",\"final\":true}\n" : "}\n";
  return asked;
}

void LiveHistory::complete(std::int64_t time_ns, std::int64_t process,
                           const PendingOperation& asked, const protocols::Outcome& outcome) {
  if (asked.role == OperationRole::setup) return;
  begin(time_ns, process, checkers::completion_name(recorded_completion(outcome.ending)));
  text_.append(asked.subject).append(",\"value\":");
  const bool echoes =
      asked.function == checkers::Function::kWrite || asked.function == checkers::Function::kCas;
  const bool is_text_id = asked.operation.function == protocols::Function::generate &&
                          outcome.ending == protocols::Ending::ok && !outcome.value;
  if (echoes) {
    text_ += asked.value;
  } else if (is_text_id) {  // see read_answer()
    checkers::add_json_text(text_, outcome.error);
  } else {
    const checkers::Value output = generator_.output(words_, asked.operation, outcome);
    checkers::add_json_value(text_, words_.values(), output);
  }
  if (!is_text_id) add_text_member(text_, "error", outcome.error);
  add_text_member(text_, "node", outcome.served_by);
  text_ += "}\n";
  if (text_.size() > kTextMax) flush();
}

void LiveHistory::note_fault(std::int64_t time_ns, std::string_view command, bool heals) {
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
