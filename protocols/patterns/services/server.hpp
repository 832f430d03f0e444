#pragma once
// A replica of a service. A request passes the quota of its class and the service's limit, and
// waits in the queue. A worker then spends the service time on it, and makes the service's calls
// unless the cache has the response.

#include <memory>

#include "protocols/patterns/services/model.hpp"
#include "sim/program.hpp"

namespace ordeal::protocols::services {

/// Returns the program of the replicas of `service`, which is a part of `model`.
std::shared_ptr<const sim::ProgramFactory> server_program(std::shared_ptr<Model> model,
                                                          const Service& service);

}  // namespace ordeal::protocols::services
