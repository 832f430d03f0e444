#pragma once
// Answers the requests of `sim ui`. All paths begin with a secret token, so that neither other
// users of the machine nor web sites can use the server. No path names a file: the pages are
// embedded in the program, and everything else is computed from the campaign database.

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/commands/ui/http_server.hpp"
#include "tools/commands/ui/playground.hpp"
#include "tools/commands/ui/request_process.hpp"

namespace ordeal::tools {

class WebApp {
 public:
  /// `runs` is the folder of the campaign, and receives the scenarios that the playground saves.
  /// See Playground for `base`. Draws a new token; throws std::system_error if that fails.
  WebApp(std::filesystem::path runs, const protocols::ProtocolCatalog& specs,
         LoadOptions load_options, std::optional<ValidatedScenario> base);

  const std::string& token() const { return token_; }
  /// Returns status 403 for a wrong token, Host or Origin, 404 for an unknown path, and 400 with a
  /// message for an invalid request or a run that crashed. Scenarios run in a child process.
  HttpResponse handle(const HttpRequest& request);

 private:
  HttpResponse route(const HttpRequest& request, const std::string& path);
  HttpResponse report(const std::string& reference) const;

  std::filesystem::path runs_;
  protocols::ProtocolCatalog specs_;
  LoadOptions load_options_;  // for the campaign's scenarios
  Playground playground_;
  RequestProcess frames_;
  std::string token_;
};

}  // namespace ordeal::tools
