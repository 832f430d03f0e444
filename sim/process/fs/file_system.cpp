#include "sim/process/fs/file_system.hpp"

#include <filesystem>

#include "sim/process/fs/owners.hpp"
#include "sim/process/kernel/lifecycle.hpp"

namespace ordeal::sim::process {

FileSystem::FileSystem(GuestKernel& own_kernel)
    : kernel(own_kernel), journal(kernel.node, kernel.sandbox, metadata) {
  metadata.proc_device = status_of(kernel.sandbox.open("/proc", O_PATH)).st_dev;
  adopt_volume_owners(*this);
}

void FileSystem::report_disk_errors() {
  const std::uint64_t errors = kernel.node.disk().failed_writes();
  if (std::exchange(reported_errors_, errors) == errors) return;
  for (const std::shared_ptr<Job>& job : kernel.tasks.jobs()) {
    if (!job->command.on_disk_error) continue;
    kernel.scheduler.defer([job] {
      if (!job->is_abandoned) job->command.on_disk_error();
    });
  }
}

std::string FileSystem::absolute_path(const std::string& path) const {
  return std::filesystem::path(kernel.options.files.working_folder) / path;
}

// A killed process leaves the page cache intact, so its unsynced writes are still at risk later.
void FileSystem::crash(UnsyncedWrites rule) {
  kill_all(kernel);
  journal.review_mappings({});
  if (!kernel.node.disk().is_power_cut(rule)) return;
  journal.power_cut(rule);
  if (rule == UnsyncedWrites::wipe) ++wipe_count_;
  if (rule == UnsyncedWrites::wipe && !kernel.sandbox.clear_volumes())
    kernel.report_unsupported(
        "wiping an image or the project (only the other volumes were emptied)");
  kernel.sandbox.clear_scratch_space();
  kernel.boot_id.clear();
}

std::uint64_t FileSystem::durable_size(const std::string& name) const {
  return std::filesystem::file_size(kernel.sandbox.path_on_disk(name));
}

void FileSystem::flip(const std::string& name, std::uint64_t bit) {
  const auto inode = journal.find(kernel.sandbox.path_on_disk(name));
  const auto offset = static_cast<off_t>(bit / 8);
  const char flipped = static_cast<char>(read_range(inode->file, offset, 1).at(0) ^ 1 << bit % 8);
  checked(::pwrite(inode->open_for_writing().number(), &flipped, 1, offset),
          "flip a bit of a node's file");
  if (inode->copy) inode->copy->flip(bit);
  damaged_files.try_emplace(name);
}

std::uint64_t FileSystem::read_count(const std::string& name) const {
  const auto found = damaged_files.find(name);
  return found == damaged_files.end() ? 0 : found->second;
}

}  // namespace ordeal::sim::process
