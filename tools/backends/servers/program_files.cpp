#include "tools/backends/servers/program_files.hpp"

#include <algorithm>
#include <fstream>
#include <functional>
#include <set>
#include <sstream>

#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tools/backends/host/search_path.hpp"
#include "tools/backends/supervisor/launcher.hpp"

namespace ordeal::tools {
namespace {

// Receives a command line, and the PATH that the scenario sets for it or else an empty string.
using CommandLineVisitor = std::function<void(Arguments& line, const std::string& path)>;

// Lets `visit` see, and possibly change, each command line, in the order of the printed scenario.
void visit_command_lines(Deployment& deployment, const CommandLineVisitor& visit) {
  const auto visit_in = [&](const Variables& environment, Arguments& line) {
    if (!line.empty()) visit(line, environment.contains("PATH") ? environment.at("PATH") : "");
  };
  for (NodeGroup& group : deployment.groups) {
    const auto visit_line = std::bind_front(visit_in, std::cref(group.environment));
    visit_line(group.command);
    visit_line(group.setup);
    if (group.ready) visit_line(group.ready->command);
    for (const std::string& role : group.roles.order) visit_line(group.roles.at(role).command);
    for (const std::string& version : group.versions.order) visit_line(group.versions.at(version));
    if (group.recovery) visit_line(group.recovery->state);
  }
  visit_in(deployment.client.environment, deployment.client.command);
}

// Returns the file that a node executes for `name`, or an empty string if there is none.
std::string program_path(const std::string& name, const std::string& path) {
  if (is_host_file(name)) return name;
  return find_program(name, path.empty() ? search_path().text : path);
}

// Folds the file's contents into `hash`. If the file exceeds 256 MiB, as a disk image may, only its
// size and evenly spaced samples are hashed.
std::uint64_t fold_file(std::uint64_t hash, const std::string& path) {
  constexpr std::streamoff kChunkBytes = 1 << 16;
  constexpr std::streamoff kChunksMax = 1 << 12;
  std::ifstream file(path, std::ios::binary | std::ios::ate);
  const std::streamoff size = file.tellg();
  const std::streamoff stride = std::max(kChunkBytes, size / kChunksMax);
  if (stride > kChunkBytes) hash = sim::fold(hash, static_cast<std::uint64_t>(size));
  std::string chunk(kChunkBytes, '\0');
  for (std::streamoff at = 0; at < size && file; at += stride) {
    const auto count = file.seekg(at).read(chunk.data(), kChunkBytes).gcount();
    hash = sim::fold(hash, sim::hash_bytes({chunk.data(), static_cast<std::size_t>(count)}));
  }
  return hash;
}

}  // namespace

BinaryHashes hash_program_files(Deployment deployment) {
  std::set<std::string> seen;
  std::map<std::string, std::uint64_t> hashes;
  const auto add = [&](const std::string& path) {
    if (!is_host_file(path) || !seen.insert(path).second) return;
    std::uint64_t& hash = hashes[std::filesystem::path(path).filename()];
    hash = fold_file(hash, path);
  };
  visit_command_lines(deployment, [&](const Arguments& arguments, const std::string& path) {
    add(program_path(arguments.front(), path));
    for (std::size_t i = 1; i < arguments.size(); ++i) {
      add(arguments[i]);
      if (arguments[i - 1] != "-c" || !arguments.front().ends_with("sh")) continue;
      std::istringstream script(arguments[i]);
      for (std::string word; script >> word;) add(program_path(word, path));
    }
  });
  BinaryHashes texts;
  for (const auto& [name, hash] : hashes) texts[name] = sim::digest_text(hash);
  return texts;
}

void relocate_program_files(Deployment& deployment, const std::filesystem::path& folder) {
  visit_command_lines(deployment, [&](Arguments& line, const std::string&) {
    for (std::string& path : line) {
      if (!path.starts_with('/') && is_host_file(path)) path = relative_file(path, folder);
    }
  });
}

}  // namespace ordeal::tools
