#include "tools/commands/ui/web_app.hpp"

#include <sys/mman.h>
#include <sys/random.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <fstream>
#include <nlohmann/json.hpp>
#include <system_error>

#include "sim/trace/trace.hpp"
#include "tools/analysis/campaign/campaign.hpp"
#include "tools/analysis/failure/html_report.hpp"
#include "tools/analysis/html/html_page.hpp"
#include "tools/commands/ui/assets.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/descriptor.hpp"
#include "tools/core/support/forked_task.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kJsonType = "application/json";
constexpr const char* kHtmlType = "text/html; charset=utf-8";
constexpr const char* kAppPolicy =
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:";
// A report contains text from the code under test, so it gets no access to this server.
constexpr const char* kReportPolicy =
    "sandbox allow-scripts; default-src 'none'; script-src 'unsafe-inline'; style-src "
    "'unsafe-inline'; img-src data:";
constexpr unsigned kChildSecondsMax = 120;

HttpResponse http_error(unsigned status, const std::string& message) {
  return {status, "text/plain; charset=utf-8", message + '\n'};
}

std::string random_token() {
  std::uint64_t words[2];
  if (::getrandom(words, sizeof words, 0) != sizeof words)
    throw std::system_error(errno, std::generic_category(), "cannot draw a token");
  return sim::digest_text(words[0]) + sim::digest_text(words[1]);
}

// Compares in a time that does not depend on the position of the first difference.
bool has_secret_prefix(const std::string& text, const std::string& secret) {
  if (text.size() < secret.size()) return false;
  int difference = 0;
  for (std::size_t i = 0; i < secret.size(); ++i) difference |= text[i] ^ secret[i];
  return difference == 0;
}

// Any port is accepted, for SSH tunnels. Another name would mean DNS rebinding.
bool is_loopback_host(const std::string& host) {
  const std::string name = host.substr(0, host.find(':'));
  return name == "127.0.0.1" || name == "localhost";
}

int run_child(const std::function<std::string()>& work, const std::string& output) {
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, SIG_DFL);
  ::alarm(kChildSecondsMax);
  int code = 0;
  std::string text;
  try {
    text = work();
  } catch (const std::exception& error) {
    text = error.what();
    code = 1;
  }
  std::ofstream(output, std::ios::binary) << text;
  return code;
}

// Returns the result of `work`, which runs in a child process because the code under test may crash
// or hang. Throws std::runtime_error if it throws or dies.
std::string in_child_process(const std::function<std::string()>& work) {
  const Descriptor result(::memfd_create("result", MFD_CLOEXEC));
  const std::string path = "/proc/self/fd/" + std::to_string(result.number());
  ForkedTask child = result ? ForkedTask([&] { return run_child(work, path); }) : ForkedTask();
  if (!child.is_started())
    throw std::system_error(errno, std::generic_category(), "cannot start a process");
  const auto [signal, exit_code] = child.wait();
  if (signal != 0) {
    throw std::runtime_error(signal == SIGALRM
                                 ? "the run did not finish within " +
                                       std::to_string(kChildSecondsMax) + " s"
                                 : std::string("the run crashed: ") + ::strsignal(signal));
  }
  if (exit_code == static_cast<int>(ExitCode::unavailable)) {
    throw std::runtime_error("a module could not be built; the terminal shows why");
  }
  if (exit_code != 0) throw std::runtime_error(read_file_or_empty(path));
  return read_file_or_empty(path);
}

}  // namespace

WebApp::WebApp(std::filesystem::path runs, const protocols::ProtocolCatalog& specs,
               LoadOptions load_options, std::optional<ValidatedScenario> base)
    : runs_(std::move(runs)),
      specs_(specs),
      load_options_(load_options),
      playground_(specs, std::move(base)),
      token_(random_token()) {}

HttpResponse WebApp::handle(const HttpRequest& request) const {
  const std::string prefix = '/' + token_ + '/';
  if (!is_loopback_host(request.host))
    return http_error(403, "the Host must be 127.0.0.1 or localhost");
  if (!request.origin.empty() && request.origin != "http://" + request.host)
    return http_error(403, "requests from other origins are refused");
  if (!has_secret_prefix(request.target, prefix))
    return http_error(403, "open the address that `sim ui` printed; it contains a token");
  try {
    return route(request, request.target.substr(prefix.size()));
  } catch (const std::exception& error) {
    return http_error(400, error.what());
  }
}

HttpResponse WebApp::route(const HttpRequest& request, const std::string& path) const {
  const auto json = [](const Json& body) {
    return HttpResponse{200, kJsonType, compact_json(body)};
  };
  if (request.method == "POST" && path == "frame") {
    return {200, kJsonType, in_child_process([&] {
              return compact_json(playground_.frame(Json::parse(request.body)));
            })};
  }
  if (request.method == "POST" && path == "save") {
    const std::string file = in_child_process([&] {
      return playground_.save(Json::parse(request.body), runs_ / "playground+saved").string();
    });
    return json({{"file", file}, {"command", sim_command("run " + shell_quote(file))}});
  }
  if (request.method != "GET") return http_error(404, "there is no such page");
  if (path.empty()) return {200, kHtmlType, std::string(kUiPage), kAppPolicy};
  if (path == "ui.css") return {200, "text/css", common_css() + std::string(kUiStyle)};
  if (path == "ui.js") return {200, "text/javascript; charset=utf-8", std::string(kUiScript)};
  if (path == "catalog") return json(playground_.catalog());
  if (path.starts_with("protocol/")) {
    const std::optional<Json> protocol = playground_.describe(path.substr(path.find('/') + 1));
    return protocol ? json(*protocol) : http_error(404, "there is no such protocol");
  }
  if (path == "campaign") return json(read_campaign(runs_));
  if (path.starts_with("report/")) return report(path.substr(path.find('/') + 1));
  return http_error(404, "there is no such page");
}

// `reference` is "SWEEP/SEED".
HttpResponse WebApp::report(const std::string& reference) const {
  const std::size_t slash = reference.find('/');
  std::uint64_t sweep = 0;
  std::uint64_t seed = 0;
  const bool is_valid = slash != std::string::npos &&
                        parse_unsigned(reference.substr(0, slash), sweep) &&
                        parse_unsigned(reference.substr(slash + 1), seed);
  const auto yaml = is_valid ? read_sweep_scenario(runs_, sweep, seed) : std::nullopt;
  if (!yaml) return http_error(404, "the campaign has no scenario for this run");
  const std::string html = in_child_process([&] {
    LoadedScenario loaded = load_scenario_text("scenario.yaml", *yaml, specs_, {}, load_options_);
    if (!loaded.scenario) throw std::runtime_error(render(loaded.diagnostics.front(), false));
    const protocols::ProtocolSpec* spec = &loaded.scenario->backend->spec();
    return *render_run_report(ReportFormat::html,
                              {"scenario.yaml", std::move(*loaded.scenario), spec}, seed);
  });
  return {200, kHtmlType, html, kReportPolicy};
}

}  // namespace ordeal::tools
