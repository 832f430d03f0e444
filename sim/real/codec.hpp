#pragma once
// Defines the format of real connections, which docs/reference/runtime.md specifies. A connection
// carries frames: first a Hello, then one Envelope per message. The encoding of a struct follows
// from its description and begins with its length, so a decoder skips trailing fields that it does
// not know, and leaves those that the sender did not know at their defaults.
//
// Decoding is safe for any input: its time, memory and recursion depth are bounded.

#include <cstdint>
#include <map>
#include <stdexcept>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/core/payload_field.hpp"

namespace ordeal::sim::real {

inline constexpr std::uint64_t kWireVersion = 4;
inline constexpr std::size_t kHelloBytesMax = 32 << 10;
inline constexpr std::size_t kFrameBytesMax = 16 << 20;

/// One run of a server, from its start to its end; see generations.hpp.
struct Generation {
  std::uint32_t id = 0;        ///< Random. 0 stands for no generation.
  std::uint64_t position = 0;  ///< The greatest Directory::position() that is known of it.
};
BOOST_DESCRIBE_STRUCT(Generation, (), (id, position))

/// The first frame in each direction.
struct Hello {
  std::string magic = "ordeal";
  std::uint64_t version = kWireVersion;
  std::string protocol;
  std::uint64_t cluster = 0;  ///< A hash of the servers' names, in the order of their ids.
  /// The sending process runs the nodes with `count` consecutive ids.
  std::uint32_t first = 0;
  std::uint32_t count = 0;
  /// Only servers set these; see generations.hpp.
  std::vector<Generation> history = {};
  std::vector<Generation> peer_generations = {};  ///< By node id.
  bool is_rejoining = false;
  std::map<std::string, std::string> fixed_settings = {};  ///< See GatewayOptions.
};
BOOST_DESCRIBE_STRUCT(Hello, (),
                      (magic, version, protocol, cluster, first, count, history, peer_generations,
                       is_rejoining, fixed_settings))

struct Envelope {
  NodeId from;
  NodeId to;
  std::uint64_t call = 0;  ///< See CallTag.
  Payload message;
};
BOOST_DESCRIBE_STRUCT(Envelope, (), (from, to, call, message))

/// Thrown for input that is not a valid encoding.
struct MalformedInput : std::runtime_error {
  using std::runtime_error::runtime_error;
};
/// Thrown for a message of a type that this program lacks; its sender may be of a later version.
struct UnknownType : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Maps between payload types and their ids on the wire. An id is a hash of the C++ type's name,
/// including its namespaces. Not thread-safe.
class TypeTable {
 public:
  /// Lists all payload types of this program.
  TypeTable();

  /// Throws std::logic_error if the type shares its id with another one.
  std::uint64_t id_of(const PayloadType& type) const;
  /// Returns the type `id` under the name `name`, which a component may qualify. The result lives
  /// as long as this table. Throws UnknownType, or MalformedInput if the name is invalid or the
  /// table has already seen thousands of other names.
  const PayloadType& find(std::uint64_t id, const std::string& name, std::size_t component_length);

 private:
  std::map<std::uint64_t, const PayloadType*> types_;  // Null if the id is ambiguous.
  std::map<const PayloadType*, std::uint64_t> ids_;
  std::map<std::tuple<std::uint64_t, std::string, std::size_t>, PayloadType> renamed_;
};

/// Both functions return one complete frame, which may exceed the limits above.
std::string encode_frame(const Hello& hello, const TypeTable& types);
std::string encode_frame(const Envelope& envelope, const TypeTable& types);

/// If `in` begins with a complete frame, removes it and returns its body. Throws MalformedInput if
/// the body is longer than `bytes_max` or has the wrong checksum.
std::optional<std::string_view> take_frame(std::string_view& in, std::size_t bytes_max);

/// Both functions decode the body of a frame, and throw MalformedInput or UnknownType. Valid node
/// ids are kNoNode and those below `node_count`.
Hello decode_hello(std::string_view body, TypeTable& types);
Envelope decode_envelope(std::string_view body, TypeTable& types, std::size_t node_count);

}  // namespace ordeal::sim::real
