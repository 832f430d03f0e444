// Fuzzes the decoder of real connections with libFuzzer. Each input is tried as a stream of frames,
// as a handshake, as a message, and as the fields of a message that has every kind of field.

#include <cstdlib>

#include "tests/tools/wire_samples.hpp"

extern "C" int LLVMFuzzerTestOneInput(const unsigned char* bytes, std::size_t size) {
  using namespace ordeal;
  using namespace wire_samples;
  static const sim::Payload sample = everything();
  sim::real::TypeTable types;
  const std::string input(reinterpret_cast<const char*>(bytes), size);
  try {
    for (std::string_view rest = input; sim::real::take_frame(rest, sim::real::kHelloBytesMax);) {
    }
  } catch (const sim::real::MalformedInput&) {
  }
  try {
    decode_hello(input, types);
  } catch (const sim::real::MalformedInput&) {
  }
  // The fuzzer cannot guess the ids of types, so it also patches a valid message.
  std::string patched = body_of(sample, types);
  for (std::size_t i = 0; i + 2 < size; i += 3)
    patched[(bytes[i] * 256U + bytes[i + 1]) % patched.size()] = input[i + 2];
  for (const std::string& body : {input, patched, body_with(sample.type(), input, types)}) {
    if (try_decoding(body, types) == Decoded::unstable) std::abort();
  }
  return 0;
}
