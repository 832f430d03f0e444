#pragma once
// Implements the client of the `register` workload. It moves on to the next application server when
// a request times out. `cas x 0 -> 1` creates x if it is absent.

#include <map>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "protocols/patterns/data_sync/messages.hpp"
#include "protocols/patterns/data_sync/options.hpp"

namespace ordeal::protocols::data_sync {

class ApplicationClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;
  Outcome perform(const Operation& operation) override;

 private:
  template <class Request>
  std::optional<typename Request::Reply> call(const Request& request, const std::string& through);
  Outcome read(const Operation& operation);
  Outcome write(const Operation& operation);
  void observe(const Row& row);

  WriteId last_id_{id_};
  std::size_t server_ = id_ % options_.applications.size();  // an index into Options::applications
  std::map<std::string, Version> tokens_;  // the highest version read or written, by key
};

}  // namespace ordeal::protocols::data_sync
