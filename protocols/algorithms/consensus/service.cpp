#include "protocols/algorithms/consensus/service.hpp"

namespace ordeal::protocols::consensus {
namespace {

std::vector<Setting> service_settings(Options& options) { return with_settings({}, options); }

class ServiceFunctionClient final : public Client {
 public:
  ServiceFunctionClient(rsm::ServiceClient service, ServiceFunction function)
      : service_(std::move(service)), perform_(function) {}

  Outcome perform(const Operation& operation) override {
    service_.pin(operation.through);
    Outcome outcome = perform_(service_, operation);
    if (outcome.is_served() && outcome.served_by.empty()) outcome.served_by = service_.served_by();
    return outcome;
  }

 private:
  rsm::ServiceClient service_;
  ServiceFunction perform_;
};

}  // namespace

Group group_of(const Cluster& cluster) {
  return {"", cluster.nodes, parse_settings(service_settings, cluster.settings)};
}

ProtocolSpec service_spec(std::string name, std::string about, std::vector<std::string> workloads,
                          ServiceFunction perform, std::vector<std::string> messages) {
  ProtocolSpec spec;
  spec.name = std::move(name);
  spec.about = std::move(about);
  spec.clients.workloads = std::move(workloads);
  spec.vocabulary.messages = std::move(messages);
  spec.settings = setting_specs(service_settings);
  spec.availability.min_healthy_nodes = quorum_of;
  spec.client = [perform](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                          const ClientOptions& options) {
    return std::make_unique<ServiceFunctionClient>(
        group_of(cluster).client(machine, process, options), perform);
  };
  spec.properties = [](const Cluster& cluster) {
    auto properties = std::make_unique<CombinedProperties>();
    group_of(cluster).add_properties(*properties, cluster.world);
    return properties;
  };
  add_to_spec(spec);
  return spec;
}

}  // namespace ordeal::protocols::consensus
