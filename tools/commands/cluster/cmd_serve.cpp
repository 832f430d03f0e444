// Implements `sim serve` and `sim client`, which run one server or client of a real cluster.
#include <deque>
#include <iterator>
#include <nlohmann/json.hpp>
#include <sstream>

#include "protocols/runtime/remote_client.hpp"
#include "protocols/runtime/server.hpp"
#include "tools/backends/cluster/served_scenario.hpp"
#include "tools/commands/cluster/real_scenario.hpp"
#include "tools/core/cli/child_modes.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/scenario/text_values.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

namespace runtime = protocols::runtime;

// Returns the value of `flag`. Throws SetupError, whose text begins with `lead`, if there is none.
std::string required_value(const Invocation& call, const Flag& flag, const std::string& lead = "") {
  const std::string value = call.value(flag).value_or("");
  if (!value.empty()) return value;
  throw runtime::SetupError(
      sim::real::kBadFlag,
      lead + std::string(flag.name) + ' ' + std::string(flag.value) + " is required; see --help");
}

runtime::ClusterConfig addressed_config(const ValidatedScenario& validated, const std::string& node,
                                        const Invocation& call) {
  const std::string peers = required_value(call, flag::kPeers);
  runtime::ClusterConfig config = cluster_config_of(validated.scenario, node);
  read_addresses(peers, *validated.spec, config);
  if (call.has(flag::kCert) || call.has(flag::kKey) || call.has(flag::kCacert)) {
    const std::string certificate = required_value(call, flag::kCert, "for TLS, ");
    const std::string key = required_value(call, flag::kKey, "for TLS, ");
    const std::string authority = required_value(call, flag::kCacert, "for TLS, ");
    config.tls = {certificate, key, authority};
  }
  for (const auto& [name, values] : validated.scenario.randomized_settings) {
    call.env.err << "warning[" << kNotAppliedCode << "]: the setting " << name
                 << " is not drawn; it is " << config.settings.at(name) << '\n';
  }
  return config;
}

struct ClientResponse {
  protocols::OutcomeType type;
  std::string line;  // in the line protocol
};

ClientResponse refusal(const std::string& reason) {
  return {protocols::OutcomeType::fail, "fail " + reason};
}

// Returns the response to "operator NAME ARGUMENT...", with the arguments in their declared order.
ClientResponse command_response(const Args& tokens, const protocols::ProtocolSpec& spec,
                                runtime::RemoteClient& client) {
  Args usages;
  for (const protocols::CommandSpec& known : spec.admin.commands) {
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
           !std::ranges::contains(client.host().cluster().all_nodes(), node->id())))
        return refusal("there is no server " + value);
    }
    const protocols::CommandStatus status = client.run_command(command);
    if (status.ok()) return {protocols::OutcomeType::ok, "ok"};
    return {protocols::OutcomeType::info, "unknown " + status.error()};
  }
  return refusal(usages.empty() ? spec.name + " has no commands for real servers"
                                : "expected one of: " + comma_list(usages));
}

ClientResponse operation_response(const std::string& request, const ValidatedScenario& validated,
                                  runtime::RemoteClient& client) {
  const WorkloadSpec& workload = *find_workload(validated.scenario.workload.kind);
  const protocols::ProtocolSpec& spec = *validated.spec;
  const auto operation = parse_request(request, workload.name);
  const std::string function = request.substr(0, request.find(' '));
  if (!operation || !issues_operation(workload, *operation)) {
    return refusal("not a request of the " + std::string(workload.name) + " workload, which has " +
                   std::string(workload.records) + "; see the examples in --help");
  }
  if (std::ranges::contains(spec.clients.unsupported_functions, function))
    return refusal(spec.name + " does not support " + function);
  if (operation->has_text_values() && !spec.clients.accepts_text_values)
    return refusal(spec.name + " supports only integer values");
  const protocols::Outcome outcome = client.perform(*operation);
  return {outcome.type, response_line(*operation, outcome, /*explains_refusal=*/true)};
}

ClientResponse respond(const std::string& request, const ValidatedScenario& validated,
                       runtime::RemoteClient& client) {
  std::istringstream in(request);
  const Args tokens(std::istream_iterator<std::string>(in), {});
  return !tokens.empty() && tokens[0] == "operator"
             ? command_response(tokens, *validated.spec, client)
             : operation_response(request, validated, client);
}

// Passes each line of standard input that is not empty to `send`.
void read_requests(runtime::RemoteClient& client,
                   const std::function<void(const std::string&)>& send) {
  std::deque<std::optional<std::string>> lines;
  sim::real::LineReader reader(client.host().reactor(), STDIN_FILENO,
                               [&](auto line) { lines.push_back(std::move(line)); });
  for (;; lines.pop_front()) {
    if (lines.empty()) reader.resume();
    while (lines.empty() && client.host().turn()) {
    }
    reader.pause();
    if (lines.empty()) throw std::runtime_error(client.host().world().failure()->reason());
    if (!lines.front()) return;
    if (!lines.front()->empty()) send(*lines.front());
  }
}

ExitCode run_client(const ValidatedScenario& validated, const Invocation& call) {
  protocols::ClientOptions options{validated.scenario.clients.timeout,
                                   validated.scenario.clients.retries};
  options.has_text_values = has_text_values(validated.scenario);
  const std::string node = call.value(flag::kNode).value_or("");
  runtime::RemoteClient client(*validated.spec, addressed_config(validated, node, call), node,
                               options);
  Json responses = Json::array();
  bool is_ok = true;
  const auto send = [&](const std::string& request) {
    const auto [type, line] = respond(request, validated, client);
    is_ok &= type == protocols::OutcomeType::ok;
    if (!call.has(flag::kJson)) return void(call.env.out << line << std::endl);
    const char* outcome = type == protocols::OutcomeType::ok     ? "ok"
                          : type == protocols::OutcomeType::fail ? "fail"
                                                                 : "unknown";
    responses.push_back({{"request", request}, {"outcome", outcome}, {"response", line}});
  };
  const bool is_interactive = call.positionals.size() == 1;
  if (is_interactive) read_requests(client, send);
  for (const std::string& request : std::span(call.positionals).subspan(1)) send(request);
  if (call.has(flag::kJson))
    call.env.out << json_document("sim-client", {{"responses", responses}});
  return is_ok || is_interactive ? ExitCode::ok : ExitCode::violation;
}

}  // namespace

Result<ExitCode> with_real_scenario(const Invocation& call,
                                    const std::function<ExitCode(const ValidatedScenario&)>& run) {
  const std::string& name = call.positionals[0];
  Environment& env = call.env;
  const NamedScenarios named = ORDEAL_TRY(named_scenarios({name}, runs_folder({}, env), env));
  try {
    if (named.files.size() != 1)
      throw runtime::SetupError(sim::real::kBadFlag, name + " is a folder; name one scenario");
    const ValidatedScenarios read =
        ORDEAL_TRY(read_scenarios({named.files[0].file}, call.values(flag::kSet), call.specs, env,
                                  "auto", "nothing was run"));
    return run(read.front());
  } catch (const runtime::SetupError& error) {
    env.err << list_item_line("", error.what());
    return static_cast<ExitCode>(error.exit_code);
  }
}

Result<ExitCode> cmd_serve(const Invocation& call) {
  return with_real_scenario(call, [&](const ValidatedScenario& validated) {
    const std::string node = required_value(call, flag::kNode);
    runtime::ServerOptions options{node, required_value(call, flag::kData)};
    options.is_insecure = call.has(flag::kInsecure);
    options.is_rejoining = call.has(flag::kRejoin);
    if (const auto address = call.value(flag::kListen))
      options.listen = runtime::parse_listen_address(*address);
    runtime::ClusterConfig config = addressed_config(validated, node, call);
    config.is_reconfiguring = call.has(flag::kReconfigure);
    return static_cast<ExitCode>(runtime::serve(*validated.spec, std::move(config), options));
  });
}

Result<ExitCode> cmd_client(const Invocation& call) {
  return with_real_scenario(call,
                            [&](const auto& validated) { return run_client(validated, call); });
}

ExitCode run_server_program(Args arguments, const protocols::ProtocolCatalog& specs) {
  const protocols::ProtocolSpec* spec = protocols::find_protocol(specs, arguments[0]);
  if (spec == nullptr) return ExitCode::usage;
  std::vector<char*> argv;
  for (std::string& argument : arguments) argv.push_back(argument.data());
  return static_cast<ExitCode>(
      runtime::server_main(static_cast<int>(argv.size()), argv.data(), *spec));
}

}  // namespace ordeal::tools
