#pragma once
// A client of the system under test, as whoever records it sees one: told an operation, it says
// some time how that ended.

#include <poll.h>

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "protocols/common/operation.hpp"
#include "tools/record/live_history.hpp"

namespace ordeal::tools {

/// Does one operation after the other. To destroy it gives up what is under way.
class SystemClient {
 public:
  virtual ~SystemClient() = default;

  /// Begins an operation. Requires that the last one has ended.
  virtual void invoke(const AskedOperation& asked) = 0;
  /// When answer() may have news: a file and what to poll it for; file -1: at once.
  virtual pollfd awaits() const = 0;
  /// How what is under way ended; nothing if it goes on. With nothing under way (null), an answer
  /// says that this client cannot be used any more.
  virtual std::optional<protocols::Outcome> answer(const AskedOperation* asked) = 0;
};

/// Starts a client for a process: `client` counts from 0 and stays, `life` counts from 0 how often
/// it was started again. Null, with the reason in `error`, where none can be started.
using StartClient = std::function<std::unique_ptr<SystemClient>(
    std::size_t client, std::size_t life, std::string& error)>;

}  // namespace ordeal::tools
