#include "tools/core/session/campaign_state.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <utility>

#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/session/fuzzing.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kStoredKeysMax = 100;

// The contents of the scenario and of its programs are left out: an edit continues the campaign.
fs::path campaign_folder(const RunFlags& flags, const ValidatedScenario& validated) {
  std::error_code ignored;
  sim::Overrides overrides = flags.overrides;
  std::string inputs = fs::proximate(fs::absolute(validated.file, ignored), ignored).string();
  if (validated.fuzzer) inputs += "\nfuzz" + fuzzer_flags(*validated.fuzzer, overrides);
  for (const std::string& set : flags.sets) {
    if (!set.starts_with("known_failures")) inputs += '\n' + set;
  }
  for (const auto& [name, value] : overrides) inputs += '\n' + name + '=' + value;
  return fs::path(flags.runs_dir) / kCampaignsFolder /
         (folder_name(validated.scenario.name) + '-' + short_digest(sim::hash_bytes(inputs)));
}

// A failure keeps its identity when an edit moves its site.
std::string lasting_identity(const RunFailure& failure) {
  return FailurePattern::of(failure.key).text();
}

}  // namespace

CampaignState::CampaignState(RunSession& session, const ValidatedScenario& validated,
                             SeedChoice& seeds)
    : session_(session), shard_(session.flags().shard.value_or(Shard{})) {
  if (!seeds.is_daily || !session.flags().continues_campaigns) return;
  folder_ = campaign_folder(session.flags(), validated);
  const std::string suffix = "-of-" + std::to_string(shard_.count) + ".next";
  const fs::path own = folder_ / (std::to_string(shard_.number) + suffix);
  std::uint64_t next = 0;
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder_, ignored)) {
    const fs::path& file = entry.path();
    if (file.extension() == ".json") read_failure(file);
    // The other shards of the same count have other seeds.
    if (file.extension() != ".next" || (file != own && file.string().ends_with(suffix))) continue;
    if (std::uint64_t seed = 0; std::ifstream(file) >> seed) next = std::max(next, seed);
  }
  std::ranges::sort(failed_seeds_);
  if (!failed_seeds_.empty()) next = std::max(next, failed_seeds_.back() + 1);
  if (next > seeds.range.first) {
    const std::uint64_t period = seeds.stride * seeds.block_size;
    const std::uint64_t shift = (next - seeds.range.first + period - 1) / period * period;
    seeds.range = {seeds.range.first + shift, seeds.range.last + shift};
  }
  fs::create_directories(folder_, ignored);
  position_ = Descriptor(::open(own.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0666));
  if (!position_) session.warn("cannot write " + own.string() + "; a restart repeats these seeds");
  if (next == 0) return;
  note(validated.scenario.name + " continues at seed " + std::to_string(seeds.range.first) +
       "; to start over, remove " + folder_.string());
  std::vector<std::string> failed;
  for (const std::uint64_t seed : failed_seeds_) failed.push_back(std::to_string(seed));
  if (!failed.empty())
    note("repeating " + counted(failed.size(), "seed") +
         " that failed earlier: " + joined(failed, ", "));
}

void CampaignState::note(const std::string& text) {
  session_.env().err << list_item_line("note: ", text) << std::flush;
}

void CampaignState::read_failure(const fs::path& file) {
  try {
    const Json json = Json::parse(read_file_or_empty(file));
    if (json.at("shard") != shard_.number && json.at("shards") == shard_.count) return;
    earlier_[json.at("seed")] = json.at("failures").get<Descriptions>();
    failed_seeds_.push_back(json.at("seed"));
    if (json.value("runaway", false)) runaway_seeds_.insert(failed_seeds_.back());
  } catch (const Json::exception&) {
    session_.warn("cannot read the earlier failure " + file.string());
  }
}

void CampaignState::update_failures(const RunRecord& record) {
  Descriptions lost = earlier_.contains(record.seed) ? earlier_.at(record.seed) : Descriptions();
  Descriptions kept;
  for (const RunFailure& failure : record.failures) {
    lost.erase(lasting_identity(failure));
    if (failure.is_known || stored_keys_.size() >= kStoredKeysMax) continue;
    if (stored_keys_.emplace(failure.key, failure.needs).second)
      kept[lasting_identity(failure)] = failure.description;
  }
  if (suggests_bug(record.key.code) && !record.has(record.key)) {
    const std::string identity = FailurePattern::of(record.key).text();
    lost.erase(identity);
    if (stored_keys_.emplace(record.key, std::nullopt).second) kept[identity] = record.title;
  }
  // A run that another failure or a lack of evidence has cut short says nothing about the others.

  if (!lost.empty() && (record.verdict != RunVerdict::pass ||
                        std::ranges::any_of(record.failures, &is_crash, &RunFailure::key))) {
    note("seed " + std::to_string(record.seed) +
         " may not have reached its earlier failure, and will be repeated again");
    kept.merge(lost);
  }
  for (const auto& [identity, description] : lost) {
    note("seed " + std::to_string(record.seed) +
         " no longer has this failure, which does not prove a fix: " + description);
  }
  const fs::path file = folder_ / (std::to_string(record.seed) + ".json");
  if (std::error_code ignored; kept.empty()) return void(fs::remove(file, ignored));
  // Every other repetition gets all of the time, because the seed may have become merely slow.
  const bool is_runaway = record.key.code == kRunawayCode && earlier_.contains(record.seed) &&
                          !runaway_seeds_.contains(record.seed);
  const Json json = {{"seed", record.seed},
                     {"shard", shard_.number},
                     {"shards", shard_.count},
                     {"runaway", is_runaway},
                     {"failures", kept}};
  session_.warn_if_failed(write_file_atomically(file, compact_json(json) + '\n'));
}

void CampaignState::add(const RunRecord& record) {
  if (!position_) return;
  const bool is_repeated = earlier_.contains(record.seed);
  if (!record.failures.empty() || suggests_bug(record.key.code) || (is_repeated && !record.died))
    update_failures(record);
  // The merge ignores a whole block of results if an earlier output has one of its seeds.
  if (std::exchange(was_repeated_, is_repeated)) session_.commit();
  if (is_repeated) return;
  const std::string next = std::to_string(record.seed + 1) + '\n';
  if (::pwrite(position_.number(), next.data(), next.size(), 0) < 0)
    session_.warn("cannot write to " + folder_.string() + "; a restart repeats these seeds");
}

}  // namespace ordeal::tools
