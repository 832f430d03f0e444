#pragma once
// Translates the operations of the register, lock and recipes workloads into calls of Chubby's
// client library. When its session has expired, the client opens a new one.

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "protocols/lib/protocol_client.hpp"
#include "protocols/systems/chubby/api.hpp"

namespace ordeal::protocols::chubby {

class ChubbyClient final : public ProtocolClient<Cell> {
 public:
  ChubbyClient(sim::Node& machine, ProcessNumber process, Cell cell,
               std::vector<sim::NodeId> file_servers, ClientOptions options);
  ~ChubbyClient() override;
  Outcome perform(const Operation& operation) override;

 private:
  enum class Held : std::uint8_t { lock, membership };

  Outcome read(const std::string& name);
  Outcome compare_and_set(const Operation& operation);
  Outcome acquire(const std::string& name, LockMode mode);
  Outcome join(const std::string& group);
  Outcome release(const std::string& name);
  Outcome write_fenced(const Operation& operation);
  std::string member_file(const std::string& group) const;

  const std::vector<sim::NodeId> file_servers_;
  std::shared_ptr<Session> session_;
  std::map<std::string, Held> held_;  // in this session
};

}  // namespace ordeal::protocols::chubby
