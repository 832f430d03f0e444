// Tests that the verdict of a run does not depend on its file format, the names that its recorder
// uses or the initial values of its keys.

#include <doctest/doctest.h>

#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "checkers/text/write_jsonl.hpp"
#include "tests/checkers/read_text.hpp"

namespace ordeal::checkers::testing::format_equivalence_test {
namespace {

enum class Notation { json, edn, numbered_edn, text };

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size()) {
    text.replace(at, from.size(), to);
  }
  return text;
}

// Converts lines of "PROCESS TYPE FUNCTION VALUE" to `notation`.
std::string written(const std::string& events, Notation notation) {
  std::istringstream lines(events);
  std::string text;
  int index = 0;
  for (std::string line; std::getline(lines, line);) {
    std::istringstream tokens(line);
    std::string process, type, function, value;
    tokens >> process >> type >> function >> std::ws;
    std::getline(tokens, value);
    const std::string json = replaced(replaced(value, " ", ","), "nil", "null");
    const std::string edn = "{:process " + process + ", :type :" + type + ", :f :" + function +
                            ", :value " + value + "}\n";
    switch (notation) {
      case Notation::json:
        text += "{\"process\":" + process + ",\"type\":\"" + type + "\",\"f\":\"" + function +
                "\",\"value\":" + json + "}\n";
        break;
      case Notation::edn:
        text += edn;
        break;
      case Notation::numbered_edn:
        text += "{:index " + std::to_string(index++) + ", " + edn.substr(1);
        break;
      case Notation::text:
        text += process + "\t:" + type + "\t:" + function + '\t' + value + '\n';
        break;
    }
  }
  return text;
}

// Checks `text` and returns "CHECKER MODEL: VERDICT CODE". If `checker` is empty, selects one that
// fits.
std::string evaluated(const std::string& text, const std::string& checker = {},
                      const std::string& model = {}) {
  const HistoryFile file = read_text(text);
  REQUIRE_MESSAGE(file.history, file.error.text());
  const CheckerSpec* spec =
      checker.empty() ? first_matching_checker(*file.history) : find_checker(checker);
  if (spec == nullptr) return "no checker";
  CheckOptions options;
  options.semantics = file.semantics;
  options.model = model;
  const Report report = spec->check(*file.history, options);
  std::string summary = report.checker + (report.model.empty() ? "" : ' ' + report.model) + ": " +
                        std::string(verdict_name(report.verdict));
  if (!report.code.empty()) summary += ' ' + report.code;
  return summary + report.refusal;
}

// Like evaluated(), but also checks that every notation gives the same result.
std::string checked_everywhere(const std::string& events, const std::string& checker = {},
                               const std::string& model = {}) {
  const std::string summary = evaluated(written(events, Notation::json), checker, model);
  for (const Notation other : {Notation::edn, Notation::numbered_edn, Notation::text}) {
    CAPTURE(written(events, other));
    CHECK(evaluated(written(events, other), checker, model) == summary);
  }
  return summary;
}

// Returns the events of a successful operation that overlaps no other.
std::string did(const std::string& function, const std::string& input, const std::string& output,
                int process = 0) {
  const std::string begin = std::to_string(process) + ' ';
  return begin + "invoke " + function + ' ' + input + '\n' + begin + "ok " + function + ' ' +
         output + '\n';
}

}  // namespace

TEST_CASE("a read of nil means that the key was absent") {
  const std::string lost = did("write", "3", "3") + did("read", "nil", "nil");
  CHECK(checked_everywhere(lost) == "linearizable register: invalid LIN001");
  CHECK(checked_everywhere(did("read", "nil", "nil") + did("write", "3", "3")) ==
        "linearizable register: valid");
  CHECK(checked_everywhere(did("add", "3", "3") + did("read", "nil", "[3]") +
                           did("read", "nil", "nil")) == "set-full eventual: invalid SET001");
  CHECK(checked_everywhere(did("add", "3", "3") + did("read", "nil", "3") +
                           did("read", "nil", "nil")) == "counter: invalid CNT003");
}

TEST_CASE("initial values are inferred from first reads of unwritten values") {
  const std::string zero = did("read", "nil", "0");
  CHECK(checked_everywhere(zero) == "linearizable register: valid");
  CHECK(checked_everywhere(zero + did("write", "0", "0") + did("cas", "[0 4]", "[0 4]") +
                           did("read", "nil", "4")) == "linearizable cas-register: valid");
  CHECK(checked_everywhere(did("cas", "[0 4]", "[0 4]")) == "linearizable cas-register: valid");
  // A key has one initial value: the first value read, provided that nothing else was written.
  CHECK(checked_everywhere(zero + did("read", "nil", "1")) ==
        "linearizable register: invalid LIN002");
  CHECK(checked_everywhere(did("read", "nil", "nil") + zero) ==
        "linearizable register: invalid LIN002");
  CHECK(checked_everywhere(did("write", "5", "5") + zero) ==
        "linearizable register: invalid LIN002");
  CHECK(checked_everywhere(zero + did("write", "5", "5") + zero) ==
        "linearizable register: invalid LIN001");
  // The value of an attempted write is not taken as the initial value.
  CHECK(checked_everywhere("0 invoke read nil\n1 invoke write 3\n1 fail write 3\n0 ok read 3\n") ==
        "linearizable register: invalid LIN002");
}

TEST_CASE("each key has its own initial value, also in transactions") {
  const auto read = [](const std::string& key, const std::string& value, int process) {
    const std::string begin = "{\"process\":" + std::to_string(process) +
                              ",\"f\":\"read\",\"key\":\"" + key + "\",\"type\":";
    return begin + "\"invoke\",\"value\":null}\n" + begin + "\"ok\",\"value\":" + value + "}\n";
  };
  const std::string both = read("a", "17", 0) + read("b", "40", 1);
  for (const char* checker : {"linearizable", "sequential-consistency", "causal", "pram"}) {
    CHECK(evaluated(both + read("a", "17", 1), checker).ends_with(": valid"));
    CHECK(evaluated(both + read("a", "40", 1), checker).find("invalid") != std::string::npos);
  }
  const HistoryFile file = read_text(both);
  CHECK(initial_text(file.semantics, *file.history) == "nil, a=17, b=40");
  const std::string reads = did("txn", "[[:r :x nil] [:w :y 1]]", "[[:r :x 17] [:w :y 1]]");
  const auto txn = [&](const std::string& events, const char* checker) {
    return evaluated(written(events, Notation::numbered_edn), checker);
  };
  CHECK(txn(reads, "serializable") == "serializable rw-register: valid");
  CHECK(txn(reads + did("txn", "[[:r :x nil]]", "[[:r :x 18]]"), "serializable") ==
        "serializable rw-register: invalid TXN013");
}

TEST_CASE("a counter may have any initial value") {
  CHECK(checked_everywhere(did("increment", "nil", "8") + did("increment", "nil", "9") +
                           did("read", "nil", "9")) == "linearizable counter: valid");
  CHECK(checked_everywhere(did("increment", "nil", "8") + did("increment", "nil", "8"))
            .starts_with("linearizable counter: invalid"));
  const std::string hundred = did("read", "nil", "100");
  CHECK(checked_everywhere(hundred + did("add", "5", "5") + did("read", "nil", "105")) ==
        "counter: valid");
  CHECK(checked_everywhere(hundred + did("add", "5", "5") + did("read", "nil", "5")) ==
        "counter: invalid CNT001");
  CHECK(checked_everywhere(hundred + did("increment", "nil", "101")) ==
        "linearizable counter: valid");
  CHECK(checked_everywhere(hundred + did("increment", "nil", "1"))
            .starts_with("linearizable counter: invalid"));
  CHECK(checked_everywhere(did("add", "5", "5") + did("read", "nil", "105")) ==
        "counter: invalid CNT002");
}

TEST_CASE("a queue is recognized under any operation names") {
  for (const char* put : {"offer", "insert", "send", "produce", "put", "add", "push", "enq"}) {
    for (const char* take : {"poll", "take", "receive", "consume", "deq"}) {
      CAPTURE(put);
      CAPTURE(take);
      const std::string put_line = did(put, "1", "1");
      CHECK(checked_everywhere(put_line + did(take, "nil", "1")) == "linearizable queue: valid");
      CHECK(checked_everywhere(put_line + did(take, "nil", "99")) ==
            "linearizable queue: invalid LIN010");
    }
  }
  // A rejected element is not in the container.
  CHECK(checked_everywhere(did("offer", "1", "false") + did("poll", "nil", "nil")) ==
        "linearizable queue: valid");
  CHECK(checked_everywhere(did("push", "1", "true") + did("pop", "nil", "1")) ==
        "linearizable stack: valid");
}

TEST_CASE("logs with offsets are still detected as logs") {
  const std::string log = did("send", "[[:send 0 1]]", "[[:send 0 [5 1]]]") +
                          did("poll", "[[:poll]]", "[[:poll {0 [[5 1]]}]]");
  CHECK(evaluated(written(log, Notation::numbered_edn)) == "kafka: valid");
}

TEST_CASE("true and false are parsed as results, not strings") {
  const std::string add = did("add", "1", "true");
  const auto set = [](const std::string& events) {
    return checked_everywhere(events, "linearizable", "set");
  };
  CHECK(set(add) == "linearizable set: valid");
  CHECK(set(add + add) == "linearizable set: invalid LIN000");
  CHECK(set(add + did("add", "1", "false") + did("remove", "1", "true")) ==
        "linearizable set: valid");
  CHECK(set(did("remove", "1", "true")) == "linearizable set: invalid LIN000");
  CHECK(set(add + did("contains", "1", "true")) == "linearizable set: valid");
  CHECK(set(add + did("contains", "1", "false")) == "linearizable set: invalid LIN014");
  CHECK(set(did("add", "5", "5") + did("contains", "5", "0")) ==
        "linearizable set: invalid LIN014");
  CHECK(checked_everywhere(did("insert", "1", "true") + did("delete", "1", "true") +
                           did("contains", "1", "true")) == "linearizable set: invalid LIN000");
  CHECK(checked_everywhere(did("add", "5", "ok") + did("add", "5", "true") +
                           did("read", "nil", "10")) == "counter: valid");
  CHECK(checked_everywhere(did("lock", "nil", "true") + did("lock", "nil", "false", 1)) ==
        "linearizable mutex: valid");
  CHECK(checked_everywhere(did("write", "1", "true") + did("cas", "[1 2]", "true") +
                           did("cas", "[1 3]", "false") + did("read", "nil", "2")) ==
        "linearizable cas-register: valid");
  const std::string absent = did("put-if-absent", "1", "true");
  CHECK(checked_everywhere(absent + did("put-if-absent", "2", "false") + did("read", "nil", "1")) ==
        "linearizable cas-register: valid");
  CHECK(checked_everywhere(absent + did("put-if-absent", "2", "true")) ==
        "linearizable cas-register: invalid LIN004");
  CHECK(checked_everywhere(absent + did("putIfAbsent", "2", "1")) ==
        "linearizable cas-register: valid");
}

TEST_CASE("a read after a delete returns nil") {
  const std::string deleted = did("write", "1", "1") + did("delete", "nil", "true");
  CHECK(checked_everywhere(deleted + did("read", "nil", "nil")) == "linearizable register: valid");
  CHECK(checked_everywhere(deleted + did("read", "nil", "1")) ==
        "linearizable register: invalid LIN001");
}

TEST_CASE("the number returned by a counter operation is checked") {
  const auto both = [](const std::string& function, const std::string& a, const std::string& b) {
    return "0 invoke " + function + " nil\n1 invoke " + function + " nil\n0 ok " + function + ' ' +
           a + "\n1 ok " + function + ' ' + b + '\n';
  };
  for (const char* function : {"increment", "incr", "incrementAndGet"}) {
    CHECK(checked_everywhere(both(function, "2", "1")) == "linearizable counter: valid");
    CHECK(
        checked_everywhere(both(function, "1", "1")).starts_with("linearizable counter: invalid"));
  }
  CHECK(checked_everywhere(both("decrement", "-1", "-2")) == "linearizable counter: valid");
  CHECK(checked_everywhere(both("decrement", "-1", "-1"))
            .starts_with("linearizable counter: invalid"));
  CHECK(checked_everywhere(both("fetch-and-increment", "0", "1")) == "linearizable counter: valid");
  CHECK(checked_everywhere(both("getAndIncrement", "0", "0"))
            .starts_with("linearizable counter: invalid"));
  CHECK(checked_everywhere(did("add-and-get", "5", "5") + did("add-and-get", "5", "10")) ==
        "linearizable counter: valid");
  CHECK(checked_everywhere(did("fetch-and-add", "5", "0") + did("fetch-and-add", "2", "5") +
                           did("read", "nil", "7")) == "linearizable counter: valid");
  CHECK(checked_everywhere(did("fetch-and-add", "5", "0") + did("fetch-and-add", "2", "0"))
            .starts_with("linearizable counter: invalid"));
  // Jepsen's clients echo the argument of an add, regardless of what other operations return.
  CHECK(checked_everywhere(did("add", "5", "5") + did("add", "5", "5") +
                           did("read", "nil", "10")) == "counter: valid");
  CHECK(checked_everywhere(did("increment", "nil", "1") + did("add", "5", "5") +
                           did("read", "nil", "6")) == "linearizable counter: valid");
  CHECK(checked_everywhere(did("add", "2", "true") + did("fetch-and-add", "3", "2")) ==
        "linearizable counter: valid");
  // The output is not an echo if the function name says that it returns the sum, or if the output
  // is a separate field.
  for (const char* function : {"incrementAndGet", "addAndGet"}) {
    CHECK(checked_everywhere(did(function, "1", "1") + did(function, "1", "1"))
              .starts_with("linearizable counter: invalid"));
  }
  CHECK(evaluated("{\"op\":\"increment\",\"input\":1,\"output\":1,\"call\":1,\"return\":2}\n"
                  "{\"op\":\"increment\",\"input\":1,\"output\":1,\"call\":3,\"return\":4}\n")
            .starts_with("linearizable counter: invalid"));
}

TEST_CASE("a cas that returned false saw a different value") {
  const std::string write = did("write", "1", "1");
  CHECK(checked_everywhere(write + did("cas", "[1 2]", "false"))
            .starts_with("linearizable cas-register: invalid"));
  CHECK(checked_everywhere(write + did("cas", "[2 3]", "false")) ==
        "linearizable cas-register: valid");
  // For other failures, the reason is unknown.
  const std::string failed = "0 invoke cas [1 2]\n0 fail cas [1 2]\n";
  CHECK(checked_everywhere(write + failed) == "linearizable cas-register: valid");
  CHECK(checked_everywhere(write + failed + did("cas", "[1 2]", "false")) ==
        "linearizable cas-register: valid");
}

TEST_CASE("an inserted value may be a word that is a status elsewhere") {
  CHECK(checked_everywhere(did("enqueue", "false", "false") + did("dequeue", "nil", "false")) ==
        "linearizable queue: valid");
  CHECK(checked_everywhere(did("setnx", "7", "1") + did("setnx", "8", "0") +
                           did("read", "nil", "7")) == "linearizable cas-register: valid");
}

TEST_CASE("a timestamp is recognized under any field name") {
  const auto line = [](const std::string& name, int process, const std::string& members, int time) {
    return "{\"process\":" + std::to_string(process) + ',' + members + ",\"" + name +
           "\":" + std::to_string(time) + "}\n";
  };
  const std::string write = R"("f":"write","value":1,"type":)";
  const std::string read = R"("f":"read","value":null,"type":)";
  for (const char* name : {"time", "timestamp", "ts", "time_ms"}) {
    CAPTURE(name);
    CHECK(evaluated(line(name, 0, write + "\"invoke\"", 1000) +
                    line(name, 0, write + "\"ok\"", 1100) +
                    line(name, 1, read + "\"invoke\"", 900) +
                    line(name, 1, read + "\"ok\"", 1050)) == "linearizable register: valid");
  }
}

TEST_CASE("when only final reads must be complete, other reads may be stale") {
  const auto event = [](int process, const std::string& members, bool is_final = false) {
    return "{:process " + std::to_string(process) + ", " + members +
           (is_final ? ", :final? true" : "") + "}\n";
  };
  const auto read = [&](int process, const std::string& value, bool is_final) {
    return event(process, ":type :invoke, :f :read, :value nil", is_final) +
           event(process, ":type :ok, :f :read, :value " + value, is_final);
  };
  std::string adds;
  for (const char* delta : {"3", "-5"}) {
    adds += event(0, std::string(":type :invoke, :f :add, :value ") + delta) +
            event(0, std::string(":type :ok, :f :add, :value ") + delta);
  }
  CHECK(evaluated(adds + read(0, "3", false) + read(0, "-2", true)) == "counter eventual: valid");
  CHECK(evaluated(adds + read(0, "3", true)) == "counter eventual: invalid CNT002");
  CHECK(evaluated(adds + read(0, "4", false) + read(0, "-2", true)) ==
        "counter eventual: invalid CNT002");
  CHECK(evaluated(adds + read(0, "3", false) + read(0, "-2", false)) == "counter: invalid CNT002");
  // An indeterminate add is applied entirely or not at all.
  const std::string in_doubt =
      event(1, ":type :invoke, :f :add, :value 100") + event(1, ":type :info, :f :add, :value 100");
  for (const char* sum : {"-2", "98"}) {
    CHECK(evaluated(adds + in_doubt + read(0, sum, true)) == "counter eventual: valid");
  }
  CHECK(evaluated(adds + in_doubt + read(0, "55", true)) == "counter eventual: invalid CNT004");
  // Maelstrom's history.txt does not mark final reads, so each process's last read counts as final.
  const std::string unmarked = adds + read(0, "3", false) + read(0, "-2", false);
  CHECK(evaluated(unmarked, "counter", "eventual") == "counter eventual: valid");
  CHECK(evaluated(unmarked + read(1, "3", false), "counter", "eventual") ==
        "counter eventual: invalid CNT002");
  // Process 1 reads and its next add times out, so the faults had not yet ended.
  const std::string cut_off = adds + read(1, "3", false) + in_doubt + read(0, "-2", false);
  CHECK(evaluated(cut_off, "counter", "eventual") == "counter eventual: valid");
  // Non-final reads may miss every add, so without a final read nothing shows that the adds were
  // kept.
  const std::string timed_out = event(2, ":type :invoke, :f :read, :value nil", true) +
                                event(2, ":type :info, :f :read, :value nil", true);
  CHECK(evaluated(adds + read(0, "0", false) + timed_out) == "counter eventual: unknown");
  // Replicas must agree only in the reads marked as final.
  const std::string behind = adds + read(1, "3", false) + read(0, "-2", true);
  CHECK(evaluated(behind + read(2, "-2", true), "convergence") == "convergence: valid");
  CHECK(evaluated(behind + read(2, "3", true), "convergence") == "convergence: invalid CVG001");
  // Our JSON Lines format preserves the final-read flags.
  std::ostringstream lines;
  write_jsonl(*read_text(behind).history, lines);
  CHECK(evaluated(lines.str()) == "counter eventual: valid");
  CHECK(evaluated(replaced(lines.str(), "true", "false")) == "counter: invalid CNT002");
}

}  // namespace ordeal::checkers::testing::format_equivalence_test
