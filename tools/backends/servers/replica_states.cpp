#include "tools/backends/servers/replica_states.hpp"

#include "tools/backends/servers/state_difference.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// `time.run` does not wait for the initial reading, unless there are tests.
constexpr sim::Duration kClientDelayMax = std::chrono::milliseconds(100);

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

// Returns true if `text` is a refusal, or has only labels, comments and empty values.
bool lacks_data(const std::string& text) {
  static const LogPattern labels("(^|\n)#[^\n]*|[-a-z0-9_.]+[\"']? *(=>|[:=])"),
      punctuation("[^a-z0-9]+"),
      empty_value("^(0*|null|nil|none|undefined|empty|array|list|or|set|integer|ok|success)$");
  const std::string values =
      punctuation.replace_all(labels.replace_all(lower_case(text), " "), " ");
  return is_refusal(text) || std::ranges::all_of(split_at(values, ' '), [](const auto& each) {
           return empty_value.match(each).has_value();
         });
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
  reader.on_connect = [reading](sim::NodeId peer) { reading->peers.insert(peer); };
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

void read_when_started(DeploymentControl& control, sim::Node& node, const Arguments& arguments,
                       const std::shared_ptr<InitialReading>& reading) {
  sim::World& world = node.world();
  if (!control.has_started()) {
    world.kernel().at(world.now() + std::chrono::milliseconds(5),
                      [&, reading] { read_when_started(control, node, arguments, reading); });
    return;
  }
  if (!control.deployment().tests) {
    world.kernel().at(world.now() + kClientDelayMax,
                      [reading] { reading->is_late = !reading->is_over; });
  }
  // A fault may stop the node meanwhile.
  world.kernel().at(world.now() + kReadingTimeout, [reading] { reading->is_over = true; });
  reading->is_over = !world.is_up(node.id());
  if (reading->is_over) return;
  node.spawn("state command", [&, reading] {
    read_replica_state(control, node, arguments, kReadingTimeout, "initial state", reading);
  });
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
  if (!is_error_message(message)) return std::nullopt;
  return "prints an error: " + quoted_line(message);
}

// The recovery check fails the run if it has nothing to compare, so it need not require evidence.
std::size_t agreement_property(const PhaseContext& context) {
  using enum protocols::RequiredIn;
  return context.properties.declare_once(
      "replicas-agree", protocols::PropertyKind::eventually,
      context.control.deployment().has_final_comparison() ? every_run : no_run);
}

ReplicaStates::ReplicaStates(const PhaseContext& context, const NodeGroup& group)
    : control_(&context.control), group_(&group) {
  for (const std::string& name : group.nodes) nodes_.push_back(context.world.find(name));
  clear();
}

void ReplicaStates::read_initial_state() {
  const bool is_first_held_back = nodes_.front()->name() == group_->replicas->hold_back;
  initial_ = std::make_shared<InitialReading>();
  read_when_started(*control_, is_first_held_back ? *nodes_.back() : *nodes_.front(),
                    group_->replicas->state, initial_);
}

// A command that cannot see the data prints the same before and after the workload. So does a sound
// one if there are no clients, and tests only read or clean up, but its output then shows data.
std::optional<std::string> ReplicaStates::blind_spot() const {
  constexpr const char* kAdvice = "; let it print data that the workload writes";
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    const std::set<sim::NodeId>& peers = readings()[i].peers;
    for (const sim::Node* other : nodes_) {
      if (peers.contains(other->id()) && !peers.contains(nodes_[i]->id()))
        return "connects to " + other->name() + " when it runs on " + nodes_[i]->name() +
               "; let it read the node's own replica, e.g. at localhost";
    }
  }
  const StateReading& last = readings().front();
  if (std::optional<std::string> defect = last.defect()) return defect;
  if (!last.has_state()) return "prints nothing";
  if (initial_->is_success() && initial_->text != last.text) return std::nullopt;
  const std::vector<std::string> outputs = readable_outputs(last);
  const bool is_unchanged = initial_->is_success() && !initial_->is_late;
  if (is_unchanged && !control_->deployment().client.command.empty())
    return "prints the same before and after the workload: " + quoted_line(last.text) + kAdvice;
  const bool is_blind = is_unchanged
                            ? outputs.empty() || std::ranges::any_of(outputs, lacks_data)
                            : std::ranges::any_of(outputs, is_refusal) ||
                                  (!outputs.empty() && std::ranges::all_of(outputs, lacks_data));
  if (!is_blind) return std::nullopt;
  return std::string("shows no data") +
         (is_unchanged ? ", and no effect of the workload: " : ": ") + quoted_line(last.text) +
         kAdvice;
}

std::optional<protocols::Warning> ReplicaStates::doubt() const {
  const std::optional<std::string> reason = blind_spot();
  if (!reason) return std::nullopt;
  return {{kWeakComparisonCode, "replicas.state of " + group_->name + ' ' + *reason}};
}

void ReplicaStates::read(sim::Duration timeout, const char* check) {
  clear();
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    sim::Node* node = nodes_[i];
    const std::shared_ptr<StateReading> reading(readings_, &(*readings_)[i]);
    reading->is_over = !node->world().is_up(node->id());
    if (reading->is_over) continue;
    node->spawn("state command", [=, control = control_, group = group_] {
      read_replica_state(*control, *node, group->replicas->state, timeout, check, reading);
    });
  }
}

std::optional<StateViolation> ReplicaStates::disagreement(const std::string& when) const {
  std::optional<StateViolation> found;
  for (std::size_t i = 0; i < nodes_.size() && !found; ++i) {
    const std::string &first = nodes_.front()->name(), &name = nodes_[i]->name();
    found = compare(i, readings().front(), first + " and " + name + " have different states",
                    "The states of " + first + " (-) and " + name + " (+)", when);
  }
  return found;
}

std::optional<StateViolation> ReplicaStates::change_since(
    const std::vector<StateReading>& before) const {
  std::optional<StateViolation> found;
  for (std::size_t i = 0; i < nodes_.size() && !found; ++i) {
    if (!before[i].is_success()) continue;  // replicas-agree has reported that.
    const std::string& name = nodes_[i]->name();
    found = compare(i, before[i], name + " has another state",
                    "The state of " + name + " before (-) and after (+) the restart",
                    " after a clean restart");
  }
  return found;
}

std::optional<StateViolation> ReplicaStates::compare(std::size_t index,
                                                     const StateReading& expected,
                                                     const std::string& difference,
                                                     const std::string& title,
                                                     const std::string& when) const {
  const StateReading& actual = readings()[index];
  if (!actual.is_success()) {
    return {{{group_->name, "unreadable state", ""},
             "the state command fails on " + nodes_[index]->name() + when,
             control_->log_section(*nodes_[index])}};
  }
  if (actual.text == expected.text) return std::nullopt;
  return {{{group_->name, "different state", ""},
           difference + when,
           {title, state_difference(expected.text, actual.text), SectionKind::difference}}};
}

}  // namespace ordeal::tools
