// Tests the message names and the prerequisites that are derived from a protocol's declarations.
#include <doctest/doctest.h>

#include "protocols/api/variant.hpp"
#include "protocols/lib/fenced_files.hpp"
#include "protocols/lib/key_value.hpp"
#include "sim/core/failure.hpp"

namespace ordeal::protocols::declarations_test {
namespace {

using Names = std::vector<std::string>;

TEST_CASE("messages_of() lists each handled message and each reply once") {
  using fenced_files::FileServer;
  using fenced_files::WriteFile;
  CHECK(messages_of<FileServer>() == Names{"ReadFile", "Content", "WriteFile", "Written"});
  CHECK(messages_of<WriteFile, FileServer>() ==
        Names{"WriteFile", "Written", "ReadFile", "Content"});
  CHECK(messages_of<key_value::Store>() == Names{"Command", "Read", "ClientReply"});
  CHECK(messages_of<key_value::Command, key_value::ClientReply, key_value::Store>() ==
        Names{"Command", "ClientReply", "Read"});
  CHECK(type_names<WriteFile>() == Names{"WriteFile"});
}

TEST_CASE("a reply that is listed keeps its position, and a program adds the missing messages") {
  using namespace fenced_files;
  CHECK(messages_of<ReadFile, WriteFile, Content>() ==
        Names{"ReadFile", "WriteFile", "Written", "Content"});
  CHECK(messages_of<Written, FileServer>() == Names{"Written", "ReadFile", "Content", "WriteFile"});
  CHECK(handled_messages<FileServer>() == Names{"ReadFile", "WriteFile", "Content", "Written"});
}

enum class Reads : std::uint8_t { leader, follower, any };
BOOST_DESCRIBE_ENUM(Reads, leader, follower, any)

struct Options {
  bool leases = false;
  Reads reads = Reads::leader;
  std::uint64_t copies = 3;
  sim::Duration drift{};
  bool lease_expires = true;
  bool copy_is_synced = true;
};

std::vector<Setting> settings(Options& options) {
  return {
      Setting::duration("drift", options.drift, "").needs(options.leases),
      Setting::on_off("leases", options.leases, "").needs(options.reads, Reads::leader),
      Setting::choice("reads", options.reads, "").needs_workload("register"),
      Setting::count("copies", options.copies, ""),
  };
}

std::vector<Variant> variants(Options& options) {
  return {
      Variant("endless_lease", options.lease_expires, "")
          .needs_nonzero(options.drift)
          .needs_non_default(options.copies),
      Variant("copy_without_sync", options.copy_is_synced, "")
          .needs_other_than(options.copies, 1)
          .needs(options.reads, {Reads::any, Reads::follower}),
  };
}

TEST_CASE("needs() names a setting and its values as a scenario does") {
  ProtocolSpec spec;
  declare_options(spec, settings, variants);
  spec.clients.prerequisites["lock"] = {"leases", "on"};
  const auto needed_by = [&](const std::string& name) {
    Names all;
    for (const auto& [key, values] : prerequisites_of(spec, name))
      all.push_back(key + '=' + values);
    return all;
  };
  CHECK(needed_by("drift") == Names{"leases=on"});
  CHECK(needed_by("leases") == Names{"reads=leader"});
  CHECK(needed_by("reads") == Names{"workload.kind=register"});
  CHECK(needed_by("copies").empty());
  CHECK(needed_by("endless_lease") == Names{"drift=!0s", "copies="});
  CHECK(needed_by("copy_without_sync") == Names{"copies=!1", "reads=any|follower"});
  CHECK(needed_by("workload lock") == Names{"leases=on"});
}

TEST_CASE("needs() rejects a variable that is not a setting") {
  Options options;
  const Setting drift = Setting::duration("drift", options.drift, "").needs(options.lease_expires);
  CHECK_THROWS_AS(setting_specs({drift}), sim::ContractFailed);
}

TEST_CASE("a variant turns off only its own rule") {
  Options options;
  apply_variant(variants, "endless_lease", options);
  CHECK_FALSE(options.lease_expires);
  CHECK(options.copy_is_synced);
}

}  // namespace
}  // namespace ordeal::protocols::declarations_test
