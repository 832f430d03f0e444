#pragma once
// The client of a coordination service: stays with one server, and turns to the next one when it is
// not answered. It tells each what it has seen, so that none answers with less.

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "protocols/common/client.hpp"
#include "protocols/common/room.hpp"
#include "protocols/coordination/server.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::coordination {

class CoordinationClient final : public Client {
 public:
  /// `process` is unique in its run.
  CoordinationClient(sim::Node& machine, int process, const Options& settings,
                     const ClientOptions& options);
  ~CoordinationClient() override { end_session(); }

  /// Endings: a read without an answer is `fail`, for it changed nothing; anything else is `info`,
  /// for it may yet be agreed on.
  Outcome perform(const Operation& operation) override;

 private:
  static constexpr std::uint64_t kSessions = 1 << 20;  // more than there are processes

  Request about(const Operation& operation, Action action) const;
  /// Asks until it is answered, by whomever, or until the deadline: then not_served. Blocks.
  Answer ask(Request request, sim::Duration deadline);
  Outcome compare_and_set(const Operation& operation, sim::Duration deadline);
  Outcome ending_of(const Answer& answer) const;

  // locks.cpp
  Outcome acquire(const Operation& operation, sim::Duration deadline);
  Outcome abandon(const Operation& operation);
  std::int64_t next_in_the_way(const Answer& lock, std::int64_t number, bool is_shared) const;
  Outcome write_guarded(const Operation& operation);
  Outcome release(const Operation& operation, sim::Duration deadline);
  void keep_session();
  void end_session();

  // recipes.cpp
  Outcome follow_recipe(const Operation& operation, sim::Duration deadline);
  Answer join(const Operation& operation, bool is_shared, sim::Duration deadline);
  Outcome read(const Operation& operation, sim::Duration deadline);
  Outcome enter(const Operation& operation, sim::Duration deadline);

  sim::Node& machine_;
  const Options settings_;
  const ClientOptions options_;
  std::size_t target_;   // the place of the server to ask
  sim::NodeId through_;  // or the one that a script has named
  sim::NodeId server_;   // who was asked last
  std::uint64_t session_;
  std::uint64_t xid_ = 0;
  Zxid seen_;
  std::shared_ptr<bool> is_kept_;             // the session, by pings; null: it has no need
  std::map<std::string, std::int64_t> held_;  // by lock or group, our number
  std::map<std::string, std::uint64_t> changes_seen_;  // by znode
};

}  // namespace ordeal::protocols::coordination
