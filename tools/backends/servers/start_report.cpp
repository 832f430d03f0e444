#include "tools/backends/servers/start_report.hpp"

#include <algorithm>
#include <cerrno>
#include <set>

#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::process::Diagnosis;
using sim::process::PathProblem;
using sim::process::WaitingThreads;

bool mentions_any(const std::string& line, std::initializer_list<const char*> words) {
  const std::string lower = lower_case(line);
  return std::ranges::any_of(words, [&](const char* word) { return lower.contains(word); });
}

bool reports_error(const std::string& line) {
  return mentions_any(line, {"error", "fatal", "panic", "exception", "emerg", "failed", "cannot",
                             "could not", "unable to"});
}

bool concerns_peer(const std::string& line) {
  return mentions_any(line, {"connect", "refused", "unreachable", "timeout", "timed out"});
}

std::vector<std::string> log_lines(const std::string& log) {
  std::vector<std::string> lines = split_at(log, '\n');
  if (!lines.empty()) lines.pop_back();  // The log ends with a line feed.
  return lines;
}

std::string path_problem_text(const PathProblem& problem) {
  const char* const state = problem.error == ENOENT  ? "missing    "
                            : problem.error == EROFS ? "read-only  "
                                                     : "forbidden  ";
  if (problem.other_folders == 0) return state + problem.path;
  return state + problem.path + ", also in " + counted(problem.other_folders, "other folder");
}

// Returns e.g. "5, 6 (worker): futex(...)".
std::string waiting_threads_text(const WaitingThreads& threads) {
  constexpr std::size_t kIdsMax = 4;
  const std::string ids =
      threads.ids.size() > kIdsMax
          ? counted(threads.ids.size(), "thread")
          : joined(threads.ids, ", ", [](int id) { return std::to_string(id); });
  return ids + " (" + threads.name + "): " + (threads.call.empty() ? "running" : threads.call);
}

}  // namespace

std::vector<std::string> log_excerpt(const std::string& log, std::size_t count) {
  constexpr std::ptrdiff_t kErrorLines = 6;
  const std::vector<std::string> lines = log_lines(log);
  const auto tail = lines.end() - static_cast<std::ptrdiff_t>(std::min(count, lines.size()));
  const auto error = std::find_if(lines.begin(), tail, reports_error);
  std::vector<std::string> excerpt;
  auto next = lines.begin();
  const auto quote = [&](auto begin, auto end) {
    const auto omitted = static_cast<std::uint64_t>(begin - next);
    if (omitted != 0) excerpt.push_back('(' + counted(omitted, "line") + " omitted)");
    excerpt.insert(excerpt.end(), begin, next = end);
  };
  quote(error, error + std::min(kErrorLines, tail - error));
  quote(tail, lines.end());
  return excerpt;
}

std::vector<protocols::Diagnostic> diagnosis_sections(const std::string& node,
                                                      const Diagnosis& diagnosis) {
  protocols::Diagnostic paths{"Paths that " + node + " could not use, most recent first", {}};
  for (const PathProblem& problem : diagnosis.paths)
    paths.lines.push_back(path_problem_text(problem));
  protocols::Diagnostic calls{
      "Refused system calls of " + node + ", most recent first (many are only probes)", {}};
  if (!diagnosis.refused_calls.empty()) calls.lines = {joined(diagnosis.refused_calls, "; ")};
  protocols::Diagnostic threads{"Where the threads of " + node + " wait", {}};
  for (const WaitingThreads& group : diagnosis.threads)
    threads.lines.push_back(waiting_threads_text(group));
  std::vector sections = {paths, calls, threads};
  std::erase_if(sections, [](const protocols::Diagnostic& each) { return each.lines.empty(); });
  return sections;
}

Suspicion suspicion_of(const std::string& log, const Diagnosis& diagnosis) {
  std::set<std::string> errors;
  for (std::string& line : log_lines(log)) {
    if (!reports_error(line) || concerns_peer(line)) continue;
    std::erase_if(line, [](char c) { return !is_letter(c); });  // Times and ids vary.
    errors.insert(std::move(line));
  }
  const bool names_path = std::ranges::any_of(
      diagnosis.paths, [&](const PathProblem& problem) { return log.contains(problem.path); });
  return {names_path, errors.size(), diagnosis.paths.size()};
}

}  // namespace ordeal::tools
