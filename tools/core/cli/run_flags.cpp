#include "tools/core/cli/run_flags.hpp"

#include "tools/core/scenario/values.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/parse_integer.hpp"

namespace ordeal::tools {
namespace {

Status read_time(const Invocation& call, RunFlags& flags) {
  if (!call.has(flag::kFor)) return {};
  if (call.has(flag::kSeed)) {
    return usage_error("CLI007",
                       "--seed and --for exclude each other: use --seeds A..B to begin at A");
  }
  ORDEAL_TRY(read_time_limit(call, flags));
  flags.daily_seeds = seeds_of_day(std::chrono::system_clock::now());
  return {};
}

Status read_shard(const Invocation& call, RunFlags& flags) {
  flags.results = call.values(flag::kResults);
  const auto text = call.value(flag::kShard);
  if (!text) return {};
  for (const auto& [name, is_given] : {std::pair("--results", !flags.results.empty()),
                                       std::pair("--junit", call.has(flag::kJunit))}) {
    if (!is_given) continue;
    return usage_error("CLI007", std::string("--shard and ") + name + " exclude each other");
  }
  const std::size_t slash = text->find('/');
  Shard shard;
  const bool is_read = slash != std::string::npos &&
                       parse_unsigned(std::string_view(*text).substr(0, slash), shard.number) &&
                       parse_unsigned(std::string_view(*text).substr(slash + 1), shard.count);
  if (!is_read || shard.number == 0 || shard.number > shard.count) {
    return bad_value("--shard", "a part such as 2/8, the second of eight", *text);
  }
  flags.shard = shard;
  return {};
}

Status read_overrides(const Invocation& call, RunFlags& flags) {
  for (const std::string& text : call.values(flag::kOverride)) {
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos || !is_decision_name(text.substr(0, equals))) {
      return bad_value("--override", "NAME=VALUE such as net/n1>n2/Ping/1/delay=5ms", text);
    }
    flags.overrides[text.substr(0, equals)] = text.substr(equals + 1);
  }
  return {};
}

Status read_limits(const Invocation& call, RunFlags& flags) {
  const auto failures = call.value(flag::kMaxFailures);
  if (failures && (!parse_unsigned(*failures, flags.failures_max) || flags.failures_max == 0)) {
    return bad_value("--max-failures", "a positive number", *failures);
  }
  if (const auto text = call.value(flag::kStall)) {
    std::uint64_t seconds = 0;
    if (!parse_unsigned(*text, seconds) || seconds == 0 || seconds > 86400) {
      return bad_value("--stall", "a number of seconds", *text);
    }
    flags.stall_seconds = static_cast<int>(seconds);
  }
  return {};
}

}  // namespace

Status read_seeds(const Invocation& call, const std::optional<std::string>& seed, RunFlags& flags) {
  if (seed && call.has(flag::kSeeds)) {
    return usage_error("CLI007", "--seed and --seeds exclude each other");
  }
  struct Source {
    const char* name;
    std::optional<std::string> word;
    bool is_single;
  };
  for (const Source& source :
       {Source{"--seed", seed, true}, Source{"--seeds", call.value(flag::kSeeds), false},
        Source{"SIM_SEED", call.env.variable("SIM_SEED"), true},
        Source{"SIM_SEEDS", call.env.variable("SIM_SEEDS"), false}}) {
    if (!source.word || (source.name[0] == 'S' && source.word->empty())) continue;
    auto range = parse_seeds(*source.word);
    const bool is_number = !source.word->contains('.');
    if (range && !source.is_single && is_number) range->first = 1;  // "--seeds 20" means 1..20
    if (!range || range->first > range->last || (source.is_single && !is_number)) {
      return bad_value(
          source.name,
          source.is_single ? "a whole number such as 17" : "a range such as 1..200, or a count",
          *source.word);
    }
    flags.seeds = SeedChoice{*range, source.name};
    return {};
  }
  return {};
}

Status read_jobs(const Invocation& call, RunFlags& flags) {
  flags.jobs = processor_count();
  const bool by_flag = call.has(flag::kJobs);
  if (!by_flag && !call.env.has("SIM_JOBS")) return {};
  const std::string word = by_flag ? *call.value(flag::kJobs) : *call.env.variable("SIM_JOBS");
  flags.jobs_source = by_flag ? "-j" : "SIM_JOBS";
  std::uint64_t number = 0;
  if (!parse_unsigned(word, number) || number == 0 || number > 1024) {
    return bad_value(flags.jobs_source, "a number of processes from 1 to 1024", word);
  }
  flags.jobs = static_cast<int>(number);
  return {};
}

Status read_output_format(const Invocation& call, Format& format) {
  constexpr Format kMeanings[] = {Format::human, Format::json, Format::jsonl};
  if (call.has(flag::kJson)) format = Format::json;
  if (const auto choice = call.choice(flag::kFormat)) format = kMeanings[*choice];
  if (!call.has(flag::kJson) || format == Format::json) return {};
  return usage_error("CLI007",
                     "--json and --format " + *call.value(flag::kFormat) + " exclude each other");
}

Keep read_keep(const Invocation& call) {
  constexpr Keep kMeanings[] = {Keep::fail, Keep::all, Keep::none};
  const auto choice = call.choice(flag::kKeep);
  return choice ? kMeanings[*choice] : Keep::automatic;
}

Status read_time_limit(const Invocation& call, RunFlags& flags) {
  const auto text = call.value(flag::kFor);
  if (!text) return {};
  sim::Duration time{};
  const bool is_read = sim::parse_duration(*text, time) || sim::parse_duration(*text + 's', time);
  if (!is_read || time <= sim::Duration{}) {
    return bad_value("--for", "a duration such as 2m", *text);
  }
  // Much more would overflow when it is added to the clock.
  if (time > std::chrono::years(100)) return bad_value("--for", "at most 100 years", *text);
  flags.time = time;
  return {};
}

Status read_search_flags(const Invocation& call, RunFlags& flags) {
  const Environment& env = call.env;
  flags.runs_dir = runs_folder(call.value(flag::kRunsDir), env);
  if (env.has("SIM_RUNS_DIR")) flags.runs_dir_source = "SIM_RUNS_DIR";
  if (call.has(flag::kRunsDir)) flags.runs_dir_source = "--runs-dir";
  if (flags.runs_dir.empty()) return bad_value("--runs-dir", "a folder", "");
  using Mode = ProgressMode;
  constexpr ProgressMode kMeanings[] = {Mode::automatic, Mode::bar, Mode::plain, Mode::json,
                                        Mode::none};
  if (env.has("CI") || env.has("GITHUB_ACTIONS")) flags.progress = Mode::plain;
  if (const auto choice = call.choice(flag::kProgress)) flags.progress = kMeanings[*choice];
  flags.color = call.color();
  return read_jobs(call, flags);
}

Status read_run_flags(const Invocation& call, RunFlags& flags) {
  flags.files = call.positionals;
  flags.sets = call.values(flag::kSet);
  flags.decisions = call.has(flag::kDecisions);
  flags.junit = call.value(flag::kJunit);
  flags.diagram = call.value(flag::kDiagram);
  flags.quiet = call.has(flag::kQuiet);
  flags.keep = read_keep(call);
  flags.continues_campaigns = flags.keep != Keep::none && !call.has(flag::kResults);
  ORDEAL_TRY(read_seeds(call, call.value(flag::kSeed), flags));
  ORDEAL_TRY(read_time(call, flags));
  ORDEAL_TRY(read_shard(call, flags));
  ORDEAL_TRY(read_search_flags(call, flags));
  ORDEAL_TRY(read_overrides(call, flags));
  ORDEAL_TRY(read_output_format(call, flags.format));
  if (flags.shard) {
    flags.format = Format::jsonl;
    flags.keep = Keep::none;  // the merging invocation reruns and saves runs
  }
  return read_limits(call, flags);
}

std::optional<SeedRange> parse_seeds(const std::string& text) {
  const std::size_t dots = text.find("..");
  SeedRange range;
  if (!parse_unsigned(std::string_view(text).substr(0, dots), range.first)) return std::nullopt;
  if (dots == std::string::npos) return SeedRange{range.first, range.first};
  if (!parse_unsigned(std::string_view(text).substr(dots + 2), range.last)) return std::nullopt;
  return range.first <= range.last ? std::optional(range) : std::nullopt;
}

SeedRange seeds_of_day(std::chrono::system_clock::time_point now) {
  const std::chrono::year_month_day day(std::chrono::floor<std::chrono::days>(now));
  const auto year = static_cast<std::uint64_t>(static_cast<int>(day.year())) % 100;
  const std::uint64_t date =
      (year * 100 + static_cast<unsigned>(day.month())) * 100 + static_cast<unsigned>(day.day());
  constexpr std::uint64_t kSeedsOfDay = 10'000'000;
  return {date * kSeedsOfDay + 1, (date + 1) * kSeedsOfDay - 1};
}

std::optional<std::uint64_t> parse_count(const std::string& text) {
  std::uint64_t unit = 1;
  std::string_view digits = text;
  if (text.ends_with('k')) unit = 1'000;
  if (text.ends_with('M')) unit = 1'000'000;
  if (text.ends_with('G')) unit = 1'000'000'000;
  if (unit != 1) digits.remove_suffix(1);
  std::uint64_t number = 0;
  if (!parse_unsigned(digits, number) || number > UINT64_MAX / unit) return std::nullopt;
  return number * unit;
}

Status read_instant(const Invocation& call, const Flag& flag, sim::Time& time) {
  const auto text = call.value(flag);
  sim::Duration since{};
  if (text && !sim::parse_duration(*text, since)) {
    return bad_value(flag.name, "a time with its unit, as in " + std::string(flag.name) + " 13.98s",
                     *text);
  }
  if (since < sim::Duration{}) return bad_value(flag.name, "a time of 0s or later", *text);
  if (text) time = sim::Time{} + since;
  return {};
}

}  // namespace ordeal::tools
