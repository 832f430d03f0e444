#include "sim/process/fs/owners.hpp"

#include <algorithm>

namespace ordeal::sim::process {
namespace {

// Returns the owners of an image's files by their inode numbers on the host.
const std::map<ino_t, Owner>& owners_by_inode(const FileLayout& files) {
  thread_local std::map<std::string, std::map<ino_t, Owner>> images;
  const auto [entry, is_new] = images.try_emplace(files.image);
  if (!is_new || !files.owners) return entry->second;
  for (const auto& [path, owner] : *files.owners) {
    struct stat status {};
    if (::lstat((files.image + path).c_str(), &status) == 0) entry->second[status.st_ino] = owner;
  }
  return entry->second;
}

}  // namespace

void adopt_volume_owners(FileSystem& file_system) {
  const FileLayout& files = file_system.kernel.options.files;
  if (!files.owners) return;
  for (const Volume& volume : files.volumes) {
    if (!volume.source.empty()) continue;
    for (auto next = files.owners->lower_bound(volume.path);
         next != files.owners->end() && next->first.starts_with(volume.path); ++next) {
      const Descriptor file = file_system.kernel.sandbox.open(next->first, O_PATH | O_NOFOLLOW);
      struct stat status {};
      if (::fstat(file.number(), &status) == 0)
        file_system.metadata.of(status).owner = next->second;
    }
  }
}

Owner owner_of(FileSystem& file_system, const struct stat& real) {
  if (!file_system.kernel.sandbox.has_image()) return {real.st_uid, real.st_gid};
  if (const std::optional<Owner>& owner = file_system.metadata.of(real).owner) return *owner;
  const std::map<ino_t, Owner>& owners = owners_by_inode(file_system.kernel.options.files);
  const auto found = owners.find(file_system.kernel.sandbox.inode_in_image(real));
  return found != owners.end() ? found->second : Owner();
}

bool change_owner(FileSystem& file_system, const Credentials& caller, const struct stat& real,
                  Owner wanted) {
  const Owner old = owner_of(file_system, real);
  if (wanted.first == kKeepId) wanted.first = old.first;
  if (wanted.second == kKeepId) wanted.second = old.second;
  const bool is_own_group = wanted.second == old.second || wanted.second == caller.groups[1] ||
                            std::ranges::contains(caller.supplementary_groups, wanted.second);
  const bool is_own_file = old.first == caller.users[1] && wanted.first == old.first;
  if (!caller.is_privileged() && !(is_own_file && is_own_group)) return false;
  file_system.metadata.of(real).owner = wanted;
  return true;
}

}  // namespace ordeal::sim::process
