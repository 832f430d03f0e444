#pragma once
// Provides fixtures for the command-line tests: a tiny protocol with a variant for every failure
// mode, a temporary directory and a way to run commands in-process.

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/support/style.hpp"

namespace cli_test {

/// Returns the test protocol "shelf", a single node that stores a register. Its variants are:
///   stale        a read occasionally returns the key's first value; only in some seeds
///   wrong_claim  a property is violated at the third write
///   throws       an exception escapes from a handler
///   spins        a handler never blocks and never returns
///   dies         the OS process is killed, in every third seed
///   fickle       nondeterministic: delays depend on the number of runs in this process
///   exits        a handler calls exit(0)
///   endless      two events trigger each other forever without advancing time
std::vector<ordeal::protocols::ProtocolSpec> specs();

/// The exit code and output of a command.
struct Result {
  int exit = 0;
  std::string out;
  std::string err;
};

/// A temporary directory in which commands run and relative paths are resolved. The destructor
/// removes it.
class TestDirectory {
 public:
  explicit TestDirectory(std::vector<ordeal::protocols::ProtocolSpec> protocol_specs = specs());
  TestDirectory(const TestDirectory&) = delete;
  TestDirectory& operator=(const TestDirectory&) = delete;
  ~TestDirectory();

  std::filesystem::path path() const { return folder_; }
  /// Writes a "shelf" scenario to `name`.yaml. `more` holds additional lines of YAML.
  std::string scenario(const std::string& name, const std::string& variant = "",
                       const std::string& more = "");
  std::string read(const std::string& file) const;
  void write(const std::string& file, const std::string& text) const;
  bool has(const std::string& file) const;

  /// Runs `sim` in-process with the arguments `arguments` and only the environment variables in
  /// `variables`.
  Result sim(const std::vector<std::string>& arguments,
             const std::map<std::string, std::string>& variables = {{"LC_ALL", "C.UTF-8"}},
             const std::string& input = "", const ordeal::tools::Terminal& terminal = {}) const;
  /// Runs `sim` in a child process, for commands that may terminate the process. Merges stdout and
  /// stderr.
  Result sim_in_subprocess(const std::vector<std::string>& arguments) const;

 private:
  std::vector<ordeal::protocols::ProtocolSpec> specs_;
  std::filesystem::path folder_;
  std::filesystem::path before_;
};

/// Returns true if `text` contains `part`.
bool contains(const std::string& text, const std::string& part);

/// Returns the output of `sim run` without wall-clock times, which differ between runs.
std::string text_without_times(std::string text);

/// Returns the last line of `text`, without its newline.
std::string last_line(const std::string& text);

/// Returns the number of occurrences of `part` in `text`.
int count_of(const std::string& text, const std::string& part);

}  // namespace cli_test
