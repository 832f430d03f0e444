// Tests the contract of docs/design/durability.md with one table. Each row is a script and all the
// outcomes that it can have. It runs on the disk of a C++ program and on that of a traced program,
// with both semantics.

#include <doctest/doctest.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <sstream>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests::durability {
namespace {

using Outcomes = std::set<std::string>;

// Before each script, file a holds "old" and file b holds "B", durably. An outcome lists the files
// that differ from that, with "." for a run of zeros and "-" for a missing file, and with any other
// run of a byte shortened to one. tests/conformance/storage.cpp defines the commands of programs.
struct CrashCase {
  std::string script;
  Outcomes posix;
  Outcomes ext4 = posix;
};

const std::string kTwoSectors(1024, 'x');

// The rows that use only what Disk offers.
const CrashCase kCommonCases[] = {
    // Syncs
    {"write a 0 new; cut", {""}},
    {"write a 0 new; cut keep; cut", {"a=new"}},
    {"write a 0 new; sync a; cut", {"a=new"}},
    {"write a 0 new; write b 0 N; sync b; cut", {"b=N"}},
    {"write a 3 er; sync a; cut", {"a=older"}},
    {"truncate a 1; cut", {""}},
    {"truncate a 9; sync a; cut", {"a=old."}},
    {"write a 3 er; fail; try_sync a; heal; sync a; cut", {""}},
    // The page cache outlives the program.
    {"write a 0 new; kill", {"a=new"}},
    {"write a 0 new; kill; sleep 1; cut", {""}},
    {"write a 0 new; shutdown; sleep 1; cut", {""}},
    {"write a 0 new; kill; cut", {""}},
    {"write a 0 new; kill; sleep 1; kill; sleep 1; cut random", {"", "a=new"}},
    {"write a 0 new; kill; sync a; cut", {"a=new"}},
    {"rename a c; remove b; kill", {"a- b- c=old"}},
    {"rename a c; remove b; kill; sleep 1; cut", {""}},
    // Order
    {"truncate b 8192; sync b; write b 0 x; write b 4096 y; cut random",
     {"b=B.", "b=x.", "b=B.y.", "b=x.y."}},
    {"write a 0 x; write a 2 y; cut random",
     {"", "a=xld", "a=oly", "a=xly"},
     {"", "a=xld", "a=xly"}},
    {"write b 1 x; write b 4096 y; cut random",
     {"", "b=Bx", "b=B.y", "b=Bx.y"},
     {"", "b=Bx", "b=Bx.y"}},
    {"write b 0 " + kTwoSectors + "; cut tear", {"", "b=x", "b=B.x"}, {"", "b=x"}},
    {"truncate a 0; write a 0 N; cut random", {"", "a=", "a=N", "a=Nld"}, {"", "a=", "a=N"}},
    {"remove a; remove b; cut random", {"", "a-", "a- b-"}},
    // Directories
    {"rename a c; cut", {""}},
    {"rename a c; remove b; sync_directory; cut", {"a- b- c=old"}},
    {"write b 0 N; rename b c; sync_directory; cut", {"b- c=B"}},
    {"write b 0 N; rename b a; sync_directory; cut", {"a=B b-"}, {"a=N b-"}},
    {"write b 0 N; rename b a; cut random", {"", "b=N", "a=B b-", "a=N b-"}, {"", "b=N", "a=N b-"}},
    {"remove b; write a 3 er; sync a; cut", {"a=older"}, {"a=older b-"}},
    {"remove b; write a 0 new; sync a; cut", {"a=new"}},
    // Time
    {"write a 0 new; remove b; sleep 6; cut", {""}, {"b-"}},
    {"write a 0 new; sleep 31; write b 0 N; cut", {""}, {"a=new"}},
    {"write a 0 new; kill; sleep 31; cut", {""}, {"a=new"}},
};

// In these rows, file b has three pages.
const std::string kPages = "truncate b 12288; sync b; ";
const std::string kMapped = kPages + "map b; ";

// The rows that need system calls for which Disk has no equivalent.
const CrashCase kSystemCallCases[] = {
    // Directory entries
    {"write c 0 C; fsync c; cut", {""}, {"c=C"}},
    {"o_dsync c 0 C; cut", {""}, {"c=C"}},
    {"write c 0 C; fsync c; fsync .; cut", {"c=C"}},
    {"rename a c; fsync c; cut", {""}, {"a- c=old"}},
    {"mkdir d; write d/c 0 C; fsync d/c; fsync d; cut", {""}, {"d/c=C"}},
    {"mkdir d; fsync .; remove b; rename a d/c; fsync d; cut", {"a- b- d/c=old"}},
    {"mkdir c; rename a c/c; fsync c; remove c/c; rename c d; fsync .; cut", {"a-"}},
    {"rename a c; aio_sync_directory; cut", {"a- c=old"}},
    {"rename_through_proc a c; cut", {""}},
    {"replace a 0 N; sleep 6; cut", {""}, {"a=N"}},
    {"exchange a b; cut random", {"", "a=B b=old"}},
    {"exchange a b; write a 0 N; sync_directory; cut", {"a=B b=old"}},
    {"exchange a b; fsync a; cut", {""}, {"a=B b=old"}},
    // Calls that fail
    {"refused_truncate a 0; cut keep", {""}},
    // A write and a sync that are submitted together
    {"ring_unordered a 0 new; cut", {""}},
    {"ring_linked a 0 new; cut", {"a=new"}},
    {"ring_drained a 0 new; cut", {"a=new"}},
    // Holes
    {"punch a 1 1; cut random", {"", "a=o.d"}},
    {"punch a 1 99999999999; sync a; cut", {"a=o."}},
    {kMapped + "store b 4096 x; punch b 0 8192; store b 8192 y; cut", {"b=B."}},
    // Ranges
    {kPages + "write b 8192 x; o_dsync b 0 y; cut", {"b=y."}},
    {kPages + "write b 0 x; o_sync b 8192 y; cut", {"b=B.y."}},
    {kPages + "write b 8192 x; rwf_dsync b 0 y; cut", {"b=y."}},
    {kPages + "write b 8192 x; rwf_sync b 0 y; cut", {"b=y."}},
    {kPages + "write b 8192 x; aio_o_dsync b 0 y; cut", {"b=y."}},
    {kPages + "write b 8192 x; aio_rwf_dsync b 0 y; cut", {"b=y."}},
    {kPages + "write b 8192 x; sendfile_o_dsync b 0 y; cut", {"b=y."}},
    {kPages + "write b 8192 x; copy_o_dsync b 0; cut", {"b=o."}},
    {kPages + "write b 8192 x; ring_o_dsync b 0 y; cut", {"b=y."}},
    {kPages + "write b 8192 x; ring b 0 y; cut", {"b=B."}},
    {kPages + "write b 8192 x; ring b 0 y; ring_fsync b; cut", {"b=y.x."}},
    {kPages + "write b 8192 x; ring b 0 y; ring_fsync b 0 y; cut", {"b=y."}},
    {kPages + "write b 8192 x; aio b 0 y; cut", {"b=B."}},
    {kPages + "write b 8192 x; aio b 0 y; aio_fsync b; cut", {"b=y.x."}},
    {kPages + "write b 4095 wx; o_dsync b 0 y; write b 1 z; cut", {"b=y.w."}},
    {kPages + "write b 8192 x; o_dsync b 0 y; write b 1 z; cut random",
     {"b=y.", "b=yz.", "b=y.x.", "b=yz.x."}},
    {kPages + "write b 8192 x; o_dsync b 0 y; fail; try_sync b", {"b=y."}},
    {kPages + "write b 0 x; o_dsync_append b 0 y; cut", {"b=B.y"}},
    {"write b 1 x; o_dsync b 4096 y; cut", {"b=B.y"}},
    {"write a 4096 x; truncate a 0; o_dsync a 0 N; cut", {"a=N"}},
    {"write a 0 new; sync_file_range a; cut", {""}},
    {"write a 0 new; syncfs /tmp; cut", {""}},
    // Mappings
    {kMapped + "store b 0 x; cut", {"b=B."}},
    {kMapped + "store b 0 x; exit; cut", {"b=B."}},
    {kMapped + "store b 0 x; unmap; cut", {"b=B."}},
    {kMapped + "store_in_child b 0 x; cut", {"b=B."}},
    {kMapped + "store b 0 x; kill", {"b=x."}},
    {kMapped + "store b 0 x; kill; sleep 1; cut", {"b=B."}},
    {kMapped + "store b 0 x; kill; sync b; cut", {"b=x."}},
    {kMapped + "store b 0 x; store b 4096 y; cut random", {"b=B.", "b=x.", "b=B.y.", "b=x.y."}},
    {kMapped + "store b 0 " + kTwoSectors + "; cut tear", {"b=B.", "b=x.", "b=B.x."}},
    {kMapped + "store b 0 x; ms_async b 0; cut", {"b=B."}},
    {kMapped + "store b 0 x; store b 4096 y; msync b 4096; store b 4097 z; cut", {"b=B.y."}},
    {kMapped + "store b 0 x; store b 4096 y; fsync b; store b 1 z; cut", {"b=x.y."}},
    {kMapped + "store b 0 x; unmap; syncfs .; cut", {"b=x."}},
    {kMapped + "store b 0 x; store b 4096 y; o_dsync b 1 z; cut", {"b=xz."}},
    {kMapped + "store b 0 x; write b 1 y; store b 2 z; cut", {"b=B."}},
    {kMapped + "store b 0 x; write b 1 y; store b 2 z; cut keep", {"b=xyz."}},
    {kMapped + "write b 1 x; write b 4096 y; msync b 0; cut", {"b=Bx."}},
    {kMapped + "store b 4096 x; truncate b 1; truncate b 12288; store b 8192 y; cut", {"b=B."}},
    {kMapped + "remap; store b 0 x; store b 4096 y; msync b 4096; cut", {"b=B.y."}},
    {kMapped + "sleep 11; store b 0 x; sleep 20; cut", {"b=B."}},
    {kMapped + "store b 0 x; sleep 36; cut", {"b=B."}, {"b=x."}},
    {kMapped + "unmap; sleep 6; map b; store b 0 x; sleep 36; cut", {"b=B."}, {"b=x."}},
    {kMapped + "store b 0 x; rename b a; sync_directory; cut", {"a=B. b-"}, {"a=x. b-"}},
    {kPages + "map b 4096; store b 0 x; store b 4096 y; msync b 0; cut", {"b=B.x."}},
    {kPages + "map_private b; store b 0 x; write b 1 y; msync b 0; cut", {"b=B."}},
    {kPages + "map_read_only b; unprotect; store b 0 x; protect; cut", {"b=B."}},
    {kPages + "map_read_only b; unprotect; store b 0 x; msync b 0; cut", {"b=x."}},
    {"truncate b 8192; map b; store b 0 x; msync b 0; cut", {"b=x."}},
    {"fail; truncate b 8192; map b; store b 0 x; try_msync b 0; store b 4096 y", {"b=B.y."}},
};

using Tokens = std::vector<std::string>;

// Runs the commands of one incarnation. Returns the output of "show".
using Backend = std::string (*)(TracedNode& machine, const std::vector<Tokens>& commands);

std::string run_traced(TracedNode& machine, const std::vector<Tokens>& commands) {
  std::string script = "SCRIPT=";
  for (const Tokens& tokens : commands) {
    for (const std::string& each : tokens) script += each + ' ';
    script += '\n';
  }
  machine.start({conformance_program("ordeal_conformance_static"), "storage"}, {script});
  while (!machine.status && !machine.output.ends_with('\n') && machine.world.step()) continue;
  const bool has_ended_well = machine.status
                                  ? machine.status->is_success()
                                  : machine.output == "\n" || commands.back()[0] == "show";
  REQUIRE_MESSAGE(has_ended_well, machine.output);
  return machine.output.substr(0, machine.output.find('\n'));
}

// Uses the second node, which has no host.
std::string run_in_process(TracedNode& machine, const std::vector<Tokens>& commands) {
  Node& node = machine.other;
  Disk& disk = node.disk();
  std::string shown;
  using W = const Tokens&;
  const std::map<std::string, std::function<void(W)>> verbs = {
      {"write", [&](W w) { disk.write(w[1], std::stoul(w[2]), w[3]); }},
      {"truncate", [&](W w) { disk.truncate(w[1], std::stoul(w[2])); }},
      {"sync", [&](W w) { disk.sync(w[1]); }},
      {"try_sync", [&](W w) { disk.try_sync(w[1]); }},
      {"sync_directory", [&](W) { disk.sync_directory(); }},
      {"rename", [&](W w) { disk.rename(w[1], w[2]); }},
      {"remove", [&](W w) { disk.remove(w[1]); }},
      {"sleep", [&](W w) { node.sleep(std::chrono::seconds(std::stoul(w[1]))); }},
      {"show", [&](W) {
         for (const std::string& name : disk.list()) shown += ' ' + name + '=' + disk.read(name);
       }}};
  bool is_done = false;
  machine.world.start(node.id());
  node.spawn("script", [&] {
    for (const Tokens& tokens : commands) verbs.at(tokens[0])(tokens);
    is_done = true;
  });
  while (!is_done && machine.world.step()) continue;
  REQUIRE(is_done);
  return shown;
}

Tokens split(const std::string& text, char separator) {
  Tokens parts;
  std::istringstream in(text);
  for (std::string part; std::getline(in, part, separator);) {
    if (!part.empty()) parts.push_back(part);
  }
  return parts;
}

// Converts the output of "show" to an outcome.
std::string outcome_of(std::string shown) {
  std::ranges::replace(shown, '\0', '.');
  std::map<std::string, std::string> files = {{"a", "-"}, {"b", "-"}};
  for (const std::string& file : split(shown, ' ')) {
    std::string contents = file.substr(file.find('='));
    contents.erase(std::unique(contents.begin(), contents.end()), contents.end());
    files[file.substr(0, file.find('='))] = contents;
  }
  std::string outcome;
  for (const auto& [name, contents] : files) {
    if (name + contents == "a=old" || name + contents == "b=B") continue;
    outcome += (outcome.empty() ? "" : " ") + name + contents;
  }
  return outcome;
}

// Runs a script from the initial state. Faults separate the parts that the backend runs.
std::string run_script(TracedNode& machine, Backend backend, const std::string& script) {
  World& world = machine.world;
  Node& node = backend == run_traced ? machine.node : machine.other;
  const SyncFault failure{SyncFault::Kind::fails, ""};
  const auto cut = [&](UnsyncedWrites rule) {
    return [&world, &node, rule] {
      world.kernel().machine(node.id()).refuses_calls = false;
      world.crash(node.id(), rule);
    };
  };
  const std::map<Tokens, std::function<void()>> faults = {
      {{"cut"}, cut(UnsyncedWrites::lose)},
      {Tokens{"cut", "random"}, cut(UnsyncedWrites::random)},
      {Tokens{"cut", "tear"}, cut(UnsyncedWrites::tear)},
      {Tokens{"cut", "keep"}, cut(UnsyncedWrites::keep)},
      {{"wipe"}, cut(UnsyncedWrites::wipe)},
      {{"kill"}, [&] { world.kill(node.id()); }},
      {{"shutdown"}, [&] { world.shut_down(node.id()); }},
      {{"fail"}, [&] { node.disk().begin(failure); }},
      {{"heal"}, [&] { node.disk().end(failure); }}};
  const std::string setup = "wipe; write a 0 old; write b 0 B; sync a; sync b; sync_directory; ";
  std::vector<Tokens> commands;
  for (const std::string& command : split(setup + script + "; show", ';')) {
    const Tokens tokens = split(command, ' ');
    const auto fault = faults.find(tokens);
    if (fault == faults.end()) {
      commands.push_back(tokens);
      continue;
    }
    if (!commands.empty()) backend(machine, std::exchange(commands, {}));
    fault->second();
  }
  return outcome_of(backend(machine, commands));
}

std::string text_of(const Outcomes& outcomes) {
  std::string text;
  for (const std::string& outcome : outcomes) text += '[' + outcome + ']';
  return text;
}

void check_case(const CrashCase& crash_case, Backend backend) {
  for (const DiskSemantics semantics : {DiskSemantics::posix, DiskSemantics::ext4}) {
    const bool is_ext4 = semantics == DiskSemantics::ext4;
    INFO(crash_case.script.substr(0, 120), std::string(is_ext4 ? " on ext4" : " on POSIX"));
    const Outcomes& expected = is_ext4 ? crash_case.ext4 : crash_case.posix;
    TracedNode machine(1, {}, {.semantics = semantics});
    // Each repetition has other changes, and therefore other decisions.
    const int repetitions = expected.size() == 1 ? 1 : 32;
    Outcomes outcomes;
    for (int i = 0; i < repetitions; ++i)
      outcomes.insert(run_script(machine, backend, crash_case.script));
    CHECK(text_of(outcomes) == text_of(expected));
    CHECK(machine.host.unsupported().empty());
  }
}

TEST_CASE("the disk of a C++ program follows the durability contract") {
  if (skips_tracing()) return;
  for (const CrashCase& crash_case : kCommonCases) check_case(crash_case, run_in_process);
}

TEST_CASE("the disk of a traced program follows the durability contract") {
  if (skips_tracing()) return;
  for (const CrashCase& crash_case : kCommonCases) check_case(crash_case, run_traced);
  for (const CrashCase& crash_case : kSystemCallCases) check_case(crash_case, run_traced);
}

TEST_CASE("the default semantics are POSIX for C++ programs and ext4 for traced programs") {
  if (skips_tracing()) return;
  TracedNode machine;
  CHECK(machine.other.disk().semantics() == DiskSemantics::posix);
  CHECK(machine.node.disk().semantics() == DiskSemantics::ext4);
}

}  // namespace
}  // namespace ordeal::sim::tests::durability
