#include "sim/process/procfs/procfs_file.hpp"

#include <dirent.h>

namespace ordeal::sim::process::procfs {

Result GeneratedFile::read(std::string& out, std::size_t limit, bool peek) {
  const Result count = read_at(out, limit, position());
  if (count > 0 && !peek) ::lseek(shared_.number(), count, SEEK_CUR);
  return count;
}

Result GeneratedFile::read_at(std::string& out, std::size_t limit, std::size_t offset) {
  if (location.kind == Kind::folder) return -EISDIR;
  if (offset == 0 || !text_) text_ = generate(system_, location);
  if (!text_) return -ESRCH;
  out = text_->substr(std::min(offset, text_->size()), limit);
  return std::ssize(out);
}

Result GeneratedFile::write(std::string_view bytes) {
  constexpr std::size_t kSettingBytesMax = 15;  // The limit of a thread's name.
  if ((flags & O_ACCMODE) == O_RDONLY) return -EBADF;
  Thread* thread = system_.kernel.tasks.find_thread(location.task());
  if (thread == nullptr) return -ESRCH;
  thread->proc_settings[location.key] =
      bytes.substr(0, std::min(bytes.find('\n'), kSettingBytesMax));
  return std::ssize(bytes);
}

Result GeneratedFile::read_entries(Buffer out, std::size_t limit, bool is_64) {
  std::size_t index = position();
  if (index == 0 || entries_.empty()) entries_ = list(system_, location);
  std::string records;
  for (; index < entries_.size(); ++index) {
    const auto& [name, kind] = entries_[index];
    const int type = kind == Kind::folder ? DT_DIR : kind == Kind::link ? DT_LNK : DT_REG;
    const std::string record = encode_entry(name, type, inode_of(location.path + '/' + name),
                                            static_cast<off_t>(index + 1), is_64);
    if (records.size() + record.size() > limit) break;
    records += record;
  }
  if (records.empty() && index < entries_.size()) return -EINVAL;
  out.write(records);
  ::lseek(shared_.number(), static_cast<off_t>(index), SEEK_SET);
  return std::ssize(records);
}

std::size_t GeneratedFile::position() const {
  return static_cast<std::size_t>(::lseek(shared_.number(), 0, SEEK_CUR));
}

}  // namespace ordeal::sim::process::procfs
