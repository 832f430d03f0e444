#include "tools/core/cli/run_flags.hpp"

#include "tools/core/scenario/values.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/suggest.hpp"

namespace ordeal::tools {
namespace {

using Problem = std::optional<UsageError>;

UsageError bad_value(const std::string& flag_name, const std::string& wanted,
                     const std::string& word) {
  return {"CLI006", flag_name + " takes " + wanted + ", not \"" + word + '"'};
}

Problem read_seeds(const RunArgs& args, const Environment& env, RunFlags& flags) {
  if (args.seed && args.seeds) {
    return UsageError{"CLI007", "--seed and --seeds exclude each other"};
  }
  struct Source {
    const char* name;
    std::optional<std::string> word;
    bool one;
  };
  for (const Source& source :
       {Source{"--seed", args.seed, true}, Source{"--seeds", args.seeds, false},
        Source{"SIM_SEED", env.variable("SIM_SEED"), true},
        Source{"SIM_SEEDS", env.variable("SIM_SEEDS"), false}}) {
    if (!source.word || (source.name[0] == 'S' && source.word->empty())) continue;
    auto range = parse_seeds(*source.word);
    const bool is_number = source.word->find('.') == std::string::npos;
    if (range && !source.one && is_number) range->first = 1;  // "--seeds 20" means 1..20
    if (!range || range->first > range->last || (source.one && !is_number)) {
      return bad_value(
          source.name,
          source.one ? "a whole number such as 17" : "a range such as 1..200, or a count",
          *source.word);
    }
    flags.seeds = SeedChoice{*range, source.name};
    return std::nullopt;
  }
  return std::nullopt;
}

Problem read_time(const RunArgs& args, RunFlags& flags) {
  if (!args.time) return std::nullopt;
  if (args.seed) {
    return UsageError{"CLI007",
                      "--seed and --for exclude each other: use --seeds A..B to begin at A"};
  }
  sim::Duration time{};
  const bool is_read =
      sim::parse_duration(*args.time, time) || sim::parse_duration(*args.time + 's', time);
  if (!is_read || time <= sim::Duration{}) {
    return bad_value("--for", "a duration such as 2m", *args.time);
  }
  // Much more would overflow when it is added to the clock.
  if (time > std::chrono::years(100)) return bad_value("--for", "at most 100 years", *args.time);
  flags.time = time;
  flags.daily_seeds = seeds_of_day(std::chrono::system_clock::now());
  return std::nullopt;
}

Problem read_shard(const RunArgs& args, RunFlags& flags) {
  flags.results = args.results;
  if (!args.shard) return std::nullopt;
  for (const auto& [name, is_given] : {std::pair("--results", !args.results.empty()),
                                       std::pair("--junit", args.junit.has_value())}) {
    if (!is_given) continue;
    return UsageError{"CLI007", std::string("--shard and ") + name + " exclude each other"};
  }
  const std::size_t slash = args.shard->find('/');
  Shard shard;
  const bool is_read =
      slash != std::string::npos &&
      parse_unsigned(std::string_view(*args.shard).substr(0, slash), shard.number) &&
      parse_unsigned(std::string_view(*args.shard).substr(slash + 1), shard.count);
  if (!is_read || shard.number == 0 || shard.number > shard.count) {
    return bad_value("--shard", "a part such as 2/8, the second of eight", *args.shard);
  }
  flags.shard = shard;
  return std::nullopt;
}

Problem read_jobs(const RunArgs& args, const Environment& env, RunFlags& flags) {
  flags.jobs = processor_count();
  const bool by_flag = args.jobs.has_value();
  if (!by_flag && !env.has("SIM_JOBS")) return std::nullopt;
  const std::string word = by_flag ? *args.jobs : *env.variable("SIM_JOBS");
  flags.jobs_source = by_flag ? "-j" : "SIM_JOBS";
  std::uint64_t number = 0;
  if (!parse_unsigned(word, number) || number == 0 || number > 1024) {
    return bad_value(flags.jobs_source, "a number of processes from 1 to 1024", word);
  }
  flags.jobs = static_cast<int>(number);
  return std::nullopt;
}

Problem read_overrides(const RunArgs& args, RunFlags& flags) {
  for (const std::string& text : args.overrides) {
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos || !is_decision_name(text.substr(0, equals))) {
      return bad_value("--override", "NAME=VALUE such as net/n1>n2/Ping/1/delay=5ms", text);
    }
    flags.overrides[text.substr(0, equals)] = text.substr(equals + 1);
  }
  return std::nullopt;
}

// Parses a flag whose argument names an enumerator. Leaves `value` unchanged if the flag is absent.
template <class Enumeration>
Problem read_choice(const std::string& flag, const std::optional<std::string>& word,
                    const std::vector<std::pair<std::string, Enumeration>>& choices,
                    Enumeration& value) {
  if (!word) return std::nullopt;
  std::vector<std::string> names;
  for (const auto& [name, choice] : choices) {
    if (*word == name) {
      value = choice;
      return std::nullopt;
    }
    names.push_back(name);
  }
  return check_choice(flag, *word, names);
}

Problem read_output(const RunArgs& args, const Environment& env, RunFlags& flags) {
  if (args.json && args.format && *args.format != "json") {
    return UsageError{"CLI007", "--json and --format " + *args.format + " exclude each other"};
  }
  if (args.json) flags.format = Format::json;
  const std::vector<std::pair<std::string, Format>> formats = {
      {"human", Format::human}, {"json", Format::json}, {"jsonl", Format::jsonl}};
  if (auto problem = read_choice("--format", args.format, formats, flags.format)) return problem;
  const std::vector<std::pair<std::string, Keep>> keeps = {
      {"fail", Keep::fail}, {"all", Keep::all}, {"none", Keep::none}};
  if (auto problem = read_choice("--keep", args.keep, keeps, flags.keep)) return problem;
  if (env.has("CI") || env.has("GITHUB_ACTIONS")) flags.progress = ProgressMode::plain;
  const std::vector<std::pair<std::string, ProgressMode>> modes = {
      {"auto", ProgressMode::automatic},
      {"bar", ProgressMode::bar},
      {"plain", ProgressMode::plain},
      {"json", ProgressMode::json},
      {"none", ProgressMode::none}};
  if (auto problem = read_choice("--progress", args.progress, modes, flags.progress))
    return problem;
  flags.color = args.color.value_or("auto");
  return check_color(flags.color);
}

Problem read_limits(const RunArgs& args, RunFlags& flags) {
  if (args.budget) {
    flags.budget = parse_count(*args.budget);
    if (!flags.budget || *flags.budget == 0) {
      return bad_value("--budget", "a number of steps such as 200M", *args.budget);
    }
  }
  if (args.failures_max &&
      (!parse_unsigned(*args.failures_max, flags.failures_max) || flags.failures_max == 0)) {
    return bad_value("--max-failures", "a positive number", *args.failures_max);
  }
  if (args.stall) {
    std::uint64_t seconds = 0;
    if (!parse_unsigned(*args.stall, seconds) || seconds == 0 || seconds > 86400) {
      return bad_value("--stall", "a number of seconds", *args.stall);
    }
    flags.stall_seconds = static_cast<int>(seconds);
  }
  return std::nullopt;
}

void add_checking(RunArgs& args, CommandLine& line) {
  line.add({"--budget", "STEPS", "checker search steps per key; default: 200M"}, args.budget);
  line.add({"--classify", "",
            "find the strongest satisfied and the weakest violated models; default: for a reported "
            "violation, up to 10,000 operations"},
           args.classify);
  line.add({"--verify", "",
            "produce a certificate for each verdict (an order that explains the history, or a "
            "subset that fails alone) and verify it independently"},
           args.verify);
}

}  // namespace

void add_seed_flags(RunArgs& args, CommandLine& line) {
  line.add({"--seed", "N", "the seed; default: the scenario's seeds, or 1"}, args.seed);
  line.add({"--seeds", "A..B", "every seed from A to B; a single number N means 1..N"}, args.seeds);
  line.add({"--for", "TIME",
            "run as many seeds as fit in this wall-clock time, such as 2m, shared among the "
            "scenarios; without --seeds, the seeds change daily"},
           args.time);
  line.add({"--shard", "I/N",
            "run part I of N of the seeds, on one of N machines; prints results for --results, "
            "without a verdict"},
           args.shard);
  line.add({"--results", "PATH",
            "merge results from a --shard output file, or a folder of them, instead of running "
            "those seeds again; repeatable"},
           args.results);
  line.add({"--max-failures", "N", "stop after this many failing seeds; default: no limit"},
           args.failures_max);
}

void add_output_flags(RunArgs& args, CommandLine& line) {
  line.add({"--json", "", "the same as --format json"}, args.json);
  line.add(
      {"--format", "FORMAT", "human (default), json: one document, or jsonl: one line per run"},
      args.format);
  line.add({"--junit", "OUT.xml", "write a JUnit report with one test case per scenario"},
           args.junit);
  line.add({"--diagram", "OUT.html", "write an HTML diagram of the reported run"}, args.diagram);
  line.add({"--runs-dir", "DIR", "directory of saved runs; default: runs"}, args.runs_dir);
  line.add(
      {"--keep", "WHICH",
       "which runs to save: fail, all or none; default: single runs, and the failures of a sweep"},
      args.keep);
}

void add_process_flags(RunArgs& args, CommandLine& line) {
  line.add({"-j,--jobs", "N", "number of worker processes; default: one per processor"}, args.jobs);
  line.add({"--stall", "SECONDS",
            "wall-clock time without an event after which a run counts as stalled; default: 10"},
           args.stall);
  line.add({"--progress", "HOW", "progress on stderr: auto, bar, plain, json or none"},
           args.progress);
  line.add({"--color", "WHEN", "auto, always or never"}, args.color);
  line.add({"-q,--quiet", "", "verdicts only"}, args.quiet);
}

CommandLine run_command_line(RunArgs& args) {
  CommandLine line(
      "run", "run SCENARIO... [flags]",
      "simulates scenarios with one or many seeds and reports the results.",
      {{"run scenarios/raft/quiet_cluster.yaml", "one run"},
       {"run regressions", "all scenarios below a folder"},
       {"run FILE --seed 17", "another seed"},
       {"run FILE --seeds 1..200 -j 2", "200 seeds in two processes"},
       {"run FILE... --for 2m", "for two minutes, with new seeds each day"},
       {"run FILE --seeds 9000 --shard 2/3 >results/2.jsonl", "a third, on one of three machines"},
       {"run FILE --seeds 9000 --results results", "merge the results of all three"},
       {"run FILE --set network.loss=5%", "with one key of the scenario changed"},
       {"run FILE --decisions", "every named decision of the run"},
       {"run FILE --override faults/1/happens=false", "with one decision replaced"},
       {"run FILE --diagram run.html", "also write a diagram of the messages"},
       {"run FILE --json", "print one JSON document"}});
  line.add_positionals("SCENARIO", args.files, 1, 0);
  add_seed_flags(args, line);
  line.add({"--set", "PATH=VALUE", "set a key of the scenario: --set network.loss=5%; repeatable"},
           args.sets);
  line.add({"--override", "NAME=VALUE", "replace a named decision; repeatable"}, args.overrides);
  line.add({"--decisions", "", "list the run's decisions in the order they were made"},
           args.decisions);
  line.add_no_exec();
  add_output_flags(args, line);
  add_checking(args, line);
  add_process_flags(args, line);
  return line;
}

std::variant<RunFlags, UsageError> read_run_flags(const RunArgs& args, const Environment& env) {
  RunFlags flags;
  flags.files = args.files;
  flags.sets = args.sets;
  flags.decisions = args.decisions;
  flags.verify = args.verify;
  flags.classify = args.classify;
  flags.junit = args.junit;
  flags.diagram = args.diagram;
  flags.quiet = args.quiet;
  if (args.runs_dir) {
    flags.runs_dir = *args.runs_dir;
    flags.runs_dir_source = "--runs-dir";
  } else if (env.has("SIM_RUNS_DIR")) {
    flags.runs_dir = *env.variable("SIM_RUNS_DIR");
    flags.runs_dir_source = "SIM_RUNS_DIR";
  }
  if (flags.runs_dir.empty()) return bad_value("--runs-dir", "a folder", "");
  if (auto problem = read_seeds(args, env, flags)) return *problem;
  if (auto problem = read_time(args, flags)) return *problem;
  if (auto problem = read_shard(args, flags)) return *problem;
  if (auto problem = read_jobs(args, env, flags)) return *problem;
  if (auto problem = read_overrides(args, flags)) return *problem;
  if (auto problem = read_output(args, env, flags)) return *problem;
  if (auto problem = read_limits(args, flags)) return *problem;
  if (flags.shard) {
    flags.format = Format::jsonl;
    flags.keep = Keep::none;  // the merging invocation reruns and saves runs
  }
  return flags;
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

std::optional<UsageError> check_choice(const std::string& flag, const std::string& word,
                                       const std::vector<std::string>& choices) {
  std::string all;
  for (const std::string& choice : choices) {
    if (choice == word) return std::nullopt;
    all += (all.empty() ? "" : ", ") + choice;
  }
  const std::string meant = nearest_or_completion(word, choices);
  const std::string question = did_you_mean(meant);
  constexpr std::size_t kListedMax = 6;  // a longer list does not help with a typo
  if (!meant.empty() && choices.size() > kListedMax) {
    return UsageError{"CLI006", flag + " does not accept \"" + word + '"' + question};
  }
  UsageError error = bad_value(flag, "one of " + all, word);
  error.text += question;
  return error;
}

std::optional<UsageError> check_color(const std::string& word) {
  return check_choice("--color", word, {"auto", "always", "never"});
}

}  // namespace ordeal::tools
