#include "sim/process/host.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/net/transport.hpp"
#include "sim/process/call_text.hpp"
#include "sim/process/file_events.hpp"
#include "sim/process/path_argument.hpp"
#include "sim/process/pipe.hpp"
#include "sim/process/sandbox_root.hpp"
#include "sim/process/socket.hpp"
#include "sim/process/system.hpp"

namespace ordeal::sim::process {

std::string ExitStatus::text() const {
  return signal == 0 ? "exit code " + std::to_string(code) : "signal " + signal_name(signal);
}

// These are the signals whose default action dumps core, except SIGQUIT. That one is a request to
// stop: it can be a server's stop signal, and servers send it to their workers.
bool ExitStatus::is_crash() const {
  constexpr int kSignals[] = {SIGSEGV, SIGBUS, SIGILL,  SIGFPE, SIGTRAP,
                              SIGABRT, SIGSYS, SIGXCPU, SIGXFSZ};
  return std::ranges::count(kSignals, signal) != 0;
}

Host& Host::create(Node& node, const HostOptions& options) {
  if (of(node) == nullptr) node.host() = std::make_shared<Host>(node, options);
  return *of(node);
}

Host::Host(Node& node, const HostOptions& options)
    : system_(std::make_unique<System>(node, options)) {}

Host::~Host() = default;

JobId Host::start(Command command) { return system_->start_job(std::move(command)); }

bool Host::is_running(JobId job) const { return system_->first_process_of(job) != nullptr; }

void Host::write_input(JobId job, std::string_view bytes) {
  const Process* process = system_->first_process_of(job);
  if (process != nullptr && process->job->input) process->job->input->write(bytes);
}

void Host::send_signal(JobId job, int signal) {
  if (Process* process = system_->first_process_of(job)) system_->raise(*process, signal);
}

void Host::kill(JobId job) {
  system_->abandon(job);
  while (Process* process = system_->first_process_of(job)) system_->kill(*process);
}

void Host::end_start_up() {
  for (const Process& process : system_->processes()) process.job->command.is_starting = false;
}

void Host::redraw_pauses() { system_->redraw_pauses(); }

void Host::close_input(JobId job) {
  if (const Process* process = system_->first_process_of(job)) process->job->input.reset();
}

std::size_t Host::unread_input(JobId job) const {
  const Process* process = system_->first_process_of(job);
  const auto reader = process != nullptr ? process->job->input_reader.lock() : nullptr;
  return reader ? reader->readable_bytes() : 0;
}

void Host::mask_exit_code(int child, int code) { system_->masked_exits[child] = code; }

const std::set<std::uint16_t>& Host::listened_ports() const { return system_->listened_ports; }

int Host::last_writer() const { return system_->last_writer; }

bool Host::is_syncing() const {
  return std::ranges::any_of(system_->threads(),
                             [](const Thread& thread) { return thread.wait.is_syncing; });
}

bool Host::is_idle(Duration span) const { return system_->is_idle(span) && !is_syncing(); }

// Links are resolved inside the sandbox, because an absolute one would otherwise lead to the host.
void Host::write_file(const std::string& path, const std::string& contents) {
  const Sandbox& sandbox = system_->sandbox();
  const std::filesystem::path target = system_->absolute_path(path);
  std::filesystem::path folder;
  for (const std::filesystem::path& name : target.parent_path()) {
    ::mkdirat(sandbox.open(folder, O_PATH).number(), name.c_str(), 0755);
    folder /= name;
  }
  const Descriptor file = sandbox.open(target, O_WRONLY | O_CREAT, 0644);
  checked(file.number(), ("write " + target.string()).c_str());
  changing_record(*system_, file);
  write_host_file(reopening_path(file), contents);
}

std::optional<std::string> Host::read_file(const std::string& path) const {
  constexpr off_t kBytesMax = 64 << 20;
  const Descriptor file = system_->sandbox().open(system_->absolute_path(path), O_PATH);
  if (!file) return std::nullopt;
  const struct stat status = status_of(file);
  if (!S_ISREG(status.st_mode) || status.st_size > kBytesMax) return std::nullopt;
  std::string contents(static_cast<std::size_t>(status.st_size), '\0');
  std::ifstream(reopening_path(file), std::ios::binary).read(contents.data(), status.st_size);
  return contents;
}

std::vector<ListedFile> Host::list_folder(const std::string& path) const {
  const Sandbox& sandbox = system_->sandbox();
  const std::filesystem::path absolute = system_->absolute_path(path);
  const Descriptor folder = sandbox.open(absolute, O_PATH);
  std::vector<ListedFile> files;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(reopening_path(folder), ignored)) {
    const Descriptor file = sandbox.open(absolute / entry.path().filename(), O_PATH);
    const mode_t mode = file ? status_of(file).st_mode : 0;
    files.push_back({entry.path().filename(), S_ISDIR(mode), (mode & S_IXUSR) != 0});
  }
  std::ranges::sort(files, {}, &ListedFile::name);
  return files;
}

void Host::clear_disk() {
  sync_disk();
  system_->sandbox().clear_volumes();
}

std::uint64_t Host::wipe_count() const { return system_->wipe_count; }

void Host::sync_disk() { system_->journal().commit(system_->journal().begin_sync({})); }

bool Host::is_listening(std::uint16_t port) const {
  return system_->node().transport().is_listening(port);
}

const std::set<std::string>& Host::unsupported() const { return system_->unsupported(); }

Diagnosis Host::diagnose() const { return system_->call_history.diagnose(*system_); }

const std::set<Executable>& Host::executables() const { return system_->executables(); }

PauseSummary Host::pauses() const { return system_->pauses().summary(); }

std::optional<CrashedThread> Host::take_crash() { return std::exchange(system_->last_crash, {}); }

std::vector<std::string> Host::busy_loops() const { return system_->busy_loops().descriptions(); }

std::string address_text(NodeId node) { return IpAddress::of(node, true).text(); }

const std::string& tracing_obstacle() {
  static const std::string obstacle = []() -> std::string {
    try {
      World world({});
      Node& node = world.add_node("probe");
      world.start(node.id());
      Host::create(node, {}).start({{"/bin/true"}});
      return "";
    } catch (const std::exception& error) {
      return error.what();
    }
  }();
  return obstacle;
}

}  // namespace ordeal::sim::process
