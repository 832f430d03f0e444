// Implements `sim --driver`; see tools/core/cli/child_modes.hpp.

#include <poll.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <istream>
#include <ostream>

#include "tools/backends/drivers/driver.hpp"
#include "tools/core/cli/child_modes.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

class BlockingWait final : public SocketWait {
 public:
  void for_socket(int socket, short events) override {
    pollfd target = {socket, events, 0};
    while (::poll(&target, 1, -1) < 0 && errno == EINTR) continue;
  }
};

// A comma separates two URLs only if the scheme follows it: one URL of PostgreSQL may list hosts.
std::vector<std::string> split_urls(std::span<const std::string> lists) {
  std::vector<std::string> urls;
  for (std::string_view list : lists) {
    const std::string separator = ',' + std::string(list.substr(0, list.find("://"))) + "://";
    for (std::size_t end = 0; (end = list.find(separator)) != std::string_view::npos;) {
      urls.emplace_back(list.substr(0, end));
      list.remove_prefix(end + 1);
    }
    urls.emplace_back(list);
  }
  return urls;
}

}  // namespace

bool run_driver_program(const std::vector<std::string>& arguments, std::istream& in,
                        std::ostream& out, std::ostream& err) {
  const auto fail = [&err](const std::string& reason) { return err << reason << '\n', false; };
  const DriverSpec* spec = arguments.size() > 4 ? find_driver(arguments[4]) : nullptr;
  std::uint64_t home = 0;
  if (spec == nullptr || !parse_unsigned(arguments[3], home)) {
    return fail("usage: sim --driver WORKLOAD ISOLATION PROCESS HOME URL...");
  }
  if (const Status loaded = spec->load(); !loaded.ok()) return fail(loaded.error().message);
  std::signal(SIGPIPE, SIG_IGN);
  const std::string& workload = arguments[0];
  std::string isolation = arguments[1] == "default" ? "" : arguments[1];
  std::ranges::replace(isolation, '-', ' ');
  const auto urls =
      std::make_shared<std::vector<std::string>>(split_urls(std::span(arguments).subspan(4)));
  BlockingWait waiting;
  const auto driver = spec->make({urls, home % urls->size(), workload, isolation, false, &waiting});
  std::uint64_t count = 0;
  for (std::string line; std::getline(in, line);) {
    const auto operation =
        workload == kCommandsWorkload ? user_command(line) : parse_request(line, workload);
    if (!operation || (operation->has_text_values() && !spec->accepts_text_values))
      return fail("the built-in drivers do not support the request: " + line);
    const std::string id = arguments[2] + '_' + std::to_string(++count);
    out << response_line(*operation, driver->run(*operation, id)) + '\n' << std::flush;
  }
  return true;
}

}  // namespace ordeal::tools
