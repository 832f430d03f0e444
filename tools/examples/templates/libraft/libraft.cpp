// Runs canonical/raft 0.15 (libraft-dev) as a replicated key-value store, without snapshots. The
// library does all I/O through `struct raft_io`. See the guide "Test an existing library".
#include "ordeal/ordeal.hpp"

extern "C" {
#include <raft.h>
}

using namespace ordeal;
using namespace std::chrono_literals;
using protocols::AppliedEntry, protocols::Outcome, protocols::simple_protocol;

// Three of the library's messages have no pointers, so they can be sent as they are.
BOOST_DESCRIBE_STRUCT(raft_request_vote, (),
                      (term, candidate_id, last_log_index, last_log_term, disrupt_leader, pre_vote))
BOOST_DESCRIBE_STRUCT(raft_request_vote_result, (), (term, vote_granted, pre_vote))
BOOST_DESCRIBE_STRUCT(raft_append_entries_result, (), (term, rejected, last_log_index))

struct Entry {
  raft_index index;
  raft_term term;
  unsigned short type;
  sim::Bytes body;
};
BOOST_DESCRIBE_STRUCT(Entry, (), (index, term, type, body))
struct AppendEntries {
  raft_term term, prev_term;
  raft_index prev_index, commit;
  std::vector<Entry> entries;
};
BOOST_DESCRIBE_STRUCT(AppendEntries, (), (term, prev_term, prev_index, commit, entries))
struct Vote {
  raft_term term = 1;
  raft_id candidate = 0;
};
BOOST_DESCRIBE_STRUCT(Vote, (), (term, candidate))
struct Result {
  bool is_applied = false;
  std::optional<std::int64_t> value;
};
BOOST_DESCRIBE_STRUCT(Result, (), (is_applied, value))
struct Command {
  using Reply = Result;
  // The same in every retry, so that it takes effect only once.
  std::pair<protocols::ProcessNumber, sim::Duration> id;
  std::string key;
  std::optional<std::int64_t> write;  // Empty for a read.
};
BOOST_DESCRIBE_STRUCT(Command, (), (id, key, write))

std::vector<Entry> from_library(raft_index first, const raft_entry* entries, unsigned count) {
  std::vector<Entry> copy;
  for (const raft_entry& entry : std::span(entries, count))
    copy.push_back({first++, entry.term, entry.type, {entry.buf.base, entry.buf.len}});
  return copy;
}

// The library takes ownership of the array and of one block ("batch") with all the bodies.
raft_entry* to_library(const std::vector<Entry>& entries) {
  if (entries.empty()) return nullptr;
  std::string bodies;
  for (const Entry& entry : entries) bodies += entry.body.content;
  auto* batch = static_cast<char*>(raft_malloc(bodies.size()));
  bodies.copy(batch, bodies.size());
  auto* array = static_cast<raft_entry*>(raft_malloc(entries.size() * sizeof(raft_entry)));
  for (std::size_t i = 0, offset = 0; i < entries.size(); offset += array[i++].buf.len) {
    const Entry& entry = entries[i];
    array[i] = {entry.term, entry.type, {batch + offset, entry.body.content.size()}, batch};
  }
  return array;
}

class Server {
 public:
  using Handles = sim::Handles<Command, raft_request_vote, raft_request_vote_result, AppendEntries,
                               raft_append_entries_result>;
  Server(sim::Node& node, const protocols::ClusterInfo& cluster)
      : node_(node), peers_(cluster.nodes) {}
  auto enter_handler() { return loop_.enter(); }

  void start() {
    const auto turn = loop_.enter();
    io_.load = kCall<&Server::load>;
    io_.start = kCall<&Server::start_io>;
    io_.set_term = kCall<&Server::set_term>;
    io_.set_vote = kCall<&Server::set_vote>;
    io_.send = kCall<&Server::send>;
    io_.append = kCall<&Server::append>;
    io_.truncate = kCall<&Server::truncate>;
    io_.time = kCall<&Server::now_ms>;
    io_.random = [](raft_io*, int min, int max) { return min + std::rand() % (max - min); };
    raft_init(&raft_, &io_, &fsm_, node_.id().value + 1, node_.name().c_str());
    raft_set_election_timeout(&raft_, 100);
    raft_set_heartbeat_timeout(&raft_, 25);
    raft_set_snapshot_threshold(&raft_, ~0U);  // Never.
    if (const int error = raft_start(&raft_)) throw std::runtime_error(raft_strerror(error));
  }
  void on(const raft_request_vote& request, sim::NodeId from) {
    deliver(from, {.type = RAFT_IO_REQUEST_VOTE, .request_vote = request});
  }
  void on(const raft_request_vote_result& result, sim::NodeId from) {
    deliver(from, {.type = RAFT_IO_REQUEST_VOTE_RESULT, .request_vote_result = result});
  }
  void on(const AppendEntries& request, sim::NodeId from) {
    deliver(from, {.type = RAFT_IO_APPEND_ENTRIES,
                   .append_entries = {request.term, request.prev_index, request.prev_term,
                                      request.commit, to_library(request.entries),
                                      static_cast<unsigned>(request.entries.size())}});
  }
  void on(const raft_append_entries_result& result, sim::NodeId from) {
    deliver(from, {.type = RAFT_IO_APPEND_ENTRIES_RESULT, .append_entries_result = result});
  }
  Result on(const Command& command, sim::NodeId /*from*/) {
    if (raft_state(&raft_) != RAFT_LEADER) return {};
    std::string bytes;
    sim::encode(bytes, command);
    const raft_buffer body{raft_malloc(bytes.size()), bytes.size()};
    bytes.copy(static_cast<char*>(body.base), body.len);
    sim::Future<Result> result(node_);
    struct raft_apply request = {.data = &result};
    const auto done = [](struct raft_apply* finished, int error, void* applied) {
      auto& future = *static_cast<sim::Future<Result>*>(finished->data);
      future.set(error == 0 ? *static_cast<Result*>(applied) : Result{});
    };
    return raft_apply(&raft_, &request, &body, 1, done) == 0 ? loop_.await(result) : Result{};
  }

 private:
  void deliver(sim::NodeId from, raft_message message) {
    message.server_id = from.value + 1;
    message.server_address = "";  // send() uses only the id.
    receive_(&io_, &message);
  }
  int start_io(unsigned tick_ms, raft_io_tick_cb tick, raft_io_recv_cb receive) {
    receive_ = receive;
    loop_.every(tick_ms * 1ms, [=, this] { tick(&io_); });
    return 0;
  }
  int send(raft_io_send* request, const raft_message* rpc, raft_io_send_cb done) {
    if (rpc->server_id == 0) return RAFT_NOCONNECTION;  // A reply to an unknown leader.
    const sim::NodeId to = peers_.at(rpc->server_id - 1);
    if (rpc->type == RAFT_IO_REQUEST_VOTE) node_.send(to, rpc->request_vote);
    if (rpc->type == RAFT_IO_REQUEST_VOTE_RESULT) node_.send(to, rpc->request_vote_result);
    if (rpc->type == RAFT_IO_APPEND_ENTRIES_RESULT) node_.send(to, rpc->append_entries_result);
    if (rpc->type == RAFT_IO_APPEND_ENTRIES) {
      const auto& [term, prev_index, prev_term, commit, entries, count] = rpc->append_entries;
      node_.send(to, AppendEntries{term, prev_term, prev_index, commit,
                                   from_library(prev_index + 1, entries, count)});
    }
    loop_.post([=] { done(request, 0); });
    return 0;
  }

  // Every log begins with the same configuration. A record replaces those from its index on.
  int load(raft_term* term, raft_id* vote, raft_snapshot** snapshot, raft_index* first,
           raft_entry** entries, std::size_t* count) {
    raft_configuration members{};
    for (raft_id id = 1; id <= peers_.size(); ++id)
      raft_configuration_add(&members, id, std::to_string(id).c_str(), RAFT_VOTER);
    raft_buffer encoded{};
    raft_configuration_encode(&members, &encoded);
    std::vector<Entry> log{{1, 1, RAFT_CHANGE, {encoded.base, encoded.len}}};
    log_.recover([&](const Entry& entry) { log.resize(entry.index), log.back() = entry; });
    votes_.recover([&](const Vote& stored) { vote_ = stored; });
    std::tie(*term, *vote, *snapshot, *first) = std::tuple(vote_.term, vote_.candidate, nullptr, 1);
    *entries = to_library(log);
    *count = last_index_ = log.size();
    return 0;
  }
  int set_term(raft_term term) { return vote_.term = term, set_vote(0); }
  int set_vote(raft_id candidate) {
    vote_.candidate = candidate;
    votes_.append(vote_);
    votes_.sync();  // Blocks inside the library. The event loop holds back all other handlers.
    return 0;
  }
  int append(raft_io_append* request, const raft_entry* entries, unsigned count,
             raft_io_append_cb done) {
    for (const Entry& entry : from_library(last_index_ + 1, entries, count)) log_.append(entry);
    last_index_ += count;
    disk_.submit([this] { log_.sync(); }, [=] { done(request, 0); });
    return 0;
  }
  int truncate(raft_index index) { return last_index_ = index - 1, 0; }
  raft_time now_ms() { return node_.clock().monotonic() / 1ms; }

  static int apply(raft_fsm* fsm, const raft_buffer* body, void** result) {
    Server& self = *static_cast<Server*>(fsm->data);
    std::string_view bytes(static_cast<const char*>(body->base), body->len);
    Command command;
    if (!sim::decode(bytes, command)) return RAFT_MALFORMED;
    self.node_.emit(AppliedEntry{self.raft_.last_applied + 1, sim::Payload::of(command)});
    Result& first = self.results_[command.id];
    if (!first.is_applied && command.write) self.values_[command.key] = command.write;
    if (!first.is_applied) first = {true, self.values_[command.key]};
    *result = &first;
    return 0;
  }
  void report_role() {
    const char* role = std::array{"stopped", "follower", "candidate", "leader"}[raft_.state];
    if (role != node_.role()) node_.take_role(role, raft_.current_term);
  }

  // Turns a method into a callback for `raft_io`.
  template <auto method>
  static constexpr auto kCall = [](raft_io* io, auto... arguments) {
    return (static_cast<Server*>(io->impl)->*method)(arguments...);
  };

  sim::Node& node_;
  sim::LibcRedirect redirect_{node_};  // For rand(), and to free the library's memory in a crash.
  sim::EventLoop loop_{node_, [this] { report_role(); }};
  sim::AsyncDisk disk_{loop_};
  std::vector<sim::NodeId> peers_;
  protocols::RecordFile<Vote> votes_{node_, "votes"};
  protocols::RecordFile<Entry> log_{node_, "log"};
  Vote vote_;
  raft_index last_index_ = 0;
  std::map<std::string, std::optional<std::int64_t>> values_;
  std::map<std::pair<protocols::ProcessNumber, sim::Duration>, Result> results_;
  raft raft_{};
  raft_io_recv_cb receive_ = nullptr;
  raft_fsm fsm_{.version = 1, .data = this, .apply = apply};
  raft_io io_{.version = 1, .impl = this, .init = [](auto...) { return 0; }};
};

// Performs one operation by trying the servers in turn until the timeout.
Outcome perform(const protocols::Request& request) {
  const auto& [operation, client, servers, timeout, process] = request;
  const sim::Duration began = client.clock().monotonic();
  const bool is_write = operation.function == protocols::Function::write;
  Command command{{process, began}, operation.key};
  if (is_write) command.write = operation.value;
  const std::uint64_t first = client.draw_below("server", servers.size());
  for (std::size_t i = 1; client.clock().monotonic() - began < timeout; ++i) {
    const auto result = client.call(servers[(first + i) % servers.size()], command, timeout / 4);
    if (result && result->is_applied) return is_write ? Outcome::ok() : Outcome::ok(result->value);
    if (i % servers.size() == 0) client.sleep(timeout / 2);
  }
  return is_write ? Outcome::in_doubt("timeout") : Outcome::failed("timeout");
}

int main(int argc, char** argv) {
  auto spec = simple_protocol<Server>("libraft", "canonical/raft", {"register"}, perform);
  spec.clients.unsupported_functions = {"cas", "delete"};
  spec.vocabulary.messages = protocols::handled_messages<Server>();
  spec.vocabulary.roles = {"follower", "candidate", "leader"};
  spec.vocabulary.role_number = "term";
  spec.properties = protocols::log_properties;
  return tools::run_cli(argc, argv, {spec});
}
