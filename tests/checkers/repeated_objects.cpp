#include "tests/checkers/repeated_objects.hpp"

#include <algorithm>
#include <deque>
#include <string>
#include <vector>

namespace ordeal::checkers::testing {
namespace {

class Objects {
 public:
  Objects(const RepeatedWorkload& workload, Splitmix& rng)
      : workload_(workload),
        model_(workload.model),
        rng_(rng),
        stale_by_(std::clamp<std::size_t>(workload.operations / 6, 2, 60)) {}

  History run() {
    std::vector<Client> clients(workload_.clients);
    std::int64_t next_name = 0;
    for (Client& client : clients) client.name = next_name++;
    while (true) {
      Client& client = clients[rng_.below(clients.size())];
      const Value process = Value::integer(client.name);
      const Operation* open = builder_.open_operation(process);
      if (open == nullptr) {
        if (invoked_++ == workload_.operations) return builder_.finish();
        Invocation requested = next_invocation(client);
        requested.process = process;
        builder_.invoke(requested);
        client.is_done = false;
        client.is_doubtful = rng_.chance(workload_.doubt_percent);
        continue;
      }
      if (!client.is_done) {
        const bool happens = !client.is_doubtful || rng_.chance(50);
        client.response = happens ? perform(*open, client) : CompletionEvent{};
        client.is_done = true;
        if (rng_.chance(70)) continue;
      }
      CompletionEvent end = client.response;
      end.process = process;
      if (client.is_doubtful) {
        end.completion = Completion::info;
        end.output = Value::nil();
      }
      builder_.complete(end);
      if (client.is_doubtful) client = {.name = next_name++};
    }
  }

 private:
  struct Client {
    std::int64_t name = 0;
    bool is_done = false;
    bool is_doubtful = false;
    bool holds = false;
    CompletionEvent response = {};
  };

  Value any() { return Value::integer(static_cast<std::int64_t>(rng_.below(workload_.values))); }

  Invocation next_invocation(const Client& client) {
    Invocation requested;
    const bool first = rng_.chance(50);
    if (model_ == "queue" || model_ == "priority-queue") {
      requested.function = first ? Function::enqueue : Function::dequeue;
    } else if (model_ == "stack") {
      requested.function = first ? Function::push : Function::pop;
    } else if (model_ == "mutex") {
      requested.function = client.holds ? Function::release : Function::acquire;
    } else if (!first) {
      requested.function = Function::read;
    } else if (model_ == "kv") {
      requested.function = rng_.chance(90) ? Function::append : Function::write;
      requested.input =
          builder_.values().string('x' + std::to_string(rng_.below(workload_.values)));
      return requested;
    } else if (model_ == "set") {
      requested.function = rng_.chance(60) ? Function::add : Function::remove;
    } else if (model_ == "cas-register" && rng_.chance(50)) {
      requested.function = Function::cas;
      requested.expected = rng_.chance(70) && !inside_.empty() ? inside_.back() : any();
    } else {
      requested.function = model_ == "counter"       ? Function::add
                           : model_ == "append-list" ? Function::append
                                                     : Function::write;
    }
    const bool takes =
        requested.function == Function::dequeue || requested.function == Function::pop;
    const bool gives = !takes && requested.function != Function::read && model_ != "mutex";
    if (gives) requested.input = any();
    return requested;
  }

  bool slips(Slip slip) {
    if (workload_.slip != slip || has_slipped_ || invoked_ * 2 < workload_.operations) return false;
    return has_slipped_ = true;
  }

  CompletionEvent perform(const Operation& operation, Client& client) {
    CompletionEvent end;
    if (operation.function == Function::read) {
      const bool is_stale =
          past_.size() == stale_by_ && past_.front() != shown() && slips(Slip::stale);
      end.output = is_stale ? past_.front() : shown();
      return end;
    }
    if (operation.function == Function::dequeue || operation.function == Function::pop) {
      end.output = taken_out();
      return end;
    }
    if (operation.function == Function::acquire) {
      const bool may = !is_held_ || slips(Slip::doubled);
      end.completion = may ? Completion::ok : Completion::fail;
      if (may) is_held_ = client.holds = true;
      return end;
    }
    if (operation.function == Function::release) {
      is_held_ = client.holds = false;
      return end;
    }
    if (operation.function == Function::cas &&
        (inside_.empty() || inside_.back() != operation.expected)) {
      end.completion = Completion::fail;
      return end;
    }
    change(operation);
    return end;
  }

  Value taken_out() {
    if (inside_.empty() || slips(Slip::stale)) return Value::nil();
    std::size_t at = model_ == "stack" ? inside_.size() - 1 : 0;
    if (inside_.size() > 2 && slips(Slip::swapped)) at = model_ == "stack" ? at - 2 : at + 2;
    const Value value = inside_[at];
    if (!slips(Slip::doubled)) inside_.erase(inside_.begin() + static_cast<std::ptrdiff_t>(at));
    return value;
  }

  void change(const Operation& operation) {
    past_.push_back(shown());
    if (past_.size() > stale_by_) past_.pop_front();
    if (slips(Slip::lost)) return;
    const Value given = operation.input;
    if (operation.function == Function::write || operation.function == Function::cas) {
      inside_ = {given};
      text_.clear();
    } else if (operation.function == Function::remove) {
      std::erase(inside_, given);
    } else if (model_ != "set" || std::ranges::find(inside_, given) == inside_.end()) {
      inside_.push_back(given);
    }
    if (model_ == "priority-queue" || model_ == "set") std::ranges::sort(inside_);
    if (model_ == "kv") text_ += builder_.values().text_of(given);
    if (model_ == "counter") sum_ += given.as_integer() * (slips(Slip::doubled) ? 2 : 1);
  }

  // Returns the value that a read would see now.
  Value shown() {
    if (model_ == "counter") return Value::integer(sum_);
    if (model_ == "kv") return builder_.values().string(text_);
    if (model_ == "set" || model_ == "append-list") {
      return builder_.values().list(std::vector<Value>(inside_.begin(), inside_.end()));
    }
    return inside_.empty() ? Value::nil() : inside_.back();
  }

  const RepeatedWorkload& workload_;
  std::string_view model_;
  Splitmix& rng_;
  std::size_t stale_by_;  // staleness, in updates
  HistoryBuilder builder_;
  std::uint64_t invoked_ = 0;
  bool has_slipped_ = false;
  std::deque<Value> inside_;
  std::deque<Value> past_;
  std::string text_;
  std::int64_t sum_ = 0;
  bool is_held_ = false;
};

}  // namespace

History repeated_objects(const RepeatedWorkload& workload, Splitmix& rng) {
  return Objects(workload, rng).run();
}

}  // namespace ordeal::checkers::testing
