#pragma once
// Implements the hash functions by which real systems place keys, bit for bit.

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/core/described.hpp"

namespace ordeal::protocols::partitioning {

inline constexpr std::uint32_t kRedisSlots = 16384;

/// The hash functions of Kafka's clients. Clients that differ send a key to different partitions.
enum class KeyHash : std::uint8_t {
  murmur2,           ///< Top bit cleared: kafka-python, kafkajs, librdkafka's `murmur2`.
  murmur2_unsigned,  ///< Top bit kept: @platformatic/kafka.
  crc32,             ///< librdkafka's `consistent`.
  fnv1a,             ///< librdkafka's `fnv1a`: the absolute value of the signed hash.
};
BOOST_DESCRIBE_ENUM(KeyHash, murmur2, murmur2_unsigned, crc32, fnv1a)

/// Returns the number that a Kafka client divides by the number of partitions.
std::uint32_t hash_key(KeyHash hash, std::string_view key);

/// Returns the MD5 digest of `text` as four little-endian words, which ketama uses as ring points.
std::array<std::uint32_t, 4> md5_points(std::string_view text);

/// Returns the Redis Cluster slot of `key`. If the first "{" is followed by text and a "}", only
/// that text (the hash tag) is hashed.
std::uint32_t redis_slot(std::string_view key);

/// Returns a bucket in [0, buckets). Adding a bucket moves keys only to the new one.
/// Source: J. Lamping and E. Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm", 2014.
/// REQUIRES: buckets > 0.
std::uint32_t jump_hash(std::uint64_t key, std::uint32_t buckets);

}  // namespace ordeal::protocols::partitioning
