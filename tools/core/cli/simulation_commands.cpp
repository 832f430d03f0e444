// Declares the subcommands that simulate or validate scenarios.

#include "tools/core/cli/commands.hpp"

namespace ordeal::tools {
namespace {

constexpr CommandExample kRunExamples[] = {
    {"run scenarios/raft/quiet_cluster.yaml", "one run"},
    {"run regressions", "all scenarios below a folder"},
    {"run FILE --seed 17", "another seed"},
    {"run FILE --seeds 1..200 -j 2", "200 seeds in two processes"},
    {"run FILE... --for 2m", "for two minutes, with new seeds each time"},
    {"run FILE --seeds 9000 --shard 2/3 >results/2.jsonl", "a third, on one of three machines"},
    {"run FILE --seeds 9000 --results results", "merge the results of all three"},
    {"run FILE --set network.loss=5%", "with one key of the scenario changed"},
    {"run FILE --decisions", "every named decision of the run"},
    {"run FILE --override faults/1/happens=false", "with one decision replaced"},
    {"run FILE --diagram run.html", "also write a diagram of the messages"},
    {"run FILE --json", "print one JSON document"}};
constexpr FlagUse kRunFlags[] = {
    flag::kSeed,
    flag::kSeeds,
    flag::kFor,
    flag::kShard,
    flag::kResults,
    flag::kMaxFailures,
    FlagUse(flag::kSet, "set a key of the scenario: --set network.loss=5%; repeatable"),
    flag::kOverride,
    flag::kDecisions,
    flag::kNoExec,
    FlagUse(flag::kJson, "the same as --format json"),
    FlagUse(flag::kFormat, "human (default), json: one document, or jsonl: one line per run")
        .one_of("human json jsonl"),
    flag::kJunit,
    flag::kDiagram,
    flag::kRunsDir,
    flag::kKeep,
    flag::kBudget,
    flag::kClassify,
    flag::kVerify,
    flag::kJobs,
    flag::kStall,
    flag::kProgress,
    flag::kColor,
    flag::kQuiet};
constexpr Subcommand kRunCommand{
    .name = "run",
    .run = &cmd_run,
    .summary = "simulate scenarios with one or many seeds and check the results",
    .about = "simulates scenarios with one or many seeds and reports the results.",
    .usage = "SCENARIO... [flags]",
    .positionals = {"SCENARIO", 1, Positionals::kUnlimited, "@last <scenarios> <files>"},
    .examples = kRunExamples,
    .flags = kRunFlags};

constexpr CommandExample kFuzzExamples[] = {
    {"fuzz raft", "for one minute, with new seeds each time"},
    {"fuzz FILE --for 10m --junit fuzz.xml", "a nightly job for your own scenario"},
    {"fuzz raft --set nodes.settings.leases=on", "with one key fixed"},
    {"fuzz FILE --faults partition,pause", "with only these kinds of fault"},
    {"fuzz raft --seed 17 --print", "the scenario that one seed draws"},
    {"fuzz raft --for 1h --shard 2/3 >results/2.jsonl", "on one of three machines"},
    {"fuzz raft --results results", "merge the results of all three"}};
constexpr FlagUse kFuzzFlags[] = {
    flag::kSeed,
    flag::kSeeds,
    flag::kFor,
    flag::kShard,
    flag::kResults,
    flag::kMaxFailures,
    FlagUse(flag::kSet, "fix a key of the scenario, which is then not drawn; repeatable"),
    flag::kFaults,
    FlagUse(flag::kOverride, "replace a named decision, such as fuzz/nodes; repeatable"),
    FlagUse(flag::kDecisions, "with --seed: list the decisions of the draw and of the run"),
    flag::kPrint,
    flag::kNoExec,
    FlagUse(flag::kJson, "the same as --format json"),
    FlagUse(flag::kFormat, "human (default), json: one document, or jsonl: one line per run")
        .one_of("human json jsonl"),
    flag::kJunit,
    flag::kDiagram,
    flag::kRunsDir,
    flag::kKeep,
    flag::kJobs,
    flag::kStall,
    flag::kProgress,
    flag::kColor,
    flag::kQuiet};
constexpr Subcommand kFuzzCommand{
    .name = "fuzz",
    .run = &cmd_fuzz,
    .summary = "search for bugs with random configurations, workloads and faults",
    .about =
        "searches for bugs: each seed draws its own cluster size, settings, workload, operator "
        "commands and faults. Runs for 60 seconds unless --for or --seeds is given. A scenario "
        "supplies the programs, the settings that it lists, the kind of workload and the checks.",
    .usage = "PROTOCOL|SCENARIO [flags]",
    .positionals = {"PROTOCOL|SCENARIO", 1, 1, "<protocols> <scenarios> <files>"},
    .examples = kFuzzExamples,
    .flags = kFuzzFlags};

constexpr CommandExample kMaelstromExamples[] = {
    {"maelstrom test -w echo --bin ./echo.py", "a first test"},
    {"maelstrom test --bin ./x.py --nemesis partition", "with partitions"}};
constexpr FlagUse kMaelstromFlags[] = {
    FlagUse(flag::kWorkload, "lin-kv (default), broadcast, g-set, ...: as in Maelstrom")
        .suggesting("lin-kv g-set broadcast g-counter pn-counter txn-list-append txn-rw-register "
                    "kafka unique-ids echo write-once lock"),
    flag::kBin,
    flag::kNodeCount,
    flag::kNodes,
    flag::kTimeLimit,
    flag::kRate,
    flag::kConcurrency,
    flag::kNemesis,
    flag::kNemesisInterval,
    flag::kLatency,
    flag::kLatencyDist,
    flag::kTopology,
    flag::kKeyCount,
    flag::kMaxTxnLength,
    flag::kAvailability,
    flag::kConsistencyModels,
    flag::kTestCount,
    FlagUse(flag::kSeed, "the seed; default: 1"),
    flag::kJobs,
    flag::kJson,
    flag::kRunsDir,
    flag::kMaxWritesPerKey,
    flag::kLogStderr,
    flag::kLogNetSend,
    flag::kLogNetRecv,
    flag::kNoSsh};
constexpr Subcommand kMaelstromCommand{
    .name = "maelstrom",
    .run = &cmd_maelstrom,
    .summary = "test programs written for Maelstrom, using Maelstrom's flags",
    .about =
        "tests programs written for Maelstrom, using Maelstrom's flags: the test is converted to a "
        "scenario and run.",
    .usage = "test -w WORKLOAD --bin FILE [flags] [-- ARGUMENTS]",
    .positionals = {"test", 1, Positionals::kUnlimited, "test"},
    .examples = kMaelstromExamples,
    .flags = kMaelstromFlags};

constexpr CommandExample kLintExamples[] = {
    {"lint scenarios/raft", "all scenarios in a folder"},
    {"lint FILE --set network.loss=5%", "with one key changed"}};
constexpr FlagUse kLintFlags[] = {FlagUse(flag::kSet, "set a key before validating; repeatable"),
                                  flag::kNoExec, flag::kRunsDir, flag::kJson, flag::kColor};
constexpr Subcommand kLintCommand{
    .name = "lint",
    .run = &cmd_lint,
    .summary = "validate scenarios without running them",
    .about = "validates scenarios without running them and reports all errors.",
    .usage = "FILE... [flags]",
    .positionals = {"FILE", 1, Positionals::kUnlimited, "<scenarios> <files>"},
    .examples = kLintExamples,
    .flags = kLintFlags};

}  // namespace

CommandGroup simulation_commands() {
  static constexpr Subcommand kAll[] = {kRunCommand, kFuzzCommand, kMaelstromCommand, kLintCommand};
  return {"Simulate", kAll};
}

}  // namespace ordeal::tools
