#include "tools/backends/record/history_writer.hpp"

#include "checkers/text/json_text.hpp"
#include "checkers/text/write_jsonl.hpp"
#include "tools/core/support/log.hpp"

namespace ordeal::tools {

HistoryWriter::HistoryWriter(const std::string& file, checkers::HistoryBuilder& builder,
                             OnOperation on_operation)
    : file_(file, std::ios::binary),
      builder_(builder),
      names_(builder.names()),
      on_operation_(std::move(on_operation)) {
  builder.set_listener([this](const checkers::Operation& each) { unwritten_.push_back(each); });
  flush();
}

// The format is that of checkers::write_jsonl().
void HistoryWriter::add_event(const checkers::Operation& operation) {
  using namespace checkers;
  const ValuePool& pool = names_.values();
  const bool is_end = !operation.is_pending();
  text_.append("{\"index\":")
      .append(std::to_string(is_end ? operation.complete_event : operation.invoke_event))
      .append(",\"time\":")
      .append(std::to_string(is_end ? operation.completed_ns : operation.invoked_ns));
  add_json_value(text_ += ",\"process\":", pool, names_.process_value(operation.process));
  add_json_text(text_ += ",\"type\":", is_end ? completion_name(operation.completion) : "invoke");
  add_json_text(text_ += ",\"f\":", names_.function_name(operation.function));
  if (const checkers::Value key = names_.key_value(operation.key); !key.is_nil())
    add_json_value(text_ += ",\"key\":", pool, key);
  text_ += ",\"value\":";
  if (operation.function == Function::cas) {
    add_json_value(text_ += '[', pool, operation.expected);
    add_json_value(text_ += ',', pool, operation.input);
    text_ += ']';
  } else {
    const bool is_result = is_end && operation.function != Function::write;
    add_json_value(text_, pool, is_result ? operation.output : operation.input);
  }
  if (operation.error != TextId::none && !operation.is_ok())
    add_json_text(text_ += ",\"error\":", names_.text(operation.error));
  if (operation.served_by != TextId::none)
    add_json_text(text_ += ",\"node\":", names_.text(operation.served_by));
  text_ += !is_end && operation.is_final ? ",\"final\":true}\n" : "}\n";
}

void HistoryWriter::catch_up() {
  constexpr std::size_t kBufferSize = 1 << 16;
  for (const checkers::Operation& operation : unwritten_) {
    add_event(operation);
    if (on_operation_) on_operation_(operation);
  }
  unwritten_.clear();
  if (text_.size() > kBufferSize) file_ << std::exchange(text_, {});
}

void HistoryWriter::add_fault(sim::Time time, const std::string& text, bool heals) {
  log_info(heals ? "healed: " : "fault: ", text);
  catch_up();
  faults_.push_back({builder_.next_event(), time.time_since_epoch().count(), text, heals});
  text_ += "{\"time\":" + std::to_string(faults_.back().time_ns) +
           R"(,"process":"nemesis","type":"info","f":)" + (heals ? "\"heal\"" : "\"fault\"");
  checkers::add_json_text(text_ += ",\"value\":", text);
  text_ += "}\n";
  flush();
}

void HistoryWriter::flush() {
  catch_up();
  file_ << std::exchange(text_, {}) << std::flush;
}

}  // namespace ordeal::tools
