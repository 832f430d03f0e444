#pragma once
// Defines the base class of open files that the simulator emulates or observes. The real kernel
// still allocates descriptor numbers: an idle Unix socket holds the number of each emulated file.

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>

#include <cstdint>
#include <deque>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/failure.hpp"
#include "sim/process/kernel/guest_kernel.hpp"

namespace ordeal::sim::process {

class Epoll;
class File;

/// A descriptor in transit over a Unix socket.
struct PassedFile {
  std::shared_ptr<Descriptor> real;  ///< The tracer's descriptor for the open file description.
  std::shared_ptr<File> file;        ///< Null if only the kernel knows it.
};
using PassedFiles = std::vector<PassedFile>;

/// Adds POLLRDNORM and POLLWRNORM to `events` if they hold POLLIN and POLLOUT.
constexpr std::uint32_t with_aliases(std::uint32_t events) {
  return events | (events & POLLIN ? POLLRDNORM : 0U) | (events & POLLOUT ? POLLWRNORM : 0U);
}

/// An open file description. It is closed when the last pointer to it is destroyed. No method
/// blocks: -EAGAIN means that the caller may wait for changed() and try again.
class File {
 public:
  explicit File(GuestKernel& kernel) : kernel_(kernel) {}
  File(const File&) = delete;
  File& operator=(const File&) = delete;
  virtual ~File();

  /// Returns the events of poll(2) that `thread` would see now.
  virtual std::uint32_t poll(Thread& /*thread*/) { return POLLIN | POLLOUT; }
  /// Stores up to `limit` bytes in `out` and returns their number, or a negative error number. A
  /// datagram returns its full length. With `peek`, the bytes stay in the file.
  virtual Result read(std::string& /*out*/, std::size_t /*limit*/, bool /*peek*/) {
    return -EINVAL;
  }
  /// Returns the number of bytes accepted, or a negative error number.
  virtual Result write(std::string_view /*bytes*/) { return -EINVAL; }
  /// Returns the descriptors that arrived with the last read(), and forgets them.
  virtual PassedFiles take_passed_files() { return {}; }
  /// Returns the result of the FIONREAD request.
  virtual std::size_t readable_bytes() const { return 0; }
  /// Returns the type bits of stat(2), or 0 if the descriptor is real and the kernel knows best.
  virtual mode_t type() const { return S_IFIFO; }
  /// Returns true if the file has no position.
  bool is_stream() const { return type() == S_IFIFO || type() == S_IFSOCK; }
  /// Returns true if pread(2) is valid, but the kernel must not answer it.
  virtual bool has_simulated_contents() const { return false; }
  /// Called when a signal has been sent to a process that has this file open.
  virtual void on_signal() {}

  /// Wakes the threads and epoll instances that wait for one of `events`.
  void changed(std::uint32_t events);
  /// Makes the next changed() call `action`, which must not close any file.
  void on_next_change(std::function<void()> action) { actions_.push_back(std::move(action)); }

  int flags = O_RDWR;          ///< As returned by F_GETFL.
  Duration receive_timeout{};  ///< SO_RCVTIMEO; zero for none.
  Duration send_timeout{};     ///< SO_SNDTIMEO; zero for none.
  /// Receives SIGIO if `flags` holds O_ASYNC; see send_sigio().
  f_owner_ex sigio_owner{F_OWNER_PID, 0};
  /// A write or a handshake could not complete. Only then does a socket send SIGIO for POLLOUT.
  bool awaits_output = false;

 protected:
  GuestKernel& kernel() const { return kernel_; }

 private:
  friend class Epoll;

  std::uint64_t epoll_key_ = 0;  // Unique within the host; assigned by the first epoll_ctl(2).
  GuestKernel& kernel_;
  std::vector<Epoll*> watchers_;
  std::vector<std::function<void()>> actions_;
};

/// An instance of epoll(7). Like the kernel's, it queues a file when an event occurs and polls it
/// when events are collected, which yields both level-triggered and edge-triggered behavior.
class Epoll final : public File {
 public:
  struct Event {
    std::uint32_t events;
    std::uint64_t user_value;
  };

  using File::File;
  ~Epoll() override;

  /// Implements epoll_ctl(2) for `file`, which is open as `descriptor`.
  Result control(Thread& thread, int operation, int descriptor, File& file, Event event);
  /// Removes and returns up to `limit` events.
  std::vector<Event> collect(Thread& thread, std::size_t limit);
  std::uint32_t poll(Thread& thread) override;

  // For File
  void on_change(const File& file, std::uint32_t events);
  void on_close(const File& file);

 private:
  struct Interest {
    File* file;
    Event event = {};  // No events once a one-shot interest has fired.
    std::optional<std::list<Interest*>::iterator> position = {};  // In `ready_`, if it is queued.
  };

  void enqueue(Interest& interest);
  void dequeue(Interest& interest);
  bool is_watched_by(const File& file) const;

  std::map<std::uint64_t, std::map<int, Interest>> interests_;  // By epoll key and descriptor.
  std::list<Interest*> ready_;
};

}  // namespace ordeal::sim::process
