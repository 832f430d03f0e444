// Implements `sim replay --gdb` for traced programs, and the formats of `sim export` that hold the
// state of one node.

#include <csignal>
#include <filesystem>

#include "sim/process/inspection.hpp"
#include "tools/commands/shell/end_observer.hpp"
#include "tools/commands/shell/stopped_run.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/folder_draft.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/subprocess.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;
using sim::process::Host;
using sim::process::ListedProcess;
using sim::process::ProcessEnd;

// A core file, and the run whose sandbox has the files that it refers to.
struct Dump {
  std::unique_ptr<StoppedRun> stopped;
  sim::Node* node = nullptr;
  ListedProcess process = {};
  std::string description = {};
};

struct RecordedEnd {
  sim::Time time;
  sim::NodeId node;
  ListedProcess process;
  int signal;
};

bool is_shell(const ListedProcess& process) {
  const fs::path name = fs::path(process.program).filename();
  return name == "sh" || name == "dash" || name == "bash" || name == "busybox";
}

// The failure is noticed when the server's first process ends, which may be a script. Returns the
// first crash just before that, or else the last exit of a program other than a shell.
const RecordedEnd* fatal_end(const std::vector<RecordedEnd>& ends, const RunResult& result) {
  const CheckResult* check = result.leading_check();
  if (!result.failure && (result.verdict != RunVerdict::violation || !check->property))
    return nullptr;
  const sim::Time failure = instant_before_failure(result) + sim::Duration(1);
  const RecordedEnd* found = nullptr;
  for (const RecordedEnd& end : ends) {
    if (end.time > failure || end.time < failure - kEndNoticeDelayMax) continue;
    if (end.signal != 0) return &end;
    if (found == nullptr || !is_shell(end.process)) found = &end;
  }
  return found;
}

Result<Dump> dump_at_end(const WatchedRun& run, const Invocation& call, const RecordedEnd& fatal,
                         const std::string& core) {
  std::string problem = "the process did not end again, so the run is not deterministic";
  const EndObserver observer([&](const ProcessEnd& end) {
    if (end.node.id() != fatal.node || end.process.id != fatal.process.id ||
        end.node.kernel().now() != fatal.time)
      return;
    Watchdog::watch(nullptr);
    try {
      write_core_file(*Host::of(end.node), end.process, core);
      problem.clear();
    } catch (const std::system_error& error) {
      problem = error.what();
    }
  });
  Dump dump{ORDEAL_TRY(StoppedRun::create(run, call, fatal.time))};
  if (!problem.empty()) return Error{ExitCode::broken, problem};
  dump.node = &dump.stopped->world().node(fatal.node);
  dump.process = fatal.process;
  dump.description = process_end_text(fatal.signal);
  return dump;
}

// The default is the oldest program under test, other than a script that waits for a child.
Result<ListedProcess> selected_process(sim::Node& node, const Invocation& call,
                                       std::string& others) {
  std::vector<ListedProcess> processes;
  if (Host* host = Host::of(node)) processes = list_processes(*host);
  if (processes.empty()) {
    return usage_error("CLI006", node.name() + " has no process at " +
                                     instant_text(node.kernel().now()) + "; choose another --at");
  }
  auto found = std::ranges::max_element(processes, {}, [](const ListedProcess& each) {
    return std::pair(each.is_under_test, !is_shell(each) || !each.has_children);
  });
  Args texts;
  for (const ListedProcess& each : processes) texts.push_back(process_text(each));
  if (const auto id = call.value(flag::kProcess)) {
    found = std::ranges::find(processes, *id, [](auto& each) { return std::to_string(each.id); });
    if (found == processes.end()) return bad_value(flag::kProcess.name, comma_list(texts), *id);
  }
  texts.erase(texts.begin() + (found - processes.begin()));
  if (!texts.empty()) others = "; --process selects " + comma_list(texts);
  return *found;
}

Result<Dump> dump_process(const WatchedRun& run, const Invocation& call, const std::string& core) {
  std::optional<sim::Time> instant;
  if (!call.has(flag::kAt)) {
    std::vector<RecordedEnd> ends;
    sim::StackPool stacks(run.scenario.scenario.stack_size);
    const RunResult result = [&] {
      const EndObserver observer([&](const ProcessEnd& end) {
        if (call.value(flag::kNode).value_or(end.node.name()) == end.node.name())
          ends.push_back({end.node.kernel().now(), end.node.id(), end.process, end.signal});
      });
      return execute_run(run.scenario, {run.seed, {}, false, false}, stacks).result;
    }();
    const RecordedEnd* fatal = call.has(flag::kProcess) ? nullptr : fatal_end(ends, result);
    if (fatal != nullptr) return dump_at_end(run, call, *fatal, core);
    instant = instant_before_failure(result);
  }
  Dump dump{ORDEAL_TRY(StoppedRun::create(run, call, instant))};
  dump.node = ORDEAL_TRY(dump.stopped->selected_node(call));
  dump.process = ORDEAL_TRY(selected_process(*dump.node, call, dump.description));
  try {
    write_core_file(*Host::of(*dump.node), dump.process, core);
  } catch (const std::system_error& error) {
    return Error{ExitCode::output_lost, error.what()};
  }
  return dump;
}

void describe(const Dump& dump, Environment& env) {
  env.err << hanging("", "Process " + process_text(dump.process) + " of " + dump.node->name() +
                             " at " + instant_text(dump.node->kernel().now()) + dump.description +
                             '.')
          << std::flush;
}

// Returns the paths that are left out.
Args copy_files(sim::Node& node, FolderDraft& draft) {
  try {
    if (Host* host = Host::of(node)) return copy_disk(*host, draft.file(""));
    for (const std::string& name : node.disk().list()) {
      const fs::path path = fs::path('/' + name).lexically_normal().relative_path();
      fs::create_directories(draft.file(path).parent_path());
      draft.write(path, node.disk().read(name));
    }
  } catch (const std::system_error& error) {
    draft.fail(error.what());
  }
  return {};
}

std::string omission_note(Args paths) {
  constexpr std::size_t kPathsMax = 8;
  if (const std::size_t count = paths.size(); count > kPathsMax) {
    paths.resize(kPathsMax);
    paths.push_back("and " + grouped(count - kPathsMax) + " more");
  }
  return list_item_line("note: ", "not exported: " + comma_list(paths)) +
         "      Use `sim shell` for temporary files, special files and links that leave the "
         "disk.\n";
}

}  // namespace

Result<ExitCode> export_files(const Invocation& call) {
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  const std::string output = *call.value(flag::kOutput);
  fs::path folder = fs::absolute(output).lexically_normal();
  if (!folder.has_filename()) folder = folder.parent_path();
  if (std::error_code ignored; fs::exists(fs::symlink_status(folder, ignored)))
    return usage_error("CLI006", "--output must name a new folder, but " + output + " exists");
  if (run.scenario.scenario.traits().runs_processes)
    ORDEAL_TRY(require_traced_programs(run, "--format files"));
  const std::unique_ptr<StoppedRun> stopped = ORDEAL_TRY(StoppedRun::create(run, call));
  sim::Node& node = *ORDEAL_TRY(stopped->selected_node(call));
  FolderDraft draft(folder);
  const Args omitted = copy_files(node, draft);
  ORDEAL_TRY(draft.publish());
  const bool is_empty = fs::is_empty(folder);
  call.env.err << "The disk of " << node.name() << " at " << instant_text(node.kernel().now())
               << (is_empty ? " is empty." : " is in " + output) << '\n';
  if (!omitted.empty()) call.env.err << omission_note(omitted);
  return ExitCode::ok;
}

Result<ExitCode> export_core(const Invocation& call) {
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  ORDEAL_TRY(require_traced_programs(run, "--format core"));
  const std::string output = *call.value(flag::kOutput);
  std::error_code error;
  const fs::path file = fs::weakly_canonical(fs::absolute(output), error);
  if (error || (fs::exists(file, error) && !fs::is_regular_file(file, error)))
    return bad_value(flag::kOutput.name, "a regular file", output);
  FolderDraft draft(file);  // A core file is sparse, so it cannot be written through a stream.
  ORDEAL_TRY(draft.status());
  const Dump dump = ORDEAL_TRY(dump_process(run, call, draft.file("core")));
  fs::rename(draft.file("core"), file, error);
  if (error) return Error{ExitCode::output_lost, "cannot write " + output + ": " + error.message()};
  describe(dump, call.env);
  return ExitCode::ok;
}

Result<ExitCode> debug_traced_programs(const Invocation& call, WatchedRun& run) {
  ORDEAL_TRY(require_traced_programs(run, "--gdb"));
  FolderDraft scratch(fs::temp_directory_path() / "sim-core");
  ORDEAL_TRY(scratch.status());
  const Dump dump = ORDEAL_TRY(dump_process(run, call, scratch.file("core")));
  describe(dump, call.env);
  const std::string root = root_folder(*Host::of(*dump.node));
  run.watchdog.reset();
  ::signal(SIGINT, SIG_IGN);  // Ctrl-C is meant for gdb, which needs the sandbox.
  const pid_t debugger =
      start_subprocess({.argv = {"gdb", "-quiet", "-iex", "set sysroot " + root,
                                 root + dump.process.program, scratch.file("core")},
                        .default_signals = {SIGINT},
                        .dies_with_parent = true});
  if (debugger < 0) return missing_debugger_error();
  return wait_for_subprocess(debugger) ? ExitCode::ok : ExitCode::broken;
}

}  // namespace ordeal::tools
