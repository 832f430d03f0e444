#include <algorithm>
#include <map>

#include "sim/faults/registry.hpp"
#include "tools/scenario/codes.hpp"
#include "tools/scenario/reading.hpp"
#include "tools/scenario/values.hpp"
#include "tools/support/suggest.hpp"

namespace ordeal::tools {
namespace {

using Words = std::vector<std::string>;

Words words_of_steps() {
  Words words;
  for (const StepSpec& row : step_table()) words.emplace_back(row.word);
  for (const sim::FaultSpec& row : sim::fault_table()) words.emplace_back(row.kind);
  return words;
}

class StepReader {
 public:
  explicit StepReader(ParseContext& reading) : reading_(reading), document_(reading.document) {}

  void read(const Value& item, std::size_t position) {
    const std::string word = word_of(item);
    if (word.empty()) return;
    Step step;
    step.place = document_.source_place(item.place);
    if (read_as(word, item, position, step)) reading_.scenario.steps.push_back(std::move(step));
  }

 private:
  // Returns the keyword that gives the step's kind, or an empty string after reporting that there
  // is none or several.
  std::string word_of(const Value& item) {
    const Words words = words_of_steps();
    // Check for `operator` first: a command's protocol-specific arguments may have the same names
    // as step keywords.
    if (item.find("operator") != nullptr) return "operator";
    const std::vector<const Key*> found = item.keys_among(words);
    if (found.size() == 1) return found[0]->text;
    if (found.size() > 1) {
      document_.error(codes::kExclusiveKeys, found[1]->place,
                      "a step cannot be both " + found[0]->text + " and " + found[1]->text,
                      "write two steps");
      return "";
    }
    const std::string help = "a step has one of: " + listed(words);
    if (item.keys.empty()) {
      document_.error(codes::kMissingKey, item.place, "this step has no action", help);
      return "";
    }
    const auto misspelt = std::find_if(item.keys.begin(), item.keys.end(), [&](const Key& key) {
      return !suggestion_for(key.text, words).empty();
    });
    const Key& key = misspelt != item.keys.end() ? *misspelt : item.keys.front();
    report_unknown(document_, codes::kUnknownKey, key.place, "unknown key", key.text, words, help);
    return "";
  }

  bool read_as(const std::string& word, const Value& item, std::size_t position, Step& step) {
    if (word == "perform" || word == "begin") return read_asking(word, item, step);
    if (word == "await") return read_await(item, step);
    if (word == "deliver") return read_deliver(item, step);
    if (word == "until") return read_until(item, step);
    if (word == "wait") return read_wait(item, step);
    if (word == "end") return read_end(item, step);
    if (word == "operator") return read_operator(item, step);
    step.kind = StepKind::fault;
    auto fault = read_unplanned_fault(reading_, item, word, position);
    if (fault) {
      fault_ids_.push_back(fault->id);
      step.fault = std::move(*fault);
    }
    return step.fault.fault != nullptr;
  }

  // Operations
  bool read_asking(const std::string& word, const Value& item, Step& step) {
    Words known = {word, "at", "client", "through"};
    if (word == "perform") known.push_back("result");
    const Fields fields(document_, item, "the step " + word, known);
    step.kind = word == "perform" ? StepKind::perform : StepKind::begin;
    const auto operation = read_operation(document_, *fields.find(word));
    bool is_good = operation.has_value() && is_served(*fields.find(word), *operation);
    if (operation) step.operation = *operation;
    is_good = read_client(fields, fields.find("client"), step) && is_good;
    if (const Value* through = fields.find("through")) {
      const auto node = read_machine(reading_, *through, false);
      step.operation.through = node.value_or("");
      is_good = is_good && node.has_value();
    }
    if (const Value* at = fields.find("at")) is_good = read_time_of(*at, step) && is_good;
    const bool is_transaction = step.operation.function == protocols::Function::transaction;
    if (step.kind == StepKind::begin) {
      begun_[step.client] = is_transaction;
      return is_good;
    }
    begun_.erase(step.client);
    return read_stated(fields, is_transaction, step) && is_good;
  }

  bool read_time_of(const Value& value, Step& step) {
    const auto at = read_duration(document_, value);
    if (!at) return false;
    step.at = sim::Time{} + *at;
    return is_in_time(value, "this step begins after " + sim::duration_text(*at), *at);
  }

  bool is_in_time(const Value& value, const std::string& what, sim::Duration after) {
    const sim::Duration run = reading_.scenario.run_time;
    if (after < run) return true;
    document_.error(codes::kAfterTheEnd, value.place,
                    what + ", and the run ends after " + sim::duration_text(run),
                    "time: {run: " + sim::duration_text(2 * after) + "}");
    return false;
  }

  // Returns true if a workload of the protocol supports `operation`. Otherwise reports an error.
  bool is_served(const Value& value, const protocols::Operation& operation) {
    if (reading_.spec == nullptr || !reading_.nodes_are_known) return true;
    const bool is_transaction = operation.function == protocols::Function::transaction;
    const std::string word =
        is_transaction ? "transaction" : std::string(protocols::row_of(operation).word);
    const bool is_asked =
        std::ranges::any_of(reading_.spec->workloads, [&](const std::string& workload) {
          const WorkloadSpec* row = find_workload(workload);
          return row != nullptr &&
                 (is_transaction ? !row->parts.empty() : asks_for(*row, operation));
        });
    if (is_asked && !contains(reading_.spec->unserved, word)) return true;
    document_.error(
        codes::kNotServed, value.place,
        reading_.spec->name + " serves no " + word + ": none of its workloads uses that operation",
        reading_.spec->workloads.empty()
            ? "it has no clients"
            : "it serves the workloads " + listed(reading_.spec->workloads));
    return false;
  }

  bool read_client(const Fields& fields, const Value* value, Step& step) {
    step.client = kFirstClient;
    if (value == nullptr) {
      if (reading_.scenario.clients.count > 0) return true;
      document_.error(codes::kNoSuchNode, fields.place(), "this scenario has no clients",
                      "clients: {count: 1}");
      return false;
    }
    if (!is_word(document_, *value, "a client")) return false;
    step.client = value->text;
    const Words clients = reading_.client_names();
    if (contains(clients, step.client)) return true;
    document_.error(codes::kNoSuchNode, value->place, "there is no client \"" + step.client + '"',
                    clients.empty() ? "clients: {count: 1}" : "clients: " + listed(clients));
    return false;
  }

  bool read_stated(const Fields& fields, bool is_transaction, Step& step) {
    const Value* value = fields.find("result");
    if (value == nullptr) return true;
    const auto result = read_result(document_, *value, is_transaction);
    step.result = result.value_or(StatedResult{});
    return result.has_value();
  }

  bool read_await(const Value& item, Step& step) {
    const Fields fields(document_, item, "the step await", {"await", "result"});
    step.kind = StepKind::await;
    const Value& who = *fields.find("await");
    if (who.is_scalar() && who.text == kOperator) {
      step.client = kOperator;
    } else if (!read_client(fields, &who, step)) {
      return false;
    }
    const auto begun = begun_.find(step.client);
    if (begun == begun_.end()) {
      document_.error(
          codes::kNotInTurn, who.place, step.client + " has no pending operation to await",
          step.client == kOperator ? "for example {operator: snapshot, await: false}"
                                   : "for example {begin: read x, client: " + step.client + "}");
      return false;
    }
    const bool is_transaction = begun->second;
    begun_.erase(begun);
    if (step.client == kOperator) return read_command_result(reading_, fields.find("result"), step);
    return read_stated(fields, is_transaction, step);
  }

  // Messages and failpoints
  std::optional<std::string> read_end_of_link(const Fields& fields, const char* side) {
    const Value* value = fields.find(side);
    if (value == nullptr) return "";
    return read_machine(reading_, *value, true);
  }

  bool read_nth(const Fields& fields, bool or_all, Step& step) {
    const Value* value = fields.find("nth");
    if (value == nullptr) return true;
    const auto nth = read_position(document_, *value, or_all);
    step.nth = nth.value_or(1);
    return nth.has_value();
  }

  bool read_messages(const Fields& fields, const std::string& word, Step& step) {
    const auto type = read_message_type(reading_, *fields.find(word));
    const auto from = read_end_of_link(fields, "from");
    const auto to = read_end_of_link(fields, "to");
    if (!type || !from || !to) return false;
    step.message = {*type, *from, *to};
    return true;
  }

  bool read_deliver(const Value& item, Step& step) {
    const Fields fields(document_, item, "the step deliver", {"deliver", "from", "to", "nth"});
    step.kind = StepKind::deliver;
    const bool is_good = read_messages(fields, "deliver", step);
    return read_nth(fields, true, step) && is_good;
  }

  bool read_until(const Value& item, Step& step) {
    static const std::vector<std::pair<std::string, UntilKind>> kinds = {
        {"sent", UntilKind::sent},
        {"held", UntilKind::held},
        {"delivered", UntilKind::delivered},
        {"mark", UntilKind::failpoint},
        {"role", UntilKind::role}};
    const Fields outer(document_, item, "the step until", {"until"});
    const Value& what = *outer.find("until");
    step.kind = StepKind::until;
    for (const auto& [word, kind] : kinds) {
      if (!what.is_map() || what.find(word) == nullptr) continue;
      step.until = kind;
      return read_happening(what, word, step);
    }
    const Fields fields(document_, what, "the step until",
                        {"sent", "held", "delivered", "mark", "role", "from", "to", "node", "nth"});
    static_cast<void>(fields.need("held", "{until: {held: Prepare, from: n1, to: n2}}"));
    return false;
  }

  bool read_happening(const Value& what, const std::string& word, Step& step) {
    const bool is_message = word != "mark" && word != "role";
    Words known = {word};
    if (is_message) known.insert(known.end(), {"from", "to"});
    if (!is_message) known.emplace_back("node");
    if (word != "role") known.emplace_back("nth");
    const Fields fields(document_, what, "the step until " + word, known);
    if (is_message) {
      const bool is_good = read_messages(fields, word, step);
      return read_nth(fields, false, step) && is_good;
    }
    const Value& name = *fields.find(word);
    const auto text = word == "mark" ? read_failpoint(reading_, name) : read_role(reading_, name);
    step.name = text.value_or("");
    bool is_good = text.has_value();
    if (const Value* node = fields.find("node")) {
      const auto machine = read_machine(reading_, *node, false);
      step.node = machine.value_or("");
      is_good = is_good && machine.has_value();
    }
    return read_nth(fields, false, step) && is_good;
  }

  // Other steps
  bool read_wait(const Value& item, Step& step) {
    const Fields fields(document_, item, "the step wait", {"wait"});
    step.kind = StepKind::wait;
    const auto span = read_duration(document_, *fields.find("wait"), sim::Duration{1});
    step.span = span.value_or(sim::Duration{});
    waited_ += step.span;
    const std::string what = "so far the steps wait for " + sim::duration_text(waited_);
    return is_in_time(*fields.find("wait"), what, waited_) && span.has_value();
  }

  bool read_end(const Value& item, Step& step) {
    const Fields fields(document_, item, "the step end", {"end"});
    step.kind = StepKind::end;
    const Value& value = *fields.find("end");
    if (!is_word(document_, value, "the id of a fault")) return false;
    step.name = value.text;
    Words ids = fault_ids_;
    for (const sim::PlannedFault& fault : reading_.scenario.faults) ids.push_back(fault.id);
    if (contains(ids, step.name)) return true;
    report_unknown(
        document_, codes::kNoSuchFault, value.place, "there is no fault", step.name, ids,
        ids.empty() ? "no step before this one is a fault" : "faults so far: " + listed(ids));
    return false;
  }

  bool read_operator(const Value& item, Step& step) {
    step.kind = StepKind::operate;
    const bool is_good = read_command(reading_, item, step);
    if (!step.is_awaited) begun_[std::string(kOperator)] = false;
    return is_good;
  }

  ParseContext& reading_;
  Document& document_;
  // clients with an operation to await; true if it is a transaction
  std::map<std::string, bool> begun_;
  Words fault_ids_;         // ids of the fault steps so far
  sim::Duration waited_{};  // sum of the `wait` steps so far
};

// Disables generated operations in a scripted scenario, unless the workload specifies `rate`,
// `operations` or `mix`.
void leave_the_asking_to_steps(ParseContext& reading) {
  const Value* workload = reading.document.root().find("workload");
  const auto is_given = [&](const char* key) {
    return workload != nullptr && workload->is_map() && workload->find(key) != nullptr;
  };
  if (is_given("rate") || is_given("operations") || is_given("mix")) return;
  reading.scenario.workload.operations_max = 0;
  if (!is_given("final_reads")) reading.scenario.workload.final_reads = FinalReads::none;
}

}  // namespace

void read_steps(ParseContext& reading, const Value& value) {
  if (value.is_reported) return;
  if (!value.is_list() || value.items.empty()) {
    const bool is_nothing = value.is_list() || value.kind == Value::Kind::null;
    reading.document.error(is_nothing ? codes::kNoValue : codes::kWrongShape, value.place,
                           is_nothing ? "\"steps\" is empty" : "\"steps\" is a list",
                           "for example - {perform: write x = 1, client: c1}");
    return;
  }
  StepReader reader(reading);
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    const Value& item = value.items[i];
    if (item.is_map()) {
      reader.read(item, i + 1);
    } else if (!item.is_reported) {
      reading.document.error(codes::kWrongShape, item.place, "a step is a map of keys",
                             "for example {perform: write x = 1, client: c1}");
    }
  }
  leave_the_asking_to_steps(reading);
  const bool are_all = reading.scenario.workload.is_only_steps();
  if (are_all && reading.scenario.clients.count > 0) choose_workload_for_steps(reading);
}

}  // namespace ordeal::tools
