#pragma once
// Defines the recorder's asynchronous interface to a client of the system under test.

#include <poll.h>

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "protocols/api/operation.hpp"
#include "tools/backends/record/live_history.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Performs one operation at a time. Destroying the client abandons the pending operation.
class SystemClient {
 public:
  virtual ~SystemClient() = default;

  /// Starts an operation.
  /// REQUIRES: the previous operation has completed.
  virtual void invoke(const PendingOperation& pending) = 0;
  /// Returns the descriptor and events to poll before calling `poll_outcome()`. A descriptor of -1
  /// means that `poll_outcome()` can be called immediately.
  virtual pollfd poll_target() const = 0;
  /// Returns the outcome of the operation `pending`, or nullopt if it is still in progress.
  /// If `pending` is null (nothing is pending), any outcome means that this client is no longer
  /// usable.
  virtual std::optional<protocols::Outcome> poll_outcome(const PendingOperation* pending) = 0;
};

/// Creates a client. `client` is its 0-based index, and `incarnation` is the number of times it has
/// been restarted.
using ClientFactory = std::function<Result<std::unique_ptr<SystemClient>>(std::size_t client,
                                                                          std::size_t incarnation)>;

}  // namespace ordeal::tools
