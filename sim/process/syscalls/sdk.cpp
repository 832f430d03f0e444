// Implements sdk.hpp, and handles the system calls of libvoidstar.S.

#include "sim/process/syscalls/sdk.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/process/platform/sandbox_root.hpp"
#include "sim/process/syscalls/nested_calls.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::string_view kSdkLibraryName = "/usr/lib/libvoidstar.so";
constexpr std::size_t kRecordBytesMax = 16 << 20;

// CMake assembles libvoidstar.S.
constexpr unsigned char kSdkLibraryBytes[] = {
#include "sim/process/libvoidstar.inc"
};

std::string process_text(const Thread& thread) {
  return "process " + std::to_string(thread.process.id) + " (" + name_of_thread(thread) + ')';
}

void report_record(GuestKernel& kernel, std::shared_ptr<Job> job, std::string writer,
                   std::string text) {
  kernel.scheduler.defer(
      [&kernel, job = std::move(job), writer = std::move(writer), text = std::move(text)] {
        if (!job->is_abandoned) kernel.options.on_record(writer, text);
      });
}

Result sys_sdk_record(Call& call, Buffer record, std::size_t size) {
  if (!call.kernel.options.on_record) return -ENOSYS;
  std::string text(std::min(size, kRecordBytesMax), '\0');  // A longer record is then malformed.
  record.read(text.data(), text.size());
  report_record(call.kernel, call.process.job, process_text(call.thread), std::move(text));
  return 0;
}

Result sys_sdk_random(Call& call, Pointer<std::uint64_t> out) {
  out.put(call.kernel.node.draw_below(kSdkRandom, UINT64_MAX));
  return 0;
}

Result sys_sdk_stop_faults(Call& call, Path seconds) {
  FaultsStopped event;
  if (!seconds || !parse_duration(seconds.text() + 's', event.length))
    return call.refuse("$ANTITHESIS_STOP_FAULTS without a number of seconds", EINVAL);
  call.kernel.scheduler.defer([&node = call.kernel.node, event] { node.emit(event); });
  return 0;
}

constexpr CallSpec kSdkCalls[] = {handled<sys_sdk_record>(509), handled<sys_sdk_random>(510),
                                  handled<sys_sdk_stop_faults>(511)};

}  // namespace

std::span<const CallSpec> sdk_calls() { return kSdkCalls; }

void install_sdk(const Sandbox& sandbox) {
  const std::string path = sandbox.outside_path(kSdkLibrary);
  write_host_file(path, {std::begin(kSdkLibraryBytes), std::end(kSdkLibraryBytes)});
  ::chmod(path.c_str(), 0755);
  std::filesystem::create_directory(sandbox.outside_path(kSdkFolder));
}

std::optional<Result> redirect_to_sdk_library(Call& call, const CallSpec& spec) {
  constexpr long kCalls[] = {SYS_access, SYS_faccessat, SYS_faccessat2, SYS_lstat, SYS_newfstatat,
                             SYS_open,   SYS_openat,    SYS_readlink,   SYS_stat,  SYS_statx};
  constexpr Address kNewPath = kScratchAddress + kPageBytes - 64;
  if (!call.kernel.options.on_record || !std::ranges::contains(kCalls, spec.number)) return {};
  std::array<std::uint64_t, 6> arguments = call.tracee.arguments();
  std::uint64_t& path = arguments[spec.parameters[0] == ParameterKind::path ? 0 : 1];
  if (path == 0 || call.tracee.read_string(path) != kSdkLibraryName) return {};
  call.tracee.write(path = kNewPath, std::string(kSdkLibrary) + '\0');
  return invoke_with(call, spec.number, arguments);
}

bool is_record_file(const System& system, const std::string& path) {
  return system.kernel.options.on_record &&
         (path == "/dev/antithesis/sdk.jsonl" || path == kLocalOutput);
}

RecordFile::~RecordFile() { report(std::move(line_)); }

Result RecordFile::write_at(std::string_view bytes, std::optional<off_t> /*offset*/) {
  const Result count = std::ssize(bytes);
  writer_ = process_text(*kernel().scheduler.caller);
  job_ = kernel().scheduler.caller->process.job;
  for (std::size_t end = 0; (end = bytes.find('\n')) != std::string_view::npos;) {
    report(std::exchange(line_, {}).append(bytes.substr(0, end)));
    bytes.remove_prefix(end + 1);
  }
  line_ += bytes;
  if (line_.size() > kRecordBytesMax) report(std::exchange(line_, {}));
  return count;
}

void RecordFile::report(std::string line) {
  if (line.find_first_not_of(" \t\r") == std::string::npos) return;
  report_record(kernel(), job_, writer_, std::move(line));
}

}  // namespace ordeal::sim::process
