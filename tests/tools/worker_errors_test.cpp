#include "tools/backends/supervisor/worker_errors.hpp"

#include <doctest/doctest.h>

#include <vector>

namespace ordeal::tools {
namespace {

// Each frame is at line 2. A function whose name begins with an underscore is in a library.
std::string python_report(const std::vector<std::string>& functions, const std::string& error,
                          const std::string& statement = "raise error") {
  std::string text = "Traceback (most recent call last):\n";
  for (const std::string& each : functions) {
    const std::string folder = each.starts_with('_') ? "/usr/lib/python3.11/" : "";
    text += "  File \"" + folder + "a.py\", line 2, in " + each + '\n';
  }
  return text + "    " + statement + '\n' + error + '\n';
}

bool is_worker_bug(const std::string& output, const std::string& source = "") {
  return ends_with_bug(
      output, [&](const std::string&) { return source; }, BugScope::raised_errors);
}

TEST_CASE("an uncaught error of a worker is a bug unless it concerns the environment") {
  for (const char* error : {"KeyError: 1", "RuntimeError: gap in the log", "CorruptPageError"}) {
    CHECK(is_worker_bug(python_report({"<module>", "f"}, error)));
    CHECK(is_worker_bug("Error: retrying\n" + python_report({"_bootstrap", "f"}, "KeyError: 1")));
  }
  for (const char* error :
       {"BrokenPipeError", "OSError", "RuntimeError: no leader", "EOFError", "KeyboardInterrupt",
        "ValueError: negative amount", "PermissionError: unknown user"})
    CHECK_FALSE(is_worker_bug(python_report({"<module>", "f"}, error)));
  CHECK_FALSE(is_worker_bug(python_report({"<module>"}, "ValueError: ''", "int(link.read())")));
  CHECK_FALSE(is_worker_bug(python_report({"<module>", "_decode"}, "ValueError: bad input")));
  CHECK_FALSE(is_worker_bug(python_report({"f"}, "ConnectionResetError") +
                            "\nDuring handling:\n\n" +
                            python_report({"<module>", "f"}, "RuntimeError: cannot go on")));

  CHECK(is_worker_bug("a.rb:3:in `f': undefined method for nil (NoMethodError)\n"));
  CHECK(is_worker_bug("a.rb:3:in `connect': gap in the log (RuntimeError)\n"));
  CHECK_FALSE(is_worker_bug("a.rb:3:in `f': no key (KeyError)\na.rb:9:in `g': reset (IOError)\n"));
  CHECK(is_worker_bug("panic: assignment to entry in nil map\n\nmain.f()\n\t/m.go:3\n"));
  CHECK(is_worker_bug("panic: gap in the log\n\nmain.f()\n\t/m.go:3\n"));
  CHECK_FALSE(is_worker_bug("panic: read: connection reset\n\nmain.f()\n\t/m.go:3\n"));
  CHECK(is_worker_bug("TypeError: no x\n    at f (/a.js:1:2)\n\nNode.js v20\n"));
  CHECK_FALSE(is_worker_bug("TypeError: fetch failed\n    at f (/a.js:1:2)\n\nNode.js v20\n"));
}

TEST_CASE("a handler that logs a bug of a worker does not excuse it, unless it expects that type") {
  const std::string report = python_report({"work", "f"}, "KeyError: 1");
  CHECK(is_worker_bug(report, "try:\n  f()\nexcept Exception:\n  log()\n"));
  CHECK(is_worker_bug(report + "Worker exiting\n", "try:\n  f()\nexcept:\n  log()\n"));
  CHECK(is_worker_bug(report, "try:\n  f()\n  try: g()\n  except KeyError: pass\nexcept: log()\n"));
  CHECK_FALSE(
      is_worker_bug(report, "try:\n  f()\n  g()\nexcept OSError: a()\nexcept KeyError: b()\n"));
  CHECK_FALSE(is_worker_bug(python_report({"<module>"}, "KeyError: 1"),
                            "import os\ntry: f()\nexcept (KeyError, OSError): log()\n"));
  CHECK_FALSE(is_worker_bug(python_report({"<module>", "f"}, "StaleEpochError"),
                            "try:\n  f()\nexcept errors.Stale: log()\n"));
  CHECK_FALSE(is_worker_bug(report + "recycling the worker\n"));
  CHECK_FALSE(is_worker_bug(python_report({"work"}, "ValueError: bad request")));
  CHECK(is_worker_bug(R"-({"level":"fatal","stack":"TypeError: no x\n    at f (/a.js:1:2)"})-"));
  CHECK_FALSE(is_worker_bug(
      "TypeError: Invalid URL\n    at new URL (node:internal/url:1:2)\n    at f (/a.js:1:2)\n"));
}

}  // namespace
}  // namespace ordeal::tools
