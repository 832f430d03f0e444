// Writes history.edn in the format that Jepsen produces and that Elle and Knossos read, with one
// map per event and line:
//   {:index 4, :time 20104553, :process 4, :type :invoke, :f :write, :value ["x" 104]}
//
// With several keys, a value is a [key value] pair, as in jepsen.independent. A transaction is a
// list of Elle micro-operations. Faults are :start and :stop operations of the :nemesis process.
// Each is written twice, because Jepsen pairs an invocation with a completion.

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/text/event_order.hpp"
#include "checkers/text/json_text.hpp"
#include "tools/analysis/export/formats.hpp"
#include "tools/core/run/operation_cells.hpp"

namespace ordeal::tools {
namespace {

using checkers::Function;
using checkers::History;
using checkers::Operation;
using checkers::Value;
using checkers::ValuePool;

void add_edn(std::string& out, const ValuePool& pool, Value value);

void add_edn_list(std::string& out, const ValuePool& pool, Value list, bool begins_with_keyword) {
  out += '[';
  for (const Value element : pool.elements_of(list)) {
    if (out.back() != '[') out += ' ';
    if (begins_with_keyword && out.back() == '[' && element.is_string()) {
      out += ':';
      out += pool.text_of(element);
    } else {
      add_edn(out, pool, element);
    }
  }
  out += ']';
}

void add_edn(std::string& out, const ValuePool& pool, Value value) {
  switch (value.kind()) {
    case checkers::ValueKind::nil:
      out += "nil";
      return;
    case checkers::ValueKind::integer:
      out += std::to_string(value.as_integer());
      return;
    case checkers::ValueKind::string:
      return checkers::add_json_text(out, pool.text_of(value));
    case checkers::ValueKind::list:
      return add_edn_list(out, pool, value, false);
  }
}

// Appends a transaction, such as [[:append "x" 3] [:r "y" nil]].
void add_transaction(std::string& out, const ValuePool& pool, Value parts) {
  if (!parts.is_list()) return add_edn(out, pool, parts);
  out += '[';
  for (const Value part : pool.elements_of(parts)) {
    if (out.back() != '[') out += ' ';
    part.is_list() ? add_edn_list(out, pool, part, true) : add_edn(out, pool, part);
  }
  out += ']';
}

class JepsenHistory {
 public:
  JepsenHistory(const ExportedRun& run, std::ostream& output)
      : history_(run.result.history), clients_(run.scenario.clients.count), output_(output) {
    for (const sim::FaultRecord& fault : run.result.faults) {
      if (!fault.affected_any_node) continue;
      acts_.push_back({fault.began.time_since_epoch().count(), "start", fault.text});
      if (!fault.ended) continue;
      acts_.push_back({fault.ended->time_since_epoch().count(), "stop", fault.text});
    }
    std::ranges::stable_sort(acts_, {}, &Act::time_ns);
  }

  void write() {
    for (const checkers::HistoryEvent& event : checkers::events_in_order(history_)) {
      const Operation& operation = history_.operation(event.operation);
      const std::int64_t time = event.is_completion ? operation.completed_ns : operation.invoked_ns;
      write_acts_until(time);
      write_event(operation, event.is_completion, time);
    }
    write_acts_until(std::numeric_limits<std::int64_t>::max());
  }

 private:
  struct Act {  // A nemesis operation.
    std::int64_t time_ns;
    const char* function;
    std::string text;
  };

  void begin(std::int64_t time_ns, const std::string& process, std::string_view type,
             std::string_view function) {
    line_ = "{:index " + std::to_string(index_++) + ", :time " + std::to_string(time_ns) +
            ", :process " + process + ", :type :";
    line_ += type;
    line_ += ", :f :";
    line_ += function;
    line_ += ", :value ";
  }
  void end() { output_ << line_ << "}\n"; }

  void write_acts_until(std::int64_t time_ns) {
    for (; next_act_ < acts_.size() && acts_[next_act_].time_ns <= time_ns; ++next_act_) {
      const Act& act = acts_[next_act_];
      for (int times = 0; times < 2; ++times) {
        begin(act.time_ns, ":nemesis", "info", act.function);
        checkers::add_json_text(line_, act.text);
        end();
      }
    }
  }

  // Jepsen numbers the successor of a process by adding the number of clients.
  std::int64_t process_number(const Operation& operation) const {
    const Value name = history_.process_value(operation.process);
    if (name.is_integer()) return name.as_integer();
    const auto [client, predecessors] = read_process_name(history_.process_text(operation.process));
    return std::stol(client.substr(1)) + predecessors * clients_;
  }

  void write_event(const Operation& operation, bool is_completion, std::int64_t time_ns) {
    const ValuePool& pool = history_.values();
    begin(time_ns, std::to_string(process_number(operation)),
          is_completion ? checkers::completion_name(operation.completion) : "invoke",
          history_.function_name(operation.function));
    const Value key = history_.key_value(operation.key);
    if (!key.is_nil()) {
      line_ += '[';
      add_edn(line_, pool, key);
      line_ += ' ';
    }
    add_value(operation, is_completion);
    if (!key.is_nil()) line_ += ']';
    if (is_completion && operation.error != checkers::TextId::none) {
      line_ += ", :error ";
      checkers::add_json_text(line_, history_.text(operation.error));
    }
    end();
  }

  // Appends the operation's output for a successful completion that has one, and otherwise its
  // input.
  void add_value(const Operation& operation, bool is_completion) {
    const ValuePool& pool = history_.values();
    const Value reported_value = is_completion && operation.is_ok() && !operation.output.is_nil()
                                     ? operation.output
                                     : operation.input;
    if (operation.function == Function::txn) return add_transaction(line_, pool, reported_value);
    if (operation.function != Function::cas) return add_edn(line_, pool, reported_value);
    line_ += '[';
    add_edn(line_, pool, operation.expected);
    line_ += ' ';
    add_edn(line_, pool, operation.input);
    line_ += ']';
  }

  const History& history_;
  const std::int64_t clients_;
  std::ostream& output_;
  std::vector<Act> acts_;
  std::size_t next_act_ = 0;
  std::uint64_t index_ = 0;
  std::string line_;
};

}  // namespace

void write_jepsen(const ExportedRun& run, std::ostream& output) {
  JepsenHistory(run, output).write();
}

}  // namespace ordeal::tools
