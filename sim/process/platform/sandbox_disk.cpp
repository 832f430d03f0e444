// Implements the part of Sandbox that relates files to the disk, the scratch space and the host.

#include <fcntl.h>

#include <algorithm>
#include <filesystem>

#include "sim/process/platform/sandbox.hpp"
#include "sim/process/platform/sandbox_root.hpp"
#include "sim/process/platform/volumes.hpp"

namespace ordeal::sim::process {
namespace {

namespace fs = std::filesystem;

// The file systems outside of the disk, with the device numbers that programs see.
constexpr std::pair<const char*, dev_t> kOwnFileSystems[] = {
    {"/sys", kRootDevice}, {"/proc", kProcDevice}, {"/dev", 3},    {"/run", 4},
    {"/tmp", 5},           {"/var/log", 6},        {"/var/tmp", 7}};
constexpr dev_t kSharedVolumeDevice = 8;
// An overlay marks the files of its lower layer in the bits of the inode number above these.
constexpr int kHostInodeBits = 56;

bool is_spare(const fs::path& file) { return file.parent_path().filename() == kSpareFolder; }

// Removes the entries of `folder` that are on `device`, which leaves mounts and their parents.
void clear_folder(const Sandbox& sandbox, const std::string& folder, dev_t device) {
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(folder, ignored)) {
    if (link_status(entry.path()).st_dev == device && entry.path().filename() != kSpareFolder)
      sandbox.remove_tree(entry.path());
  }
}

}  // namespace

struct stat link_status(const std::string& path) {
  struct stat status {};
  ::lstat(path.c_str(), &status);
  return status;
}

void Sandbox::remove_tree(const std::string& path) const {
  const struct stat status = link_status(path);
  if (S_ISDIR(status.st_mode)) {
    ::chmod(path.c_str(), status.st_mode | S_IRWXU);
    clear_folder(*this, path, status.st_dev);
  }
  std::error_code ignored;
  const auto spare = spared_folders.find({status.st_dev, status.st_ino});
  if (spare != spared_folders.end() && fs::is_empty(path, ignored)) {
    fs::rename(path, spare->second, ignored);
  } else {
    fs::remove(path, ignored);
  }
}

void Sandbox::find_devices() {
  const std::string disk =
      "/proc/" + std::to_string(init_) + "/fd/" + std::to_string(kDiskDescriptor);
  devices_.emplace(link_status(disk + "/.").st_dev, kDataDevice);
  if (struct statx status{}; ::statx(AT_FDCWD, disk.c_str(), 0, STATX_BTIME, &status) == 0)
    created_ = {status.stx_btime.tv_sec, status.stx_btime.tv_nsec};
  if (has_image()) {
    devices_.emplace(image_device_ = status_of(root_).st_dev, kDataDevice);
    disk_parts_.push_back({"", files_.image, disk + kImageStore, {}, image_device_});
  }
  for (std::size_t i = 0; i < files_.volumes.size(); ++i) {
    const Volume& volume = files_.volumes[i];
    Descriptor mounted = open(volume.path, O_PATH);
    if (!mounted || (volume.is_read_only && !volume.source.empty())) continue;
    devices_.emplace(status_of(mounted).st_dev,
                     volume.shared ? kSharedVolumeDevice + i : kDataDevice);
    if (volume.shared) continue;
    disk_parts_.push_back({path_of(mounted), volume.source, disk + volume_store(i)});
    disk_parts_.back().device = status_of(mounted).st_dev;
    disk_parts_.back().mount = std::move(mounted);
  }
  for (const auto& [folder, number] : kOwnFileSystems) {
    const struct stat status = link_status(outside_path(folder));
    const bool is_volume = std::ranges::contains(files_.volumes, folder, &Volume::path);
    if (S_ISDIR(status.st_mode) && !is_volume) devices_.emplace(status.st_dev, number);
  }
}

dev_t Sandbox::device_number(dev_t device) const {
  const auto found = devices_.find(device);
  return found != devices_.end() ? found->second : kRootDevice;
}

void Sandbox::clear_scratch_space() const {
  const auto clear = [this](const char* folder) {
    const struct stat status = link_status(outside_path(folder));
    const bool is_volume = std::ranges::contains(files_.volumes, folder, &Volume::path);
    if (S_ISDIR(status.st_mode) && !is_volume)
      clear_folder(*this, outside_path(folder), status.st_dev);
  };
  clear("/dev/shm");
  if (has_image()) return;
  std::ranges::for_each(kScratchMounts, clear);
  create_boot_folders(outside_path(""), boot_folders_);
}

std::string Sandbox::restored_path(FileId file, const std::string& path) const {
  const auto spared = spared_files.find(file);
  if (spared == spared_files.end() || !path.ends_with(" (deleted)")) return path;
  if (link_status(outside_path(spared->second)).st_ino == file.second) return spared->second;
  std::error_code ignored;
  for (const auto& entry : fs::recursive_directory_iterator(outside_path(kDataFolder), ignored)) {
    const struct stat status = link_status(entry.path());
    if (FileId(status.st_dev, status.st_ino) == file && !is_spare(entry.path()))
      return entry.path().string().substr(outside_path("").size());
  }
  return path;
}

std::optional<std::string> Sandbox::name_on_disk(const std::string& path) const {
  if (!path.starts_with('/')) return std::nullopt;
  const std::string folder = path.substr(0, path.rfind('/') + 1);
  if (!is_data_device(link_status(outside_path(folder)).st_dev)) return std::nullopt;
  return without_data_folder(path);
}

std::string Sandbox::path_on_disk(const std::string& name) const {
  return outside_path(fs::path(kDataFolder) / name);
}

void Sandbox::visit_stored(
    const std::function<void(const std::string& path, const struct stat& real)>& visit) const {
  for (const DiskPart& part : disk_parts_) {
    std::error_code ignored;
    for (const auto& entry : fs::recursive_directory_iterator(
             part.store, fs::directory_options::skip_permission_denied, ignored)) {
      if (is_spare(entry.path()) || entry.path().filename() == kSpareFolder) continue;
      const std::string path = part.path + entry.path().string().substr(part.store.size());
      const struct stat status = link_status(outside_path(path));  // A volume may cover it.
      if (status.st_mode != 0 && is_data_device(status.st_dev)) visit(path, status);
    }
  }
}

std::vector<std::string> Sandbox::stored_files() const {
  std::set<std::string> names;
  visit_stored([&](const std::string& path, const struct stat& real) {
    if (S_ISREG(real.st_mode) && real.st_size != 0) names.insert(*name_on_disk(path));
  });
  return {names.begin(), names.end()};
}

std::uint64_t Sandbox::stored_bytes() const {
  std::set<FileId> seen;
  std::uint64_t total = 0;
  visit_stored([&](const std::string&, const struct stat& real) {
    if (seen.emplace(real.st_dev, real.st_ino).second)
      total += static_cast<std::uint64_t>(real.st_blocks) * S_BLKSIZE;
  });
  return total;
}

bool Sandbox::clear_volumes() const {
  for (const DiskPart& part : disk_parts_) {
    if (part.source.empty()) clear_folder(*this, reopening_path(part.mount), part.device);
  }
  return std::ranges::all_of(disk_parts_, &std::string::empty, &DiskPart::source);
}

bool Sandbox::is_from_host(const struct stat& real) const {
  return is_host_device(real.st_dev) || real.st_ino >> kHostInodeBits != 0;
}

bool Sandbox::is_project_device(dev_t device) const {
  const auto part = std::ranges::find(disk_parts_, device, &DiskPart::device);
  return part != disk_parts_.end() && !part->path.empty() && !part->source.empty();
}

bool Sandbox::is_created_after(const timespec& time) const {
  return std::pair(time.tv_sec, time.tv_nsec) < std::pair(created_.tv_sec, created_.tv_nsec);
}

// Several overlays may have the same lower layer, and so the same inode numbers.
ino_t Sandbox::file_id(const struct stat& real) const {
  constexpr int kPartShift = 48;
  if (real.st_ino >> kHostInodeBits == 0) return real.st_ino;
  const auto part = std::ranges::find(disk_parts_, real.st_dev, &DiskPart::device);
  return real.st_ino ^ (static_cast<ino_t>(part - disk_parts_.begin()) << kPartShift);
}

ino_t Sandbox::inode_in_image(const struct stat& real) const {
  const bool is_of_image = real.st_dev == image_device_ && is_from_host(real);
  return is_of_image ? real.st_ino & ((ino_t{1} << kHostInodeBits) - 1) : 0;
}

// A copy has a later time of change than its original.
std::optional<std::string> Sandbox::original_of(const std::string& path,
                                                const struct stat& real) const {
  if (is_host_device(real.st_dev)) return outside_path(path);
  for (const DiskPart& part : disk_parts_) {
    if (part.source.empty() || !path.starts_with(part.path + '/')) continue;
    const std::string original = part.source + path.substr(part.path.size());
    const struct stat status = link_status(original);
    if (is_from_host(real) && status.st_ctim.tv_sec == real.st_ctim.tv_sec &&
        status.st_ctim.tv_nsec == real.st_ctim.tv_nsec && status.st_size == real.st_size)
      return original;
  }
  return std::nullopt;
}

}  // namespace ordeal::sim::process
