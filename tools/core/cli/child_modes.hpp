#pragma once
// Declares the hidden modes in which `sim` starts itself as a child process. A child builds no
// module, so its parent must have loaded the module of the mode, and with it the protocol.

#include <iosfwd>
#include <string>
#include <vector>

#include "protocols/api/catalog.hpp"
#include "tools/core/support/exit_code.hpp"

namespace ordeal::tools {

/// `sim --server PROTOCOL FLAG...` runs one server of `sim cluster`.
inline constexpr const char* kServerFlag = "--server";

/// Calls protocols::runtime::server_main(). `arguments` follow kServerFlag and are not empty. The
/// module is that of `sim cluster`.
ExitCode run_server_program(std::vector<std::string> arguments,
                            const protocols::ProtocolCatalog& specs);

/// `sim --driver WORKLOAD ISOLATION PROCESS HOME URL[,URL...]...` runs a built-in driver as a
/// client program that speaks the line protocol (tools/core/workload/line_protocol.hpp). Scenarios
/// with `clients.connect` start it as a traced process. Their validation calls find_driver(),
/// which loads the module.
///
/// ISOLATION is "default" or a level such as "repeatable-read". PROCESS is unique within the run.
/// The client prefers URL number HOME, counted from 0 and wrapping around.
inline constexpr const char* kDriverFlag = "--driver";

/// Answers requests until `in` ends, and returns true. Returns false after writing the reason to
/// `err` if the arguments, which follow kDriverFlag, or a request are invalid, or if the driver's
/// library is not installed.
bool run_driver_program(const std::vector<std::string>& arguments, std::istream& in,
                        std::ostream& out, std::ostream& err);

}  // namespace ordeal::tools
