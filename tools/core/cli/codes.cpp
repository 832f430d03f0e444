#include "tools/core/cli/codes.hpp"

#include <string_view>

#include "checkers/core/codes.hpp"
#include "tools/core/cli/invocation.hpp"
#include "tools/core/scenario/codes.hpp"

namespace ordeal::tools {
namespace {

constexpr CodeText kRunAndCommandCodes[] = {
    {"PRP001", "a property of the protocol was violated"},
    {"AVL001", "availability was lower than the scenario requires, or an outage lasted too long"},
    {"AVL002", "liveness violation: no request succeeded although enough nodes were healthy"},
    {"AVL003", "liveness violation: service did not resume after all faults were healed"},
    {"CST001", "messages, bytes or latency exceed a limit of the `cost` check"},
    {"SLO001", "goodput is below the target of the `goodput` check"},
    {"SLO002", "latency exceeds a limit of the `latency` check"},
    {"SLO003", "messages per request exceed the limit of the `amplification` check"},
    {"SLO004", "goodput did not return in time after a fault or a surge of load"},
    {"SLO010", "requests waited because of the default limit on outstanding operations"},
    {"SLO011", "the `amplification` check counted no message"},
    {"SRV001", "the peers file is missing or invalid, or does not match the scenario"},
    {"SRV002", "a real server cannot listen on its address"},
    {"SRV003", "a data directory is in use, not writable, damaged, or not this node's latest"},
    {"SRV004", "the scenario or protocol works only in simulation"},
    {"SRV005", "a server of a local cluster did not start, or exited unasked"},
    {"SRV006", "a part of the scenario has no effect on real processes"},
    {"SRV007", "a TLS certificate or key cannot be used"},
    {"EVD002", "a check that the scenario names was not evaluated: the run is inconclusive"},
    {"EVD003", "no operation succeeded: the run is inconclusive"},
    {"EVD004", "a requested fault had no effect"},
    {"EVD005", "a verdict rests on an assumption: the meaning of nil reads, or the initial state"},
    {"EVD006", "a regression passes without reaching the state that it tests"},
    {"EVD007", "a node got a message that its program does not handle"},
    {"EVD008", "a node refused to start, because one of its files is damaged"},
    {"EVD010", "no requested fault took effect: the run is inconclusive"},
    {"EVD011", "the code under test is nondeterministic: two runs with the same seed differed"},
    {"EVD012", "the run did not read the final state, so lost updates could not be checked"},
    {"EVD013", "exec programs ran without the tracer, which this machine cannot use"},
    {"EVD014", "a seed fails in a sweep and passes alone: state survives between runs"},
    {"EVD015", "a third of the runs gave no evidence: the sweep is inconclusive"},
    {"EVD016", "the recovery phase ended before liveness was decided"},
    {"EVD017", "random faults cannot reach a kind of machine"},
    {"EVD018", "the client of a scripted operation did not obey `through`"},
    {"EVD020", "a traced program used a system call or option that is not simulated"},
    {"EVD021", "external programs did not report the state that their properties use"},
    {"EVD022", "a program or script has changed since the failure was kept"},
    {"EVD023", "a thread spins without system calls: the run is inconclusive"},
    {"EVD024", "a thread waits in a busy loop"},
    {"EVD025", "a compiled program is older than its source code"},
    {"EVD026", "a listed thread pause did not occur, or a server has no place for one"},
    {"EVD027", "a command of the `commands` workload never succeeded"},
    {"EVD028", "a program ended just after a disk error, which excuses that"},
    {"EVD029", "a program was not ready when its node went down or the run ended"},
    {"EVD030", "a regression does not replay, although its programs have not changed"},
    {"EVD031", "a violation ended the run early, so checks that need its end were skipped"},
    {"EVD032", "a long history was checked during the run and not kept"},
    {"EVD033", "no update succeeded or was read, so a checker had nothing to check"},
    {"EVD040", "the search budget ran out before refused cas operations were checked"},
    {"EVD041", "a run did not reach or satisfy an assertion that a sweep requires"},
    {"EVD042", "a test's failure under faults was excused, or the test showed less than it seems"},
    {"EVD043",
     "a part of the scenario, such as a group of servers or test templates, had no effect"},
    {"EVD044", "a sweep could not use a snapshot, and repeated the start-up"},
    {"EVD045", "a run from a snapshot differed from the same run without it"},
    {"EVD047", "a comparison of twins or replicas ended early, or compared too little"},
    {"EVD048", "a clock fault turned off the check that leases last for their TTL"},
    {"EVD050", "the checker tests only necessary conditions, and can miss violations"},
    {"EVD051", "a run or its check was still going on when the search ended"},
    {"EVD052", "a known failure kept the run from showing whether it has another one"},
    {"EVD053", "a system stopped responding, although no fault was active"},
    {"EVD054", "the service, or a part of it, did not return after the faults were healed"},
    {"EVD055", "a test, a process or the updates appear to have failed, but no check confirms it"},
    {"EVD060", "a regression's failure did not recur, but the search does not show a fix"},
    {"EVD061", "a regression has another failure than the one that it guards against"},
    {"EVD062", "the results do not show that the test or step of a regression has passed"},
    {"EVD063", "the scenario from which a regression came has been edited or is missing"},
    {"RUN001", "no such run is saved, or its folder cannot be read"},
    {"RUN002", "the run does not fail, so there is nothing to keep or shrink"},
    {"RUN003", "no smaller run was found that fails in the same way"},
    {"RUN004", "the run is nondeterministic and cannot be replayed"},
    {"CRS001", "an assertion failed in the code under test"},
    {"CRS002", "the code under test caused a fatal signal"},
    {"CRS003", "the code under test threw an exception that was not caught"},
    {"CRS004", "a sanitizer reported an error in the code under test"},
    {"CRS005", "a fiber overflowed its stack"},
    {"CRS006", "the code under test exited the process"},
    {"CRS007", "the code under test spins, or blocks in the operating system"},
    {"NODE001", "a node's program ended before the run did"},
    {"NODE002", "a node's program wrote a line that is not a message to standard output"},
    {"NODE003", "a node's program did not end its line"},
    {"NODE004", "a node's program buffers its responses instead of flushing them"},
    {"NODE005", "a node's program did not answer init"},
    {"NODE006", "a node's program sent a message to an unknown destination"},
    {"NODE007", "a node's program received a message and never read the next one"},
    {"NODE008", "a server or a client program did not start"},
    {"NODE009", "a message storm: the traffic between nodes keeps growing"},
    {"NODE010", "a node's program reported a state that is not valid"},
    {"NODE011", "a program sent a malformed record to an assertion channel"},
    {"NODE012", "a test command succeeded without running any test"},
    {"RPC001", "a client received a response that does not match its request"},
    {"CLI001", "unknown flag"},
    {"CLI002", "unknown command"},
    {"CLI003", "a flag starts with a Unicode dash instead of '-'"},
    {"CLI004", "a flag is missing its value"},
    {"CLI005", "too many arguments"},
    {"CLI006", "invalid value"},
    {"CLI007", "flags conflict, or a flag is repeated or has no effect"},
    {"CLI008", "an argument is missing"},
    {"CLI009", "an override's value is invalid for its decision"},
    {"SIM001", "a bug in sim, not in your input"},
    {"SIM002", "the output could not be written in full"},
    {"SIM003", "in a checkout, a module cannot be built or loaded, or is out of date"},
};

// The last family has all other prefixes, which are those of the checkers.
constexpr CodeFamily kFamilies[] = {
    {"PRP AVL CST",
     "A run violated one of the scenario's checks. The command `explain` finds the conditions that "
     "the failure needs, and `shrink` finds a minimal counterexample.",
     "reference/scenario.md"},
    {"SLO", "This code is about a check of a run under load.", "reference/load.md"},
    {"SRV", "This code is about servers that run as real processes.", "reference/runtime.md"},
    {"EVD",
     "This code is about the evidence for a verdict: the run may have tested less than the "
     "scenario "
     "asks for. It does not report a violation.",
     "reference/scenario.md"},
    {"RUN", "A command cannot use the run that it was given.",
     "tutorial/shrinking_and_regressions.md"},
    {"CRS",
     "The code under test crashed or hung. The command `replay` with --gdb stops just before the "
     "failing event.",
     "design/crashes.md"},
    {"NODE RPC", "An external program did not behave as the simulator requires.",
     "how_to/external_programs.md"},
    {"CLI", "The command line is invalid. Each command prints its flags with --help.",
     "tutorial/first_run.md"},
    {"SIM", "The program itself failed, so this says nothing about the code under test.",
     "how_to/ci.md"},
    {"YAML SEM",
     "This is an error or a warning about a scenario file. The command `lint` reports all of them "
     "without running the scenario.",
     "reference/scenario.md"},
    {"",
     "A checker found this anomaly in a history. The report lists the operations that prove it. "
     "For "
     "a simulated run, the command `shrink` finds a minimal counterexample.",
     "how_to/checking_histories.md"}};

}  // namespace

std::vector<CodeText> all_codes() {
  std::vector<CodeText> all;
  for (const auto& spec : checkers::violation_codes()) all.push_back({spec.code, spec.title});
  for (const CodeText& code : kRunAndCommandCodes) all.push_back(code);
  for (const auto& spec : scenario_codes()) all.push_back({spec.code, spec.description});
  return all;
}

const CodeFamily& family_of(std::string_view code) {
  const std::string_view prefix = code.substr(0, code.find_first_of("0123456789"));
  for (const CodeFamily& family : kFamilies) {
    for (const std::string& each : words_of(family.prefixes)) {
      if (each == prefix) return family;
    }
  }
  return kFamilies[std::size(kFamilies) - 1];
}

}  // namespace ordeal::tools
