#pragma once
// Drivers: what `sim` itself knows to say to a store. One row and one small file for each kind.
//
// A driver is written as if it had all the time in the world: where it would block it says what it
// waits for, and other clients go on. Whoever has waited long enough destroys it where it stands.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/common/operation.hpp"

namespace ordeal::tools {

/// How a driver waits.
class SocketWait {
 public:
  virtual ~SocketWait() = default;
  /// Returns when the socket can be read (POLLIN) or written (POLLOUT), or has failed.
  virtual void for_socket(int socket, short events) = 0;
};

/// One client's way to a store.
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

struct DriverPlace {
  /// The user's addresses, all of one kind. The list is shared by all clients, and drivers append
  /// the cluster members that they discover.
  std::shared_ptr<std::vector<std::string>> addresses;
  /// The address that it turns to: what that one cannot do, because it is a copy that takes no
  /// writes or is not there, is asked of the next that can.
  std::size_t home = 0;
  std::string workload;   ///< "list-append"
  std::string isolation;  ///< "repeatable read"; empty: what the store does unless it is told
  /// Whether the store saves the result of each write under the operation's id, atomically with the
  /// write, so that a retry returns that result and has no second effect.
  bool deduplicates = false;
  SocketWait* waiting = nullptr;
};

struct DriverRow {
  std::string_view name;                      ///< "PostgreSQL"
  std::span<const std::string_view> schemes;  ///< "postgres": how its addresses begin
  std::span<const std::string_view> isolations;
  /// Why it cannot be used here, with what to install; empty if it can.
  std::string (*absence)();
  std::unique_ptr<Driver> (*make)(const DriverPlace& place);
};

std::span<const DriverRow> driver_table();
/// The row for "postgres://...", or null.
const DriverRow* find_driver(std::string_view address);

/// Could a copy that takes no writes do it?
bool only_reads(const protocols::Operation& operation);

/// Whether `operation` moves money between two accounts of the bank workload.
bool is_bank_transfer(const protocols::Operation& operation);

/// The workloads that every driver knows.
std::span<const std::string_view> driver_workloads();

}  // namespace ordeal::tools
