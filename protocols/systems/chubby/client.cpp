#include "protocols/systems/chubby/client.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace ordeal::protocols::chubby {
namespace {

// The longest time for which one request waits for a lock at the master.
constexpr sim::Duration kLockWaitMax = std::chrono::milliseconds(500);

std::int64_t number_in(const std::string& text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

Outcome outcome_of(const std::optional<Done>& done) {
  if (!done) return Outcome::in_doubt("timeout");
  return done->code == Code::ok ? Outcome::ok() : Outcome::refused("conflict");
}

}  // namespace

ChubbyClient::ChubbyClient(sim::Node& machine, ProcessNumber process, Cell cell,
                           std::vector<sim::NodeId> file_servers, ClientOptions options)
    : ProtocolClient(machine, process, std::move(cell), std::move(options)),
      file_servers_(std::move(file_servers)) {}

ChubbyClient::~ChubbyClient() {
  if (session_) session_->close();
}

Outcome ChubbyClient::perform(const Operation& operation) {
  start_timeout();
  if (!session_ || session_->state() == SessionState::expired) {
    session_ = Session::open(machine_, options_, client_.retries);
    held_.clear();
  }
  session_->pin(operation.through);
  const Function function = operation.function;
  if (function == Function::read) return read(operation.key);
  if (operation.name == "members") return read(operation.key + '/');
  if (function == Function::release) return release(operation.key);
  if (!session_->await_safe(time_left())) return Outcome::failed("the session is not safe");
  if (function == Function::cas) return compare_and_set(operation);
  if (function == Function::remove) return outcome_of(session_->remove(operation.key, time_left()));
  if (function == Function::acquire) return acquire(operation.key, LockMode::exclusive);
  if (operation.name == "share") return acquire(operation.key, LockMode::shared);
  if (operation.name == "join") return join(operation.key);
  sim::require(function == Function::write, "the Chubby client does not support this operation");
  if (operation.expected != 0) return write_fenced(operation);
  return outcome_of(
      session_->set_contents(operation.key, std::to_string(operation.value), time_left()));
}

Outcome ChubbyClient::read(const std::string& name) {
  const bool is_cached = session_->is_cached(name);
  const std::optional<FileData> file = session_->get_contents(name, time_left());
  const bool has_expired = session_->state() == SessionState::expired;
  if (!file) return Outcome::failed(has_expired ? "the session has expired" : "timeout");
  Outcome outcome = file->generation == 0 ? Outcome::ok() : Outcome::ok(number_in(file->contents));
  for (const std::string& child : file->children) outcome.values.push_back(number_in(child));
  outcome.served_by = is_cached ? "its cache" : "the master";
  return outcome;
}

// Chubby compares generations rather than values, so this reads the file first.
Outcome ChubbyClient::compare_and_set(const Operation& operation) {
  while (true) {
    const std::optional<FileData> file = session_->get_contents(operation.key, time_left());
    if (!file) return Outcome::failed("timeout");
    if (file->contents != std::to_string(operation.expected))
      return Outcome::refused("not the expected value");
    const auto done = session_->set_contents(operation.key, std::to_string(operation.value),
                                             time_left(), {.if_generation = file->generation});
    if (!done || done->code == Code::ok) return outcome_of(done);
  }
}

Outcome ChubbyClient::acquire(const std::string& name, LockMode mode) {
  const sim::Duration round_trip = options_.group.retry_policy().attempt_timeout;
  do {
    const sim::Duration wait = std::clamp(time_left() - round_trip, sim::Duration{}, kLockWaitMax);
    const std::optional<Done> done = session_->try_acquire(name, mode, wait, time_left());
    if (!done) return Outcome::in_doubt("timeout");
    if (done->code == Code::ok) {
      held_[name] = Held::lock;
      return Outcome::ok(static_cast<std::int64_t>(done->generation));
    }
    client_.on_blocked();
  } while (time_left() > round_trip);
  return Outcome::refused("somebody else has it");
}

// A member of a group is an ephemeral file in the group's directory.
Outcome ChubbyClient::join(const std::string& group) {
  held_[group] = Held::membership;
  return outcome_of(
      session_->set_contents(member_file(group), "", time_left(), {.is_ephemeral = true}));
}

std::string ChubbyClient::member_file(const std::string& group) const {
  return group + '/' + std::to_string(process_);
}

// After an unknown outcome, the workload replaces this client, which closes the session.
Outcome ChubbyClient::release(const std::string& name) {
  const auto held = held_.extract(name);
  if (!held) return Outcome::refused("the session has expired");
  return outcome_of(held.mapped() == Held::lock ? session_->release(name, time_left())
                                                : session_->remove(member_file(name), time_left()));
}

// The session may expire before the write arrives, so the write carries the sequencer.
Outcome ChubbyClient::write_fenced(const Operation& operation) {
  if (!held_.contains(operation.key)) return Outcome::refused("the session has expired");
  return fenced_files::write(machine_, file_servers_,
                             {operation.key, operation.expected, operation.value}, client_.timeout);
}

}  // namespace ordeal::protocols::chubby
