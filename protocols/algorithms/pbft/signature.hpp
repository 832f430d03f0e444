#pragma once
// Models digests and digital signatures. They are hashes without cryptographic strength: the model
// is that no node finds a collision, and that a node signs only through its own PrivateKey. Any
// node can verify, store and forward a signature.

#include <cstdint>

#include "sim/node.hpp"

namespace ordeal::protocols::pbft {

/// Has only 32 bits, to keep traces readable.
using Digest = std::uint32_t;

template <class T>
Digest digest_of(const T& value) {
  return static_cast<Digest>(sim::hash_of(value));
}

enum class Phase : std::uint8_t {
  request,
  prepare,  ///< A PrePrepare is signed in this phase too, and counts as the primary's Prepare.
  commit,
  reply,
  checkpoint,
  view_change,
  new_view,
};

/// The content that a signature covers. Fields that a phase does not need are zero.
struct Statement {
  Phase phase = Phase::request;
  std::uint64_t view = 0;
  std::uint64_t sequence = 0;
  Digest digest = 0;
  bool operator==(const Statement&) const = default;
};
BOOST_DESCRIBE_STRUCT(Statement, (), (phase, view, sequence, digest))

struct Signature {
  sim::NodeId signer;
  Digest tag = 0;
};
BOOST_DESCRIBE_STRUCT(Signature, (), (signer, tag))

class PrivateKey {
 public:
  explicit PrivateKey(const sim::Node& owner) : owner_(owner.id()) {}
  Signature sign(const Statement& statement) const { return {owner_, tag(owner_, statement)}; }
  /// Returns true if the key of `signature.signer` has signed `statement`.
  static bool verify(const Statement& statement, const Signature& signature) {
    return signature.tag == tag(signature.signer, statement);
  }

 private:
  static Digest tag(sim::NodeId signer, const Statement& statement) {
    return static_cast<Digest>(sim::fold(signer.value, sim::hash_of(statement)));
  }

  sim::NodeId owner_;
};

}  // namespace ordeal::protocols::pbft
