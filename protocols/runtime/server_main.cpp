// Implements the command line of a production server. It uses getopt_long(), so that the runtime
// library does not depend on CLI11.
#include <getopt.h>

#include <iostream>
#include <map>

#include "protocols/runtime/server.hpp"

namespace ordeal::protocols::runtime {
namespace {

constexpr const char* kUsage = R"( --node NAME --peers FILE --data DIR [flags]

  --node NAME           the server to run
  --peers FILE          one line for each server, such as "n1 127.0.0.1:7001"
  --data DIR            the directory of this server's files; created if necessary
  --listen HOST:PORT    default: the server's address in the peers file
  --cert FILE           for mutual TLS: the certificate for the server's name, in PEM format
  --key FILE            the private key of that certificate
  --cacert FILE         the certificate authority of all servers and clients
  --insecure            listen beyond loopback without TLS; only for a trusted network
  --rejoin              accept an emptied or replaced directory; can lose acknowledged writes
  --reconfigure         accept a change of fixed settings; can lose acknowledged writes
  --setting NAME=VALUE  change a setting; repeatable
  --variant NAME        run a deliberately broken variant
  --stack BYTES         the size of each fiber's stack
  --supervised          for `sim cluster`, which controls the server through standard input
)";

constexpr option kFlags[] = {
    {"node", required_argument, nullptr, 0},    {"peers", required_argument, nullptr, 0},
    {"data", required_argument, nullptr, 0},    {"listen", required_argument, nullptr, 0},
    {"setting", required_argument, nullptr, 0}, {"variant", required_argument, nullptr, 0},
    {"stack", required_argument, nullptr, 0},   {"supervised", no_argument, nullptr, 0},
    {"cert", required_argument, nullptr, 0},    {"key", required_argument, nullptr, 0},
    {"cacert", required_argument, nullptr, 0},  {"insecure", no_argument, nullptr, 0},
    {"rejoin", no_argument, nullptr, 0},        {"reconfigure", no_argument, nullptr, 0},
    {"help", no_argument, nullptr, 0},          {}};

using Flags = std::map<std::string, std::string>;

void check_usage(bool holds, const std::string& problem) {
  if (!holds) throw SetupError(sim::real::kBadFlag, problem + "; see --help");
}

// Returns the values of the flags other than --setting, whose values it adds to `settings`.
Flags parse_flags(int argc, char** argv, Settings& settings) {
  Flags flags;
  opterr = optind = 0;
  for (int index = 0, result; (result = ::getopt_long(argc, argv, "", kFlags, &index)) != -1;) {
    check_usage(result == 0, "unknown flag or missing value: " + std::string(argv[optind - 1]));
    const std::string name = kFlags[index].name;
    const std::string value = optarg != nullptr ? optarg : "";
    if (name != "setting") {
      check_usage(flags.emplace(name, value).second, "--" + name + " is given twice");
      continue;
    }
    const std::size_t equals = value.find('=');
    check_usage(equals != std::string::npos, "--setting takes NAME=VALUE");
    settings[value.substr(0, equals)] = value.substr(equals + 1);
  }
  if (optind < argc) check_usage(false, "unexpected argument: " + std::string(argv[optind]));
  return flags;
}

int parse_and_serve(int argc, char** argv, const ProtocolSpec& spec) {
  ClusterConfig config;
  Flags flags = parse_flags(argc, argv, config.settings);
  if (flags.contains("help")) {
    std::cout << "Usage: " << argv[0] << kUsage << (spec.settings.empty() ? "" : "\nSettings:\n");
    for (const SettingSpec& setting : spec.settings)
      std::cout << "  " << setting.name << '=' << setting.default_value << "\n      "
                << setting.about << '\n';
    return 0;
  }
  for (const std::string name : {"node", "peers", "data"})
    check_usage(!flags[name].empty(), "--" + name + " is required");
  config.peers = read_peers(flags["peers"], spec);
  config.variant = flags["variant"];
  config.is_reconfiguring = flags.contains("reconfigure");
  if (flags.contains("cert") || flags.contains("key") || flags.contains("cacert")) {
    for (const std::string name : {"cert", "key", "cacert"})
      check_usage(!flags[name].empty(), "for TLS, --" + name + " is required");
    config.tls = {flags["cert"], flags["key"], flags["cacert"]};
  }
  if (flags.contains("stack")) {
    const std::optional<Value> bytes = Value::parse(flags["stack"]);
    const auto* size = bytes ? bytes->get_if<std::int64_t>() : nullptr;
    check_usage(size != nullptr && *size > 0 && *size <= 1 << 30, "--stack takes up to 2^30 bytes");
    config.stack_size = static_cast<std::size_t>(*size);
  }
  ServerOptions options{
      flags["node"], flags["data"], {}, flags.contains("supervised"), flags.contains("insecure")};
  options.is_rejoining = flags.contains("rejoin");
  if (flags.contains("listen")) options.listen = parse_listen_address(flags["listen"]);
  return serve(spec, config, options);
}

}  // namespace

Address parse_listen_address(const std::string& text) {
  const std::optional<Address> address = Address::parse(text);
  check_usage(address.has_value(), "--listen takes HOST:PORT, such as 0.0.0.0:7001");
  return *address;
}

int server_main(int argc, char** argv, const ProtocolSpec& spec) {
  try {
    return parse_and_serve(argc, argv, spec);
  } catch (const SetupError& error) {
    std::cerr << error.what() << '\n';
    return error.exit_code;
  }
}

}  // namespace ordeal::protocols::runtime
