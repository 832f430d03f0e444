// Tests `sim list lattice A B`, which shows the guarantees lost between two consistency models, and
// the reference page generated from the same data.

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

TEST_CASE("sim --reference atlas prints the page with the histories of sim list lattice") {
  const TestDirectory directory;
  const Result page = directory.sim({"--reference", "atlas"});
  CHECK(page.exit == 0);
  CHECK(page.out.starts_with("# Atlas of consistency models\n"));
  CHECK(contains(page.out, "echo '[rx0 wy2] | [ry0 wx4]' | sim check - --checker serializable"));
}

TEST_CASE("two models: the smallest history that the new one allows, and how to try it") {
  const TestDirectory directory;
  const Result lost = directory.sim({"list", "lattice", "serializable", "SI"});
  CHECK(lost.exit == 0);
  CHECK(contains(lost.out, "From serializable to snapshot-isolation you lose: write skew"));
  CHECK(contains(lost.out, "c0   [read x → 0, write y = 2]\n"));
  CHECK(contains(lost.out, "you lose nothing: serializable implies snapshot-isolation"));
  const std::string lanes = "[rx0 wy2] | [ry0 wx4]";
  CHECK(contains(lost.out, "echo '" + lanes + "' | sim check - --checker serializable"));
  const std::map<std::string, std::string> variables = {{"LC_ALL", "C.UTF-8"}};
  const auto evaluate = [&](const std::string& checker) {
    return directory.sim({"check", "-", "--checker", checker}, variables, lanes + '\n').exit;
  };
  CHECK(evaluate("serializable") == 1);
  CHECK(evaluate("snapshot-isolation") == 0);
}

TEST_CASE("models of different history types are compared where both apply") {
  const TestDirectory directory;
  const Result lost = directory.sim({"list", "lattice", "linearizable", "serializable"});
  CHECK(contains(lost.out, "They are compared on"));
  CHECK(contains(lost.out, "you lose: a stale read"));
  CHECK(contains(lost.out, "only the grouping of operations into transactions"));
}

TEST_CASE("model comparisons are available as JSON, and unknown names are rejected") {
  const TestDirectory directory;
  const auto json =
      nlohmann::json::parse(directory.sim({"list", "lattice", "SER", "SI", "--json"}).out);
  CHECK(json["lattice"]["lost"]["history"] == "[rx0 wy2] | [ry0 wx4]");
  CHECK(json["lattice"]["lost"]["size"] == 4);
  CHECK(json["lattice"]["gained"].is_null());
  const Result unknown = directory.sim({"list", "lattice", "SER", "snapshot-isolatoin"});
  CHECK(unknown.exit == 64);
  CHECK(contains(unknown.err, "did you mean \"snapshot-isolation\"?"));
  CHECK(contains(directory.sim({"list", "lattice", "SI", "SI"}).out, "nothing is lost"));
}

}  // namespace
}  // namespace cli_test
