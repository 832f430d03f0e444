#include "protocols/systems/etcd/client.hpp"

#include <algorithm>
#include <charconv>
#include <set>
#include <string_view>
#include <vector>

#include "protocols/lib/micro_operation.hpp"

namespace ordeal::protocols::etcd {
namespace {

Value value_of(const std::string& text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return std::to_string(number) == text ? Value(number) : Value(text);
}

// Returns the text that represents `value`, or nullopt if value_of() could not restore it.
std::optional<std::string> stored_text(const Value& value) {
  if (const auto* number = value.get_if<std::int64_t>()) return std::to_string(*number);
  const auto* text = value.get_if<std::string>();
  return text != nullptr && value_of(*text) == value ? std::optional(*text) : std::nullopt;
}

std::string join_numbers(const std::vector<std::int64_t>& numbers) {
  std::string text;
  for (const std::int64_t number : numbers)
    text += (text.empty() ? "" : " ") + std::to_string(number);
  return text;
}

std::vector<std::int64_t> split_numbers(std::string_view text) {
  std::vector<std::int64_t> numbers;
  while (!text.empty()) {
    const std::size_t length = std::min(text.find(' '), text.size());
    std::from_chars(text.data(), text.data() + length, numbers.emplace_back());
    text.remove_prefix(std::min(length + 1, text.size()));
  }
  return numbers;
}

std::string error_text(Error error) { return boost::describe::enum_to_string(error, "error"); }

// Returns the outcome of a transaction whose comparisons fail for the reason `mismatch`.
Outcome outcome_of(const std::optional<TxnResponse>& response, const char* mismatch) {
  if (!response) return Outcome::in_doubt("timeout");
  if (response->error != Error::none) return Outcome::failed(error_text(response->error));
  return response->succeeded ? Outcome::ok() : Outcome::refused(mismatch);
}

Outcome outcome_of(const std::optional<WriteResponse>& response) {
  if (!response) return Outcome::in_doubt("timeout");
  return response->error == Error::none ? Outcome::ok()
                                        : Outcome::failed(error_text(response->error));
}

ClientConfig client_config(const sim::Node& machine, ProcessNumber process, const Config& config,
                           const WorkloadOptions& options, const ClientOptions& client) {
  ClientConfig result{{}, client.timeout, client.retries, process};
  // Clients are numbered after the members, so c1 gets the first member.
  const std::vector<sim::NodeId>& members = config.group.servers;
  if (options.uses_one_endpoint) result.endpoints = {members[machine.id().value % members.size()]};
  return result;
}

}  // namespace

WorkloadClient::WorkloadClient(sim::Node& machine, ProcessNumber process, const Config& config,
                               const WorkloadOptions& options, const ClientOptions& client)
    : options_(options),
      client_(client),
      rpc_timeout_(config.group.options.rpc_timeout),
      etcd_(std::make_shared<etcd::Client>(
          machine, config, client_config(machine, process, config, options, client))) {}

Outcome WorkloadClient::perform(const Operation& operation) {
  etcd_->service().pin(operation.through);
  Outcome outcome = dispatch(operation);
  if (outcome.is_served()) outcome.served_by = etcd_->service().served_by();
  return outcome;
}

Outcome WorkloadClient::dispatch(const Operation& operation) {
  switch (operation.function) {
    case Function::read:
      return read(operation.key);
    case Function::write:
    case Function::cas:
      return write(operation);
    case Function::remove:
      return outcome_of(etcd_->remove({operation.key}));
    case Function::acquire:
      return acquire(operation.key);
    case Function::release:
      return release(operation.key);
    case Function::transaction:
      return retry_transaction(etcd_->node(), client_, rpc_timeout_, [&](sim::Duration deadline) {
        return attempt_transaction(operation, deadline);
      });
    default:
      sim::require(operation.function == Function::other, "etcd's workloads have no such function");
      return operation.name == "watch" ? watch(operation) : change(operation);
  }
}

// Registers

Outcome WorkloadClient::read(const std::string& key) {
  const auto response = etcd_->get({.keys = {key}, .serializable = options_.serializable_reads});
  if (!response) return Outcome::failed("timeout");
  return response->kvs.empty() ? Outcome::ok() : Outcome::ok_with(value_of(response->kvs[0].value));
}

Outcome WorkloadClient::write(const Operation& operation) {
  const auto value = stored_text(operation.any_value());
  const auto expected = stored_text(operation.any_expected());
  if (!value || !expected)
    return Outcome::failed("the value must be an integer, or a string that does not look like one");
  const Put put{operation.key, *value};
  if (operation.function == Function::cas) {
    const Compare is_expected{.key = operation.key, .value = *expected};
    return outcome_of(etcd_->txn({{is_expected}, {{.put = put}}}), "not the expected value");
  }
  const auto lock = locks_.find(operation.key);
  if (lock == locks_.end() || !etcd_->rules().writes_are_fenced) return outcome_of(etcd_->put(put));
  return outcome_of(etcd_->txn({{lock->second.guard()}, {{.put = put}}}), "fenced off");
}

// Locks

Outcome WorkloadClient::acquire(const std::string& name) {
  const sim::Duration deadline = now() + client_.timeout;
  if (!session_) {
    const auto granted = etcd_->grant(options_.lease_ttl);
    if (!granted) return Outcome::failed("timeout");
    session_.emplace(etcd_, granted->lease, options_.lease_ttl);
  }
  if (const auto lock = session_->lock(name, deadline - now(), client_.on_blocked)) {
    locks_[name] = *lock;
    return Outcome::ok(lock->token);
  }
  // The session may still be in line, where it would block the other clients.
  session_->close();
  session_.reset();
  return Outcome::failed(now() < deadline ? "session lost" : "timeout");
}

Outcome WorkloadClient::release(const std::string& name) {
  const auto lock = locks_.extract(name);
  if (!lock || !session_) return Outcome::refused("not the holder");
  return outcome_of(session_->unlock(lock.mapped()), "not the holder");
}

// Watches; see tools/core/workload/watch.cpp for the operations and their results.

Outcome WorkloadClient::change(const Operation& operation) {
  const bool deletes = operation.name == "del";
  const auto response = deletes ? etcd_->remove({operation.key})
                                : etcd_->put({operation.key, std::to_string(operation.value)});
  Outcome outcome = outcome_of(response);
  if (outcome.type == OutcomeType::ok)
    outcome.value = deletes && response->deleted == 0 ? 0 : response->revision;
  return outcome;
}

// Waits for events for up to half of the timeout.
Outcome WorkloadClient::watch(const Operation& operation) {
  const sim::Duration deadline = now() + client_.timeout;
  const KeyRange keys =
      operation.key == "all" ? KeyRange::with_prefix("") : KeyRange{operation.key};
  Watcher watcher(*etcd_, keys, operation.value);
  while (const auto response = watcher.next(deadline - now())) {
    if (response->error != Error::none) {
      Outcome outcome = Outcome::refused(error_text(response->error));
      outcome.value = response->revision;
      return outcome;
    }
    client_.on_blocked();
    if (response->events.empty() && deadline - now() > client_.timeout / 2) continue;
    Value::List stream;
    for (const KeyValue& event : response->events)
      stream.push_back(Value::List{event.mod_revision, event.key,
                                   event.is_deletion() ? Value() : value_of(event.value)});
    stream.push_back(Value::List{Value(response->revision)});
    return Outcome::ok_with(std::move(stream));
  }
  return Outcome::failed("timeout");
}

// Transactions

// Runs the transaction optimistically, like the software transactional memory (STM) of etcd's
// client: it reads all keys at the revision of its first read, and commits if none has changed.
AttemptResult WorkloadClient::attempt_transaction(const Operation& operation,
                                                  sim::Duration deadline) {
  std::map<std::string, std::vector<std::int64_t>> values;
  std::set<std::string> written;
  Revision snapshot = 0;
  Txn commit;
  Outcome outcome = Outcome::ok();
  for (const MicroOperation& part : operation.parts) {
    if (part.function != MicroFunction::write && !values.contains(part.key)) {
      const bool is_local = snapshot != 0 || options_.serializable_reads;
      const auto response = etcd_->get({{part.key}, snapshot, is_local}, deadline - now());
      if (!response) return {Outcome::failed("timeout")};
      if (response->error != Error::none)
        return {Outcome::failed(error_text(response->error)), true};
      if (snapshot == 0) snapshot = response->revision;
      const KeyValue kv = response->kvs.empty() ? KeyValue{} : response->kvs.front();
      values[part.key] = split_numbers(kv.value);
      commit.compare.push_back({part.key, Target::mod_revision, Relation::equal, kv.mod_revision});
    }
    std::vector<std::int64_t>& value = values[part.key];
    if (!apply_micro_operation(part, value)) return {Outcome::refused("insufficient funds")};
    const bool reads = part.function == MicroFunction::read;
    outcome.parts.push_back(reads ? value : std::vector<std::int64_t>{});
    if (!reads) written.insert(part.key);
  }
  if (written.empty()) return {outcome};
  for (const std::string& key : written)
    commit.success.push_back({.put = Put{key, join_numbers(values[key])}});
  const Outcome committed = outcome_of(etcd_->txn(commit, deadline - now()), "conflict");
  return {committed.type == OutcomeType::ok ? outcome : committed, committed.is_refusal};
}

}  // namespace ordeal::protocols::etcd
