#include "tools/backends/servers/twin_check.hpp"

#include <algorithm>

#include "tools/backends/servers/state_difference.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/further_anomalies.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

using protocols::OutcomeType;

constexpr std::array kSystemNames = {"the original", "the twin"};
constexpr std::size_t kQuotedBytesMax = 72;

// Returns a part of `text` that includes the position `focus`.
std::string excerpt_around(const std::string& text, std::size_t focus = 0) {
  const auto character_start = [&](std::size_t at) {
    while (at > 0 && at < text.size() && (text[at] & 0xc0) == 0x80) --at;
    return at;
  };
  const std::size_t begin =
      focus < kQuotedBytesMax * 3 / 4 ? 0 : character_start(focus - kQuotedBytesMax / 3);
  const std::size_t end = character_start(begin + kQuotedBytesMax);
  return (begin > 0 ? "... " : "") + text.substr(begin, end - begin) +
         (end < text.size() ? " ..." : "");
}

// Returns false for an acknowledgement, and for the response that a read gives if there is no data.
bool has_data(const std::string& response) {
  static const LogPattern empty("^ok( (\"?OK\"?|\\(?nil\\)?|null|None|\\*|\\[]|\\{}|))?$");
  return !empty.match(response) && !is_unknown_request(response);
}

// Equal errors show a fix only of this kind of difference.
constexpr const char* kRefusalKind = "error on the original";

// A client may print the status and the body of an HTTP response, so that errors are compared too.
bool is_error_response(const std::string& response) {
  static const LogPattern status("^ok ((40[0-5]|50[0-4]) [^0-9]|40[0135]$)");
  return status.match(response) || is_unknown_request(response) ||
         is_error_message(response.substr(response.find(' ') + 1));
}

std::string timed_line(sim::Time time, const std::string& text) {
  return instant_text(time) + "  " + text;
}

}  // namespace

TwinCheck::TwinCheck(sim::World& world, DeploymentState& state, PropertyRecorder& properties)
    : world_(world),
      state_(state),
      properties_(properties),
      property_(properties.declare(kTwinsAgree, protocols::PropertyKind::always,
                                   protocols::RequiredIn::every_run)) {
  state.twin_check = this;
  world.watch_lifecycle([this](sim::NodeId id) {
    if (!world_.is_up(id)) down_at_[id] = world_.now();
  });
  const auto expanded = [&](const std::string& pattern) {
    return expand_placeholders(pattern, state.deployment().groups, {"c1", 0, 1, &state.settings()});
  };
  const ListedMap<std::string>& masks = state.deployment().twin->masks;
  for (const std::string& command : masks.order)
    masks_.emplace_back(expanded(command), expanded(masks.at(command)));
}

void TwinCheck::before_faults(const sim::FaultDriver& faults) {
  faults_ = &faults;
  faults_origin_ = world_.now().time_since_epoch();
}

bool TwinCheck::is_ready(sim::NodeId server) const {
  const NodeGroup& group = state_.deployment().group_of(server.value);
  if (group.runs_once ||
      (group.replicas && group.replicas->hold_back == world_.node(server).name()))
    return true;
  const SupervisedNode& node = state_.supervision().nodes[server];
  // In the instant in which a node boots, `node` still describes its previous incarnation.
  if (down_at_.contains(server) && node.last_ready <= down_at_.at(server)) return false;
  return world_.is_up(server) && !world_.is_paused(server) && !node.unready_since &&
         !node.restarts_at && !node.is_shutting_down && !node.has_failed;
}

// The faults of a branch are unknown before the branch point, so that point counts as a fault. A
// shutdown that began in this instant may not have reached its server yet.
bool TwinCheck::is_calm_for(sim::Duration span) const {
  const sim::Time now = world_.now();
  for (std::uint32_t id = 0; id < state_.deployment().server_count(); ++id) {
    if (!is_ready({id})) return false;
  }
  const auto is_near = [&](sim::Time time) { return now <= time && time <= now + span; };
  if (state_.phases().any(&DeploymentPhase::is_changing_cluster) ||
      (state_.branch_point() && is_near(*state_.branch_point())))
    return false;
  if (faults_ == nullptr) return true;
  if (fault_count() > 0 && faults_->records().back().began == now) return false;
  return std::ranges::none_of(faults_->not_begun(), [&](const sim::PlannedFault* fault) {
    return !fault->trigger && is_near(*fault->at + faults_origin_);
  });
}

std::size_t TwinCheck::fault_count() const {
  return faults_ != nullptr ? faults_->records().size() : 0;
}

sim::Time TwinCheck::last_start() const {
  sim::Time last{};
  for (const auto& [id, node] : state_.supervision().nodes)
    last = std::max(last, node.last_ready.value_or(last));
  return last;
}

void TwinCheck::begin(const std::string& command) {
  if (pending_) abandon("was pending when the client's node went down");
  if (is_comparing()) pending_ = {world_.now(), command};
  responded_at_ = {};
}

void TwinCheck::abandon(const std::string& reason) {
  if (!pending_) return;
  end_reason_ = "the comparison ended at " + instant_text(pending_->time) + ", after " +
                counted(successes_, "successful command") + ": `" +
                excerpt_around(pending_->command) + "` " + reason;
  const auto is_known_cause = [&](const protocols::PropertyViolation& crash) {
    return crash.at >= pending_->time && state_.failures().is_known(kNoCrashProperty, crash.key);
  };
  has_known_end_ =
      std::ranges::any_of(properties_.all()[properties_.no_crash].first_violations, is_known_cause);
  pending_.reset();
}

std::string TwinCheck::masked_response(const protocols::Outcome& outcome) const {
  if (outcome.type == OutcomeType::fail) return "fail " + outcome.error;
  const std::string* result = outcome.result.get_if<std::string>();
  if (result == nullptr) return "ok";
  std::string text = *result;
  for (const Mask& mask : masks_) {
    if (mask.command.match(pending_->command)) text = mask.part.replace_all(text, "*");
  }
  return "ok " + text;
}

void TwinCheck::report_difference(const std::string& original, const std::string& twin) {
  const std::string shape = shape_of_command(pending_->command);
  const auto at =
      static_cast<std::size_t>(std::ranges::mismatch(original, twin).in1 - original.begin());
  std::vector<std::string> lines = preceding_lines();
  lines.insert(lines.end(), {timed_line(pending_->time, excerpt_around(pending_->command)),
                             "  original:  " + excerpt_around(original, at),
                             "  twin:      " + excerpt_around(twin, at)});
  const bool is_refused =
      original.starts_with("ok") && is_error_response(original) && !is_error_response(twin);
  for (const std::string& kind : is_refused ? std::vector<std::string>{kRefusalKind}
                                            : difference_kinds(original, twin, fields_[shape])) {
    const protocols::ViolationKey key{shape, kind, ""};
    properties_.report(property_, key,
                       "the responses to `" + excerpt_around(shape) + "` differ: " + kind,
                       {{"The first difference, after the commands and faults that led to it",
                         lines, SectionKind::commands}});
    has_unknown_difference_ |= !state_.failures().is_known(kTwinsAgree, key);
  }
  has_difference_ = true;
}

void TwinCheck::complete(const OutcomePair& outcomes) {
  constexpr std::size_t kExchangesMax = 10'000;
  if (pending_) one_sided_ = one_sided_text({});
  for (std::size_t side = 0; side < outcomes.size(); ++side) {
    if (outcomes[side].type != OutcomeType::info) continue;
    abandon(std::string("has an unknown outcome on ") + kSystemNames[side] + " (" +
            outcomes[side].error + "), so the two states may differ from then on");
  }
  if (!pending_) return;
  const std::string original = masked_response(outcomes[0]), twin = masked_response(outcomes[1]);
  const bool have_failed =
      outcomes[0].type == OutcomeType::fail && outcomes[1].type == OutcomeType::fail;
  if (original.find_first_of(":=") != original.npos && outcomes[0].type == OutcomeType::ok)
    fields_[shape_of_command(pending_->command)].add(original);
  if (!have_failed && original != twin) report_difference(original, twin);
  if (is_guarded() && std::ranges::all_of(outcomes, &protocols::Outcome::is_served) &&
      (!is_error_response(original) || state_.failures().guarded.cause == kRefusalKind) &&
      FailurePattern{.subject = state_.failures().guarded.subject}.matches(
          {.subject = shape_of_command(pending_->command)}))
    guarded_compared_at_ = pending_->time;
  common_failures_ += have_failed && !is_fault_active();
  if (outcomes[0].type == OutcomeType::ok && outcomes[1].type == OutcomeType::ok) {
    have_responses_varied_ |= successes_++ > 0 && original != last_success_.response;
    // A command without arguments, such as PING, shows a state only if its response changes.
    const bool is_constant =
        std::ranges::all_of(pending_->command, is_letter) &&
        first_responses_.try_emplace(pending_->command, original).first->second == original;
    has_response_with_data_ |= has_data(original) && !is_constant;
    last_success_ = {pending_->time, "", original};
    skipped_faults_ =
        std::max(skipped_faults_, fault_count() - std::exchange(faults_at_success_, fault_count()));
  }
  pending_->response = excerpt_around(original);
  exchanges_.push_back(*std::exchange(pending_, std::nullopt));
  if (exchanges_.size() > kExchangesMax) exchanges_.pop_front();
}

// Lists the last commands, earlier ones with the same key as the pending one, and the last faults.
std::vector<std::string> TwinCheck::preceding_lines() const {
  constexpr std::size_t kLatest = 3, kCommandsMax = 12, kFaultsMax = 4;
  std::vector<std::pair<sim::Time, std::string>> entries;
  for (auto each = exchanges_.rbegin(); each != exchanges_.rend() && entries.size() < kCommandsMax;
       ++each) {
    if (entries.size() < kLatest || exchanges_.size() <= kCommandsMax ||
        mentions_key_of(each->command, pending_->command))
      entries.emplace_back(each->time, excerpt_around(each->command) + "  ->  " + each->response);
  }
  const std::size_t omitted = exchanges_.size() - entries.size();
  for (std::size_t i = fault_count() - std::min(fault_count(), kFaultsMax); i < fault_count();
       ++i) {
    const sim::FaultRecord& fault = faults_->records()[i];
    if (!fault.affected_any_node) continue;
    entries.emplace_back(
        fault.began,
        "fault: " + fault.text +
            (fault.ended ? ", " + fault.heal_verb + " at " + instant_text(*fault.ended) : ""));
  }
  std::ranges::sort(entries);
  std::vector<std::string> lines;
  if (omitted > 0) lines.push_back('(' + counted(omitted, "other command") + " omitted)");
  for (const auto& [time, text] : entries) lines.push_back(timed_line(time, text));
  return lines;
}

std::optional<sim::Time> TwinCheck::first_fault() const {
  for (std::size_t i = 0; i < fault_count(); ++i) {
    if (faults_->records()[i].affected_any_node) return faults_->records()[i].began;
  }
  return std::nullopt;
}

std::optional<std::string> TwinCheck::missing_evidence() const {
  if (successes_ == 0) return "no command succeeded on both the original and the twin";
  if (first_fault() > last_success_.time) return "no response was compared after the first fault";
  constexpr std::size_t kUniformMin = 10;
  if (successes_ < kUniformMin || has_difference_ || 10 * common_failures_ >= successes_ ||
      (have_responses_varied_ && has_response_with_data_))
    return std::nullopt;
  return "every compared response was `" + excerpt_around(last_success_.response) +
         (have_responses_varied_ ? "`, or had no more data than that" : "`") +
         "; add commands that read what was written, print their results after `ok`, and mask less";
}

// Returns true if the scenario is a regression of one command.
bool TwinCheck::is_guarded() const {
  const FailurePattern& guarded = state_.failures().guarded;
  return guarded.check == kTwinsAgree && !guarded.subject.empty();
}

bool TwinCheck::is_command_overdue() const {
  return pending_ && world_.now() - pending_->time > kTwinCommandTimeMax;
}

// Files such as scripts may differ although the commands do not, so this gives only a warning.
bool TwinCheck::are_systems_alike() const {
  const Deployment& deployment = state_.deployment();
  const auto program_of = [](const NodeGroup& group) {
    return std::tuple(group.command, group.entrypoint, group.setup, group.image, group.nodes.size(),
                      Variables(group.environment), Variables(group.files));
  };
  const auto has_counterpart = [&](const NodeGroup& group) {
    return std::ranges::any_of(deployment.groups, [&](const NodeGroup& other) {
      return !contains(deployment.twin->groups, other.name) &&
             program_of(other) == program_of(group);
    });
  };
  return std::ranges::all_of(deployment.groups, has_counterpart);
}

// A known crash excuses an early end, but may come before the bug of a regression.
bool TwinCheck::is_complete() const {
  return (is_comparing() || (has_known_end_ && !is_guarded())) && !is_command_overdue() &&
         !missing_evidence();
}

// Describes the pending command if only one system has responded, at least `wait_min` ago, and no
// fault or restart has overlapped it.
std::optional<std::string> TwinCheck::one_sided_text(sim::Duration wait_min) const {
  const std::size_t side = responded_at_[0] ? 0 : 1;
  if (!responded_at_[side] || responded_at_[1 - side] ||
      world_.now() - *responded_at_[side] < wait_min)
    return std::nullopt;
  const auto overlaps = [&](const sim::FaultRecord& fault) {
    return fault.began >= pending_->time || fault.ended > pending_->time;
  };
  if (is_fault_active() || !is_calm_for({}) || last_start() > pending_->time ||
      (faults_ != nullptr && std::ranges::any_of(faults_->records(), overlaps)))
    return std::nullopt;
  return std::string("only ") + kSystemNames[side] + " responded to `" +
         excerpt_around(shape_of_command(pending_->command)) +
         "`, although no fault was active; if " + kSystemNames[1 - side] +
         " is merely slow, raise " +
         (wait_min > sim::Duration{} ? "time.recover" : "clients.timeout");
}

void TwinCheck::finish() {
  if (pending_) one_sided_ = one_sided_text(std::chrono::milliseconds(500));
  if (is_command_overdue()) {
    end_reason_ = '`' + excerpt_around(pending_->command) + "` was sent at " +
                  instant_text(pending_->time) +
                  ", and one system had not served it when the run ended; raise time.recover";
    pending_.reset();
  }
  if (is_complete()) properties_.held(property_);
}

void TwinCheck::add_warnings(std::vector<protocols::Warning>& warnings) const {
  constexpr std::size_t kSkippedFaultsMin = 8;
  if (has_unknown_difference_ || !state_.has_started()) return;
  const auto warn = [&](const std::string& text) {
    warnings.push_back({kWeakComparisonCode, text});
  };
  if (is_guarded() && (!guarded_compared_at_ || first_fault() > guarded_compared_at_)) {
    warnings.push_back({kUnrunTestCode, "the two systems did not both serve `" +
                                            excerpt_around(state_.failures().guarded.subject) +
                                            (first_fault() ? "` after the first fault" : "`") +
                                            "; if it was renamed, update guards.breaks"});
  }
  if (one_sided_) warnings.push_back({kNoResponseCode, *one_sided_});
  // A violated property has evidence, even if the violation is known.
  if (has_difference_ && !is_complete())
    warnings.push_back(
        {kPartlyCheckedCode, "the comparison has a known difference, and is incomplete"});
  if (end_reason_) warn(*end_reason_);
  if (const auto missing = missing_evidence()) return warn(*missing);
  if (skipped_faults_ >= kSkippedFaultsMin && 2 * skipped_faults_ > fault_count()) {
    warn("no command was sent between " + counted(skipped_faults_, "fault") +
         "; leave more than twice the duration of the slowest command between faults");
  }
  if (!first_fault() && are_systems_alike())
    warn("the twin runs the same servers as the original, and no fault occurred");
}

}  // namespace ordeal::tools
