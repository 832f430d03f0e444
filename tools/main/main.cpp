#include "protocols/registry.hpp"
#include "tools/core/cli/cli.hpp"

int main(int argc, char** argv) {
  return ordeal::tools::run_cli(argc, argv, ordeal::protocols::built_in_catalog());
}
