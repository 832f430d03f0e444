#include "tools/backends/servers/replica_states.hpp"

#include "tools/backends/servers/state_difference.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {
namespace {

bool names_missing_file(std::string_view message) {
  return message.find("not found") != message.npos || message.find("No such file") != message.npos;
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
  reader.on_redirected_output = [reading](std::string_view bytes, int) {
    if (reading->piped_text.size() <= kErrorMessageBytesMax)
      reading->piped_text += bytes.substr(0, kErrorMessageBytesMax + 1);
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

}  // namespace

std::optional<std::string> StateReading::defect() const {
  static const LogPattern hash("^([A-Z0-9]*\\(stdin\\)= )?([0-9a-f]{8,} *-?|[0-9]+ [0-9]+)\n?$"),
      // These begin MD5, SHA-1, SHA-256, SHA-512 and the CRC of empty input.
      hash_of_nothing("(^| )(d41d8cd9|da39a3ee|e3b0c442|cf83e135|4294967295 0)");
  if (has_failed_to_execute && (has_missing_file || names_missing_file(piped_text)))
    return "runs a program that is missing";
  const bool is_hash = hash.match(text).has_value();
  if (is_hash && hash_of_nothing.match(text)) return "prints the hash of no data";
  const std::string& message = is_hash ? piped_text : text;
  if (!is_error_message(message)) return std::nullopt;
  return "prints an error: " + message.substr(0, std::min<std::size_t>(message.find('\n'), 100));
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
