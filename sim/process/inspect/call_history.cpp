#include "sim/process/inspect/call_history.hpp"

#include <fnmatch.h>
#include <sys/socket.h>
#include <sys/statvfs.h>

#include <algorithm>
#include <cstring>
#include <filesystem>

#include "sim/process/inspect/call_text.hpp"
#include "sim/process/path_observer.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kRememberedPaths = 2048;
constexpr std::size_t kRememberedRefusals = 64;
// Databases look for many optional files on their own disk, which must not displace all others.
constexpr std::size_t kProblemsOnDiskMax = 5;
constexpr std::size_t kProblemsElsewhereMax = 12;
constexpr int kPathErrors[] = {ENOENT, EROFS, EACCES};
constexpr int kRefusalErrors[] = {ENOSYS, EOPNOTSUPP, EAFNOSUPPORT, EPROTONOSUPPORT, ENOPROTOOPT};
// The C library tries these in every program, and does without them.
constexpr std::uint64_t kRoutineCalls[] = {SYS_clone3, SYS_rseq};
// These are left to the kernel only once their file has been found; see syscalls/procfs.cpp.
constexpr std::uint64_t kCallsOnFoundFiles[] = {SYS_open, SYS_openat, SYS_readlink, SYS_readlinkat};

// Any other call looks up its first path.
struct CallIntents {
  std::uint64_t call;
  std::array<PathIntent, 2> intents;  // For its first and its second path argument.
};
constexpr CallIntents kCallIntents[] = {{SYS_mkdir, {PathIntent::create}},
                                        {SYS_mkdirat, {PathIntent::create}},
                                        {SYS_mknod, {PathIntent::create}},
                                        {SYS_mknodat, {PathIntent::create}},
                                        {SYS_link, {PathIntent::none, PathIntent::create}},
                                        {SYS_linkat, {PathIntent::none, PathIntent::create}},
                                        {SYS_symlink, {PathIntent::none, PathIntent::create}},
                                        {SYS_symlinkat, {PathIntent::none, PathIntent::create}},
                                        {SYS_rename, {PathIntent::remove, PathIntent::create}},
                                        {SYS_renameat, {PathIntent::remove, PathIntent::create}},
                                        {SYS_renameat2, {PathIntent::remove, PathIntent::create}},
                                        {SYS_unlink, {PathIntent::remove}},
                                        {SYS_unlinkat, {PathIntent::remove}},
                                        {SYS_rmdir, {PathIntent::remove}},
                                        {SYS_execve, {PathIntent::execute}},
                                        {SYS_execveat, {PathIntent::execute}},
                                        {SYS_fgetxattr, {PathIntent::none}},
                                        {SYS_fsetxattr, {PathIntent::none}},
                                        {SYS_fremovexattr, {PathIntent::none}},
                                        {SYS_memfd_create, {PathIntent::none}}};

// The paths that runtimes try at every start, as patterns of fnmatch(3).
constexpr const char* kRoutineProbes[] = {
    // The dynamic loader
    "*/glibc-hwcaps/*", "*/lib*/tls", "*/x86_64", "*/haswell", "*/avx512_1", "/etc/ld.so.preload",
    // The C library
    "*/locale/*", "*/locale-langpack/*", "*/gconv/*", "*/nscd/socket",
    // libselinux, which many tools link
    "/etc/selinux/config",
    // Python
    "*/lib*/python[23]*", "*/__pycache__*", "*/__init__.*", "*/pyvenv.cfg", "*/pybuilddir.txt",
    "*/Modules/Setup.local", "*._pth", "*/<*>"};

bool is_routine_probe(const std::string& path) {
  return std::ranges::any_of(kRoutineProbes, [&](const char* pattern) {
    return ::fnmatch(pattern, path.c_str(), 0) == 0;
  });
}

bool describes_machine(const std::string& path) {
  return path.starts_with("/proc/") || path.starts_with("/sys/") || path.starts_with("/dev/");
}

// Returns true for the paths that mean something else to the tracer than to a program.
bool depends_on_process(const std::string& path) {
  return path.starts_with("/proc/") || path.starts_with("/dev/fd") || path.starts_with("/dev/std");
}

std::string last_name_of(const std::string& path) {
  const std::string trimmed = path.substr(0, path.find_last_not_of('/') + 1);
  return trimmed.substr(trimmed.rfind('/') + 1);
}

struct UsedPath {
  int folder;
  Address text;
  PathIntent intent;
};

// Calls `visit` with each UsedPath of the pending call.
void visit_used_paths(const Thread& thread, bool has_failed, auto visit) {
  const auto [number, arguments] = pending_call(thread);
  const CallSpec* spec = find_call(number);
  if (spec == nullptr) return;
  if (number == SYS_newfstatat && (arguments[3] & AT_EMPTY_PATH) != 0) return;  // glibc's fstat()
  if ((number == SYS_bind || number == SYS_connect) && has_failed &&
      thread.tracee.get<sa_family_t>(arguments[1]) == AF_UNIX) {
    return visit(UsedPath{AT_FDCWD, arguments[1] + sizeof(sa_family_t), PathIntent::look_up});
  }
  std::size_t count = 0;
  for (std::size_t i = 0; i < arguments.size() && count < 2; ++i) {
    if (spec->parameters[i] != ParameterKind::path) continue;
    const auto listed = std::ranges::find(kCallIntents, number, &CallIntents::call);
    const PathIntent usual = count == 0 ? PathIntent::look_up : PathIntent::none;
    const PathIntent intent = listed != std::end(kCallIntents) ? listed->intents[count] : usual;
    ++count;
    const bool has_folder = i > 0 && spec->parameters[i - 1] == ParameterKind::descriptor;
    if (intent == PathIntent::none || arguments[i] == 0) continue;
    visit(
        UsedPath{has_folder ? static_cast<int>(arguments[i - 1]) : AT_FDCWD, arguments[i], intent});
  }
}

// Removes the older half of `entries` once there are twice `count`.
void keep_most_recent(auto& entries, std::size_t count, auto order_of) {
  if (entries.size() < 2 * count) return;
  std::vector<std::uint64_t> orders;
  for (const auto& entry : entries) orders.push_back(order_of(entry.second));
  std::ranges::sort(orders);
  std::erase_if(entries, [&](const auto& entry) { return order_of(entry.second) < orders[count]; });
}

// Returns the error with which the creation of the missing `path` fails, or 0.
int creation_error(const Sandbox& sandbox, const std::filesystem::path& path) {
  const std::filesystem::path parent =
      (path.has_filename() ? path : path.parent_path()).parent_path();
  for (std::filesystem::path folder = parent;; folder = folder.parent_path()) {
    const Descriptor opened = sandbox.open(folder, O_PATH);
    struct statvfs status {};
    if (opened && ::fstatvfs(opened.number(), &status) == 0) {
      return (status.f_flag & ST_RDONLY) != 0 ? EROFS : folder == parent ? 0 : ENOENT;
    }
    if (!folder.has_relative_path()) return ENOENT;
  }
}

// Returns the reason why a thread that is not blocked in a call does not run, or an empty string.
std::string hindrance_text(Thread& thread) {
  if (thread.process.is_stopped) return "stopped by a signal";
  if (!thread.is_spinning && !thread.is_held()) return "";
  return (thread.is_spinning ? "spinning " : "paused ") +
         thread.process.code.location_text(thread.tracee.registers().rip);
}

std::vector<WaitingThreads> waiting_threads(System& system) {
  std::vector<WaitingThreads> groups;
  std::map<std::pair<std::string, std::string>, std::size_t> positions;  // By name and pattern.
  for (Thread& thread : system.kernel.tasks.threads()) {
    if (thread.has_exited) continue;
    const bool waits = thread.is_blocked && thread.is_in_call && !thread.process.is_stopped;
    const std::string name = name_of_thread(thread);
    const std::string text =
        waits ? call_text(thread, pending_call(thread)) : hindrance_text(thread);
    const std::string pattern = waits ? call_pattern(thread, pending_call(thread)) : text;
    const auto [position, is_new] = positions.try_emplace({name, pattern}, groups.size());
    if (is_new) groups.push_back({{}, name, text});
    WaitingThreads& group = groups[position->second];
    group.ids.push_back(thread.id);
    if (group.call != text) group.call = pattern;
  }
  return groups;
}

}  // namespace

void CallHistory::record(System& system, const Thread& thread, Result result) try {
  if (result == kBlock || result == kAnswered) return;
  const std::uint64_t incarnation =
      system.kernel.node.kernel().machine(system.kernel.node.id()).incarnation;
  if (incarnation != incarnation_) {
    *this = {};
    incarnation_ = incarnation;
  }
  if (result == kNative && std::ranges::contains(kCallsOnFoundFiles, thread.tracee.call_number()))
    result = 0;
  std::optional<int> error;
  if (result != kNative) error = result < 0 ? static_cast<int>(-result) : 0;
  const bool has_failed = error.value_or(0) != 0;
  if (has_failed && std::ranges::contains(kRefusalErrors, *error))
    return record_refusal(thread, *error);
  if (has_failed && !std::ranges::contains(kPathErrors, *error)) error = 0;
  visit_used_paths(thread, error.value_or(0) != 0, [&](const UsedPath& used) {
    // A path that has been removed on purpose is not missing.
    const bool is_removed = used.intent == PathIntent::remove && error != EROFS;
    std::string path = thread.tracee.read_string(used.text);
    observe_path(system, thread, used.folder, path);
    record_path(thread, used.folder, std::move(path),
                {++order_, is_removed ? 0 : error, used.intent});
  });
} catch (const BadAddress&) {
  // The call fails with EFAULT.
}

void CallHistory::record_path(const Thread& thread, int folder, std::string path, PathUse use) {
  if (path.empty()) return;
  if (path[0] != '/' && use.error != 0) {
    const std::string start = thread.tracee.path_of(folder);
    if (!start.starts_with('/')) return;
    path = start + (start == "/" ? "" : "/") + path;
  }
  const bool may_be_read_only = use.intent == PathIntent::create && !use.error &&
                                !path.starts_with("/tmp/") && !path.starts_with("/data/");
  const bool is_notable = describes_machine(path) || use.error == EROFS || may_be_read_only;
  if (is_notable && (use.error == 0 || (!use.error && depends_on_process(path)))) {
    notable_.erase(path);
    return;
  }
  PathUses& uses = is_notable ? notable_ : ordinary_;
  uses.insert_or_assign(std::move(path), use);
  keep_most_recent(uses, kRememberedPaths, [](const PathUse& each) { return each.order; });
}

// The arguments may be the reason unless the call is missing altogether, which futex(2) never is.
void CallHistory::record_refusal(const Thread& thread, int error) {
  const CallRequest request = pending_call(thread);
  if (std::ranges::contains(kRoutineCalls, request.number)) return;
  const bool is_missing = error == ENOSYS && request.number != SYS_futex;
  refusals_[is_missing ? call_name(request.number)
                       : call_pattern(thread, request) + " = " + ::strerrorname_np(error)] =
      ++order_;
  keep_most_recent(refusals_, kRememberedRefusals, std::identity());
}

// Returns 0 if the use has succeeded, or would succeed now.
int CallHistory::present_error(const Sandbox& sandbox, const std::string& path,
                               const PathUse& use) {
  if (use.error && (use.error != ENOENT || depends_on_process(path))) return *use.error;
  if (sandbox.open(path, O_PATH | (use.intent == PathIntent::create ? O_NOFOLLOW : 0))) return 0;
  if (errno != ENOENT) return errno == EACCES ? EACCES : 0;
  return use.intent == PathIntent::create ? creation_error(sandbox, path) : ENOENT;
}

// Goes back in time, so that a search is known to have succeeded when its misses are reached.
std::map<std::uint64_t, PathProblem> CallHistory::ordinary_problems(System& system) const {
  std::map<std::uint64_t, std::string, std::greater<>> newest_first;
  for (const auto& [path, use] : ordinary_) newest_first[use.order] = path;
  std::set<std::string> found, executed;
  for (const Executable& each : system.kernel.tasks.executables)
    executed.insert(last_name_of(each.path));
  std::size_t left_on_disk = kProblemsOnDiskMax, left_elsewhere = kProblemsElsewhereMax;
  std::map<std::uint64_t, PathProblem> problems;
  std::map<std::string, PathProblem*> missing;  // By the last name.
  for (const auto& [order, path] : newest_first) {
    const PathUse& use = ordinary_.at(path);
    const int error = present_error(system.kernel.sandbox, path, use);
    const std::string name = last_name_of(path);
    if (error == 0) found.insert(name);
    if (error == 0 || is_routine_probe(path) || notable_.contains(path)) continue;
    if (error == ENOENT && found.contains(name)) continue;
    if (use.intent == PathIntent::execute && executed.contains(name)) continue;
    std::size_t& left = path.starts_with("/data/") ? left_on_disk : left_elsewhere;
    if (error == ENOENT && missing.contains(name)) {
      ++missing[name]->other_folders;
    } else if (left > 0) {
      --left;
      problems[order] = {path, error};
      if (error == ENOENT) missing[name] = &problems[order];
    }
  }
  return problems;
}

Diagnosis CallHistory::diagnose(System& system) const {
  std::map<std::uint64_t, PathProblem> problems = ordinary_problems(system);
  for (const auto& [path, use] : notable_) {
    const int error = present_error(system.kernel.sandbox, path, use);
    if (error != 0 && (describes_machine(path) || !is_routine_probe(path)))
      problems[use.order] = {path, error};
  }
  Diagnosis diagnosis{{}, {}, waiting_threads(system)};
  for (auto each = problems.rbegin(); each != problems.rend(); ++each) {
    PathProblem& problem = diagnosis.paths.emplace_back(each->second);
    problem.path = std::filesystem::path(problem.path).lexically_normal();
  }
  for (const auto& [text, order] : refusals_) diagnosis.refused_calls.push_back(text);
  std::ranges::sort(diagnosis.refused_calls, std::greater(),
                    [this](const std::string& text) { return refusals_.at(text); });
  return diagnosis;
}

}  // namespace ordeal::sim::process
