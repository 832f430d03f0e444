#pragma once
// The vocabulary of the command line: every flag of every command, declared once. A flag means the
// same in all commands that have it, so a new meaning needs a new name.

#include "tools/core/cli/flag.hpp"

namespace ordeal::tools::flag {

// Every command
inline constexpr Flag kShortHelp{"-h", "", "show a usage summary"};
inline constexpr Flag kHelp{"--help", "", "show this help"};
inline constexpr Flag kVerbose{
    .name = "--verbose", .about = "write a log to stderr; -vv: in more detail", .short_name = "-v"};

// Output
inline constexpr Flag kJson{"--json", "", "print one JSON document"};
inline constexpr Flag kFormat{"--format", "FORMAT", "the format of the output"};
inline constexpr Flag kOutput{"--output", "PATH", "the file or folder to write", {}, "<files>"};
inline constexpr Flag kDiagram{
    "--diagram", "OUT.html", "write an HTML diagram of the reported run", {}, "<files>"};
inline constexpr Flag kJunit{
    "--junit", "OUT.xml", "write a JUnit report with one test case per scenario", {}, "<files>"};
inline constexpr Flag kRunsDir{
    "--runs-dir", "DIR", "directory of saved runs; default: runs", {}, "<files>"};
inline constexpr Flag kKeep{
    "--keep", "WHICH",
    "which runs to save: fail, all or none; default: single runs, and the failures of a sweep",
    "fail all none"};
inline constexpr Flag kProgress{"--progress", "HOW",
                                "progress on stderr: auto, bar, plain, json or none",
                                "auto bar plain json none"};
inline constexpr Flag kColor{"--color", "WHEN", "auto, always or never", "auto always never"};
inline constexpr Flag kQuiet{.name = "--quiet", .about = "verdicts only", .short_name = "-q"};

// Scenarios, seeds and searches
inline constexpr Flag kSet{.name = "--set",
                           .value = "PATH=VALUE",
                           .about = "set a key of the scenario; repeatable",
                           .is_repeatable = true};
inline constexpr Flag kOverride{.name = "--override",
                                .value = "NAME=VALUE",
                                .about = "replace a named decision; repeatable",
                                .is_repeatable = true};
inline constexpr Flag kDecisions{"--decisions", "",
                                 "list the run's decisions in the order they were made"};
inline constexpr Flag kNoExec{"--no-exec", "",
                              "refuse scenarios that start external programs; for untrusted files"};
inline constexpr Flag kSeed{"--seed", "N", "the seed; default: the scenario's seeds, or 1"};
inline constexpr Flag kSeeds{"--seeds", "A..B",
                             "every seed from A to B; a single number N means 1..N"};
inline constexpr Flag kFor{"--for", "TIME",
                           "run as many seeds as fit in this wall-clock time, such as 2m, shared "
                           "among the scenarios; without --seeds, the seeds change daily"};
inline constexpr Flag kShard{"--shard", "I/N",
                             "run part I of N of the seeds, on one of N machines; prints results "
                             "for --results, without a verdict"};
inline constexpr Flag kResults{.name = "--results",
                               .value = "PATH",
                               .about =
                                   "merge results from a --shard output file, or a folder of them, "
                                   "instead of running those seeds again; repeatable",
                               .suggestions = "<files>",
                               .is_repeatable = true};
inline constexpr Flag kMaxFailures{"--max-failures", "N",
                                   "stop after this many failing seeds; default: no limit"};
inline constexpr Flag kJobs{.name = "--jobs",
                            .value = "N",
                            .about = "number of worker processes; default: one per processor",
                            .short_name = "-j"};
inline constexpr Flag kStall{
    "--stall", "SECONDS",
    "wall-clock time without an event after which a run counts as stalled; default: 10"};
inline constexpr Flag kFaults{
    "--faults",
    "KIND,...",
    "draw only these kinds of fault; default: those that the protocol tolerates",
    {},
    "<faults>"};
inline constexpr Flag kPrint{"--print", "",
                             "with --seed: print the drawn scenario instead of running it"};
inline constexpr Flag kAdopt{
    "--adopt", "", "REF is a regression or a folder: take over the edits of their scenarios"};
inline constexpr Flag kRefresh{"--refresh", "",
                               "replace the regression whose search has found this run"};
inline constexpr Flag kVary{
    "--vary", "PATH=A,B,C",
    "run each value with --seeds (default: 10); print means and 95% confidence intervals"};

// Events of a run
inline constexpr Flag kGdb{"--gdb", "", "open gdb just before the failure"};
inline constexpr Flag kCausal{"--causal", "", "show each event's Lamport time and vector clock"};
inline constexpr Flag kOnly{
    .name = "--only",
    .value = "KINDS",
    .about = "only events of these kinds: send,deliver,emit,...; clocks count only these",
    .is_repeatable = true};
inline constexpr Flag kNode{"--node", "NAME", "the node to run"};
inline constexpr Flag kProcess{"--process", "ID", "a process of the node; default: its server"};
inline constexpr Flag kAt{"--at", "TIME", "an instant, counted from the start of the run"};
inline constexpr Flag kSince{"--since", "TIME", "only events from this time on"};
inline constexpr Flag kUntil{"--until", "TIME", "only events up to this time"};
inline constexpr Flag kEvents{"--events", "A..B", "only events A to B, or the single event A"};
inline constexpr Flag kBetween{"--between", "A,B",
                               "which of the two events happened before the other"};
inline constexpr Flag kHistory{"--history", "A", "the events that happened before this one"};
inline constexpr Flag kSyscalls{"--syscalls", "",
                                "print the system calls of external programs instead of events"};

// Checkers
inline constexpr Flag kChecker{
    .name = "--checker",
    .value = "NAME",
    .about = "see `list checkers`; default: the first that fits; repeatable",
    .suggestions = "<checkers>",
    .is_repeatable = true};
inline constexpr Flag kModel{
    "--model", "NAME", "see `list models`; default: the first that fits", {}, "<models>"};
inline constexpr Flag kInputFormat{
    "--input-format",
    "NAME",
    "file format, see `list formats`; default: detected per file",
    {},
    "jsonl viper operations porcupine jepsen-edn jepsen-json knossos-edn jepsen-log polylin "
    "call-return plume polysi dbcop dbcop-json dbcop-text cobra lanes schedule"};
inline constexpr Flag kFunction{.name = "--function",
                                .value = "THEIRS=OURS",
                                .about =
                                    "treat the file's function THEIRS as the checker's function "
                                    "OURS: put-member=add; repeatable",
                                .is_repeatable = true};
inline constexpr Flag kPermits{
    "--permits", "N", "semaphore: the number of permits; rate-limit: the permits per window"};
inline constexpr Flag kLease{"--lease", "DURATION",
                             "semaphore: a permit expires after this long; default: never"};
inline constexpr Flag kWindow{"--window", "DURATION",
                              "rate-limit: the length of the window, such as 1s"};
inline constexpr Flag kBurst{"--burst", "N",
                             "rate-limit: the capacity of a token bucket; default: --permits"};
inline constexpr Flag kBudget{"--budget", "STEPS", "checker search steps per key; default: 200M"};
inline constexpr Flag kMemory{"--memory", "BYTES", "search memory per key; default: 1G"};
inline constexpr Flag kTime{"--time", "SECONDS",
                            "timeout per file, in seconds or such as 500ms, after which the "
                            "verdict is unknown; default: none"};
inline constexpr Flag kFollow{"--follow", "",
                              "check the linearizability of registers while FILE grows, until the "
                              "first violation, Ctrl-C or the end of --time"};
inline constexpr Flag kClassify{"--classify", "",
                                "find the strongest satisfied and the weakest violated models; "
                                "default: for a reported violation, up to 10,000 operations"};
inline constexpr Flag kVerify{"--verify", "",
                              "produce a certificate for each verdict (an order that explains the "
                              "history, or a subset that fails alone) and verify it independently"};

// The semantics of a history. checkers::switch_values() has the choices of most of these.
inline constexpr Flag kMissing{"--missing", "VALUE",
                               "the value that a read returns for a key that does not exist, such "
                               "as Go's '' or 0; default: nil"};
inline constexpr Flag kInitial{
    .name = "--initial",
    .value = "VALUE",
    .about =
        "initial value of all keys (nil, 0, a string) or of one (KEY=VALUE); unknown: the first "
        "value read from each key; repeatable; default: the format's",
    .is_repeatable = true};
inline constexpr Flag kFail{
    "--fail", "MEANING", "never-happened, or in-doubt: the operation may still have taken effect"};
inline constexpr Flag kInfo{"--info", "MEANING",
                            "in-doubt: the operation may take effect at any later time, like one "
                            "that never returned; or never-happened",
                            "in-doubt never-happened"};
inline constexpr Flag kFailedCas{
    "--failed-cas", "MEANING",
    "no-information, or value-differed: the value was not the expected one"};
inline constexpr Flag kNilRead{"--nil-read", "MEANING",
                               "nothing-there, or matches-anything: the read gives no information"};
inline constexpr Flag kNegativeBalance{"--negative-balance", "MEANING",
                                       "bank: allowed or forbidden; default: the format's"};
inline constexpr Flag kFailedAdds{"--failed-adds", "MEANING",
                                  "like --fail, for sets and queues: whether an element whose add "
                                  "failed may be present; default: the format's"};
inline constexpr Flag kDuplicates{"--duplicates", "MEANING",
                                  "sets and total queues: forbidden or allowed; default: forbidden "
                                  "for sets, the format's for queues"};
inline constexpr Flag kUnseenMessages{"--unseen-messages", "MEANING",
                                      "logs: allowed, or forbidden: every sent message must "
                                      "eventually be polled; default: the format's"};
inline constexpr Flag kSessions{
    "--sessions", "MEANING",
    "rw-register: which levels require process order: bind-every-level, or "
    "bind-causal-and-session-levels; default: the format's"};
inline constexpr Flag kWfrKeys{
    "--wfr-keys", "YES",
    "rw-register: a transaction's write of a key follows its read of that key; default: yes"};
inline constexpr Flag kSequentialKeys{
    "--sequential-keys", "NO", "rw-register: each key is sequentially consistent; default: no"};
inline constexpr Flag kLinearizableKeys{"--linearizable-keys", "NO",
                                        "rw-register: each key is linearizable; default: no"};
inline constexpr Flag kTotal{"--total", "NUMBER",
                             "total balance of a bank; default: the total of most reads"};

// Recordings
inline constexpr Flag kWorkload{
    .name = "--workload", .value = "NAME", .about = "the workload", .short_name = "-w"};
inline constexpr Flag kIsolation{
    "--isolation", "LEVEL",
    "transaction isolation level: serializable, repeatable-read, ...; default: the store's own"};
inline constexpr Flag kClients{"--clients", "N", "number of concurrent clients; default: 10"};
inline constexpr Flag kClientRate{"--client-rate", "RATE",
                                  "the mean rate of each client: 20/s, 90/min; default: unlimited"};
inline constexpr Flag kMinOperations{"--min-operations", "N",
                                     "continue beyond --for until N operations have been invoked, "
                                     "so that a slow machine does not weaken the test"};
inline constexpr Flag kTimeout{
    "--timeout", "TIME,...",
    "client timeouts, assigned to the clients in turn; default: 5s, and with a fault 1s,10s"};
inline constexpr Flag kRetries{"--retries", "N",
                               "resend an indeterminate operation up to N more times with the same "
                               "id, and expect it to take effect once; default: 0"};
inline constexpr Flag kSettle{
    "--settle", "TIME",
    "how long the final reads wait for missing elements of a set, queue or log; default: 15s. For "
    "other workloads, a pause before the final reads"};
inline constexpr Flag kFault{
    "--fault", "FAULT",
    "pause:PORTS, crash:PORTS (or kill:) or restart:PORTS (a clean shutdown) of a server on this "
    "machine, or, of several, the last to accept a write; cut:PORT=PORT, which forwards the first "
    "port to the second except during the fault; the same with its times, '{at: 5s, crash: 6379, "
    "for: 1s}'; or a shell command"};
inline constexpr Flag kHold{
    "--hold", "TIME,...",
    "how long the fault lasts, with one recording for each; default: 1s,3s,6s,12s"};
inline constexpr Flag kAfterHeal{
    "--after-heal", "TIME", "how long the clients work after the fault is healed; default: 10s"};
inline constexpr Flag kAllowUnnoticed{"--allow-unnoticed", "",
                                      "pass even if the fault fails or delays no operation"};
inline constexpr Flag kHeal{"--heal", "COMMAND",
                            "ends the fault; runs even if the recording is interrupted"};

// Servers
inline constexpr Flag kServer{
    "--server", "PROGRAM", "a program that calls server_main(); default: this one", {}, "<files>"};
inline constexpr Flag kStartTimeout{"--start-timeout", "DURATION",
                                    "the time that each start of a server may take; default: 20s"};
inline constexpr Flag kData{
    "--data", "DIR", "the directory of its files; created if necessary", {}, "<files>"};
inline constexpr Flag kListen{"--listen", "HOST:PORT",
                              "default: the node's address in the peers file"};
inline constexpr Flag kInsecure{"--insecure", "",
                                "listen beyond loopback without TLS; only for a trusted network"};
inline constexpr Flag kRejoin{
    "--rejoin", "", "accept an emptied or replaced directory; can lose acknowledged writes"};
inline constexpr Flag kReconfigure{
    "--reconfigure", "", "accept a change of fixed settings; can lose acknowledged writes"};
inline constexpr Flag kPeers{
    "--peers", "FILE", "one line for each node, such as \"n1 127.0.0.1:7001\"", {}, "<files>"};
inline constexpr Flag kCert{"--cert",
                            "FILE",
                            "for mutual TLS: the certificate for this node's name, in PEM format",
                            {},
                            "<files>"};
inline constexpr Flag kKey{"--key", "FILE", "the private key of that certificate", {}, "<files>"};
inline constexpr Flag kCacert{
    "--cacert", "FILE", "the certificate authority of all servers and clients", {}, "<files>"};
inline constexpr Flag kPort{"--port", "N", "the port on 127.0.0.1; default: any free port"};

// Projects and the course
inline constexpr Flag kCompose{
    "--compose", "FILE", "the compose file; default: the one in this folder", {}, "<files>"};
inline constexpr Flag kFrom{"--from",
                            "PROTOCOL",
                            "start from a copy of a built-in protocol, such as raft",
                            {},
                            "<protocols>"};
inline constexpr Flag kTemplate{"--template",
                                "NAME",
                                "node (default): a single node; service: a state machine on Raft",
                                {},
                                "node service"};
inline constexpr Flag kLanguage{"--language", "NAME", "the programming language"};
inline constexpr Flag kFolder{
    "--folder", "DIR", "folder of the solution; default: the exercise's name", {}, "<files>"};
inline constexpr Flag kReuse{
    "--reuse",
    "DIR",
    "start with your program in DIR; default: the exercise that N continues",
    {},
    "<files>"};
inline constexpr Flag kStarter{"--starter", "",
                               "start with the starter code instead of your earlier program"};
inline constexpr Flag kHint{"--hint", "", "show a hint for the first check that fails"};
inline constexpr Flag kGrade{"--grade",
                             "FORM",
                             "run every check and print the score: plain, junit or gradescope",
                             {},
                             "plain junit gradescope"};
inline constexpr Flag kSalt{
    "--salt", "FILE", "derive secret grading seeds from this file", {}, "<files>"};
inline constexpr Flag kDue{"--due", "DATE", "the course's first due date, such as 2027-01-18"};
inline constexpr Flag kRelease{"--release", "DATE",
                               "publish the handouts that are held until DATE, or until `today`"};

// Maelstrom's flags, which keep the meaning that they have there
inline constexpr Flag kBin{
    "--bin", "FILE", "the program that each node runs; required", {}, "<files>"};
inline constexpr Flag kNodeCount{"--node-count", "N", "nodes n0, n1, ...; default: n1 to n5"};
inline constexpr Flag kNodes{"--nodes", "NAMES", "comma-separated node names"};
inline constexpr Flag kTimeLimit{"--time-limit", "SECONDS",
                                 "duration in simulated time; default: 60"};
inline constexpr Flag kRate{"--rate", "N", "total operations per second; default: 5"};
inline constexpr Flag kConcurrency{"--concurrency", "N",
                                   "number of clients; 4n is four per node; default: 1n"};
inline constexpr Flag kNemesis{
    "--nemesis", "FAULTS", "partition, kill, pause", {}, "partition kill pause"};
inline constexpr Flag kNemesisInterval{"--nemesis-interval", "SECONDS",
                                       "mean time between faults; default: 10"};
inline constexpr Flag kLatency{"--latency", "MILLIS", "mean message latency; default: about 1"};
inline constexpr Flag kLatencyDist{"--latency-dist",
                                   "KIND",
                                   "constant (default), uniform or exponential",
                                   {},
                                   "constant uniform exponential"};
inline constexpr Flag kTopology{"--topology",
                                "SHAPE",
                                "line, grid (default), tree2, tree3, tree4 or total",
                                {},
                                "line grid tree2 tree3 tree4 total"};
inline constexpr Flag kKeyCount{"--key-count", "N", "number of keys in use at a time"};
inline constexpr Flag kMaxTxnLength{"--max-txn-length", "N", "maximum operations per transaction"};
inline constexpr Flag kAvailability{"--availability", "SHARE",
                                    "required share of served requests: total, or a fraction"};
inline constexpr Flag kConsistencyModels{"--consistency-models", "NAMES",
                                         "models that transactions must satisfy"};
inline constexpr Flag kTestCount{"--test-count", "N", "number of runs, each with a different seed"};
inline constexpr Flag kMaxWritesPerKey{.name = "--max-writes-per-key",
                                       .value = "N",
                                       .about = "accepted and ignored",
                                       .is_repeatable = true};
inline constexpr Flag kLogStderr{"--log-stderr", "",
                                 "accepted and ignored: logs are in the run's folder"};
inline constexpr Flag kLogNetSend{"--log-net-send", "",
                                  "accepted and ignored: logs are in the run's folder"};
inline constexpr Flag kLogNetRecv{"--log-net-recv", "",
                                  "accepted and ignored: logs are in the run's folder"};
inline constexpr Flag kNoSsh{"--no-ssh", "", "accepted and ignored: logs are in the run's folder"};

}  // namespace ordeal::tools::flag
