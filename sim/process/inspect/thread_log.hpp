#pragma once
// Writes the entries of call_log() for one thread. The Tracee reports the entry of every call, and
// the exit of those that the kernel executes, at stops that the scheduler never sees. The scheduler
// reports the results of handlers.

#include <optional>
#include <string>

#include "sim/process/inspect/call_text.hpp"
#include "sim/process/system/system.hpp"

namespace ordeal::sim::process {

class ThreadLog final : public ThreadObserver {
 public:
  /// Gives a new thread its log, if call_log() is set.
  static void attach(Node& node, Thread& thread);

  ThreadLog(Node& node, const Thread& thread) : node_(node), thread_(thread) {}
  ThreadLog(const ThreadLog&) = delete;
  ThreadLog& operator=(const ThreadLog&) = delete;
  /// Logs a call that has not returned, such as exit(2).
  ~ThreadLog() override { abandon_call(); }

  void on_entry(const CallRequest& request) override;
  void on_handled(Result result) override;
  void on_exit(Result result) override;
  void on_signal(int signal) override;
  void on_pause(Duration length, const std::string& location) override;

 private:
  struct OpenCall {
    CallRequest request;
    std::string text;  // As of the entry, because execve(2) replaces the memory.
    bool has_blocked = false;
  };

  void identify();
  void abandon_call();
  void end_call(const std::string& result);
  void write(std::string text) const;

  Node& node_;
  const Thread& thread_;
  pid_t id_ = 0;  // This and the name are as of the last entry, signal or pause.
  std::string name_;
  std::optional<OpenCall> call_;
};

}  // namespace ordeal::sim::process
