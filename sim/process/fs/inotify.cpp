#include "sim/process/fs/inotify.hpp"

#include <sys/inotify.h>
#include <sys/sysmacros.h>

#include <algorithm>

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kQueuedEventsMax = 16384;  // fs.inotify.max_queued_events

}  // namespace

Inotify::Inotify(FileSystem& file_system) : File(file_system.kernel), file_system_(file_system) {
  flags = O_RDONLY;
  file_system.inotify_instances.push_back(this);
}

Inotify::~Inotify() {
  const std::size_t erased = std::erase(file_system_.inotify_instances, this);
  require(erased == 1, "an inotify instance must be listed once");
}

Result Inotify::add_watch(const FileRecord& file, dev_t device, std::uint32_t mask) {
  const auto [entry, is_new] = watches_.try_emplace(file.number, Watch{last_id_ + 1, 0, device});
  if (is_new) ++last_id_;
  if (!is_new && (mask & IN_MASK_CREATE) != 0) return -EEXIST;
  Watch& watch = entry->second;
  watch.mask = (mask & IN_MASK_ADD) != 0 ? watch.mask | mask : mask;
  return watch.id;
}

Result Inotify::remove_watch(int id) {
  if (std::erase_if(watches_, [id](const auto& entry) { return entry.second.id == id; }) == 0)
    return -EINVAL;
  enqueue(id, {IN_IGNORED});
  return 0;
}

std::string Inotify::watches_text() const {
  constexpr std::uint32_t kShown = IN_ALL_EVENTS | IN_EXCL_UNLINK | IN_ONESHOT;
  std::string text;
  for (const auto& [inode, watch] : watches_) {
    char line[128];
    std::snprintf(line, sizeof line, "inotify wd:%x ino:%lx sdev:%x mask:%x ignored_mask:0\n",
                  static_cast<unsigned>(watch.id), inode,
                  major(watch.device) << 20 | minor(watch.device), watch.mask & kShown);
    text += line;
  }
  return text;
}

void Inotify::notice(const FileRecord& file, const Event& event) {
  const auto found = watches_.find(file.number);
  if (found == watches_.end()) return;
  const Watch watch = found->second;
  const bool is_wanted = (watch.mask & event.mask & IN_ALL_EVENTS) != 0 &&
                         !(event.is_unlinked && (watch.mask & IN_EXCL_UNLINK) != 0);
  if (is_wanted) enqueue(watch.id, event);
  if (event.mask == IN_DELETE_SELF || (is_wanted && (watch.mask & IN_ONESHOT) != 0))
    remove_watch(watch.id);
}

// An event that equals the last unread one is merged with it.
void Inotify::enqueue(int id, const Event& event) {
  const auto encode = [](int watch, const Event& each) {
    constexpr std::size_t kUnit = sizeof(inotify_event);
    std::string name = each.name;
    if (!name.empty()) name.resize((name.size() / kUnit + 1) * kUnit);
    return bytes_of(watch) + bytes_of(each.mask) + bytes_of(each.cookie) +
           bytes_of(static_cast<std::uint32_t>(name.size())) + name;
  };
  std::string bytes =
      queue_.size() < kQueuedEventsMax ? encode(id, event) : encode(-1, {IN_Q_OVERFLOW});
  if (!queue_.empty() && queue_.back() == bytes) return;
  queue_.push_back(std::move(bytes));
  changed(POLLIN);
}

Result Inotify::read(std::string& out, std::size_t limit, bool /*peek*/) {
  if (queue_.empty()) return -EAGAIN;
  for (; !queue_.empty() && out.size() + queue_.front().size() <= limit; queue_.pop_front())
    out += queue_.front();
  return out.empty() ? -EINVAL : std::ssize(out);
}

std::size_t Inotify::readable_bytes() const {
  std::size_t total = 0;
  for (const std::string& event : queue_) total += event.size();
  return total;
}

}  // namespace ordeal::sim::process
