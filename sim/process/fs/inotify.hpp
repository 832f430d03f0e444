#pragma once
// Emulates inotify(7). The events come from file_events.hpp. The real kernel's would include the
// tracer's accesses, and it limits the instances of all simulations of a user together.

#include <deque>
#include <map>
#include <string>

#include "sim/process/fs/file_system.hpp"
#include "sim/process/kernel/file.hpp"

namespace ordeal::sim::process {

class Inotify final : public File {
 public:
  struct Event {
    std::uint32_t mask;
    std::string name = {};  ///< Empty if the event concerns the watched file itself.
    std::uint32_t cookie = 0;
    bool is_unlinked = false;  ///< The name no longer exists; see IN_EXCL_UNLINK.
  };

  explicit Inotify(FileSystem& file_system);
  ~Inotify() override;

  /// These two return what inotify_add_watch(2) and inotify_rm_watch(2) do.
  Result add_watch(const FileRecord& file, dev_t device, std::uint32_t mask);
  Result remove_watch(int id);
  /// Returns the lines of proc_pid_fdinfo(5) that list the watches.
  std::string watches_text() const;
  /// Queues the event if a watch of `file` asks for it. IN_DELETE_SELF removes the watch.
  void notice(const FileRecord& file, const Event& event);

  std::uint32_t poll(Thread&) override { return queue_.empty() ? 0 : POLLIN; }
  Result read(std::string& out, std::size_t limit, bool peek) override;
  Result write(std::string_view) override { return -EBADF; }
  std::size_t readable_bytes() const override;

 private:
  struct Watch {
    int id;
    std::uint32_t mask;
    dev_t device;  // As programs see it.
  };

  void enqueue(int id, const Event& event);

  FileSystem& file_system_;
  std::map<ino_t, Watch> watches_;  // By FileRecord::number.
  int last_id_ = 0;
  std::deque<std::string> queue_;  // Each is a `struct inotify_event`.
};

}  // namespace ordeal::sim::process
