#include "tools/cli/codes.hpp"

#include <array>
#include <string_view>

#include "checkers/codes.hpp"
#include "tools/exec/mistakes.hpp"
#include "tools/scenario/codes.hpp"

namespace ordeal::tools {
namespace {

struct OwnRow {
  std::string_view code;
  std::string_view about;
};

constexpr std::array kRuns = {
    OwnRow{"PRP001", "a property of the protocol was false"},
    OwnRow{
        "AVL001",
        "clients were served for less of the time than the scenario demands, or not for too long"},
    OwnRow{"AVL002",
           "nobody was served, though as many nodes were whole as the protocol says that it needs"},
    OwnRow{"EVD002", "a property that has to come true sometimes never did: the run proves little"},
    OwnRow{"EVD003", "no operation succeeded: the run says nothing"},
    OwnRow{"EVD004", "a requested fault had no effect"},
    OwnRow{"EVD005",
           "a verdict rests on an assumption: the meaning of nil reads, or the initial state"},
    OwnRow{"EVD006", "a regression passes, and was not on its way to what it guards against"},
    OwnRow{"EVD007", "a node got a message that its program does not handle"},
    OwnRow{"EVD010", "no requested fault took effect in any seed: the sweep is inconclusive"},
    OwnRow{"EVD011", "exec programs are nondeterministic: two runs with the same seed differed"},
    OwnRow{"EVD012", "the run did not read the final state, so lost updates could not be checked"},
    OwnRow{"RUN001", "no such run is kept, or its folder cannot be read"},
    OwnRow{"RUN002", "the run does not fail, so there is nothing to keep or to make smaller"},
    OwnRow{"RUN003", "no smaller run was found that fails in the same way"},
    OwnRow{"RUN004", "the run was recorded, and cannot be made again"},
};

constexpr std::array kCommandLine = {
    OwnRow{"CLI001", "unknown flag"},
    OwnRow{"CLI002", "unknown verb"},
    OwnRow{"CLI003", "a flag that starts with a dash which is not '-'"},
    OwnRow{"CLI004", "a flag without its value"},
    OwnRow{"CLI005", "an argument too many"},
    OwnRow{"CLI006", "a value that cannot be read"},
    OwnRow{"CLI007", "flags that exclude each other, or one that is given twice or has no effect"},
    OwnRow{"CLI008", "an argument is missing"},
    OwnRow{"CLI009", "an override whose value its decision cannot take"},
};

}  // namespace

std::vector<CodeText> all_codes() {
  std::vector<CodeText> all;
  for (const checkers::CodeRow& row : checkers::violation_codes()) {
    all.push_back({std::string(row.code), std::string(row.title)});
  }
  for (const OwnRow& row : kRuns) all.push_back({std::string(row.code), std::string(row.about)});
  for (const MistakeRow& row : mistake_table()) {
    all.push_back({std::string(row.code), std::string(row.about)});
  }
  for (const OwnRow& row : kCommandLine) {
    all.push_back({std::string(row.code), std::string(row.about)});
  }
  for (const ScenarioCodeRow& row : scenario_codes()) {
    all.push_back({std::string(row.code), std::string(row.sentence)});
  }
  return all;
}

}  // namespace ordeal::tools
