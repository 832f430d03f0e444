#include "tools/backends/servers/program_files.hpp"

#include <algorithm>
#include <fstream>
#include <functional>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tools/backends/servers/deployment.hpp"
#include "tools/backends/supervisor/launcher.hpp"
#include "tools/backends/supervisor/search_path.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {
namespace {

// Receives a command line, and the PATH that the scenario sets for it or else an empty string.
using CommandLineVisitor = std::function<void(Json& line, const std::string& path)>;

void visit_command_lines(Json& json, std::string path, const CommandLineVisitor& visit) {
  if (!json.is_structured()) return;
  if (json.contains("env") && json["env"].contains("PATH"))
    path = json["env"]["PATH"].get<std::string>();
  for (const auto& [key, value] : json.items()) {
    const bool is_command_line =
        (key == "command" || key == "setup" || key == "state") && value.is_array();
    is_command_line ? visit(value, path) : visit_command_lines(value, path, visit);
  }
}

// Returns `settings` after `visit` has seen, and possibly changed, each of their command lines.
protocols::Settings with_command_lines(protocols::Settings settings,
                                       const CommandLineVisitor& visit) {
  if (!settings.contains(kGroupsSetting)) return settings;
  for (const char* name : {kGroupsSetting, kClientSetting}) {
    if (!settings.contains(name)) continue;
    Json json = Json::parse(settings[name]);
    visit_command_lines(json, "", visit);
    settings[name] = compact_json(json);
  }
  return settings;
}

// Returns the file that a node executes for `name`, or an empty string if there is none.
std::string program_path(const std::string& name, const std::string& path) {
  if (is_host_file(name)) return name;
  return find_program(name, path.empty() ? search_path().text : path);
}

// Of a file of more than 256 MiB, which may be a disk image, hashes the size and evenly spaced
// samples.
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

BinaryHashes binary_hashes(const protocols::Settings& settings) {
  std::set<std::string> seen;
  std::map<std::string, std::uint64_t> hashes;
  const auto add = [&](const std::string& path) {
    if (!is_host_file(path) || !seen.insert(path).second) return;
    std::uint64_t& hash = hashes[std::filesystem::path(path).filename()];
    hash = fold_file(hash, path);
  };
  with_command_lines(settings, [&](const Json& line, const std::string& path) {
    const Arguments arguments = line;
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

std::string changed_binaries_text(const BinaryHashes& recorded,
                                  const protocols::Settings& settings) {
  const BinaryHashes current = binary_hashes(settings);
  std::string text;
  for (const auto& [name, hash] : recorded) {
    const std::string now = current.contains(name) ? current.at(name) : "missing";
    if (now != hash) text += (text.empty() ? "" : ", ") + name + " (now " + now + ')';
  }
  return text;
}

std::string relative_file(const std::filesystem::path& file, const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path here = fs::current_path(error);
  const fs::path parent = fs::proximate((here / file).parent_path(), here / folder, error);
  return error ? file : (parent / file.filename()).lexically_normal();
}

protocols::Settings settings_for_folder(protocols::Settings settings,
                                        const std::filesystem::path& folder) {
  return with_command_lines(std::move(settings), [&](Json& line, const std::string&) {
    for (Json& argument : line) {
      const std::string path = argument;
      if (!path.starts_with('/') && is_host_file(path)) argument = relative_file(path, folder);
    }
  });
}

}  // namespace ordeal::tools
