#include <sstream>

#include "tools/analysis/fuzz/fuzz_target.hpp"
#include "tools/core/cli/cmd_run.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/store/run_folder.hpp"

namespace ordeal::tools {
namespace {

// The arguments of `sim fuzz` as typed.
struct FuzzArgs {
  RunArgs run;
  std::optional<std::string> faults;
  bool prints = false;
};

CommandLine fuzz_command_line(FuzzArgs& args) {
  CommandLine line(
      "fuzz", "fuzz PROTOCOL|SCENARIO [flags]",
      "searches for bugs: each seed draws its own cluster size, settings, workload, operator "
      "commands and faults. Runs for 60 seconds unless --for or --seeds is given. A scenario "
      "supplies the programs, the settings that it lists, the kind of workload and the checks.",
      {{"fuzz raft", "for one minute, with new seeds each day"},
       {"fuzz FILE --for 10m --junit fuzz.xml", "a nightly job for your own scenario"},
       {"fuzz raft --set nodes.settings.leases=on", "with one key fixed"},
       {"fuzz FILE --faults partition,pause", "with only these kinds of fault"},
       {"fuzz raft --seed 17 --print", "the scenario that one seed draws"},
       {"fuzz raft --for 1h --shard 2/3 >results/2.jsonl", "on one of three machines"},
       {"fuzz raft --results results", "merge the results of all three"}});
  line.add_positionals("PROTOCOL|SCENARIO", args.run.files, 1, 1);
  add_seed_flags(args.run, line);
  line.add(
      {"--set", "PATH=VALUE", "fix a key of the scenario, which is then not drawn; repeatable"},
      args.run.sets);
  line.add({"--faults", "KIND,...",
            "draw only these kinds of fault; default: those that the protocol tolerates"},
           args.faults);
  line.add({"--override", "NAME=VALUE", "replace a named decision, such as fuzz/nodes; repeatable"},
           args.run.overrides);
  line.add({"--decisions", "", "with --seed: list the decisions of the draw and of the run"},
           args.run.decisions);
  line.add({"--print", "", "with --seed: print the drawn scenario instead of running it"},
           args.prints);
  line.add_no_exec();
  add_output_flags(args.run, line);
  add_process_flags(args.run, line);
  return line;
}

std::variant<RunFlags, UsageError> read_fuzz_flags(FuzzArgs& args, const Environment& env) {
  auto read = read_run_flags(args.run, env);
  if (const auto* first = std::get_if<RunFlags>(&read); first && !first->seeds && !first->time) {
    args.run.time = "60s";
    read = read_run_flags(args.run, env);
  }
  RunFlags* flags = std::get_if<RunFlags>(&read);
  if (flags == nullptr) return read;
  const bool is_one = flags->seeds && seed_count(flags->seeds->range) == 1;
  if ((args.prints || flags->decisions) && !is_one) {
    return UsageError{"CLI007", std::string(args.prints ? "--print" : "--decisions") +
                                    " shows one run: choose it with --seed N"};
  }
  if (args.faults && args.faults->find_first_not_of(", ") == std::string::npos) {
    return UsageError{"CLI006", "--faults takes kinds such as crash,partition"};
  }
  return read;
}

Args split_at_commas(const std::string& list) {
  Args items;
  std::istringstream in(list);
  for (std::string item; std::getline(in >> std::ws, item, ',');) items.push_back(item);
  return items;
}

}  // namespace

ExitCode cmd_fuzz(const Args& arguments, const protocols::ProtocolCatalog& specs,
                  Environment& env) {
  FuzzArgs args;
  CommandLine line = fuzz_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  auto read = read_fuzz_flags(args, env);
  if (const auto* error = std::get_if<UsageError>(&read)) {
    return report_usage_error(*error, line.usage(), style_for(env, "auto", env.err_is_terminal),
                              env);
  }
  RunFlags& flags = std::get<RunFlags>(read);
  ValidatedScenarios target =
      read_fuzz_target(flags, split_at_commas(args.faults.value_or("")), specs, env);
  if (target.exit != ExitCode::ok) return target.exit;
  if (args.prints) {
    const std::uint64_t seed = flags.seeds->range.first;
    const Scenario drawn = target.scenarios.front().for_seed(seed).scenario;
    env.out << single_run_scenario(drawn, seed, flags.overrides).resolved;
    return ExitCode::ok;
  }
  Args full = {"sim", "fuzz"};
  full.insert(full.end(), arguments.begin(), arguments.end());
  return run_scenarios(flags, full, target.scenarios, {}, env);
}

std::string fuzz_help() {
  FuzzArgs args;
  return fuzz_command_line(args).help();
}

}  // namespace ordeal::tools
