// Tests that a scan distinguishes a torn tail from damage, and how RecordFile reacts to each.
#include "protocols/lib/frames.hpp"

#include <doctest/doctest.h>

#include "protocols/lib/record_file.hpp"
#include "sim/world.hpp"

namespace ordeal::tests::frames {
namespace {

using protocols::FrameCodec;
using protocols::FrameScan;
using protocols::RecordFile;

struct OneNode {
  explicit OneNode(const sim::WorldOptions& options = {}) : world(options) {}
  void run(sim::Task task, sim::Duration span = std::chrono::seconds(1)) {
    world.start(node.id());
    node.spawn("test", std::move(task));
    REQUIRE(world.run_for(span));
  }

  sim::World world;
  sim::Node& node = world.add_node("n1");
};

FrameCodec log_codec() { return {OneNode().node, "log"}; }

// Returns frames of various sizes that span several sectors. If `is_synced`, each was synced before
// the next was written.
std::string some_frames(bool is_synced) {
  const FrameCodec codec = log_codec();
  std::string file;
  for (const std::size_t size : {0U, 1U, 7U, 480U, 8U, 1100U, 23U}) {
    codec.encode(file, std::string(size, size < 500 ? '\0' : 'x'), file.size(),
                 is_synced ? file.size() : 0);
  }
  return file;
}

TEST_CASE("every flipped bit is damage, even in the last frame, and spoils only its frame") {
  const FrameCodec codec = log_codec();
  const std::string file = some_frames(false);
  const FrameScan intact = codec.scan(file);
  REQUIRE(intact.frames.size() == 7);
  CHECK_FALSE(intact.damage);
  CHECK(intact.payload(intact.frames[5]) == std::string(1100, 'x'));
  for (std::size_t bit = 0; bit < 8 * file.size(); ++bit) {
    CAPTURE(bit);
    std::string flipped = file;
    flipped[bit / 8] = static_cast<char>(flipped[bit / 8] ^ 1 << bit % 8);
    const FrameScan scan = codec.scan(flipped);
    REQUIRE(scan.damage);
    REQUIRE(scan.damage->offset <= bit / 8);
    REQUIRE(scan.frames.size() == 6);
    REQUIRE(scan.is_end_known == (bit / 8 < intact.frames.back().offset));
  }
}

TEST_CASE("a short file is torn, unless more was synced") {
  const FrameCodec codec = log_codec();
  const std::string file = some_frames(true);
  for (std::size_t size = 0; size < file.size(); ++size) {
    CAPTURE(size);
    REQUIRE_FALSE(codec.scan(file.substr(0, size)).damage);
    const FrameScan scan = codec.scan(file.substr(0, size), file.size());
    REQUIRE(scan.damage);
    REQUIRE_FALSE(scan.is_end_known);
  }
}

TEST_CASE("a sector of zeros is torn, unless a later frame shows that it was synced") {
  const FrameCodec codec = log_codec();
  for (const bool is_synced : {false, true}) {
    for (const std::size_t offset : {0U, 512U, 1024U}) {
      const FrameScan scan = codec.scan(some_frames(is_synced).replace(offset, 512, 512, '\0'));
      CHECK(scan.damage.has_value() == is_synced);
      CHECK(scan.valid_size <= offset);
    }
  }
}

TEST_CASE("a frame is valid only on its node, in its file and at its offset") {
  const std::string file = some_frames(true);
  OneNode host;
  CHECK_FALSE(FrameCodec(host.node, "log").scan(file).damage);
  CHECK(FrameCodec(host.world.add_node("n2"), "log").scan(file).damage);
  CHECK(FrameCodec(host.node.component("part"), "log").scan(file).damage);
  CHECK(FrameCodec(host.node, "log.2").scan(file).damage);
  CHECK(FrameCodec(host.node, "log").scan(file + file).damage);
}

struct Numbered {
  std::uint64_t number = 0;
  std::string text;
};
BOOST_DESCRIBE_STRUCT(Numbered, (), (number, text))

struct OlderNumbered {
  std::uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(OlderNumbered, (), (number))

TEST_CASE("no series of crashes looks like damage, loses a synced record or brings one back") {
  using sim::UnsyncedWrites;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    CAPTURE(seed);
    sim::WorldOptions options;
    options.seed = seed;
    options.disk.semantics = seed % 4 == 0 ? sim::DiskSemantics::ext4 : sim::DiskSemantics::posix;
    OneNode host(options);
    std::vector<std::uint64_t> written;
    std::size_t synced = 0;
    for (std::uint64_t incarnation = 0; incarnation < 8; ++incarnation) {
      const auto recover_and_write = [&] {
        RecordFile<Numbered> file(host.node, "log");
        std::vector<std::uint64_t> found;
        file.recover([&](const Numbered& record) { found.push_back(record.number); });
        CHECK(found.size() >= synced);
        written.resize(std::min(written.size(), found.size()));
        CHECK(found == written);
        for (synced = found.size(); true;) {
          written.push_back(1000 * incarnation + written.size());
          file.append({written.back(), std::string(300 * host.node.draw_below("size", 3), 'x')});
          if (host.node.draw_below("sync", 4) > 0) continue;
          file.sync();
          synced = written.size();
        }
      };
      host.run(recover_and_write,
               std::chrono::microseconds(100 + 700 * ((seed + incarnation) % 5)));
      if (incarnation == seed % 8) host.world.kill(host.node.id());
      host.world.crash(host.node.id(),
                       seed % 3 == 0 ? UnsyncedWrites::random : UnsyncedWrites::tear);
    }
    REQUIRE(host.world.damaged_files().empty());
  }
}

TEST_CASE("a node stops at a record that it cannot read, and leaves the file unchanged") {
  OneNode host;
  sim::Node& part = host.node.component("part");
  host.run([&] {
    RecordFile<Numbered> file(part, "log");
    for (std::uint64_t number = 0; number < 3; ++number) file.append({number, "a"});
    file.sync();
  });
  std::uint64_t offset = 0;
  SUBCASE("a record of another type") {}
  SUBCASE("a flipped bit") {
    offset = 48;
    host.node.disk().flip("part.log", 8 * (offset + 9));
  }
  const std::string bytes = part.disk().read("log");
  bool has_continued = false;
  host.run([&] {
    RecordFile<OlderNumbered>(part, "log").recover([](const auto&) {});
    has_continued = true;
  });
  CHECK_FALSE(has_continued);
  CHECK_FALSE(host.world.is_up(host.node.id()));
  CHECK(part.disk().read("log") == bytes);
  REQUIRE(host.world.damaged_files().size() == 1);
  CHECK(host.world.damaged_files()[0].second.name == "part.log");
  CHECK(host.world.damaged_files()[0].second.damage.offset == offset);
}

}  // namespace
}  // namespace ordeal::tests::frames
