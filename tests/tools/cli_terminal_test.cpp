// Tests that output adapts to the name by which the program was invoked and to the terminal width.

#include <doctest/doctest.h>

#include <sstream>

#include "tests/tools/cli_fixtures.hpp"
#include "tools/core/cli/commands.hpp"

namespace cli_test {
namespace {

using Words = std::vector<std::string>;

// Returns commands that together print every kind of output: reports, tables, lists, help and
// errors.
std::vector<Words> all_sorts_of_commands(TestDirectory& directory) {
  const std::string good = directory.scenario("good");
  const std::string stale =
      directory.scenario("stale", "stale", "faults: [{at: 1s, pause: n1, for: 1ms}]\n");
  const std::string property = directory.scenario("claim", "wrong_claim", "about: said twice\n");
  std::vector<Words> all = {
      {},
      {"--help"},
      {"run", good},
      {"run", stale, "--seeds", "30", "--progress", "none"},
      {"run", directory.scenario("wrong", "wrong_claim"), "--override", "a/b=1"},
      {"run", directory.scenario("throws", "throws")},
      {"run", property},
      {"run", "god.yaml"},
      {"run", good, "--set", "network.los=1%"},
      {"run", good, "--colour", "always"},
      {"run", good, "--keep", "everything"},
      {"replay", "@last"},
      {"replay", "nothing"},
      {"check", "stale@7"},
      {"check", "runs"},
      {"trace", "good@1", "--causal", "--events", "1..200"},
      {"trace", "good@1", "--only", "everything"},
      {"help", "LIN001"},
      {"list", "protocols", "shelf"},
      {"list", "everything"}};
  for (const ordeal::tools::Subcommand* command : ordeal::tools::commands()) {
    all.push_back({std::string(command->name), "--help"});
    all.push_back({std::string(command->name), "-h"});
  }
  for (const char* topic : {"protocols", "workloads", "faults", "steps", "checkers", "models",
                            "lattice", "formats", "codes"}) {
    all.push_back({"list", topic});
  }
  return all;
}

TEST_CASE("no line is wider than the terminal, and nothing is cut off") {
  TestDirectory directory;
  for (const Words& words : all_sorts_of_commands(directory)) {
    for (const std::size_t columns : {60U, 80U}) {
      const Result result =
          directory.sim(words, {{"LC_ALL", "C.UTF-8"}}, "", {"sim", columns, true});
      std::istringstream lines(result.out + result.err);
      for (std::string line; std::getline(lines, line);) {
        CAPTURE(words);
        // With debug information, a stack frame ends in a source location, which is never wrapped.
        if (contains(line, "cli_fixtures.cpp:")) continue;
        CHECK_MESSAGE(ordeal::tools::columns_of(line) <= columns, line);
        CHECK_MESSAGE(!line.ends_with("..."), line);
      }
    }
  }
}

TEST_CASE("commands that are printed name the program that printed them") {
  TestDirectory directory;
  for (const Words& words : all_sorts_of_commands(directory)) {
    const Result result =
        directory.sim(words, {{"LC_ALL", "C.UTF-8"}}, "", {"./counter", 100, false});
    const std::string text = result.out + result.err;
    CAPTURE(words);
    for (const ordeal::tools::Subcommand* command : ordeal::tools::commands()) {
      const std::string foreign = "sim " + std::string(command->name);
      CHECK_MESSAGE(!contains(text, foreign), text.substr(text.find(foreign), 80));
    }
  }
  const Words again = {"run", directory.scenario("again", "wrong_claim")};
  const std::string page = directory.sim(again, {}, "", {"./dev sim", 100, false}).out;
  CHECK(contains(page, "  replay   ./dev sim replay again@1\n"));
  CHECK(contains(page, "  again    ./dev sim run again.yaml --seed 1\n"));
}

TEST_CASE("a command wider than the terminal is wrapped with shell continuations") {
  TestDirectory directory;
  const std::string file = directory.scenario("wrong", "wrong_claim");
  const Words words = {"run", file, "--set", "about=two words - and more", "--override", "a/b=1"};
  const std::string page = directory.sim(words, {}, "", {"sim", 60, true}).out;
  CHECK(contains(page,
                 "  again    sim run wrong.yaml --seed 1 \\\n"
                 "               --set 'about=two words - and more' \\\n"
                 "               --override a/b=1\n"));
}

}  // namespace
}  // namespace cli_test
