// Tests that `sim check` reports the assumptions behind a verdict and lets the user specify them.

#include <doctest/doctest.h>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

const std::string kWrite =
    "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"key\":\"a\",\"value\":3}\n"
    "{\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"key\":\"a\",\"value\":3}\n";

std::string read_of(const std::string& key, const std::string& value) {
  const std::string begin = "{\"process\":0,\"f\":\"read\",\"key\":\"" + key + "\",\"type\":";
  return begin + "\"invoke\",\"value\":null}\n" + begin + "\"ok\",\"value\":" + value + "}\n";
}

TEST_CASE("a verdict that depends on the meaning of nil reads says so") {
  TestDirectory directory;
  directory.write("lost.jsonl", kWrite + read_of("a", "3") + read_of("a", "null"));
  const Result strict = directory.sim({"check", "lost.jsonl"});
  CHECK(strict.exit == 1);
  CHECK(contains(strict.out, "warning[EVD005]: 1 read found nothing where something had been"));
  const Result lenient = directory.sim({"check", "lost.jsonl", "--nil-read", "matches-anything"});
  CHECK(lenient.exit == 0);
  CHECK(contains(lenient.out, "warning[EVD005]: valid, but 1 read found nothing where something"));
  directory.write("stale.jsonl", kWrite + read_of("a", "null") + read_of("a", "4"));
  CHECK_FALSE(contains(directory.sim({"check", "stale.jsonl"}).out, "found nothing"));
}

TEST_CASE("assumptions about a file are reported when the verdict depends on them") {
  TestDirectory directory;
  directory.write("log.csv",
                  "time,client,op,key,value,result\n1,a,set,x,1,\n3,a,set,x,2,\n4,b,get,x,,1\n");
  const Result untimed = directory.sim({"check", "log.csv"});
  CHECK(untimed.exit == 0);
  CHECK(contains(untimed.out, "warning[EVD005]: valid for the order within each client only"));
  directory.write("timeout.csv",
                  "client,call,return,op,key,value,ok\na,1,2,set,x,1,false\nb,3,4,get,x,1,true\n");
  const Result failed = directory.sim({"check", "timeout.csv"});
  CHECK(failed.exit == 1);
  CHECK(contains(failed.out, "valid if failed operations may still have taken effect"));
  CHECK(directory.sim({"check", "timeout.csv", "--fail", "in-doubt"}).exit == 0);
}

TEST_CASE("initial values are inferred, specified per key, or unknown") {
  TestDirectory directory;
  directory.write("held.jsonl",
                  read_of("a", "17") + read_of("b", "40") + kWrite + read_of("a", "3"));
  const Result found = directory.sim({"check", "held.jsonl"});
  CHECK(found.exit == 2);
  CHECK(contains(found.out, "initial nil, a=17, b=40"));
  CHECK(contains(found.out, "warning[EVD005]: reads returned values that no operation had"));
  const Result empty = directory.sim({"check", "held.jsonl", "--initial", "nil"});
  CHECK(empty.exit == 1);
  CHECK(contains(empty.out, "--initial KEY=VALUE"));
  const Result specified =
      directory.sim({"check", "held.jsonl", "--initial", "40", "--initial", "a=17", "--verify"});
  CHECK(specified.exit == 0);
  CHECK(contains(specified.out, "initial 40, a=17"));
  CHECK(contains(specified.out, "certificate verified"));
  CHECK_FALSE(contains(specified.out, "EVD005"));
  // A lagging replica returns the initial value after another value was written.
  directory.write("late.jsonl", kWrite + read_of("a", "17"));
  const Result late =
      directory.sim({"check", "late.jsonl", "--checker", "linearizable", "--initial", "unknown"});
  CHECK(contains(late.out, "initial nil, a=17"));
  CHECK(contains(late.out, "LIN001"));
}

}  // namespace
}  // namespace cli_test
