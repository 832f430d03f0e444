#include "tools/core/store/shard_results.hpp"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "sim/trace/trace.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/program_coverage.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

RunOrigin origin_of(const Json& line) {
  return {line.at("scenario_hash"), line.value("overrides", std::string()), line.at("sim"),
          line.value("programs", std::string())};
}

constexpr std::size_t kBlockRunsMax = 256;

Json block_json(const std::vector<RunRecord>& block) {
  RunRecord sums = block.front();
  sums.checks.clear();
  sums.faults.clear();
  sums.warnings.clear();
  Json runs = Json::array();
  for (const RunRecord& run : block) {
    if (&run != &block.front()) add_coverage(run, sums);
    std::vector<std::ptrdiff_t> warnings;
    for (const protocols::Warning& warning : run.warnings) {
      const auto first = std::ranges::find_if(sums.warnings, [&](const protocols::Warning& known) {
        return known.code == warning.code && (!known.code.empty() || known.text == warning.text);
      });
      warnings.push_back(first - sums.warnings.begin());
      if (first == sums.warnings.end()) sums.warnings.push_back(warning);
    }
    runs.push_back({run.seed, sim::digest_text(run.digest), run.events, run.simulated_ns,
                    run.wall_ns / 1000, run.operations, run.ok, warnings});
  }
  Json json = to_json(sums);
  json["runs"] = std::move(runs);
  return json;
}

// Returns the records of a line. Throws nlohmann::json exceptions on malformed input.
std::vector<RunRecord> records_of(const Json& line) {
  const RunRecord sums = record_from_json(line);
  if (!line.contains("runs")) return {sums};
  std::vector<RunRecord> records;
  for (const Json& run : line["runs"]) {
    RunRecord& record = records.empty() ? records.emplace_back(sums) : records.emplace_back();
    record.scenario = sums.scenario;
    record.expected = sums.expected;
    record.determinism = sums.determinism;
    record.seed = run.at(0);
    parse_digest(run.at(1), record.digest);
    record.events = run.at(2);
    record.simulated_ns = run.at(3);
    record.wall_ns = run.at(4).get<std::int64_t>() * 1000;
    record.operations = run.at(5);
    record.ok = run.at(6);
    record.warnings.clear();
    for (const std::size_t index : run.at(7)) record.warnings.push_back(sums.warnings.at(index));
  }
  return records;
}

}  // namespace

void add_origin(const RunOrigin& origin, Json& line) {
  line["scenario_hash"] = origin.scenario_hash;
  if (!origin.overrides.empty()) line["overrides"] = origin.overrides;
  line["sim"] = origin.version;
  if (!origin.programs.empty()) line["programs"] = origin.programs;
}

void ShardWriter::write(const RunOrigin& origin, Json line) {
  add_origin(origin, line);
  if (is_timed_) line["timed"] = true;
  if (shard_) line.update({{"shard", shard_->number}, {"shards", shard_->count}});
  out_ << compact_json(line) << '\n' << std::flush;
}

void ShardWriter::add(const RunOrigin& origin, const RunRecord& record, bool needs_details) {
  const bool is_plain = record.verdict == RunVerdict::pass && record.unused_overrides.empty() &&
                        record.bad_overrides.empty() && record.failures.empty() && !needs_details;
  const bool fits = !block_.empty() && block_.size() < kBlockRunsMax && origin == origin_ &&
                    record.determinism == block_.front().determinism;
  if (!is_plain) return write(origin, to_json(record));
  // The first run of a block gets all of its coverage.
  if (!fits || record.coverage.contains(kFunctionsCategory) ||
      record.coverage.contains(kLogPatternsCategory))
    flush();
  origin_ = origin;
  block_.push_back(record);
}

void ShardWriter::flush() {
  if (!block_.empty()) write(origin_, block_json(block_));
  block_.clear();
}

std::vector<std::string> ShardResults::Source::missing_shards() const {
  constexpr std::size_t kNamedMax = 20;
  std::vector<std::string> missing;
  for (const auto& [count, numbers] : timed_shards.empty() ? other_shards : timed_shards) {
    if (numbers.size() >= count) return {};
    for (std::uint64_t number = 1; number <= count && missing.size() < kNamedMax; ++number) {
      if (!numbers.contains(number))
        missing.push_back(std::to_string(number) + '/' + std::to_string(count));
    }
  }
  return missing;
}

Status ShardResults::add(const fs::path& place) {
  std::error_code error;
  if (!fs::is_directory(place, error)) return add_file(place);
  std::vector<fs::path> files;
  for (const auto& entry : fs::recursive_directory_iterator(place, error)) {
    if (entry.path().extension() == ".jsonl") files.push_back(entry.path());
  }
  if (error) return Error{ExitCode::invalid_file, place.string() + ": " + error.message()};
  if (files.empty()) return Error{ExitCode::invalid_file, place.string() + " has no .jsonl file"};
  std::ranges::sort(files);
  for (const fs::path& file : files) ORDEAL_TRY(add_file(file));
  return {};
}

Status ShardResults::add_file(const fs::path& file) {
  std::ifstream in(file, std::ios::binary);
  if (!in) return Error{ExitCode::invalid_file, "cannot read " + file.string()};
  files_.push_back(file);
  std::uint64_t begin = 0;
  std::uint64_t number = 1;
  for (std::string text; std::getline(in, text); begin += text.size() + 1, ++number) {
    if (in.eof()) break;  // truncated line: the writer was killed
    try {
      add_line(Json::parse(text), {files_.size() - 1, begin, {}, false});
    } catch (const Json::exception&) {
      return Error{ExitCode::invalid_file, file.string() + ':' + std::to_string(number) +
                                               ": expected a run, as `sim run --shard` prints it"};
    }
  }
  return {};
}

// A line that overlaps an earlier one is ignored, because its sums would count runs twice.
void ShardResults::add_line(const Json& json, Line line) {
  std::vector<std::uint64_t> seeds;
  if (!json.contains("runs")) seeds.push_back(json.at("seed"));
  for (const Json& run : json.value("runs", Json::array())) seeds.push_back(run.at(0));
  Source& source = sources_.try_emplace(origin_of(json), Source{json.at("scenario"), files_.back()})
                       .first->second;
  line.is_timed = json.value("timed", false);
  auto& shards = line.is_timed ? source.timed_shards : source.other_shards;
  if (json.contains("shard"))
    shards[json.at("shards")].insert(json.at("shard").get<std::uint64_t>());
  const bool has_failed =
      json.contains("failures") || suggests_bug(json.value("code", std::string()));
  if (has_failed && !json.value("expected", false)) {
    const RunRecord record = record_from_json(json);
    std::vector<FailureKey>& keys = source.failures[record.seed];
    for (const RunFailure& failure : record.failures) keys.push_back(failure.key);
    if (suggests_bug(record.key.code)) keys.push_back(record.key);
  }
  auto& known = runs_[origin_of(json)];
  const auto is_known = [&](std::uint64_t seed) { return known.contains(seed); };
  if (seeds.empty() || std::ranges::any_of(seeds, is_known)) return;
  for (const std::uint64_t seed : seeds) known.emplace(seed, lines_.size());
  line.seeds = {std::ranges::min(seeds), std::ranges::max(seeds)};
  lines_.push_back(line);
}

std::vector<std::uint64_t> ShardResults::seeds(const RunOrigin& origin, bool only_timed) const {
  std::vector<std::uint64_t> seeds;
  if (!has(origin)) return seeds;
  for (const auto& [seed, line] : runs_.at(origin)) {
    if (lines_[line].is_timed || !only_timed) seeds.push_back(seed);
  }
  return seeds;
}

std::optional<RunRecord> ShardResults::find(const RunOrigin& origin, std::uint64_t seed,
                                            SeedRange sweep) {
  const auto runs = runs_.find(origin);
  if (runs == runs_.end() || !runs->second.contains(seed)) return std::nullopt;
  const std::size_t index = runs->second.at(seed);
  const Line& line = lines_[index];
  if (line.seeds.first < sweep.first || line.seeds.last > sweep.last) return std::nullopt;
  if (!unclaimed_.contains({index, seed})) {
    std::ifstream in(files_[line.file], std::ios::binary);
    in.seekg(static_cast<std::streamoff>(line.offset));
    std::string text;
    std::getline(in, text);
    try {
      const Json json = Json::parse(text);
      for (RunRecord& record : records_of(json)) {
        const std::pair key(index, record.seed);
        if (origin_of(json) == origin) unclaimed_.emplace(key, std::move(record));
      }
    } catch (const Json::exception&) {  // reported below
    }
  }
  if (auto found = unclaimed_.extract({index, seed})) return std::move(found.mapped());
  throw std::runtime_error(files_[line.file].string() + " has changed while it was read");
}

}  // namespace ordeal::tools
