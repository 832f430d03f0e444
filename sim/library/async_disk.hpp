#pragma once
// Defines AsyncDisk, which offers a node's disk to a library that expects completion callbacks. It
// models one I/O thread next to an event loop: requests execute one after another while the loop
// goes on handling messages and timers.

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "sim/library/event_loop.hpp"

namespace ordeal::sim {

/// A queue of disk requests. No method blocks. Callbacks run as handlers of the loop, in the order
/// of the requests and never before the call returns. A crash discards the outstanding requests.
/// REQUIRES: the object is a member of the program.
class AsyncDisk {
 public:
  explicit AsyncDisk(EventLoop& loop) : loop_(loop), disk_(loop.node().disk()) {}

  /// Runs `work` after all earlier requests, and then posts `done`, if given. `work` may use any
  /// method of Disk and may block. It runs outside the loop, so it must not call the library.
  void submit(Task work, Task done = {}) {
    requests_.push_back({std::move(work), std::move(done)});
    if (requests_.size() == 1) loop_.node().spawn("disk requests", [this] { drain(); });
  }

  /// Requests Disk::write(). The bytes are not durable until a later sync() has completed.
  void write(std::string file, std::uint64_t offset, std::string bytes, Task done = {}) {
    submit([=, this] { disk_.write(file, offset, bytes); }, std::move(done));
  }
  /// Requests Disk::append(). The bytes are not durable until a later sync() has completed.
  void append(std::string file, std::string bytes, Task done = {}) {
    submit([=, this] { disk_.append(file, bytes); }, std::move(done));
  }
  /// Requests Disk::read(), and passes the bytes to `done`.
  void read(std::string file, std::uint64_t offset, std::uint64_t length,
            std::function<void(std::string bytes)> done) {
    submit_with_result([=, this] { return disk_.read(file, offset, length); }, std::move(done));
  }
  /// Requests Disk::try_sync(). `done` receives false if a fault made the sync fail.
  void sync(std::string file, std::function<void(bool is_durable)> done) {
    submit_with_result([=, this] { return disk_.try_sync(file); }, std::move(done));
  }

 private:
  struct Request {
    Task work;
    Task done;
  };

  template <class Work, class Result>
  void submit_with_result(Work work, std::function<void(Result)> done) {
    const auto result = std::make_shared<Result>();
    submit([result, work = std::move(work)] { *result = work(); },
           [result, done = std::move(done)] { done(std::move(*result)); });
  }

  void drain() {
    for (; !requests_.empty(); requests_.pop_front()) {
      Request& request = requests_.front();
      request.work();
      if (request.done) loop_.post(std::move(request.done));
    }
  }

  EventLoop& loop_;
  Disk& disk_;
  std::deque<Request> requests_;  // The first request is executing.
};

}  // namespace ordeal::sim
