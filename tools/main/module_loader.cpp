// Defines the entry points of all modules for the program `sim-modular`. Each one loads its module
// on the first call, and forwards to the function of the same name in it. See
// docs/design/modules.md.

#include <cxxabi.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/auxv.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <boost/preprocessor/repetition/enum.hpp>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>
#include <tuple>
#include <utility>

#include "tools/core/crash/watchdog.hpp"
#include "tools/core/support/exit_code.hpp"
#include "tools/core/support/modules.hpp"
#include "tools/core/support/subprocess.hpp"
#include "tools/main/entry_points.hpp"

namespace ordeal {
namespace {

namespace fs = std::filesystem;

// Returns the time of the file's last change in nanoseconds, or 0 if it does not exist.
std::int64_t modified_ns(const fs::path& file) {
  struct stat status {};
  if (::stat(file.c_str(), &status) != 0) return 0;
  return status.st_mtim.tv_sec * 1'000'000'000 + status.st_mtim.tv_nsec;
}

void build_module(const std::string& module);

// The state of this program when it started.
struct Core {
  Core() {
    std::error_code error;
    file = fs::read_symlink("/proc/self/exe", error);
    if (error) file = fs::canonical(reinterpret_cast<const char*>(::getauxval(AT_EXECFN)), error);
    linked_ns = modified_ns(file);
    tools::build_complete_program = [] {
      static bool is_built = false;
      if (!std::exchange(is_built, true)) build_module("all");
    };
  }

  fs::path file;
  std::int64_t linked_ns = 0;  // The builder may replace the file.
  // A duplicate of standard error, which is redirected in workers and during a run.
  int messages = ::fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 100);
};
const Core core;

// No caller can do without the function that it called, so this ends the process.
[[noreturn]] void fail_to_load(const std::string& module, const std::string& problem) {
  std::cout.flush();
  ::dprintf(core.messages, "error[SIM003]: the module %s %s\n", module.c_str(), problem.c_str());
  ::_exit(static_cast<int>(tools::ExitCode::unavailable));
}

// Returns true if the builder succeeds. Stops waiting at an interrupt, unless one `was_pending`:
// then the module is needed for the final report.
bool wait_for_builder(pid_t builder, bool was_pending) {
  int status = -1;
  while (::waitpid(builder, &status, WNOHANG) == 0) {
    if (!was_pending && tools::Watchdog::interrupted() != 0) return false;
    tools::Watchdog::postpone_time_limit();
    ::usleep(5'000);
  }
  return status == 0;
}

// Brings the module up to date if there is a builder. Ends the process if that fails.
void build_module(const std::string& module) {
  const char* builder = std::getenv(tools::kModuleBuilderVariable);
  if (builder == nullptr) return;
  std::cout.flush();
  itimerval stopped{}, timer{};  // A build is not a stall, so any watchdog's timer must wait.
  ::setitimer(ITIMER_REAL, &stopped, &timer);
  const bool was_interrupted = tools::Watchdog::interrupted() != 0;
  const pid_t child = tools::start_subprocess(
      {.argv = {builder, "module", module, tools::ModuleNotice::text()},
       .stdio = {-1, core.messages, core.messages},
       .default_signals = {SIGINT, SIGTERM, SIGHUP, SIGPIPE},  // A worker ignores Ctrl-C.
       .dies_with_parent = true});
  const bool is_built = child > 0 && wait_for_builder(child, was_interrupted);
  ::setitimer(ITIMER_REAL, &timer, nullptr);
  if (is_built) return;
  if (const int signal = tools::Watchdog::interrupted()) {
    ::_exit(static_cast<int>(tools::interrupted_by(signal)));
  }
  fail_to_load(module, "was not built");
}

// Returns the dynamic linker's error, in which a missing symbol has its C++ name.
std::string load_error() {
  const std::string error = ::dlerror();
  const std::size_t symbol = error.rfind(" _Z");
  if (symbol == std::string::npos) return error;
  const char* name = abi::__cxa_demangle(error.c_str() + symbol + 1, nullptr, nullptr, nullptr);
  return name == nullptr ? error : error.substr(0, symbol + 1) + name;
}

// Returns the handle of the module, such as "algorithms/raft", after building it if necessary.
void* load_module(const std::string& module) {
  std::string name = module + ".so";
  std::ranges::replace(name, '/', '_');
  const fs::path file = core.file.parent_path().parent_path() / "modules" / name;
  if (void* loaded = ::dlopen(file.c_str(), RTLD_NOW | RTLD_NOLOAD)) return loaded;
  build_module(module);
  const std::string advice = "; build it with: ./dev module " + module;
  if (modified_ns(core.file) != core.linked_ns) {
    fail_to_load(module, "is for a newer build of sim than this process; run the command again");
  }
  if (!fs::exists(file)) fail_to_load(module, "is missing (" + file.string() + ')' + advice);
  if (modified_ns(file) < core.linked_ns) fail_to_load(module, "is older than sim" + advice);
  // Global symbols give all modules one copy of each template's static data, such as payload_type.
  void* handle = ::dlopen(file.c_str(), RTLD_NOW | RTLD_GLOBAL);
  if (handle == nullptr) fail_to_load(module, "cannot be loaded: " + load_error());
  return handle;
}

// Returns the function in `module` that has the same symbol as `stub`.
void* find_entry_point(const char* module, void* stub) {
  Dl_info symbol{};
  ::dladdr(stub, &symbol);
  void* function = symbol.dli_sname ? ::dlsym(load_module(module), symbol.dli_sname) : nullptr;
  if (function == nullptr) fail_to_load(module, "lacks an entry point that CMakeLists.txt lists");
  return function;
}

template <typename Function>
struct Signature;
template <typename Returned, typename... Parameters>
struct Signature<Returned(Parameters...)> {
  using Result = Returned;
  template <std::size_t index>
  using Parameter = std::tuple_element_t<index, std::tuple<Parameters...>>;
};

}  // namespace

// ORDEAL_ENTRY(MODULE, FUNCTION, N) defines FUNCTION, which has N parameters.
#define ORDEAL_PARAMETER(z, i, f) Signature<decltype(f)>::Parameter<i> p##i
#define ORDEAL_ARGUMENT(z, i, f) std::forward<decltype(p##i)>(p##i)
#define ORDEAL_ENTRY(module, f, n)                                                         \
  Signature<decltype(f)>::Result f(BOOST_PP_ENUM(n, ORDEAL_PARAMETER, f)) {                \
    static void* const function = find_entry_point(module, reinterpret_cast<void*>(&f));   \
    return reinterpret_cast<decltype(&f)>(function)(BOOST_PP_ENUM(n, ORDEAL_ARGUMENT, f)); \
  }

#include "tools/main/entry_points.inc"

}  // namespace ordeal
