#include "tools/store/shard_results.hpp"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <stdexcept>

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

RunOrigin origin_of(const Json& line) {
  return {line.at("scenario_hash"), line.value("overrides", std::string()), line.at("sim")};
}

}  // namespace

void add_origin(const RunOrigin& origin, Json& line) {
  line["scenario_hash"] = origin.scenario_hash;
  if (!origin.overrides.empty()) line["overrides"] = origin.overrides;
  line["sim"] = origin.version;
}

std::string ShardResults::add(const fs::path& place) {
  std::error_code error;
  if (!fs::is_directory(place, error)) return add_file(place);
  std::vector<fs::path> files;
  for (const auto& entry : fs::recursive_directory_iterator(place, error)) {
    if (entry.path().extension() == ".jsonl") files.push_back(entry.path());
  }
  if (error) return place.string() + ": " + error.message();
  if (files.empty()) return place.string() + " has no .jsonl file";
  std::ranges::sort(files);
  for (const fs::path& file : files) {
    if (std::string problem = add_file(file); !problem.empty()) return problem;
  }
  return "";
}

std::string ShardResults::add_file(const fs::path& file) {
  std::ifstream in(file, std::ios::binary);
  if (!in) return "cannot read " + file.string();
  files_.push_back(file);
  std::uint64_t begin = 0;
  std::uint64_t number = 1;
  for (std::string text; std::getline(in, text); begin += text.size() + 1, ++number) {
    if (in.eof()) break;  // truncated line: the writer was killed
    try {
      const Json line = Json::parse(text);
      runs_[origin_of(line)].try_emplace(line.at("seed"), Location{files_.size() - 1, begin});
    } catch (const Json::exception&) {
      return file.string() + ':' + std::to_string(number) +
             ": expected a run, as `sim run --shard` prints it";
    }
  }
  return "";
}

std::optional<RunRecord> ShardResults::find(const RunOrigin& origin, std::uint64_t seed) const {
  const auto runs = runs_.find(origin);
  if (runs == runs_.end()) return std::nullopt;
  const auto place = runs->second.find(seed);
  if (place == runs->second.end()) return std::nullopt;
  const fs::path& file = files_[place->second.file];
  std::ifstream in(file, std::ios::binary);
  in.seekg(static_cast<std::streamoff>(place->second.begin));
  std::string text;
  std::getline(in, text);
  try {
    const Json line = Json::parse(text);
    if (line.at("seed") == seed && origin_of(line) == origin) return record_from_json(line);
  } catch (const Json::exception&) {  // reported below
  }
  throw std::runtime_error(file.string() + " has changed while it was read");
}

}  // namespace ordeal::tools
