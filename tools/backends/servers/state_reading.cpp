#include "tools/backends/servers/state_reading.hpp"

#include <algorithm>

#include "tools/backends/servers/state_difference.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

bool is_hash(const std::string& text) {
  static const LogPattern hash("^([A-Z0-9]*\\(stdin\\)= )?([0-9a-f]{8,} *-?|[0-9]+ [0-9]+)\n?$");
  return hash.match(text).has_value();
}

bool is_refusal(const std::string& text) {
  static const LogPattern pairs(
      "[^ ,]+=[^ ,]*|[a-z_]+[\"']?: *([0-9]+ *($|[,}\n])|null|false|\"\"|\\[])"),
      refusal(
          "^[[:space:]]*<(!doctype|html)|^([^\n]*[^a-z_\n])?(unauthori[sz]ed|forbidden|denied|"
          "not found|error|refused|failed|invalid|required|wrong|usage|cannot|could not|unable|"
          "unknown|no such)([^a-z_]|$)");
  return refusal.match(pairs.replace_all(lower_case(text), "")).has_value();
}

// Returns true if `text` is a refusal, or has only labels, comments, empty values and a health
// report.
bool lacks_data(const std::string& text) {
  static const LogPattern labels(
      "(^|\n)#[^\n]*|version[\"']? *[:=] *[\"']?v?[0-9]+\\.[-0-9a-z.]+|[-a-z0-9_.]+[\"']? "
      "*(=>|[:=])"),
      punctuation("[^a-z0-9]+"),
      empty_value(
          "^(0*|null|nil|none|undefined|empty|array|list|or|set|integer|ok|success|up|healthy|"
          "alive|ready|pong|pass|green|serving|running)$");
  const std::string values =
      punctuation.replace_all(labels.replace_all(lower_case(text), " "), " ");
  return is_refusal(text) || std::ranges::all_of(split_at(values, ' '), [](const auto& each) {
           return empty_value.match(each).has_value();
         });
}

// Returns true if all values of `text` have labels such as "status" or "connected_clients". A
// workload may change those too.
bool is_status_report(const std::string& text) {
  static const LogPattern topic(
      "(^|[^a-z])(healthy?|connected|connections?|in.?flight|uptime|lag|busy|idle)([^a-z]|$)|"
      "link[a-z_]*[\"']? *[:=] *[\"']?(up|down)");
  static const LogPattern entry(
      "(^|\n)#[^\n]*|busy|idle|[a-z_]*(health|connect|in.?flight|uptime|link|lag|stat(us|e)|"
      "clients|version|ready|role|requests)[a-z_]*[\"']? *[:=] *[\"']?[-a-z0-9_.]*");
  static const LogPattern value("[a-z0-9]");
  const std::string report = lower_case(text);
  return topic.match(report) && !value.match(entry.replace_all(report, " "));
}

// Returns the beginning of the output of each step of a state command, except for hashes.
std::vector<std::string> readable_outputs(const StateReading& reading) {
  std::vector<std::string> outputs = {reading.text.substr(0, kErrorMessageBytesMax)};
  for (const auto& [process, piped] : reading.piped_texts) outputs.push_back(piped);
  std::erase_if(outputs, is_hash);
  return outputs;
}

std::string quoted_line(const std::string& text) {
  return text.substr(0, std::min<std::size_t>(text.find('\n'), 100));
}

bool names_missing_file(std::string_view message) {
  return message.contains("not found") || message.contains("No such file");
}

}  // namespace

std::optional<std::string> StateReading::defect() const {
  // These begin MD5, SHA-1, SHA-256, SHA-512 and the CRC of empty input.
  static const LogPattern hash_of_nothing(
      "(^| )(d41d8cd9|da39a3ee|e3b0c442|cf83e135|4294967295 0)");
  const std::string piped = joined(piped_texts, "", [](const auto& each) { return each.second; });
  if (has_failed_to_execute && (has_missing_file || names_missing_file(piped)))
    return "runs a program that is missing";
  if (is_hash(text) && hash_of_nothing.match(text)) return "prints the hash of no data";
  const std::string& message = is_hash(text) ? piped : text;
  if (message.size() <= kErrorMessageBytesMax && is_status_report(message))
    return "prints only the status of the server: " + quoted_line(message);
  if (!is_error_message(message)) return std::nullopt;
  return "prints an error: " + quoted_line(message);
}

bool StateReading::has_refusal() const {
  return std::ranges::any_of(readable_outputs(*this), is_refusal);
}

bool StateReading::may_show_data() const {
  const std::vector<std::string> outputs = readable_outputs(*this);
  return !has_refusal() && (outputs.empty() || !std::ranges::all_of(outputs, lacks_data));
}

bool StateReading::shows_data() const {
  const std::vector<std::string> outputs = readable_outputs(*this);
  return !outputs.empty() && std::ranges::none_of(outputs, lacks_data);
}

std::string StateReading::first_line() const { return quoted_line(text); }

void read_replica_state(DeploymentControl& control, sim::Node& node, const Arguments& arguments,
                        sim::Duration timeout, const char* check,
                        const std::shared_ptr<StateReading>& reading) {
  constexpr std::size_t kStateBytesMax = 64 << 20;
  sim::process::Command reader = control.command(node, arguments);
  reader.on_output = [&control, &node, reading, to_log = reader.on_output](int stream,
                                                                           std::string_view bytes) {
    reading->has_missing_file |= stream != 1 && names_missing_file(bytes);
    if (stream != 1) return to_log(stream, bytes);
    if (reading->text.size() < kStateBytesMax) return void(reading->text += bytes);
    control.fail_to_start(node, "the state command printed more than 64 MiB on " + node.name());
  };
  reader.on_redirected_output = [reading](std::string_view bytes, int process) {
    std::string& text = reading->piped_texts[process];
    if (text.size() <= kErrorMessageBytesMax) text += bytes.substr(0, kErrorMessageBytesMax + 1);
  };
  reader.on_connect = [reading](sim::NodeId peer, int) { reading->peers.insert(peer); };
  reader.on_file_read = [&control, &node, reading](const std::string& path, int) {
    if (control.supervision().nodes.at(node.id()).created_files.contains(path))
      reading->peers.insert(node.id());
  };
  reader.on_child_exit = [reading](const sim::process::ChildExit& child) {
    reading->has_failed_to_execute |= child.status.code == 127;
  };
  reading->status = control.run(node, std::move(reader), timeout);
  reading->is_over = true;
  control.announce(node,
                   std::string(check) + ": the state command " +
                       (reading->status ? "ended with " + reading->status->text() : "hangs") +
                       " after printing " + std::to_string(reading->text.size()) + " bytes",
                   reading->is_success() ? ServerEvent::Kind::state_read : ServerEvent::Kind::note);
}

}  // namespace ordeal::tools
