// Implements Host, and connects the layers of the tracer.

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/net/transport.hpp"
#include "sim/process/fs/file_events.hpp"
#include "sim/process/host.hpp"
#include "sim/process/host/run_loop.hpp"
#include "sim/process/host/start_job.hpp"
#include "sim/process/inspect/thread_log.hpp"
#include "sim/process/kernel/signals.hpp"
#include "sim/process/platform/sandbox_root.hpp"
#include "sim/process/procfs/procfs.hpp"
#include "sim/process/syscalls/sdk.hpp"
#include "sim/process/syscalls/table.hpp"

namespace ordeal::sim::process {
namespace {

void create_generated_files() {
  procfs::create_empty_files("/sys");
  procfs::create_empty_files("/proc/sys");
  write_host_file(procfs::kPlaceholder, "");
}

SandboxOptions sandbox_options(Node& node, const HostOptions& options) {
  std::string hosts;
  for (const bool is_v4 : {true, false}) {
    hosts += IpAddress::loopback(is_v4).text();
    hosts += is_v4 ? " localhost\n" : " localhost ip6-localhost ip6-loopback\n";
    for (std::uint32_t i = 0; i < node.world().node_count(); ++i) {
      hosts += IpAddress::of({i}, is_v4).text() + ' ' + node.world().node({i}).name() + '\n';
    }
  }
  for (const auto& [name, id] : options.aliases) hosts += address_text(id) + ' ' + name + '\n';
  const bool has_image = !options.files.image.empty();
  return {node.name(),
          hosts,
          options.visible_paths,
          options.mounts,
          seccomp_filter(has_image),
          package_folders(),
          options.files,
          create_generated_files};
}

NetworkStack* network_of(Node& node) {
  Host* host = Host::of(node);
  return host != nullptr ? &host->system().network : nullptr;
}

class TracedHost final : public Host {
 public:
  TracedHost(Node& node, const HostOptions& options)
      : system_(node, options, sandbox_options(node, options), network_of) {
    kernel_.on_new_thread = ThreadLog::attach;
    if (options.on_record) install_sdk(kernel_.sandbox);
    node.disk().use_external(system_.file_system);
    // A deadline on the wall clock moves when the clock is stepped.
    node.world().watch_clocks([this](const Node& adjusted) {
      if (&adjusted != &kernel_.node) return;
      kernel_.timers.follow_step(kernel_.clock.update());
      kernel_.scheduler.wake_all();
    });
  }

  System& system() override { return system_; }

  JobId start(Command command) override {
    if (!kernel_.scheduler.is_started()) {
      kernel_.boot();
      kernel_.node.spawn("processor", [this] { loop_.run(); });
    }
    return start_job(system_, std::move(command));
  }

  bool is_running(JobId job) const override {
    return kernel_.tasks.first_process_of(job) != nullptr;
  }

  void write_input(JobId job, std::string_view bytes) override {
    const Process* process = kernel_.tasks.first_process_of(job);
    if (process != nullptr && process->job->input) process->job->input->write(bytes);
  }

  void send_signal(JobId job, int signal) override {
    if (Process* process = kernel_.tasks.first_process_of(job))
      raise_signal(kernel_, *process, signal);
  }

  void kill(JobId job) override {
    for (const std::shared_ptr<Job>& each : kernel_.tasks.jobs())
      each->is_abandoned |= each->id == job;
    while (Process* process = kernel_.tasks.first_process_of(job)) kill_process(kernel_, *process);
  }

  void end_start_up() override {
    for (const Process& process : kernel_.tasks.processes())
      process.job->command.is_starting = false;
  }

  void redraw_pauses() override { kernel_.pauses.draw_parameters(); }

  void close_input(JobId job) override {
    if (const Process* process = kernel_.tasks.first_process_of(job)) process->job->input.reset();
  }

  std::size_t unread_input(JobId job) const override {
    const Process* process = kernel_.tasks.first_process_of(job);
    const auto reader = process != nullptr ? process->job->input_reader.lock() : nullptr;
    return reader ? reader->readable_bytes() : 0;
  }

  void mask_exit_code(int child, int code) override { kernel_.tasks.masked_exits[child] = code; }

  bool has_bound_udp_socket() const override { return system_.network.has_bound_udp_socket; }
  const std::set<std::uint16_t>& listened_ports() const override {
    return system_.network.listened_ports;
  }

  int last_writer() const override { return kernel_.last_writer; }

  std::optional<RunningProcess> find_process(int id) override {
    const Thread* thread = kernel_.tasks.find_thread(id);
    if (thread == nullptr || thread->has_exited) return std::nullopt;
    const std::filesystem::path folder = thread->tracee.path_of(AT_FDCWD);
    return RunningProcess{thread->process.program.name,
                          folder.lexically_relative(kernel_.options.files.working_folder),
                          thread->process.program.arguments, thread->process.parent};
  }

  bool is_syncing() const override {
    return std::ranges::any_of(kernel_.tasks.threads(),
                               [](const Thread& thread) { return thread.wait.is_syncing; });
  }

  bool is_idle(Duration span) const override {
    return kernel_.scheduler.is_idle(span) && !is_syncing();
  }

  // Links are resolved inside the sandbox, because an absolute one would otherwise lead to the
  // host.
  void write_file(const std::string& path, const std::string& contents) override {
    const Sandbox& sandbox = kernel_.sandbox;
    const std::filesystem::path target = system_.file_system.absolute_path(path);
    std::filesystem::path folder;
    for (const std::filesystem::path& name : target.parent_path()) {
      ::mkdirat(sandbox.open(folder, O_PATH).number(), name.c_str(), 0755);
      folder /= name;
    }
    const Descriptor file = sandbox.open(target, O_WRONLY | O_CREAT, 0644);
    checked(file.number(), ("write " + target.string()).c_str());
    changing_record(system_.file_system, file);
    write_host_file(reopening_path(file), contents);
  }

  std::optional<std::string> read_file(const std::string& path) const override {
    constexpr off_t kBytesMax = 64 << 20;
    const Descriptor file = kernel_.sandbox.open(system_.file_system.absolute_path(path), O_PATH);
    if (!file) return std::nullopt;
    const struct stat status = status_of(file);
    if (!S_ISREG(status.st_mode) || status.st_size > kBytesMax) return std::nullopt;
    std::string contents(static_cast<std::size_t>(status.st_size), '\0');
    std::ifstream(reopening_path(file), std::ios::binary).read(contents.data(), status.st_size);
    return contents;
  }

  std::optional<Duration> time_since_write(const std::string& path) override {
    const Descriptor file = kernel_.sandbox.open(system_.file_system.absolute_path(path), O_PATH);
    if (!file) return std::nullopt;
    const struct stat status = status_of(file);
    Metadata& metadata = system_.file_system.metadata;
    if (!metadata.has(status.st_dev, status.st_ino)) return std::nullopt;
    return kernel_.clock.wall() - duration_of(metadata.of(status).modified);
  }

  std::vector<ListedFile> list_folder(const std::string& path) const override {
    const Sandbox& sandbox = kernel_.sandbox;
    const std::filesystem::path absolute = system_.file_system.absolute_path(path);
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

  void clear_disk() override {
    sync_disk();
    kernel_.sandbox.clear_volumes();
  }

  std::uint64_t wipe_count() const override { return system_.file_system.wipe_count(); }

  void sync_disk() override {
    system_.file_system.journal.commit(system_.file_system.journal.begin_sync({}));
  }

  bool is_listening(std::uint16_t port) const override {
    return kernel_.node.transport().is_listening(port);
  }

  const std::set<std::string>& unsupported() const override { return kernel_.unsupported; }

  Diagnosis diagnose() const override { return loop_.diagnose(); }

  const std::set<Executable>& executables() const override { return kernel_.tasks.executables; }

  PauseSummary pauses() const override { return kernel_.pauses.summary(); }

  std::optional<CrashedThread> take_crash() override { return loop_.take_crash(); }

  std::vector<std::string> busy_loops() const override { return kernel_.busy_loops.descriptions(); }

  std::uint64_t system_calls() const override { return loop_.system_calls(); }

 private:
  System system_;
  GuestKernel& kernel_ = system_.kernel;
  RunLoop loop_{system_};
};

}  // namespace

Host& Host::create(Node& node, const HostOptions& options) {
  if (of(node) == nullptr)
    node.host() = std::shared_ptr<Host>(std::make_shared<TracedHost>(node, options));
  return *of(node);
}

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
