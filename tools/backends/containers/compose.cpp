// Selects the services of a compose file, and orders them by their dependencies.

#include "tools/backends/containers/compose.hpp"

#include <algorithm>

#include "tools/backends/containers/compose_reader.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

std::string service_subject(const std::string& name) { return "the service \"" + name + '"'; }

void append_if_new(std::vector<std::string>& names, const std::string& name) {
  if (!name.empty() && !std::ranges::contains(names, name)) names.push_back(name);
}

bool has_active_profile(ComposeReader& reader, const Value& service) {
  const auto active = split_at_commas(reader.variable("COMPOSE_PROFILES").value_or(""));
  const auto profiles = reader.items(member_or_null(service, "profiles"));
  return profiles.empty() || std::ranges::contains(active, "*") ||
         std::ranges::any_of(profiles, [&](const Value& profile) {
           return std::ranges::contains(active, reader.text(profile));
         });
}

std::vector<ServiceDraft> read_active_services(ComposeReader& reader) {
  const Value& root = reader.document().root();
  reader.check_keys(root, "", {"services", "version", "name", "volumes", "secrets", "configs"},
                    {"networks"});
  const Value& services = member_or_null(root, "services");
  std::vector<ServiceDraft> drafts;
  for (std::size_t i = 0; i < services.keys.size(); ++i) {
    reader.set_subject(service_subject(services.keys[i].text));
    if (!has_active_profile(reader, services.items[i])) continue;
    drafts.push_back(read_compose_service(reader, services.keys[i], services.items[i]));
  }
  if (drafts.empty()) {
    reader.document().error(codes::kInvalidCompose, root.location, "there is no service to run",
                            services.keys.empty() ? "define one under the key `services`"
                                                  : "select a profile with COMPOSE_PROFILES");
  }
  return drafts;
}

void report_missing_dependency(ComposeReader& reader, const ComposeDependency& dependency,
                               const std::vector<ServiceDraft>& drafts) {
  const std::string subject = "the dependency \"" + dependency.service + '"';
  if (member_or_null(reader.document().root(), "services").find(dependency.service) == nullptr) {
    reader.invalid(dependency.location,
                   subject + " is not a service" +
                       did_you_mean(synonym_or_nearest(dependency.service, spec_names(drafts))));
  } else if (dependency.is_required) {
    reader.invalid(dependency.location, subject + " is in no active profile",
                   "add its profile to COMPOSE_PROFILES, or write `required: false`");
  }
}

// Sorts services topologically by a depth-first search, and applies each dependency to both ends.
class DependencyResolver {
 public:
  DependencyResolver(ComposeReader& reader, std::vector<ServiceDraft> drafts)
      : reader_(reader), drafts_(std::move(drafts)) {}

  std::vector<ComposeService> resolve() {
    for (ServiceDraft& draft : drafts_) visit(draft);
    std::vector<ComposeService> services;
    for (const ComposeService* draft : order_) {
      if (draft->replicas == 0) continue;
      ComposeService& service = services.emplace_back(*draft);
      service.aliases.clear();
      for (const std::string& alias : draft->aliases) {
        if (alias != service.name) append_if_new(service.aliases, alias);
      }
    }
    return services;
  }

 private:
  void visit(ServiceDraft& draft) {
    if (std::ranges::contains(order_, &draft)) return;
    path_.push_back(draft.name);
    for (const ComposeDependency& dependency : draft.dependencies) follow(draft, dependency);
    path_.pop_back();
    order_.push_back(&draft);
  }

  void follow(ServiceDraft& draft, const ComposeDependency& dependency) {
    reader_.set_subject(service_subject(draft.name));
    const auto other = std::ranges::find(drafts_, dependency.service, &ServiceDraft::name);
    if (other == drafts_.end()) return report_missing_dependency(reader_, dependency, drafts_);
    if (const auto start = std::ranges::find(path_, other->name); start != path_.end()) {
      const std::string cycle = joined(std::span(start, path_.end()), " -> ") + " -> " + *start;
      return reader_.invalid(dependency.location, "the dependencies form a cycle: " + cycle,
                             "remove one of them");
    }
    visit(*other);
    if (other->replicas > 0) append_if_new(draft.depends_on, other->name);
    append_if_new(other->aliases, dependency.alias);
    if (dependency.awaits_completion) other->completes = true;
  }

  ComposeReader& reader_;
  std::vector<ServiceDraft> drafts_;
  std::vector<std::string> path_;
  std::vector<const ComposeService*> order_;
};

// Docker merges compose.override.yaml into compose.yaml by default.
void warn_of_override_file(Document& document, const fs::path& path) {
  for (const char* extension : {".override.yaml", ".override.yml"}) {
    const fs::path file = fs::path(path).replace_extension(extension);
    if (std::error_code ignored; !fs::exists(file, ignored)) continue;
    document.warning(codes::kIgnoredCompose, {}, file.string() + " is not read",
                     "to include it, merge the files with `docker compose config -o FILE`");
  }
}

}  // namespace

ComposeProject read_compose_file(const std::string& path) {
  ComposeProject project;
  if (std::error_code ignored; !fs::is_regular_file(path, ignored)) {
    Diagnostic& error = project.diagnostics.emplace_back();
    error.code = codes::kNotReadable;
    error.message = "the compose file " + path + " does not exist";
    error.location.file = path;
    return project;
  }
  ComposeReader reader(path);
  if (reader.document().has_tree()) {
    project.services = DependencyResolver(reader, read_active_services(reader)).resolve();
    warn_of_override_file(reader.document(), path);
  }
  project.diagnostics = reader.take_diagnostics();
  if (std::ranges::contains(project.diagnostics, Severity::error, &Diagnostic::severity)) {
    project.services.clear();
  }
  return project;
}

std::string find_compose_file(const std::string& folder) {
  for (const char* name :
       {"compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"}) {
    if (std::error_code ignored; fs::is_regular_file(fs::path(folder) / name, ignored)) return name;
  }
  return "";
}

}  // namespace ordeal::tools
