// Checks queues as multisets, ignoring order. An element may be dequeued at most as often as it was
// enqueued; for `total-queue`, it must also be dequeued eventually.

#include "checkers/options/empty_queue.hpp"
#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool has_queue_function(const History& history, const Operation& operation) {
  return operation.function == Function::enqueue || operation.function == Function::dequeue ||
         has_function(history, operation, "drain");
}

bool is_queue_operation(const History& history, const Operation& operation) {
  if (operation.function == Function::enqueue) return !operation.input.is_nil();
  if (!has_function(history, operation, "drain")) return has_queue_function(history, operation);
  return !operation.is_ok() || operation.output.is_list() || operation.output.is_nil();
}

class QueueCheck : WorkloadCheck {
 public:
  QueueCheck(const History& history, const CheckOptions& options, bool is_total)
      : WorkloadCheck(
            history, options,
            {is_total ? "total-queue" : "queue",
             "elements",
             &is_queue_operation,
             "a queue has enqueue of an element, dequeue and drain (which returns a list)",
             {kQueueLostElement, kQueueUnexpectedElement, kQueueFailedElement,
              kQueueDuplicateElement, kQueueFutureElement}}),
        is_total_(is_total) {}

  Report run() {
    report_.switches = add_switches_of(options_.semantics);
    if (is_total_) {
      const bool allows = options_.semantics.duplicates == Duplicates::allowed;
      report_.switches.emplace_back("duplicates", allows ? "allowed" : "forbidden");
      allow(kQueueDuplicateElement, allows);
    }
    check_each_key([&](const Ids& ids) { reference_check_queue(ids); });
    report_.evidence = {{"elements recovered", recovered_}};
    if (unread_ > 0) {
      return finish("the final state is unknown",
                    count_text(unread_, "element") +
                        " never came out, but the last attempt to empty the queue failed");
    }
    if (doubtful_ > 0) {
      return finish(count_text(doubtful_, "element") +
                    " never came out, but indeterminate dequeues may have them");
    }
    return finish(has_dequeued_ ? "" : "no element was dequeued");
  }

 private:
  // The operations on one value of one queue. A value may be enqueued several times.
  struct Element {
    Value value;
    Ids enqueues;  // enqueues that may have taken effect
    Ids failed;
    Ids dequeues;               // one entry each time the value was returned
    std::uint64_t certain = 0;  // number of ok enqueues
  };

  void reference_check_queue(const Ids& ids) {
    ElementTable<Element> elements;
    std::uint64_t in_doubt = 0;  // number of indeterminate dequeues
    bool drain_in_doubt = false;
    for (const OperationId id : ids) {
      const Operation& op = operation(id);
      const bool drains = op.function != Function::dequeue;
      if (op.function == Function::enqueue) {
        Element& element = elements.of(op.input);
        (may_have_added(op, options_.semantics) ? element.enqueues : element.failed).push_back(id);
        element.certain += op.is_ok();
      } else if (!op.is_ok()) {
        in_doubt += may_have_happened(op);
        drain_in_doubt |= drains && may_have_happened(op);
      } else if (!op.output.is_nil()) {
        for (const Value value : drains ? items(op.output) : std::span(&op.output, 1)) {
          elements.of(value).dequeues.push_back(id);
          has_dequeued_ = true;
        }
      }
    }
    std::uint64_t missing = 0;
    for (const Element& element : elements.all) {
      missing +=
          element.certain - std::min<std::uint64_t>(element.certain, element.dequeues.size());
    }
    const bool may_be_out = drain_in_doubt || missing <= in_doubt;
    const bool is_undecided = may_be_out || may_be_left_over(ids);
    if (is_total_ && is_undecided) (may_be_out ? doubtful_ : unread_) += missing;
    for (Element& element : elements.all) evaluate(element, is_total_ && !is_undecided);
  }

  // Returns true if the last dequeue or drain was not served, and none had found the end of the
  // queue since the last enqueue.
  bool may_be_left_over(const Ids& ids) const {
    bool was_emptied = false;
    bool is_last_unserved = false;
    for (const OperationId id : ids) {
      const Operation& op = operation(id);
      if (op.function == Function::enqueue) {
        was_emptied = was_emptied && !op.is_ok();
        continue;
      }
      const bool drains = op.function != Function::dequeue;
      const bool says_empty = found_queue_empty(history_, op);
      was_emptied |= says_empty || (op.is_ok() && (drains || op.output.is_nil()));
      is_last_unserved = !op.is_ok() && !says_empty;
    }
    return is_last_unserved && !was_emptied;
  }

  void evaluate(Element& element, bool must_come_out) {
    const std::size_t in = element.enqueues.size();
    const std::size_t out = element.dequeues.size();
    if (out > element.certain && out <= in) ++recovered_;
    std::ranges::sort(element.dequeues, {},
                      [&](OperationId id) { return operation(id).complete_event; });
    const std::string value = history_.value_text(element.value);
    if (out > 0 && in == 0) {
      const bool failed = !element.failed.empty();
      report(failed ? kQueueFailedElement : kQueueUnexpectedElement, element,
             {value + " came out: " + text(element.dequeues.front()) + '.',
              failed ? "The only enqueue of it failed." : "No operation tried to enqueue it."});
    } else if (out > in) {
      report(kQueueDuplicateElement, element,
             {value + " came out " + count_text(out, "time") + ".",
              "It was enqueued " + count_text(in, "time") + " at most."});
    }
    // By the time an element is dequeued for the i-th time, i enqueues of it must have begun.
    for (std::size_t i = 0; i < out && out <= in && history_.has_real_time(); ++i) {
      const OperationId enqueue = element.enqueues[i];
      const OperationId dequeue = element.dequeues[i];
      if (operation(enqueue).invoke_event < operation(dequeue).complete_event) continue;
      report(kQueueFutureElement, element,
             {text(dequeue) + " returned " + value + '.',
              "That was over before " + text(enqueue) + " began."});
      break;
    }
    if (must_come_out && element.certain > out) {
      report(kQueueLostElement, element,
             {value + " was enqueued " + count_text(element.certain, "time") + " for certain.",
              "It came out " + count_text(out, "time") + '.'});
    }
  }

  void report(std::string_view code, const Element& element, std::vector<Sentence> reasons) {
    Ids shown = element.dequeues;
    shown.insert(shown.end(), element.enqueues.begin(), element.enqueues.end());
    shown.insert(shown.end(), element.failed.begin(), element.failed.end());
    found(code, std::move(shown), std::move(reasons));
  }

  bool is_total_;
  std::uint64_t recovered_ = 0;
  std::uint64_t doubtful_ = 0;
  std::uint64_t unread_ = 0;  // elements that may still be in the queue
  bool has_dequeued_ = false;
};

}  // namespace

Report check_queue(const History& history, const CheckOptions& options) {
  return QueueCheck(history, options, false).run();
}

Report check_total_queue(const History& history, const CheckOptions& options) {
  return QueueCheck(history, options, true).run();
}

bool fits_queue(const History& history) {
  return has_any(history, Function::enqueue) && has_only(history, &has_queue_function);
}

}  // namespace ordeal::checkers
