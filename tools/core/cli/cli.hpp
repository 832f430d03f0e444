#pragma once
// Provides the `sim` command as a library. An external project's `main` can register its own
// protocols and get the same command line:
//
//   int main(int argc, char** argv) {
//     std::vector<ordeal::protocols::ProtocolSpec> specs = ordeal::protocols::registry();
//     specs.push_back(my_protocol());
//     return ordeal::tools::run_cli(argc, argv, specs);
//   }

#include <string>
#include <vector>

#include "protocols/api/catalog.hpp"
#include "tools/core/support/environment.hpp"

namespace ordeal::tools {

/// Runs the command line and returns its exit code (see exit_code.hpp). Results go to stdout,
/// everything else to stderr.
int run_cli(int argc, char** argv, const protocols::ProtocolCatalog& specs);

/// As above, with the streams and environment supplied by the caller, for tests. `arguments`
/// excludes the program name.
int run_cli(const std::vector<std::string>& arguments, const protocols::ProtocolCatalog& specs,
            Environment& env);

}  // namespace ordeal::tools
