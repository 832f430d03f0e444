#include "sim/real/codec.hpp"

#include <algorithm>
#include <boost/crc.hpp>
#include <boost/endian/conversion.hpp>
#include <vector>

#include "sim/core/bytes.hpp"

namespace ordeal::sim::real {
namespace {

constexpr std::size_t kHeaderBytes = 8;  // the body's length and its CRC-32
constexpr std::size_t kDepthMax = 100;   // of nested structs
// One byte of input can stand for a large struct, so the length of a frame does not bound this.
constexpr std::size_t kDecodedBytesMax = 256 << 20;
constexpr std::size_t kNameBytesMax = 200;
constexpr std::size_t kRenamedTypesMax = 10'000;

std::uint32_t checksum_of(std::string_view body) {
  boost::crc_32_type crc;
  crc.process_bytes(body.data(), body.size());
  return crc.checksum();
}

class Encoder final : public Wire {
 public:
  explicit Encoder(const TypeTable& types) : types_(types) {}

  std::uint64_t transmit_number(std::string_view, std::uint64_t value, unsigned) override {
    encode_integer(out_, value);
    return value;
  }
  void transmit_string(std::string_view, std::string& text, unsigned) override {
    encode(out_, text);
  }
  void transmit_payload(Payload& payload) override {
    encode_integer(out_, payload ? payload.type().name.size() : 0);
    if (!payload) return;
    const PayloadType& type = payload.type();
    out_ += type.name;
    encode_integer(out_, type.component.size());
    encode_integer(out_, types_.id_of(*type.dispatch_type));
    type.dispatch_type->transmit(*this, payload);
  }
  void begin_struct() override { starts_.push_back(out_.size()); }
  void end_struct() override {
    std::string length;
    encode_integer(length, out_.size() - starts_.back());
    out_.insert(starts_.back(), length);
    starts_.pop_back();
  }
  void reject() override {
    throw std::logic_error("a message holds an enumerator that BOOST_DESCRIBE_ENUM does not list");
  }

  template <class T>
  std::string frame_of(T value) && {
    transmit_field(*this, {}, value);
    const std::string_view body = std::string_view(out_).substr(kHeaderBytes);
    auto* header = reinterpret_cast<unsigned char*>(out_.data());
    boost::endian::store_little_u32(header, static_cast<std::uint32_t>(body.size()));
    boost::endian::store_little_u32(header + 4, checksum_of(body));
    return std::move(out_);
  }

 private:
  const TypeTable& types_;
  std::string out_ = std::string(kHeaderBytes, '\0');
  std::vector<std::size_t> starts_;  // Of the open structs.
};

class Decoder final : public Wire {
 public:
  Decoder(std::string_view body, TypeTable& types, std::size_t node_count)
      : in_(body), types_(types), node_count_(node_count) {}

  std::uint64_t transmit_number(std::string_view, std::uint64_t, unsigned) override {
    return number();
  }
  void transmit_string(std::string_view, std::string& text, unsigned) override { text = bytes(); }
  std::size_t transmit_count(std::size_t, std::size_t element_bytes) override {
    const std::uint64_t count = number();
    check(count <= in_.size(), "a list has more elements than bytes");
    decoded_bytes_ += count * element_bytes;
    check(decoded_bytes_ <= kDecodedBytesMax, "a message needs more than 256 MiB of memory");
    return count;
  }
  void transmit_node(NodeId& node) override {
    const std::uint64_t id = number();
    check(id < node_count_ || id == kNoNode.value, "a node id is out of range");
    node = {static_cast<std::uint32_t>(id)};
  }
  void transmit_payload(Payload& payload) override {
    const std::string name(bytes());
    payload = {};
    if (name.empty()) return;
    const std::uint64_t component_length = number();
    const PayloadType& type = types_.find(number(), name, component_length);
    payload = type.dispatch_type->transmit(*this, {});
    payload.rename(type);
  }
  void begin_struct() override {
    check(enclosing_.size() < kDepthMax, "structs are nested too deeply");
    const std::string_view fields = bytes();
    enclosing_.push_back(std::exchange(in_, fields));
  }
  void end_struct() override {
    in_ = enclosing_.back();
    enclosing_.pop_back();
  }
  bool has_field() const override { return !in_.empty(); }
  bool is_decoding() const override { return true; }
  void reject() override { check(false, "a value is not valid for its field"); }

  template <class T>
  T read(T value) && {
    transmit_field(*this, {}, value);
    check(in_.empty(), "a frame continues after its message");
    return value;
  }

 private:
  static void check(bool holds, const char* problem) {
    if (!holds) throw MalformedInput(problem);
  }
  std::uint64_t number() {
    std::uint64_t value = 0;
    check(decode_integer(in_, value), "an integer is truncated or too large");
    return value;
  }
  std::string_view bytes() {
    const std::uint64_t length = number();
    check(length <= in_.size(), "a string or struct is truncated");
    return std::exchange(in_, in_.substr(length)).substr(0, length);
  }

  std::string_view in_;                      // The rest of the current struct.
  std::vector<std::string_view> enclosing_;  // The rest of each struct around it.
  TypeTable& types_;
  std::size_t node_count_;
  std::size_t decoded_bytes_ = 0;
};

// Accepts the names that Node::component() accepts, in printable ASCII.
bool is_type_name(std::string_view name, std::size_t component_length) {
  const auto is_printable = [](char c) { return c > ' ' && c <= '~'; };
  return name.size() <= kNameBytesMax && std::ranges::all_of(name, is_printable) &&
         name.substr(0, component_length).find_first_of("/>") == std::string_view::npos &&
         (component_length == 0 ||
          (component_length < name.size() && name[component_length] == '.'));
}

}  // namespace

TypeTable::TypeTable() {
  for (auto* listing = PayloadListing::first; listing != nullptr; listing = listing->next) {
    const std::uint64_t id = ids_[&listing->type] = hash_bytes(listing->cpp_type.name());
    const auto [entry, is_new] = types_.try_emplace(id, &listing->type);
    if (!is_new) entry->second = nullptr;
  }
}

std::uint64_t TypeTable::id_of(const PayloadType& type) const {
  const std::uint64_t id = ids_.at(&type);
  if (types_.at(id) != nullptr) return id;
  throw std::logic_error("two source files define a message " + std::string(type.name) +
                         " in an unnamed namespace; rename one of them");
}

const PayloadType& TypeTable::find(std::uint64_t id, const std::string& name,
                                   std::size_t component_length) {
  if (!is_type_name(name, component_length)) throw MalformedInput("a type name is invalid");
  const auto found = types_.find(id);
  if (found == types_.end() || found->second == nullptr) throw UnknownType(name);
  const PayloadType& type = *found->second;
  if (name == type.name) return type;
  const std::tuple key{id, name, component_length};
  if (renamed_.size() == kRenamedTypesMax && !renamed_.contains(key))
    throw MalformedInput("too many distinct type names");
  const auto [entry, is_new] = renamed_.try_emplace(key, type);
  PayloadType& renamed = entry->second;
  if (is_new) {
    renamed.name = std::get<std::string>(entry->first);
    renamed.name_hash = hash_bytes(name);
    renamed.component = renamed.name.substr(0, component_length);
  }
  return renamed;
}

std::string encode_frame(const Hello& hello, const TypeTable& types) {
  return Encoder(types).frame_of(hello);
}

std::string encode_frame(const Envelope& envelope, const TypeTable& types) {
  return Encoder(types).frame_of(envelope);
}

std::optional<std::string_view> take_frame(std::string_view& in, std::size_t bytes_max) {
  if (in.size() < kHeaderBytes) return std::nullopt;
  const auto* header = reinterpret_cast<const unsigned char*>(in.data());
  const std::size_t length = boost::endian::load_little_u32(header);
  if (length > bytes_max)
    throw MalformedInput("a frame is longer than " + std::to_string(bytes_max) + " bytes");
  if (in.size() < kHeaderBytes + length) return std::nullopt;
  const std::string_view body = in.substr(kHeaderBytes, length);
  if (checksum_of(body) != boost::endian::load_little_u32(header + 4))
    throw MalformedInput("a frame has the wrong checksum");
  in.remove_prefix(kHeaderBytes + length);
  return body;
}

Hello decode_hello(std::string_view body, TypeTable& types) {
  Hello hello;
  hello.magic.clear();
  return Decoder(body, types, 0).read(std::move(hello));
}

Envelope decode_envelope(std::string_view body, TypeTable& types, std::size_t node_count) {
  Envelope envelope = Decoder(body, types, node_count).read(Envelope{});
  if (!envelope.message) throw MalformedInput("a frame holds no message");
  return envelope;
}

}  // namespace ordeal::sim::real
