#include "tools/backends/servers/deployment_control.hpp"

#include <algorithm>

#include "tools/backends/servers/start_report.hpp"
#include "tools/core/run/early_end.hpp"

namespace ordeal::tools {

bool ExpectedFailures::is_known(const std::string& check,
                                const protocols::ViolationKey& key) const {
  return tools::is_known(known, property_failure(check, key));
}

bool ExpectedFailures::is_known_at_any_site(const std::string& check,
                                            const protocols::ViolationKey& key) const {
  return std::ranges::any_of(known, [&](KnownFailure entry) {
    if (!entry.pattern.subject.empty()) entry.pattern.site.clear();
    return entry.matches(property_failure(check, key));
  });
}

bool ExpectedFailures::has_entry_for(const std::string& check) const {
  return std::ranges::any_of(known, [&](const KnownFailure& entry) {
    const FailurePattern& own = entry.pattern;
    return FailurePattern{own.name, own.code, own.check}.matches(property_failure(check, {}));
  });
}

bool DeploymentControl::has_started(const std::string& group) const {
  for (std::uint32_t id = 0; id < deployment().server_count(); ++id) {
    const bool is_member = group.empty() || deployment().group_of(id).name == group;
    if (is_member && !supervision().has_been_ready({id})) return false;
  }
  return true;
}

std::vector<std::string> DeploymentControl::log_tail(sim::NodeId node, std::size_t count) const {
  return logs().contains(node) ? log_excerpt(logs().at(node), count) : std::vector<std::string>();
}

protocols::Diagnostic DeploymentControl::log_section(const sim::Node& node,
                                                     std::size_t count) const {
  return {"The log of " + node.name(), log_tail(node.id(), count), SectionKind::log};
}

std::vector<protocols::Diagnostic> DeploymentControl::explain_start(
    const std::vector<sim::NodeId>& nodes, sim::World& world, std::size_t log_lines) {
  constexpr std::size_t kSuspectsMax = 3;
  std::vector<protocols::Diagnostic> sections;
  protocols::Diagnostic files{"Complete logs", {}, SectionKind::log_files};
  for (std::size_t i = 0; i < std::min(nodes.size(), kSuspectsMax);
       ++i, log_lines = kUsualLogLines) {
    sim::Node& node = world.node(nodes[i]);
    log_unfinished_lines(node);
    if (logs().contains(node.id())) {
      files.lines.push_back(node.name() + ".log");
      if (log_lines != 0) sections.push_back(log_section(node, log_lines));
    }
    if (const auto* traced = sim::process::Host::of(node))
      std::ranges::move(diagnosis_sections(node.name(), traced->diagnose()),
                        std::back_inserter(sections));
  }
  if (!files.lines.empty()) sections.push_back(files);
  return sections;
}

}  // namespace ordeal::tools
