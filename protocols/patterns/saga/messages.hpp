#pragma once
// Defines the messages, log records and trace events of sagas. `Execute`, `Compensate` and
// `Complete` are commands of the orchestrator. In a choreography, they are the events that a
// service publishes to its neighbor, and the reply is the acknowledgment.

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>
#include <cstdint>
#include <string>

#include "protocols/patterns/saga/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::saga {

/// The input of one saga.
struct Order {
  std::string id;  ///< Identifies the saga, and is the idempotency key of all its requests.
  std::string key;
  std::int64_t amount = 0;
};
BOOST_DESCRIBE_STRUCT(Order, (), (id, key, amount))

/// The result of a saga. It is compensated unless the result is `completed`.
enum class Result : std::uint8_t { completed, rejected, timed_out };
BOOST_DESCRIBE_ENUM(Result, completed, rejected, timed_out)

struct SagaResult {
  Result result = Result::completed;
};
BOOST_DESCRIBE_STRUCT(SagaResult, (), (result))

/// Client to the orchestrator, or to the first service of a choreography. The reply is sent when
/// the saga has ended.
struct StartSaga {
  using Reply = SagaResult;
  Order order;
};
BOOST_DESCRIBE_STRUCT(StartSaga, (), (order))

/// `rejected` is final. After `unavailable`, the caller may try again.
enum class Status : std::uint8_t { ok, rejected, unavailable };
BOOST_DESCRIBE_ENUM(Status, ok, rejected, unavailable)

struct Response {
  Status status = Status::ok;
};
BOOST_DESCRIBE_STRUCT(Response, (), (status))

/// Runs the receiver's step.
struct Execute {
  using Reply = Response;
  Order order;
};
BOOST_DESCRIBE_STRUCT(Execute, (), (order))

/// Undoes the receiver's step if it has run, and otherwise prevents it from running.
struct Compensate {
  using Reply = Response;
  Order order;
};
BOOST_DESCRIBE_STRUCT(Compensate, (), (order))

/// Announces that all steps have run, which releases the receiver's semantic lock.
struct Complete {
  using Reply = Response;
  Order order;
};
BOOST_DESCRIBE_STRUCT(Complete, (), (order))

struct Total {
  std::int64_t total = 0;
};
BOOST_DESCRIBE_STRUCT(Total, (), (total))

/// Client to service: returns the total of `key`.
struct Read {
  using Reply = Total;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Read, (), (key))

/// Admin client to service: makes it reject its next step.
struct RejectNext {
  using Reply = Response;
};
BOOST_DESCRIBE_STRUCT(RejectNext, (), ())

enum class Action : std::uint8_t {
  apply,
  reject,
  compensate,
  cancel,  ///< A tombstone: the compensation found nothing to undo.
  complete,
  publish,  ///< Not a transaction: the event of the transaction `index` has been acknowledged.
};
BOOST_DESCRIBE_ENUM(Action, apply, reject, compensate, cancel, complete, publish)

/// A local transaction of a service. It is a record of the service's log, and is emitted once it is
/// durable. A restarted service emits its last transaction again.
struct Committed {
  std::uint64_t index = 0;  ///< Numbers the service's transactions from 1.
  Action action = Action::apply;
  Order order;
  std::int64_t total = 0;  ///< The total of the order's key after the transaction.
  bool is_locked = false;  ///< Whether the saga holds the key's semantic lock afterwards.
};
BOOST_DESCRIBE_STRUCT(Committed, (), (index, action, order, total, is_locked))

enum class Phase : std::uint8_t {
  executing,     ///< The steps before `step` are done, and `step` may have been called.
  executed,      ///< `step` is done. Only the variant result_without_successor logs this.
  compensating,  ///< The steps up to `step` must be compensated.
  completing,    ///< All steps are done, and their semantic locks must be released.
  ended,
};
BOOST_DESCRIBE_ENUM(Phase, executing, executed, compensating, completing, ended)

/// The orchestrator's state of one saga. It is a record of the saga log, and a trace event.
struct Progress {
  Order order;
  Phase phase = Phase::executing;
  Step step = 1;
  Result result = Result::completed;  ///< Meaningful once the saga is no longer executing.
  bool has_caught_failure = false;    ///< The optional step was rejected.
};
BOOST_DESCRIBE_STRUCT(Progress, (), (order, phase, step, result, has_caught_failure))

/// The result of a saga has become available to its client. A restart may repeat this event.
struct Ended {
  std::string saga;
  Result result = Result::completed;
};
BOOST_DESCRIBE_STRUCT(Ended, (), (saga, result))

/// A service is about to answer a `Read`.
struct TotalRead {
  std::string key;
  std::int64_t total = 0;
};
BOOST_DESCRIBE_STRUCT(TotalRead, (), (key, total))

/// Makes one attempt to call the service of `step`. Returns the status. A timeout counts as
/// `unavailable`, which is returned only after `retry_delay`.
template <class Request>
Status attempt(sim::Node& node, const Options& options, Step step, const Request& request) {
  const auto response = node.call(options.service_of(step), request, options.request_timeout);
  if (response && response->status != Status::unavailable) return response->status;
  node.sleep(options.retry_delay);
  return Status::unavailable;
}

}  // namespace ordeal::protocols::saga
