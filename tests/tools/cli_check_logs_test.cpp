// Tests that a directory of Cobra logs is checked as one history with one session per file. In any
// other directory, each file remains a separate history.

#include <doctest/doctest.h>

#include <string>

#include "tests/checkers/recorded_sessions.hpp"
#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

using ordeal::checkers::testing::cobra_logs;
using ordeal::checkers::testing::Recorded;

// The second session reads the first session's write. On its own, it would read a value that was
// never written.
const Recorded kGood = {{{{{true, 1, 7, true}}, true}}, {{{{false, 1, 7, true}}, true}}};

void write_logs(const TestDirectory& directory, const std::string& folder,
                const Recorded& recorded) {
  const std::vector<std::string> logs = cobra_logs(recorded);
  for (std::size_t i = 0; i < logs.size(); ++i) {
    directory.write(folder + "/T" + std::to_string(i) + ".log", logs[i]);
  }
}

}  // namespace

TEST_CASE("a folder of Cobra logs is one history with its own report") {
  TestDirectory directory;
  write_logs(directory, "run", kGood);
  for (const char* name : {"run", "run/", "./run"}) {
    CAPTURE(name);
    const Result page = directory.sim({"check", name});
    CHECK(page.exit == 0);
    CHECK(page.err.empty());
    CHECK(contains(page.out, "read as cobra   no real-time order"));
    CHECK(contains(page.out, "strongest models satisfied"));
    CHECK(last_line(page.out) == "1 valid, 0 invalid, 0 unknown");
  }
  CHECK(directory.sim({"check", "run", "--input-format", "cobra"}).exit == 0);
  CHECK(directory.sim({"check", "run", "--diagram", "run.html"}).exit == 0);
  CHECK(contains(directory.sim({"check", "run", "--diagram", "run/T0.log"}).err,
                 "would overwrite the history"));
  // A single log is checked as a single session. The first one only writes.
  CHECK(directory.sim({"check", "run/T0.log"}).exit == 2);
  CHECK(directory.sim({"check", "run/T1.log"}).exit == 1);
}

TEST_CASE("sessions are in the order of their numbers, and have the names of their logs") {
  TestDirectory directory;
  Recorded recorded(11);
  for (std::size_t i = 0; i < recorded.size(); ++i) {
    recorded[i] = {{{{true, 1, i + 1, true}}, true}};
  }
  recorded[10].push_back({{{false, 5, 99, true}}, true});  // a value that was never written
  write_logs(directory, "run", recorded);
  const Result page = directory.sim({"check", "run", "--checker", "read-committed"});
  CHECK(page.exit == 1);
  CHECK(contains(page.out, "      T10 "));
  CHECK(contains(page.out, "event 22"));
}

TEST_CASE("each nested log folder is one history; other files are checked as usual") {
  TestDirectory directory;
  write_logs(directory, "kept/a", kGood);
  write_logs(directory, "kept/b", {kGood[1], {}});  // the writer's session is missing
  directory.write("kept/a/notes.txt", "nothing of interest");
  directory.write("kept/b/good.hist", "[x:=1] [x==1]\n");
  directory.write("kept/c/etcd.log",
                  "INFO  jepsen.util - 0\t:invoke\t:write\t12\n"
                  "INFO  jepsen.util - 0\t:ok\t:write\t12\n"
                  "INFO  jepsen.util - 0\t:invoke\t:read\tnil\n"
                  "INFO  jepsen.util - 0\t:ok\t:read\t12\n");
  const Result lines = directory.sim({"check", "kept"});
  CHECK(lines.exit == 1);
  CHECK(contains(lines.out, "kept/a   strong-session-serializable: valid"));
  CHECK(contains(lines.out, "kept/b   strong-session-serializable: invalid"));
  CHECK(contains(lines.out, "kept/b/good.hist   strong-session-serializable: valid"));
  CHECK(contains(lines.out, "kept/c/etcd.log   linearizable: valid"));
  CHECK(last_line(lines.out) == "3 valid, 1 invalid, 0 unknown; skipped 1 file of other kinds");
  // With another format specified, each log is treated as a separate file again.
  CHECK(last_line(directory.sim({"check", "kept", "--input-format", "jepsen-log"}).out) ==
        "1 valid, 0 invalid, 0 unknown; skipped 6 files of other kinds");
}

TEST_CASE("an invalid or truncated log is an error that names it and is never skipped") {
  TestDirectory directory;
  write_logs(directory, "kept/run", kGood);
  const std::string good = directory.read("kept/run/T1.log");
  directory.write("kept/run/T1.log", good.substr(0, good.size() - 1));
  for (const char* name : {"kept", "kept/run"}) {
    const Result cut = directory.sim({"check", name});
    CHECK(cut.exit == 65);
    CHECK(contains(cut.err, "kept/run/T1.log: byte 50: the file ends inside transaction 0x101"));
  }
  directory.write("kept/run/T1.log", good);
  directory.write("kept/run/other.log", "nothing of interest\n");
  const Result other = directory.sim({"check", "kept"});
  CHECK(other.exit == 65);
  CHECK(contains(other.err, "kept/run/other.log: byte 0: expected S, which begins a transaction"));
  CHECK(contains(other.err, "pass unrelated files individually"));
  directory.write("kept/run/other.log", good);
  CHECK(contains(directory.sim({"check", "kept"}).err,
                 "kept/run: transaction 0x101 appears twice, in the logs of T1 and other"));
  directory.write("kept/run/other.log", "");
  CHECK(directory.sim({"check", "kept"}).exit == 0);
  // In a mixed directory, a damaged history is also an error rather than a skipped file.
  directory.write("mixed/history.bincode",
                  ordeal::checkers::testing::dbcop_bincode(kGood).substr(0, 150));
  const Result damaged = directory.sim({"check", "mixed"});
  CHECK(damaged.exit == 65);
  CHECK(contains(damaged.err, "mixed/history.bincode: byte 1"));
}

TEST_CASE("a folder of Viper's logs is one history, too") {
  TestDirectory directory;
  directory.write("run/J12.log", "{\"value\": [[\"w\", 1, 7, true]]}\n");
  directory.write("run/J13.log", "{\"value\": [[\"r\", 1, 7, false]]}\n");
  for (const std::vector<std::string>& words :
       {std::vector<std::string>{"check", "run"}, {"check", "run", "--input-format", "viper"}}) {
    const Result page = directory.sim(words);
    CHECK(contains(page.out, "read as viper   no real-time order"));
    CHECK(contains(page.out, "2 operations"));
  }
  directory.write("run/J14.log", "{\"value\": [[\"q\", 1, 7, false]]}\n");
  const Result page = directory.sim({"check", "run"});
  CHECK(page.exit == 65);
  CHECK(contains(page.err, "J14.log:1:12: expected [:r key value dead]"));
}

}  // namespace cli_test
