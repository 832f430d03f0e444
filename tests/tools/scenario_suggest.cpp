#include <doctest/doctest.h>

#include "tools/core/support/suggest.hpp"

namespace scenario_test {
namespace {

using ordeal::tools::edit_distance;
using ordeal::tools::synonym_or_nearest;

TEST_CASE("the distance counts insertions, removals, replacements and swaps") {
  CHECK(edit_distance("", "") == 0);
  CHECK(edit_distance("", "abc") == 3);
  CHECK(edit_distance("partiton", "partition") == 1);
  CHECK(edit_distance("parittion", "partition") == 1);
  CHECK(edit_distance("crash", "crush") == 1);
  CHECK(edit_distance("kitten", "sitting") == 3);
  CHECK(edit_distance("ab", "ba") == 1);
}

TEST_CASE("similar names and other tools' terms are suggested, others are not") {
  const std::vector<std::string> keys = {"nodes", "network", "faults", "check", "count", "at"};
  CHECK(synonym_or_nearest("nods", keys) == "nodes");
  CHECK(synonym_or_nearest("Nodes", keys) == "nodes");
  CHECK(synonym_or_nearest("netwrok", keys) == "network");
  CHECK(synonym_or_nearest("nemesis", keys) == "faults");
  CHECK(synonym_or_nearest("topology", keys) == "network");
  CHECK(synonym_or_nearest("concurrency", keys) == "count");
  CHECK(synonym_or_nearest("banana", keys).empty());
  CHECK(synonym_or_nearest("xy", keys).empty());
  CHECK(synonym_or_nearest("", keys).empty());
  CHECK(synonym_or_nearest("kill", keys).empty());
}

}  // namespace
}  // namespace scenario_test
