#include "tools/cli/codes.hpp"

#include <array>
#include <string_view>

#include "checkers/core/codes.hpp"
#include "tools/exec/mistakes.hpp"
#include "tools/scenario/codes.hpp"

namespace ordeal::tools {
namespace {

struct OwnCodeSpec {
  std::string_view code;
  std::string_view about;
};

constexpr std::array kRuns = {
    OwnCodeSpec{"PRP001", "a property of the protocol was false"},
    OwnCodeSpec{
        "AVL001",
        "clients were served for less of the time than the scenario demands, or not for too long"},
    OwnCodeSpec{
        "AVL002",
        "nobody was served, though as many nodes were whole as the protocol says that it needs"},
    OwnCodeSpec{"EVD002",
                "a property that has to come true sometimes never did: the run proves little"},
    OwnCodeSpec{"EVD003", "no operation succeeded: the run says nothing"},
    OwnCodeSpec{"EVD004", "a requested fault had no effect"},
    OwnCodeSpec{"EVD005",
                "a verdict rests on an assumption: the meaning of nil reads, or the initial state"},
    OwnCodeSpec{"EVD006", "a regression passes, and was not on its way to what it guards against"},
    OwnCodeSpec{"EVD007", "a node got a message that its program does not handle"},
    OwnCodeSpec{"EVD010", "no requested fault took effect in any seed: the sweep is inconclusive"},
    OwnCodeSpec{"EVD011",
                "exec programs are nondeterministic: two runs with the same seed differed"},
    OwnCodeSpec{"EVD012",
                "the run did not read the final state, so lost updates could not be checked"},
    OwnCodeSpec{"RUN001", "no such run is kept, or its folder cannot be read"},
    OwnCodeSpec{"RUN002", "the run does not fail, so there is nothing to keep or to make smaller"},
    OwnCodeSpec{"RUN003", "no smaller run was found that fails in the same way"},
    OwnCodeSpec{"RUN004", "the run was recorded, and cannot be made again"},
};

constexpr std::array kCommandLine = {
    OwnCodeSpec{"CLI001", "unknown flag"},
    OwnCodeSpec{"CLI002", "unknown verb"},
    OwnCodeSpec{"CLI003", "a flag that starts with a dash which is not '-'"},
    OwnCodeSpec{"CLI004", "a flag without its value"},
    OwnCodeSpec{"CLI005", "an argument too many"},
    OwnCodeSpec{"CLI006", "a value that cannot be read"},
    OwnCodeSpec{"CLI007",
                "flags that exclude each other, or one that is given twice or has no effect"},
    OwnCodeSpec{"CLI008", "an argument is missing"},
    OwnCodeSpec{"CLI009", "an override whose value its decision cannot take"},
};

}  // namespace

std::vector<CodeText> all_codes() {
  std::vector<CodeText> all;
  for (const checkers::CodeSpec& row : checkers::violation_codes()) {
    all.push_back({std::string(row.code), std::string(row.title)});
  }
  for (const OwnCodeSpec& row : kRuns)
    all.push_back({std::string(row.code), std::string(row.about)});
  for (const MistakeSpec& row : mistake_table()) {
    all.push_back({std::string(row.code), std::string(row.about)});
  }
  for (const OwnCodeSpec& row : kCommandLine) {
    all.push_back({std::string(row.code), std::string(row.about)});
  }
  for (const ScenarioCodeSpec& row : scenario_codes()) {
    all.push_back({std::string(row.code), std::string(row.sentence)});
  }
  return all;
}

}  // namespace ordeal::tools
