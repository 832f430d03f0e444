#include "tools/course/learn/hidden_seeds.hpp"

#include <stdexcept>

#include "tools/core/support/shell_quote.hpp"
#include "tools/course/learn/shell.hpp"

namespace ordeal::tools {

// Prefixing the secret is a sound way to key BLAKE2b, because it is not vulnerable to length
// extension.
std::uint64_t hidden_seed(const std::filesystem::path& salt, const std::string& check) {
  constexpr std::size_t kDigits = 12;
  const ShellResult run = run_in_shell("{ cat " + shell_quote(salt.string()) + "; printf %s " +
                                       shell_quote(check) + "; } | b2sum");
  if (run.output.size() < kDigits) throw std::runtime_error("b2sum not found: install coreutils");
  return std::stoull(run.output.substr(0, kDigits), nullptr, 16);
}

}  // namespace ordeal::tools
