#pragma once
// Lets the parts of a deployment's checks declare and evaluate properties.

#include <algorithm>

#include "protocols/api/property.hpp"
#include "sim/world.hpp"
#include "tools/core/run/failure_sections.hpp"
#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {

class PropertyRecorder : public protocols::Properties {
 public:
  explicit PropertyRecorder(sim::World& world) : world_(world) {}

  using Properties::declare;
  using Properties::held;
  using Properties::pending;

  /// Like declare(), but returns the existing property if there is one of this name and kind.
  std::size_t declare_once(std::string_view name, protocols::PropertyKind kind,
                           protocols::RequiredIn required_in) {
    const auto found = std::ranges::find_if(
        all(), [&](const auto& each) { return each.name == name && each.kind == kind; });
    return found != all().end() ? static_cast<std::size_t>(found - all().begin())
                                : declare(name, kind, required_in);
  }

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

  /// The properties of every deployment.
  const std::size_t no_crash = declare(kNoCrashProperty, protocols::PropertyKind::always);
  const std::size_t servers_ready = declare("servers-ready", protocols::PropertyKind::eventually);

 protected:
  sim::World& world_;
  std::vector<protocols::Diagnostic> failure_sections_;
};

}  // namespace ordeal::tools
