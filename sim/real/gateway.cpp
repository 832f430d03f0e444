#include "sim/real/gateway.hpp"

#include <algorithm>

#include "sim/log/log.hpp"
#include "sim/real/frame_stream.hpp"
#include "sim/real/generations.hpp"
#include "sim/real/setup_error.hpp"

namespace ordeal::sim::real {
namespace {

using boost::asio::ip::tcp;
using namespace std::chrono_literals;

constexpr std::size_t kBacklogBytesMax = 32 << 20;  // per connection
constexpr std::size_t kAcceptedMax = 2'000;
// Each request occupies a fiber. Requests from other servers are dropped only at twice this number.
constexpr std::size_t kFibersMax = 7'000;
// A restarted server should hear from its leader before a typical election timeout.
constexpr Duration kRedialDelayMin = 5ms;
constexpr Duration kRedialDelayMax = 100ms;
constexpr Duration kWarningInterval = 10s;

// Never destroyed, because payloads refer to its entries.
TypeTable& program_types() {
  static thread_local auto* table = new TypeTable;
  return *table;
}

std::string quoted_text(std::string_view text) {
  std::string out;
  add_quoted(out, text, {});
  return out;
}

}  // namespace

// The connection to one server, and the messages that wait for it.
struct Gateway::Link {
  NodeId server;
  boost::asio::steady_timer redial;
  StreamPointer stream = {};
  bool is_dialing = false;  // Or about to.
  Duration delay{};         // Before the next attempt.
  std::string queued = {};
  std::vector<std::pair<NodeId, CallTag>> queued_calls = {};
  std::string last_status = {};
  bool has_other_settings = false;
  std::uint64_t announced_position = 0;  // On the current connection.
};

struct Gateway::Listener {
  tcp::acceptor acceptor;
  boost::asio::steady_timer retry;
  std::size_t connections = 0;
};

Gateway::Gateway(Reactor& reactor, GatewayOptions options)
    : reactor_(reactor),
      world_(reactor.world()),
      options_(std::move(options)),
      call_mask_(random_bits() & ~CallTag::kReplyBit),
      accepted_(world_.node_count()) {
  auto& context = reactor.context();
  hello_ = {.protocol = options_.protocol,
            .first = options_.first_local.value,
            .count = options_.local_count,
            .fixed_settings = options_.fixed_settings};
  for (std::uint32_t id = 0; id < options_.servers.size(); ++id) {
    hello_.cluster = fold(hello_.cluster, hash_bytes(world_.node({id}).name()));
    links_.emplace_back(new Link{{id}, boost::asio::steady_timer(context)});
  }
  for (std::uint32_t i = 0; options_.tls && i < options_.local_count; ++i)
    options_.tls->require_name(world_.node({options_.first_local.value + i}).name());
  world_.network().use_external(*this);
  if (!options_.listen) return;
  try {
    const auto& [host, port] = *options_.listen;
    boost::system::error_code is_name;
    tcp::endpoint endpoint(boost::asio::ip::make_address(host, is_name), port);
    if (is_name) endpoint = *tcp::resolver(context).resolve(host, std::to_string(port)).begin();
    listener_.reset(new Listener{{context, endpoint}, boost::asio::steady_timer(context)});
  } catch (const boost::system::system_error& error) {
    throw SetupError(kCannotListen,
                     "cannot listen on " + options_.listen->text() + ": " + error.code().message());
  }
  accept();
}

Gateway::~Gateway() = default;

bool Gateway::is_local(NodeId node) const {
  return node.value - options_.first_local.value < options_.local_count;
}

// Servers that never exchange messages, such as two followers, must still learn of each other.
void Gateway::check_directories(Generations& generations) {
  generations_ = &generations;
  for (const auto& link : links_) {
    if (!is_local(link->server)) schedule_dial(*link);
  }
}

bool Gateway::announce_position() {
  bool has_sent = false;
  for (const auto& link : links_)
    has_sent |= link->stream && link->stream->is_established() && announce_position(*link);
  return has_sent;
}

// REQUIRES: the link has passed its handshake.
bool Gateway::announce_position(Link& link) {
  if (generations_ == nullptr) return false;
  const Generation current = generations_->current();
  if (std::exchange(link.announced_position, current.position) == current.position) return false;
  link.stream->send(
      encode_frame({options_.first_local, link.server, 0, Payload::of(current)}, program_types()));
  return true;
}

std::string Gateway::handshake() const {
  Hello hello = hello_;
  if (generations_ != nullptr) generations_->describe(hello);
  return encode_frame(hello, program_types());
}

// Logs `text`, unless it was logged recently.
void Gateway::warn(const std::string& text) {
  const Time now = reactor_.now();
  std::erase_if(warned_at_, [&](const auto& old) { return old.second + kWarningInterval < now; });
  if (warned_at_.size() < 100 && warned_at_.emplace(text, now).second)
    write_log(Severity::warning, text);
}

// Sending

bool Gateway::send(NodeId from, NodeId to, const Payload& message, CallTag call) {
  if (is_local(to)) return false;
  require(call.id != CallTag::kSegment, "streams exist only in simulation; use send() or call()");
  if (drops_ && drops_(to)) return true;
  enqueue({from, to, call.id == 0 || call.is_reply() ? call.id : call.id ^ call_mask_, message});
  return true;
}

void Gateway::enqueue(const Envelope& envelope) {
  Link* link = envelope.to.value < links_.size() ? links_[envelope.to.value].get() : nullptr;
  FrameStream* stream = (link != nullptr ? link->stream : accepted_[envelope.to.value]).get();
  if (stream != nullptr && !stream->is_established()) stream = nullptr;
  if (stream == nullptr && link == nullptr) return;
  const std::string frame = encode_frame(envelope, program_types());
  const std::size_t backlog = stream != nullptr ? stream->backlog() : link->queued.size();
  if (frame.size() > kFrameBytesMax || backlog + frame.size() > kBacklogBytesMax) {
    return warn("dropping " + std::string(envelope.message.type().name) + " for " +
                world_.node(envelope.to).name() +
                (frame.size() > kFrameBytesMax ? ": it is over 16 MiB" : ": its queue is full"));
  }
  if (stream != nullptr && link != nullptr) announce_position(*link);
  if (stream != nullptr) return stream->send(frame);
  link->queued += frame;
  if (envelope.call != 0 && !CallTag{envelope.call}.is_reply())
    link->queued_calls.emplace_back(envelope.from, CallTag{envelope.call ^ call_mask_});
  schedule_dial(*link);
}

void Gateway::schedule_dial(Link& link) {
  if (std::exchange(link.is_dialing, true)) return;
  link.redial.expires_after(link.delay);
  link.redial.async_wait([this, &link](boost::system::error_code) { dial(link); });
}

bool Gateway::has_backlog() const {
  const auto is_busy = [](const StreamPointer& stream) { return stream && stream->backlog() > 0; };
  return std::ranges::any_of(accepted_, is_busy) ||
         std::ranges::any_of(links_, [&](const auto& link) {
           return !link->queued.empty() || is_busy(link->stream);
         });
}

void Gateway::dial(Link& link) {
  link.stream = std::make_shared<FrameStream>(
      tcp::socket(reactor_.context()), credentials(),
      [this, &link](FrameStream&, std::string_view body) { on_link_frame(link, body); },
      [this, &link](FrameStream&, const std::string& reason, bool is_peer_at_fault) {
        on_link_close(link, reason, is_peer_at_fault);
      });
  link.stream->dial(options_.servers[link.server.value], handshake());
}

void Gateway::on_link_frame(Link& link, std::string_view body) {
  FrameStream& stream = *link.stream;
  if (stream.is_established()) return receive(stream, body);
  check_handshake(stream, body);
  if (stream.first_node != link.server.value) {
    throw MalformedInput("that address belongs to " + world_.node({stream.first_node}).name() +
                         "; compare the peers files");
  }
  if (options_.logs_connections)
    write_log(Severity::info, "connected to " + world_.node(link.server).name());
  link.announced_position = 0;
  announce_position(link);
  stream.send(std::exchange(link.queued, {}));
  link.queued_calls.clear();
  link.last_status.clear();
  link.is_dialing = false;
  link.delay = kRedialDelayMin;
}

void Gateway::on_link_close(Link& link, const std::string& reason, bool is_peer_at_fault) {
  const std::string status = "no connection to " + world_.node(link.server).name() + " at " +
                             options_.servers[link.server.value].text() + ": " + reason;
  const bool is_news = std::exchange(link.last_status, status) != status;
  if (is_news && (options_.logs_connections || is_peer_at_fault))
    write_log(is_peer_at_fault ? Severity::warning : Severity::info, status);
  // These requests were never sent.
  for (const auto& [caller, call] : std::exchange(link.queued_calls, {})) {
    world_.network().inject(reactor_.now(), link.server, caller, Payload::of(ConnectionRefused{}),
                            {call.id | CallTag::kReplyBit});
  }
  link.queued.clear();
  link.stream.reset();
  link.is_dialing = false;
  link.delay = std::clamp(2 * link.delay, kRedialDelayMin, kRedialDelayMax);
  if (generations_ != nullptr) schedule_dial(link);
}

// Receiving

void Gateway::accept() {
  listener_->acceptor.async_accept([this](boost::system::error_code error, tcp::socket socket) {
    if (error || listener_->connections == kAcceptedMax) {
      warn("cannot accept a connection: " + (error ? error.message() : "too many are open"));
      listener_->retry.expires_after(kRedialDelayMax);
      return listener_->retry.async_wait([this](boost::system::error_code) { accept(); });
    }
    ++listener_->connections;
    std::make_shared<FrameStream>(std::move(socket), credentials(),
                                  std::bind_front(&Gateway::on_accepted_frame, this),
                                  std::bind_front(&Gateway::on_accepted_close, this))
        ->accept(handshake());
    accept();
  });
}

void Gateway::on_accepted_frame(FrameStream& stream, std::string_view body) {
  if (stream.is_established()) return receive(stream, body);
  check_handshake(stream, body);
  for (std::uint32_t id = stream.first_node; id < stream.first_node + stream.node_count; ++id) {
    // Messages that are still in the older connection must not arrive after newer ones.
    if (accepted_[id]) accepted_[id]->close("the peer has reconnected");
    accepted_[id] = stream.shared_from_this();
  }
}

void Gateway::on_accepted_close(FrameStream& stream, const std::string& reason,
                                bool is_peer_at_fault) {
  if (is_peer_at_fault) warn("closed a connection from " + stream.remote_host + ": " + reason);
  --listener_->connections;
  for (StreamPointer& latest : accepted_) {
    if (latest.get() == &stream) latest.reset();
  }
}

// Throws MalformedInput unless `body` is the handshake of a compatible peer.
void Gateway::check_handshake(FrameStream& stream, std::string_view body) {
  const Hello hello = decode_hello(body, program_types());
  if (hello.magic != hello_.magic) throw MalformedInput("the peer is another kind of program");
  if (hello.version != kWireVersion) {
    throw MalformedInput("the peer uses version " + std::to_string(hello.version) +
                         " of the wire format, not " + std::to_string(kWireVersion));
  }
  if (hello.protocol != hello_.protocol)
    throw MalformedInput("the peer runs " + quoted_text(hello.protocol) + ", not " +
                         hello_.protocol);
  if (hello.cluster != hello_.cluster)
    throw MalformedInput("the peer has other servers, or another order; compare the peers files");
  const bool is_server = hello.first < links_.size();
  if (hello.count == 0 || (is_server && hello.count > 1) || is_local({hello.first}) ||
      std::uint64_t{hello.first} + hello.count > world_.node_count()) {
    throw MalformedInput("the peer has an invalid node id, or ours");
  }
  if (options_.tls) {
    const std::vector<std::string> certified = stream.peer_names();
    for (std::uint32_t id = hello.first; id < hello.first + hello.count; ++id) {
      const std::string& name = world_.node({id}).name();
      if (std::ranges::contains(certified, name)) continue;
      throw MalformedInput("the peer claims to be " + name + ", but its certificate is for " +
                           names_text(certified));
    }
  }
  if (is_server) compare_settings(hello);
  if (is_server && generations_ != nullptr)
    generations_->check(hello, world_.node({hello.first}).name());
  stream.first_node = hello.first;
  stream.node_count = hello.count;
}

// A server with a smaller quorum could serve on its own, so a new server stops if it is
// outnumbered. One that belongs to a cluster never does: misconfigured spare servers must not stop
// it.
void Gateway::compare_settings(const Hello& peer) {
  bool& differs = links_[peer.first]->has_other_settings;
  for (const auto& [name, value] : hello_.fixed_settings) {
    const auto found = peer.fixed_settings.find(name);
    if (found == peer.fixed_settings.end() || found->second == value) continue;
    differs = true;
    const std::string problem = " has the setting " + name + " = " + quoted_text(found->second) +
                                ", not " + quoted_text(value) + "; all servers need the same value";
    const auto others =
        std::ranges::count_if(links_, [](const auto& link) { return link->has_other_settings; });
    const bool is_new = generations_ != nullptr && !generations_->knows_a_peer();
    if (!is_new || 2 * others <= std::ssize(links_)) throw MalformedInput("the peer" + problem);
    throw SetupError(kBadDataDirectory, "most servers have other settings than this new one: " +
                                            world_.node({peer.first}).name() + problem +
                                            ". Correct it, and start with a new data directory");
  }
  differs = false;
}

void Gateway::receive(const FrameStream& stream, std::string_view body) {
  Envelope envelope;
  try {
    envelope = decode_envelope(body, program_types(), world_.node_count());
  } catch (const UnknownType& unknown) {
    return warn("dropping a message from " + world_.node({stream.first_node}).name() +
                ": this program has no type " + unknown.what());
  }
  if (envelope.from.value - stream.first_node >= stream.node_count || !is_local(envelope.to) ||
      envelope.call == CallTag::kSegment) {
    throw MalformedInput("a message has the wrong sender, receiver or call");
  }
  if (envelope.message.holds<Generation>()) {
    if (generations_ == nullptr || envelope.from.value >= links_.size())
      throw MalformedInput("only servers exchange positions");
    return generations_->observe(envelope.from, envelope.message.get<Generation>());
  }
  CallTag call{envelope.call};
  if (call.is_reply()) {
    call.id ^= call_mask_;
  } else if (is_overloaded(envelope)) {
    return warn("dropping requests: too many are in progress");
  }
  world_.network().inject(reactor_.now(), envelope.from, envelope.to, std::move(envelope.message),
                          call);
}

// Returns true if the request should be dropped, and counts it otherwise.
bool Gateway::is_overloaded(const Envelope& envelope) {
  if (std::exchange(counted_at_, world_.now()) != world_.now()) {
    load_ = 0;
    const Machine& machine = world_.kernel().machine(envelope.to);
    for (const Fiber* fiber = machine.first_fiber; fiber != nullptr; fiber = fiber->next) ++load_;
  }
  const bool is_full = load_ >= (envelope.from.value < links_.size() ? 2 : 1) * kFibersMax;
  if (!is_full) ++load_;
  return is_full;
}

}  // namespace ordeal::sim::real
