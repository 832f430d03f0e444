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

void HistoryWriter::catch_up() {
  constexpr std::size_t kBufferSize = 1 << 16;
  for (const checkers::Operation& operation : unwritten_) {
    checkers::Operation written = operation;
    if (written.is_ok()) written.error = checkers::TextId::none;  // It may repeat a generated id.
    checkers::add_event_line(text_, names_, written, !written.is_pending());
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
