#include "tools/core/crash/symbolizer.hpp"

#include <sys/auxv.h>

#include <algorithm>
#include <array>
#include <boost/core/demangle.hpp>
#include <charconv>
#include <filesystem>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "tools/core/support/text.hpp"

#include ORDEAL_BACKTRACE_HEADER

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

struct Frame {
  std::string function;  // "module+0x1f2e" if there is no symbol
  std::string file;      // empty without debug information
  int line = 0;
  std::string module;

  bool operator==(const Frame&) const = default;
};

void ignore_error(void*, const char*, int) {}

// `program` is empty for this process.
backtrace_state* debug_information(const std::string& program) {
  static auto& states = *new std::map<std::string, backtrace_state*>;  // also used during exit()
  const auto [entry, is_new] = states.try_emplace(program);
  if (is_new) {
    entry->second = backtrace_create_state(program.empty() ? nullptr : entry->first.c_str(), 0,
                                           &ignore_error, nullptr);
  }
  return entry->second;
}

// An address in the code of a process, in the form that libbacktrace needs.
struct CodeAddress {
  backtrace_state* state;
  std::uintptr_t address;
  std::string module;
  std::uintptr_t offset;
};

// Translates an address of the process that has loaded `objects`. libbacktrace reads a file that
// this process has not loaded as if it were this executable, and so gives it that load bias.
CodeAddress locate_code(std::uintptr_t address, const sim::LoadedObjects& objects,
                        const sim::LoadedObjects& own) {
  const auto next = objects.upper_bound(address);
  if (next == objects.begin()) return {debug_information(""), address, "", address};
  const auto& [bias, path] = *std::prev(next);
  const std::uintptr_t offset = address - bias;
  const std::string module = fs::path(path).filename();
  for (const auto& [own_bias, own_path] : own) {
    if (own_path == path) return {debug_information(""), own_bias + offset, module, offset};
  }
  const std::uintptr_t program_bias = std::prev(own.upper_bound(::getauxval(AT_ENTRY)))->first;
  return {debug_information(path), bias == 0 ? offset : program_bias + offset, module, offset};
}

// Removes the return type and all parameters and template arguments from a function's name.
std::string short_name(const char* symbol) {
  constexpr std::string_view kAnonymous = "(anonymous namespace)::";
  std::string full = boost::core::demangle(symbol);
  for (std::size_t at = 0; (at = full.find(kAnonymous, at)) != std::string::npos;) {
    full.erase(at, kAnonymous.size());
  }
  std::string name;
  int depth = 0;
  for (std::size_t at = 0; at < full.size(); ++at) {
    if (depth == 0 && name.ends_with("operator")) {
      const std::size_t end = std::min(full.find('(', at + 1), full.size());
      name += full.substr(at, end - at) + ' ';
      at = end - 1;
    } else if (full[at] == '(' || full[at] == '<' || full[at] == '[') {
      ++depth;
    } else if (full[at] == ')' || full[at] == '>' || full[at] == ']') {
      --depth;
    } else if (depth == 0 && full.compare(at, 6, " const") == 0) {
      at += 5;
    } else if (depth == 0 && full[at] == ' ' && at + 1 < full.size() && full[at + 1] != '[') {
      name.clear();
    } else if (depth == 0) {
      name += full[at];
    }
  }
  std::erase(name, ' ');
  return name;
}

// Returns the frames at `code`, innermost first. There are several if functions were inlined.
std::vector<Frame> frames_at(const CodeAddress& code) {
  std::vector<Frame> frames;
  const auto add = [](void* out, std::uintptr_t, const char* file, int line, const char* function) {
    static_cast<std::vector<Frame>*>(out)->push_back(
        {function != nullptr ? short_name(function) : "", file != nullptr ? file : "", line, ""});
    return 0;
  };
  backtrace_pcinfo(code.state, code.address, add, &ignore_error, &frames);
  if (frames.empty()) frames.emplace_back();
  // The symbol table has qualified names even where the debug information does not.
  const auto rename = [](void* out, std::uintptr_t, const char* symbol, std::uintptr_t,
                         std::uintptr_t) {
    if (symbol != nullptr) static_cast<Frame*>(out)->function = short_name(symbol);
  };
  backtrace_syminfo(code.state, code.address, rename, &ignore_error, &frames.back());

  for (Frame& frame : frames) {
    frame.module = code.module;
    if (!frame.function.empty()) continue;
    std::array<char, 16> digits{};

    char* const end = std::to_chars(digits.begin(), digits.end(), code.offset, 16).ptr;
    frame.function = frame.module + "+0x" + std::string(digits.begin(), end);
  }
  return frames;
}

bool starts_with_any(std::string_view text, std::span<const std::string_view> prefixes) {
  return std::ranges::any_of(prefixes, [&](auto prefix) { return text.starts_with(prefix); });
}

bool is_runtime(const Frame& frame) {
  constexpr std::string_view kModules[] = {"libc.so",    "libstdc++.so", "libgcc_s.so",
                                           "libasan.so", "libubsan.so",  "linux-vdso.so"};
  constexpr std::string_view kFunctions[] = {"ordeal::sim::",   "ordeal::protocols::runtime::",
                                             "ordeal::tools::", "boost::context::",
                                             "make_fcontext",   "std::",
                                             "__gnu_cxx::",     "__asan",
                                             "__ubsan",         "__sanitizer",
                                             "__interceptor_"};
  if (starts_with_any(frame.module, kModules) || is_system_header(frame.file)) return true;
  if (frame.function == "main" || frame.function == "_start") return true;
  const bool is_ordeal_header = frame.file.contains("/include/ordeal/");
  return is_ordeal_header || starts_with_any(frame.function, kFunctions);
}

std::string frame_location(const Frame& frame) {
  if (frame.file.empty()) return frame.function;
  return fs::path(frame.file).filename().string() + ':' + std::to_string(frame.line);
}

std::string frame_text(const Frame& frame) {
  if (frame.file.empty()) return frame.function;
  std::error_code ignored;
  const fs::path file = fs::path(frame.file).lexically_normal();
  const fs::path relative = file.lexically_relative(fs::current_path(ignored));
  const bool is_below = !relative.empty() && *relative.begin() != "..";
  return frame.function + "  " + (is_below ? relative : file).string() + ':' +
         std::to_string(frame.line);
}

}  // namespace

bool is_assertion_helper(const std::string& function) {
  constexpr std::string_view kParts[] = {"assertfail", "assertionfail", "fatal",
                                         "panic",      "unreachable",   "ordie"};
  constexpr std::string_view kVerbs[] = {"assert", "bail",    "bugon", "check",     "die",
                                         "ensure", "expect",  "fail",  "invariant", "must",
                                         "raise",  "require", "throw", "verify"};
  constexpr std::string_view kSuffixes[] = {"",   "eq",   "err", "error", "get",  "fail",  "failed",
                                            "if", "impl", "ok",  "that",  "true", "unless"};
  std::string name = lower_case(function.substr(function.find_last_of(":.#") + 1));
  std::erase(name, '_');
  return name.ends_with("assert") ||
         std::ranges::any_of(kParts, [&](auto part) { return name.contains(part); }) ||
         std::ranges::any_of(kVerbs, [&](auto verb) {
           return name.starts_with(verb) &&
                  std::ranges::contains(kSuffixes, name.substr(verb.size()));
         });
}

bool is_system_header(std::string_view path) {
  return path.contains("/c++/") || path.contains("/include/boost/") ||
         path.contains("-linux-gnu/bits/");
}

void load_symbols() {
  frames_at({debug_information(""), reinterpret_cast<std::uintptr_t>(&load_symbols), "", 0});
}

void symbolize(sim::Failure& failure, const sim::LoadedObjects* objects) {
  if (failure.backtrace.size == 0 || !failure.stack.empty()) return;
  const sim::LoadedObjects own = sim::loaded_objects();
  std::vector<Frame> frames;
  for (std::size_t i = 0; i < failure.backtrace.size; ++i) {
    for (Frame& frame : frames_at(
             locate_code(failure.backtrace.addresses[i], objects != nullptr ? *objects : own, own)))
      frames.push_back(std::move(frame));
  }

  if (!std::ranges::all_of(frames, &is_runtime)) std::erase_if(frames, &is_runtime);
  if (failure.location.empty()) failure.location = frame_location(frames.front());
  failure.function = frames.front().function;
  const auto caller = std::ranges::find_if_not(frames, &is_assertion_helper, &Frame::function);
  if (caller != frames.begin() && caller != frames.end()) {
    failure.location += " from " + frame_location(*caller);
    failure.function = caller->function;
  }
  const auto outer = std::find_if(caller, frames.end(), [&](const Frame& each) {
    return (each.function != caller->function || each.file != caller->file) && !each.file.empty();
  });
  if (outer != frames.end()) failure.caller = frame_location(*outer);
  failure.stack.clear();
  for (auto frame = frames.begin(); frame != frames.end();) {
    const auto next =
        std::find_if(frame, frames.end(), [&](auto& other) { return other != *frame; });
    const std::string times = " (" + std::to_string(next - frame) + " times)";
    failure.stack.push_back(frame_text(*frame) + (next - frame > 2 ? times : ""));
    frame = next;
  }
}

}  // namespace ordeal::tools
