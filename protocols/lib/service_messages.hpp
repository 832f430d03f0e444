#pragma once
// Defines the envelopes in which the messages of a replicated service travel. In traces and
// scenarios, an envelope has the name of the message that it carries, and prints the fields of
// both: `Deposit{session: 5, serial: 1, amount: 20}`.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "protocols/lib/replicated_log.hpp"

namespace ordeal::protocols::rsm {

/// Identifies one command of a client, so that a retry is not applied again (Ongaro and Ousterhout
/// 2014, section 8).
struct RequestId {
  std::uint64_t session = 0;  ///< Unique per client; 0 if the request is not deduplicated.
  std::uint64_t serial = 0;   ///< Increases with each command of the session.
};
BOOST_DESCRIBE_STRUCT(RequestId, (), (session, serial))

/// Sessions 1 to this number exist from the start and never expire. They belong to the first
/// processes of a simulation, whose traces and scripts therefore contain no registration. Real
/// clients never use them.
inline constexpr std::uint64_t kPreassignedSessions = 256;

inline constexpr std::uint64_t kDefaultSessionsMax = 1'024;

struct Registered {
  std::uint64_t session = 0;
};
BOOST_DESCRIBE_STRUCT(Registered, (), (session))

/// Asks the service for a new session (Ongaro 2014, section 6.3). A duplicate of this request may
/// open another session, which is never used and expires.
struct RegisterClient {
  using Reply = Registered;
  std::uint64_t process = 0;  ///< The client's ProcessNumber.
};
BOOST_DESCRIBE_STRUCT(RegisterClient, (), (process))

/// The command that the leader proposes for a RegisterClient. It holds the leader's limit, so that
/// servers with different settings expire the same sessions.
struct AddSession {
  std::uint64_t process = 0;
  std::uint64_t sessions_max = 0;
  sim::NodeId leader = {};  ///< Keeps a Paxos leader from taking another's command for its own.
};
BOOST_DESCRIBE_STRUCT(AddSession, (), (process, sessions_max, leader))

/// Identifies one period of one server's leadership by the log index at which it began. Later
/// epochs are greater, and no two servers have the same one. 0 means none.
using Epoch = std::uint64_t;

/// A request to a service, and also the form in which a command is stored in the log.
struct Request {
  RequestId id;
  Epoch epoch = 0;  ///< If not 0, the command is ignored unless this epoch is still the latest.
  sim::Payload body;
};
BOOST_DESCRIBE_STRUCT(Request, (), (id, epoch, body))

struct Response {
  Status status = Status::ok;
  std::uint64_t term = 0;             ///< The term or ballot number of the responding server.
  std::optional<sim::NodeId> leader;  ///< The leader, if that server knows one.
  sim::Payload body;                  ///< The reply; null unless the status is `ok`.
};
BOOST_DESCRIBE_STRUCT(Response, (), (status, term, leader, body))

/// The first command of each epoch.
struct BeginEpoch {
  sim::NodeId leader;
};
BOOST_DESCRIBE_STRUCT(BeginEpoch, (), (leader))

/// Both functions append the fields of an envelope, other than its body, to an open struct.
void add_header(std::string& out, const Request& request, sim::NodeNames names);
void add_header(std::string& out, const Response& response, sim::NodeNames names);

/// The payload type of an `Envelope` (Request or Response) that carries a `Body`.
template <class Envelope, sim::Described Body>
inline constexpr sim::PayloadType envelope_type = sim::payload_type_named<Envelope>(
    sim::type_name<Body>(), [](std::string& out, const void* box, sim::NodeNames names) {
      const Envelope& envelope = sim::boxed_value<Envelope>(box);
      sim::open_struct_text(out, sim::type_name<Body>(), names);
      add_header(out, envelope, names);
      if (envelope.body && envelope.body.template holds<Body>())
        sim::add_fields(out, envelope.body.template get<Body>(), names);
      out += '}';
    });

template <class M>
using DeclaredReply = typename M::Reply;
/// M::Reply, or a placeholder if there is none, so that require_request() can report the mistake.
template <class M>
using ReplyTo = boost::mp11::mp_eval_or<std::nullptr_t, DeclaredReply, M>;

/// Fails compilation with a one-line explanation unless M can be sent to a service.
template <class M>
constexpr bool require_request() {
  if constexpr (!requires { typename M::Reply; }) {
    static_assert(
        sizeof(M) == 0,
        "a command or query must declare its reply type: write `using Reply = Answer;` in it");
  } else {
    static_assert(sim::RpcRequest<M>,
                  "a command, a query and their replies must be described structs: write "
                  "BOOST_DESCRIBE_STRUCT(Name, (), (its, fields)) after each");
  }
  return sim::RpcRequest<M>;
}

/// Returns `body` in a boxed Request.
template <sim::Described Body>
sim::Payload make_request(Body body, RequestId id = {}, Epoch epoch = 0) {
  return sim::Payload::of(Request{id, epoch, sim::Payload::of(std::move(body))},
                          envelope_type<Request, Body>);
}

}  // namespace ordeal::protocols::rsm
