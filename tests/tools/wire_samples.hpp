#pragma once
// A message with every kind of field, and the invariant that the decoder of real connections keeps
// on any input. Shared by the tests and the fuzzer.

#include "protocols/api/value.hpp"
#include "sim/core/bytes.hpp"
#include "sim/library/opaque_bytes.hpp"
#include "sim/real/codec.hpp"

namespace ordeal::wire_samples {

inline constexpr std::size_t kNodes = 8;

enum class Phase : std::uint8_t { prepare, commit = 7 };
BOOST_DESCRIBE_ENUM(Phase, prepare, commit)

struct Small {
  std::uint8_t count = 0;
  std::int64_t limit = 9;
};
BOOST_DESCRIBE_STRUCT(Small, (), (count, limit))

using Table = std::map<std::string, std::vector<std::pair<sim::NodeId, Small>>>;
inline Table default_table() { return {{"default", {}}}; }

// The defaults are not empty, so that a decoder must replace them.
struct Everything {
  bool flag = false;
  std::int32_t number = 0;
  Phase phase = Phase::prepare;
  sim::NodeId node;
  sim::Duration timeout{};
  std::string text;
  std::optional<Small> maybe = Small{};
  std::vector<bool> bits = std::vector<bool>(1, true);
  Table table = default_table();
  protocols::Value value;
  sim::Bytes bytes;
  std::vector<sim::Payload> nested;
};
BOOST_DESCRIBE_STRUCT(Everything, (),
                      (flag, number, phase, node, timeout, text, maybe, bits, table, value, bytes,
                       nested))

inline sim::Payload everything() {
  const sim::Payload qualified =
      sim::Payload::of(Small{1, 2}, sim::qualified_type(sim::payload_type<Small>, "shard.log"));
  return sim::Payload::of(Everything{true,
                                     -5,
                                     Phase::commit,
                                     sim::kNoNode,
                                     std::chrono::seconds(-3),
                                     std::string(200, 'x'),
                                     std::nullopt,
                                     {false, true, true},
                                     {{"a", {{{7}, {255, -1}}}}, {"b", {}}},
                                     protocols::Value::List{1, "two", protocols::Value::List{{}}},
                                     sim::Bytes(std::string("\xff\0\x80", 3)),
                                     {qualified, {}, sim::Payload::of(Everything{})}});
}

/// Returns the body of the frame that carries `message` from node 1 to node 2.
inline std::string body_of(const sim::Payload& message, const sim::real::TypeTable& types) {
  const std::string frame = encode_frame(sim::real::Envelope{{1}, {2}, 0, message}, types);
  std::string_view in = frame;
  return std::string(*sim::real::take_frame(in, frame.size()));
}

/// Like body_of(), for a message of type `type` whose fields are encoded as `fields`.
inline std::string body_with(const sim::PayloadType& type, const std::string& fields,
                             const sim::real::TypeTable& types) {
  std::string envelope("\1\2\0", 3), body;
  sim::encode(envelope, std::string(type.name));
  sim::encode(envelope, 0);
  sim::encode(envelope, types.id_of(type));
  sim::encode(envelope, fields);
  sim::encode(body, envelope);
  return body;
}

enum class Decoded { rejected, stable, unstable };

/// Decodes `body`. A message that is accepted must be unchanged after it is sent on.
inline Decoded try_decoding(const std::string& body, sim::real::TypeTable& types) {
  sim::Payload first;
  try {
    first = decode_envelope(body, types, kNodes).message;
  } catch (const sim::real::MalformedInput&) {
  } catch (const sim::real::UnknownType&) {
  }
  if (!first) return Decoded::rejected;
  const sim::Payload second = decode_envelope(body_of(first, types), types, kNodes).message;
  const bool is_same = &first.type() == &second.type() && first.text({}) == second.text({}) &&
                       first.content_hash() == second.content_hash();
  return is_same ? Decoded::stable : Decoded::unstable;
}

}  // namespace ordeal::wire_samples
