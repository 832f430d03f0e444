// Tests child processes: their output is read completely, and we detect when they have become idle.

#include "tools/backends/host/child_process.hpp"

#include <doctest/doctest.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <system_error>
#include <thread>
#include <vector>

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;

ChildProcess shell(const std::string& script) {
  return ChildProcess({"sh", "-c", script}, {}, STDERR_FILENO);
}

std::vector<std::string> lines_of(ChildProcess& child) {
  std::vector<std::string> lines;
  for (std::string line; child.take_line(line);) lines.push_back(line);
  return lines;
}

TEST_CASE("a program that is stopped at its output gets more input than its pipe holds") {
  ChildProcess child = shell("exec cat");
  child.stop_at_output();
  const std::string sent(1'000, 'x');
  for (int i = 0; i < 500; ++i) child.write_line(sent);
  while (child.settle(std::chrono::seconds(10)) != Activity::idle) child.resume();
  CHECK(std::ranges::count(lines_of(child), sent) == 500);
}

TEST_CASE("a program that waits for input has written all its output") {
  ChildProcess child = shell("while read -r line; do echo $line 1; sleep 0.05; echo $line 2; done");
  for (int i = 0; i < 3; ++i) {
    child.write_line("a");
    Activity activity = child.settle(10s);
    while (activity == Activity::sleeping)
      activity = child.settle(10s);  // sleep(1) waits on a timer
    CHECK(activity == Activity::idle);
    CHECK(lines_of(child) == std::vector<std::string>{"a 1", "a 2"});
  }
}

TEST_CASE("a program is idle when its child processes are idle") {
  ChildProcess child = shell("cat; echo behind");
  child.write_line("through");
  CHECK(child.settle(10s) == Activity::idle);
  CHECK(lines_of(child) == std::vector<std::string>{"through"});
}

TEST_CASE("a program that is blocked on output has made no further progress") {
  char folder[] = "/tmp/child-test-XXXXXX";
  REQUIRE(::mkdtemp(folder) != nullptr);
  const std::filesystem::path saved = std::filesystem::path(folder) / "saved";
  ChildProcess child =
      shell("read line; echo answer; : >" + saved.string() + "; echo saved; read line");
  child.stop_at_output();
  child.write_line("question");
  child.settle(10s);
  REQUIRE(child.has_stopped_at_output());
  CHECK(lines_of(child) == std::vector<std::string>{"answer"});
  std::this_thread::sleep_for(20ms);
  CHECK(!std::filesystem::exists(saved));
  child.resume();
  child.settle(10s);
  CHECK(lines_of(child) == std::vector<std::string>{"saved"});
  CHECK(std::filesystem::exists(saved));
  child.resume();
  CHECK(child.settle(10s) == Activity::idle);
  std::filesystem::remove_all(folder);
}

TEST_CASE("a running program is distinguished from a sleeping one") {
  CHECK(shell("while :; do :; done").settle(50ms) == Activity::busy);
  CHECK(shell("exec sleep 100").settle(10s) == Activity::sleeping);
}

// A truncated list would omit the last child, and could end in the id of an unrelated process.
TEST_CASE("a long list of child processes is observed exactly") {
  const std::string idle_children = "exec 3<&0; for i in $(seq 150); do cat <&3 & done; ";
  CHECK(shell(idle_children + "cat; exit").settle(10s) == Activity::idle);
  const std::string last_sleeps = idle_children + "sleep 100; exit";
  CHECK(shell(last_sleeps).settle(10s) == Activity::sleeping);

  rlimit original{};
  REQUIRE(::getrlimit(RLIMIT_NOFILE, &original) == 0);
  const rlimit low = {100, original.rlim_max};
  REQUIRE(::setrlimit(RLIMIT_NOFILE, &low) == 0);
  CHECK(shell(last_sleeps).settle(10s) == Activity::sleeping);
  ::setrlimit(RLIMIT_NOFILE, &original);
}

TEST_CASE("a child process that a second thread started is observed") {
  ChildProcess child({"python3", "-c",
                      "import subprocess, threading\n"
                      "t = threading.Thread(target=subprocess.run, args=[['sleep', '100']])\n"
                      "t.start(); t.join()"},
                     {}, STDERR_FILENO);
  CHECK(child.settle(10s) == Activity::sleeping);
}

// The script measures its own CPU time, in hundredths of a second, because a counting loop can be
// ten times slower on one machine than on another.
TEST_CASE("a program that is slow to write becomes idle soon after writing") {
  ChildProcess child = shell(
      "use() { end=$1; while read -r stat </proc/$$/stat; set -- $stat; "
      "used=$((${14} + ${15})); [ $used -lt $end ]; do :; done; }; "
      "use 120; echo ready; use $((used + 5)); read line");
  CHECK(child.settle(100s, 1s) == Activity::idle);
  CHECK(lines_of(child) == std::vector<std::string>{"ready"});
}

TEST_CASE("data larger than the pipe buffer passes in both directions") {
  ChildProcess child = shell("exec cat");
  const std::string line(1'000'000, 'x');
  child.write_line(line);
  CHECK(child.settle(10s) == Activity::idle);
  CHECK(lines_of(child) == std::vector<std::string>{line});
}

TEST_CASE("a program that writes without end is not waited for") {
  ChildProcess child = shell("exec yes");
  CHECK(child.settle(1000s) == Activity::busy);
  std::string line;
  CHECK(child.take_line(line));
}

TEST_CASE("a shell's exit status for a signal is reported as that signal") {
  ChildProcess child = shell("sh -c 'kill -9 $$'; exit $?");
  while (!child.has_ended()) child.settle(10ms);
  CHECK(child.exit_description() == "signal 9 (Killed)");
}

TEST_CASE("how a program ended is known, and writing to it does no harm") {
  ChildProcess child = shell("printf half; exit 3");
  while (!child.has_ended()) child.settle(10ms);
  CHECK(child.exit_description() == "exit code 3");
  CHECK(child.pending_output() == "half");
  child.write_line("still running?");
}

TEST_CASE("a missing program is reported") {
  CHECK_THROWS_AS(ChildProcess({"no_such_program"}, {}, STDERR_FILENO), std::system_error);
}

TEST_CASE("child processes end with their program") {
  std::string started;
  {
    ChildProcess child = shell("sleep 100 & echo $!; read line");
    while (!child.take_line(started)) child.settle(10ms);
    CHECK(::kill(std::stoi(started), 0) == 0);
  }
  // The process is now an orphan. Its new parent reaps it soon.
  for (int i = 0; i < 500 && ::kill(std::stoi(started), 0) == 0; ++i) ::usleep(10'000);
  const std::string path = "/proc/" + started + "/cmdline";
  std::string left;
  if (FILE* file = ::fopen(path.c_str(), "r")) {  // empty for a zombie
    for (int c = 0; (c = ::fgetc(file)) != EOF;) left += static_cast<char>(c);
    ::fclose(file);
  }
  CHECK(left.empty());
}

}  // namespace
}  // namespace ordeal::tools
