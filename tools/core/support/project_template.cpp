#include "tools/core/support/project_template.hpp"

#include <sstream>

#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {

Result<std::filesystem::path> find_template_root(const Environment& env) {
  const std::filesystem::path example = find_shared(env, "templates/keeper");
  if (example.empty()) return Error{ExitCode::not_found, "the project template is not installed"};
  return example.parent_path().parent_path();
}

Renames workflow_renames(const std::filesystem::path& shared) {
  Renames renames = {{"@ORDEAL_VERSION@", sim_version()}};
  std::istringstream origin(read_file_or_empty(shared / "origin"));
  for (std::string key, value; std::getline(origin, key, '=') && std::getline(origin, value);) {
    renames.emplace_back('@' + key + '@', value);
  }
  return renames;
}

void print_workflow_advice(const std::filesystem::path& shared, std::ostream& out) {
  if (read_file_or_empty(shared / "origin").find("ORDEAL_REPOSITORY=\n") != std::string::npos) {
    out << "before the first push, configure the source from which CI installs Ordeal: see "
           ".github/workflows/ordeal.yml\n";
  }
}

}  // namespace ordeal::tools
