#pragma once
// Combines the properties of a system's parts, such as those of each of its consensus groups.

#include <memory>
#include <string>
#include <vector>

#include "protocols/api/property.hpp"

namespace ordeal::protocols {

/// Checks several sets of properties in one run. Each set has its own state, so two Raft groups may
/// each have a leader in term 3. Properties of the same name are reported as one, whose violation
/// names the instance: "shard2: n1 and n3 both lead term 4".
class CombinedProperties final : public Properties {
 public:
  struct Part {
    std::unique_ptr<Properties> properties;
    std::string instance;
    std::string group;
  };

  /// Adds `properties`. `instance` names them in violations, unless it is empty. The playground
  /// lists them under `group`, which defaults to `instance`.
  void add(std::unique_ptr<Properties> properties, const std::string& instance = {},
           const std::string& group = {});
  const std::vector<Part>& parts() const { return parts_; }

  void check_liveness() override;
  std::vector<std::string> unsatisfied_liveness() override;
  void finish() override;
  void before_healing() override;
  void before_final_reads() override;
  bool had_time_to_converge() const override;
  std::vector<Diagnostic> diagnostics() const override;
  std::vector<Warning> warnings() const override;
  sim::Duration extend_run() override;
  /// The result is valid until the next call.
  const std::vector<Property>& all() const override;

 private:
  std::vector<Part> parts_;
  mutable std::vector<Property> merged_;
};

}  // namespace ordeal::protocols
