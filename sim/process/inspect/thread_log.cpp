#include "sim/process/inspect/thread_log.hpp"

#include "sim/process/call_log.hpp"

namespace ordeal::sim::process {

void ThreadLog::attach(Node& node, Thread& thread) {
  if (call_log()) thread.tracee.log = std::make_shared<ThreadLog>(node, thread);
}

void ThreadLog::on_entry(const CallRequest& request) {
  abandon_call();
  identify();
  call_ = OpenCall{request, call_text(thread_, request)};
}

void ThreadLog::on_handled(Result result) {
  if (!call_) on_entry(pending_call(thread_));  // The thread was single-stepped into the call.
  if (result == kNative) return;
  if (result == kBlock) {
    if (!std::exchange(call_->has_blocked, true)) write(call_->text + " <blocked>");
  } else if (result != kAnswered) {
    on_exit(result);
  } else {  // The call has executed a program, or Tracee::restart_call() has withdrawn it.
    end_call(static_cast<long>(thread_.tracee.call_number()) >= 0 ? "0" : "? (to be restarted)");
  }
}

void ThreadLog::on_exit(Result result) {
  if (!call_) return;
  if (fills_buffer(call_->request.number)) call_->text = call_text(thread_, call_->request, result);
  end_call(result_text(result));
}

void ThreadLog::on_signal(int signal) {
  identify();
  write("--- " + signal_name(signal) + " ---");
}

void ThreadLog::on_pause(Duration length, const std::string& location) {
  identify();
  write("--- paused for " + duration_text(length) + ' ' + location + " ---");
}

void ThreadLog::identify() {
  id_ = thread_.id;
  name_ = name_of_thread(thread_);
}

void ThreadLog::abandon_call() {
  if (call_ && !call_->has_blocked) end_call("?");
}

void ThreadLog::end_call(const std::string& result) {
  write((call_->has_blocked ? "<resumed> " : "") + call_->text + " = " + result);
  call_.reset();
}

void ThreadLog::write(std::string text) const {
  if (call_log()) call_log()({node_.kernel().now(), node_.name(), id_, name_, std::move(text)});
}

}  // namespace ordeal::sim::process
