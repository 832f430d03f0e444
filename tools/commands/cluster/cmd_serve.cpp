// Implements `sim serve` and `sim client`, which run one server or client of a real cluster.
#include <deque>
#include <iterator>
#include <sstream>

#include "protocols/runtime/remote_client.hpp"
#include "protocols/runtime/server.hpp"
#include "tools/backends/cluster/served_scenario.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/scenario/text_values.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

namespace runtime = protocols::runtime;

struct RealNodeArgs {
  Args positionals;
  Args sets;
  std::optional<std::string> node, peers, directory, listen, certificate, key, authority;
  bool is_insecure = false;
  bool is_rejoining = false;
  bool is_reconfiguring = false;
};

void add_cluster_flags(RealNodeArgs& args, CommandLine& line) {
  line.add({"--peers", "FILE", "one line for each node, such as \"n1 127.0.0.1:7001\""},
           args.peers);
  line.add(
      {"--cert", "FILE", "for mutual TLS: the certificate for this node's name, in PEM format"},
      args.certificate);
  line.add({"--key", "FILE", "the private key of that certificate"}, args.key);
  line.add({"--cacert", "FILE", "the certificate authority of all servers and clients"},
           args.authority);
  line.add({"--set", "PATH=VALUE", "set a key of the scenario; repeatable"}, args.sets);
  line.add_no_exec();
}

CommandLine serve_command_line(RealNodeArgs& args) {
  CommandLine line("serve", "serve SCENARIO --node NAME --peers FILE --data DIR [flags]",
                   "runs one node of a scenario as a real server, on TCP, real files and real "
                   "clocks, until SIGTERM or Ctrl-C. Only the scenario's `nodes` section is used. "
                   "Peers are authenticated only with --cert, --key and --cacert.",
                   {{"serve FILE --node n1 --peers peers.txt --data n1", "in each terminal"}});
  line.add_positionals("SCENARIO", args.positionals, 1, 1);
  line.add({"--node", "NAME", "the node to run"}, args.node);
  line.add({"--data", "DIR", "the directory of its files; created if necessary"}, args.directory);
  line.add({"--listen", "HOST:PORT", "default: the node's address in the peers file"}, args.listen);
  line.add({"--insecure", "", "listen beyond loopback without TLS; only for a trusted network"},
           args.is_insecure);
  line.add(
      {"--rejoin", "", "accept an emptied or replaced directory; can lose acknowledged writes"},
      args.is_rejoining);
  line.add({"--reconfigure", "", "accept a change of fixed settings; can lose acknowledged writes"},
           args.is_reconfiguring);
  add_cluster_flags(args, line);
  return line;
}

CommandLine client_command_line(RealNodeArgs& args) {
  CommandLine line(
      "client", "client SCENARIO [REQUEST...] --peers FILE [flags]",
      "sends requests to running servers through the protocol's own "
      "client, and prints the responses. Without a REQUEST, it reads one from each "
      "line of standard input. Requests include read x, write x 1, write x \"text\", cas x 1 2, "
      "add x 1, txn r x append y 2 and transfer a b 5, depending on the workload, and admin "
      "commands such as operator replace n1 n4. Exits with 1 unless every REQUEST is ok.",
      {{"client FILE 'write x 1' 'read x' --peers peers.txt", "two requests"},
       {"client FILE --peers peers.txt", "an interactive client"}});
  line.add_positionals("SCENARIO", args.positionals, 1, 0);
  line.add({"--node", "NAME",
            "c1 to c1000, distinct across machines; default: the certificate's, or any"},
           args.node);
  add_cluster_flags(args, line);
  return line;
}

void require_flag(const std::optional<std::string>& value, const std::string& flag) {
  if (!value || value->empty())
    throw runtime::SetupError(sim::real::kBadFlag, flag + " is required; see --help");
}

runtime::ClusterConfig addressed_config(const ValidatedScenario& validated,
                                        const RealNodeArgs& args, Environment& env) {
  require_flag(args.peers, "--peers FILE");
  runtime::ClusterConfig config = cluster_config_of(validated.scenario, *args.node);
  read_addresses(*args.peers, *validated.spec, config);
  config.is_reconfiguring = args.is_reconfiguring;
  if (args.certificate || args.key || args.authority) {
    require_flag(args.certificate, "for TLS, --cert FILE");
    require_flag(args.key, "for TLS, --key FILE");
    require_flag(args.authority, "for TLS, --cacert FILE");
    config.tls = {*args.certificate, *args.key, *args.authority};
  }
  for (const auto& [name, values] : validated.scenario.randomized_settings) {
    env.err << "warning[" << kNotAppliedCode << "]: the setting " << name << " is not drawn; it is "
            << config.settings.at(name) << '\n';
  }
  return config;
}

// Returns the response to "operator NAME ARGUMENT...", with the arguments in their declared order.
std::string command_response(const Args& tokens, const protocols::ProtocolSpec& spec,
                             runtime::RemoteClient& client) {
  Args usages;
  for (const protocols::CommandSpec& known : spec.commands) {
    if (!known.is_remote) continue;
    usages.push_back("operator " + known.name);
    for (const protocols::CommandArgSpec& arg : known.args) usages.back() += " <" + arg.name + '>';
    if (tokens.size() != known.args.size() + 2 || tokens[1] != known.name) continue;
    protocols::Command command{known.name, {}};
    for (std::size_t i = 0; i < known.args.size(); ++i) {
      const std::string& value = command.args[known.args[i].name] = tokens[i + 2];
      const sim::Node* node = client.host().world().find(value);
      if (known.args[i].kind == "node" &&
          (node == nullptr ||
           std::ranges::count(client.host().cluster().all_nodes(), node->id()) == 0))
        return "fail there is no server " + value;
    }
    const std::string problem = client.run_command(command);
    return problem.empty() ? "ok" : "unknown " + problem;
  }
  return usages.empty() ? "fail " + spec.name + " has no commands for real servers"
                        : "fail expected one of: " + comma_list(usages);
}

std::string operation_response(const std::string& request, const ValidatedScenario& validated,
                               runtime::RemoteClient& client) {
  const WorkloadSpec& workload = *find_workload(validated.scenario.workload.kind);
  const protocols::ProtocolSpec& spec = *validated.spec;
  const auto operation = parse_request(request, workload.name);
  const std::string function = request.substr(0, request.find(' '));
  if (!operation || !issues_operation(workload, *operation)) {
    return "fail not a request of the " + std::string(workload.name) + " workload, which has " +
           std::string(workload.records) + "; see the examples in --help";
  }
  if (std::ranges::count(spec.unsupported_functions, function) != 0)
    return "fail " + spec.name + " does not support " + function;
  if (operation->has_text_values() && !spec.accepts_text_values)
    return "fail " + spec.name + " supports only integer values";
  return response_line(*operation, client.perform(*operation), /*explains_refusal=*/true);
}

// Prints the response to one line, and returns true if it is `ok`.
bool answer(const std::string& request, const ValidatedScenario& validated,
            runtime::RemoteClient& client, Environment& env) {
  std::istringstream in(request);
  const Args tokens(std::istream_iterator<std::string>(in), {});
  const std::string response = !tokens.empty() && tokens[0] == "operator"
                                   ? command_response(tokens, *validated.spec, client)
                                   : operation_response(request, validated, client);
  env.out << response << std::endl;
  return response.starts_with("ok");
}

ExitCode run_client(const ValidatedScenario& validated, const RealNodeArgs& args,
                    Environment& env) {
  protocols::ClientOptions options{validated.scenario.clients.timeout,
                                   validated.scenario.clients.retries};
  options.has_text_values = has_text_values(validated.scenario);
  runtime::RemoteClient client(*validated.spec, addressed_config(validated, args, env), *args.node,
                               options);
  bool is_ok = true;
  for (std::size_t i = 1; i < args.positionals.size(); ++i)
    is_ok &= answer(args.positionals[i], validated, client, env);
  if (args.positionals.size() > 1) return is_ok ? ExitCode::ok : ExitCode::violation;
  std::deque<std::optional<std::string>> lines;
  sim::real::LineReader reader(client.host().reactor(), STDIN_FILENO,
                               [&](auto line) { lines.push_back(std::move(line)); });
  for (;; lines.pop_front()) {
    if (lines.empty()) reader.resume();
    while (lines.empty() && client.host().turn()) {
    }
    reader.pause();
    if (lines.empty()) throw std::runtime_error(client.host().world().failure()->reason());
    if (!lines.front()) return ExitCode::ok;
    if (!lines.front()->empty()) answer(*lines.front(), validated, client, env);
  }
}

}  // namespace

ExitCode with_real_scenario(const std::string& name, const Args& sets,
                            const protocols::ProtocolCatalog& specs, Environment& env,
                            const std::function<ExitCode(const ValidatedScenario&)>& run) {
  const auto named = named_scenarios({name}, runs_folder({}, env), env);
  if (!named) return ExitCode::not_found;
  try {
    if (named->files.size() != 1)
      throw runtime::SetupError(sim::real::kBadFlag, name + " is a folder; name one scenario");
    const ValidatedScenarios read =
        read_scenarios({named->files[0].file}, sets, specs, env, "auto", "nothing was run");
    return read.exit == ExitCode::ok ? run(read.scenarios.front()) : read.exit;
  } catch (const runtime::SetupError& error) {
    env.err << list_item_line("", error.what());
    return static_cast<ExitCode>(error.exit_code);
  }
}

ExitCode cmd_serve(const Args& arguments, const protocols::ProtocolCatalog& specs,
                   Environment& env) {
  RealNodeArgs args;
  CommandLine line = serve_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  return with_real_scenario(args.positionals[0], args.sets, specs, env, [&](const auto& validated) {
    require_flag(args.node, "--node NAME");
    require_flag(args.directory, "--data DIR");
    runtime::ServerOptions options{*args.node, *args.directory};
    options.is_insecure = args.is_insecure;
    options.is_rejoining = args.is_rejoining;
    if (args.listen) options.listen = runtime::parse_listen_address(*args.listen);
    return static_cast<ExitCode>(
        runtime::serve(*validated.spec, addressed_config(validated, args, env), options));
  });
}

ExitCode cmd_client(const Args& arguments, const protocols::ProtocolCatalog& specs,
                    Environment& env) {
  RealNodeArgs args;
  CommandLine line = client_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  args.node = args.node.value_or("");
  return with_real_scenario(args.positionals[0], args.sets, specs, env, [&](const auto& validated) {
    return run_client(validated, args, env);
  });
}

std::string serve_help() {
  RealNodeArgs args;
  return serve_command_line(args).help();
}

std::string client_help() {
  RealNodeArgs args;
  return client_command_line(args).help();
}

}  // namespace ordeal::tools
