#pragma once
// Defines the interface of the database drivers built into `sim`. Each kind of store has one
// registry entry and one small file.
//
// A driver is written as blocking code without timeouts. Instead of blocking, it calls
// `SocketWait`, which lets other clients run. On a timeout, that call throws, and the driver is
// destroyed in the middle of the operation.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/operation.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// The interface through which a driver waits for I/O.
class SocketWait {
 public:
  virtual ~SocketWait() = default;
  /// Blocks until the socket is readable (POLLIN) or writable (POLLOUT), as selected by `events`,
  /// or has failed.
  virtual void for_socket(int socket, short events) = 0;
};

/// One client's connection to a store.
class Driver {
 public:
  virtual ~Driver() = default;
  /// Executes `operation`, connecting first if necessary. The outcome is `info` unless the server
  /// confirms the operation or it certainly never takes effect. `id` is unique to the operation,
  /// and the same in all its attempts.
  virtual protocols::Outcome run(const protocols::Operation& operation, const std::string& id) = 0;
};

/// A poll returns at most this many messages.
constexpr std::int64_t kPollMessagesMax = 1000;

/// The configuration of one driver instance.
struct DriverContext {
  /// The user's addresses, all of one kind. The list is shared by all clients, and drivers append
  /// the cluster members that they discover.
  std::shared_ptr<std::vector<std::string>> addresses;
  /// Index of the preferred address. If that node is unreachable, or is a read-only replica and the
  /// operation writes, the next suitable address is used.
  std::size_t preferred_address = 0;
  std::string workload;   ///< e.g. "list-append"
  std::string isolation;  ///< e.g. "repeatable read"; empty for the store's default
  /// Whether the store saves the result of each write under the operation's id, atomically with the
  /// write, so that a retry returns that result and has no second effect.
  bool deduplicates = false;
  SocketWait* waiting = nullptr;
};

/// The registry entry for one kind of store.
struct DriverSpec {
  std::string_view name;                      ///< e.g. "PostgreSQL"
  std::span<const std::string_view> schemes;  ///< URL schemes, e.g. "postgres"
  std::span<const std::string_view> isolations;
  /// Loads the driver's client library. The error says what to install.
  Status (*load)();
  std::unique_ptr<Driver> (*make)(const DriverContext& context);
  bool accepts_text_values = false;  ///< Whether a register can hold values other than integers.
};

std::span<const DriverSpec> driver_table();
/// Returns the driver for a URL such as "postgres://...", or null.
const DriverSpec* find_driver(std::string_view address);

/// Returns the workloads that all drivers support.
std::span<const std::string_view> driver_workloads();

}  // namespace ordeal::tools
