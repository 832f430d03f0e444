// Implements `sim replay --gdb` for traced programs, and the formats of `sim export` that hold the
// state of one node.

#include <csignal>
#include <filesystem>

#include "sim/process/inspection.hpp"
#include "tools/commands/shell/end_observer.hpp"
#include "tools/commands/shell/stopped_run.hpp"
#include "tools/core/cli/commands.hpp"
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
  std::string node = {};
  sim::Time time = {};
  ListedProcess process = {};
  std::string description = {};
};

bool is_shell(const ListedProcess& process) {
  const fs::path name = fs::path(process.program).filename();
  return name == "sh" || name == "dash" || name == "bash" || name == "busybox";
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

Status write_dump(sim::Node& node, Dump& dump, const std::string& core) {
  dump.node = node.name();
  dump.time = node.kernel().now();
  try {
    write_core_file(*Host::of(node), dump.process, core);
    return {};
  } catch (const std::system_error& error) {
    return Error{ExitCode::output_lost, error.what()};
  }
}

Status dump_selected_process(Dump& dump, const Invocation& call, const std::string& core) {
  sim::Node& node = *ORDEAL_TRY(dump.stopped->selected_node(call));
  dump.process = ORDEAL_TRY(selected_process(node, call, dump.description));
  return write_dump(node, dump, core);
}

// The failure is noticed when the server's first process ends, which may be a script. The core file
// is of the first crash just before that, or else of the last exit of a program other than a shell,
// or else of a running process. Each better candidate replaces the file, so that one run suffices.
Result<Dump> dump_process(const WatchedRun& run, const Invocation& call, const std::string& core) {
  const StopPoint point = ORDEAL_TRY(selected_stop_point(run, call));
  const bool watches_ends = point.precedes_failing_event && !call.has(flag::kProcess);
  if (!watches_ends) ORDEAL_TRY(check_node_name(run.scenario.scenario, call));
  const sim::Time failure = point.instant + sim::Duration(1);
  Dump dump;
  Status written;
  std::optional<int> signal;  // of the end that has been dumped
  const EndObserver observer([&](const ProcessEnd& end) {
    if (!watches_ends || end.node.kernel().now() < failure - kEndNoticeDelayMax) return;
    if (call.value(flag::kNode).value_or(end.node.name()) != end.node.name()) return;
    if (signal && (*signal != 0 || (end.signal == 0 && is_shell(end.process)))) return;
    Watchdog::watch(nullptr);
    signal = end.signal;
    dump.process = end.process;
    dump.description = process_end_text(end.signal);
    written = write_dump(end.node, dump, core);
  });
  dump.stopped = ORDEAL_TRY(StoppedRun::create(run, call, point.instant));
  if (!signal) written = dump_selected_process(dump, call, core);
  if (watches_ends) dump.stopped->run().advance_to(failure);
  ORDEAL_TRY(written);
  return dump;
}

void describe(const Dump& dump, Environment& env) {
  env.err << hanging("", "Process " + process_text(dump.process) + " of " + dump.node + " at " +
                             instant_text(dump.time) + dump.description + '.')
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
  ORDEAL_TRY(check_node_name(run.scenario.scenario, call));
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
  const std::string root = root_folder(*Host::of(*dump.stopped->world().find(dump.node)));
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
