// Parses and prints the section `thread_pauses`.
#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

using sim::process::ThreadPause;

constexpr std::uint64_t kPauseHitMax = 1000;

void check_pause_site(const Input& in) {
  const std::string& site = in.value.text;
  const std::size_t plus = site.rfind("+0x");
  const bool is_valid = plus != 0 && plus != std::string::npos && site.size() > plus + 3 &&
                        site.size() <= plus + 3 + 12 && site[plus + 3] != '0' &&
                        site.find_first_not_of("0123456789abcdef", plus + 3) == std::string::npos &&
                        !site.contains('/');
  if (is_valid) return;
  in.error(codes::kWrongShape, "a site is the name of a program or library and an address in it",
           "for example server+0x1a2b, with the address as `objdump -d` shows it");
}

KeySet thread_pause_keys(ThreadPause& pause) {
  return {key("node", as::node(pause.node, false), "the node whose server is paused")
              .required("node: db1"),
          key("at", as::duration(pause.at),
              "the first thread that reaches the site at or after this time is paused")
              .required("at: 2s"),
          key("site", as::quoted(as::text(pause.site)),
              "a program or library, and the address of an instruction in it")
              .required("site: server+0x1a2b")
              .then(check_pause_site),
          key("hit", as::count(pause.hit, 1, kPauseHitMax),
              "the thread must reach the site this many times between two system calls")
              .printed_if(pause.hit != 1),
          key("for", as::duration(pause.length, std::chrono::microseconds(1)),
              "the length of the pause")
              .required("for: 20ms")};
}

Codec pause_mode_codec(Scenario& scenario) {
  return as::flag(scenario.has_random_thread_pauses, "random", "none");
}

void read_thread_pauses(const Input& in) {
  Scenario& scenario = in.context.scenario;
  if (in.context.spec != nullptr && !scenario.server_traits().is_traced) {
    return in.error(codes::kNoChange, "\"thread_pauses\" has no effect on these nodes",
                    "remove it; only the servers of node groups have threads that can be paused");
  }
  if (!in.value.is_list()) return pause_mode_codec(scenario).read(in);
  scenario.has_random_thread_pauses = false;
  for (const Value& item : in.value.items) {
    Fields(in.document, item, "a thread pause",
           thread_pause_keys(scenario.thread_pauses.emplace_back()))
        .read(in.context);
  }
}

}  // namespace

Codec thread_pauses_codec(Scenario& scenario) {
  const Codec list = as::maps(scenario.thread_pauses, thread_pause_keys, {}, 0);
  const Codec mode = pause_mode_codec(scenario);
  return as::any_of({mode, list}).with(read_thread_pauses, [&scenario, list, mode] {
    return scenario.thread_pauses.empty() ? mode.print() : list.print();
  });
}

// Pauses would distort the latencies that such a scenario measures.
bool draws_thread_pauses(const Scenario& scenario) {
  return scenario.has_random_thread_pauses.value_or(scenario.server_traits().is_traced &&
                                                    !measures_load(scenario));
}

}  // namespace ordeal::tools
