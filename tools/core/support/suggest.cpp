#include "tools/core/support/suggest.hpp"

#include <algorithm>
#include <array>

#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct Synonym {
  std::string_view other;  // the term used by another tool
  std::string_view ours;
};

// A term may map to several keywords. The first one that is valid in the context is suggested.
constexpr Synonym kSynonyms[] = {{"nemesis", "faults"},
                                 {"nemeses", "faults"},
                                 {"chaos", "faults"},
                                 {"name", "scenario"},
                                 {"title", "scenario"},
                                 {"description", "about"},
                                 {"comment", "about"},
                                 {"version", "sim"},
                                 {"format", "sim"},
                                 {"servers", "nodes"},
                                 {"replicas", "nodes"},
                                 {"cluster", "nodes"},
                                 {"members", "nodes"},
                                 {"machines", "nodes"},
                                 {"names", "ids"},
                                 {"size", "count"},
                                 {"number", "count"},
                                 {"n", "count"},
                                 {"concurrency", "clients"},
                                 {"concurrency", "count"},
                                 {"processes", "count"},
                                 {"protocol", "run"},
                                 {"program", "run"},
                                 {"bin", "run"},
                                 {"bug", "variant"},
                                 {"mutant", "variant"},
                                 {"broken", "variant"},
                                 {"config", "settings"},
                                 {"options", "settings"},
                                 {"parameters", "settings"},
                                 {"topology", "network"},
                                 {"net", "network"},
                                 {"links", "network"},
                                 {"delay", "latency"},
                                 {"delay", "slow"},
                                 {"delay", "service_time"},
                                 {"latency", "service_time"},
                                 {"retry", "retries"},
                                 {"attempts", "retries"},
                                 {"max_retries", "retries"},
                                 {"circuit_breaker", "breaker"},
                                 {"budget", "retry_budget"},
                                 {"rate_limit", "limit"},
                                 {"threads", "workers"},
                                 {"slowdown", "slow_work"},
                                 {"lag", "slow"},
                                 {"drop", "loss"},
                                 {"packet_loss", "loss"},
                                 {"lossy", "loss"},
                                 {"dup", "duplicate"},
                                 {"duplication", "duplicate"},
                                 {"shuffle", "reorder"},
                                 {"fsync", "sync"},
                                 {"storage", "disk"},
                                 {"clock_skew", "clocks"},
                                 {"clock", "clocks"},
                                 {"skew", "clocks"},
                                 {"skew", "clock"},
                                 {"skew", "drift"},
                                 {"sweep", "run"},
                                 {"regress", "run"},
                                 {"ops", "operations"},
                                 {"max_ops", "operations"},
                                 {"load", "workload"},
                                 {"duration", "run"},
                                 {"duration", "for"},
                                 {"lasts", "for"},
                                 {"heal_after", "for"},
                                 {"restart_after", "for"},
                                 {"resume_after", "for"},
                                 {"release_after", "for"},
                                 {"time_limit", "time"},
                                 {"time-limit", "time"},
                                 {"length", "run"},
                                 {"cooldown", "recover"},
                                 {"recovery", "recover"},
                                 {"quiesce", "recover"},
                                 {"checks", "check"},
                                 {"checker", "check"},
                                 {"verify", "check"},
                                 {"assert", "check"},
                                 {"expected", "expect"},
                                 {"result", "expect"},
                                 {"seed", "seeds"},
                                 {"overrides", "override"},
                                 {"limit", "limits"},
                                 {"kill", "crash"},
                                 {"upgrade", "crash"},
                                 {"bandwidth", "throttle"},
                                 {"power_off", "crash"},
                                 {"stop", "pause"},
                                 {"sigstop", "pause"},
                                 {"freeze", "pause"},
                                 {"gc", "pause"},
                                 {"split", "partition"},
                                 {"cut", "partition"},
                                 {"disconnect", "isolate"},
                                 {"majorities-ring", "ring"},
                                 {"bridge", "ring"},
                                 {"oneway", "one_way"},
                                 {"asymmetric", "one_way"},
                                 {"generate", "random"},
                                 {"kinds", "random"},
                                 {"interval", "every"},
                                 {"start", "at"},
                                 {"begin", "at"},
                                 {"when", "at"},
                                 {"failpoint", "at_failpoint"},
                                 {"minimum", "min"},
                                 {"maximum", "max"},
                                 {"from", "min"},
                                 {"to", "max"},
                                 {"average", "mean"},
                                 {"stddev", "sigma"},
                                 {"property", "invariant"},
                                 {"properties", "invariants"},
                                 {"always", "invariant"},
                                 {"linearizability", "linearizable"},
                                 {"availability", "available"},
                                 {"uptime", "available"},
                                 {"lin-kv", "register"},
                                 {"kv", "register"},
                                 {"cas-register", "register"},
                                 {"fail", "violation"},
                                 {"failure", "violation"},
                                 {"invalid", "violation"},
                                 {"ok", "pass"},
                                 {"success", "pass"},
                                 {"valid", "pass"},
                                 {"lost", "lose-unsynced"},
                                 {"dropped", "lost"},
                                 {"delivered", "arrives"},
                                 {"poisson", "exponential"},
                                 {"normal", "lognormal"},
                                 {"fixed", "constant"},
                                 {"compare-and-set", "cas"},
                                 {"compare_and_set", "cas"},
                                 {"get", "read"},
                                 {"put", "write"},
                                 {"set", "write"},
                                 {"master", "leader"},
                                 {"primary", "leader"},
                                 {"one", "any"},
                                 {"minority-third", "minority"}};

}  // namespace

std::size_t edit_distance(std::string_view a, std::string_view b) {
  // Wagner-Fischer algorithm. Three rows are kept because a transposition looks two rows back.
  std::vector<std::size_t> before(b.size() + 1);
  std::vector<std::size_t> last(b.size() + 1);
  std::vector<std::size_t> row(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) last[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t replaced = last[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
      row[j] = std::min({replaced, last[j] + 1, row[j - 1] + 1});
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
        row[j] = std::min(row[j], before[j - 2] + 1);
      }
    }
    before.swap(last);
    last.swap(row);
  }
  return last[b.size()];
}

std::string synonym_or_nearest(std::string_view word, const std::vector<std::string>& candidates) {
  const std::string suggestion = lower_case(word);
  for (const Synonym& synonym : kSynonyms) {
    if (synonym.other != suggestion) continue;
    const auto found = std::find(candidates.begin(), candidates.end(), synonym.ours);
    if (found != candidates.end()) return *found;
  }
  // Allow fewer edits for short words: all two-letter words are within distance 2 of each other.
  const std::size_t most = suggestion.size() < 3 ? suggestion.size() / 2
                                                 : std::min<std::size_t>(2, suggestion.size() / 2);
  std::string nearest;
  std::size_t least = most + 1;
  for (const std::string& candidate : candidates) {
    const std::size_t distance = edit_distance(suggestion, lower_case(candidate));
    if (distance >= least) continue;
    least = distance;
    nearest = candidate;
  }
  return nearest;
}

std::string did_you_mean(const std::string& suggestion) {
  return suggestion.empty() ? "" : "; did you mean \"" + suggestion + "\"?";
}

std::string nearest_or_completion(const std::string& word,
                                  const std::vector<std::string>& candidates) {
  std::string near = synonym_or_nearest(word, candidates);
  if (!near.empty() || word.size() < 2) return near;
  for (const std::string& candidate : candidates) {
    if (!candidate.starts_with(word)) continue;
    if (!near.empty()) return {};
    near = candidate;
  }
  return near;
}

}  // namespace ordeal::tools
