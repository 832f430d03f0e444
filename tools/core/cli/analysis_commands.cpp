// Declares the subcommands that examine a run.

#include "tools/core/cli/commands.hpp"

namespace ordeal::tools {
namespace {

constexpr Positionals kOneRun{"REF", 1, 1, "@last <scenarios> <files>"};
constexpr FlagUse kMoment(flag::kAt, "the simulated time; default: just before the failure");
constexpr FlagUse kMomentNode(flag::kNode, "the node; needed if there are several servers");

constexpr CommandExample kReplayExamples[] = {
    {"replay quiet_cluster@1", "the saved run of that scenario and seed"},
    {"replay @last", "the most recent run"},
    {"replay runs/quiet_cluster/1", "a run's folder"},
    {"replay FILE@17", "a scenario file that has no saved run: runs it twice"},
    {"replay @last --gdb", "in the debugger, stopped at the failing event"},
    {"replay @last --gdb --at 3.2s --node db1", "the threads of a server at that time"}};
constexpr FlagUse kReplayFlags[] = {flag::kJson,    flag::kGdb,    kMoment,        kMomentNode,
                                    flag::kProcess, flag::kNoExec, flag::kRunsDir, flag::kColor};
constexpr Subcommand kReplayCommand{
    .name = "replay",
    .run = &cmd_replay,
    .summary = "repeat a run and compare it event by event",
    .about = "repeats a run and compares it, event by event, with the saved trace.",
    .usage = "REF [flags]",
    .positionals = kOneRun,
    .examples = kReplayExamples,
    .flags = kReplayFlags};

constexpr CommandExample kShellExamples[] = {
    {"shell @last --node db1", "a shell just before the failure"},
    {"shell @last --at 3.2s --node db1 -- ls -l", "one command at that time"}};
constexpr FlagUse kShellFlags[] = {kMoment, kMomentNode, flag::kNoExec, flag::kRunsDir,
                                   flag::kColor};
constexpr Subcommand kShellCommand{
    .name = "shell",
    .run = &cmd_shell,
    .summary = "run commands on a node of unmodified servers, at any moment of a run",
    .about =
        "repeats a run up to a moment, and runs a shell or COMMAND on a node. The clients and the "
        "faults stand still, and all changes are discarded. Without --at, a server that crashes is "
        "held at its end. Exits with 1 if the command fails.",
    .usage = "REF [flags] [-- COMMAND...]",
    .positionals = kOneRun,
    .examples = kShellExamples,
    .flags = kShellFlags,
    .takes_program = true};

constexpr CommandExample kShrinkExamples[] = {
    {"shrink @last", "the most recent run, into its folder"},
    {"shrink FILE@17 --output minimal.yaml", "a scenario and a seed"}};
constexpr FlagUse kShrinkFlags[] = {
    FlagUse(flag::kOutput, "output file; default: minimal.yaml in the run's folder"),
    flag::kJson,
    flag::kJobs,
    flag::kProgress,
    flag::kNoExec,
    flag::kRunsDir,
    flag::kColor};
constexpr Subcommand kShrinkCommand{
    .name = "shrink",
    .run = &cmd_shrink,
    .summary = "reduce a failing run to a minimal counterexample",
    .about =
        "finds a minimal counterexample that violates the same property in the same way, and "
        "writes it as a scenario. Ctrl-C keeps the best result so far.",
    .usage = "REF [flags]",
    .positionals = kOneRun,
    .examples = kShrinkExamples,
    .flags = kShrinkFlags};

constexpr CommandExample kExplainExamples[] = {{"explain @last", "the most recent run"},
                                               {"explain FILE@17", "a scenario and a seed"}};
constexpr FlagUse kExplainFlags[] = {
    FlagUse(flag::kFor, "stop after this wall-clock time, such as 2m; default: no limit"),
    flag::kJson,
    flag::kJobs,
    flag::kProgress,
    flag::kNoExec,
    flag::kRunsDir,
    flag::kColor};
constexpr Subcommand kExplainCommand{
    .name = "explain",
    .run = &cmd_explain,
    .summary = "explain why a run fails and when the failure became likely",
    .about =
        "explains why a run fails: the conditions it needs, their consequences, and when the "
        "failure became likely. Ctrl-C prints the results so far.",
    .usage = "REF [flags]",
    .positionals = kOneRun,
    .examples = kExplainExamples,
    .flags = kExplainFlags};

constexpr CommandExample kOpenExamples[] = {
    {"open @last", "the most recent run"},
    {"open FILE@17 --output run.html", "a scenario and a seed, into a file"},
    {"open @last --output cause.svg", "only the diagram that explains the failure"}};
constexpr FlagUse kOpenFlags[] = {
    FlagUse(flag::kOutput, "an .html or .svg file; default: report.html in the run's folder"),
    flag::kJson,
    flag::kJobs,
    flag::kNoExec,
    flag::kRunsDir,
    flag::kColor};
constexpr Subcommand kOpenCommand{
    .name = "open",
    .run = &cmd_open,
    .summary = "open a diagram of a run in the browser",
    .about =
        "writes an HTML report with a diagram of the run, and opens it if a browser is available.",
    .usage = "REF [flags]",
    .positionals = kOneRun,
    .examples = kOpenExamples,
    .flags = kOpenFlags};

constexpr CommandExample kTraceExamples[] = {
    {"trace @last", "every event of the most recent run"},
    {"trace FILE@17 --only send,deliver", "only the messages of a new run"},
    {"trace @last --at 13.98s", "node states at that time: roles, logs, data"},
    {"trace @last --only send --format jsonl", "each message as a JSON object"},
    {"trace @last --causal", "with Lamport times and vector clocks"},
    {"trace @last --between 12,40", "did one happen before the other, and how?"},
    {"trace @last --history 40", "the causal history of an event"},
    {"trace @last --syscalls --node db1", "a server's system calls, as with strace"}};
constexpr FlagUse kTraceFlags[] = {
    flag::kCausal,
    flag::kOnly,
    FlagUse(flag::kNode, "only events or states of this node; repeatable, or several with commas")
        .repeatable(),
    FlagUse(flag::kAt, "print each node's state at this time instead of events"),
    FlagUse(flag::kSince).formerly("--from"),
    FlagUse(flag::kUntil).formerly("--to"),
    flag::kEvents,
    flag::kBetween,
    flag::kHistory,
    flag::kSyscalls,
    FlagUse(flag::kJson, "the same as --format json"),
    FlagUse(flag::kFormat, "human (default), json: one document, or jsonl: one line per event")
        .one_of("human json jsonl"),
    flag::kNoExec,
    flag::kRunsDir,
    flag::kColor};
constexpr Subcommand kTraceCommand{.name = "trace",
                                   .run = &cmd_trace,
                                   .summary = "print the events of a run and their causal order",
                                   .about = "prints the events of a run and their causal order.",
                                   .usage = "REF [flags]",
                                   .positionals = kOneRun,
                                   .examples = kTraceExamples,
                                   .flags = kTraceFlags};

constexpr CommandExample kCompareExamples[] = {
    {"compare FILE --set network.loss=5%", "a run, and the same with one key changed"},
    {"compare FILE --set network.loss=5% --seeds 50", "the effect over many seeds"},
    {"compare FILE --vary network.loss=0%,1%,5%", "a table with one row for each value"},
    {"compare FILE@1 FILE@2", "two seeds"},
    {"compare @last OTHER.yaml --output a.html", "an HTML report with charts"}};
constexpr FlagUse kCompareFlags[] = {
    FlagUse(flag::kSet, "set a key in B's scenario (without B: in a copy of A's); repeatable"),
    FlagUse(flag::kSeeds, "compare medians over seeds A to B; a single number N means 1..N"),
    flag::kVary,
    flag::kJson,
    flag::kJobs,
    FlagUse(flag::kOutput, "also write an HTML report with charts to this file"),
    flag::kNoExec,
    flag::kRunsDir,
    flag::kProgress,
    flag::kColor};
constexpr Subcommand kCompareCommand{
    .name = "compare",
    .run = &cmd_compare,
    .summary = "compare the settings, metrics and traces of two runs",
    .about =
        "compares two runs: the differences in their scenarios, their metrics, and the event at "
        "which they diverge. With --vary, compares several values of one key.",
    .usage = "A [B] [flags]",
    .positionals = {"REF", 1, 2, "@last <scenarios> <files>"},
    .examples = kCompareExamples,
    .flags = kCompareFlags};

constexpr CommandExample kExportExamples[] = {
    {"export @last --format perfetto --output run.json", "for ui.perfetto.dev"},
    {"export FILE@17 --format jepsen-edn", "a scenario and a seed, to stdout"},
    {"export @last --format pcapng --output run.pcapng", "for Wireshark"},
    {"export @last --format files --node db1 --output db1", "a disk before the failure"}};
constexpr FlagUse kExportFlags[] = {
    FlagUse(flag::kFormat,
            "perfetto: all events on a timeline, for ui.perfetto.dev and chrome://tracing; shiviz: "
            "an event log with vector clocks, for ShiViz; otlp-json: one trace per client "
            "operation and line, for Jaeger and the OpenTelemetry Collector; jepsen-edn: the "
            "history, with faults, for Jepsen and Elle; porcupine-json: the history, with faults, "
            "as JSON for Porcupine's Operation and Annotation types; pcapng: all packets, for "
            "Wireshark; files: a folder with the disk of a node at one time; core: a core file of "
            "a traced program at one time")
        .suggesting("perfetto shiviz otlp-json jepsen-edn porcupine-json pcapng files core")
        .formerly("--to"),
    FlagUse(flag::kOutput, "output file; default: stdout"),
    kMoment,
    kMomentNode,
    flag::kProcess,
    flag::kNoExec,
    flag::kRunsDir,
    flag::kColor};
constexpr Subcommand kExportCommand{
    .name = "export",
    .run = &cmd_export,
    .summary = "export a run for Wireshark, Perfetto or Jepsen, or the files of a node",
    .about = "writes a run in the format of another tool.",
    .usage = "REF --format FORMAT [flags]",
    .positionals = kOneRun,
    .examples = kExportExamples,
    .flags = kExportFlags};

constexpr CommandExample kKeepExamples[] = {
    {"keep @last", "the most recent run"},
    {"keep raft@17 --output tests/regressions", "in another folder"},
    {"keep --adopt regressions", "after a fix that edits the scenario"},
    {"run regressions", "run all regression tests"}};
constexpr FlagUse kKeepFlags[] = {
    FlagUse(flag::kOutput, "folder of regression tests; default: regressions").formerly("--to"),
    flag::kRefresh,
    flag::kAdopt,
    flag::kJobs,
    flag::kJson,
    flag::kNoExec,
    flag::kRunsDir,
    flag::kColor};
constexpr Subcommand kKeepCommand{
    .name = "keep",
    .run = &cmd_keep,
    .summary = "save a failure as a regression test",
    .about = "saves a failure as a regression test: a self-contained scenario to commit.",
    .usage = "REF [flags]",
    .positionals = kOneRun,
    .examples = kKeepExamples,
    .flags = kKeepFlags};

constexpr CommandExample kUiExamples[] = {
    {"ui", "the campaign in runs/, and a playground for every protocol"},
    {"ui FILE", "the playground uses this scenario's nodes, clients and checks"}};
constexpr FlagUse kUiFlags[] = {
    flag::kPort,
    FlagUse(flag::kRunsDir, "the folder of the campaign; default: SIM_RUNS_DIR, or runs"),
    flag::kNoExec};
constexpr Subcommand kUiCommand{
    .name = "ui",
    .run = &cmd_ui,
    .summary = "browse past sweeps, and drive a cluster by hand in the browser",
    .about =
        "serves a web page on this machine to browse past sweeps and to drive a cluster by hand. "
        "Runs until Ctrl-C.",
    .usage = "[SCENARIO] [flags]",
    .positionals = {"SCENARIO", 0, 1, "<scenarios> <files>"},
    .examples = kUiExamples,
    .flags = kUiFlags};

}  // namespace

CommandGroup analysis_commands() {
  static constexpr Subcommand kAll[] = {
      kReplayCommand, kShrinkCommand,  kExplainCommand, kOpenCommand, kTraceCommand,
      kShellCommand,  kCompareCommand, kExportCommand,  kKeepCommand, kUiCommand};
  return {"Examine a run", kAll};
}

}  // namespace ordeal::tools
