// Tests computing the differences between two scenarios.

#include <doctest/doctest.h>

#include "tools/commands/compare/difference.hpp"

namespace ordeal::tools {
namespace {

std::vector<std::string> differences(const std::string& a, const std::string& b) {
  Scenario first, second;
  first.resolved = a;
  second.resolved = b;
  std::vector<std::string> lines;
  for (const auto& [path, in_a, in_b] : differences_of(first, second)) {
    lines.push_back(path + ": " + in_a + " | " + in_b);
  }
  return lines;
}

using Lines = std::vector<std::string>;

TEST_CASE("keys at any depth are reported by their --set path") {
  CHECK(differences("nodes:\n  run: raft\n  settings: {heartbeat: 5ms}\n",
                    "nodes:\n  run: raft\n  settings: {heartbeat: 5s}\n") ==
        Lines{"nodes.settings.heartbeat: 5ms | 5s"});
  CHECK(differences("nodes: {ids: [n1, n2]}\n", "nodes: {ids: [n1]}\n") ==
        Lines{"nodes.ids: [n1, n2] | [n1]"});
  CHECK(differences("disk: {sync: 1ms}\n", "expect: pass\n") ==
        Lines{"disk: {sync: 1ms} | ", "expect:  | pass"});
}

TEST_CASE("an inserted fault does not make later faults differ") {
  const std::string a = "faults:\n  - {at: 1s, crash: n1}\n  - {at: 2s, crash: n2}\n";
  CHECK(differences(a, "faults:\n  - {at: 1s, crash: n1}\n  - {at: 3s, crash: n2}\n") ==
        Lines{"faults.2.at: 2s | 3s"});
  CHECK(differences(a, "faults:\n  - {at: 2s, crash: n2}\n") ==
        Lines{"faults: {at: 1s, crash: n1} | "});
}

TEST_CASE("names, descriptions and seeds do not count as differences") {
  CHECK(differences("scenario: a\nabout: \"one\"\nseeds: 1..1\n", "scenario: b\nseeds: 1..5\n")
            .empty());
}

}  // namespace
}  // namespace ordeal::tools
