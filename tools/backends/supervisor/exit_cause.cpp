#include "tools/backends/supervisor/exit_cause.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <filesystem>
#include <map>
#include <optional>

#include "sim/process/command.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/backends/supervisor/traceback.hpp"
#include "tools/core/crash/symbolizer.hpp"
#include "tools/core/scenario/failure_key.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr int kCausesMax = 8;

struct FramePatterns {
  LogPattern foreign_location{
      "^(node:|<|/rustc/|library/|index "
      ")|/(lib/python[0-9.]*|node_modules|lib/ruby|gems|pkg/mod|\\.cargo)/|"
      "/go[-0-9.]*/src/[a-z]+/"};
  LogPattern project_file{
      "^(file://)?/(project|run/files/[0-9]+)/(\\./)?([^ ]*\\.(py|[cm]?js|ts|rb):.*)$"};
  LogPattern foreign_binary{
      "^(0x|ld-|lib(c|m|pthread|stdc\\+\\+|c\\+\\+(abi)?|gcc_s|[a-z]*san|python|node|uv|ruby|perl|"
      "php|lua|"
      "java|jvm|jli|coreclr)([-.0-9][^+]*)?\\+0x|"
      "(python[23]?|(python|ruby|perl|php|php-fpm|lua)(-?[0-9]+\\.[^+]*)?|nodejs|java|beam(\\.smp)?"
      "|dotnet|"
      "(ba|da|z)?sh|busybox)\\+0x)"};
  LogPattern node_function{
      "^(v8::|uv_|node::(Environment::|(Abort|Assert|Exit|SpinEventLoop|Start)(\\(|$)))"};
  // Group 1 is the name of a shared library that has no debugging information.
  LogPattern library_site{"^([^/]*)\\.so[.0-9]*\\+0x"};

  // A static executable contains the C library, whose internal names are mostly reserved ones.
  LogPattern c_library_function{
      "^(__|_IO_|_int_|tcache_|_Unwind_|operator (new|delete))|"
      "^(gsignal|pthread_kill|kill|malloc_printerr(_tail)?|malloc_consolidate|sysmalloc|munmap_"
      "chunk|unlink_chunk|c?free|(m|c|re)alloc|"
      "v?(f|s|sn|d|as)?printf|f?puts|fgets|f(read|write|close|flush)|ato(i|l|ll)|strn?dup|v?errx?)"
      "$"};
  // Matches names in lower case.
  LogPattern foreign_function{
      "^(<?(std|core|alloc)::|(runtime|syscall|os|java|jdk|sun)\\.|__(libc|gi|cxa|cxx|gnu|"
      "pthread|run|rust|assert)|_start$)|"
      "(^|[.:#])(die|fail|bail|check|require|g?raise|errfinish|exceptionalcondition|bugreportend)$|"
      "(fatal|panic|abort|assert|exit)(f|ln|_?error|_?fail(ed|ure)?)?$|sig(segv|nal)_?handler$"};
};

const FramePatterns& frame_patterns() {
  static const FramePatterns patterns;
  return patterns;
}

// Returns the first constant words of the message of an exception. They distinguish the errors that
// have no frame of the program, such as the unhandled errors of a socket in Node.js.
std::string exception_message(const std::string& heading) {
  static const LogPattern reason("rejected with the reason \"(.*)\""), message(": (.*)");
  return message_pattern(reason.match(heading).value_or(message.match(heading).value_or("")));
}

// The symbol of a function template begins with its return type.
std::string without_return_type(const std::string& name) {
  std::size_t begin = 0;
  int depth = 0;
  for (std::size_t i = 0; i < std::min(name.size(), name.find("operator")); ++i) {
    depth += int{name[i] == '<'} - int{name[i] == '>'};
    if (depth == 0 && name[i] == ' ') begin = i + 1;
  }
  return name.substr(begin);
}

// Removes the parameters and the suffixes of optimizers: "f(int) [clone .cold]" and "f.part.0".
std::string bare_function(const std::string& symbol) {
  static const LogPattern noise(
      "\\(anonymous "
      "namespace\\)::|::h[0-9a-f]{16}$|\\.(cold|part|isra|constprop|lto_priv|abi0)(\\..*)?$");
  const std::string name = noise.replace_all(symbol, "");
  return name.contains(".(") ? name : name.substr(0, name.find('('));
}

std::string without_folder(const std::string& path) { return path.substr(path.rfind('/') + 1); }

// A script keeps its folder within the project. Other paths depend on the machine or the compiler.
std::string short_location(const std::string& location) {
  const std::vector<std::string> parts = frame_patterns().project_file.groups(location);
  return parts.empty() ? without_folder(location)
                       : std::filesystem::path(parts[4]).lexically_normal().string();
}

// The frames within a panic of Go are those of deferred functions, which only report it.
std::vector<SourceFrame> from_first_panic(std::vector<SourceFrame> frames) {
  const auto panic = std::find_if(frames.rbegin(), frames.rend(), [](const SourceFrame& frame) {
    return frame.function == "panic" || frame.function == "runtime.gopanic";
  });
  if (own_frame({panic.base(), frames.end()})) frames.erase(frames.begin(), panic.base());
  return frames;
}

// Returns a frame that names both `inner` and its `caller`.
SourceFrame with_caller(const SourceFrame& inner, const SourceFrame& caller) {
  const std::string function =
      inner.function.empty() ? frame_patterns().library_site.match(inner.location).value_or("")
                             : inner.function;
  return {function + (caller.function.empty() ? "" : " from ") + caller.function,
          inner.location + " from " + caller.location};
}

// A helper such as `must(err)` or `lookup(state, "term")` fails for many reasons. The result
// therefore also names the caller that has `message` as a literal, or else the caller of an
// assertion helper or a shared library.
std::optional<SourceFrame> responsible_frame(std::vector<SourceFrame> frames,
                                             const std::string& message = "") {
  const std::optional<SourceFrame> inner = own_frame(frames);
  const auto has_message = [&](const SourceFrame& frame) {
    return !message.empty() && (frame.source.contains('"' + message + '"') ||
                                frame.source.contains('\'' + message + '\''));
  };
  const bool is_quoted = std::ranges::any_of(frames, has_message);
  std::erase_if(frames, [&](const SourceFrame& frame) {
    return is_quoted ? !has_message(frame)
                     : is_assertion_helper(frame.function) ||
                           frame_patterns().library_site.match(frame.location);
  });
  const std::optional<SourceFrame> caller = own_frame(frames);
  return !caller || caller->location == inner->location ? inner : with_caller(*inner, *caller);
}

// A stack may overflow in any function of a recursion. Returns the function whose name sorts first.
std::optional<SourceFrame> frame_of_recursion(std::vector<SourceFrame> frames) {
  std::map<std::string, std::size_t> counts;
  std::size_t most = 0;
  for (const SourceFrame& frame : frames) most = std::max(most, ++counts[frame.location]);
  if (most == 1) return own_frame(frames);  // The recursion is within the interpreter.
  std::erase_if(frames, [&](const SourceFrame& each) { return 2 * counts[each.location] <= most; });
  std::ranges::sort(frames, {},
                    [](const auto& each) { return each.function + ' ' + each.location; });
  return own_frame(frames);
}

// Returns false for a namesake of `callee`, as in the method `get` that calls `store.get()`.
bool calls_itself(const SourceFrame& frame, const SourceFrame& callee) {
  const auto file_of = [](const SourceFrame& each) {
    return each.location.substr(0, each.location.find(':'));
  };
  const std::string call = '.' + callee.function + '(';
  return !frame.function.empty() && frame.function == callee.function &&
         file_of(frame) == file_of(callee) &&
         (!frame.source.contains(call) || frame.source.contains("self" + call));
}

// Returns the location from which the program's own code has called the function of `named`, which
// is a result of responsible_frame(), or an empty string.
std::string caller_of(const SourceFrame& named, const std::vector<SourceFrame>& frames) {
  static const LogPattern column("^(.*:[0-9]+):[0-9]+$");
  const std::string last = named.location.substr(named.location.rfind(' ') + 1);
  static const LogPattern inline_code("^<(listcomp|dictcomp|setcomp|genexpr)>$");
  auto callee = std::ranges::find(
      frames, last, [](const SourceFrame& each) { return short_location(each.location); });
  while (callee != frames.end() && inline_code.match(callee->function)) ++callee;
  for (const SourceFrame& frame : std::ranges::subrange(callee, frames.end())) {
    const bool is_decorator = frame.source.contains("(*a");
    if (&frame == &*callee || calls_itself(frame, *callee) || is_decorator) continue;
    if (const std::optional<SourceFrame> caller = own_frame({frame}))
      return column.match(caller->location).value_or(caller->location);
  }
  return "";
}

bool is_stack_overflow(const Traceback& traceback) {
  return traceback.exception == "RecursionError" || traceback.exception == "StackOverflowError" ||
         traceback.heading.ends_with("Maximum call stack size exceeded");
}

// A fault may cause such an error at any call, so its callers do not separate bugs.
bool is_error_of_environment(const Traceback& traceback) {
  static const LogPattern type(
      "^(Connect|Socket|BrokenPipe|URLError|OSError|IOE|(OutOf)?MemoryError)|Timeout(Error|"
      "Exception)$"),
      message(
          "(^|[ :])(E(CONN[A-Z]+|PIPE|TIMEDOUT|NOSPC|IO)([ :,]|$)|fetch failed|socket hang up)"),
      module("/lib/python[0-9.]*/(socket|ssl|http/client)\\.py:");
  return type.match(traceback.exception) || message.match(traceback.heading) ||
         traceback.message.contains("disk I/O error") ||
         module.match(traceback.frames.front().location);
}

// Returns the frame that names the error of `traceback`. After two panics of Go it names both,
// because the second may be either another bug or a handler of all panics.
std::optional<SourceFrame> responsible_frame(const Traceback& traceback) {
  if (is_stack_overflow(traceback)) return frame_of_recursion(traceback.frames);
  const auto first = responsible_frame(from_first_panic(traceback.frames), traceback.message);
  const auto second = traceback.has_second_panic ? responsible_frame(traceback.frames) : first;
  return first && second && first->location != second->location ? with_caller(*second, *first)
                                                                : first;
}

bool is_of_static_program(const std::vector<sim::process::Frame>& stack) {
  return std::ranges::none_of(stack,
                              [](const auto& each) { return each.site.starts_with("libc.so"); });
}

// Returns the frames of `stack` that are outside runtimes and the C library.
std::vector<SourceFrame> native_frames(const std::vector<sim::process::Frame>& stack) {
  const bool is_static = is_of_static_program(stack);
  // Many other programs are called "node" too.
  const bool is_node_js = std::ranges::any_of(stack, [](const auto& each) {
    return each.site.starts_with("libnode") || frame_patterns().node_function.match(each.function);
  });
  std::vector<SourceFrame> native;
  for (const sim::process::Frame& each : stack) {
    std::string function = bare_function(each.function);
    if (function.contains('<')) function = without_return_type(function);
    if (frame_patterns().foreign_binary.match(each.site) ||
        (each.site.starts_with("node+") && (is_node_js || function.empty())) ||
        (is_static && frame_patterns().c_library_function.match(function)))
      continue;
    native.push_back({function, each.line.empty() ? each.site : each.line});
  }
  // The code of these libraries is compiled into the program.
  static const LogPattern library("^(absl|asio|boost|fmt|nlohmann|rapidjson|spdlog|YAML)::");
  std::vector<SourceFrame> own = native;
  std::erase_if(own, [](const SourceFrame& each) { return !!library.match(each.function); });
  return own_frame(own) ? own : native;
}

// The messages with which the C library aborts vary for one bug, such as a corrupt heap.
bool has_called_abort(const std::vector<sim::process::Frame>& stack) {
  const auto call = std::ranges::find_if(stack, [](const sim::process::Frame& each) {
    return each.function == "abort" || each.function == "__GI_abort";
  });
  return call != stack.end() && call + 1 != stack.end() && !call[1].site.starts_with("lib") &&
         !frame_patterns().foreign_binary.match(call[1].site) &&
         !call[1].site.starts_with("node+") &&
         !frame_patterns().c_library_function.match(call[1].function);
}

// Without symbols, no name shows that a function is a helper such as `die`, or belongs to a static
// C library. If such a program ends itself, the location therefore includes the callers. It needs
// fewer of them if a message distinguishes the errors.
std::optional<SourceFrame> native_frame(const std::vector<sim::process::Frame>& stack,
                                        sim::process::ExitStatus status, bool has_message) {
  constexpr std::size_t kLibraryFrames = 3;
  const std::vector<SourceFrame> frames = from_first_panic(native_frames(stack));
  std::optional<SourceFrame> frame = responsible_frame(frames);
  if (!frame || !frame->function.empty() || (status.code == 0 && status.signal != SIGABRT))
    return frame;
  const std::size_t callers_max =
      (has_message ? 1 : 3) + (is_of_static_program(stack) ? kLibraryFrames : 0);
  for (std::size_t i = 1; i < frames.size() && i <= callers_max; ++i) {
    if (frames[i - 1].function.empty())
      frame->location += " from " + short_location(frames[i].location);
  }
  return frame;
}

// Returns e.g. " from KeyError in push" if Python's last exception was raised because of another
// one, perhaps in a child process, or if an error of Node.js has a `cause`. Follows up to `depth`
// further causes to the root.
std::string chained_exception(std::string_view output, const std::string& exception,
                              int depth = kCausesMax) {
  constexpr std::string_view kCause = " [cause]: ";
  const std::size_t cause = output.rfind(kCause);
  const std::size_t end_of_object = std::min(output.find("\n}\n", cause), output.size());
  if (output.substr(end_of_object).starts_with("\n}\n\nNode.js v")) {
    output.remove_prefix(cause + kCause.size());
  } else {
    const std::size_t last = output.rfind("Traceback (most recent call last)");
    output = output.substr(0, last == output.npos ? 0 : last);
    // The traceback of a child process comes directly before.
    const bool is_of_child = exception == "CalledProcessError" &&
                             is_exception_line(last_line(output)) && depth == kCausesMax;
    if (!is_of_child && !output.ends_with("the following exception:\n\n") &&
        !output.ends_with("another exception occurred:\n\n"))
      return "";
  }
  const Traceback wrapped = final_traceback(output);
  if (std::string root = depth > 0 ? chained_exception(output, wrapped.exception, depth - 1) : "";
      !root.empty())
    return root;
  const std::optional<SourceFrame> frame = own_frame(wrapped.frames);
  return frame ? " from " + wrapped.exception + " in " + frame->function : "";
}

// Returns the site of a failed assert(3) of a step. Only its shell and make report after it.
std::optional<SourceFrame> frame_of_assertion(std::string_view output) {
  static const LogPattern message("^[^ ]*: ([^:]+:[0-9]+): (.+): Assertion `.*' failed\\.$"),
      later("^$|Aborted|^g?make(\\[[0-9]+])?: ");
  std::vector<std::string> lines = split_at(output, '\n');
  while (!lines.empty() && later.match(lines.back())) lines.pop_back();
  const std::vector<std::string> parts = message.groups(lines.empty() ? "" : lines.back());
  if (parts.empty()) return std::nullopt;
  const std::string function = bare_function(parts[2]);
  return SourceFrame{function.substr(function.rfind(' ') + 1), short_location(parts[1])};
}

// Returns the type and the first words of an uncaught exception of C++, unless `stack` still shows
// where it was first thrown.
std::string rethrown_exception(std::string_view output,
                               const std::vector<sim::process::Frame>& stack) {
  static const LogPattern report(
      "^terminate called after throwing an instance of '([^\n]*)'(\n +what\\(\\): *([^\n]*))?");
  const std::size_t last = std::min(output.rfind("terminate called after"), output.size());
  const std::vector<std::string> parts = report.groups(std::string(output.substr(last)));
  if (parts.empty() || std::ranges::contains(stack, "__cxa_throw", &sim::process::Frame::function))
    return "";
  static const LogPattern opening(
      "^([Ff]ailed to|[Uu]nable to|[Cc]ould not|[Cc]an(not|'t)|[Ee]rror( while| in)?) ");
  // Later words are often values.
  const std::string words = message_pattern(opening.replace_all(parts[3], ""), 2);
  return parts[1] + (words.empty() ? "" : " ") + words;
}

// A test script prints a line such as "FAIL: money lost" to either stream, and many servers log
// their errors to standard output.
bool ends_with_error(std::string_view output) {
  static const LogPattern error(
      "^([Ff]ail(ed)?|FAIL(ED)?|[Ee]rror|[Ff]atal): "
      "|(^|[^A-Z_])(FATAL|CRITICAL|ERROR)[^A-Z_]|level.{1,4}(error|fatal)");
  return error.match(last_line(output)).has_value();
}

}  // namespace

std::string failed_assertion(std::string_view output) {
  static const LogPattern message(": Assertion `([^\n]*)' failed\\.");
  const std::size_t last = std::min(output.rfind(": Assertion `"), output.size());
  return message.match(std::string(output.substr(last))).value_or("");
}

std::optional<SourceFrame> own_frame(const std::vector<SourceFrame>& frames) {
  for (const SourceFrame& frame : frames) {
    if (!frame_patterns().foreign_location.match(frame.location) &&
        !frame_patterns().foreign_function.match(lower_case(frame.function)))
      return SourceFrame{frame.function, short_location(frame.location)};
  }
  return std::nullopt;
}

ExitCause exit_cause(sim::process::ExitStatus status, std::string_view output,
                     const std::vector<sim::process::Frame>& stack, bool ends_with_message,
                     const ValueMask& mask) {
  constexpr std::size_t kTailBytesMax = 64 << 10;
  const std::string ending = status.signal != 0 ? sim::process::signal_name(status.signal)
                                                : "exit " + std::to_string(status.code);
  if (status.code == 0 && !status.is_crash()) return {ending, ""};
  const std::string text = without_ignored_exceptions(with_logged_traceback(output));
  output = std::string_view(text).substr(text.size() - std::min(text.size(), kTailBytesMax));
  if (const auto site =
          stack.empty() && status.code != 0 ? frame_of_assertion(output) : std::nullopt) {
    const std::string suffix = " in " + site->function + " (" + failed_assertion(output) + ')';
    return {ending + suffix, site->location, suffix};
  }
  const Traceback traceback =
      final_traceback(status.code != 0 || status.signal == SIGABRT ? output : "");
  std::optional<SourceFrame> frame = responsible_frame(traceback);
  std::string caller;
  if (frame && !is_stack_overflow(traceback) && !is_error_of_environment(traceback))
    caller = caller_of(*frame, traceback.frames);
  if (frame && frame->function.empty())
    frame->function = without_folder(frame->location.substr(0, frame->location.find(':')));
  const bool has_message = ends_with_message || ends_with_error(output);
  const bool has_words = status.code != 0 && has_message && !exit_message_pattern(output).empty();
  if (!frame) {
    frame = native_frame(stack, status, has_words);
    if (frame && !frame->function.empty()) caller = caller_of(*frame, native_frames(stack));
    // An optimizer merges the calls of abort() in a function, so a printed line is more exact.
    const std::string printed = site_in_message(last_line(output), has_message);
    if (frame && std::ranges::contains(std::array{0, SIGABRT, SIGILL, SIGTRAP}, status.signal) &&
        printed.contains(':') &&
        frame->location.starts_with(printed.substr(0, printed.find(':') + 1)))
      frame->location = printed;
  }
  std::string suffix = frame && !frame->function.empty() ? " in " + frame->function : "";
  std::string detail = traceback.exception;
  if (!detail.empty()) detail += chained_exception(output, traceback.exception);
  if (const std::string words = exception_message(traceback.heading);
      !frame && !words.empty() && !traceback.heading.starts_with("panic"))
    detail += ' ' + words;
  if (detail.empty() && status.signal == SIGABRT) detail = failed_assertion(output);
  if (detail.empty() && status.signal == SIGABRT) detail = rethrown_exception(output, stack);
  if (traceback.frames.empty() && has_message &&
      (status.code != 0 || (detail.empty() && has_called_abort(stack)))) {
    detail = exit_message_pattern(output, mask);
  } else if (traceback.is_of_thread && traceback.has_later_output && has_message) {
    if (const std::string words = exit_message_pattern(output, mask); !words.empty())
      detail += ", " + words;
  }
  if (!detail.empty()) suffix += " (" + detail + ')';
  return {ending + suffix,
          frame ? site_with_caller(frame->location, caller)
                : site_in_message(status.code != 0 ? last_line(output) : "", has_message),
          suffix};
}

bool ends_with_uncaught_exception(std::string_view output,
                                  const std::vector<sim::process::Frame>& stack) {
  const auto is_interpreter = [](const sim::process::Frame& frame) {
    return frame.function.starts_with("Py") || frame.function.starts_with("_Py");
  };
  if (std::ranges::any_of(stack, is_interpreter)) return false;  // The program has called exit().
  const std::string text = without_ignored_exceptions(output);
  const Traceback traceback = final_traceback(text);
  const std::string outermost = traceback.frames.empty() ? "" : traceback.frames.back().function;
  return (outermost == "<module>" || outermost == "_run_module_as_main") &&
         is_exception_line(last_line(text));
}

sim::Failure failure_of_exit(const sim::Kernel& kernel, const sim::FailureMessage& message,
                             const std::string& subject, const ExitCause& exit) {
  sim::Failure failure = kernel.describe_failure(sim::FailureKind::program, message.title);
  failure.code = message.code;
  failure.details = message.details;
  failure.function = subject;
  failure.requirement = exit.cause;
  failure.location = exit.site;
  return failure;
}

void fail_at_exit(sim::Kernel& kernel, const sim::FailureMessage& message,
                  const std::string& subject, const ExitCause& exit) {
  if (!kernel.failure()) kernel.abort(failure_of_exit(kernel, message, subject, exit));
  kernel.fail(sim::FailureKind::program, message);  // Blocks the fiber.
}

}  // namespace ordeal::tools
