// Declares the subcommands that run real processes or check their histories.

#include "tools/core/cli/commands.hpp"

namespace ordeal::tools {
namespace {

constexpr CommandExample kCheckExamples[] = {
    {"check @last", "a run's history, with the default checker"},
    {"check @last --diagram run.html", "also write a diagram"},
    {"check store/latest/history.edn --checker serializable", "a Jepsen history"},
    {"check - --checker linearizable --model register <FILE", "from a pipe"},
    {"check --follow history.jsonl", "while another program writes it"}};
constexpr FlagUse kCheckFlags[] = {
    flag::kChecker,
    flag::kModel,
    FlagUse(flag::kInputFormat).formerly("--format"),
    flag::kFunction,
    flag::kMissing,
    flag::kInitial,
    flag::kFail,
    flag::kInfo,
    flag::kFailedCas,
    flag::kNilRead,
    flag::kNegativeBalance,
    flag::kFailedAdds,
    flag::kDuplicates,
    flag::kUnseenMessages,
    flag::kSessions,
    flag::kWfrKeys,
    flag::kSequentialKeys,
    flag::kLinearizableKeys,
    flag::kTotal,
    flag::kPermits,
    flag::kLease,
    flag::kWindow,
    flag::kBurst,
    FlagUse(flag::kBudget, "search steps per key; default: 200M, or 1000 per operation if more"),
    flag::kMemory,
    flag::kTime,
    flag::kFollow,
    FlagUse(flag::kJobs,
            "number of threads, for reading and for independent keys and files; does not change "
            "the output; default: one per processor"),
    FlagUse(flag::kClassify,
            "find the strongest satisfied and the weakest violated models; default: a quick "
            "search, for a single history of at most 10,000 operations"),
    flag::kVerify,
    FlagUse(flag::kDiagram,
            "write a diagram of a single history and its verdicts as self-contained HTML"),
    flag::kRunsDir,
    flag::kJson,
    flag::kColor};
constexpr Subcommand kCheckCommand{
    .name = "check",
    .run = &cmd_check,
    .summary = "check recorded histories",
    .about =
        "checks recorded histories from any source. FILE may be - for stdin, or a folder, which is "
        "searched recursively (a folder of Cobra logs is one history). A saved run is named as in "
        "other commands: @last, quiet_cluster@17, or its folder.",
    .usage = "FILE... [--checker NAME]... [flags]",
    .positionals = {"FILE", 1, Positionals::kUnlimited, "@last <files>"},
    .examples = kCheckExamples,
    .flags = kCheckFlags};

constexpr CommandExample kRecordExamples[] = {
    {"record postgres://localhost/db --workload list-append", "transactions, for 10 s"},
    {"record redis://localhost:26379 --fault pause:6379,6380",
     "lost writes by pause length and client timeout"},
    {"record --workload register -- ./client.sh {client}", "reads and writes by your client"},
    {"record failover.yaml", "several faults, and checks of availability"}};
constexpr FlagUse kRecordFlags[] = {
    FlagUse(flag::kWorkload,
            "set, register, cas-register, counter, list-append, rw-register, queue, lock, log, "
            "unique-ids, bank; default: set")
        .one_of("set register cas-register counter list-append rw-register queue lock log "
                "unique-ids bank"),
    flag::kIsolation,
    flag::kClients,
    FlagUse(flag::kClientRate).formerly("--rate"),
    FlagUse(flag::kFor,
            "the wall-clock time for which the clients work, without --fault; default: 10s"),
    flag::kMinOperations,
    flag::kTimeout,
    flag::kRetries,
    flag::kSettle,
    flag::kFault,
    FlagUse(
        flag::kAt,
        "the instant of the fault; the run starts when the clients have responded; default: 2s"),
    flag::kHold,
    flag::kHeal,
    flag::kAfterHeal,
    flag::kAllowUnnoticed,
    FlagUse(flag::kChecker, "see `list checkers`; default: the workload's; repeatable"),
    flag::kModel,
    flag::kMissing,
    flag::kInitial,
    flag::kFail,
    flag::kInfo,
    flag::kFailedCas,
    flag::kNilRead,
    flag::kNegativeBalance,
    flag::kFailedAdds,
    flag::kDuplicates,
    flag::kUnseenMessages,
    flag::kSessions,
    flag::kWfrKeys,
    flag::kSequentialKeys,
    flag::kLinearizableKeys,
    flag::kTotal,
    flag::kSet,
    flag::kNoExec,
    FlagUse(flag::kOutput,
            "folder for the histories and scenarios; default: recordings/ and the time"),
    FlagUse(flag::kDiagram, "write a diagram of the history, or of the first invalid history"),
    flag::kJson,
    flag::kColor};
constexpr Subcommand kRecordCommand{
    .name = "record",
    .run = &cmd_record,
    .summary = "run a workload against a real system, record the history and check it",
    .about =
        "runs a workload against a real system, records the history and checks it. STORE is "
        "postgres://..., mysql://... or redis://... (also a sentinel or a member of a cluster); "
        "clients are spread over several, and write to one that accepts writes. For any other "
        "system, COMMAND starts your client: it reads a line such as \"write x 17\" and prints "
        "\"ok\", \"fail\", or anything else if the outcome is unknown; {client} in COMMAND is the "
        "client's number. Each recording uses new keys. The flags stand for a scenario, which is "
        "saved "
        "with the history. A SCENARIO file can also have several or random faults, open-loop load, "
        "and checks of availability and latency.",
    .usage = "[flags] STORE... | SCENARIO | -- COMMAND",
    .positionals = {"STORE", 0, Positionals::kUnlimited, "<files>"},
    .examples = kRecordExamples,
    .flags = kRecordFlags,
    .takes_program = true};

constexpr CommandExample kClusterExamples[] = {
    {"cluster raft/quiet_cluster", "five processes, for 22 seconds"},
    {"cluster FILE --server build/my_server", "test a production program"}};
constexpr FlagUse kClusterFlags[] = {
    FlagUse(flag::kSeed,
            "draws the faults and operations; default: the scenario's first seed, or all of its "
            "seeds if it expects a violation"),
    FlagUse(flag::kSeeds, "every seed from A to B, until a run fails; N means 1..N"),
    flag::kSet,
    flag::kServer,
    flag::kStartTimeout,
    FlagUse(flag::kRunsDir, "the nodes' files go below DIR/cluster; default: runs"),
    FlagUse(flag::kKeep,
            "the runs whose history, logs and files are saved: fail (default), all or none"),
    FlagUse(flag::kJson, "the same as --format json"),
    FlagUse(flag::kFormat, "human (default), json: one document, or jsonl: one line per run")
        .one_of("human json jsonl"),
    flag::kNoExec};
constexpr Subcommand kClusterCommand{
    .name = "cluster",
    .run = &cmd_cluster,
    .summary = "run a scenario on real processes, sockets and files",
    .about =
        "starts the scenario's nodes as real processes on this machine, runs its workload and its "
        "process faults and partitions in real time, and checks the history. Such a run cannot be "
        "replayed.",
    .usage = "SCENARIO [flags]",
    .positionals = {"SCENARIO", 1, 1, "<scenarios> <files>"},
    .examples = kClusterExamples,
    .flags = kClusterFlags};

constexpr CommandExample kServeExamples[] = {
    {"serve FILE --node n1 --peers peers.txt --data n1", "in each terminal"}};
constexpr FlagUse kServeFlags[] = {
    flag::kNode,  flag::kData, flag::kListen, flag::kInsecure, flag::kRejoin, flag::kReconfigure,
    flag::kPeers, flag::kCert, flag::kKey,    flag::kCacert,   flag::kSet,    flag::kNoExec};
constexpr Subcommand kServeCommand{
    .name = "serve",
    .run = &cmd_serve,
    .summary = "run one node of a scenario as a real server",
    .about =
        "runs one node of a scenario as a real server, on TCP, real files and real clocks, until "
        "SIGTERM or Ctrl-C. Only the scenario's `nodes` section is used. Peers are authenticated "
        "only with --cert, --key and --cacert.",
    .usage = "SCENARIO --node NAME --peers FILE --data DIR [flags]",
    .positionals = {"SCENARIO", 1, 1, "<scenarios> <files>"},
    .examples = kServeExamples,
    .flags = kServeFlags};

constexpr CommandExample kClientExamples[] = {
    {"client FILE 'write x 1' 'read x' --peers peers.txt", "two requests"},
    {"client FILE --peers peers.txt", "an interactive client"}};
constexpr FlagUse kClientFlags[] = {
    FlagUse(flag::kNode,
            "c1 to c1000, distinct across machines; default: the certificate's, or any"),
    flag::kPeers,
    flag::kCert,
    flag::kKey,
    flag::kCacert,
    flag::kSet,
    flag::kNoExec,
    FlagUse(flag::kJson, "print one JSON document after the last response")};
constexpr Subcommand kClientCommand{
    .name = "client",
    .run = &cmd_client,
    .summary = "send requests to such servers",
    .about =
        "sends requests to running servers through the protocol's own client, and prints the "
        "responses. Without a REQUEST, it reads one from each line of standard input. Requests "
        "include read x, write x 1, write x \"text\", cas x 1 2, add x 1, txn r x append y 2 and "
        "transfer a b 5, depending on the workload, and admin commands such as operator replace n1 "
        "n4. Exits with 1 unless every REQUEST is ok.",
    .usage = "SCENARIO [REQUEST...] --peers FILE [flags]",
    .positionals = {"SCENARIO", 1, Positionals::kUnlimited, "<scenarios> <files>"},
    .examples = kClientExamples,
    .flags = kClientFlags};

}  // namespace

CommandGroup system_commands() {
  static constexpr Subcommand kAll[] = {kCheckCommand, kRecordCommand, kClusterCommand,
                                        kServeCommand, kClientCommand};
  return {"Test real systems", kAll};
}

}  // namespace ordeal::tools
