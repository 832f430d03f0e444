#include "tools/core/cli/codes.hpp"

#include <array>
#include <string_view>

#include "checkers/core/codes.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/node_errors.hpp"
#include "tools/core/scenario/codes.hpp"

namespace ordeal::tools {
namespace {

struct OwnCodeSpec {
  std::string_view code;
  std::string_view about;
};

constexpr std::array kRuns = {
    OwnCodeSpec{"PRP001", "a property of the protocol was violated"},
    OwnCodeSpec{"AVL001",
                "availability was lower than the scenario requires, or an outage lasted too long"},
    OwnCodeSpec{"AVL002",
                "liveness violation: no request succeeded although enough nodes were healthy"},
    OwnCodeSpec{"AVL003",
                "liveness violation: service did not resume after all faults were healed"},
    OwnCodeSpec{"CST001", "messages, bytes or latency exceed a limit of the `cost` check"},
    OwnCodeSpec{"SLO001", "goodput is below the target of the `goodput` check"},
    OwnCodeSpec{"SLO002", "latency exceeds a limit of the `latency` check"},
    OwnCodeSpec{"SLO003", "messages per request exceed the limit of the `amplification` check"},
    OwnCodeSpec{"SLO004", "goodput did not return in time after a fault or a surge of load"},
    OwnCodeSpec{"SLO010", "requests waited because of the default limit on outstanding operations"},
    OwnCodeSpec{"SLO011", "the `amplification` check counted no message"},
    OwnCodeSpec{"SRV001", "the peers file is missing or invalid, or does not match the scenario"},
    OwnCodeSpec{"SRV002", "a real server cannot listen on its address"},
    OwnCodeSpec{"SRV003",
                "a data directory is in use, not writable, damaged, or not this node's latest"},
    OwnCodeSpec{"SRV004", "the scenario or protocol works only in simulation"},
    OwnCodeSpec{"SRV005", "a server of a local cluster did not start, or exited unasked"},
    OwnCodeSpec{"SRV006", "a part of the scenario has no effect on real processes"},
    OwnCodeSpec{"SRV007", "a TLS certificate or key cannot be used"},
    OwnCodeSpec{"EVD002",
                "a check that the scenario names was not evaluated: the run is inconclusive"},
    OwnCodeSpec{"EVD003", "no operation succeeded: the run is inconclusive"},
    OwnCodeSpec{"EVD004", "a requested fault had no effect"},
    OwnCodeSpec{"EVD005",
                "a verdict rests on an assumption: the meaning of nil reads, or the initial state"},
    OwnCodeSpec{"EVD006", "a regression passes without reaching the state that it tests"},
    OwnCodeSpec{"EVD007", "a node got a message that its program does not handle"},
    OwnCodeSpec{"EVD008", "a node refused to start, because one of its files is damaged"},
    OwnCodeSpec{"EVD010", "no requested fault took effect: the run is inconclusive"},
    OwnCodeSpec{"EVD011",
                "the code under test is nondeterministic: two runs with the same seed differed"},
    OwnCodeSpec{"EVD012",
                "the run did not read the final state, so lost updates could not be checked"},
    OwnCodeSpec{"EVD013", "exec programs ran without the tracer, which this machine cannot use"},
    OwnCodeSpec{"EVD014", "a seed fails in a sweep and passes alone: state survives between runs"},
    OwnCodeSpec{"EVD015", "a third of the runs gave no evidence: the sweep is inconclusive"},
    OwnCodeSpec{"EVD016", "the recovery phase ended before liveness was decided"},
    OwnCodeSpec{"EVD017", "random faults cannot reach a kind of machine"},
    OwnCodeSpec{"EVD020", "a traced program used a system call or option that is not simulated"},
    OwnCodeSpec{"EVD021", "external programs did not report the state that their properties use"},
    OwnCodeSpec{"EVD022", "a program or script has changed since the failure was kept"},
    OwnCodeSpec{"EVD023", "a thread spins without system calls: the run is inconclusive"},
    OwnCodeSpec{"EVD025", "a compiled program is older than its source code"},
    OwnCodeSpec{"EVD027", "a command of the `commands` workload never succeeded"},
    OwnCodeSpec{"EVD028", "a program ended just after a disk error, which excuses that"},
    OwnCodeSpec{"EVD029", "a program was not ready when its node went down or the run ended"},
    OwnCodeSpec{"EVD031",
                "a violation ended the run early, so checks that need its end were skipped"},
    OwnCodeSpec{"EVD032", "a long history was checked during the run and not kept"},
    OwnCodeSpec{"EVD040", "the search budget ran out before refused cas operations were checked"},
    OwnCodeSpec{"EVD050", "the checker tests only necessary conditions, and can miss violations"},
    OwnCodeSpec{"RUN001", "no such run is saved, or its folder cannot be read"},
    OwnCodeSpec{"RUN002", "the run does not fail, so there is nothing to keep or shrink"},
    OwnCodeSpec{"RUN003", "no smaller run was found that fails in the same way"},
    OwnCodeSpec{"RUN004", "the run is nondeterministic and cannot be replayed"},
};

constexpr std::array kCommandLine = {
    OwnCodeSpec{"CLI001", "unknown flag"},
    OwnCodeSpec{"CLI002", "unknown command"},
    OwnCodeSpec{"CLI003", "a flag starts with a Unicode dash instead of '-'"},
    OwnCodeSpec{"CLI004", "a flag is missing its value"},
    OwnCodeSpec{"CLI005", "too many arguments"},
    OwnCodeSpec{"CLI006", "invalid value"},
    OwnCodeSpec{"CLI007", "flags conflict, or a flag is repeated or has no effect"},
    OwnCodeSpec{"CLI008", "an argument is missing"},
    OwnCodeSpec{"CLI009", "an override's value is invalid for its decision"},
};

}  // namespace

std::vector<CodeText> all_codes() {
  std::vector<CodeText> all;
  for (const checkers::CodeSpec& row : checkers::violation_codes()) {
    all.push_back({std::string(row.code), std::string(row.title)});
  }
  for (const OwnCodeSpec& row : kRuns)
    all.push_back({std::string(row.code), std::string(row.about)});
  for (const CrashCodeSpec& row : crash_codes()) {
    all.push_back({std::string(row.code), std::string(row.about)});
  }
  for (const NodeErrorSpec& row : node_error_table()) {
    all.push_back({std::string(row.code), std::string(row.about)});
  }
  for (const OwnCodeSpec& row : kCommandLine) {
    all.push_back({std::string(row.code), std::string(row.about)});
  }
  for (const ScenarioCodeSpec& row : scenario_codes()) {
    all.push_back({std::string(row.code), std::string(row.description)});
  }
  return all;
}

}  // namespace ordeal::tools
