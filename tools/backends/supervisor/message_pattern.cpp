#include "tools/backends/supervisor/message_pattern.hpp"

#include <algorithm>
#include <cstring>
#include <vector>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the words of a message that are neither values nor the prefix of a logger.
std::vector<std::string> constant_words(const std::string& text) {
  // Several words in double quotes may be the message of a structured log.
  static const LogPattern values("[ :]\"[^\" ]*\"|[ (]'[^']*'|=[^ \"]+|[^ \"]*[0-9/][^ \"]*"),
      separators("[^A-Za-z_]+"),
      filler(
          "^(.?|fatal|error|critical|root|level|time|msg|message|utc|gmt|mon|tue|wed|thu|fri|sat|"
          "sun|jan|feb|mar|apr|jun|jul|aug|sep|oct|nov|dec)$");
  std::vector<std::string> words =
      split_at(separators.replace_all(values.replace_all(text, " "), " "), ' ');
  std::erase_if(words,
                [](const std::string& word) { return filler.match(lower_case(word)).has_value(); });
  return words;
}

bool precedes_name(const std::string& word) {
  static const LogPattern noun("^(key|user|table|topic|queue|account|item)$");
  return noun.match(word).has_value();
}

// Returns the descriptions of all values of errno, in lower case.
std::string error_descriptions() {
  constexpr int kErrorMax = 255;
  std::string text;
  for (int error = 1; error <= kErrorMax; ++error) {
    if (const char* description = ::strerrordesc_np(error)) text += lower_case(description) + '\n';
  }
  return text;
}

// Returns `word` with a digit in place of each of its constant_words() that `is_known` rejects.
std::string with_known_parts(std::string word,
                             const std::function<bool(const std::string&)>& is_known) {
  for (const std::string& part : constant_words(' ' + word)) {
    const std::size_t at = word.find(part);
    if (at != word.npos && !is_known(part)) word.replace(at, part.size(), "0");
  }
  return word;
}

}  // namespace

std::string last_line(std::string_view output) {
  output = output.substr(0, output.find_last_not_of(" \r\n") + 1);
  return std::string(output.substr(output.rfind('\n') + 1, 500));
}

std::string without_values(const std::string& line, std::string_view program_text) {
  static const LogPattern error_name("^[A-Z]+$|^[A-Z][a-z]+$|(Error|Exception)$"),
      phrase("^[^ ]*[A-Za-z]{2}[:,]? [A-Za-z]{2}");
  static const std::string errors = error_descriptions();
  const auto is_known = [&](const std::string& part) {
    return error_name.match(part) || errors.contains(lower_case(part)) ||
           program_text.contains(lower_case(part));
  };
  std::vector<std::string> words = split_at(line, ' '), masked = words;
  std::vector<std::size_t> significant;  // A short word such as "is" occurs in any text.
  bool has_phrase = false;
  for (std::size_t i = 0; i < words.size(); ++i) {
    masked[i] = with_known_parts(words[i], is_known);
    if (words[i].size() > 3 || masked[i] != words[i]) significant.push_back(i);
    const std::string pair = i > 0 ? words[i - 1] + ' ' + words[i] : "";
    has_phrase = has_phrase || (phrase.match(pair) && program_text.contains(lower_case(pair)));
  }
  const auto is_unknown = [&](std::size_t k) {
    return k < significant.size() && masked[significant[k]] != words[significant[k]];
  };
  std::vector<std::string> result = words;
  for (std::size_t k = 0; has_phrase && k < significant.size(); ++k) {
    const std::size_t i = significant[k];
    const bool is_omitted_anyway = i > 0 && precedes_name(words[i - 1]);
    if (!is_omitted_anyway && !is_unknown(k + 1) && (k == 0 || !is_unknown(k - 1)))
      result[i] = masked[i];
  }
  return joined(result, " ");
}

std::string exit_message_pattern(std::string_view output, const ValueMask& mask) {
  static const LogPattern routine("INFO|DEBUG|level.{1,4}(info|debug)| HTTP/1");
  output = output.substr(0, output.find_last_not_of(" \r\n") + 1);
  // node.hpp prints the request after the error.
  if (const std::size_t last = output.rfind('\n');
      output.substr(last + 1).starts_with("while handling {"))
    output = output.substr(0, last);
  // Several errors may share the line that announces the exit.
  static const LogPattern farewell(
      "fatal|unrecoverable|critical|error|server|now|shutting "
      "down|exiting|aborting|terminating|giving up"),
      error("(^|[^a-z_])(error|fatal|critical|panic)[]: ]"), word("[a-z]{2}");
  std::string line = last_line(output);
  const std::string earlier =
      last_line(output.substr(0, output.size() - std::min(output.size(), line.size())));
  if (farewell.match(lower_case(line)) &&
      !word.match(farewell.replace_all(lower_case(line), " ")) && error.match(lower_case(earlier)))
    line = earlier;
  if (routine.match(line)) return "";
  // A general handler has a constant prefix, which the type of an exception may follow. In Go, each
  // caller adds a clause.
  static const LogPattern type(": ([A-Z][A-Za-z]+(Error|Exception))\\("),
      inner_clause("^.*[a-z]: ([a-z]+ [a-z]+) [^:]+: (not found|no such [a-z]+|already exists)$");
  const std::string words = message_pattern(mask ? mask(line) : line);
  const std::string detail = type.match(line).value_or(inner_clause.match(line).value_or(""));
  if (words.contains(detail)) return words;
  return words.empty() ? detail : words + ' ' + detail;
}

std::string message_pattern(const std::string& line, std::size_t words_max) {
  static const LogPattern network_error(
      "[Cc]onnection|[Bb]roken pipe|timed? ?out|deadline|unreachable|route to host|EOF"),
      root_cause("^.*(: |err(or)?\"?[:=] ?\")([A-Za-z][a-z]+ [A-Za-z]{2,}([^A-Za-z0-9].*)?)$");
  // A wrapped error has its root cause in the last clause. Network errors vary with the timing.
  const std::vector<std::string> parts = root_cause.groups(line);
  const std::size_t split =
      line.size() - (parts.empty() || network_error.match(parts[3]) ? 0 : parts[3].size());
  std::vector<std::string> pattern;
  for (const std::string& clause : {line.substr(0, split), line.substr(split)}) {
    std::vector<std::string> words = constant_words(clause);
    words.resize(std::min(words.size(), words_max));
    const auto is_name = [&](const std::string& previous, const std::string& word) {
      return precedes_name(previous) &&
             LogPattern(previous + "[^A-Za-z0-9'\"]+" + word).match(clause);
    };
    for (std::size_t i = 0; i < words.size(); ++i) {
      if (i == 0 || !is_name(words[i - 1], words[i]) || (i + 1 < words.size() && words[i] == "not"))
        pattern.push_back(words[i]);
    }
  }
  return joined(pattern, " ");
}

std::string site_in_message(const std::string& line, bool is_message) {
  static const LogPattern perl(
      " at ([^ ]*/)?([^ /]+) line ([0-9]+)(, <[^>]*> (line|chunk) [0-9]+)?\\.$"),
      location("^([^ :]*/)?([^ :/]+\\.[a-z]+:[0-9]+): "),
      request(
          "(^| )((GET|PUT|POST|PATCH|DELETE) "
          "(/api|/v[0-9]+)*/[-A-Za-z_]+(/[0-9]+/[-A-Za-z_]+)*)($|[^-A-Za-z_0-9])"),
      id("/[0-9]+"), name("(\\((read|sett)ing |KeyError[(:] ?|has no attribute )('[A-Za-z_]+')");
  if (const auto parts = perl.groups(line); !parts.empty()) return parts[2] + ':' + parts[3];
  if (!is_message) return "";
  if (const auto parts = location.groups(line); !parts.empty()) return parts[2];
  if (const auto parts = name.groups(line); !parts.empty()) return parts[3];
  const std::vector<std::string> parts =
      request.groups(line);  // The rest of its path may be a name.
  return parts.empty() ? "" : id.replace_all(parts[2], "/N");
}

}  // namespace ordeal::tools
