#pragma once
// Defines the recorder's asynchronous interface to a client of the system under test.

#include <poll.h>

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "protocols/api/operation.hpp"
#include "tools/record/live_history.hpp"

namespace ordeal::tools {

/// Performs one operation at a time. Destroying the client abandons the pending operation.
class SystemClient {
 public:
  virtual ~SystemClient() = default;

  /// Starts an operation.
  /// REQUIRES: the previous operation has completed.
  virtual void invoke(const PendingOperation& asked) = 0;
  /// Returns the descriptor and events to poll before calling `answer()`. A descriptor of -1 means
  /// that `answer()` can be called immediately.
  virtual pollfd awaits() const = 0;
  /// Returns the outcome of the pending operation `asked`, or nullopt if it is still in progress.
  /// If `asked` is null (nothing is pending), any outcome means that this client is no longer
  /// usable.
  virtual std::optional<protocols::Outcome> answer(const PendingOperation* asked) = 0;
};

/// Starts a client for a process: `client` counts from 0 and stays, `incarnation` counts from 0 how
/// often it was started again. Null, with the reason in `error`, where none can be started.
using StartClient = std::function<std::unique_ptr<SystemClient>(
    std::size_t client, std::size_t incarnation, std::string& error)>;

}  // namespace ordeal::tools
