#include "tools/commands/ui/web_app.hpp"

#include <sys/random.h>

#include <cerrno>
#include <nlohmann/json.hpp>
#include <system_error>

#include "sim/trace/trace.hpp"
#include "tools/analysis/campaign/campaign.hpp"
#include "tools/analysis/failure/html_report.hpp"
#include "tools/analysis/html/html_page.hpp"
#include "tools/commands/ui/assets.hpp"
#include "tools/core/scenario/load.hpp"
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

}  // namespace

WebApp::WebApp(std::filesystem::path runs, const protocols::ProtocolCatalog& specs,
               LoadOptions load_options, std::optional<ValidatedScenario> base)
    : runs_(std::move(runs)),
      specs_(specs),
      load_options_(load_options),
      playground_(specs, std::move(base)),
      frames_([playground = playground_](const std::string& request) mutable {
        return compact_json(playground.frame(Json::parse(request)));
      }),
      token_(random_token()) {}

HttpResponse WebApp::handle(const HttpRequest& request) {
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

HttpResponse WebApp::route(const HttpRequest& request, const std::string& path) {
  const auto json = [](const Json& body) {
    return HttpResponse{200, kJsonType, compact_json(body)};
  };
  if (request.method == "POST" && path == "frame")
    return {200, kJsonType, frames_.call(request.body)};
  if (request.method == "POST" && path == "save") {
    RequestProcess saver([this](const std::string& body) {
      return playground_.save(Json::parse(body), runs_ / "playground+saved").string();
    });
    const std::string file = saver.call(request.body);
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
  RequestProcess renderer([&](const std::string& text) {
    LoadedScenario loaded = load_scenario_text("scenario.yaml", text, specs_, {}, load_options_);
    if (!loaded.scenario) throw std::runtime_error(render(loaded.diagnostics.front(), false));
    const protocols::ProtocolSpec* spec = &loaded.scenario->backend->spec();
    return *render_run_report(ReportFormat::html, {"", std::move(*loaded.scenario), spec}, seed);
  });
  return {200, kHtmlType, renderer.call(*yaml), kReportPolicy};
}

}  // namespace ordeal::tools
