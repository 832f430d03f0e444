#include "protocols/patterns/partitioning/hashes.hpp"

#include <boost/crc.hpp>
#include <boost/uuid/detail/md5.hpp>

#include "sim/core/hash.hpp"

namespace ordeal::protocols::partitioning {
namespace {

// MurmurHash2 (A. Appleby) with Kafka's seed.
std::uint32_t murmur2(std::string_view key) {
  constexpr std::uint32_t kSeed = 0x9747b28c, kFactor = 0x5bd1e995;
  std::uint32_t hash = kSeed ^ static_cast<std::uint32_t>(key.size());
  for (; key.size() >= 4; key.remove_prefix(4)) {
    const std::uint32_t word =
        static_cast<std::uint32_t>(sim::word_of_bytes(key.data(), 4)) * kFactor;
    hash = (hash * kFactor) ^ ((word ^ (word >> 24)) * kFactor);
  }
  if (!key.empty())
    hash =
        (hash ^ static_cast<std::uint32_t>(sim::word_of_bytes(key.data(), key.size()))) * kFactor;
  hash = (hash ^ (hash >> 13)) * kFactor;
  return hash ^ (hash >> 15);
}

std::uint32_t absolute_fnv1a(std::string_view key) {
  std::uint32_t hash = 0x811c9dc5;
  for (const char c : key) hash = (hash ^ static_cast<unsigned char>(c)) * 0x01000193;
  return hash >> 31 == 0 ? hash : 0 - hash;
}

template <class Crc>
std::uint32_t checksum_of(std::string_view key) {
  Crc crc;
  crc.process_bytes(key.data(), key.size());
  return static_cast<std::uint32_t>(crc.checksum());
}

}  // namespace

std::uint32_t hash_key(KeyHash hash, std::string_view key) {
  if (hash == KeyHash::crc32) return checksum_of<boost::crc_32_type>(key);
  if (hash == KeyHash::fnv1a) return absolute_fnv1a(key);
  return hash == KeyHash::murmur2 ? murmur2(key) & 0x7fffffff : murmur2(key);
}

std::array<std::uint32_t, 4> md5_points(std::string_view text) {
  boost::uuids::detail::md5 md5;
  boost::uuids::detail::md5::digest_type digest;
  md5.process_bytes(text.data(), text.size());
  md5.get_digest(digest);
  // The digest is 16 bytes since Boost 1.86, and four big-endian words before that.
  constexpr std::size_t kWidth = sizeof digest[0];
  std::array<std::uint32_t, 4> points{};
  for (std::size_t i = 0; i < 16; ++i) {
    const std::uint32_t element = digest[i / kWidth];
    points[i / 4] |= (element >> (8 * (kWidth - 1 - i % kWidth)) & 0xff) << (8 * (i % 4));
  }
  return points;
}

std::uint32_t redis_slot(std::string_view key) {
  const std::size_t open = key.find('{');
  const std::size_t close = key.find('}', open);
  if (close != std::string_view::npos && close > open + 1)
    key = key.substr(open + 1, close - open - 1);
  using Xmodem = boost::crc_optimal<16, 0x1021, 0, 0, false, false>;
  return checksum_of<Xmodem>(key) % kRedisSlots;
}

// The paper's floating-point operations are exactly specified by IEEE 754, so they are
// deterministic. Integer division would round differently.
std::uint32_t jump_hash(std::uint64_t key, std::uint32_t buckets) {
  std::uint64_t bucket = 0;
  for (std::uint64_t next = 0; next < buckets;) {
    bucket = next;
    key = key * 2862933555777941757ULL + 1;
    const double stride = 2147483648.0 / static_cast<double>((key >> 33) + 1);
    next = static_cast<std::uint64_t>(static_cast<double>(bucket + 1) * stride);
  }
  return static_cast<std::uint32_t>(bucket);
}

}  // namespace ordeal::protocols::partitioning
