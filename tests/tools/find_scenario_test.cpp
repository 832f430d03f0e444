// Tests looking up scenarios by name, and the precedence between local and bundled scenarios.

#include "tools/core/scenario/find_scenario.hpp"

#include <doctest/doctest.h>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

using ordeal::tools::find_scenario;
using ordeal::tools::is_scenario_folder;
using ordeal::tools::suggest_scenario;

const std::vector<std::string> kShared = {"came/share", "other"};

struct Folders : TestDirectory {
  Folders() {
    write("came/share/scenarios/raft/quiet.yaml", "");
    write("came/share/scenarios/raft/loud.yaml", "");
    write("other/scenarios/raft/quiet.yaml", "");
    write("other/scenarios/paxos/duel.yaml", "");
  }
};

TEST_CASE_FIXTURE(Folders, "a scenario that came with the program is found by its name") {
  CHECK(find_scenario("raft/quiet", kShared) == "came/share/scenarios/raft/quiet.yaml");
  CHECK(find_scenario("raft/quiet.yaml", kShared) == "came/share/scenarios/raft/quiet.yaml");
  CHECK(find_scenario("scenarios/raft/loud.yaml", kShared) ==
        "came/share/scenarios/raft/loud.yaml");
  CHECK(find_scenario("paxos/duel", kShared) == "other/scenarios/paxos/duel.yaml");
  CHECK(find_scenario("raft/quiet", {}).empty());
  CHECK(find_scenario("/raft/quiet", kShared).empty());
  CHECK(find_scenario("raft", kShared).empty());
  CHECK(find_scenario("", kShared).empty());
}

TEST_CASE_FIXTURE(Folders, "the scenarios of a folder do not include saved runs") {
  for (const char* file : {"own/a.yaml", "own/runs/a/1/run.json", "own/runs/a/1/scenario.yaml"})
    write(file, "");
  CHECK(ordeal::tools::list_scenario_files("own") ==
        std::vector<std::filesystem::path>{"own/a.yaml"});
}

TEST_CASE_FIXTURE(Folders, "a file of that name nearby wins") {
  write("raft/quiet.yaml", "");
  CHECK(find_scenario("raft/quiet", kShared) == "raft/quiet.yaml");
  write("raft/quiet", "");
  CHECK(find_scenario("raft/quiet", kShared) == "raft/quiet");
}

TEST_CASE_FIXTURE(Folders, "a folder of scenarios is distinguished from other names") {
  CHECK(is_scenario_folder("raft", kShared));
  CHECK(!is_scenario_folder("raft", {}));
  CHECK(!is_scenario_folder("raft/quiet.yaml", kShared));
  CHECK(!is_scenario_folder("", kShared));
  CHECK(contains(sim({"run", "raft"}).err, "cannot open the file"));
  write("scenarios/raft/mine.yaml", "");
  CHECK(
      contains(sim({"run", "raft"}).err, "that is a folder; to list it: sim list scenarios raft"));
}

TEST_CASE_FIXTURE(Folders, "a suggestion uses a name that the command accepts") {
  CHECK(suggest_scenario("quiet", kShared) == "raft/quiet");
  CHECK(suggest_scenario("raft/lowd.yaml", kShared) == "raft/loud");
  CHECK(suggest_scenario("nothing_like_it", kShared).empty());
  write("mine/quiet.yaml", "");
  CHECK(suggest_scenario("mine/quite", kShared) == "mine/quiet.yaml");
}

}  // namespace
}  // namespace cli_test
