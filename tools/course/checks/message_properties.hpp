#pragma once
// Provides a base class for properties that observe the messages of external programs.

#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/world_properties.hpp"
#include "tools/backends/maelstrom/exec_program.hpp"

namespace ordeal::tools {

/// A message that a program has written, or that has arrived for it.
struct ObservedMessage {
  const std::string& node;  ///< The node that runs the program.
  const std::string& peer;  ///< The destination of a sent message, or the source of a received one.
  const Json& body;         ///< An object with a string "type".
  bool is_sent;
};

/// Matches responses with the requests of clients, and checks the liveness property `keys-served`:
/// after the faults are healed, each key that a client requests is served. The run is extended
/// until all `eventually` properties hold, up to a limit.
class MessageProperties : public protocols::WorldProperties {
 public:
  void before_healing() final { healed_at_ = last_progress_ = world_.now(); }
  sim::Duration extend_run() final;
  void finish() override;

 protected:
  /// `recovery_max` is the time after healing by which the `eventually` properties must hold.
  /// REQUIRES: `cluster` outlives this object. Sets `state.on_message`.
  MessageProperties(const protocols::Cluster& cluster, ExecState& state,
                    sim::Duration recovery_max);

  virtual void on_message(const ObservedMessage& message) = 0;
  /// Called when `node` serves a client's request: with success, or with error 20 or 22.
  virtual void on_response(const std::string& node, const Json& request, const Json& response) = 0;
  /// Returns true if the `eventually` properties of the subclass hold.
  virtual bool is_settled() const { return true; }

  bool is_server(const std::string& name) const;
  bool is_healed() const { return healed_at_.has_value(); }
  /// Returns e.g. "5s after all faults were healed".
  std::string deadline_text() const;

  const protocols::Cluster& cluster_;

 private:
  void match_request(const ObservedMessage& message);

  const sim::Duration recovery_max_;
  std::map<std::pair<std::string, std::int64_t>, Json> requests_;  // by client and msg_id
  std::optional<sim::Time> healed_at_;
  sim::Time last_progress_{};  // when a key was last served for the first time since healing
  std::map<std::int64_t, bool> is_served_;  // for each key that was requested since healing
  const std::size_t keys_served_ = declare("keys-served", protocols::PropertyKind::eventually);
};

}  // namespace ordeal::tools
