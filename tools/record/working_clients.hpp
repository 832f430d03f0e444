#pragma once
// Clients of a real system at work: who asks, who is waited for and how long, and what becomes of
// whoever got no answer. One thread serves them all: an answer is followed by the next request at
// once.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/time.hpp"
#include "tools/record/live_history.hpp"
#include "tools/record/questions.hpp"
#include "tools/record/system_client.hpp"

namespace ordeal::tools {

/// The longest time in which nobody was answered ok, though somebody asked.
struct Silence {
  std::int64_t length_ns = 0;
  std::int64_t since_ns = 0;
};

/// Evidence that clients were disturbed during a period.
struct Disturbance {
  std::uint64_t unserved = 0;   ///< attempts that neither succeeded nor were refused
  std::int64_t slowest_ns = 0;  ///< the longest latency, apart from the first of each client
};

class WorkingClients {
 public:
  /// `patience`: the clients have them in turn. `retries`: how often an operation with an unknown
  /// outcome is sent again, with the same id. All attempts are one operation of the history.
  WorkingClients(StartClient start, std::size_t count, std::vector<sim::Duration> patience,
                 int retries, LiveHistory& history);

  /// For at most this long, whoever answers is asked the next question, and whoever did not answer
  /// in time is given up. Null: nobody asks for more.
  void serve(Questions* questions, sim::Duration most);

  /// Every client goes on as a new process, by a client started anew. Operations in progress end
  /// as indeterminate.
  void renew_all();
  /// Adds an indeterminate operation to the history without sending it. REQUIRES: no client is
  /// busy.
  void record_in_doubt(const protocols::Operation& operation, const std::string& why);
  /// Returns the disturbance since the previous call.
  Disturbance take_disturbance() { return std::exchange(disturbance_, {}); }
  /// What the first clients needed to begin is granted to all later ones, beside the patience.
  void know_start() { start_allowance_ns_ = slowest_start_ns_; }

  bool is_anybody_busy() const;
  /// How many have got an answer that makes sense.
  std::size_t answered_count() const;
  std::uint64_t ok_count() const { return ok_; }
  std::uint64_t retried_count() const { return retried_; }
  /// Each has asked several times, and no operation was ever ok.
  bool is_all_in_vain() const;
  /// Since the first answer, and until now.
  Silence longest_silence() const;
  /// The node that served the latest write, as clients call it; empty as long as none said so.
  const std::string& latest_writer() const { return latest_writer_; }
  std::int64_t now_ns() const;
  /// Why no client can be started; empty as long as they can.
  const std::string& error() const { return error_; }

 private:
  struct Client {
    std::unique_ptr<SystemClient> system;
    std::int64_t process = 0;
    std::optional<AskedOperation> asked;
    std::size_t starts = 0;     // of `system`
    int retries = 0;            // of `asked`
    std::int64_t since_ns = 0;  // of the current attempt
    std::int64_t rests_until_ns = 0;
    int in_vain = 0;     // endings that were not ok, one after the other
    bool is_new = true;  // it has not answered yet
    bool has_answered = false;
  };

  void ask(std::size_t index, Questions& questions);
  bool start(std::size_t index);
  void end_attempt(std::size_t index, protocols::Outcome outcome, Questions* questions);
  void listen(std::size_t index, Questions* questions);
  void conclude(std::size_t index, const protocols::Outcome& outcome, Questions* questions);
  void look_after(std::size_t index, Questions* questions);
  void renew(Client& client);
  std::int64_t patience_ns(std::size_t index) const;

  StartClient start_;
  std::vector<sim::Duration> patience_;
  int retries_;
  LiveHistory& history_;
  std::vector<Client> clients_;
  std::int64_t began_ns_;
  std::int64_t start_allowance_ns_;
  std::int64_t slowest_start_ns_ = 0;
  std::int64_t next_look_ns_ = 0;
  std::uint64_t ok_ = 0;
  std::uint64_t retried_ = 0;
  Disturbance disturbance_;
  std::int64_t latest_ok_ns_ = 0;
  std::string latest_writer_;
  Silence silence_;
  std::string error_;
};

}  // namespace ordeal::tools
