#pragma once
// Lets the parts of a deployment's checks declare and evaluate properties.

#include "protocols/api/property.hpp"
#include "sim/world.hpp"
#include "tools/core/run/failure_sections.hpp"

namespace ordeal::tools {

class PropertyRecorder : public protocols::Properties {
 public:
  explicit PropertyRecorder(sim::World& world) : world_(world) {}

  using Properties::declare;
  using Properties::held;

  /// Records a violation at the present time. Keeps the `sections` of the first one with this key,
  /// for a report that leads with it.
  void report(std::size_t property, const protocols::ViolationKey& key, std::string description,
              std::vector<protocols::Diagnostic> sections = {}) {
    const std::size_t count = all()[property].first_violations.size();
    violated(property, key, std::move(description), world_.now(), world_.trace().count());
    if (all()[property].first_violations.size() == count) return;
    for (protocols::Diagnostic& section : sections) {
      section.check = all()[property].name;
      section.subject = section_subject(key);
      failure_sections_.push_back(std::move(section));
    }
  }

 protected:
  sim::World& world_;
  std::vector<protocols::Diagnostic> failure_sections_;
};

}  // namespace ordeal::tools
