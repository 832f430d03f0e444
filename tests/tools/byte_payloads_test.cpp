// Tests that bytes in messages, events and diagnostics are escaped in every output.

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "sim/core/unicode.hpp"
#include "sim/net/segment.hpp"
#include "tests/tools/cli_fixtures.hpp"
#include "tools/package/ordeal.hpp"

namespace bytes_test {
namespace {

using namespace ordeal;
using namespace std::string_literals;

const std::string kBytes = "\x01\xff\x1b[31m\0\n\\ é \xe2\x80\xae\xc3"s;
constexpr std::string_view kAsText = R"(\x01\xff\x1b[31m\x00\n\\ é \xe2\x80\xae\xc3)";

struct Frame {
  std::string bytes;
};
BOOST_DESCRIBE_STRUCT(Frame, (), (bytes))

struct Framer {
  using Handles = sim::Handles<Frame>;
  explicit Framer(sim::Node& own_node) : node(own_node) {}
  void on(const Frame& frame, sim::NodeId /*from*/) {
    node.take_role(frame.bytes, 1);
    node.emit(frame);
  }
  sim::Node& node;
};

struct NoFrame : protocols::WorldProperties {
  explicit NoFrame(const protocols::Cluster& cluster) : WorldProperties(cluster.world) {
    const auto property = declare("no-frame", protocols::PropertyKind::always);
    world_.watch<Frame>([this, property](const Frame& frame, sim::Node&) {
      expect(property, false, [&] { return "got " + frame.bytes; });
    });
  }
};

protocols::ProtocolSpec framer() {
  auto spec = protocols::simple_protocol<Framer>("framer", "sends bytes", {"register"},
                                                 [](const protocols::Request& request) {
                                                   request.machine.send({0}, Frame{kBytes});
                                                   request.machine.sleep(request.timeout);
                                                   return protocols::Outcome::in_doubt(kBytes);
                                                 });
  spec.properties = [](const protocols::Cluster& cluster) {
    return std::make_unique<NoFrame>(cluster);
  };
  return spec;
}

bool is_printable(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    const sim::CodePoint each = sim::code_point_at(text, at);
    if (sim::is_unprintable(each.code) && each.code != '\n' && each.code != '\t') return false;
    at += each.bytes;
  }
  return !text.empty();
}

// The parser rejects invalid UTF-8.
void check_json_lines(const std::string& text) {
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) CHECK(nlohmann::json::accept(line));
}

TEST_CASE("strings keep printable UTF-8 and escape all other bytes") {
  const sim::Payload frame = sim::Payload::of(Frame{kBytes});
  CHECK(frame.text({}) == "Frame{bytes: \"" + std::string(kAsText) + "\"}");
  const std::string as_json = "\x01\\xff\x1b[31m\0\n\\ é \\xe2\\x80\\xae\\xc3"s;
  CHECK(nlohmann::json::parse(frame.text({nullptr, true}))["bytes"] == as_json);
  sim::Segment segment;
  segment.bytes = kBytes;
  CHECK(nlohmann::json::parse(sim::segment_payload(segment).text({nullptr, true}))["bytes"] ==
        as_json);
}

TEST_CASE("traces, reports, diagrams and exports are valid JSON or printable UTF-8") {
  cli_test::TestDirectory directory({framer()});
  directory.write("bytes.yaml", "{sim: 1, nodes: {count: 1, run: framer}, time: {run: 200ms}}");
  const cli_test::Result run =
      directory.sim({"run", "bytes.yaml", "--junit", "runs/junit.xml", "--diagram", "runs/d.html"});
  CHECK(run.exit == 1);
  CHECK(cli_test::contains(directory.sim({"trace", "@last"}).out, std::string(kAsText)));
  check_json_lines(directory.sim({"trace", "@last", "--format", "jsonl"}).out);
  for (const std::string format : {"perfetto", "otlp", "shiviz", "jepsen", "porcupine"}) {
    CHECK(
        directory.sim({"export", "@last", "--format", format, "--output", "runs/" + format}).exit ==
        0);
  }
  for (const auto& file : std::filesystem::recursive_directory_iterator(directory.path())) {
    if (!file.is_regular_file() || file.path().extension() == ".sqlite") continue;
    const std::string text = directory.read(file.path());
    CAPTURE(file.path());
    if (file.path().extension() == ".jsonl") {
      check_json_lines(text);
    } else {
      CHECK(
          (file.path().extension() == ".json" ? nlohmann::json::accept(text) : is_printable(text)));
    }
  }
}

}  // namespace
}  // namespace bytes_test
